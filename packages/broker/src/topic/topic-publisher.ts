import {
  type CommandSend,
  decodeMessageMetadata,
  type MessageMetadata,
  ProtocolError,
  readPayloadPart,
  ServerError,
} from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Position } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import { formatTxnId, type TxnId } from "../transaction/txn-id.ts";
import type { Deduplication } from "./deduplication.ts";
import type { EntryIndex } from "./entry-index.ts";
import { MessageRate } from "./message-rate.ts";
import { checkPublish, highestSequenceIdOf } from "./publish-check.ts";
import { type PendingPublish, PublishQueue } from "./publish-queue.ts";
import { PublishThrottle } from "./publish-throttle.ts";
import type { TopicProducer } from "./topic-producer.ts";

export interface PublisherTopic {
  readonly ledger: ManagedLedger;
  readonly transactionBuffer: TransactionBuffer;
  readonly deduplication: Deduplication;
  readonly index: EntryIndex;
  readonly policies: Policies;
  /** Returns the error for new publishes, or undefined if they are accepted. */
  publishError(): ServerFailure | undefined;
  /** Called before a transactional entry is appended. */
  onTransactional(): void;
  /** Called for every entry, on the hot path. */
  onEntryStored(position: Position): void;
  /** Called whenever the last pending SEND is answered. */
  onDrained(): void;
}

/**
 * The publish path of a persistent topic: validate, deduplicate, append, respond. Receipts are sent in SEND order. All
 * appends share one callback because the ledger completes them in order.
 */
export class TopicPublisher {
  readonly rate: MessageRate;
  readonly throttle: PublishThrottle;
  chunks = 0;
  readonly #core: BrokerCore;
  readonly #topic: PublisherTopic;
  readonly #queue = new PublishQueue();
  /** Queued publishes that are waiting for the rate limiter. They are always the newest undecided ones. */
  readonly #throttled: PendingPublish[] = [];
  readonly #onStored: (error: Error | undefined, position: Position) => void;

  constructor(core: BrokerCore, topic: PublisherTopic) {
    this.#core = core;
    this.#topic = topic;
    this.rate = new MessageRate(core.clock.now());
    this.throttle = new PublishThrottle(() => core.clock);
    this.#onStored = (error, position) => this.#settle(error, position);
  }

  get pendingCount(): number {
    return this.#queue.size;
  }

  publish(producer: TopicProducer, send: CommandSend, bytes: Buffer): void {
    const pending = this.#queue.push();
    pending.producer = producer;
    pending.sequenceId = send.sequenceId;
    pending.highestSequenceId = highestSequenceIdOf(send);
    pending.numMessages = send.numMessages ?? 1;
    pending.sizeBytes = bytes.length;
    pending.isChunk = send.isChunk === true;
    let metadata: MessageMetadata | undefined;
    try {
      metadata = this.#accept(producer, send, bytes, pending);
    } catch (error) {
      if (error instanceof ServerFailure) {
        this.#rejectImmediately(pending, producer, error);
        return;
      }
      this.#onUnreadable(pending, producer, error);
    }
    if (metadata === undefined) this.#sendCompletedResponses();
    else if (this.#throttled.length > 0 || !this.throttle.take(pending.numMessages, bytes.length)) {
      this.#wait(pending, bytes);
    } else this.#append(pending, bytes, metadata);
  }

  close(): void {
    this.throttle.close();
    this.#flushThrottled();
  }

  /** Updates the rate limit, and releases throttled publishes if it was removed. */
  onPoliciesChanged(): void {
    this.throttle.setRate(this.#topic.policies.publishMaxMessageRate);
    if (!this.throttle.isLimited) this.#flushThrottled();
  }

  /** Returns undefined for a duplicate. @throws ServerFailure, ProtocolError */
  #accept(
    producer: TopicProducer,
    send: CommandSend,
    bytes: Buffer,
    pending: PendingPublish,
  ): MessageMetadata | undefined {
    const metadata = checkPublish(send, bytes, this.#topic.policies);
    const publishError = this.#topic.publishError();
    if (publishError !== undefined) throw publishError;
    checkInOrder(producer, pending.sequenceId, metadata);
    const txn = txnIdOf(send);
    if (txn !== undefined) {
      pending.isTransactional = true;
      // The command's transaction id controls visibility, regardless of the metadata.
      pending.txn = txn;
      this.#checkTransaction(txn);
    }
    const { deduplication } = this.#topic;
    if (deduplication.isEnabled && send.marker !== true) {
      const { producerName } = producer;
      const { sequenceId, lastSequenceId, isChunk } = pending;
      const status = deduplication.check(producerName, sequenceId, lastSequenceId, metadata, isChunk);
      if (status === "unknown") {
        const topic = producer.topic.name.toString();
        const message = `[${topic}][${producerName}]Cannot determine whether the message is a duplicate at this time`;
        throw new ServerFailure(ServerError.PersistenceError, message);
      }
      if (status === "duplicate") {
        pending.stored(-1, -1);
        return undefined;
      }
    }
    return metadata;
  }

  /** Refuses a message in a transaction that is not open. Apache Pulsar stores it. */
  #checkTransaction(txn: TxnId): void {
    if (!this.#core.transactions.isOpen(txn)) {
      throw new ServerFailure(ServerError.NotAllowedError, `Transaction ${formatTxnId(txn)} is not open`);
    }
    this.#topic.onTransactional();
  }

  /** Like Pulsar, sends validation errors immediately, ahead of pending receipts. */
  #rejectImmediately(pending: PendingPublish, producer: TopicProducer, { serverError, message }: ServerFailure): void {
    pending.refuse(serverError, message);
    answer(pending, producer);
    this.#queue.dropNewest();
    producer.onAnswered();
  }

  #onUnreadable(pending: PendingPublish, producer: TopicProducer, error: unknown): void {
    pending.outcome = "dropped";
    if (!ProtocolError.isProtocolError(error)) {
      this.#core.logger.error("A publish failed", { topic: this.#topic.ledger.name, error });
    }
    producer.connection.close(`malformed SEND: ${reasonOf(error)}`);
  }

  #append(pending: PendingPublish, bytes: Buffer, metadata: MessageMetadata): void {
    pending.metadata = metadata;
    const { ledger, index, transactionBuffer } = this.#topic;
    const brokerEntryMetadata = this.#core.config.brokerEntryMetadataEnabled
      ? index.next(this.#core.clock.now(), pending.numMessages)
      : undefined;
    const { txn } = pending;
    const position = ledger.append({ bytes, brokerEntryMetadata }, metadata, this.#onStored);
    // Register the entry before it is stored so that it cannot be read early. Harmless if it is already stored.
    if (txn !== undefined) transactionBuffer.onAppended(txn, position);
  }

  /** Appends complete in order, so this result belongs to the oldest pending publish. */
  #settle(error: Error | undefined, position: Position): void {
    const pending = this.#queue.oldest;
    if (pending === undefined || pending.outcome !== "waiting") return;
    const { metadata, producer } = pending;
    const { deduplication } = this.#topic;
    if (error !== undefined) {
      const publishError = this.#topic.publishError();
      pending.refuse(publishError?.serverError ?? ServerError.PersistenceError, publishError?.message ?? error.message);
      if (producer !== undefined) producer.failedSequenceId ??= pending.sequenceId;
      if (deduplication.isEnabled) deduplication.onAppendFailed();
    } else {
      pending.stored(position.ledgerId, position.entryId);
      if (metadata !== undefined && producer !== undefined) this.#count(pending, producer, metadata, position);
    }
    this.#sendCompletedResponses();
    if (error === undefined) this.#topic.onEntryStored(position);
    if (this.#queue.size === 0) this.#topic.onDrained();
  }

  #count(pending: PendingPublish, producer: TopicProducer, metadata: MessageMetadata, position: Position): void {
    const { numMessages, sizeBytes, isChunk } = pending;
    const { deduplication, transactionBuffer } = this.#topic;
    if (pending.txn !== undefined) transactionBuffer.onAppended(pending.txn, position);
    if (deduplication.isEnabled) {
      deduplication.onStored(producer.producerName, pending.lastSequenceId, metadata, isChunk, position);
    }
    this.rate.record(numMessages, sizeBytes);
    producer.rate.record(numMessages, sizeBytes);
    if (isChunk) {
      this.chunks++;
      producer.chunkRate.record(1, sizeBytes);
    }
  }

  #sendCompletedResponses(): void {
    for (let pending = this.#queue.oldest; pending !== undefined; pending = this.#queue.oldest) {
      if (pending.outcome === "waiting") return;
      const { producer } = pending;
      if (producer !== undefined) answer(pending, producer);
      this.#queue.dropOldest();
      producer?.onAnswered();
    }
  }

  #wait(pending: PendingPublish, bytes: Buffer): void {
    pending.throttledBytes = Buffer.from(bytes);
    this.#throttled.push(pending);
    this.throttle.whenReady(() => this.#onThrottleReady());
  }

  #onThrottleReady(): void {
    while (this.#throttled.length > 0) {
      const pending = this.#throttled[0];
      if (pending === undefined || !this.throttle.take(pending.numMessages, pending.sizeBytes)) break;
      this.#appendThrottled();
    }
    if (this.#throttled.length > 0) this.throttle.whenReady(() => this.#onThrottleReady());
  }

  #flushThrottled(): void {
    while (this.#throttled.length > 0) this.#appendThrottled();
  }

  #appendThrottled(): void {
    const pending = this.#throttled.shift();
    const bytes = pending?.throttledBytes;
    if (pending === undefined || bytes === undefined) return;
    pending.throttledBytes = undefined;
    const part = readPayloadPart(bytes, 0, bytes.length);
    const metadata = decodeMessageMetadata(bytes, part.metadataStart, part.metadataEnd);
    const publishError = this.#validateAfterThrottle(pending, metadata);
    if (publishError === undefined) {
      this.#append(pending, bytes, metadata);
      return;
    }
    pending.refuse(publishError.serverError, publishError.message);
    if (this.#topic.deduplication.isEnabled) this.#topic.deduplication.onAppendFailed();
    this.#sendCompletedResponses();
  }

  /** While a publish was throttled, its transaction may have ended or an earlier message may have failed. */
  #validateAfterThrottle(
    { producer, sequenceId, txn }: PendingPublish,
    metadata: MessageMetadata,
  ): ServerFailure | undefined {
    try {
      if (producer !== undefined) checkInOrder(producer, sequenceId, metadata);
      if (txn !== undefined) this.#checkTransaction(txn);
      return undefined;
    } catch (error) {
      if (error instanceof ServerFailure) return error;
      throw error;
    }
  }
}

/**
 * After a storage failure, rejects the producer's later messages until the client resends the failed one. Storing them
 * first would break ordering and make deduplication drop the resent messages.
 *
 * @throws ServerFailure PersistenceError
 */
function checkInOrder(producer: TopicProducer, sequenceId: number | bigint, { chunkId = 0 }: MessageMetadata): void {
  const { failedSequenceId } = producer;
  if (failedSequenceId === undefined) return;
  // Chunks share a sequence id, and a resend starts from chunk 0.
  if (sequenceId > failedSequenceId || (sequenceId === failedSequenceId && chunkId > 0)) {
    const message = `Message ${failedSequenceId} from producer ${producer.producerName} failed and must be resent first`;
    throw new ServerFailure(ServerError.PersistenceError, message);
  }
  producer.failedSequenceId = undefined;
}

function answer(pending: PendingPublish, { connection, producerId }: TopicProducer): void {
  if (pending.outcome === "stored") {
    connection.send("SEND_RECEIPT", {
      producerId,
      sequenceId: pending.sequenceId,
      messageId: { ledgerId: pending.ledgerId, entryId: pending.entryId },
      // The fallback values are meaningless but match Apache Pulsar.
      highestSequenceId: pending.highestSequenceId ?? (pending.isTransactional ? 0 : -1),
    });
  } else if (pending.outcome === "refused") {
    connection.send("SEND_ERROR", {
      producerId,
      sequenceId: pending.lastSequenceId,
      error: pending.serverError,
      message: pending.errorMessage,
    });
  }
}

function txnIdOf({ txnidMostBits, txnidLeastBits }: CommandSend): TxnId | undefined {
  if (txnidMostBits === undefined || txnidLeastBits === undefined) return undefined;
  return { mostBits: txnidMostBits, leastBits: txnidLeastBits };
}
