import type { Int64, MessageId, SchemaInfo } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import { InvalidMessageError, PulsarError, type PulsarErrorContext } from "../errors.ts";
import { ProducerStatisticsRecorder } from "../monitoring/statistics/producer-statistics.ts";
import type { TxnIdBits } from "../transaction/transaction-id.ts";
import type { Limiter } from "../util/limiter.ts";
import type { Batch, Batcher } from "./batch-container.ts";
import { FlowControl } from "./flow-control.ts";
import { HeldMessages } from "./held-messages.ts";
import type { MessageSchemas } from "./message-schemas.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import { PendingQueue } from "./pending-queue.ts";
import { PendingWriter } from "./pending-writer.ts";
import { entrySize, type SendFrameEncoder } from "./send-frame.ts";
import type { SendOp } from "./send-op.ts";
import { SendOutcomes } from "./send-outcomes.ts";
import { SendResponses } from "./send-responses.ts";
import { SendTimeouts } from "./send-timeouts.ts";
import { SequenceIds } from "./sequence-ids.ts";
import { TransactionBatches } from "./transaction-batches.ts";

export interface SendPipelineOptions {
  readonly topic: string;
  /** SEND_RECEIPT does not carry it. -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  readonly encoder: SendFrameEncoder;
  readonly clock: Clock;
  readonly memory: Limiter;
  readonly schemas: Pick<MessageSchemas, "versionOf">;
  readonly maxPendingMessages: number;
  /** Whether messages can be submitted before the first {@link SendPipeline.onConnected}. Default false. */
  readonly isLazy?: boolean | undefined;
  readonly sendTimeoutMs: number;
  readonly batchingEnabled: boolean;
  readonly batcher: Batcher;
  readonly batchingMaxBytes: number;
  readonly batchingMaxPublishDelayMs: number;
}

/**
 * Takes messages from `send()` to their receipts: flow control, batching, encoding, pending queue, connection. Owns
 * their order, their promises and the batch timer. The producer supplies the connection.
 */
export class SendPipeline {
  readonly #options: SendPipelineOptions;
  readonly #encoder: SendFrameEncoder;
  readonly #flowControl: FlowControl;
  readonly #outcomes: SendOutcomes;
  readonly #pending: PendingQueue<MessageId> = new PendingQueue();
  readonly #writer: PendingWriter = new PendingWriter(this.#pending);
  readonly #timeouts: SendTimeouts;
  readonly #monotonicNow: () => number;
  readonly #now: () => number;
  readonly responses: SendResponses;
  readonly sequenceIds: SequenceIds = new SequenceIds();
  readonly statistics: ProducerStatisticsRecorder;
  #batch: Batcher;
  /** Holds messages, in order, until the first connect or until a schema is registered. */
  #held: HeldMessages | undefined;
  #batchTimer: Timer | undefined;

  constructor(options: SendPipelineOptions) {
    const { clock, memory, maxPendingMessages } = options;
    this.#options = options;
    this.#encoder = options.encoder;
    this.#held = options.isLazy === true ? new HeldMessages() : undefined;
    this.#monotonicNow = () => clock.monotonicNow();
    this.#now = () => clock.now();
    this.#batch = options.batcher;
    this.#flowControl = new FlowControl({
      memory,
      maxPendingMessages,
      accept: (message) => this.#accept(message),
      onFlushBlocked: () => this.#flushBatch(),
    });
    this.#outcomes = new SendOutcomes({
      partitionIndex: options.partitionIndex,
      pending: this.#pending,
      sequenceIds: this.sequenceIds,
      onReceipt: (op, messages) => {
        if (messages > 0) this.statistics.latency.record(clock.monotonicNow() - op.startedAtMs, messages);
      },
      release: (messages, bytes) => {
        this.#writer.onSettled();
        this.#flowControl.release(messages, bytes);
      },
    });
    const [pending, writer, flowControl, outcomes] = [this.#pending, this.#writer, this.#flowControl, this.#outcomes];
    const errorContext = (): PulsarErrorContext => this.#context();
    this.#timeouts = new SendTimeouts({
      ...options,
      pending,
      held: () => this.#held,
      flowControl,
      outcomes,
      errorContext,
    });
    const mayReorder = (): boolean => this.#batch instanceof TransactionBatches;
    const { sequenceIds } = this;
    const isPersistent = !options.topic.startsWith("non-persistent://");
    this.responses = new SendResponses({
      pending,
      writer,
      outcomes,
      sequenceIds,
      isPersistent,
      mayReorder,
      errorContext,
    });
    this.statistics = new ProducerStatisticsRecorder(
      clock,
      () => ({
        msgsSent: this.#outcomes.messagesSent,
        bytesSent: this.#outcomes.bytesSent,
        sendFailed: this.#outcomes.messagesFailed,
        acksReceived: this.#outcomes.receipts,
      }),
      () => ({
        pendingQueueSize: this.#flowControl.pendingMessages,
        pendingQueueBytes: this.#flowControl.pendingBytes,
        waitingMessages: this.#flowControl.waitingMessages,
      }),
    );
  }

  /** The message's `resolve` and `reject` must be set. If the queue is full, it blocks or is rejected. */
  submit(message: OutgoingMessage, blockIfQueueFull: boolean): void {
    if (this.#flowControl.tryAcquire(message.sizeBytes)) {
      this.#accept(message);
    } else if (blockIfQueueFull) {
      message.startedAtMs = this.#options.clock.monotonicNow();
      // Copied, because the caller may reuse its buffer.
      message.payload = Buffer.copyBytesFrom(message.payload);
      this.#flowControl.wait(message);
      this.#timeouts.arm();
    } else {
      message.reject(this.#flowControl.fullError(this.#context()));
    }
  }

  /** Like {@link submit}. The topic must already be registered with the transaction. */
  submitInTransaction(message: OutgoingMessage, blockIfQueueFull: boolean): void {
    if (!(this.#batch instanceof TransactionBatches)) {
      this.#flushBatch();
      this.#batch = new TransactionBatches(this.#batch);
    }
    this.submit(message, blockIfQueueFull);
  }

  /** Rejects a transaction's messages that are not in flight. `resends` keeps those written to an earlier connection. */
  dropUnsent(transaction: TxnIdBits, error: unknown, resends: boolean): void {
    const isInTransaction = (of: { readonly transaction?: TxnIdBits }): boolean => of.transaction === transaction;
    for (const message of this.#flowControl.takeIf(isInTransaction)) message.reject(error);
    for (const { reject, sizeBytes } of this.#held?.takeIf(isInTransaction) ?? []) {
      this.#outcomes.refuse([reject], sizeBytes, error);
    }
    this.#held?.notifyDrained();
    this.#flushBatch();
    const isKept = (op: SendOp<MessageId>): boolean => resends && (op.chunked?.leading[0] ?? op).writes > 0;
    this.#outcomes.reject(
      this.#pending.takeUnwrittenIf((op) => isInTransaction(op) && !isKept(op)),
      error,
    );
  }

  /** Call before {@link onConnected}. @param lastSequenceId the broker's; -1 without deduplication */
  onAttached(lastSequenceId: Int64): void {
    this.sequenceIds.onAttached(lastSequenceId);
    this.#pending.prepareResend(lastSequenceId);
  }

  /** @param limit 0 for no limit */
  setMaxPendingMessages(limit: number): void {
    this.#flowControl.setMaxPendingMessages(limit);
  }

  /** Removes a blocked message, or returns false if it was already accepted. The caller must settle its promise. */
  withdraw(message: OutgoingMessage): boolean {
    return this.#flowControl.withdraw(message);
  }

  /** Sends the open batch and calls back once all messages submitted so far have settled. */
  flush(onSettled: () => void): void {
    const settle = (): void => {
      // Released messages can be held again for another schema.
      if (this.#held?.oldestMs !== undefined) {
        this.#held.whenDrained(settle);
        return;
      }
      this.#flushBatch();
      this.#pending.whenSettled(onSettled);
    };
    this.#flowControl.afterWaiting(settle);
  }

  /** Resends all pending entries, oldest first. */
  onConnected(connection: Connection): void {
    this.#writer.attach(connection);
    const shrank = connection.maxMessageSizeBytes < this.#encoder.maxMessageSizeBytes;
    this.#encoder.maxMessageSizeBytes = connection.maxMessageSizeBytes;
    this.#encoder.serverVersion = connection.serverVersion ?? "";
    this.measureBatches();
    if (shrank) this.#dropOversize();
    this.#writer.write();
    this.#releaseHeld();
  }

  /** Call when the broker's size limit or the encryption overhead changes. */
  measureBatches(): void {
    this.#batch.maxContainerBytes = this.#encoder.maxContainerBytes;
  }

  onDisconnected(): void {
    this.#writer.detach();
  }

  /** Rejects all pending and blocked messages, and stops writing. */
  stop(error: unknown): void {
    this.#timeouts.stop();
    this.#writer.detach();
    this.failPending(error);
    this.#held = undefined;
  }

  /** Rejects every pending and waiting message. Call while disconnected; later messages are still accepted. */
  failPending(error: unknown): void {
    const waiting = this.#flowControl.takeAll();
    const held = this.#held;
    for (const { reject, sizeBytes } of held?.takeAll() ?? []) this.#outcomes.refuse([reject], sizeBytes, error);
    held?.notifyDrained();
    this.#flushBatch();
    this.#outcomes.reject(this.#pending.takeAll(), error);
    for (const message of waiting) message.reject(error);
  }

  /** Handles a message that has passed flow control. */
  #accept(message: OutgoingMessage): void {
    if (this.#held !== undefined) {
      this.#held.add(message, this.#monotonicNow());
      this.#timeouts.arm();
      return;
    }
    if (message.schema !== undefined && this.#waitsForVersion(message, message.schema)) return;
    const { batchingEnabled, batchingMaxBytes } = this.#options;
    if (message.sequenceId !== undefined) this.sequenceIds.areExplicit = true;
    try {
      message.sequenceId ??= this.sequenceIds.next();
    } catch (error) {
      this.#refuse(message, error);
      return;
    }
    const sequenceId = message.sequenceId;
    const isRepeat = this.sequenceIds.use(sequenceId);
    // Delivery delay and replication apply per entry. A possible duplicate must not share an entry either, or the
    // broker would drop the new messages with it.
    const isUnbatched =
      !batchingEnabled ||
      isRepeat ||
      message.payload.length >= batchingMaxBytes ||
      message.sizeBytes > this.#batch.maxContainerBytes ||
      message.deliverAtTime !== undefined ||
      message.replicateTo !== undefined ||
      message.encryption !== undefined;
    if (isUnbatched) {
      this.#flushBatch();
      this.#sendUnbatched(message, sequenceId);
      return;
    }
    if (!this.#batch.accepts(message, sequenceId)) this.#flushBatch();
    this.#batch.add(message, sequenceId, this.#monotonicNow, this.#now);
    if (this.#batch.isFull) this.#flushBatch();
    else this.#armBatchTimer();
  }

  /** Resolves a per-message schema's version. Holds this and later messages until it is known. */
  #waitsForVersion(message: OutgoingMessage, schema: SchemaInfo): boolean {
    const version = this.#options.schemas.versionOf(schema);
    if (version instanceof Uint8Array) {
      message.schemaVersion = version;
      return false;
    }
    const held = new HeldMessages();
    this.#held = held;
    held.add(message, this.#monotonicNow());
    this.#timeouts.arm();
    version.then(
      () => this.#held === held && this.#releaseHeld(),
      (error: unknown) => this.#held === held && this.#releaseHeld({ message, error }),
    );
    return true;
  }

  /** @param refused a held message to reject instead of sending */
  #releaseHeld(refused?: { readonly message: OutgoingMessage; readonly error: unknown }): void {
    const held = this.#held;
    this.#held = undefined;
    for (const message of held?.takeAll() ?? []) {
      if (message === refused?.message) this.#refuse(message, refused.error);
      else this.#accept(message);
    }
    held?.notifyDrained();
  }

  #sendUnbatched(message: OutgoingMessage, sequenceId: Int64): void {
    const startedAtMs = message.startedAtMs === 0 ? this.#monotonicNow() : message.startedAtMs;
    let ops: readonly SendOp<MessageId>[];
    try {
      ops = this.#encoder.encodeMessage(message, sequenceId, startedAtMs, this.#now());
    } catch (error) {
      this.#refuse(message, error);
      return;
    }
    for (const op of ops) this.#pending.push(op);
    this.#timeouts.arm();
    this.#writer.write();
  }

  #flushBatch(): void {
    const batches = this.#batch.takeAll();
    if (batches.length === 0) return;
    this.#options.clock.clearTimeout(this.#batchTimer);
    this.#batchTimer = undefined;
    const refused: [batch: Batch, reason: unknown][] = [];
    for (const batch of batches) {
      try {
        this.#pending.push(this.#encoder.encodeBatch(batch));
      } catch (error) {
        refused.push([batch, this.#toSendFailure(error)]);
      }
    }
    this.#timeouts.arm();
    this.#writer.write();
    // Last, because this unblocks other messages, which must stay behind these batches.
    for (const [{ rejects, memoryBytes }, reason] of refused) this.#outcomes.refuse(rejects, memoryBytes, reason);
  }

  #refuse({ reject, sizeBytes }: OutgoingMessage, error: unknown): void {
    this.#outcomes.refuse([reject], sizeBytes, this.#toSendFailure(error));
  }

  /** Rejects entries encoded for a higher size limit. This broker would close the connection on every resend. */
  #dropOversize(): void {
    for (const op of this.#pending.takeUnwrittenIf((op) => !this.#encoder.fits(op.frame))) {
      this.#outcomes.reject([op], this.#encoder.tooBigError(entrySize(op.frame)));
    }
  }

  #armBatchTimer(): void {
    if (this.#batchTimer !== undefined) return;
    const { clock, batchingMaxPublishDelayMs } = this.#options;
    this.#batchTimer = clock.setTimeout(() => {
      this.#batchTimer = undefined;
      this.#flushBatch();
    }, batchingMaxPublishDelayMs);
  }

  #toSendFailure(error: unknown): unknown {
    if (PulsarError.isPulsarError(error)) return error;
    return new InvalidMessageError("the message could not be encoded", { ...this.#context(), cause: error });
  }

  #context(): PulsarErrorContext {
    return { topic: this.#options.topic, producerName: this.#encoder.producerName };
  }
}
