import { type CompressionCodec, compressionRegistry, type MessageId } from "@pulsewire/protocol";
import {
  closeOptionsOf,
  Deferred,
  type Listener,
  onAbort,
  printAs,
  SendAccount,
  sendHeap,
  type TypedEmitter,
  untilAborted,
} from "@pulsewire/protocol/internal";
import type { ClientContext, Closable } from "../core/client-context.ts";
import {
  AlreadyClosedError,
  InvalidMessageError,
  NotAllowedError,
  NotSupportedError,
  type PulsarError,
} from "../errors.ts";
import { createEmitter, reportCallbackFailure } from "../faults/background-faults.ts";
import { optionsOrRefusal, Refusal, requireEvent } from "../options/call-options.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import { MessageEncryption } from "../security/crypto/message-encryption.ts";
import type { ProducerStatistics } from "../statistics/producer-statistics.ts";
import { rejectOperation } from "../transaction/transaction-work.ts";
import { guarded } from "../util/guarded.ts";
import { withDefinedKey } from "./defined-message.ts";
import { type Failure, MessageLists } from "./message-lists.ts";
import { type SendReject, type SendResolve, withEncodedOf, withoutEncoded } from "./outgoing-message.ts";
import { isSendObserved, observeSend } from "./prepare-send.ts";
import type { CloseProducerOptions, Producer, ProducerEvents, ProducerState } from "./producer.ts";
import type { ProducerSettings, ResolvedProducerOptions } from "./producer-options.ts";
import { promiseOf, rejectEarly, type SendResult } from "./send-result.ts";
import type { SendTarget, TargetSettings } from "./send-target.ts";
import { withOwnFields } from "./unknown-fields.ts";

const EVENTS: Record<keyof ProducerEvents, true> = { stateChange: true };

type CreateTarget<T> = (settings: TargetSettings<T>) => SendTarget;

/**
 * The producer that applications get for every kind of topic. It owns the state, the close sequence, the interceptors
 * and the encryption keys, and passes messages to its {@link SendTarget}.
 */
export class TopicProducer<T> implements Producer<T>, Closable {
  static {
    printAs(TopicProducer, "Producer", ["topic", "name", "state", "lastSequenceId"]);
  }

  readonly topic: string;
  readonly #options: ResolvedProducerOptions<T>;
  readonly #context: ClientContext;
  readonly #encryption: MessageEncryption | undefined;
  readonly #target: SendTarget;
  readonly #lists: MessageLists;
  readonly #emitter: TypedEmitter<ProducerEvents>;
  readonly #ended: Deferred<void> = new Deferred();
  #state: ProducerState = "connecting";
  #failure: PulsarError | undefined;
  #closing: Promise<void> | undefined;
  #stopped: Failure | undefined;
  // A shared promise executor avoids a closure per send. This is safe because executors run synchronously.
  #capturedResolve: SendResolve = () => {};
  #capturedReject: SendReject = () => {};
  readonly #capture = (resolve: SendResolve, reject: SendReject): void => {
    this.#capturedResolve = resolve;
    this.#capturedReject = reject;
  };

  /** Loads the codec and the encryption keys, then connects the target. Releases everything if it rejects. */
  static async open<T>(
    options: ResolvedProducerOptions<T>,
    context: ClientContext,
    createTarget: CreateTarget<T>,
    signal?: AbortSignal,
  ): Promise<TopicProducer<T>> {
    const codec = await loadCodec(options);
    const { encryptionKeys, cryptoKeyReader } = options;
    const encryption =
      encryptionKeys.length === 0 || cryptoKeyReader === undefined
        ? undefined
        : await MessageEncryption.open({ ...options, cryptoKeyReader }, context, signal);
    try {
      const producer = new TopicProducer(options, context, codec, encryption, createTarget);
      await producer.#target.open(signal);
      if (producer.#failure !== undefined) throw producer.#failure;
      return producer;
    } catch (error) {
      encryption?.close();
      throw error;
    }
  }

  private constructor(
    options: ResolvedProducerOptions<T>,
    context: ClientContext,
    codec: CompressionCodec | undefined,
    encryption: MessageEncryption | undefined,
    createTarget: CreateTarget<T>,
  ) {
    this.topic = options.topic;
    this.#options = options;
    this.#context = context;
    this.#encryption = encryption;
    this.#emitter = createEmitter(context.logger);
    // The gateway pauses its callers instead, and a consumer limits its copies for retry and dead letter topics.
    const isLimitedByCaller = options.memoryAccount !== undefined || options.findAcceptedSchema !== undefined;
    const account = isLimitedByCaller ? undefined : new SendAccount();
    this.#target = createTarget({
      options: encryption === undefined ? options : { ...options, encryption },
      context,
      codec,
      account,
      history: { exceededTimeoutMs: 0 },
      onState: (state, error) => {
        if (this.#isOpen && state !== this.#state) this.#setState(state, state === "ready" ? undefined : error);
      },
      onRoom: () => this.#lists.scheduleResume(),
      onQueueFailed: (error) => this.#lists.rejectAll(error),
      onFailed: (error) => this.#onFailed(error),
    });
    // Lists pause once their messages take as much as is still free, which is long before they would be refused.
    const isCrowded = (): boolean => account !== undefined && account.bytes > sendHeap.limitBytes - sendHeap.usedBytes;
    const mustPause = (): boolean => this.#target.isBlocked || (options.blockIfQueueFull && isCrowded());
    this.#lists = new MessageLists(this.topic, this.#target, this.#submit.bind(this), mustPause);
  }

  get name(): string {
    return this.#target.name;
  }

  get state(): ProducerState {
    return this.#state;
  }

  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  get lastSequenceId(): bigint {
    return this.#target.lastSequenceId;
  }

  get needsScalableTransactions(): boolean | undefined {
    return this.#target.needsScalableTransactions;
  }

  statistics(): ProducerStatistics {
    return this.#target.statistics();
  }

  restartStatistics(): void {
    this.#target.restartStatistics();
  }

  send<V = T>(message: ProducerMessage<V>, given?: SendOptions): Promise<MessageId> {
    const options = given === undefined ? undefined : optionsOrRefusal("send()", given);
    if (options instanceof Refusal) return options.promise;
    const { refusal } = this.#lists;
    // This message is encoded now, and must not overtake earlier ones.
    if (this.#isOpen && refusal === undefined) this.#lists.submitAll();
    const promise = new Promise<MessageId>(this.#capture);
    this.#submit(message, options, this.#capturedResolve, this.#capturedReject, this.#failureIfEnded() ?? refusal);
    return promise;
  }

  sendMany<V = T>(messages: readonly ProducerMessage<V>[], given?: SendOptions): Promise<MessageId[]> {
    const options = given === undefined ? undefined : optionsOrRefusal("sendMany()", given);
    if (options instanceof Refusal) return options.promise;
    if (!Array.isArray(messages)) {
      const error = new InvalidMessageError("messages must be an array", { topic: this.topic });
      return rejectOperation(error, options?.transaction);
    }
    return messages.length === 0 ? Promise.resolve([]) : this.#lists.send(messages, options, this.#failureIfEnded());
  }

  flush(given?: SendOptions): Promise<void> {
    const options = optionsOrRefusal("flush()", given);
    if (options instanceof Refusal) return options.promise;
    if (!this.#isOpen) return Promise.reject(this.#endError());
    return untilAborted(options.signal, () => this.#lists.settled());
  }

  async setEncryptionKeys(keyNames: readonly string[]): Promise<void> {
    if (this.#encryption === undefined) {
      throw new NotAllowedError("the producer was created without encryptionKeys", { topic: this.topic });
    }
    await this.#encryption.setKeyNames(keyNames);
    this.#target.onEncryptionChanged();
  }

  close(given?: CloseProducerOptions): Promise<void> {
    const { drain, signal } = closeOptionsOf(given);
    const mayDrain = drain && signal?.aborted !== true;
    // A later call, or an abort, can cut the drain short. The producer still closes.
    if (this.#closing === undefined) this.#closing = this.#close(mayDrain);
    else if (!mayDrain) void this.#stop();
    const closing = this.#closing;
    void closing.then(onAbort(signal, () => void this.#stop()));
    return untilAborted(signal, () => closing);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof ProducerEvents>(name: K, listener: Listener<ProducerEvents[K]>, options?: unknown): () => void {
    requireEvent(name, EVENTS, options);
    return this.#emitter.on(name, listener);
  }

  /** The path of every message, from both `send()` and `sendMany()`. */
  #submit(
    given: ProducerMessage<unknown>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
    failure: Failure | undefined,
  ): void {
    try {
      given = withOwnFields(given);
    } catch (error) {
      failure ??= { error };
    }
    const { interceptors, definition } = this.#options;
    if (failure === undefined && interceptors.length === 0 && definition === undefined) {
      this.#target.send(given, options, resolve, reject);
      return;
    }
    const result = { resolve, reject };
    // Interceptors see messages of every type, and can tell them apart by `schema`.
    let message = this.#intercept(given as ProducerMessage<T>, result);
    // An interceptor may have stopped the producer.
    let ended = failure ?? this.#stopped;
    try {
      if (ended === undefined) message = withDefinedKey(message, this.#options);
    } catch (error) {
      ended = { error };
    }
    if (ended === undefined) {
      this.#target.send(message, options, result.resolve, result.reject);
      return;
    }
    if (isSendObserved(message)) observeSend(this, message, result, this.#context);
    rejectEarly(ended.error, options, result.reject);
  }

  /** Returns the message to send, and reports its result to the interceptors. */
  #intercept(message: ProducerMessage<T>, result: SendResult): ProducerMessage<T> {
    const { interceptors } = this.#options;
    if (interceptors.length === 0) return message;
    let outgoing = withoutEncoded(message);
    for (const interceptor of interceptors) {
      outgoing = this.#guard(() => interceptor.beforeSend?.(this, outgoing)) ?? outgoing;
    }
    const notify = (messageId: MessageId | undefined, error: unknown): void => {
      for (const interceptor of interceptors) {
        this.#guard(() => interceptor.onSendAcknowledgement?.(this, outgoing, messageId, error));
      }
    };
    promiseOf(result).then(
      (messageId) => notify(messageId, undefined),
      (error: unknown) => notify(undefined, error),
    );
    return withEncodedOf(message, outgoing);
  }

  /** Runs an interceptor's hook and logs any error or rejection. Returns undefined if it throws. */
  #guard<R>(call: () => R): R | undefined {
    return guarded(call, (error) => {
      reportCallbackFailure(this.#context.logger, "interceptor", `an interceptor on ${this.topic} failed`, error);
    });
  }

  /** A failed producer stays `failed`. Never rejects. */
  async #close(drain: boolean): Promise<void> {
    const hasFailed = this.#failure !== undefined;
    if (!hasFailed) this.#setState("closing");
    if (!hasFailed && drain) await this.#drain();
    await this.#stop();
    if (!hasFailed) this.#end("closed");
    // Lets the client emit `finalStatistics` before close() resolves.
    await this.ended;
    for (const interceptor of this.#options.interceptors) this.#guard(() => interceptor.close?.());
  }

  /** Bounded by the send timeout, or by the operation timeout if that is disabled. */
  async #drain(): Promise<void> {
    const { clock, operationTimeoutMs } = this.#context;
    const timer =
      this.#options.sendTimeoutMs === 0 ? clock.setTimeout(() => void this.#stop(), operationTimeoutMs) : undefined;
    await this.#lists.settled();
    clock.clearTimeout(timer);
  }

  #stop(error: PulsarError = this.#endError()): Promise<void> {
    this.#stopped ??= { error };
    this.#lists.rejectAll(error);
    return this.#target.stop(error);
  }

  /** During a close, only the pending sends get the error, and the producer ends `closed`. */
  #onFailed(error: PulsarError): void {
    if (this.#isOpen) {
      this.#failure = error;
      this.#end("failed", error);
    }
    void this.#stop(error);
  }

  #end(state: "closed" | "failed", error?: PulsarError): void {
    this.#encryption?.close();
    this.#ended.resolve();
    this.#setState(state, error);
  }

  #setState(state: ProducerState, error?: PulsarError): void {
    this.#state = state;
    this.#emitter.emit("stateChange", error === undefined ? { state } : { state, error });
  }

  get #isOpen(): boolean {
    return this.#state === "ready" || this.#state === "reconnecting" || this.#state === "connecting";
  }

  #failureIfEnded(): Failure | undefined {
    return this.#isOpen ? undefined : { error: this.#endError() };
  }

  #endError(): PulsarError {
    const context = { topic: this.topic, producerName: this.name };
    return this.#failure ?? new AlreadyClosedError("the producer is closed", context);
  }
}

async function loadCodec({ compressionType, topic }: ProducerSettings): Promise<CompressionCodec | undefined> {
  if (compressionType === "NONE") return undefined;
  try {
    return await compressionRegistry.load(compressionType);
  } catch (cause) {
    throw new NotSupportedError(`failed to load the ${compressionType} codec`, { topic, cause });
  }
}
