import type { MessageId, Reader } from "@pulsewire/client";
import { type GapWatch, hasCursors, type LostPosition } from "@pulsewire/client/internal";
import { isScalable } from "@pulsewire/protocol/internal";
import { isPersistent } from "../../broker/topic-name.ts";
import type { Positions } from "../positions/positions.ts";

export interface StartCheck {
  /** Undefined if the reader has no cursors, as on a scalable topic. */
  readonly watch?: GapWatch;
  /** Takes the watch's place on a resumed stream: the partitions that need no more checking for expired messages. */
  readonly confirmed?: Set<string>;
  readonly lost: readonly LostPosition[];
}

export interface StartCheckOptions {
  readonly topics: readonly string[];
  readonly positions: Positions;
  readonly isResumed: boolean;
  readonly confirmed: Set<string>;
  readonly receiverQueueSize: number;
  readonly signal: AbortSignal;
}

/** Compares a new reader's positions with what the broker stores, and gives a floor to those that need one. */
export async function checkStart(reader: Reader<unknown>, options: StartCheckOptions): Promise<StartCheck> {
  const { topics, positions, isResumed, receiverQueueSize, signal } = options;
  if (topics.some(isScalable) || !hasCursors(reader)) return isResumed ? checkLastIds(reader, options) : { lost: [] };
  const watch = reader.watchGaps(receiverQueueSize);
  const { ids, lost } = await watch.start(
    ({ topic, last }) => {
      // Whatever an empty partition stores from now on is later than a time in the past.
      const time = positions.timeOf(topic);
      if (last.entry < 0 && time !== undefined && time.timestamp <= Date.now()) positions.goToEarliest([topic]);
      return positions.idIn(topic);
    },
    !isResumed,
    signal,
  );
  for (const [topic, id] of ids) {
    if (positions.timeOf(topic) === undefined && positions.idIn(topic) === undefined) positions.raiseFloor(topic, id);
  }
  return { watch, lost };
}

async function checkLastIds(reader: Reader<unknown>, options: StartCheckOptions): Promise<StartCheck> {
  const { topics, positions, confirmed, signal } = options;
  const lastIds = topics.every(isPersistent) ? await reader.getLastMessageIds({ signal }) : [];
  if (topics.some(isScalable)) positions.keepOnly(lastIds);
  // Nothing has been missed in these, even if their last message has expired.
  for (const last of lastIds) if (positions.isAtEntry(last)) confirmed.add(last.topic ?? "");
  const toLost = (end: MessageId): LostPosition => ({
    code: "UNKNOWN_POSITION",
    topic: end.topic ?? "",
    resumesAfter: end,
  });
  // A sealed segment can report no last message, although it still stores some.
  const known = topics.some(isScalable) ? lastIds.filter(({ entryId }) => entryId >= 0n) : lastIds;
  return { confirmed, lost: known.filter((last) => positions.isBeyond(last)).map(toLost) };
}
