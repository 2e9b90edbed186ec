import type { MessageId } from "@pulsewire/protocol";
import { type Listener, TypedEmitter, untilAborted } from "@pulsewire/protocol/internal";
import type { CallOptions } from "../core/call-options.ts";
import type { ClientContext } from "../core/client-context.ts";
import type { Message } from "../message.ts";
import { messageReceived } from "../monitoring/channels.ts";
import { type ConsumerStatistics, ConsumerStatisticsRecorder } from "../monitoring/statistics/consumer-statistics.ts";
import { AcknowledgementCalls } from "./acknowledgement/acknowledgement-calls.ts";
import { diagnosedConsumer } from "./acknowledgement/acknowledgement-diagnostics.ts";
import { Acknowledger } from "./acknowledgement/acknowledger.ts";
import { TransactionalAcks } from "./acknowledgement/transactional-acks.ts";
import type { BrokerConsumerStats } from "./broker-consumer-stats.ts";
import type {
  Acknowledgeable,
  AcknowledgeOptions,
  Consumer,
  ConsumerEvents,
  ConsumerState,
  NegativeAcknowledgeOptions,
  ReceiveOptions,
  ReconsumeLaterOptions,
  SeekFunction,
  SeekTarget,
  UnsubscribeOptions,
} from "./consumer.ts";
import { ReconsumeLater } from "./dead-letter/reconsume-later.ts";
import { ConsumerInterception } from "./interception/consumer-interception.ts";
import type { ReceiverQueue } from "./receiver-queue/receiver-queue.ts";
import { Receiver } from "./receiving/receiver.ts";
import { unobserved } from "./rejected.ts";
import { PartitionSubscription, type SubscriptionTarget } from "./subscription/partition-subscription.ts";

export interface PartitionConsumerOptions<T> extends SubscriptionTarget<T> {
  /** The user-facing parent consumer, if any. */
  readonly owner?: Consumer<T> | undefined;
}

/** Implements the Consumer API for one topic or partition on top of a {@link PartitionSubscription}. */
export class PartitionConsumer<T> implements Consumer<T> {
  readonly topic: string;
  readonly subscription: string;
  readonly name: string;
  readonly #context: ClientContext;
  readonly #partition: PartitionSubscription<T>;
  readonly #queue: ReceiverQueue<T>["queue"];
  readonly #emitter: TypedEmitter<ConsumerEvents>;
  readonly #receiver: Receiver<T>;
  readonly #interception: ConsumerInterception<T> | undefined;
  readonly #acknowledgements: AcknowledgementCalls<T>;
  readonly #reconsumeLater: ReconsumeLater<T>;
  readonly #statistics: ConsumerStatisticsRecorder;
  readonly #owner: Consumer<T> | undefined;
  readonly #callsListener: boolean;
  readonly #acknowledgesTaken: boolean;
  #closing: Promise<void> | undefined;

  constructor(settings: PartitionConsumerOptions<T>) {
    const { options, context } = settings;
    const { topic, consumerName } = options;
    const errorContext = { topic, consumerName };
    this.topic = topic;
    this.subscription = options.subscription;
    this.name = consumerName;
    this.#context = context;
    this.#acknowledgesTaken = settings.acknowledgesTaken === true;
    this.#owner = settings.owner;
    this.#emitter = new TypedEmitter(context.logger);
    this.#statistics = new ConsumerStatisticsRecorder(context.clock);
    const { totals } = this.#statistics;
    const interception = ConsumerInterception.of(options.interceptors, settings.owner ?? this, context.logger);
    this.#interception = interception;
    this.#partition = new PartitionSubscription(settings, {
      totals,
      interception,
      emitter: this.#emitter,
      acknowledge: (message) => acknowledger.acknowledge(message),
      onObserved: (message) => messageReceived.publish({ ...diagnosedConsumer(this), message }),
      onRemoved: () => this.#close(true),
      onFailed: () => context.onClosed(this),
    });
    const { source, acks, chunks, redelivery, receiverQueue } = this.#partition;
    const { negativeAcks, unacked, deadLetters } = redelivery;
    const { queue } = receiverQueue;
    this.#queue = queue;
    const closedWith = () => queue.closedWith;
    this.#receiver = new Receiver({
      options,
      context,
      queue,
      consumer: this,
      totals,
      onListenerError: (event) => this.#emitter.emit("listenerError", event),
      errorContext,
      interception,
    });
    // With multiple partitions, the parent consumer runs the listener.
    this.#callsListener = settings.onAvailable === undefined && this.#receiver.isListening;
    const acknowledger = new Acknowledger({
      source,
      consumerName,
      subscriptionType: options.subscriptionType,
      acks,
      chunks,
      negativeAcks,
      negativeAckRedeliveryBackoff: options.negativeAckRedeliveryBackoff,
      unacked,
      deadLetters,
    });
    const transactionalAcks = new TransactionalAcks({ ...options, acknowledger, acks, redelivery });
    this.#acknowledgements = new AcknowledgementCalls({
      consumer: this,
      acknowledger,
      transactionalAcks,
      interception,
      closedWith,
    });
    this.#reconsumeLater = new ReconsumeLater({ options, deadLetters, consumer: this, closedWith, errorContext });
  }

  /** Subscribes. Call once, before any other method. Rejects like Session.open. */
  open(signal?: AbortSignal): Promise<void> {
    return this.#partition.open(signal);
  }

  /** Starts the `messageListener`, if any. Call once, after any initial seek. */
  startListener(): void {
    if (this.#callsListener) this.#receiver.start();
  }

  /** Identifies the messages that this consumer received. */
  get source(): object {
    return this.#partition.source;
  }

  get topics(): ReadonlyMap<string, ConsumerState> {
    return new Map([[this.topic, this.state]]);
  }

  get state(): ConsumerState {
    return this.#partition.state;
  }

  get isActive(): boolean {
    return this.#partition.isActive;
  }

  get hasReachedEndOfTopic(): boolean {
    return this.#partition.hasReachedEndOfTopic;
  }

  get queuedMessages(): number {
    return this.#queue.length;
  }

  statistics(): ConsumerStatistics {
    return this.#statistics.snapshot(this.queuedMessages);
  }

  /** Starts the next statistics interval. */
  restartStatistics(): void {
    this.#statistics.restart();
  }

  receive(options?: ReceiveOptions): Promise<Message<T>> {
    return this.#receiver.receive(options);
  }

  tryReceive(): Message<T> | undefined {
    return this.#queue.tryTake();
  }

  /** Called when a receive waits on any partition, so that an auto-scaled queue can grow. */
  onWaiting(): void {
    this.#partition.receiverQueue.onWaiting();
  }

  batchReceive(options?: { readonly signal?: AbortSignal | undefined }): Promise<Message<T>[]> {
    return this.#receiver.batchReceive(options);
  }

  messages(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<Message<T>> {
    return this.#receiver.messages(options);
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<Message<T>> {
    return this.messages();
  }

  acknowledge(messages: Acknowledgeable<T>, options?: AcknowledgeOptions): Promise<void> {
    return this.#acknowledgements.acknowledge(messages, options);
  }

  acknowledgeCumulative(message: Message<T> | MessageId, options?: AcknowledgeOptions): Promise<void> {
    return this.#acknowledgements.acknowledgeCumulative(message, options);
  }

  negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void {
    // A reconnect redelivers everything anyway, and messages acknowledged on delivery cannot be redelivered.
    const isPossible = this.#partition.isAttached && !this.#acknowledgesTaken;
    this.#acknowledgements.negativeAcknowledge(messages, options, isPossible);
  }

  reconsumeLater(
    messages: Message<T> | readonly Message<T>[],
    delayMs: number,
    options?: ReconsumeLaterOptions,
  ): Promise<void> {
    const list = Array.isArray(messages) ? (messages as readonly Message<T>[]) : [messages as Message<T>];
    return this.#reconsumeLater.individual(list, delayMs, options);
  }

  reconsumeLaterCumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void> {
    return this.#reconsumeLater.cumulative(message, delayMs, options);
  }

  deadLetter(messages: Message<T> | readonly Message<T>[], options?: ReconsumeLaterOptions): Promise<void> {
    const list = Array.isArray(messages) ? (messages as readonly Message<T>[]) : [messages as Message<T>];
    return this.#reconsumeLater.deadLetter(list, options);
  }

  pause(): void {
    this.#partition.receiverQueue.pause();
  }

  resume(): void {
    this.#partition.receiverQueue.resume();
  }

  redeliverUnacknowledgedMessages(): void {
    this.#partition.redelivery.all();
  }

  seek(target: SeekTarget | SeekFunction, call?: CallOptions): Promise<void> {
    return unobserved(untilAborted(call?.signal, () => this.#partition.seek(target)));
  }

  getLastMessageId(call?: CallOptions): Promise<MessageId> {
    return unobserved(untilAborted(call?.signal, () => this.#partition.position.getLastMessageId()));
  }

  getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]> {
    return unobserved(this.getLastMessageId(call).then((id) => [id]));
  }

  getBrokerConsumerStats(call?: CallOptions): Promise<readonly BrokerConsumerStats[]> {
    return unobserved(untilAborted(call?.signal, async () => [await this.#partition.brokerStats()]));
  }

  /** Whether there is an unread message. Queries the broker only if necessary. */
  hasMessageAvailable(call?: CallOptions): Promise<boolean> {
    return unobserved(untilAborted(call?.signal, () => this.#partition.position.hasMessageAvailable()));
  }

  unsubscribe({ force, signal }: UnsubscribeOptions = {}): Promise<void> {
    return unobserved(untilAborted(signal, () => this.#partition.unsubscribe(force)));
  }

  close(call?: CallOptions): Promise<void> {
    const closing = this.#close(false);
    return untilAborted(call?.signal, () => closing);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>): () => void {
    return this.#emitter.on(name, listener);
  }

  #close(isRemoved: boolean): Promise<void> {
    if (this.state === "failed") return this.#partition.closed();
    this.#closing ??= this.#end(isRemoved);
    return this.#closing;
  }

  /** Never rejects. */
  async #end(isRemoved: boolean): Promise<void> {
    if (this.#callsListener) await this.#receiver.stop();
    await this.#partition.close(isRemoved);
    if (this.#owner === undefined) this.#interception?.close();
    this.#emitter.emit("stateChange", { state: "closed" });
    this.#context.onClosed(this);
  }
}
