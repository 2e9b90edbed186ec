import { type ScalableTopicDAG, type SegmentInfoProto, SegmentState } from "@pulsewire/protocol";

export const SCALABLE = "topic://public/default/t";

export function segment(
  segmentId: number,
  hashStart: number,
  hashEnd: number,
  more: Partial<SegmentInfoProto> = {},
): SegmentInfoProto {
  return { segmentId, hashStart, hashEnd, state: SegmentState.ACTIVE, createdAtEpoch: 0, createdAtMs: 0, ...more };
}

export const SEALED = { state: SegmentState.SEALED };

/** One segment with four buckets. */
export const FIRST: ScalableTopicDAG = {
  epoch: 0,
  segments: [segment(0, 0, 0xffff, { entryBucketSplits: [0x4000, 0x8000, 0xc000] })],
};

export const SPLIT: ScalableTopicDAG = {
  epoch: 1,
  segments: [
    segment(0, 0, 0xffff, SEALED),
    segment(1, 0, 0x7fff, { parentIds: [0] }),
    segment(2, 0x8000, 0xffff, { parentIds: [0] }),
  ],
};

export const CLASSIC: ScalableTopicDAG = {
  epoch: 0,
  segments: [0, 1, 2, 3].map((id) =>
    segment(id, id * 0x4000, id * 0x4000 + 0x3fff, {
      legacyTopicName: `persistent://public/default/t-partition-${id}`,
    }),
  ),
};

export const MIGRATED: ScalableTopicDAG = {
  epoch: 0,
  segments: [
    ...(CLASSIC.segments ?? []).map((legacy) => ({ ...legacy, ...SEALED })),
    segment(4, 0, 0xffff, { parentIds: [0, 1, 2, 3] }),
  ],
};
