import { AckSet, compareInt64, type Int64 } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { Deferred } from "@pulsewire/protocol/internal";
import { AlreadyClosedError, NotConnectedError, PulsarError } from "../../errors.ts";
import { EntryMap } from "../entry-map.ts";
import type { EntryPosition } from "../redelivery/negative-acks.ts";
import { unobserved } from "../rejected.ts";
import { type AckBody, type BatchAcks, PendingAcks } from "./pending-acks.ts";
import { UnseenEntries } from "./unseen-entries.ts";

export interface AckSender {
  /** False while disconnected. Acknowledgements are then buffered until a later {@link AckTracker.flush}. */
  isReady(): boolean;
  /** Sends an ACK without requesting a response. */
  write(ack: AckBody): void;
  /** Sends an ACK with a request id and waits for ACK_RESPONSE. */
  request(ack: AckBody, onSuccess: () => void): Promise<void>;
}

/** See the consumer options of the same names. */
export interface AckTrackerOptions {
  readonly clock: Clock;
  readonly sender: AckSender;
  readonly acknowledgmentGroupTimeMs: number;
  readonly maxAcknowledgmentGroupSize: number;
  readonly batchIndexAckEnabled: boolean;
  readonly ackReceiptEnabled: boolean;
  /** Non-persistent messages all share one id, so they are neither acknowledged nor deduplicated. */
  readonly isPersistent: boolean;
  /** Whether the subscription allows cumulative acknowledgements. */
  readonly isOrdered: boolean;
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

/** A sent group awaiting its receipt. */
interface SentAcks {
  readonly acks: PendingAcks;
  /** A seek has happened since. Resending the group would move the cursor again. */
  isStale: boolean;
  /** Commands without a receipt. Resending a confirmed group could undo another consumer's seek. */
  unconfirmed: number;
}

/**
 * Limit on tracked, partially acknowledged batches. A batch never completes here if its remainder goes to another
 * consumer, so these would otherwise leak.
 */
const MAX_OPEN_BATCHES = 10_000;

/** Entries whose acknowledgements are buffered while disconnected. Twice the broker's default limit per consumer. */
export const MAX_UNSENT = 100_000;

const DONE: Promise<void> = Promise.resolve();

/**
 * Groups acknowledgements by time or count into one ACK. A complete batch is sent as one id.
 *
 * Unsent acknowledgements survive a reconnect, go out after the next SUBSCRIBE and filter duplicates until then. Sent
 * ones are forgotten: if the ACK is lost, the redelivered message must reach the application.
 */
export class AckTracker {
  /** Set if cumulative acknowledgements are possible. */
  readonly unseen: UnseenEntries | undefined;
  readonly #options: AckTrackerOptions;
  /** Partially acknowledged batches. */
  readonly #openBatches: EntryMap<BatchAcks> = new EntryMap();
  readonly #inFlight: Set<SentAcks> = new Set();
  /** Receipts of ungrouped ACKs. */
  readonly #requests: Set<Deferred<void>> = new Set();
  #pending: PendingAcks = new PendingAcks();
  #timer: Timer | undefined;
  #isClosed = false;
  #sendsBatchIndexes: boolean;

  constructor(options: AckTrackerOptions) {
    this.#options = options;
    this.#sendsBatchIndexes = options.batchIndexAckEnabled;
    this.unseen = options.isOrdered && options.isPersistent ? new UnseenEntries() : undefined;
  }

  /** Whether too many acknowledgements are waiting for a connection. */
  get isFull(): boolean {
    return this.#pending.size >= MAX_UNSENT && !this.#options.sender.isReady();
  }

  /** Acknowledges one message of an entry. */
  acknowledge(entry: AckableEntry, batchIndex: number): Promise<void> {
    if (!this.#options.isPersistent) return DONE;
    if (entry.batchSize <= 1) return this.acknowledgeEntry(entry.ledger, entry.entry);
    const batch = this.#batchOf(entry);
    if (!batch.set.ack(batchIndex)) return this.#settled();
    if (batch.set.isEmpty) {
      this.#openBatches.delete(batch.ledger, batch.entry);
      return this.acknowledgeEntry(batch.ledger, batch.entry);
    }
    if (!this.#sendsBatchIndexes) return DONE;
    this.#pending.addBatch(batch);
    return this.#added();
  }

  /** Acknowledges a whole entry. */
  acknowledgeEntry(ledger: Int64, entry: Int64): Promise<void> {
    if (!this.#options.isPersistent) return DONE;
    this.unseen?.release(ledger, entry);
    this.#pending.addEntry(ledger, entry);
    return this.#added();
  }

  /**
   * Acknowledges the chunks of a message in one command, so that a lost connection cannot leave some behind. On Apache
   * Pulsar, a chunk whose first chunk is acknowledged blocks a Shared subscription.
   */
  acknowledgeChunks(chunks: readonly EntryPosition[]): Promise<void> {
    if (!this.#options.isPersistent) return DONE;
    for (const { ledger, entry } of chunks) {
      this.unseen?.release(ledger, entry);
      this.#pending.addEntry(ledger, entry);
    }
    return this.#added();
  }

  /** Not used for Shared and Key_Shared subscriptions, where the broker ignores it. */
  acknowledgeCumulative(entry: AckableEntry, batchIndex: number): Promise<void> {
    if (!this.#options.isPersistent) return DONE;
    const plan = this.unseen?.plan(entry, batchIndex);
    if (plan === undefined) return this.#acknowledgeUpTo(entry, batchIndex);
    const { upTo, individual } = plan;
    const receipts = [upTo === undefined ? this.#settled() : this.#acknowledgeUpTo(upTo.entry, upTo.batchIndex)];
    for (const location of individual) {
      if (location.chunks === undefined) receipts.push(this.acknowledge(location.entry, location.batchIndex));
      else receipts.push(this.acknowledgeChunks(location.chunks));
    }
    return unobserved(Promise.all(receipts).then(() => {}));
  }

  #acknowledgeUpTo(entry: AckableEntry, batchIndex: number): Promise<void> {
    const { ledger, batchSize } = entry;
    const isWhole = batchSize <= 1 || batchIndex < 0 || batchIndex >= batchSize - 1;
    this.#pending.addCumulative(
      isWhole
        ? { ledger, entry: entry.entry, index: Number.POSITIVE_INFINITY, batch: undefined }
        : { ledger, entry: entry.entry, index: batchIndex, batch: this.#batchOf(entry) },
    );
    if (this.#openBatches.size > (isWhole ? 0 : 1)) this.#forgetOpenBatchesBefore(entry, isWhole);
    return this.#added();
  }

  /**
   * Sends an ungrouped ACK immediately and waits for its receipt. Rejects with the broker's error, or with
   * NotConnectedError, in which case the outcome is unknown.
   */
  async request(ack: AckBody): Promise<void> {
    if (ack.messageId?.some((id) => id.ackSet !== undefined) === true) this.sendBatchIndexes();
    const receipt = new Deferred<void>();
    this.#requests.add(receipt);
    const confirm = (): void => receipt.resolve();
    this.#options.sender.request(ack, confirm).then(confirm, (error: unknown) => receipt.reject(error));
    try {
      await receipt.promise;
    } finally {
      this.#requests.delete(receipt);
    }
  }

  /**
   * Overrides `batchIndexAckEnabled: false`. Once a transaction, a seek or another consumer has acknowledged part of a
   * batch, only the broker can tell when that batch is complete.
   */
  sendBatchIndexes(): void {
    if (this.#sendsBatchIndexes) return;
    this.#sendsBatchIndexes = true;
    this.#openBatches.forEach((batch) => {
      this.#pending.addBatch(batch);
    });
    this.flush();
  }

  /** Whether an unsent acknowledgement covers the whole entry, which makes it a duplicate. */
  isAcknowledged(ledger: Int64, entry: Int64): boolean {
    return !this.#pending.isEmpty && this.#pending.covers(ledger, entry);
  }

  /** Returns the batch's acknowledgements, if any, including those from earlier deliveries. */
  openBatch(ledger: Int64, entry: Int64): BatchAcks | undefined {
    const batch = this.#openBatches.get(ledger, entry);
    const { cumulative } = this.#pending;
    if (batch !== undefined && cumulative?.batch === batch) batch.set.ackCumulative(cumulative.index);
    return batch;
  }

  /** Sends the pending acknowledgements, if connected. */
  flush(): void {
    const { sender, batchIndexAckEnabled, ackReceiptEnabled, clock } = this.#options;
    if (this.#pending.isEmpty || !sender.isReady()) return;
    clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    const pending = this.#pending;
    this.#pending = new PendingAcks();
    const commands = pending.toCommands(batchIndexAckEnabled);
    if (ackReceiptEnabled) this.#request(pending, commands);
    else for (const command of commands) sender.write(command);
  }

  /**
   * Requeues groups that have no receipt yet. Keeps only unsent state, so that a subscription reset by an administrator
   * is read again in full.
   */
  onDisconnected(): void {
    for (const receipt of this.#requests)
      receipt.reject(new NotConnectedError("disconnected before the acknowledgement was confirmed"));
    for (const sent of this.#inFlight) {
      if (!sent.isStale && sent.unconfirmed > 0)
        this.#onRequestFailed(sent, new NotConnectedError("disconnected before the acknowledgement was confirmed"));
    }
    const cumulative = this.#pending.cumulative?.batch;
    this.#openBatches.deleteWhere((batch) => !batch.isUnsent && batch !== cumulative);
  }

  /** Clears all state for a seek. Call {@link flush} first. */
  reset(): void {
    this.unseen?.clear();
    this.#openBatches.clear();
    for (const sent of this.#inFlight) sent.isStale = true;
    this.#drop();
  }

  /** Flushes and waits for the receipts. The broker redelivers messages whose ACK could not be sent. */
  async close(): Promise<void> {
    this.flush();
    this.#isClosed = true;
    while (this.#inFlight.size + this.#requests.size > 0) {
      const receipts = Array.from(this.#inFlight, ({ acks }) => acks.receipt);
      await Promise.allSettled([...receipts, ...this.#requests].map(({ promise }) => promise));
    }
    this.#openBatches.clear();
    this.#drop();
  }

  #drop(): void {
    const dropped = this.#pending;
    this.#pending = new PendingAcks();
    this.#options.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    dropped.forEachBatch((batch) => {
      batch.isUnsent = false;
    });
    if (this.#options.ackReceiptEnabled && !dropped.isEmpty) {
      dropped.receipt.reject(
        new AlreadyClosedError("the consumer was closed or repositioned before the acknowledgement was sent"),
      );
    }
  }

  #batchOf(entry: AckableEntry): BatchAcks {
    if (entry.batchAcks !== undefined) return entry.batchAcks;
    let batch = this.openBatch(entry.ledger, entry.entry);
    if (batch === undefined) {
      // Ignore the broker's `ack_set`: it may include acknowledgements from a transaction that later aborts.
      batch = { ledger: entry.ledger, entry: entry.entry, set: AckSet.ofSize(entry.batchSize), isUnsent: false };
      if (this.#openBatches.size >= MAX_OPEN_BATCHES) this.#openBatches.deleteOldest();
      this.#openBatches.set(entry.ledger, entry.entry, batch);
    }
    entry.batchAcks = batch;
    return batch;
  }

  #forgetOpenBatchesBefore(entry: AckableEntry, isInclusive: boolean): void {
    this.#openBatches.deleteWhere((_, ledger, id) => {
      const order = compareInt64(ledger, entry.ledger) || compareInt64(id, entry.entry);
      return order < 0 || (isInclusive && order === 0);
    });
  }

  /** Flushes the group or schedules a flush, and returns the group's promise. */
  #added(): Promise<void> {
    const { acknowledgmentGroupTimeMs, maxAcknowledgmentGroupSize, ackReceiptEnabled, clock } = this.#options;
    const settled = ackReceiptEnabled ? this.#pending.receipt.promise : DONE;
    if (acknowledgmentGroupTimeMs === 0 || this.#pending.size >= maxAcknowledgmentGroupSize) this.flush();
    else this.#timer ??= clock.setTimeout(() => this.#onTimer(), acknowledgmentGroupTimeMs);
    return settled;
  }

  #settled(): Promise<void> {
    return this.#options.ackReceiptEnabled && !this.#pending.isEmpty ? this.#pending.receipt.promise : DONE;
  }

  #onTimer(): void {
    this.#timer = undefined;
    this.flush();
  }

  #request(acks: PendingAcks, commands: readonly AckBody[]): void {
    const sent: SentAcks = { acks, isStale: false, unconfirmed: commands.length };
    this.#inFlight.add(sent);
    Promise.all(commands.map((command) => this.#options.sender.request(command, () => sent.unconfirmed--))).then(
      () => {
        if (this.#inFlight.delete(sent)) acks.receipt.resolve();
      },
      (error: unknown) => this.#onRequestFailed(sent, error),
    );
  }

  #onRequestFailed(sent: SentAcks, error: unknown): void {
    if (!this.#inFlight.delete(sent)) return;
    const { acks, isStale } = sent;
    if (this.#isClosed || isStale || !PulsarError.isPulsarError(error) || error.code !== "NOT_CONNECTED") {
      acks.receipt.reject(error);
      return;
    }
    this.#pending.addAll(acks);
    this.#pending.forEachBatch((batch) => {
      if (!batch.set.isEmpty) this.#openBatches.set(batch.ledger, batch.entry, batch);
    });
    this.flush();
  }
}
