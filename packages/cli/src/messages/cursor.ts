import type { CursorStats, PersistentTopicInternalStats } from "@pulsewire/admin";
import { MessageId } from "@pulsewire/protocol";
import type { Context } from "../context.ts";
import { compareEntries, unlessMissing } from "./receiving.ts";

/** The entries that a subscription has acknowledged on one partition. */
export class Cursor {
  /** Every entry up to this one is acknowledged. */
  readonly markDelete: MessageId;
  /** The acknowledged entries after that, in ascending order. */
  readonly ranges: readonly { readonly after: MessageId; readonly last: MessageId }[];

  /** A subscription or partition that does not exist has acknowledged nothing. */
  static async fetch({ admin, signal }: Context, partition: string, subscription: string | undefined): Promise<Cursor> {
    if (subscription === undefined) return new Cursor(undefined);
    const stats = await unlessMissing(admin.topics.getInternalStats(partition, { signal }));
    return new Cursor(stats && cursorStatsOf(stats, subscription));
  }

  constructor(stats: Pick<CursorStats, "markDeletePosition" | "individuallyDeletedMessages"> | undefined) {
    this.markDelete = MessageId.parse(stats?.markDeletePosition ?? "-1:-1");
    const ranges = stats?.individuallyDeletedMessages.matchAll(/\(([-\d:]+)\.\.([-\d:]+)\]/g) ?? [];
    this.ranges = [...ranges].map(([, after = "", last = ""]) => ({
      after: MessageId.parse(after),
      last: MessageId.parse(last),
    }));
  }

  /** A chunked message cannot be delivered once its first chunk is acknowledged. */
  hasAcknowledged(id: MessageId): boolean {
    if (compareEntries(id, this.markDelete) <= 0) return true;
    if (id.firstChunkMessageId !== undefined && this.hasAcknowledged(id.firstChunkMessageId)) return true;
    for (let low = 0, high = this.ranges.length; low < high;) {
      const middle = (low + high) >> 1;
      const { after = id, last = id } = this.ranges[middle] ?? {};
      if (compareEntries(id, after) <= 0) high = middle;
      else if (compareEntries(id, last) > 0) low = middle + 1;
      else return true;
    }
    return false;
  }
}

/** Returns the log's ledgers with their numbers of entries. The broker reports none for the open ledger. */
export function ledgersOf({
  lastConfirmedEntry,
  ledgers,
}: Pick<PersistentTopicInternalStats, "lastConfirmedEntry" | "ledgers">): {
  readonly ledgerId: bigint;
  readonly entries: number;
}[] {
  const last = MessageId.parse(lastConfirmedEntry);
  return ledgers.map((ledger) => {
    const ledgerId = BigInt(ledger.ledgerId);
    return { ledgerId, entries: ledgerId === last.ledgerId ? Number(last.entryId) + 1 : ledger.entries };
  });
}

/** Yields the ids of the log's entries after a position. */
export function* entriesAfter(log: PersistentTopicInternalStats, position: MessageId): Generator<MessageId, undefined> {
  for (const { ledgerId, entries } of ledgersOf(log)) {
    if (ledgerId < position.ledgerId) continue;
    const first = ledgerId === position.ledgerId ? position.entryId + 1n : 0n;
    for (let entryId = first; entryId < entries; entryId++) yield MessageId.of({ ledgerId, entryId });
  }
}

export function cursorStatsOf(
  { cursors }: PersistentTopicInternalStats,
  subscription: string,
): CursorStats | undefined {
  // The names of cursors are form-encoded.
  const isOurs = (name: string): boolean =>
    name === subscription || new URLSearchParams(`name=${name}`).get("name") === subscription;
  return Object.entries(cursors).find(([name]) => isOurs(name))?.[1];
}
