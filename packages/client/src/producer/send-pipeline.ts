import {
  type CommandSendError,
  type CommandSendReceipt,
  type Int64,
  MessageId,
  type MessageIdData,
  type SchemaInfo,
  ServerError,
} from "@pulsewire/protocol";
import { afterTurn, type Clock, isNonPersistent, type Timer } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import { fromServerError } from "../connection/server-errors.ts";
import type { ClientContext } from "../core/client-context.ts";
import {
  BrokerPersistenceError,
  InvalidMessageError,
  NotConnectedError,
  PulsarError,
  type PulsarErrorContext,
} from "../errors.ts";
import { identityOfSend, isGeneratedName, randomIdentity } from "../message-identity.ts";
import type { PayloadCheck } from "../schema/schema-adapter.ts";
import type { Session } from "../session/session.ts";
import type { ProducerStatisticsRecorder } from "../statistics/producer-statistics.ts";
import type { TransactionWork } from "../transaction/transaction-work.ts";
import { hasCode } from "../util/has-code.ts";
import { batchMemory } from "./batch-memory.ts";
import { type Batch, Batcher } from "./batching.ts";
import { checkOutgoing } from "./check-outgoing.ts";
import { FlowControl } from "./flow-control.ts";
import { HeldMessages } from "./held-messages.ts";
import { MessageSchemas } from "./message-schemas.ts";
import { MESSAGE_OVERHEAD_BYTES, type OutgoingMessage, type SendReject } from "./outgoing-message.ts";
import { PendingQueue, type SendHistory, type SendOp } from "./pending-queue.ts";
import type { ProducerSettings } from "./producer-options.ts";
import { entrySize, isIntact, metadataOf, type SendFrameEncoder, setSchemaVersion } from "./send-frame.ts";
import type { SendTimer } from "./send-timer.ts";
import { SequenceIds } from "./sequence-ids.ts";
import { storeIdentity } from "./store-identity.ts";

/** How long after a send error the broker may take to close the producer. */
const CLOSE_WAIT_MS = 500;

/**
 * Moves each message through flow control, batching, framing and the pending queue, in order, and settles its promise.
 * The path starts at {@link submit} and ends at {@link onSendReceipt}.
 */
export class SendPipeline {
  readonly flowControl: FlowControl;
  readonly sequenceIds: SequenceIds = new SequenceIds();
  /** Set if the producer has declared another client's schema, which some of its values may not fit. */
  payloadCheck: PayloadCheck | undefined;
  readonly #options: ProducerSettings;
  readonly #clock: Clock;
  readonly #session: Session;
  readonly #schemas: MessageSchemas;
  readonly #batcher: Batcher;
  readonly #encoder: SendFrameEncoder;
  readonly #sendTimer: SendTimer;
  readonly #recorder: ProducerStatisticsRecorder;
  readonly #pending: PendingQueue = new PendingQueue(
    (transaction, error) => this.dropUnsent(transaction, error, false),
    (op) => this.#updateSchemaVersion(op),
  );
  /** SEND_RECEIPT does not carry it. -1 for a non-partitioned topic. */
  readonly #partitionIndex: number;
  readonly #isPersistent: boolean;
  /** Whether the chosen name looks generated. Another producer may have used it, with the same sequence ids. */
  readonly #borrowsName: boolean;
  /** Holds messages, in order, until the first connect, a schema's registration or a large message's encoding. */
  #held: HeldMessages | undefined = new HeldMessages();
  /** The registration that the pending queue last waited for on this attachment. */
  #registering: Promise<Uint8Array> | undefined;
  #batchTimer: Timer | undefined;
  /** Set while waiting for the broker to close the producer. */
  #closeTimer: Timer | undefined;
  #flushesNextTurn = false;
  #hasTransactions = false;

  constructor(
    options: ProducerSettings,
    context: ClientContext,
    session: Session,
    encoder: SendFrameEncoder,
    sendTimer: SendTimer,
    recorder: ProducerStatisticsRecorder,
    partitionIndex: number,
    history: SendHistory,
  ) {
    this.#options = options;
    this.#clock = context.clock;
    this.#session = session;
    this.#schemas = new MessageSchemas(options.topic, context, session);
    this.#batcher = new Batcher(options, context.clock);
    this.#encoder = encoder;
    this.#sendTimer = sendTimer;
    this.#recorder = recorder;
    this.#partitionIndex = partitionIndex;
    this.#pending.windowBytes = options.windowBytes;
    this.#pending.history = history;
    this.#isPersistent = !isNonPersistent(options.topic);
    this.#borrowsName = isGeneratedName(options.name ?? "");
    this.flowControl = new FlowControl(
      context.memoryLimiter,
      options.maxPendingMessages,
      (message) => this.#accept(message),
      () => this.#flushBatch(),
    );
    this.flowControl.countEntries = () => this.#pending.length + (this.#held?.size ?? 0);
  }

  // Sending

  /** The message's `resolve` and `reject` must be set. If the queue is full, it blocks or is rejected. */
  submit(message: OutgoingMessage): void {
    if (this.flowControl.tryAcquire(message)) {
      this.#accept(message);
    } else if (this.#options.blockIfQueueFull && this.flowControl.mayWait(message)) {
      this.startTimeout(message);
      message.copyPayload();
      this.flowControl.wait(message);
    } else {
      message.reject(this.flowControl.fullError(this.#errorContext()));
    }
  }

  /** Like {@link submit}. The topic must already be registered with the transaction. */
  submitInTransaction(message: OutgoingMessage): void {
    if (!this.#hasTransactions) {
      this.#flushBatch();
      this.#hasTransactions = true;
    }
    this.submit(message);
  }

  /** Sends the open batch and calls back once all messages submitted so far have settled. */
  flush(onSettled: () => void): void {
    let earlier: ReadonlySet<OutgoingMessage> | undefined;
    const settle = (): void => {
      // Released messages can be held again, along with later ones that this flush must not wait for.
      earlier ??= this.#held?.snapshot();
      if (earlier !== undefined && this.#held?.startsWithOneOf(earlier)) {
        this.#held.whenDrained(settle);
        return;
      }
      this.#flushBatch();
      this.#pending.whenSettled(onSettled);
    };
    this.flowControl.whenUnblocked(settle);
  }

  /** Handles a message that has passed flow control. */
  #accept(message: OutgoingMessage): void {
    if (this.#held !== undefined) {
      this.startTimeout(message);
      this.#held.add(message);
      return;
    }
    if (message.schema !== undefined && this.#holdForSchemaVersion(message, message.schema)) return;
    if (message.sequenceId !== undefined) this.sequenceIds.areExplicit = true;
    try {
      message.checkPayload();
      const check = this.#checkOf(message);
      if (check !== undefined) checkOutgoing(message, check, this.#options);
      message.sequenceId ??= this.sequenceIds.next();
    } catch (error) {
      this.#rejectMessage(message, error);
      return;
    }
    const sequenceId = message.sequenceId;
    const isRepeat = this.sequenceIds.use(sequenceId);
    // Consumers derive an id from a generated name and the sequence id, so that pair must not repeat.
    if (this.#borrowsName || (isRepeat && this.#options.name === undefined))
      storeIdentity(message, randomIdentity(), this.#options.topic);
    // A possible duplicate must not share an entry, or the broker would drop the new messages with it.
    if (isRepeat || !this.#batcher.isBatchable(message) || this.#batcher.wouldBeAlone(message)) {
      this.#flushBatch();
      this.#sendUnbatched(message, sequenceId);
      return;
    }
    if (!this.#batcher.accepts(message, sequenceId, this.#pending.uploadWindow?.sizeBytes)) this.#flushBatch();
    this.#sendTimer.watch(this.#batcher.add(message, sequenceId).startedAtMs);
    const { batchingMaxPublishDelayMs: delayMs, hasDefaultDelay } = this.#options;
    // The batches of many key groups could take all capacity, and no receipt would come to free it.
    const mayStall = this.#batcher.fillsOneBatch && this.#pending.isIdle && this.flowControl.isHalfFull;
    if (this.#batcher.isFull || mayStall || (hasDefaultDelay && this.#batcher.isOverdue(delayMs))) this.#flushBatch();
    else this.#scheduleFlush();
  }

  #checkOf({ schema, schemaVersion }: OutgoingMessage): PayloadCheck | undefined {
    if (schema !== undefined) return this.#schemas.checkOf(schema);
    return schemaVersion === undefined ? this.payloadCheck : undefined;
  }

  /** Sends the open batch at the end of this turn or after the publish delay. */
  #scheduleFlush(): void {
    if (this.#flushesNextTurn) return;
    const { batchingMaxPublishDelayMs: delayMs, hasDefaultDelay } = this.#options;
    if (delayMs === 0 || (hasDefaultDelay && this.#pending.isIdle)) {
      this.#flushesNextTurn = true;
      // A timer would take at least a millisecond.
      afterTurn(this.#flushAfterTurn);
    } else {
      this.#batchTimer ??= this.#clock.setTimeout(this.#flushAfterDelay, delayMs);
    }
  }

  readonly #flushAfterTurn = (): void => {
    this.#flushesNextTurn = false;
    this.#flushBatch();
  };

  readonly #flushAfterDelay = (): void => this.#flushBatch();

  #takeBatches(): Batch[] {
    this.#clock.clearTimeout(this.#batchTimer);
    this.#batchTimer = undefined;
    // The broker must see the highest of the application's own ids, or it would store a repeat of that id.
    return this.#batcher.takeAll(this.#options.usesCppBatching && !this.sequenceIds.areExplicit);
  }

  #flushBatch(): void {
    if (this.#batcher.isEmpty) return;
    const batches = this.#takeBatches();
    const failed: [batch: Batch, reason: unknown][] = [];
    for (const batch of batches) {
      try {
        this.#pending.push(this.#encoder.encodeBatch(batch));
      } catch (error) {
        failed.push([batch, this.#toSendFailure(error)]);
      }
    }
    this.#pending.write();
    // Last, because this unblocks other messages, which must stay behind these batches.
    for (const [{ rejects, memoryBytes }, reason] of failed) this.#rejectUnsent(rejects, memoryBytes, reason);
  }

  #sendUnbatched(message: OutgoingMessage, sequenceId: Int64): void {
    const startedAtMs = this.startTimeout(message);
    if (this.#encoder.isLarge(message) && this.#held === undefined) {
      message.copyPayload();
      const abort = new AbortController();
      const encoding = this.#encoder.encodeLargeMessage(
        message,
        sequenceId,
        startedAtMs,
        this.#clock.now(),
        abort.signal,
      );
      const send = (ops: readonly SendOp[]): void => {
        for (const op of ops) this.#pending.push(op);
        // A reconnect may have lowered the limit in the meantime.
        this.#dropOversize();
        this.#pending.write();
      };
      this.#holdUntil(message, encoding, send).encoding = { message, abort };
      return;
    }
    try {
      for (const op of this.#encoder.encodeMessage(message, sequenceId, startedAtMs, this.#clock.now())) {
        this.#pending.push(op);
      }
    } catch (error) {
      this.#rejectMessage(message, error);
      return;
    }
    this.#pending.write();
  }

  /**
   * Fails the message if it is being encoded, and returns whether it did. With explicit sequence ids, deduplication would
   * make that gap permanent.
   */
  cancelEncoding(message: OutgoingMessage, reason: unknown): boolean {
    const encoding = this.#held?.encoding;
    if (encoding?.message !== message || this.sequenceIds.areExplicit) return false;
    encoding.abort.abort(reason);
    return true;
  }

  /** Resolves a per-message schema's version. Holds this and later messages until it is known. */
  #holdForSchemaVersion(message: OutgoingMessage, schema: SchemaInfo): boolean {
    const version = this.#schemas.versionOf(schema);
    if (version instanceof Uint8Array) {
      message.schemaVersion = version;
      return false;
    }
    this.#holdUntil(message, version, () => this.#accept(message));
    return true;
  }

  /**
   * Gives an entry the current broker's version of its schema, or returns false until that is known. Any reconnect may
   * reach another cluster or a recreated topic, where the old number names another schema.
   */
  #updateSchemaVersion(op: SendOp): boolean {
    const { schema } = op;
    if (schema === undefined) return true;
    const version = schema === "producer" ? this.#encoder.schemaVersion : this.#schemas.versionOf(schema);
    if (version === undefined || version instanceof Uint8Array) {
      setSchemaVersion(op, version);
      return true;
    }
    if (this.#registering === version) return false;
    this.#registering = version;
    const onError = (error: unknown): void => {
      // As in any outage, only the send timeout limits the wait.
      if (this.#registering !== version || (PulsarError.isPulsarError(error) && error.retryable)) return;
      this.#reject(
        this.#pending.takeUnwrittenIf((each) => each.schema === schema),
        error,
      );
    };
    void version.catch(onError).then(() => this.#pending.write());
    return false;
  }

  /** Holds this and later messages until `ready` settles. Then sends or rejects it, unless it has failed already. */
  #holdUntil<T>(message: OutgoingMessage, ready: Promise<T>, send: (value: T) => void): HeldMessages {
    const held = new HeldMessages();
    this.#held = held;
    this.startTimeout(message);
    held.add(message);
    ready.then(
      (value) => {
        if (this.#held === held) this.#releaseHeld((each) => (each === message ? send(value) : this.#accept(each)));
      },
      (error: unknown) => {
        // Otherwise each held message with a rejected schema would ask the broker again.
        const isRejectedSchema = hasCode(error, "INCOMPATIBLE_SCHEMA");
        if (this.#held !== held) return;
        this.#releaseHeld((each) => {
          if (each === message || (isRejectedSchema && each.schema === message.schema))
            this.#rejectMessage(each, error);
          else this.#accept(each);
        });
      },
    );
    return held;
  }

  #releaseHeld(handle = (message: OutgoingMessage): void => this.#accept(message)): void {
    const held = this.#held;
    if (held === undefined) return;
    this.#held = undefined;
    this.flowControl.deferUnblocking(() => {
      for (const message of held.takeAll()) handle(message);
      held.notifyDrained();
    });
  }

  // Broker responses

  /** The broker stored an entry, or dropped it as a duplicate (id -1:-1). */
  onSendReceipt(receipt: CommandSendReceipt): void {
    const { sequenceId, messageId } = receipt;
    const op = this.#pending.takeForReceipt(sequenceId);
    if (typeof op === "object") {
      this.#settle(op, messageId);
      if (op.chunked !== undefined) this.#settleDuplicateChunks(op, receipt);
    } else if (op === "ahead") {
      // Apache Pulsar handles transactional sends on a separate path, so receipts can be reordered.
      const overtaking = this.#hasTransactions ? this.#pending.takeWritten(sequenceId) : undefined;
      if (overtaking === undefined) {
        const message = `the receipt for sequence id ${sequenceId} arrived out of order`;
        this.#reconnect(new NotConnectedError(message, this.#errorContext()));
        return;
      }
      this.#settle(overtaking, messageId);
    }
    // If that was the last receipt, the open batch need not wait for its timer.
    if (this.#batchTimer !== undefined) this.#scheduleFlush();
    this.#session.resetBackoff();
  }

  #settle(op: SendOp, id: MessageIdData | undefined): void {
    if (op.memory !== undefined && op.writes === 1 && this.#pending.isFlushed(op)) batchMemory.release(op.memory);
    const isStored = id !== undefined && id.entryId >= 0;
    if (isStored && op.mayBeInTransactionTwice) {
      const message = "the connection was lost before the receipt, so the message may be in its transaction twice";
      this.#reject([op], new NotConnectedError(message, this.#errorContext()));
    } else if (isStored || this.#allowsMissingPosition(op)) this.#resolve(op, id);
    else {
      const message = `the broker dropped sequence id ${op.sequenceId} as a duplicate, but may not have stored this message; check whether another producer has used the same name`;
      this.#reject([op], new BrokerPersistenceError(message, this.#errorContext()));
    }
  }

  /** On a persistent topic, a receipt without a position means success only if the entry may already have been stored. */
  #allowsMissingPosition(op: SendOp): boolean {
    return !this.#isPersistent || this.#pending.trustsDuplicate(op) || this.sequenceIds.isRepeat(op.highestSequenceId);
  }

  #resolve(op: SendOp, id: MessageIdData | undefined): void {
    const partitionIndex = this.#partitionIndex;
    const ledger = id?.ledgerId ?? -1;
    const entry = id?.entryId ?? -1;
    const { resolves, chunked } = op;
    const size = resolves.length;
    if (op.isBatch) {
      for (let index = 0; index < size; index++) {
        resolves[index]?.(new MessageId(ledger, entry, partitionIndex, index, size));
      }
    } else if (chunked === undefined) {
      resolves[0]?.(new MessageId(ledger, entry, partitionIndex));
    } else {
      chunked.firstId ??= new MessageId(ledger, entry, partitionIndex);
      resolves[0]?.(new MessageId(ledger, entry, partitionIndex, -1, 0, chunked.firstId));
    }
    const { totals, latency } = this.#recorder;
    // A chunked message is confirmed by its last chunk.
    if (size > 0) {
      this.sequenceIds.confirm(op.highestSequenceId);
      latency.record(this.#clock.monotonicNow() - op.startedAtMs, size);
    }
    totals.acksReceived += 1;
    totals.msgsSent += size;
    totals.bytesSent += op.memoryBytes - size * MESSAGE_OVERHEAD_BYTES;
    this.#pending.notifySettled();
    this.#release(size, op.memoryBytes);
  }

  /** Releases the capacity of settled messages. Call it last, because it unblocks other sends. */
  #release(messages: number, bytes: number): void {
    this.#pending.resume();
    this.flowControl.release(messages, bytes);
  }

  /** Deduplication drops only a last chunk. That receipt needs no write, so it overtakes those of the other chunks. */
  #settleDuplicateChunks({ chunked }: SendOp, { sequenceId, messageId }: CommandSendReceipt): void {
    if (!this.#isPersistent || (messageId?.entryId ?? -1) >= 0) return;
    while (this.#pending.peek()?.chunked === chunked) {
      const op = this.#pending.takeForReceipt(sequenceId);
      if (typeof op !== "object") return;
      this.#settle(op, messageId);
    }
  }

  /** Handles each error code as the Java client does. */
  onSendError({ sequenceId, error: code, message }: CommandSendError): void {
    const error = fromServerError(code, message, this.#errorContext());
    // A newer broker can send codes that this client does not know.
    switch (code as number) {
      case ServerError.NotAllowedError: {
        const op = this.#pending.takeWritten(sequenceId);
        if (op !== undefined) this.#reject([op], error);
        return;
      }
      case ServerError.ChecksumError: {
        // The entry arrived corrupt. Verify the local copy, then resend.
        const oldest = this.#pending.peek();
        // The entry was already abandoned, and the error does not affect the others.
        if (oldest === undefined || sequenceId < oldest.sequenceId) return;
        const op = this.#pending.findWritten(sequenceId);
        if (op !== undefined) op.needsPosition = true;
        // Chunks share a sequence id, so the receipts of the later ones would be mistaken for this one's.
        if (op !== undefined && (op.chunked !== undefined || !isIntact(op.frame))) {
          this.#pending.takeWritten(op.sequenceId);
          this.#reject([op], error);
        }
        this.#pending.rewind();
        this.#pending.write();
        return;
      }
      case ServerError.TopicTerminatedError:
        this.#session.fail(error);
        return;
      default:
        this.#onStorageError(error);
    }
  }

  /** Everything is resent after a transient storage failure. */
  #onStorageError(error: PulsarError): void {
    if (this.#closeTimer !== undefined) return;
    if (!this.#pending.hasChunksInFlight) {
      this.#reconnect(error);
      return;
    }
    // Replacing the connection would interrupt everyone on it. If the topic is being sealed or unloaded, the broker is
    // about to close only this producer.
    this.#pending.detach();
    this.#session.markBroken();
    this.#closeTimer = this.#clock.setTimeout(() => this.#replaceConnection(error), CLOSE_WAIT_MS);
  }

  // Connection changes

  /** Call before {@link onConnected} with the broker's last sequence id, which is -1 without deduplication. */
  onAttached(lastSequenceId: Int64, cluster: string): void {
    this.sequenceIds.onAttached(lastSequenceId);
    this.#pending.prepareResend(lastSequenceId, cluster);
  }

  /** Resends all pending entries, oldest first. */
  onConnected(connection: Connection): void {
    this.#pending.attach(connection);
    const shrank = connection.maxMessageSizeBytes < this.#encoder.maxMessageSizeBytes;
    this.#encoder.maxMessageSizeBytes = connection.maxMessageSizeBytes;
    this.#encoder.serverVersion = connection.serverVersion ?? "";
    this.measureBatches();
    if (shrank) this.#dropOversize();
    this.#pending.write();
    if (this.#held?.encoding === undefined) this.#releaseHeld();
  }

  /** Call when the broker's size limit or the encryption overhead changes. */
  measureBatches(): void {
    this.#batcher.maxContainerBytes = this.#encoder.maxContainerBytes;
  }

  onDisconnected(): void {
    this.#schemas.forget();
    this.#registering = undefined;
    this.#detach();
  }

  #detach(): void {
    this.#clock.clearTimeout(this.#closeTimer);
    this.#closeTimer = undefined;
    this.#pending.detach();
  }

  #reconnect(error: PulsarError): void {
    if (this.#pending.hasChunksInFlight) this.#replaceConnection(error);
    else this.#session.reconnect(error, { isStillAttached: true });
  }

  /**
   * Chunks share a sequence id, so on the same connection a late receipt would be counted for a resent chunk. A new
   * connection prevents that, although the producers and consumers that share the connection reconnect too.
   */
  #replaceConnection(error: PulsarError): void {
    this.#session.connection?.close(new NotConnectedError(error.message, { cause: error }));
  }

  /** Rejects entries encoded for a higher size limit. This broker would close the connection on every resend. */
  #dropOversize(): void {
    for (const op of this.#pending.takeUnwrittenIf((op) => !this.#encoder.fits(op.frame))) {
      this.#reject([op], this.#encoder.tooBigError(entrySize(op.frame)));
    }
  }

  // Timeouts and failures

  /** Starts a message's send timeout, unless it is running. Returns its start. */
  startTimeout(message: OutgoingMessage): number {
    message.startedAtMs ??= this.#clock.monotonicNow();
    this.#sendTimer.watch(message.startedAtMs);
    return message.startedAtMs;
  }

  /** The `send()` time of the oldest message at any stage, or Infinity. */
  get oldestMs(): number {
    const heldMs = this.#held?.oldestMs ?? Number.POSITIVE_INFINITY;
    return Math.min(this.#pending.oldestMs, this.#batcher.oldestMs, heldMs, this.flowControl.oldestMs);
  }

  /**
   * Rejects all messages, as the Java client does. If a later one were stored, deduplication would drop the failed ones
   * when the application sends them again.
   */
  onTimeout(error: PulsarError): void {
    // If the application sends these sequence ids again, late receipts must not count for the new chunks.
    if (this.sequenceIds.areExplicit && this.#pending.hasChunksInFlight) this.#replaceConnection(error);
    this.#pending.onTimeout(this.#options.sendTimeoutMs);
    this.failPending(error);
  }

  /** Rejects all pending and blocked messages, and stops writing. */
  stop(error: unknown): void {
    this.#sendTimer.stop();
    this.#schemas.close(error);
    this.#detach();
    this.failPending(error);
    this.#held = undefined;
  }

  /** Rejects every pending and waiting message, oldest first, and writes none. Later messages are still accepted. */
  failPending(error: unknown): void {
    this.flowControl.deferUnblocking(() => {
      this.#reject(this.#pending.takeAll(), error);
      for (const { rejects, memoryBytes } of this.#takeBatches()) this.#rejectUnsent(rejects, memoryBytes, error);
      for (const { reject, sizeBytes } of this.#held?.takeAll() ?? []) this.#rejectUnsent([reject], sizeBytes, error);
      this.#held?.notifyDrained();
      this.flowControl.rejectAll(error);
    });
  }

  /** Rejects a transaction's messages that are not in flight. `resends` keeps those written to an earlier connection. */
  dropUnsent(transaction: TransactionWork, error: unknown, resends: boolean): void {
    const isInTransaction = (of: { readonly transaction?: TransactionWork }): boolean => of.transaction === transaction;
    for (const message of this.flowControl.takeIf(isInTransaction)) message.reject(error);
    for (const { reject, sizeBytes } of this.#held?.takeIf(isInTransaction) ?? []) {
      this.#rejectUnsent([reject], sizeBytes, error);
    }
    this.#held?.notifyDrained();
    this.#flushBatch();
    const isKept = (op: SendOp): boolean => resends && (op.chunked?.leading[0] ?? op).writes > 0;
    this.#reject(
      this.#pending.takeUnwrittenIf((op) => isInTransaction(op) && !isKept(op)),
      error,
    );
  }

  /** Rejects entries. If one chunk fails, so do the other pending chunks of its message. */
  #reject(ops: readonly SendOp[], error: unknown): void {
    let messages = 0;
    let bytes = 0;
    const fail = (op: SendOp): void => {
      const { rejects, memoryBytes, chunked, writes, isBatch } = op;
      const wasSent = (chunked?.leading[0]?.writes ?? writes) > 0;
      for (const [index, reject] of rejects.entries())
        reject(error, wasSent, () => identityOfSend(this.#options.topic, metadataOf(op), isBatch ? index : -1));
      messages += rejects.length;
      bytes += memoryBytes;
    };
    for (const op of ops) fail(op);
    const chunkedMessages = new Set(ops.flatMap(({ chunked }) => chunked ?? []));
    if (chunkedMessages.size > 0) {
      for (const op of this.#pending.takeIf(({ chunked }) => chunked !== undefined && chunkedMessages.has(chunked)))
        fail(op);
    }
    this.#recorder.totals.sendFailed += messages;
    this.#pending.notifySettled();
    this.#release(messages, bytes);
  }

  /** Rejects accepted messages that were never encoded into an entry. */
  #rejectUnsent(rejects: readonly SendReject[], memoryBytes: number, error: unknown): void {
    for (const reject of rejects) reject(error);
    this.#recorder.totals.sendFailed += rejects.length;
    this.#release(rejects.length, memoryBytes);
  }

  #rejectMessage({ reject, sizeBytes }: OutgoingMessage, error: unknown): void {
    this.#rejectUnsent([reject], sizeBytes, this.#toSendFailure(error));
  }

  #toSendFailure(error: unknown): unknown {
    if (PulsarError.isPulsarError(error)) return error;
    return new InvalidMessageError("the message could not be encoded", { ...this.#errorContext(), cause: error });
  }

  #errorContext(): PulsarErrorContext {
    return { topic: this.#options.topic, producerName: this.#encoder.producerName };
  }
}
