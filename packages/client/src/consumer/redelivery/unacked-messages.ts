import { compareInt64, type Int64 } from "@pulsewire/protocol";
import type { Clock, Timer } from "../../util/clock.ts";
import { EntryMap } from "../entry-map.ts";
import type { EntryPosition } from "./negative-acks.ts";
import { type ResolvedRedeliveryBackoff, redeliveryDelayMs } from "./redelivery-backoff.ts";

/** What a tracker works with. */
export interface UnackedMessagesOptions {
  readonly clock: Clock;
  /** Milliseconds that a message may stay with the application, unless a back-off says it. */
  readonly ackTimeoutMs: number;
  /** Milliseconds between two looks at the messages. */
  readonly ackTimeoutTickMs: number;
  readonly ackTimeoutRedeliveryBackoff: ResolvedRedeliveryBackoff | undefined;
  /** Called with the entries whose time is up. */
  readonly redeliver: (entries: readonly EntryPosition[]) => void;
}

/** What must be known of an entry whose messages are handed out. */
export interface TrackedEntry {
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly redeliveryCount: number;
  /** Every entry of a chunked message. */
  readonly chunks: { readonly all: readonly EntryPosition[] } | undefined;
}

interface Tracked {
  readonly entry: TrackedEntry;
  /** When the time of each message that the application has is up, by batch index. */
  readonly due: Map<number, number>;
}

/**
 * Messages that the application has and has not acknowledged, for the ack timeout. The time of a message begins when it is
 * handed out, not when it is fetched. One timer runs while there are any.
 */
export class UnackedMessages {
  readonly #options: UnackedMessagesOptions;
  readonly #entries: EntryMap<Tracked> = new EntryMap();
  #timer: Timer | undefined;

  constructor(options: UnackedMessagesOptions) {
    this.#options = options;
  }

  /** Entries of which the application has unacknowledged messages. */
  get size(): number {
    return this.#entries.size;
  }

  /** A message was handed out. @param batchIndex -1 outside of a batch */
  add(entry: TrackedEntry, batchIndex: number): void {
    const { clock, ackTimeoutMs, ackTimeoutRedeliveryBackoff: backoff } = this.#options;
    const delayMs = backoff === undefined ? ackTimeoutMs : redeliveryDelayMs(backoff, entry.redeliveryCount);
    let tracked = this.#entries.get(entry.ledger, entry.entry);
    if (tracked === undefined) {
      tracked = { entry, due: new Map() };
      this.#entries.set(entry.ledger, entry.entry, tracked);
    }
    tracked.due.set(batchIndex, clock.monotonicNow() + delayMs);
    this.#arm();
  }

  /** A message was acknowledged. @param batchIndex -1 for the whole entry */
  delete(ledger: Int64, entry: Int64, batchIndex: number): void {
    const tracked = this.#entries.get(ledger, entry);
    if (tracked === undefined) return;
    tracked.due.delete(batchIndex);
    if (batchIndex < 0 || tracked.due.size === 0) this.#entries.delete(ledger, entry);
    if (this.#entries.size === 0) this.clear();
  }

  /** Everything up to a message was acknowledged. @param batchIndex -1 for the whole entry */
  deleteUpTo(ledger: Int64, entry: Int64, batchIndex: number, isKept: (ledger: Int64, entry: Int64) => boolean): void {
    this.#entries.deleteWhere((tracked, otherLedger, otherEntry) => {
      const order = compareInt64(otherLedger, ledger) || compareInt64(otherEntry, entry);
      if (order !== 0) return order < 0 && !isKept(otherLedger, otherEntry);
      for (const index of tracked.due.keys()) if (batchIndex < 0 || index <= batchIndex) tracked.due.delete(index);
      return tracked.due.size === 0;
    });
    if (this.#entries.size === 0) this.clear();
  }

  /** Forgets everything: it comes again in any case, or the consumer is closed. */
  clear(): void {
    this.#entries.clear();
    this.#options.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #arm(): void {
    const { clock, ackTimeoutTickMs } = this.#options;
    this.#timer ??= clock.setTimeout(() => this.#onTick(), ackTimeoutTickMs);
  }

  #onTick(): void {
    this.#timer = undefined;
    const now = this.#options.clock.monotonicNow();
    const expired: EntryPosition[] = [];
    this.#entries.deleteWhere(({ entry, due }) => {
      if (!isAnyDue(due, now)) return false;
      expired.push(...(entry.chunks?.all ?? [{ ledger: entry.ledger, entry: entry.entry }]));
      return true;
    });
    if (this.#entries.size > 0) this.#arm();
    if (expired.length > 0) this.#options.redeliver(expired);
  }
}

function isAnyDue(due: ReadonlyMap<number, number>, now: number): boolean {
  for (const time of due.values()) if (time <= now) return true;
  return false;
}
