// Decides whether a reader that resumes after an id may have missed messages, for event streams and the gateway.

import type { MessageId } from "@pulsewire/protocol";

type Entry = Pick<MessageId, "ledgerId" | "entryId">;

/** Whether a position is in a later entry than the end of its partition, as an id from another cluster can be. */
export function isBeyond(position: Entry, end: Entry): boolean {
  return position.ledgerId === end.ledgerId ? position.entryId > end.entryId : position.ledgerId > end.ledgerId;
}

/**
 * Whether there is room for messages between a position and a later entry. An id does not show where its ledger ends, so
 * this is true of every later ledger. If no earlier entry is stored, that is a gap.
 *
 * A page that has missed nothing therefore gets a gap in cases such as these:
 * - It is more than a whole ledger behind.
 * - A deleted ledger ended with an aborted transaction or a replication marker, or with any transaction while the page
 *   was behind.
 * - A quiet partition got a message just as a problem in another partition closed the shared reader.
 * - It resumes while an open transaction hides all of a partition's messages. They arrive after the commit.
 */
export function wouldJump(position: MessageId, next: Entry & Partial<Pick<MessageId, "firstChunkMessageId">>): boolean {
  const { ledgerId, entryId, batchIndex, batchSize } = position;
  const isWithinBatch = batchIndex >= 0 && batchIndex + 1 < batchSize;
  return isBeyond(next.firstChunkMessageId ?? next, { ledgerId, entryId: isWithinBatch ? entryId : entryId + 1n });
}

export function entryAfter({ ledgerId, entryId }: Entry): Entry {
  return { ledgerId, entryId: entryId + 1n };
}
