import { type ScalableTopicDAG, type SegmentInfoProto, SegmentState } from "@pulsewire/protocol";
import { murmur3Unsigned } from "@pulsewire/protocol/internal";
import { LookupError } from "../errors.ts";

/** A part of a scalable topic. To the broker it is a topic of its own. */
export interface Segment {
  /** Unique within the topic, and higher than the ids of its parents. */
  readonly id: number;
  /** The name to attach to: a `segment://` name, or a classic topic or partition. */
  readonly topic: string;
  /** The last hash of its range. */
  readonly hashEnd: number;
  readonly isSealed: boolean;
  /** Whether it is a classic topic or partition. */
  readonly isLegacy: boolean;
  readonly parentIds: readonly number[];
  /** The first bucket hash of each bucket after the first. */
  readonly bucketSplits: readonly number[];
}

/** Brokers reject the migration of a topic whose clients lack this property, because they would not follow it. */
export const MANAGED = "__pulsar.v5.managed";
export const FOLLOWS_MIGRATION: Readonly<Record<string, string>> = { [MANAGED]: "true" };

/** An immutable snapshot of a scalable topic's segments. */
export class Layout {
  readonly epoch: number;
  /** By ascending id, so parents come before their children. */
  readonly segments: readonly Segment[];
  /** The segments that accept writes, by ascending hash range. */
  readonly active: readonly Segment[];
  /** Whether the topic is still a classic one that has not been migrated. */
  readonly isClassic: boolean;
  readonly #last: Segment;

  /** @throws LookupError if no segment accepts writes */
  constructor(topic: string, dag: ScalableTopicDAG) {
    this.epoch = Number(dag.epoch);
    this.segments = (dag.segments ?? []).map((info) => toSegment(topic, info)).sort((a, b) => a.id - b.id);
    this.active = this.segments.filter(({ isSealed }) => !isSealed).sort((a, b) => a.hashEnd - b.hashEnd);
    const last = this.active.at(-1);
    if (last === undefined) throw new LookupError("the broker returned a layout without an active segment", { topic });
    this.#last = last;
    this.isClassic = last.isLegacy;
  }

  /** A migration keeps epoch 0, so the epoch alone does not order layouts. */
  isOlderThan(other: Layout): boolean {
    return this.isClassic === other.isClassic ? this.epoch < other.epoch : this.isClassic;
  }

  equals({ segments }: Layout): boolean {
    const isSame = ({ topic, isSealed }: Segment, index: number): boolean =>
      topic === segments[index]?.topic && isSealed === segments[index].isSealed;
    return segments.length === this.segments.length && this.segments.every(isSame);
  }

  /** Returns the active segment for a {@link keyHash}, by its upper 16 bits. */
  segmentOf(hash: number): Segment {
    return this.active.find(({ hashEnd }) => hash >>> 16 <= hashEnd) ?? this.#last;
  }

  /** Returns the segments that have an ancestor which passes the test. */
  descendantsOf(test: (segment: Segment) => boolean): Set<Segment> {
    const passed = new Set<number>();
    const descendants = new Set<Segment>();
    for (const segment of this.segments) {
      if (segment.parentIds.some((id) => passed.has(id))) descendants.add(segment);
      if (descendants.has(segment) || test(segment)) passed.add(segment.id);
    }
    return descendants;
  }
}

/** Hashes a key as the Java client does. A message without one has hash 0. */
export function keyHash(key: string | Uint8Array | undefined): number {
  return key === undefined ? 0 : murmur3Unsigned(key);
}

/** Returns the index of the segment's bucket for a {@link keyHash}, by its lower 16 bits. */
export function bucketOf({ bucketSplits }: Segment, hash: number): number {
  return bucketSplits.findLastIndex((split) => split <= (hash & 0xffff)) + 1;
}

function toSegment(topic: string, info: SegmentInfoProto): Segment {
  const { segmentId, hashStart, hashEnd, legacyTopicName } = info;
  const hex = (hash: number): string => hash.toString(16).padStart(4, "0");
  return {
    id: Number(segmentId),
    topic: legacyTopicName ?? `${topic.replace("topic", "segment")}/${hex(hashStart)}-${hex(hashEnd)}-${segmentId}`,
    hashEnd,
    isSealed: info.state !== SegmentState.ACTIVE,
    isLegacy: legacyTopicName !== undefined,
    parentIds: (info.parentIds ?? []).map(Number),
    bucketSplits: info.entryBucketSplits ?? [],
  };
}
