import {
  closeOptionsOf,
  Deferred,
  isNonPersistent,
  type Listener,
  rejectedLater,
  TimeSlice,
  type TypedEmitter,
  untilAborted,
} from "@pulsewire/protocol/internal";
import {
  AlreadyClosedError,
  NotAllowedError,
  NotSupportedError,
  type PulsarError,
  type PulsarErrorContext,
  TimeoutError,
} from "../errors.ts";
import { createEmitter, operatorLogOf } from "../faults/background-faults.ts";
import type { Message } from "../message.ts";
import { type CallOptions, callOptions, optionsOrRefusal, Refusal, requireEvent } from "../options/call-options.ts";
import { ConsumerStatisticsRecorder } from "../statistics/consumer-statistics.ts";
import { waitBeforeClose } from "./close-wait.ts";
import type { Consumer, ConsumerEvents, ConsumerState, ReceiveOptions } from "./consumer.ts";
import type { ConsumerContext } from "./consumer-context.ts";
import { describeFailure } from "./consumer-problems.ts";
import { ConsumerWarnings } from "./consumer-warnings.ts";
import { type DiagnosedConsumer, isReceiveObserved, receiveWithDiagnostics } from "./diagnostics.ts";
import { GapReports } from "./gap-reports.ts";
import type { ResolvedConsumerOptions } from "./options/resolve-consumer-options.ts";
import { ignoreRejection } from "./promises.ts";
import type { MessageQueue } from "./receiving/async-queue.ts";
import { BatchReceiver } from "./receiving/batch-receiver.ts";
import type { Incoming } from "./receiving/incoming.ts";
import { ListenerLoop } from "./receiving/listener-loop.ts";
import { MessageIterator } from "./receiving/message-iterator.ts";
import { isServingHandlers } from "./receiving/message-listener.ts";
import { type MessageTaker, takerOf } from "./receiving/message-taker.ts";
import { refusalOf, YieldingQueue } from "./receiving/yielding-queue.ts";
import { SkipReports } from "./skip-reports.ts";

export const CONSUMER_EVENTS: Record<keyof ConsumerEvents, true> = {
  stateChange: true,
  activeConsumerChange: true,
  endOfTopic: true,
  unreadableMessage: true,
  listenerError: true,
  chunksDiscarded: true,
  historyChange: true,
  topicAdded: true,
  topicRemoved: true,
  topicFailed: true,
};

/**
 * The base of single-partition and multi-topic consumers. Delivers the messages in the subclass's queue through
 * `receive()`, `batchReceive()`, an iterator or the listener, and owns the close sequence.
 */
export abstract class BaseConsumer<T> {
  readonly topic: string;
  readonly subscription: string;
  readonly name: string;
  // Subclasses read these through getters, so that logging or serialising a consumer does not expose them.
  readonly #options: ResolvedConsumerOptions<T>;
  readonly #context: ConsumerContext;
  readonly #emitter: TypedEmitter<ConsumerEvents>;
  readonly #recorder: ConsumerStatisticsRecorder;
  readonly #slice: TimeSlice;
  readonly #ended: Deferred<void> = new Deferred();
  /** With multiple partitions, the parent consumer closes the interceptors. */
  readonly #hasParent: boolean;
  readonly #warnings: ConsumerWarnings | undefined;
  #companion: { close(): Promise<void> } | undefined;
  #closing: Promise<void> | undefined;
  /** Replaces the subclass's state, which can still change while a close waits for the listener. */
  #closeState: "closing" | "closed" | undefined;
  #intercepted: MessageQueue<Message<T>> | undefined;
  #gaps: GapReports | undefined;
  #skips: SkipReports | undefined;
  #batches: BatchReceiver<T> | undefined;
  #listener: Pick<MessageTaker, "stop"> | undefined;
  #failure: PulsarError | undefined;
  #listenerStopped: Promise<void> | undefined;
  readonly #createTimeoutError = (timeoutMs: number): PulsarError => {
    this.#recorder.totals.receiveFailed += 1;
    return new TimeoutError(`timed out after ${timeoutMs} ms waiting for a message`, this.errorContext);
  };

  constructor(options: ResolvedConsumerOptions<T>, context: ConsumerContext, hasParent = false) {
    this.topic = options.topic;
    this.subscription = options.subscription;
    this.name = options.consumerName;
    this.#options = options;
    this.#context = context;
    this.#hasParent = hasParent;
    this.#emitter = createEmitter(context.logger);
    this.#recorder = new ConsumerStatisticsRecorder(context.clock);
    this.#slice = new TimeSlice(context.clock);
    if (hasParent) return;
    const warnings = new ConsumerWarnings(this, context, takerOf(options.messageListener) !== undefined);
    this.#warnings = warnings;
    this.#emitter.on("historyChange", (change) => warnings.onHistoryChange(change));
  }

  abstract get topics(): ReadonlyMap<string, ConsumerState>;

  protected abstract get incoming(): Incoming<T>;

  /** The state until `close()` is called. */
  protected abstract get openState(): ConsumerState;

  /** The {@link problem} of a consumer that has neither failed nor begun to close. */
  protected abstract get openProblem(): string | undefined;

  /** Flushes, detaches and releases everything. Called once, also after a failure. Never rejects. */
  protected abstract shutDown(error: PulsarError): Promise<void>;

  get state(): ConsumerState {
    return this.#closeState ?? this.openState;
  }

  /** Why the consumer cannot do its job until an operator acts. Not part of the public interfaces. */
  get problem(): string | undefined {
    if (this.#closing !== undefined) return undefined;
    if (this.state === "failed") return describeFailure(this.#failure);
    return this.openProblem ?? takerOf(this.#options.messageListener)?.problem;
  }

  /** Whether a durable subscription's `messageListener` has stopped, and `close()` was not called. Not public. */
  get hasFailedListener(): boolean {
    const isOpen = this.#closing === undefined && this.#options.subscriptionMode === "Durable";
    return isOpen && this.state === "failed" && this.#listener instanceof ListenerLoop;
  }

  /** Whether other listeners may be waiting for this one. Not part of the public interfaces. */
  get servesHandlers(): boolean {
    return isServingHandlers(this.#options.messageListener);
  }

  /** Not part of the public interfaces. */
  get gaps(): GapReports {
    this.#gaps ??= new GapReports(this.incoming.queue, this.#options, this.#context.logger);
    return this.#gaps;
  }

  /** Not part of the public interfaces. */
  get skips(): SkipReports {
    this.#skips ??= new SkipReports(this.incoming.queue, this.#emitter, !this.#hasListener && !this.#options.readsOn);
    return this.#skips;
  }

  /** Resolves once the consumer has closed or failed. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  /** For telemetry. Not part of the public interfaces. */
  get serviceUrl(): string | undefined {
    return this.#context.serviceUrl?.();
  }

  receive(given?: ReceiveOptions): Promise<Message<T>> {
    const options = optionsOrRefusal("receive()", given);
    if (options instanceof Refusal) return options.promise;
    if (this.#hasListener) return rejectedLater(this.#listenerError());
    if (!isReceiveObserved()) return this.#take(options);
    return receiveWithDiagnostics(
      this.#diagnosed,
      false,
      () => this.#take(options),
      (message) => [message],
    );
  }

  batchReceive(given?: ReceiveOptions): Promise<Message<T>[]> {
    const options = optionsOrRefusal("batchReceive()", given);
    if (options instanceof Refusal) return options.promise;
    if (this.#hasListener) return rejectedLater(this.#listenerError());
    if (!isReceiveObserved()) return this.#takeBatch(options);
    return receiveWithDiagnostics(
      this.#diagnosed,
      true,
      () => this.#takeBatch(options),
      (messages) => messages,
    );
  }

  /** @throws NotAllowedError if a listener is set */
  messages(given?: CallOptions): AsyncIterableIterator<Message<T>> {
    const { signal } = callOptions("messages()", given);
    if (this.#hasListener) throw this.#listenerError();
    return new MessageIterator(this.#queue, this.#diagnosed, signal);
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<Message<T>> {
    return this.messages();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>, options?: unknown): () => void {
    requireEvent(name, CONSUMER_EVENTS, options);
    const stop = this.#emitter.on(name, listener);
    this.#skips?.onListener();
    return stop;
  }

  /** Call last, so that the consumer no longer tracks the messages. */
  protected requireRedelivery(partitions: Iterable<{ readonly topic: string }>): void {
    // A parent first passes the request on to its other partitions.
    if (!this.#options.refusesRedelivery || this.#hasParent) return;
    const text = "a non-persistent topic cannot redeliver a message: use a worker or a persistent topic";
    for (const { topic } of partitions) {
      if (isNonPersistent(topic)) throw new NotSupportedError(text, { ...this.errorContext, topic });
    }
  }

  close(given?: CallOptions & { readonly drain?: boolean }): Promise<void> {
    // The client passes `drain` to everything that it closes. A consumer drains unless the client is forced to close.
    const { signal } = closeOptionsOf(given);
    const listenerStopped = this.stopListener();
    this.#closing ??= this.#close(listenerStopped);
    const closing = this.#closing;
    return untilAborted(signal, () => closing);
  }

  async #close(listenerStopped: Promise<void> | undefined): Promise<void> {
    const error = new AlreadyClosedError("the consumer is closed", this.errorContext);
    if (this.state === "failed") return this.shutDown(error).then(() => this.#closeInterceptors());
    this.#closeState = "closing";
    this.#warnings?.onStateChange({ state: "closing" });
    if (listenerStopped !== undefined) await listenerStopped;
    this.incoming.queue.close(error);
    this.#slice.stop();
    this.#emitter.emit("stateChange", { state: "closing" });
    const companionClosed = this.#companion?.close();
    await this.shutDown(error);
    if (companionClosed !== undefined) await companionClosed;
    this.#closeState = "closed";
    this.#closeInterceptors();
    this.#ended.resolve();
    this.#emitter.emit("stateChange", { state: "closed" });
    // Lets the client emit `finalStatistics` before close() resolves.
    await this.ended;
  }

  /** Closes `companion` when this consumer closes or fails. Not part of the public interfaces. */
  closeWith(companion: { close(): Promise<void> }): void {
    this.#companion = companion;
    void this.ended.then(() => companion.close());
  }

  #closeInterceptors(): void {
    if (!this.#hasParent && !this.#options.readsLeftovers) this.incoming.interception?.close();
  }

  /** Starts the next statistics interval. */
  restartStatistics(): void {
    this.#recorder.restart();
  }

  /** Starts the `messageListener`, if any. Call once, after any initial seek. */
  startListener(this: BaseConsumer<T> & Consumer<T>): void {
    const { messageListener } = this.#options;
    if (messageListener === undefined || this.#listener !== undefined) return;
    const taker = takerOf(messageListener);
    const loop =
      taker ??
      new ListenerLoop(
        this.incoming,
        this.#slice,
        messageListener,
        this,
        this.#emitter,
        this.#options,
        this.#context.logger,
      );
    this.#listener = loop;
    loop.start(this.incoming as Incoming<unknown>, this);
  }

  /**
   * Stops the listener and waits for its running calls, except the caller. The first call sets the time limit. Every
   * `close()` must call this, or a listener that closes a closing consumer would wait for itself.
   */
  stopListener(timeoutMs?: number): Promise<void> | undefined {
    const { forceClose, operationTimeoutMs } = this.#context;
    const idle = this.#listener?.stop(forceClose?.aborted === true ? 0 : (timeoutMs ?? operationTimeoutMs));
    if (idle !== undefined) this.#listenerStopped ??= waitBeforeClose(idle, this.#context, timeoutMs);
    return this.#listenerStopped;
  }

  /** Reports a change of {@link openState}, unless the consumer is closing. */
  protected reportState(change: ConsumerEvents["stateChange"]): void {
    if (this.#closeState !== undefined) return;
    this.#warnings?.onStateChange(change);
    if (change.state === "failed") {
      this.#failure = change.error;
      this.#ended.resolve();
      if (this.#listener instanceof ListenerLoop && !this.#emitter.hasListeners("stateChange")) {
        this.reportLoss(`the listener on ${this.topic} gets no more messages`, change.error);
      }
    }
    this.#emitter.emit("stateChange", change);
  }

  /** Prints a failure that neither a call nor an event can report. */
  protected reportLoss(what: string, error: unknown): void {
    operatorLogOf(this.#context.logger).failure("failed subscription", "PULSEWIRE_CONSUMER_FAILED", what, error);
  }

  protected get emitter(): TypedEmitter<ConsumerEvents> {
    return this.#emitter;
  }

  protected get recorder(): ConsumerStatisticsRecorder {
    return this.#recorder;
  }

  protected get errorContext(): PulsarErrorContext {
    return { topic: this.topic, consumerName: this.name };
  }

  /** The messages to deliver, after any interceptors. */
  get #queue(): MessageQueue<Message<T>> {
    if (this.#intercepted === undefined) {
      const queue = new YieldingQueue(this.incoming.queue, this.#slice);
      this.#intercepted = this.incoming.interception?.around(queue) ?? queue;
    }
    return this.#intercepted;
  }

  get #diagnosed(): DiagnosedConsumer {
    const { topic, subscription, consumerName, subscriptionMode } = this.#options;
    return { topic, subscription, consumerName, subscriptionMode, serviceUrl: () => this.serviceUrl };
  }

  get #hasListener(): boolean {
    return this.#options.messageListener !== undefined;
  }

  #take({ timeoutMs, signal }: ReceiveOptions): Promise<Message<T>> {
    return this.#queue.take({ timeoutMs, signal, onTimeout: this.#createTimeoutError });
  }

  #takeBatch({ timeoutMs, signal }: ReceiveOptions): Promise<Message<T>[]> {
    const { incoming } = this;
    this.#batches ??= new BatchReceiver(incoming, this.#slice, this.#options.batchReceivePolicy, this.#context.clock);
    return refusalOf(incoming.queue, signal) ?? ignoreRejection(this.#batches.receive(signal, timeoutMs));
  }

  #listenerError(): NotAllowedError {
    return new NotAllowedError("cannot receive from a consumer that has a messageListener", this.errorContext);
  }
}
