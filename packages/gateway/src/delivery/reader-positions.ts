import { MessageId, type ReaderStartId } from "@pulsewire/client";
import { type CursorReader, isBeyond, type PartitionCursor, wouldJump } from "@pulsewire/client/internal";
import { partitionOf, type ReaderReport } from "@pulsewire/protocol/internal";
import type { PartitionProbe } from "./partition-probe.ts";

/** Each probe is a reader that counts against the session's memory. */
const CONCURRENT_PROBES = 8;

/** One start for the topic, or an id for each partition. A partition without an id starts at its first message. */
export type RequestedStart = ReaderStartId | ReadonlyMap<number, MessageId>;

export interface ReaderPositionsOptions {
  readonly reader: CursorReader<Uint8Array>;
  readonly probe: PartitionProbe;
  /** Where to continue if a position is beyond the end of its partition. */
  readonly fallback: "earliest" | "latest";
}

/**
 * Tracks the last id delivered from each partition, and asks the broker whether what follows it has been deleted.
 *
 * A reader retains nothing, so a partition is unchecked whenever the reader was disconnected or behind. It stays so until
 * its next message, or until the broker confirms that the position is at the end.
 */
export class ReaderPositions {
  readonly #options: ReaderPositionsOptions;
  readonly #report: (report: ReaderReport) => void;
  readonly #ids: Map<number, MessageId> = new Map();
  /** Omits partitions that start at their first entry, whose cursor may already have passed unreadable ones. */
  readonly #starts: Map<number, MessageId> = new Map();
  readonly #unchecked: Set<number> = new Set();
  /** Invalidates the checks that began before a disconnect. */
  #epoch = 0;

  constructor(options: ReaderPositionsOptions, report: (report: ReaderReport) => void) {
    this.#options = options;
    this.#report = report;
  }

  get hasUnchecked(): boolean {
    return this.#unchecked.size > 0;
  }

  /** Reports a position for every partition, including the empty ones. Call before the first read. */
  async start(start: RequestedStart, signal: AbortSignal): Promise<void> {
    const cursors = await this.#options.reader.getCursors({ signal });
    const listed = typeof start === "string" || MessageId.isMessageId(start) ? undefined : start;
    await inGroups(cursors, async (cursor) => {
      const { partitionIndex: index } = cursor.last;
      const id = MessageId.isMessageId(start) ? start : listed?.get(index);
      if (id !== undefined || start === "latest") this.#starts.set(index, id ?? cursor.markDelete);
      if (id === undefined) {
        this.#ids.set(index, start === "latest" ? cursor.markDelete : await this.#beforeFirst(cursor, signal));
        return;
      }
      this.#ids.set(
        index,
        new MessageId(id.ledger, id.entry, index, id.batchIndex, id.batchSize, id.firstChunkMessageId),
      );
      this.#unchecked.add(index);
    });
    // The topic has been recreated with fewer partitions.
    const isUnknown = [...(listed?.keys() ?? [])].some((index) => !this.#ids.has(index));
    this.#report({ start: toTexts(this.#ids.values()), ...(isUnknown && { gap: "UNKNOWN_POSITION" }) });
    await this.checkEnds(signal, cursors);
  }

  onDisconnected(): void {
    this.#epoch += 1;
    for (const index of this.#ids.keys()) this.#unchecked.add(index);
  }

  isBeforeStart(id: MessageId): boolean {
    const position = this.#starts.get(id.partitionIndex);
    return position !== undefined && !isBeyond(id, position);
  }

  /**
   * Moves to a message. Returns a promise if it must first ask the broker about a gap before it.
   *
   * @param isLive whether the reader is connected and keeping up
   */
  advance(id: MessageId, isLive: boolean, signal: AbortSignal): Promise<void> | undefined {
    const { partitionIndex: index, topic = "" } = id;
    const position = this.#unchecked.has(index) ? this.#ids.get(index) : undefined;
    this.#ids.set(index, id);
    if (isLive) this.#unchecked.delete(index);
    else this.#unchecked.add(index);
    // Brokers delete whole ledgers. A jump within one is over transaction markers, chunks or unreadable entries.
    if (position === undefined || position.ledger === id.ledger) return undefined;
    return this.#options.probe(topic, "earliest", signal).then(
      ({ markDelete }) => {
        if (wouldJump(position, entryAfter(markDelete))) this.#report({ gap: "EXPIRED" });
      },
      () => this.#report({ gap: "UNKNOWN_POSITION" }),
    );
  }

  /** Compares each unchecked position with the end of its partition, which finds the gaps that no message follows. */
  async checkEnds(signal: AbortSignal, known?: readonly PartitionCursor[]): Promise<void> {
    const { reader, probe, fallback } = this.#options;
    const epoch = this.#epoch;
    const positions = new Map(this.#ids);
    const isCurrent = (index: number): boolean =>
      epoch === this.#epoch && positions.get(index) === this.#ids.get(index);
    const moves: { readonly to: MessageId; readonly isUnknown: boolean }[] = [];
    await inGroups(known ?? (await reader.getCursors({ signal })), async ({ topic, last, queuedMessages }) => {
      const { partitionIndex: index } = last;
      const position = positions.get(index);
      if (position === undefined || !this.#unchecked.has(index) || queuedMessages > 0) return;
      const isStored = last.entry >= 0 && !isBeyond(position, last);
      const found = isStored ? { last, markDelete: last } : await probe(topic, "latest", signal);
      const end = found.markDelete;
      if (isBeyond(position, end)) {
        const to = fallback === "latest" ? end : (await probe(topic, "earliest", signal)).markDelete;
        moves.push({ to, isUnknown: true });
      } else if (!wouldJump(position, entryAfter(end))) {
        if (isCurrent(index)) this.#unchecked.delete(index);
      } else if (found.last.entry < 0) moves.push({ to: end, isUnknown: false });
    });
    const current = moves.filter(({ to }) => isCurrent(to.partitionIndex));
    if (current.length === 0) return;
    for (const { to } of current) {
      this.#ids.set(to.partitionIndex, to);
      this.#starts.set(to.partitionIndex, to);
      this.#unchecked.delete(to.partitionIndex);
    }
    const unknown = new Map(current.filter(({ isUnknown }) => isUnknown).map(({ to }) => [to.partitionIndex, to]));
    this.#report({
      gap: unknown.size > 0 ? "UNKNOWN_POSITION" : "EXPIRED",
      moved: toTexts(current.map(({ to }) => to)),
    });
    // The reader would otherwise drop every message until the ids caught up.
    if (unknown.size > 0) await this.seek(unknown, signal);
  }

  /** Closes the reader on failure, because its position is then unknown. */
  async seek(ids: ReadonlyMap<number, MessageId>, signal: AbortSignal): Promise<void> {
    const { reader } = this.#options;
    try {
      await reader.seek((topic) => ids.get(partitionOf(topic)), { signal });
    } catch (error) {
      void reader.close().catch(() => {});
      throw error;
    }
  }

  /** In an empty partition, a cursor at `earliest` can be before entries that were deleted long ago. */
  async #beforeFirst({ topic, last, markDelete }: PartitionCursor, signal: AbortSignal): Promise<MessageId> {
    if (last.entry >= 0) return markDelete;
    const end = await this.#options.probe(topic, "latest", signal);
    return end.last.entry < 0 ? end.markDelete : markDelete;
  }
}

function entryAfter({ ledgerId, entryId }: MessageId): Pick<MessageId, "ledgerId" | "entryId"> {
  return { ledgerId, entryId: entryId + 1n };
}

function toTexts(ids: Iterable<MessageId>): string[] {
  return Array.from(ids, (id) => id.toBase64());
}

async function inGroups<T>(items: readonly T[], visit: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += CONCURRENT_PROBES) {
    await Promise.all(items.slice(at, at + CONCURRENT_PROBES).map(visit));
  }
}
