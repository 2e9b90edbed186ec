import { encodeCommand, MessageId } from "@pulsewire/protocol";
import type { TransactionWork } from "../../transaction/transaction-work.ts";
import { DeadLetters } from "../dead-letter/dead-letters.ts";
import { isRetryPartition } from "../dead-letter/retry-topics.ts";
import { type EntryPosition, type IsKept, MessageMap } from "../entry-map.ts";
import type { ConsumerInterception, RedeliveryReason } from "../interceptors.ts";
import { redeliveryDelayMs } from "../options/redelivery-backoff.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { ChunkCollector } from "../receiving/chunk-collector.ts";
import type { Invalidation } from "../receiving/message-taker.ts";
import { heldBytesOf } from "../receiving/queue-memory.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";
import type { ReceiverQueue } from "../receiving/receiver-queue.ts";
import type { UnreadableEntry } from "../receiving/unreadable-entry.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import type { AckTracker } from "./ack-tracker.ts";
import type { Discard } from "./discard.ts";
import { NegativeAcks } from "./negative-acks.ts";
import type { AckableEntry, MessageLocation } from "./pending-acks.ts";
import { ReceivedRetries } from "./received-retries.ts";
import { UnackedMessages } from "./unacked-messages.ts";

/** Entries per command, as in the Java client. */
const MAX_ENTRIES = 1000;

/** Approximate memory of a tracker's record. */
const RECORD_BYTES = 192;

/**
 * Tracks the messages that the application has received until they are acknowledged or redelivered. The trackers keep
 * separate maps because their lifetimes differ: see {@link invalidate}.
 */
export class Deliveries<T> {
  readonly acks: AckTracker;
  readonly negativeAcks: NegativeAcks;
  /** Set if there is a dead letter policy. */
  readonly deadLetters: DeadLetters<T> | undefined;
  /** Set on a retry topic whose subscription has cumulative acknowledgements. */
  readonly retries: ReceivedRetries | undefined;
  /** Set if there is an ack timeout. */
  readonly #unacked: UnackedMessages | undefined;
  /** The transaction that has acknowledged each message, until that transaction ends. */
  readonly #claims: MessageMap<EntryPosition, TransactionWork> = new MessageMap();
  /** The entries to redeliver if a transaction aborts. */
  #onAbort: WeakMap<TransactionWork, EntryPosition[]> = new WeakMap();
  readonly #partition: PartitionContext<T>;
  readonly #receiverQueue: () => ReceiverQueue<T>;
  readonly #interception: ConsumerInterception<T> | undefined;
  readonly #isUnseen: IsKept = (ledger, entry) => this.acks.unseen?.has(ledger, entry) === true;

  constructor(
    partition: PartitionContext<T>,
    acks: AckTracker,
    receiverQueue: () => ReceiverQueue<T>,
    interception: ConsumerInterception<T> | undefined,
    discard: Discard<T>,
  ) {
    this.#partition = partition;
    this.acks = acks;
    this.#receiverQueue = receiverQueue;
    this.#interception = interception;
    const { ackTimeoutMs, deadLetterPolicy: policy } = partition.options;
    if (acks.unseen !== undefined && isRetryPartition(partition.options)) this.retries = new ReceivedRetries();
    this.negativeAcks = new NegativeAcks(partition, (entries) => this.redeliver(entries, "negativeAck"));
    if (ackTimeoutMs > 0)
      this.#unacked = new UnackedMessages(partition, (entries) => this.redeliver(entries, "ackTimeout"));
    if (policy !== undefined) this.deadLetters = new DeadLetters(partition, discard, this.negativeAcks, policy);
  }

  get chunks(): ChunkCollector {
    return this.#receiverQueue().chunks;
  }

  /** Estimates the memory of all trackers. A final delivery keeps its payload, for the dead letter. */
  get heldBytes(): number {
    const records = this.negativeAcks.records + (this.#unacked?.records ?? 0) + (this.acks.unseen?.records ?? 0);
    let bytes = this.acks.heldBytes + RECORD_BYTES * (records + (this.retries?.records ?? 0));
    this.deadLetters?.finalDeliveries.forEach(({ values }) => {
      const [first] = values.values();
      if (first !== undefined) bytes += heldBytesOf(ReceivedMessage.entryOf(first), values.size);
    });
    return bytes;
  }

  /** The only place that says which state survives which event. */
  invalidate(cause: Invalidation): void {
    const { source, isPersistent, isDurable, taker } = this.#partition;
    // A non-durable subscription continues after the last message that was taken.
    const isRevoked = (isPersistent && isDurable) || (cause !== "disconnect" && cause !== "clusterSwitch");
    // The broker redelivers everything anyway, which rebuilds this state.
    this.negativeAcks.clear();
    this.#unacked?.clear();
    this.retries?.clear();
    this.deadLetters?.clear();
    this.chunks.clear(cause === "rewind");
    switch (cause) {
      case "rewind":
        // Otherwise acknowledged messages would be redelivered too.
        this.acks.flush();
        break;
      case "disconnect":
        // The application may still acknowledge its messages, and their redeliveries still count.
        this.acks.onDisconnected();
        source.writers?.forget();
        break;
      case "standby":
        // The next consumer waits for these, so that finished entries do not repeat.
        this.acks.flush();
        this.#receiverQueue().startEpoch(this.#receiverQueue().epoch);
        break;
      case "seek":
        // Ids keep their meaning, and the broker still holds what open transactions have acknowledged.
        this.#startOver();
        break;
      case "clusterSwitch":
        // The same ids now name other messages.
        this.#startOver();
        this.chunks.delivered.clear();
        this.deadLetters?.dropped.clear();
        this.#claims.clear();
        this.#onAbort = new WeakMap();
        break;
      case "close":
        void this.deadLetters?.close(false);
        void this.acks.close();
    }
    if (!isRevoked) return;
    // Another instance may be repeating an earlier update, and must then get the later ones too.
    if (taker?.keepsOrder === true && (cause === "disconnect" || cause === "standby")) this.acks.reset();
    taker?.onRevoked(source, cause);
  }

  /** Makes received messages stale, and drops their acknowledgements and redelivery counts. */
  #startOver(): void {
    this.#partition.startPositionEpoch();
    this.#partition.hasReachedEndOfTopic = false;
    this.acks.reset();
    this.deadLetters?.reset();
    // The cursor may skip the first chunks of a past message, which orphans the rest.
    this.chunks.finished.clear();
  }

  /** Called as each message leaves the receiver queue. */
  onDelivered(message: ReceivedMessage<T>): void {
    const entry = ReceivedMessage.entryOf(message);
    const batchIndex = ReceivedMessage.batchIndexOf(message);
    this.acks.unseen?.onReceived(entry, batchIndex);
    this.retries?.add(message.messageId);
    if (this.#partition.autoAcknowledge) void this.acks.acknowledgeCumulative(entry, batchIndex);
    this.track(message);
  }

  /** Applies the ack timeout and the dead letter policy to a message that the application receives. */
  track(message: ReceivedMessage<T>, onTimeout?: () => void): void {
    this.#unacked?.add(ReceivedMessage.entryOf(message), ReceivedMessage.batchIndexOf(message), onTimeout);
    this.deadLetters?.onTaken(message);
  }

  /** Reverts {@link track}. */
  untrack(message: ReceivedMessage<T>): void {
    const { messageId } = message;
    this.#unacked?.delete(messageId, messageId.batchIndex);
    this.deadLetters?.finalDeliveries.deleteMessage(messageId, messageId.batchIndex);
  }

  /** Called for an entry that could not be read and stays on the subscription. */
  onUnreadable(unreadable: UnreadableEntry, chunks: readonly MessageId[] | undefined): void {
    const { taker, options } = this.#partition;
    this.#unacked?.add({ ...unreadable, chunks }, -1);
    // The key reader may recover. An ordered subscription is left alone, because it would redeliver everything.
    if (unreadable.error.code !== "CRYPTO" || taker === undefined || isOrdered(options.subscriptionType)) return;
    this.negativeAcks.add(unreadable.ledger, unreadable.entry, this.#backoffMs(unreadable.redeliveryCount));
  }

  /** Cancels the redelivery and dead-lettering of a message that is not chunked. Allocates nothing. */
  settle(entry: AckableEntry, batchIndex: number): void {
    const index = entry.batchSize === 1 ? -1 : batchIndex;
    this.#unacked?.delete(entry, index);
    this.retries?.delete(entry, index);
    this.deadLetters?.onAcknowledged(entry, index);
    if (index < 0) this.negativeAcks.delete(entry.ledger, entry.entry);
  }

  /** Like {@link settle}, for any message. */
  settleAt(location: MessageLocation): void {
    this.settle(location.entry, location.batchIndex);
    if (location.batchIndex >= 0) return;
    for (const { ledger, entry } of location.entries) {
      this.negativeAcks.delete(ledger, entry);
      this.acks.unseen?.release(ledger, entry);
    }
  }

  /** Cumulative form of {@link settle}. Call after the acknowledgement is planned, which decides what stays unseen. */
  settleUpTo(last: AckableEntry, batchIndex: number): void {
    this.#unacked?.deleteUpTo(last, batchIndex, this.#isUnseen);
    this.deadLetters?.finalDeliveries.deleteMessagesUpTo(last, batchIndex, this.#isUnseen);
    this.negativeAcks.deleteUpTo(last, batchIndex < 0 || batchIndex >= last.batchSize - 1, this.#isUnseen);
  }

  /** Returns false if a pending transaction, even the same one, has already claimed the message. */
  claim(work: TransactionWork, { entry: { ledger, entry }, batchIndex }: MessageLocation): boolean {
    const index = Math.max(0, batchIndex);
    const owner = (): TransactionWork | undefined => this.#claims.get(ledger, entry)?.values.get(index);
    if (owner()?.isPending === true) return false;
    this.#claims.setMessage({ ledger, entry }, index, work);
    const release = (): void => {
      if (owner() === work) this.#claims.deleteMessage({ ledger, entry }, index);
    };
    work.join(release, () => ({ onCommitted: release, onAborted: release }));
    return true;
  }

  redeliverOnAbort(work: TransactionWork, entries: readonly EntryPosition[]): void {
    const present = this.#onAbort.get(work);
    // An abort does not wait forever for the response to an acknowledgement.
    if (work.hasAborted) this.redeliver(entries);
    else if (present === undefined) {
      this.#onAbort.set(work, [...entries]);
      work.join(this, () => ({ onAborted: () => this.redeliver(this.#onAbort.get(work) ?? []) }));
    }
    // On an ordered subscription, one entry is enough to redeliver everything.
    else if (!isOrdered(this.#partition.options.subscriptionType)) for (const entry of entries) present.push(entry);
  }

  /** Schedules a redelivery. @param delayMs overrides the configured delay */
  redeliverLater(
    { entry: last, entries }: MessageLocation,
    redeliveryCount: number,
    delayMs: number | undefined,
  ): void {
    // The whole entry is redelivered, so cancel the ack timeouts of its other messages too.
    this.#unacked?.delete(last, -1);
    const dueInMs = delayMs ?? this.#backoffMs(redeliveryCount);
    for (const { ledger, entry } of entries) this.negativeAcks.add(ledger, entry, dueInMs);
  }

  #backoffMs(redeliveryCount: number): number | undefined {
    const backoff = this.#partition.options.negativeAckRedeliveryBackoff;
    return backoff && redeliveryDelayMs(backoff, redeliveryCount);
  }

  /** Requests redelivery of all unacknowledged messages. */
  redeliverAll(): void {
    const { options, consumerId, connection, isPersistent } = this.#partition;
    if (connection === undefined || !isPersistent) return;
    this.invalidate("rewind");
    const receiverQueue = this.#receiverQueue();
    const isCounted = isOrdered(options.subscriptionType);
    const epoch = isCounted ? receiverQueue.epoch + 1 : receiverQueue.epoch;
    const consumerEpoch = isCounted ? epoch : undefined;
    connection.write(encodeCommand("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId, consumerEpoch }));
    receiverQueue.startEpoch(epoch);
  }

  /** Redelivers these entries, or everything on an ordered subscription. @param reason passed to interceptors */
  redeliver(all: readonly EntryPosition[], reason?: RedeliveryReason): void {
    const { options, consumerId, totals, connection, isPersistent } = this.#partition;
    if (connection === undefined || !isPersistent) return;
    // A repeated chunk is returned on its own, while the application may still be handling its message.
    const parts = this.chunks.lastChunksWithoutRest(all);
    const others = parts.length === 0 ? all : all.filter((position) => !parts.includes(position));
    const whole = this.deadLetters?.divertExhausted(others) ?? others;
    const entries = whole.concat(parts);
    if (entries.length === 0) return;
    totals.redeliveriesRequested += entries.length;
    if (reason !== undefined && this.#interception !== undefined) {
      const { topic, partitionIndex } = this.#partition.source;
      const ids = entries.map(
        ({ ledger, entry }) => new MessageId(ledger, entry, partitionIndex, -1, 0, undefined, topic),
      );
      this.#interception.onRedelivery(ids, reason);
    }
    if (isOrdered(options.subscriptionType)) {
      this.redeliverAll();
      return;
    }
    this.acks.flush();
    for (const position of whole) this.#unacked?.delete(position, -1);
    this.#receiverQueue().dropEntries(entries);
    for (const frame of encodeRedeliver(consumerId, entries)) connection.write(frame);
  }
}

/** Splits the entries across as many commands as needed. */
function encodeRedeliver(consumerId: number, entries: readonly EntryPosition[]): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (let start = 0; start < entries.length; start += MAX_ENTRIES) {
    const messageIds = entries
      .slice(start, start + MAX_ENTRIES)
      .map(({ ledger, entry }) => ({ ledgerId: ledger, entryId: entry }));
    frames.push(encodeCommand("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId, messageIds }));
  }
  return frames;
}
