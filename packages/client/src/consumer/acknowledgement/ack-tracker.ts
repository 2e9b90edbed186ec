import { AckSet, AckType, compareInt64, encodeCommand, type Int64, type MessageIdData } from "@pulsewire/protocol";
import { Deferred, type Timer } from "@pulsewire/protocol/internal";
import { AlreadyClosedError, NotConnectedError, PulsarError, TimeoutError } from "../../errors.ts";
import { EntryMap, type EntryPosition } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { ignoreRejection } from "../promises.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import { type AckableEntry, type AckBody, type BatchAcks, type MessageLocation, PendingAcks } from "./pending-acks.ts";
import { UnseenEntries } from "./unseen-entries.ts";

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
  readonly #partition: PartitionContext<unknown>;
  readonly #onBatchComplete: (ledger: Int64, entry: Int64) => void;
  /** Partially acknowledged batches. */
  readonly #openBatches: EntryMap<BatchAcks> = new EntryMap(MAX_OPEN_BATCHES);
  /** Those that were open at a disconnect, until they are redelivered. */
  readonly #earlierBatches: EntryMap<BatchAcks> = new EntryMap(MAX_OPEN_BATCHES);
  readonly #inFlight: Set<SentAcks> = new Set();
  /** Receipts of ungrouped ACKs. */
  readonly #requests: Set<Deferred<void>> = new Set();
  /** The timeout includes time without a connection. The acknowledgements are still sent after it. */
  readonly #createReceipt = (): Deferred<void> => {
    const { clock, context, options, errorContext } = this.#partition;
    const receipt = new Deferred<void>();
    const timeoutMs = options.acknowledgmentGroupTimeMs + context.operationTimeoutMs;
    const message = `timed out after ${timeoutMs} ms waiting for the broker to confirm the acknowledgement`;
    const timer = clock.setTimeout(() => receipt.reject(new TimeoutError(message, errorContext)), timeoutMs);
    const clear = (): void => clock.clearTimeout(timer);
    receipt.promise.then(clear, clear);
    return receipt;
  };
  #pending: PendingAcks = new PendingAcks(this.#createReceipt);
  /** The latest entry in any ACK that was sent. Only tracked on ordered subscriptions. */
  #highestSent: MessageIdData | undefined;
  #timer: Timer | undefined;
  #isClosed = false;
  #isHeld = false;
  #sendsBatchIndexes: boolean;

  constructor(partition: PartitionContext<unknown>, onBatchComplete: (ledger: Int64, entry: Int64) => void) {
    this.#partition = partition;
    this.#onBatchComplete = onBatchComplete;
    this.#sendsBatchIndexes = partition.options.batchIndexAckEnabled;
    this.unseen =
      isOrdered(partition.options.subscriptionType) && partition.isPersistent ? new UnseenEntries() : undefined;
  }

  /** Whether too many acknowledgements are waiting for a connection. */
  get isFull(): boolean {
    return this.#pending.size >= MAX_UNSENT && !this.#isConnected;
  }

  /** Estimates the memory of the unsent acknowledgements and open batches. */
  get heldBytes(): number {
    let bytes = 64 * this.#pending.size;
    const count = ({ set }: BatchAcks): void => {
      bytes += 384 + Math.ceil(set.size / 8);
    };
    this.#openBatches.forEach(count);
    this.#earlierBatches.forEach(count);
    return bytes;
  }

  /** Acknowledges one message of an entry. */
  acknowledge(entry: AckableEntry, batchIndex: number): Promise<void> {
    if (!this.#partition.isPersistent) return DONE;
    if (entry.batchSize <= 1) return this.acknowledgeEntry(entry.ledger, entry.entry);
    const batch = this.#batchOf(entry, batchIndex);
    if (!batch.set.ack(batchIndex)) return this.#pendingReceipt();
    if (batch.set.isEmpty) return this.#complete(batch);
    if (!this.#sendsBatchIndexes) return DONE;
    this.#pending.addBatch(batch);
    return this.#scheduleFlush();
  }

  /**
   * Returns the batch to which a message's acknowledgement adds, even after a disconnect. A broker may neither remove
   * nor redeliver a batch that is acknowledged in two unrelated parts.
   */
  findBatch(ledger: Int64, entry: Int64, batchIndex: number): BatchAcks | undefined {
    const earlier = this.#earlierBatches.get(ledger, entry);
    return earlier?.set.isUnacknowledged(batchIndex) ? earlier : this.openBatch(ledger, entry);
  }

  /** Adds the acknowledgements in a broker's `ack_set`, which must be final. */
  merge(entry: AckableEntry, ackSet: readonly Int64[]): void {
    const batch = this.#batchOf(entry);
    if (batch.set.ackWords(ackSet) > 0 && batch.set.isEmpty) void this.#complete(batch);
  }

  /** A broker without batch index acknowledgement does not add up the parts of a batch that transactions commit. */
  onCommitted(locations: readonly MessageLocation[]): void {
    for (const { entry, batchIndex } of locations) {
      if (entry.batchSize <= 1) continue;
      const batch = this.#batchOf(entry);
      if (batch.set.ack(batchIndex) && batch.set.isEmpty) void this.#complete(batch);
    }
    // A delayed ACK could undo a seek that follows the commit.
    this.flush();
  }

  #complete({ ledger, entry }: BatchAcks): Promise<void> {
    this.#openBatches.delete(ledger, entry);
    this.#onBatchComplete(ledger, entry);
    return this.acknowledgeEntry(ledger, entry);
  }

  acknowledgeAt({ entry, batchIndex, entries }: MessageLocation): Promise<void> {
    return batchIndex < 0 ? this.acknowledgeChunks(entries) : this.acknowledge(entry, batchIndex);
  }

  /** Acknowledges a whole entry. */
  acknowledgeEntry(ledger: Int64, entry: Int64): Promise<void> {
    if (!this.#partition.isPersistent) return DONE;
    this.unseen?.release(ledger, entry);
    this.#pending.addEntry(ledger, entry);
    return this.#scheduleFlush();
  }

  /**
   * Acknowledges the chunks of a message in one command, so that a lost connection cannot leave some behind. On Apache
   * Pulsar, a chunk whose first chunk is acknowledged blocks a Shared subscription.
   */
  acknowledgeChunks(chunks: readonly EntryPosition[]): Promise<void> {
    if (!this.#partition.isPersistent) return DONE;
    for (const { ledger, entry } of chunks) {
      this.unseen?.release(ledger, entry);
      this.#pending.addEntry(ledger, entry);
    }
    return this.#scheduleFlush();
  }

  /** Acknowledges an unreadable entry immediately, with the reason. */
  acknowledgeInvalid(ledger: Int64, entry: Int64, validationError: number): Promise<void> {
    this.unseen?.release(ledger, entry);
    this.#write({ ackType: AckType.Individual, messageId: [{ ledgerId: ledger, entryId: entry }], validationError });
    return DONE;
  }

  /** Not used for Shared and Key_Shared subscriptions, where the broker ignores it. */
  acknowledgeCumulative(entry: AckableEntry, batchIndex: number): Promise<void> {
    if (!this.#partition.isPersistent) return DONE;
    const plan = this.unseen?.plan(entry, batchIndex);
    if (plan === undefined) return this.#acknowledgeUpTo(entry, batchIndex);
    const { upTo, individual } = plan;
    const receipts = [upTo === undefined ? this.#pendingReceipt() : this.#acknowledgeUpTo(upTo.entry, upTo.batchIndex)];
    for (const location of individual) receipts.push(this.acknowledgeAt(location));
    return ignoreRejection(Promise.all(receipts).then(() => {}));
  }

  #acknowledgeUpTo(entry: AckableEntry, batchIndex: number): Promise<void> {
    const { ledger, batchSize } = entry;
    const isWhole = batchSize <= 1 || batchIndex < 0 || batchIndex >= batchSize - 1;
    this.#pending.addCumulative(
      isWhole
        ? { ledger, entry: entry.entry, index: Number.POSITIVE_INFINITY, batch: undefined }
        : { ledger, entry: entry.entry, index: batchIndex, batch: this.#batchOf(entry) },
    );
    if (this.#openBatches.size > (isWhole ? 0 : 1)) {
      this.#openBatches.deleteUpTo(ledger, entry.entry, (_batch, _ledger, _entry, isLast) => isWhole || !isLast);
    }
    return this.#scheduleFlush();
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
    this.#request(ack, confirm).then(confirm, (error: unknown) => receipt.reject(error));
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

  /** Whether an ACK was sent for this entry or a later one. */
  hasSentAckFrom({ ledgerId, entryId }: MessageIdData): boolean {
    const highest = this.#highestSent;
    if (highest === undefined) return false;
    return (compareInt64(highest.ledgerId, ledgerId) || compareInt64(highest.entryId, entryId)) >= 0;
  }

  /** After a redelivery, acknowledgements no longer add to those from before the disconnect. */
  onBatchDelivered(ledger: Int64, entry: Int64): void {
    this.#earlierBatches.delete(ledger, entry);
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
    const { batchIndexAckEnabled, ackReceiptEnabled } = this.#partition.options;
    const { clock } = this.#partition;
    if (this.#pending.isEmpty || this.#isHeld || !this.#isConnected) return;
    clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    const pending = this.#pending;
    this.#pending = new PendingAcks(this.#createReceipt);
    const commands = pending.toCommands(batchIndexAckEnabled);
    if (ackReceiptEnabled) this.#requestGroup(pending, commands);
    else for (const command of commands) this.#write(command);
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
    this.#openBatches.forEach((batch) => {
      this.#earlierBatches.set(batch.ledger, batch.entry, batch);
    });
    this.#openBatches.deleteWhere((batch) => !batch.isUnsent && batch !== cumulative);
  }

  /**
   * Flushes, then sends nothing while a SEEK is pending. A later ACK could undo the seek, or reach the broker after it
   * has removed the consumer and never be answered.
   */
  async holdDuring(seek: () => Promise<void>): Promise<void> {
    this.flush();
    this.#isHeld = true;
    try {
      await seek();
    } finally {
      this.#isHeld = false;
      this.flush();
    }
  }

  /** Clears all state for a seek. Later acknowledgements are for the new position, so they are no longer held. */
  reset(): void {
    this.#isHeld = false;
    this.unseen?.clear();
    this.#highestSent = undefined;
    this.#openBatches.clear();
    this.#earlierBatches.clear();
    for (const sent of this.#inFlight) sent.isStale = true;
    this.#drop();
  }

  /** Stops grouping. A closing consumer does not reconnect, so each acknowledgement is now sent or dropped at once. */
  startClosing(): void {
    this.#isClosed = true;
    this.flush();
    this.#drop();
  }

  /** Flushes and waits for the receipts. The broker redelivers messages whose ACK could not be sent. */
  async close(): Promise<void> {
    this.startClosing();
    while (this.#inFlight.size + this.#requests.size > 0) {
      const receipts = Array.from(this.#inFlight, ({ acks }) => acks.receipt);
      await Promise.allSettled([...receipts, ...this.#requests].map(({ promise }) => promise));
    }
    this.#openBatches.clear();
    this.#earlierBatches.clear();
  }

  #drop(): void {
    const dropped = this.#pending;
    this.#pending = new PendingAcks(this.#createReceipt);
    this.#partition.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    dropped.forEachBatch((batch) => {
      batch.isUnsent = false;
    });
    if (this.#partition.options.ackReceiptEnabled && !dropped.isEmpty) {
      dropped.receipt.reject(
        new AlreadyClosedError("the consumer was closed or repositioned before the acknowledgement was sent"),
      );
    }
  }

  #batchOf(entry: AckableEntry, batchIndex: number = -1): BatchAcks {
    if (entry.batchAcks !== undefined) return entry.batchAcks;
    let batch = this.findBatch(entry.ledger, entry.entry, batchIndex);
    if (batch === undefined) {
      batch = { ledger: entry.ledger, entry: entry.entry, set: AckSet.ofSize(entry.batchSize), isUnsent: false };
      this.#openBatches.set(entry.ledger, entry.entry, batch);
    }
    entry.batchAcks = batch;
    return batch;
  }

  /** Flushes the group or schedules a flush, and returns the group's promise. */
  #scheduleFlush(): Promise<void> {
    const { acknowledgmentGroupTimeMs, maxAcknowledgmentGroupSize, ackReceiptEnabled } = this.#partition.options;
    const { clock } = this.#partition;
    const settled = ackReceiptEnabled ? this.#pending.receipt.promise : DONE;
    if (this.#isClosed) this.startClosing();
    else if (acknowledgmentGroupTimeMs === 0 || this.#pending.size >= maxAcknowledgmentGroupSize) this.flush();
    else this.#timer ??= clock.setTimeout(() => this.#onTimer(), acknowledgmentGroupTimeMs);
    return settled;
  }

  /** For a repeated acknowledgement. The first one may be in any group that is not yet confirmed. */
  #pendingReceipt(): Promise<void> {
    if (!this.#partition.options.ackReceiptEnabled) return DONE;
    const latest = this.#pending.isEmpty
      ? [...this.#inFlight].findLast(({ isStale }) => !isStale)?.acks
      : this.#pending;
    return latest?.receipt.promise ?? DONE;
  }

  #onTimer(): void {
    this.#timer = undefined;
    this.flush();
  }

  /** While disconnected, acknowledgements are buffered until a later {@link flush}. */
  get #isConnected(): boolean {
    return this.#partition.connection?.isOpen === true;
  }

  /** Sends an ACK without requesting a response. */
  #write(ack: AckBody): void {
    const { connection, consumerId, totals } = this.#partition;
    totals.acksSent += ack.messageId?.length ?? 0;
    this.#recordSent(ack);
    connection?.write(encodeCommand("ACK", { ...ack, consumerId }));
  }

  /** Sends an ACK with a request id and waits for ACK_RESPONSE. */
  async #request(ack: AckBody, onSuccess: () => void): Promise<void> {
    const { connection, consumerId, totals, errorContext } = this.#partition;
    if (connection === undefined) throw new NotConnectedError("the consumer is not connected", errorContext);
    const count = ack.messageId?.length ?? 0;
    this.#recordSent(ack);
    try {
      await connection.request("ACK", { ...ack, consumerId }, { ...errorContext, onSuccess });
      totals.acksSent += count;
    } catch (error) {
      totals.acksFailed += count;
      throw error;
    }
  }

  #recordSent({ messageId = [] }: AckBody): void {
    if (this.unseen === undefined) return;
    for (const id of messageId) if (!this.hasSentAckFrom(id)) this.#highestSent = id;
  }

  #requestGroup(acks: PendingAcks, commands: readonly AckBody[]): void {
    const sent: SentAcks = { acks, isStale: false, unconfirmed: commands.length };
    this.#inFlight.add(sent);
    Promise.all(commands.map((command) => this.#request(command, () => sent.unconfirmed--))).then(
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
