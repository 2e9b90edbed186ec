import { compareInt64, type Int64 } from "@pulsewire/protocol";
import type { Clock, Timer } from "../../util/clock.ts";
import { EntryMap } from "../entry-map.ts";

/** An entry of a topic, e.g. one to be delivered again; for a chunked message each chunk is one. */
export interface EntryPosition {
  readonly ledger: Int64;
  readonly entry: Int64;
}

/** Shortest delay, as in the Java client: below it a broker and a failing consumer would only spin. */
const MIN_DELAY_MS = 100;

/** What {@link NegativeAcks} work with. */
export interface NegativeAcksOptions {
  readonly clock: Clock;
  /** Milliseconds from the negative acknowledgement to the redelivery. */
  readonly negativeAckRedeliveryDelayMs: number;
  /** Lowest bits of a due time, in milliseconds, that do not count, so that entries share a command; fewer for short delays. */
  readonly negativeAckPrecisionBitCnt: number;
  /** Called with the entries that are due. */
  readonly redeliver: (entries: readonly EntryPosition[]) => void;
}

/**
 * Remembers what was acknowledged negatively until its delay is over, then names it all in one go. A broker knows
 * nothing of a negative acknowledgement until then. One timer runs for the earliest due time, none when nothing waits.
 */
export class NegativeAcks {
  readonly #clock: Clock;
  readonly #delayMs: number;
  readonly #precisionMs: number;
  readonly #redeliver: (entries: readonly EntryPosition[]) => void;
  /** Due time of each entry. */
  readonly #due: EntryMap<number> = new EntryMap();
  /** Entries by due time, in no order: delays may differ. */
  readonly #buckets: Map<number, EntryPosition[]> = new Map();
  #timer: Timer | undefined;
  /** When the timer fires. */
  #armedFor = Number.POSITIVE_INFINITY;

  constructor({
    clock,
    negativeAckRedeliveryDelayMs: delayMs,
    negativeAckPrecisionBitCnt: bits,
    redeliver,
  }: NegativeAcksOptions) {
    this.#clock = clock;
    this.#delayMs = Math.max(delayMs, MIN_DELAY_MS);
    this.#precisionMs = 2 ** Math.min(bits, Math.floor(Math.log2(this.#delayMs / 8)));
    this.#redeliver = redeliver;
  }

  /** Entries that wait for their time. */
  get size(): number {
    return this.#due.size;
  }

  /**
   * Adds an entry; one that waits already keeps its time, so a batch comes back once.
   *
   * @param delayMs instead of the usual delay
   */
  add(ledger: Int64, entry: Int64, delayMs: number = this.#delayMs): void {
    if (this.#due.has(ledger, entry)) return;
    const delay = Math.max(delayMs, MIN_DELAY_MS);
    const due = Math.ceil((this.#clock.monotonicNow() + delay) / this.#precisionMs) * this.#precisionMs;
    const bucket = this.#buckets.get(due);
    if (bucket === undefined) this.#buckets.set(due, [{ ledger, entry }]);
    else bucket.push({ ledger, entry });
    this.#due.set(ledger, entry, due);
    if (due < this.#armedFor) this.#arm();
  }

  /** Forgets an entry, e.g. since it was acknowledged after all. */
  delete(ledger: Int64, entry: Int64): void {
    if (this.#due.size > 0) this.#due.delete(ledger, entry);
  }

  /** Forgets the entries before one, e.g. since all of them were acknowledged. @param isInclusive that one too */
  deleteUpTo(
    ledger: Int64,
    entry: Int64,
    isInclusive: boolean,
    isKept: (ledger: Int64, entry: Int64) => boolean,
  ): void {
    if (this.#due.size === 0) return;
    this.#due.deleteWhere((_, otherLedger, otherEntry) => {
      const order = compareInt64(otherLedger, ledger) || compareInt64(otherEntry, entry);
      return (order < 0 && !isKept(otherLedger, otherEntry)) || (isInclusive && order === 0);
    });
  }

  /** Forgets everything: the broker redelivers by itself, or the consumer is closed. */
  clear(): void {
    this.#due.clear();
    this.#buckets.clear();
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#armedFor = Number.POSITIVE_INFINITY;
  }

  /** Sets the timer for the earliest of the due times. */
  #arm(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    let earliest = Number.POSITIVE_INFINITY;
    for (const due of this.#buckets.keys()) earliest = Math.min(earliest, due);
    this.#armedFor = earliest;
    if (this.#buckets.size === 0) return;
    this.#timer = this.#clock.setTimeout(() => this.#onTimer(), Math.max(0, earliest - this.#clock.monotonicNow()));
  }

  #onTimer(): void {
    const now = this.#clock.monotonicNow();
    const entries: EntryPosition[] = [];
    for (const [due, bucket] of this.#buckets) {
      if (due > now) continue;
      this.#buckets.delete(due);
      // An entry that was deleted and added again stands in two buckets; its own time decides.
      for (const position of bucket) {
        if (this.#due.get(position.ledger, position.entry) !== due) continue;
        this.#due.delete(position.ledger, position.entry);
        entries.push(position);
      }
    }
    this.#arm();
    if (entries.length > 0) this.#redeliver(entries);
  }
}
