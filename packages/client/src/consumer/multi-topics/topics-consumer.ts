import { MessageId } from "@pulsewire/protocol";
import {
  type Clock,
  fullName,
  isScalable,
  printAs,
  rejected,
  type Timer,
  topicNameOf,
  untilAborted,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { AlreadyClosedError, NotSupportedError, type PulsarError } from "../../errors.ts";
import { isOperatorFault } from "../../faults/operator-faults.ts";
import type { Message } from "../../message.ts";
import {
  type CallOptions,
  callOptions,
  optionsOrRefusal,
  Refusal,
  refusePartialPause,
  refusePartialResume,
  refuseSelection,
} from "../../options/call-options.ts";
import { nameOfAdded, refuseFamily } from "../../schema/definition-schema.ts";
import { type ConsumerStatistics, sumConsumerStatistics } from "../../statistics/consumer-statistics.ts";
import { rejectOperation } from "../../transaction/transaction-work.ts";
import { BaseConsumer } from "../base-consumer.ts";
import type { BrokerConsumerStats } from "../broker-consumer-stats.ts";
import type {
  Acknowledgeable,
  AcknowledgeOptions,
  Consumer,
  ConsumerEvents,
  ConsumerState,
  NegativeAcknowledgeOptions,
  ReconsumeLaterOptions,
  SeekArgument,
  UnsubscribeOptions,
} from "../consumer.ts";
import type { ConsumerContext } from "../consumer-context.ts";
import { describeRefusal } from "../consumer-problems.ts";
import { ConsumerInterception } from "../interceptors.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import { READER_FIELDS } from "../printed-fields.ts";
import { ignoreRejection, isAnyTrue, publicCall, settleAll } from "../promises.ts";
import type { Incoming } from "../receiving/incoming.ts";
import { takerOf } from "../receiving/message-taker.ts";
import { refusalOf } from "../receiving/yielding-queue.ts";
import type { GapProbes } from "../subscription/gap-probes.ts";
import type { PartitionCursor } from "../subscription/read-position.ts";
import { chooseSeekTarget } from "../subscription/seek.ts";
import { isList, toList } from "../to-list.ts";
import { ConsumerSet } from "./consumer-set.ts";
import { FanInQueue } from "./fan-in-queue.ts";
import type { MultiTopicsConsumer, RemoveTopicOptions } from "./multi-topics-consumer.ts";
import { consumerFactory, isDiscovered, type PartitionFactory } from "./partition-factory.ts";
import { TopicAttachments } from "./topic-attachments.ts";

const RESTORE_INTERVAL_MS = 1000;

/** Adds and removes topics in the background. */
export interface TopicUpdates {
  start(): void;
  /** Resolves once work in progress is cancelled. Can be restarted. */
  stop(): Promise<void>;
}

/**
 * Consumes multiple topics or partitions. Each partition has its own consumer, session, queue and acknowledgements.
 * This class reads their queues round-robin and routes each acknowledgement to its partition. {@link TopicAttachments}
 * manages the set of topics.
 */
export class TopicsConsumer<T> extends BaseConsumer<T> implements MultiTopicsConsumer<T> {
  static {
    printAs(TopicsConsumer, "Consumer", ["subscription", ...READER_FIELDS]);
  }

  /** Not part of the public API. */
  readonly attachments: TopicAttachments<T>;
  readonly #set: ConsumerSet<T>;
  readonly #queue: FanInQueue<Message<T>, PartitionConsumer<T>>;
  readonly #incoming: Incoming<T>;
  readonly #options: ResolvedConsumerOptions<T>;
  readonly #clock: Clock;
  /** Only set for a worker, whose caller cannot add a failed topic again. */
  readonly #retryTopic: string | undefined;
  #restoreTimer: Timer | undefined;
  #reportTimer: Timer | undefined;
  #cannotListTopics = false;
  #updates: TopicUpdates | undefined;
  #lastState: ConsumerState = "connecting";
  #failure: PulsarError | undefined;
  /** The latest error of a retry topic or pattern that has no partition consumer to report it. */
  #attachError: unknown;
  #isOpen = false;
  readonly #onWaiting = (): void => {
    for (const partition of this.#set.all) partition.onWaiting();
  };

  constructor(
    options: ResolvedConsumerOptions<T>,
    context: ConsumerContext,
    factory: PartitionFactory<T> = consumerFactory(),
  ) {
    super(options, context);
    this.#options = options;
    this.#clock = context.clock;
    const isRetryingWorker =
      options.retryEnable && !options.readsLeftovers && takerOf(options.messageListener) !== undefined;
    const retryTopic = isRetryingWorker ? options.deadLetterPolicy?.retryLetterTopic : undefined;
    this.#retryTopic = retryTopic === undefined || isScalable(retryTopic) ? undefined : fullName(retryTopic);
    this.#queue = new FanInQueue(
      context.clock,
      options.autoScaledReceiverQueueSizeEnabled ? this.#onWaiting : undefined,
    );
    this.#incoming = {
      queue: this.#queue,
      interception: ConsumerInterception.of(options.interceptors, this, context.logger),
      partitions: () => this.#queue.active(),
      partitionOf: ({ topic }) => this.#set.get(topic),
      stopDelivery: () => {
        // This also covers a partition that is added later.
        this.pause();
        return Promise.all(this.#set.all.map((partition) => partition.stopDelivery()));
      },
    };
    this.#set = new ConsumerSet(this.#queue, this.errorContext);
    this.attachments = new TopicAttachments({
      options,
      context,
      factory,
      set: this.#set,
      owner: this,
      queue: this.#queue,
      onChange: (error) => this.#onChange(error),
      onLastFailed: (error) => this.#fail(error),
      emit: (name, event) => {
        if (name === "topicFailed") this.#onTopicFailed(event as ConsumerEvents["topicFailed"]);
        // One partition may skip an entry while another still connects.
        if (this.#isOpen || name === "unreadableMessage" || name === "chunksDiscarded") this.emitter.emit(name, event);
      },
    });
  }

  /**
   * Call once, before any other method. Releases everything if it rejects.
   *
   * @param attach subscribes to the initial topics through `attachments`
   * @param updates started once the consumer is open
   */
  async open(attach: () => Promise<void>, updates?: TopicUpdates): Promise<void> {
    try {
      await attach();
      if (this.#failure !== undefined) throw this.#failure;
    } catch (error) {
      this.#queue.close(new AlreadyClosedError("the consumer failed to subscribe", this.errorContext));
      await this.attachments.close();
      throw error;
    }
    this.#isOpen = true;
    this.attachments.start();
    this.#lastState = this.state;
    this.reportState({ state: this.#lastState });
    this.startListener();
    this.#updates = updates;
    updates?.start();
    this.#restoreRetryTopic();
    // The report waits until the application has added its listeners.
    const failures = [...this.attachments.failures.values()];
    if (failures.length > 0) this.#reportTimer = this.#clock.setTimeout(() => this.#reportFailures(failures), 0);
  }

  #reportFailures(failures: readonly ConsumerEvents["topicFailed"][]): void {
    for (const failure of failures) {
      this.#onTopicFailed(failure);
      this.emitter.emit("topicFailed", failure);
    }
  }

  get topics(): ReadonlyMap<string, ConsumerState> {
    return this.#set.states;
  }

  protected get openState(): ConsumerState {
    if (this.#failure !== undefined) return "failed";
    return this.#set.areAllReady && !this.#missesTopics && !this.#isRetryTopicLost ? "ready" : "reconnecting";
  }

  protected get openProblem(): string | undefined {
    const error = this.#attachError;
    const hasNoTopic = this.#set.isEmpty && this.#missesTopics;
    if (isOperatorFault(error) && (this.#isRetryTopicLost || hasNoTopic)) return describeRefusal(error);
    for (const { problem, topic } of this.#set.all) {
      if (problem !== undefined && !(this.#options.readsFamily && isDiscovered(this.#options, topic))) return problem;
    }
    return undefined;
  }

  /** See `Closable.partialProblem`. Not part of the public API. */
  get partialProblem(): string | undefined {
    for (const { error } of this.attachments.failures.values())
      if (isOperatorFault(error)) return describeRefusal(error);
    for (const { problem } of this.#set.all) if (problem !== undefined) return problem;
    return takerOf(this.#options.messageListener)?.partialProblem;
  }

  /** See {@link PartitionConsumer.refusal}. Not part of the public API. */
  get refusal(): PulsarError | undefined {
    return this.#set.all.find(({ refusal }) => refusal !== undefined)?.refusal;
  }

  get #isRetryTopicLost(): boolean {
    const topic = this.#retryTopic;
    return topic !== undefined && this.#set.partitionsOf(topic).length === 0;
  }

  /** Without this, a worker would keep publishing retries that it never receives. */
  #restoreRetryTopic(): void {
    const topic = this.#retryTopic;
    if (topic === undefined || !this.#isRunning || !this.#isRetryTopicLost) return;
    this.#restoreTimer ??= this.#clock.setTimeout(() => {
      const again = (error?: unknown): void => {
        this.#attachError = error;
        this.#restoreTimer = undefined;
        this.#restoreRetryTopic();
      };
      this.attachments.addTopic(topic, undefined, true).then(again, again);
    }, RESTORE_INTERVAL_MS);
  }

  /** Whether an error keeps a worker from topics of its pattern or family. The next poll retries. */
  get #missesTopics(): boolean {
    const { selection, messageListener } = this.#options;
    if (takerOf(messageListener) === undefined) return false;
    if (this.attachments.failures.size > 0) return true;
    if (selection.kind !== "pattern" || !this.#set.isEmpty) return false;
    return this.#cannotListTopics || [...this.topics.values()].includes("failed");
  }

  /** Call after each attempt to list a pattern's topics, with its error. Not part of the public API. */
  onTopicsListed(error?: unknown): void {
    this.#cannotListTopics = error !== undefined;
    this.#attachError = error ?? this.#attachError;
    this.#onChange(undefined);
  }

  /** Why no message other than a retry can arrive, if that is so. Not part of the public API. */
  get endOfInput(): "terminated" | "lost" | undefined {
    const { selection, readsFamily } = this.#options;
    // A pattern or family can get a new topic at any time.
    if (selection.kind === "pattern" || readsFamily) return undefined;
    let end: "terminated" | "lost" | undefined;
    for (const name of selection.kind === "topic" ? [selection.topic] : selection.topics) {
      const topic = fullName(name);
      const partitions = this.#set.partitionsOf(topic);
      if (this.#set.stateOf(topic) === "failed") end ??= "lost";
      else if (partitions.length > 0 && partitions.every(({ endOfInput }) => endOfInput)) end = "terminated";
      else return undefined;
    }
    return end;
  }

  get isActive(): boolean {
    return this.#set.some(({ isActive }) => isActive);
  }

  get hasReachedEndOfTopic(): boolean {
    const { all } = this.#set;
    return all.length > 0 && all.every(({ hasReachedEndOfTopic }) => hasReachedEndOfTopic);
  }

  get queuedMessages(): number {
    return this.#queue.length;
  }

  statistics(): ConsumerStatistics {
    const partitions = new Map(this.#set.all.map((consumer) => [consumer.topic, consumer.statistics()]));
    return sumConsumerStatistics(partitions, this.recorder.snapshot(0));
  }

  override restartStatistics(): void {
    super.restartStatistics();
    for (const partition of this.#set.all) partition.restartStatistics();
  }

  protected get incoming(): Incoming<T> {
    return this.#incoming;
  }

  /** Whether any partition has an unread message. Queries the brokers only if necessary. */
  hasMessageAvailable(given?: CallOptions): Promise<boolean> {
    const call = optionsOrRefusal("hasMessageAvailable()", given);
    if (call instanceof Refusal) return call.promise;
    const refusal = refusalOf(this.#queue, call.signal);
    if (refusal !== undefined) return refusal;
    if (this.#queue.length > 0) return Promise.resolve(true);
    // A disconnected partition must not delay the result when another has a message.
    return ignoreRejection(isAnyTrue(this.#set.all.map((partition) => partition.hasMessageAvailable(call))));
  }

  acknowledge(messages: Acknowledgeable<T>, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledge()", given);
    if (options instanceof Refusal) return options.promise;
    try {
      this.#requireOpen();
      if (!isList(messages)) return this.#set.ownerOf(messages).acknowledge(messages, options);
      const settled = [...this.#set.byOwner(messages)].map(([partition, own]) => partition.acknowledge(own, options));
      return ignoreRejection(settleAll(settled));
    } catch (error) {
      return ignoreRejection(rejectOperation(error, options?.transaction));
    }
  }

  acknowledgeCumulative(message: Message<T> | MessageId, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledgeCumulative()", given);
    if (options instanceof Refusal) return options.promise;
    try {
      this.#requireOpen();
      return this.#set.ownerOf(message).acknowledgeCumulative(message, options);
    } catch (error) {
      return ignoreRejection(rejectOperation(error, options?.transaction));
    }
  }

  negativeAcknowledge(messages: Acknowledgeable<T>, given?: NegativeAcknowledgeOptions): void {
    const options = callOptions("negativeAcknowledge()", given);
    // A topic can be removed while its messages are being processed. They stay on the subscription.
    const present = toList(messages).filter((message) => !this.#set.isFromRemovedConsumer(message));
    const byOwner = this.#set.byOwner(present);
    for (const [partition, own] of byOwner) partition.negativeAcknowledge(own, options);
    this.requireRedelivery(byOwner.keys());
  }

  reconsumeLater(
    messages: Message<T> | readonly Message<T>[],
    delayMs: number,
    given?: ReconsumeLaterOptions,
  ): Promise<void> {
    const options = optionsOrRefusal("reconsumeLater()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#publishEach(messages, (partition, own) => partition.reconsumeLater(own, delayMs, options));
  }

  deadLetter(messages: Message<T> | readonly Message<T>[], given?: ReconsumeLaterOptions): Promise<void> {
    const options = optionsOrRefusal("deadLetter()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#publishEach(messages, (partition, own) => partition.deadLetter(own, options));
  }

  /** Republishes each message through its partition's consumer. */
  #publishEach(
    messages: Message<T> | readonly Message<T>[],
    publish: (partition: Consumer<T>, own: readonly Message<T>[]) => Promise<void>,
  ): Promise<void> {
    try {
      this.#requireOpen();
      const settled = [...this.#set.byOwner(toList(messages))].map(([partition, own]) => publish(partition, own));
      return ignoreRejection(settleAll(settled));
    } catch (error) {
      return rejected(error);
    }
  }

  reconsumeLaterCumulative(message: Message<T>, delayMs: number, given?: ReconsumeLaterOptions): Promise<void> {
    const options = optionsOrRefusal("reconsumeLaterCumulative()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#publishEach([message], (partition) => partition.reconsumeLaterCumulative(message, delayMs, options));
  }

  pause(given?: unknown): void {
    refusePartialPause(given);
    this.attachments.pause();
  }

  resume(given?: unknown): void {
    refusePartialResume(given);
    this.attachments.resume();
  }

  redeliverUnacknowledgedMessages(messages?: unknown): void {
    refuseSelection(messages);
    for (const partition of this.#set.all) partition.redeliverUnacknowledgedMessages();
    this.requireRedelivery(this.#set.all);
  }

  seek(target: SeekArgument, given?: CallOptions): Promise<void> {
    const call = optionsOrRefusal("seek()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call?.signal, () => this.#seek(target, call));
  }

  getLastMessageId(): Promise<MessageId> {
    const message = "each partition has its own last message id: use getLastMessageIds()";
    return rejected(new NotSupportedError(message, this.errorContext));
  }

  getLastMessageIds(given?: CallOptions): Promise<readonly MessageId[]> {
    const call = optionsOrRefusal("getLastMessageIds()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call.signal, () =>
      Promise.all(this.#set.all.map((partition) => partition.getLastMessageId(call))),
    );
  }

  /** Not part of the public API. */
  get hasReadChunks(): boolean {
    return this.#set.some((partition) => partition.hasReadChunks);
  }

  /** Not part of the public API. */
  get knownPartitions(): number {
    return this.#set.size;
  }

  /** Not part of the public API. */
  getCursors(call?: CallOptions): Promise<readonly PartitionCursor[]> {
    return publicCall(call?.signal, async () =>
      (await Promise.all(this.#set.all.map((partition) => partition.getCursors()))).flat(),
    );
  }

  /** Not part of the public API. */
  async getCursorsOf(topic: string): Promise<readonly PartitionCursor[]> {
    return (await Promise.all(this.#set.partitionsOf(topic).map((partition) => partition.getCursors()))).flat();
  }

  /** Not part of the public API. */
  gapProbesOf(topic: string): GapProbes | undefined {
    return this.#set.get(topic)?.gapProbesOf();
  }

  getBrokerConsumerStats(given?: CallOptions): Promise<readonly BrokerConsumerStats[]> {
    const call = optionsOrRefusal("getBrokerConsumerStats()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call.signal, async () =>
      (await Promise.all(this.#set.all.map((partition) => partition.getBrokerConsumerStats(call)))).flat(),
    );
  }

  addTopic(topic: string | TopicDefinition<T>, given?: CallOptions): Promise<void> {
    const options = optionsOrRefusal("addTopic()", given);
    if (options instanceof Refusal) return options.promise;
    const { signal } = options;
    const { closedWith } = this.#queue;
    return closedWith === undefined
      ? ignoreRejection(
          untilAborted(signal, async () => this.attachments.addTopic(nameOfAdded(topic, this.#options.schema), signal)),
        )
      : rejected(closedWith);
  }

  removeTopic(topic: string | TopicDefinition<T>, given?: RemoveTopicOptions): Promise<void> {
    const options = optionsOrRefusal("removeTopic()", given);
    if (options instanceof Refusal) return options.promise;
    const { unsubscribe = false, signal } = options;
    const { closedWith } = this.#queue;
    return closedWith === undefined
      ? publicCall(signal, async () => {
          refuseFamily("removeTopic()", topic);
          return this.attachments.removeTopic(topicNameOf(topic), unsubscribe, signal);
        })
      : rejected(closedWith);
  }

  unsubscribe(given?: UnsubscribeOptions): Promise<void> {
    const options = optionsOrRefusal("unsubscribe()", given);
    if (options instanceof Refusal) return options.promise;
    const { force, signal } = options;
    return publicCall(signal, () => this.#unsubscribe({ force, signal }));
  }

  async #unsubscribe(options: UnsubscribeOptions): Promise<void> {
    this.#requireOpen();
    // Otherwise a topic discovered in the meantime would stay subscribed.
    await this.#updates?.stop();
    try {
      await this.attachments.unsubscribe(options);
    } catch (error) {
      if (this.#isRunning) this.#updates?.start();
      throw error;
    }
    await this.close();
  }

  protected async shutDown(): Promise<void> {
    this.#clock.clearTimeout(this.#restoreTimer);
    this.#clock.clearTimeout(this.#reportTimer);
    await Promise.all([this.#updates?.stop(), this.attachments.close()]);
  }

  async #seek(target: SeekArgument, call: CallOptions | undefined): Promise<void> {
    this.#requireOpen();
    const targetsOnePartition =
      MessageId.isMessageId(target) && !target.equals(MessageId.earliest) && !target.equals(MessageId.latest);
    const moves = (targetsOnePartition ? [this.#set.ownerOf(target)] : this.#set.all).map((partition) => ({
      partition,
      chosen: chooseSeekTarget(target, partition.topic),
    }));
    await settleAll(
      moves.map(async ({ partition, chosen }) => (chosen === undefined ? undefined : partition.seek(chosen, call))),
    );
  }

  /** False once the consumer has failed or begun to close. */
  get #isRunning(): boolean {
    const { state } = this;
    return state === "ready" || state === "reconnecting";
  }

  #requireOpen(): void {
    if (this.#queue.closedWith !== undefined) throw this.#queue.closedWith;
  }

  #onTopicFailed({ topic, error }: ConsumerEvents["topicFailed"]): void {
    this.#attachError = error;
    // If no topic is left, the consumer fails, and that is reported instead.
    const isRunning = this.#isOpen && (!this.#set.isEmpty || this.#options.selection.kind === "pattern");
    if (!isRunning || !isOperatorFault(error) || this.emitter.hasListeners("topicFailed")) return;
    this.reportLoss(`subscription "${this.subscription}" gets no messages from ${topic}`, error);
  }

  /** Called when the last topic fails. */
  #fail(error: PulsarError): void {
    if (!this.#isRunning) return;
    this.#failure = error;
    if (!this.#isOpen) return;
    this.#queue.close(error);
    this.reportState({ state: "failed", error });
    void this.shutDown();
  }

  #onChange(error: PulsarError | undefined): void {
    if (!this.#isOpen || this.#failure !== undefined) return;
    this.#restoreRetryTopic();
    const { state } = this;
    if (state === this.#lastState) return;
    this.#lastState = state;
    this.reportState(error === undefined ? { state } : { state, error });
  }
}
