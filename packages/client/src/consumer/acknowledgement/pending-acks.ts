import {
  type AckSet,
  AckType,
  type CommandAck,
  compareInt64,
  type Int64,
  type MessageIdData,
} from "@pulsewire/protocol";
import type { Deferred } from "@pulsewire/protocol/internal";
import { EntryMap, type EntryPosition } from "../entry-map.ts";

/** The final acknowledgements within one batch that this consumer knows of. */
export interface BatchAcks {
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly set: AckSet;
  /** Whether the batch is queued in a {@link PendingAcks}. */
  isUnsent: boolean;
}

/** Acknowledgement state shared by all messages of an entry. */
export interface AckableEntry {
  readonly ledger: Int64;
  readonly entry: Int64;
  /** 0 if the entry is not a batch. */
  readonly batchSize: number;
  /** Cached by the tracker to avoid a lookup per message. */
  batchAcks: BatchAcks | undefined;
}

/** The position of a message within an entry. */
export interface MessageLocation {
  readonly entry: AckableEntry;
  /** -1 if the entry is not a batch. */
  readonly batchIndex: number;
  /** One entry, or every chunk. Never empty. */
  readonly entries: readonly EntryPosition[];
}

export interface CumulativeAck {
  readonly ledger: Int64;
  readonly entry: Int64;
  /** Last batch index covered, or Infinity for the whole entry. */
  readonly index: number;
  /** Set if only part of the batch is covered. */
  readonly batch: BatchAcks | undefined;
}

/** An ACK without the ids that the consumer and connection fill in. */
export type AckBody = Omit<CommandAck, "consumerId" | "requestId">;

/** A group of unsent acknowledgements. Each flush replaces the instance. */
export class PendingAcks {
  readonly #entries: EntryMap<true> = new EntryMap();
  readonly #batches: BatchAcks[] = [];
  #cumulative: CumulativeAck | undefined;
  readonly #createReceipt: () => Deferred<void>;
  #receipt: Deferred<void> | undefined;

  constructor(createReceipt: () => Deferred<void>) {
    this.#createReceipt = createReceipt;
  }

  /** Number of individually acknowledged entries. */
  get size(): number {
    return this.#entries.size + this.#batches.length;
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0 && this.#batches.length === 0 && this.#cumulative === undefined;
  }

  get cumulative(): CumulativeAck | undefined {
    return this.#cumulative;
  }

  /** Shared by all acknowledgements in the group. Created lazily, and again after it has timed out. */
  get receipt(): Deferred<void> {
    if (this.#receipt?.isSettled !== false) this.#receipt = this.#createReceipt();
    return this.#receipt;
  }

  /** Whether the whole entry is acknowledged, individually or cumulatively. */
  covers(ledger: Int64, entry: Int64): boolean {
    if (this.#entries.has(ledger, entry)) return true;
    const cumulative = this.#cumulative;
    if (cumulative === undefined) return false;
    const order = compareInt64(ledger, cumulative.ledger) || compareInt64(entry, cumulative.entry);
    return order < 0 || (order === 0 && cumulative.batch === undefined);
  }

  addEntry(ledger: Int64, entry: Int64): void {
    this.#entries.set(ledger, entry, true);
  }

  addBatch(batch: BatchAcks): void {
    if (batch.isUnsent) return;
    batch.isUnsent = true;
    this.#batches.push(batch);
  }

  /** Keeps the highest cumulative acknowledgement. */
  addCumulative(ack: CumulativeAck): void {
    const present = this.#cumulative;
    if (present === undefined || compareCumulative(present, ack) < 0) this.#cumulative = ack;
  }

  /** Merges a group that failed to send, without overriding newer acknowledgements. */
  addAll(older: PendingAcks): void {
    older.#entries.forEach((_, ledger, entry) => {
      this.addEntry(ledger, entry);
    });
    for (const batch of older.#batches) {
      // Even if a later group has completed the batch, this group's receipt needs a command to wait for.
      if (batch.set.isEmpty) this.addEntry(batch.ledger, batch.entry);
      else this.addBatch(batch);
    }
    if (older.#cumulative !== undefined) this.addCumulative(older.#cumulative);
    const receipt = older.#receipt;
    if (receipt?.isSettled !== false) return;
    this.receipt.promise.then(
      () => receipt.resolve(),
      (error: unknown) => receipt.reject(error),
    );
  }

  /** Visits the partially acknowledged batches. */
  forEachBatch(visit: (batch: BatchAcks) => void): void {
    for (const batch of this.#batches) visit(batch);
    if (this.#cumulative?.batch !== undefined) visit(this.#cumulative.batch);
  }

  /**
   * Builds the cumulative ACK, then the individual one, and marks the batches as sent.
   *
   * @param batchIndexAckEnabled if false, a cumulative ACK inside a batch covers only the preceding entries
   */
  toCommands(batchIndexAckEnabled: boolean): AckBody[] {
    const commands: AckBody[] = [];
    if (this.#cumulative !== undefined) {
      const messageId = [toCumulativeId(this.#cumulative, batchIndexAckEnabled)];
      commands.push({ ackType: AckType.Cumulative, messageId });
    }
    const messageId: MessageIdData[] = [];
    for (const batch of this.#batches) {
      batch.isUnsent = false;
      // A completed batch is already in `#entries`.
      if (!batch.set.isEmpty) messageId.push(toId(batch.ledger, batch.entry, batch.set));
    }
    this.#entries.forEach((_, ledger, entry) => {
      messageId.push(toId(ledger, entry));
    });
    if (messageId.length > 0) commands.push({ ackType: AckType.Individual, messageId });
    return commands;
  }
}

function compareCumulative(a: CumulativeAck, b: CumulativeAck): number {
  if (a.ledger !== b.ledger) return compareInt64(a.ledger, b.ledger);
  if (a.entry !== b.entry) return compareInt64(a.entry, b.entry);
  return a.index < b.index ? -1 : a.index > b.index ? 1 : 0;
}

function toCumulativeId(ack: CumulativeAck, batchIndexAckEnabled: boolean): MessageIdData {
  const { ledger, entry, index, batch } = ack;
  if (batch === undefined) return toId(ledger, entry);
  batch.set.ackCumulative(index);
  if (batch.set.isEmpty) return toId(ledger, entry);
  // The previous entry may be -1, which covers nothing in this ledger.
  return batchIndexAckEnabled ? toId(ledger, entry, batch.set) : toId(ledger, before(entry));
}

function before(entry: Int64): Int64 {
  return typeof entry === "number" ? entry - 1 : entry - 1n;
}

function toId(ledgerId: Int64, entryId: Int64, set?: AckSet): MessageIdData {
  return set === undefined ? { ledgerId, entryId } : { ledgerId, entryId, ackSet: set.toWords() };
}
