import type { MessageId } from "@pulsewire/protocol";
import type { PartitionCursor } from "../consumer/subscription/read-position.ts";
import type { Message } from "../message.ts";
import type { CursorReader } from "./cursors.ts";
import { entryAfter, isBeyond, wouldJump } from "./gap-rules.ts";
import type { PartitionProbe } from "./partition-probe.ts";

/** How often a reader that is behind asks the broker for the end of its partitions. */
const CHECK_INTERVAL_MS = 10_000;
/** An older message shows a backlog that the queue's length does not, as with large messages or a slow link. */
const LATE_MS = 2000;
/** Each probe is a reader, which takes memory. */
const CONCURRENT_PROBES = 8;

/** A position that no stored message follows, although it is not at the end of its partition. */
export interface LostPosition {
  readonly topic: string;
  readonly end: MessageId;
  /** Whether the position is beyond the end. Otherwise the entries up to the end have been deleted. */
  readonly isUnknown: boolean;
}

/**
 * Tracks the last id read from each persistent partition, and asks the broker whether what follows it has been deleted.
 *
 * A reader retains nothing, so a partition is unchecked whenever the reader was disconnected or behind. It stays so until
 * the reader has caught up with the end that the broker reports.
 */
export class GapWatch {
  /** Called for the gaps that no message follows. The watch has then moved to the end of those partitions. */
  onLost: ((lost: readonly LostPosition[]) => void) | undefined;
  readonly #reader: CursorReader<unknown>;
  readonly #probe: PartitionProbe;
  readonly #closed: AbortController = new AbortController();
  readonly #ids: Map<string, MessageId> = new Map();
  /** The last stored messages, as of the latest check on this connection. */
  readonly #ends: Map<string, MessageId> = new Map();
  readonly #unchecked: Set<string> = new Set();
  /** Invalidates the checks that began before a disconnect. */
  #epoch = 0;
  #timer: NodeJS.Timeout | undefined;
  #isStarted = false;
  #isBehind = false;

  constructor(reader: CursorReader<unknown>, probe: PartitionProbe) {
    this.#reader = reader;
    this.#probe = probe;
    reader.on("stateChange", ({ state }) => {
      if (state === "reconnecting") this.#onDisconnected();
      else if (state === "ready") this.#checkInBackground();
      else if (state === "closed" || state === "failed") this.close();
    });
  }

  /**
   * Returns the position in each partition, and those that are already lost. Call before the first read.
   *
   * @param startOf returns the id after which the reader starts, or undefined for the first stored message
   * @param isFresh whether the broker has only just reported those ids
   */
  async start(
    startOf: (cursor: PartitionCursor) => MessageId | undefined,
    isFresh: boolean,
    signal: AbortSignal,
  ): Promise<{ readonly ids: ReadonlyMap<string, MessageId>; readonly lost: readonly LostPosition[] }> {
    const cursors = await this.#reader.getCursors({ signal });
    const epoch = this.#epoch;
    await inGroups(cursors, async (cursor) => {
      const id = startOf(cursor);
      this.#ids.set(cursor.topic, id ?? (await this.#beforeFirst(cursor, signal)));
      if (cursor.last.entry >= 0 || (id !== undefined && !isFresh)) this.#unchecked.add(cursor.topic);
    });
    const ids = new Map(this.#ids);
    if (epoch !== this.#epoch) this.#onDisconnected();
    const lost = await this.#findLost(signal, epoch === this.#epoch ? cursors : undefined);
    this.#isStarted = true;
    this.#scheduleCheck();
    return { ids, lost };
  }

  /** Call when the broker may be holding messages back because the caller is slow. */
  onBehind(): void {
    this.#isBehind = true;
  }

  /** Call when the reader seeks. */
  moveTo(topic: string, id: MessageId): void {
    this.#ids.set(topic, id);
    this.#unchecked.add(topic);
  }

  /** Moves to a message. Returns a promise if it must first ask the broker about a gap before it. */
  advance({
    topic,
    messageId: id,
    publishTime,
  }: Message<unknown>): Promise<"EXPIRED" | "UNKNOWN_POSITION" | undefined> | undefined {
    const position = this.#unchecked.has(topic) ? this.#ids.get(topic) : undefined;
    const end = position && this.#ends.get(topic);
    this.#ids.set(topic, id);
    const isLate = Date.now() - publishTime > LATE_MS;
    if (this.#isBehind || isLate || this.#reader.state !== "ready") this.#unchecked.add(topic);
    else if (end !== undefined && !isBeyond(end, id)) this.#unchecked.delete(topic);
    this.#scheduleCheck();
    // Brokers delete whole ledgers. A jump within one is over transaction markers, chunks or unreadable entries.
    if (position === undefined || position.ledger === id.ledger) return undefined;
    if (isBeyond(position, id)) return Promise.resolve("UNKNOWN_POSITION");
    return this.#probe(topic, "earliest", this.#closed.signal).then(
      ({ markDelete }) => (wouldJump(position, entryAfter(markDelete)) ? "EXPIRED" : undefined),
      () => "UNKNOWN_POSITION",
    );
  }

  /** Looks for lost positions without waiting for the timer. */
  async check(): Promise<void> {
    if (this.#unchecked.size > 0) await this.#findLost(this.#closed.signal);
  }

  close(): void {
    this.#closed.abort();
    clearTimeout(this.#timer);
  }

  #onDisconnected(): void {
    this.#epoch += 1;
    this.#ends.clear();
    for (const topic of this.#ids.keys()) this.#unchecked.add(topic);
  }

  #scheduleCheck(): void {
    if (this.#timer !== undefined || this.#unchecked.size === 0 || this.#closed.signal.aborted) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#checkInBackground();
    }, CHECK_INTERVAL_MS).unref();
  }

  #checkInBackground(): void {
    if (this.#reader.queuedMessages === 0) this.#isBehind = false;
    if (!this.#isStarted || this.#reader.state !== "ready") return;
    // After a failure, the next check tries again.
    const schedule = (): void => this.#scheduleCheck();
    this.check().then(schedule, schedule);
  }

  /** Compares each unchecked position with the end of its partition. */
  async #findLost(signal: AbortSignal, known?: readonly PartitionCursor[]): Promise<LostPosition[]> {
    const epoch = this.#epoch;
    const positions = new Map(this.#ids);
    const isCurrent = (topic: string): boolean =>
      epoch === this.#epoch && positions.get(topic) === this.#ids.get(topic);
    const found: LostPosition[] = [];
    await inGroups(known ?? (await this.#reader.getCursors({ signal })), async ({ topic, last, queuedMessages }) => {
      if (epoch === this.#epoch) this.#ends.set(topic, last);
      const position = positions.get(topic);
      if (position === undefined || !this.#unchecked.has(topic) || queuedMessages > 0) return;
      const isStored = last.entry >= 0 && !isBeyond(position, last);
      const cursor = isStored ? { last, markDelete: last } : await this.#probe(topic, "latest", signal);
      const end = cursor.markDelete;
      if (isBeyond(position, end)) found.push({ topic, end, isUnknown: true });
      else if (!wouldJump(position, entryAfter(end))) {
        if (isCurrent(topic)) this.#unchecked.delete(topic);
      } else if (cursor.last.entry < 0) found.push({ topic, end, isUnknown: false });
    });
    const lost = found.filter(({ topic }) => isCurrent(topic));
    for (const { topic, end } of lost) {
      this.#ids.set(topic, end);
      this.#unchecked.delete(topic);
    }
    if (lost.length > 0 && this.#isStarted) this.onLost?.(lost);
    return lost;
  }

  /** In an empty partition, a cursor at `earliest` can be before entries that were deleted long ago. */
  async #beforeFirst({ topic, last, markDelete }: PartitionCursor, signal: AbortSignal): Promise<MessageId> {
    if (last.entry >= 0) return markDelete;
    const end = await this.#probe(topic, "latest", signal);
    return end.last.entry < 0 ? end.markDelete : markDelete;
  }
}

async function inGroups<T>(items: readonly T[], visit: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += CONCURRENT_PROBES) {
    await Promise.all(items.slice(at, at + CONCURRENT_PROBES).map(visit));
  }
}
