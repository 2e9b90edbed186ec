import { type CommandProducerSuccess, type CompressionCodec, type MessageId, toBigInt } from "@pulsewire/protocol";
import { Deferred, type Listener, TypedEmitter, untilAborted } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import type { ClientContext } from "../core/client-context.ts";
import { AlreadyClosedError, NotConnectedError, type PulsarError } from "../errors.ts";
import { type SendDiagnostics, sendEnd, sendStart } from "../monitoring/channels.ts";
import type { LatencyHistogram } from "../monitoring/statistics/latency-histogram.ts";
import type { ProducerStatistics } from "../monitoring/statistics/producer-statistics.ts";
import { setKeyNames } from "../security/crypto/producer-encryption.ts";
import { Session } from "../session/session.ts";
import { rejectOperation, workOf } from "../transaction/transaction-work.ts";
import { batchNameOf, createBatcher, type MessageBatcher } from "./message-batcher.ts";
import { MessageSchemas } from "./message-schemas.ts";
import { createOutgoingMessage, type OutgoingMessage, type ValueEncoder } from "./outgoing-message.ts";
import type { CloseProducerOptions, Producer, ProducerEvents, ProducerState } from "./producer.ts";
import { ProducerAttachment } from "./producer-attachment.ts";
import type { ProducerMessage, SendOptions } from "./producer-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";
import { SendFrameEncoder } from "./send-frame.ts";
import type { SendReject, SendResolve } from "./send-op.ts";
import { SendPipeline } from "./send-pipeline.ts";
import type { SendResult } from "./send-responses.ts";
import { TransactionalSends } from "./transactional-sends.ts";

export interface PartitionProducerOptions<T> {
  readonly options: ResolvedProducerOptions<T>;
  readonly context: ClientContext;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  /** Undefined for no compression. */
  readonly codec: CompressionCodec | undefined;
  /** Whether `send()` may be called before {@link PartitionProducer.open} has resolved. Default false. */
  readonly isLazy?: boolean | undefined;
}

/** While `open`, the producer reports the session's state. */
type Lifecycle =
  | { readonly kind: "open" }
  | { readonly kind: "closing"; readonly done: Promise<void> }
  | { readonly kind: "closed" }
  | { readonly kind: "failed"; readonly error: PulsarError };

/**
 * A producer for one topic or partition. Connects a {@link Session} to a {@link SendPipeline}, and owns the `send()`
 * promises and the close sequence.
 */
export class PartitionProducer<T> implements Producer<T> {
  readonly topic: string;
  readonly #options: ResolvedProducerOptions<T>;
  readonly #context: ClientContext;
  readonly #encoder: SendFrameEncoder;
  readonly #pipeline: SendPipeline;
  readonly #session: Session;
  readonly #schemas: MessageSchemas;
  readonly #emitter: TypedEmitter<ProducerEvents>;
  readonly #now: () => number;
  readonly #blockIfQueueFull: boolean;
  /** Created on the first transactional send. */
  #transactionalSends: TransactionalSends | undefined;
  #lifecycle: Lifecycle = { kind: "open" };
  #isKnownToBroker = false;
  // A shared promise executor avoids a closure per send. This is safe because executors run synchronously.
  #resolve: SendResolve<MessageId> = () => {};
  #reject: SendReject = () => {};
  readonly #capture = (resolve: SendResolve<MessageId>, reject: SendReject): void => {
    this.#resolve = resolve;
    this.#reject = reject;
  };

  constructor({ options, context, partitionIndex, codec, isLazy }: PartitionProducerOptions<T>) {
    const { topic, compressionLevel, encryption } = options;
    const { clock, logger, random, backoff, reconnectLimiter, operationTimeoutMs, connector, memoryLimiter } = context;
    const producerId = context.nextProducerId();
    const chunkMaxBytes = options.chunkingEnabled ? options.chunkMaxMessageSizeBytes : undefined;
    this.topic = topic;
    this.#options = options;
    this.#context = context;
    this.#blockIfQueueFull = options.blockIfQueueFull;
    this.#now = () => clock.now();
    this.#emitter = new TypedEmitter(logger);
    this.#encoder = new SendFrameEncoder({ topic, producerId, codec, compressionLevel, chunkMaxBytes, encryption });
    this.#schemas = new MessageSchemas({ ...context, topic, session: () => this.#session });
    this.#pipeline = new SendPipeline({
      topic,
      schemas: this.#schemas,
      partitionIndex,
      isLazy,
      encoder: this.#encoder,
      clock,
      memory: memoryLimiter,
      maxPendingMessages: options.maxPendingMessages,
      sendTimeoutMs: options.sendTimeoutMs,
      batchingEnabled: options.batchingEnabled,
      batcher: createBatcher(options, { maxMessages: options.batchingMaxMessages, maxBytes: options.batchingMaxBytes }),
      batchingMaxBytes: options.batchingMaxBytes,
      batchingMaxPublishDelayMs: options.batchingMaxPublishDelayMs,
    });
    const attachment = new ProducerAttachment(options, producerId, {
      onAttached: (success) => this.#onAttached(success),
      onReady: (connection) => this.#onReady(connection),
      onDisconnected: (error) => this.#onDisconnected(error),
      onQuotaExceeded: (error) => this.#pipeline.failPending(error),
      onFailed: (error) => this.#onFailed(error),
      onSendReceipt: (connection, receipt) => {
        if (this.#session.connection !== connection) return;
        const result = this.#pipeline.responses.onSendReceipt(receipt);
        if (result.kind === "continue") this.#session.resetBackoff();
        this.#handleSendResult(result);
      },
      onSendError: (connection, error) => {
        if (this.#session.connection === connection)
          this.#handleSendResult(this.#pipeline.responses.onSendError(error));
      },
      onClosedByBroker: (connection, redirect) => this.#session.closedByBroker(connection, redirect),
      onConnectionClosed: (connection, error) => this.#session.connectionLost(connection, error),
    });
    this.#session = new Session({
      kind: "producer",
      topic,
      attachment,
      connector,
      clock,
      random,
      logger,
      backoff,
      reconnectLimiter,
      operationTimeoutMs,
    });
  }

  /** Connects. Call once, before any other method. Rejects like Session.open. */
  async open(signal?: AbortSignal): Promise<void> {
    try {
      await this.#session.open(signal);
    } catch (error) {
      this.#lifecycle = { kind: "closed" };
      this.#stop(error);
      throw error;
    }
  }

  /** @param limit 0 for no limit */
  setMaxPendingMessages(limit: number): void {
    this.#pipeline.setMaxPendingMessages(limit);
  }

  get name(): string {
    return this.#encoder.producerName;
  }

  get state(): ProducerState {
    return this.#lifecycle.kind === "open" ? this.#session.state : this.#lifecycle.kind;
  }

  get lastSequenceId(): bigint {
    return toBigInt(this.#pipeline.sequenceIds.lastConfirmed);
  }

  statistics(): ProducerStatistics {
    return this.#pipeline.statistics.snapshot();
  }

  /** Covers the current statistics interval. */
  get sendLatency(): LatencyHistogram {
    return this.#pipeline.statistics.latency;
  }

  /** Starts the next statistics interval. */
  restartStatistics(): void {
    this.#pipeline.statistics.restart();
  }

  send<V = T>(message: ProducerMessage<V>, options?: SendOptions): Promise<MessageId> {
    const isObserved = sendStart.hasSubscribers || sendEnd.hasSubscribers;
    // Skip diagnostics for a non-object message: a subscriber that threw on it would crash the process.
    if (isObserved && typeof message === "object" && message !== null) return this.#observedSend(message, options);
    return this.#send(message, options);
  }

  #observedSend<V>(message: ProducerMessage<V>, options?: SendOptions): Promise<MessageId> {
    const diagnostics: SendDiagnostics = { topic: this.topic, producerName: this.name, message };
    sendStart.publish(diagnostics);
    const sent = this.#send(diagnostics.message as ProducerMessage<V>, options);
    sent.then(
      (messageId) => sendEnd.publish(Object.assign(diagnostics, { messageId })),
      (error: unknown) => sendEnd.publish(Object.assign(diagnostics, { error })),
    );
    return sent;
  }

  #send<V>(message: ProducerMessage<V>, options: SendOptions | undefined): Promise<MessageId> {
    if (this.#lifecycle.kind !== "open") return rejectOperation(this.#endError(), options?.transaction);
    let outgoing: OutgoingMessage;
    try {
      options?.signal?.throwIfAborted();
      // The signature of `send` guarantees that a message without its own schema matches the producer's.
      const schema = this.#options.schema as ValueEncoder<unknown>;
      outgoing = createOutgoingMessage(message, schema, this.#now);
      const original = this.#options.encryption?.original;
      if (original !== undefined) outgoing.original = original;
      const batcher = this.#options.batcher as MessageBatcher<unknown> | undefined;
      if (batcher !== undefined) outgoing.batchName = batchNameOf(batcher, message);
    } catch (error) {
      return rejectOperation(error, options?.transaction);
    }
    const promise = new Promise<MessageId>(this.#capture);
    outgoing.resolve = this.#resolve;
    outgoing.reject = this.#reject;
    if (options === undefined) this.#pipeline.submit(outgoing, this.#blockIfQueueFull);
    else this.#submitWith(options, promise, outgoing);
    return promise;
  }

  #submitWith({ signal, transaction }: SendOptions, promise: Promise<MessageId>, message: OutgoingMessage): void {
    if (signal !== undefined) this.#rejectOnAbort(promise, message, signal);
    if (transaction === undefined) {
      this.#pipeline.submit(message, this.#blockIfQueueFull);
      return;
    }
    const [pipeline, blockIfQueueFull] = [this.#pipeline, this.#blockIfQueueFull];
    this.#transactionalSends ??= new TransactionalSends({ topic: this.topic, pipeline, blockIfQueueFull });
    try {
      this.#transactionalSends.submit(message, promise, workOf(transaction, "send options"));
    } catch (error) {
      message.reject(error);
    }
  }

  flush(options?: SendOptions): Promise<void> {
    if (this.#lifecycle.kind !== "open") return Promise.reject(this.#endError());
    return untilAborted(options?.signal, () => this.#settled());
  }

  async setEncryptionKeys(keyNames: readonly string[]): Promise<void> {
    await setKeyNames(this.#options.encryption, keyNames, this.topic);
    this.onEncryptionChanged();
  }

  /** New keys may change the encryption overhead per entry. */
  onEncryptionChanged(): void {
    this.#pipeline.measureBatches();
  }

  close(options: CloseProducerOptions = {}): Promise<void> {
    const { drain = true, signal } = options;
    const lifecycle = this.#lifecycle;
    switch (lifecycle.kind) {
      case "closed":
      case "failed":
        return untilAborted(signal, () => this.#session.close());
      case "closing":
        if (!drain) this.#stop(this.#endError());
        return this.#waitForClose(lifecycle.done, signal);
      case "open": {
        const done = new Deferred<void>();
        this.#lifecycle = { kind: "closing", done: done.promise };
        this.#emitter.emit("stateChange", { state: "closing" });
        const closing = this.#waitForClose(done.promise, signal);
        void this.#close(drain).then(() => done.resolve());
        return closing;
      }
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof ProducerEvents>(name: K, listener: Listener<ProducerEvents[K]>): () => void {
    return this.#emitter.on(name, listener);
  }

  /** Never rejects. */
  async #close(drain: boolean): Promise<void> {
    if (drain) await this.#drain();
    this.#stop(this.#endError());
    await this.#session.close();
    this.#lifecycle = { kind: "closed" };
    this.#emitter.emit("stateChange", { state: "closed" });
    this.#context.onClosed(this);
  }

  /** Bounded by the send timeout, or by the operation timeout if that is disabled. */
  async #drain(): Promise<void> {
    const { clock, operationTimeoutMs } = this.#context;
    const timer =
      this.#options.sendTimeoutMs === 0
        ? clock.setTimeout(() => this.#stop(this.#endError()), operationTimeoutMs)
        : undefined;
    await this.#settled();
    clock.clearTimeout(timer);
  }

  /** Flushes the open batch and resolves once all earlier sends have settled. */
  #settled(): Promise<void> {
    return new Promise((resolve) => {
      const flush = (): void => this.#pipeline.flush(resolve);
      if (this.#transactionalSends === undefined) flush();
      else this.#transactionalSends.whenDrained(flush);
    });
  }

  /** Rejects all unsettled sends. */
  #stop(error: unknown): void {
    this.#transactionalSends?.stop(error);
    this.#pipeline.stop(error);
  }

  #onAttached(success: CommandProducerSuccess): void {
    this.#encoder.producerName = success.producerName;
    const { schemaVersion } = success;
    this.#encoder.schemaVersion = schemaVersion === undefined || schemaVersion.length === 0 ? undefined : schemaVersion;
    const lastSequenceId = success.lastSequenceId ?? -1;
    if (!this.#isKnownToBroker) {
      const { initialSequenceId } = this.#options;
      this.#pipeline.sequenceIds.areExplicit = initialSequenceId !== undefined;
      this.#pipeline.sequenceIds.startAfter(initialSequenceId ?? lastSequenceId);
    }
    this.#isKnownToBroker = true;
    this.#pipeline.onAttached(lastSequenceId);
  }

  #onReady(connection: Connection): void {
    this.#pipeline.onConnected(connection);
    if (this.#lifecycle.kind === "open") this.#emitter.emit("stateChange", { state: "ready" });
  }

  #onDisconnected(error: PulsarError): void {
    this.#schemas.forget();
    this.#pipeline.onDisconnected();
    if (this.#lifecycle.kind === "open") this.#emitter.emit("stateChange", { state: "reconnecting", error });
  }

  #onFailed(error: PulsarError): void {
    const wasOpen = this.#lifecycle.kind === "open";
    if (wasOpen) this.#lifecycle = { kind: "failed", error };
    this.#stop(error);
    if (!wasOpen) return;
    this.#emitter.emit("stateChange", { state: "failed", error });
    this.#context.onClosed(this);
  }

  #handleSendResult(result: SendResult): void {
    switch (result.kind) {
      case "continue":
        return;
      case "reconnect":
        // Chunks share a sequence id, so on the same connection a late receipt would be counted for a resent chunk.
        if (result.hasChunks)
          this.#session.connection?.close(new NotConnectedError(result.error.message, { cause: result.error }));
        else this.#session.reconnect(result.error);
        return;
      case "fail":
        this.#session.fail(result.error);
        return;
    }
  }

  /** Rejects on abort, even though the message may still be published. */
  #rejectOnAbort(promise: Promise<MessageId>, message: OutgoingMessage, signal: AbortSignal): void {
    const onAbort = (): void => {
      this.#pipeline.withdraw(message);
      this.#transactionalSends?.withdraw(message);
      message.reject(signal.reason);
    };
    const forget = (): void => signal.removeEventListener("abort", onAbort);
    signal.addEventListener("abort", onAbort);
    promise.then(forget, forget);
  }

  /** Aborting stops the drain, but not the close. */
  #waitForClose(done: Promise<void>, signal: AbortSignal | undefined): Promise<void> {
    if (signal === undefined) return done;
    const onAbort = (): void => this.#stop(this.#endError());
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort);
    void done.then(() => signal.removeEventListener("abort", onAbort));
    return untilAborted(signal, () => done);
  }

  #endError(): PulsarError {
    const lifecycle = this.#lifecycle;
    if (lifecycle.kind === "failed") return lifecycle.error;
    const context = { topic: this.topic, producerName: this.name };
    return new AlreadyClosedError("the producer is closed", context);
  }
}
