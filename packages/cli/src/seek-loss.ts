// Counts the entries that a seek discards. The change in the backlog would be wrong, because a seek also restores the
// acknowledged entries after its target.
import { type CursorStats, type PersistentTopicInternalStats, PulsarAdminError } from "@pulsewire/admin";
import { MessageId } from "@pulsewire/protocol";
import type { Context } from "./context.ts";
import type { Loss } from "./discard.ts";
import { compareEntries } from "./messages/receiving.ts";
import type { Cursor } from "./partitions.ts";

export type SeekTarget = "earliest" | "latest" | number | MessageId;

export async function seekLoss(
  { admin, signal }: Context,
  { partition, stats: { msgBacklog } }: Cursor,
  subscription: string,
  target: SeekTarget,
): Promise<Loss> {
  if (target === "earliest" || msgBacklog === 0) return { count: 0, unit: "entries" };
  if (target === "latest") return { count: msgBacklog, unit: "entries" };
  try {
    const next =
      typeof target === "number"
        ? await admin.topics.getMessageIdByTimestamp(partition, target, { signal })
        : (target.firstChunkMessageId ?? target);
    const stats = await admin.topics.getInternalStats(partition, { signal });
    // The names of cursors are form-encoded.
    const isOurs = (name: string) =>
      name === subscription || new URLSearchParams(`a=${name}`).get("a") === subscription;
    const cursor = Object.entries(stats.cursors).find(([name]) => isOurs(name))?.[1];
    if (cursor !== undefined) {
      const count = unacknowledgedBefore(stats, cursor, next);
      // Some brokers discard the start of the batch that holds the target.
      const withBatch = next.batchIndex > 0 ? unacknowledgedBefore(stats, cursor, entryAfter(next)) : count;
      return { count: withBatch, unit: "entries", bound: withBatch > count ? "up to" : undefined };
    }
  } catch (error) {
    // A role may be allowed to seek, but not to read messages.
    if (!PulsarAdminError.isPulsarAdminError(error)) throw error;
  }
  return { count: msgBacklog, unit: "entries", bound: "up to" };
}

/** Counts a cursor's unacknowledged entries before a position, which need not be that of an entry. */
export function unacknowledgedBefore(
  { lastConfirmedEntry, ledgers }: Pick<PersistentTopicInternalStats, "lastConfirmedEntry" | "ledgers">,
  cursor: Pick<CursorStats, "markDeletePosition" | "individuallyDeletedMessages">,
  position: MessageId,
): number {
  const last = MessageId.parse(lastConfirmedEntry);
  const entriesBefore = (given: MessageId): number => {
    const end = compareEntries(given, position) < 0 ? given : position;
    let count = 0;
    for (const ledger of ledgers) {
      const id = BigInt(ledger.ledgerId);
      // The open ledger reports no entries.
      const entries = id === last.ledgerId ? Number(last.entryId) + 1 : ledger.entries;
      if (id < end.ledgerId) count += entries;
      else if (id === end.ledgerId) count += Math.min(entries, Math.max(0, Number(end.entryId)));
    }
    return count;
  };
  const entriesUpTo = (text: string): number => entriesBefore(entryAfter(MessageId.parse(text)));
  let count = entriesBefore(position) - entriesUpTo(cursor.markDeletePosition);
  // Each acknowledged range is "(after..last]".
  for (const [, after = "", upTo = ""] of cursor.individuallyDeletedMessages.matchAll(/\(([-\d:]+)\.\.([-\d:]+)\]/g)) {
    count -= entriesUpTo(upTo) - entriesUpTo(after);
  }
  return Math.max(0, count);
}

function entryAfter({ ledgerId, entryId }: MessageId): MessageId {
  return MessageId.of({ ledgerId, entryId: entryId + 1n });
}
