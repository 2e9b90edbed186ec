import type { MessageId, MessageIdData } from "@pulsewire/protocol";
import { printAs, type Timer, untilAborted } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import { detachTimeoutMsOf } from "../core/close-timeouts.ts";
import { AlreadyClosedError, NotConnectedError, type PulsarError } from "../errors.ts";
import { isOperatorFault } from "../faults/operator-faults.ts";
import type { Message } from "../message.ts";
import { messageAcknowledged, messageNegativelyAcknowledged } from "../monitoring/channels.ts";
import {
  type CallOptions,
  callOptions,
  optionsOrRefusal,
  Refusal,
  refusePartialPause,
  refusePartialResume,
  refuseSelection,
  topicEvent,
} from "../options/call-options.ts";
import { registerConsumerSchema } from "../schema/register-schema.ts";
import { UntypedTopicFallback } from "../schema/untyped-topic.ts";
import type { AttachAttempt, Redirect } from "../session/session-types.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import { rejectOperation } from "../transaction/transaction-work.ts";
import { AckTracker } from "./acknowledgement/ack-tracker.ts";
import { Acknowledger } from "./acknowledgement/acknowledger.ts";
import { Deliveries } from "./acknowledgement/deliveries.ts";
import { createDiscard } from "./acknowledgement/discard.ts";
import { TransactionalAcks } from "./acknowledgement/transactional-acks.ts";
import { BaseConsumer } from "./base-consumer.ts";
import type { BrokerConsumerStats } from "./broker-consumer-stats.ts";
import { waitBeforeClose } from "./close-wait.ts";
import type {
  Acknowledgeable,
  AcknowledgeOptions,
  Consumer,
  ConsumerState,
  NegativeAcknowledgeOptions,
  ReconsumeLaterOptions,
  SeekArgument,
  UnsubscribeOptions,
} from "./consumer.ts";
import { describeRefusal } from "./consumer-problems.ts";
import type { DeadLetters } from "./dead-letter/dead-letters.ts";
import { ReconsumeLater, readDelay } from "./dead-letter/reconsume-later.ts";
import { publishAcknowledged } from "./diagnostics.ts";
import { ConsumerInterception } from "./interceptors.ts";
import { type PartitionConsumerOptions, PartitionContext } from "./partition-context.ts";
import { READER_FIELDS } from "./printed-fields.ts";
import { ignoreRejection, publicCall } from "./promises.ts";
import type { AsyncQueue } from "./receiving/async-queue.ts";
import type { Incoming } from "./receiving/incoming.ts";
import { permitsOfRawEntry } from "./receiving/permits.ts";
import { ReceivedMessage } from "./receiving/received-message.ts";
import { ReceiverQueue } from "./receiving/receiver-queue.ts";
import { refusalOf } from "./receiving/yielding-queue.ts";
import { ClosedTopicRecovery } from "./subscription/closed-topic-recovery.ts";
import { CompactedLoad } from "./subscription/compacted-load.ts";
import { FailoverRole } from "./subscription/failover-role.ts";
import { FirstChunkSearch } from "./subscription/first-chunk-search.ts";
import { checksGaps, GapCheck } from "./subscription/gap-check.ts";
import { GapProbes } from "./subscription/gap-probes.ts";
import type { Resumption } from "./subscription/history-check.ts";
import { LostSubscription } from "./subscription/lost-subscription.ts";
import { type PartitionCursor, ReadPosition } from "./subscription/read-position.ts";
import { Seeker } from "./subscription/seek.ts";
import { retryIfSlotTaken } from "./subscription/side-subscription.ts";
import { EARLIEST, type StartPosition } from "./subscription/start-position.ts";
import { declaredSchema, toSubscribe } from "./subscription/subscribe-command.ts";
import { Unsubscriber } from "./subscription/unsubscriber.ts";
import { toList } from "./to-list.ts";

/** A consumer that resubscribes by choice stays `ready` for this long, so that health checks do not fail. */
const RESUBSCRIBE_MS = 2000;

/**
 * Consumes one topic or partition. Messages arrive through its {@link ReceiverQueue} and are acknowledged through its
 * {@link Acknowledger}. In between, {@link Deliveries} tracks them across reconnects, seeks and close.
 */
export class PartitionConsumer<T> extends BaseConsumer<T> implements Consumer<T> {
  static {
    printAs(PartitionConsumer, "Consumer", ["subscription", ...READER_FIELDS]);
  }

  readonly #partition: PartitionContext<T>;
  readonly #interception: ConsumerInterception<T> | undefined;
  readonly #receiverQueue: ReceiverQueue<T>;
  readonly #queue: AsyncQueue<ReceivedMessage<T>>;
  readonly #incoming: Incoming<T>;
  readonly #acknowledger: Acknowledger<T>;
  readonly #transactionalAcks: TransactionalAcks<T>;
  readonly #deliveries: Deliveries<T>;
  readonly #reconsumeLater: ReconsumeLater<T>;
  readonly #position: ReadPosition<T>;
  readonly #role: FailoverRole<T>;
  readonly #seeker: Seeker<T>;
  readonly #firstChunk: FirstChunkSearch<T>;
  readonly #unsubscriber: Unsubscriber;
  readonly #lostSubscription: LostSubscription;
  readonly #closedTopic: ClosedTopicRecovery;
  readonly #untypedTopic: UntypedTopicFallback = new UntypedTopicFallback();
  #isActive = true;
  /** Cleared by a disconnect, after which the topic may have been recreated. If not, the broker reports the end again. */
  #isEndCurrent = false;
  /** Set once an unsubscribe has removed the consumer from the broker, so no CLOSE_CONSUMER is needed. */
  #isRemoved = false;
  #resubscribeTimer: Timer | undefined;
  /** Set from {@link resubscribe} until the session notices. */
  #hasReturnedMessages = false;
  /** Set while the latest attempt to subscribe again has failed for a reason that needs an operator. */
  #refusal: PulsarError | undefined;

  constructor(settings: PartitionConsumerOptions<T>) {
    const { options, context, owner } = settings;
    super(options, context, owner !== undefined);
    const partition = new PartitionContext(settings, this.emitter, this.recorder.totals, {
      attach: (connection, attempt) => this.#attach(connection, attempt),
      release: (connection) => {
        this.#closedTopic.stop();
        connection.detachConsumer(this.#partition.consumerId);
      },
      detach: (connection) => this.#detach(connection),
      onClosedByBroker: (connection, redirect) => this.#onClosedByBroker(connection, redirect),
      onReady: (connection) => this.#onReady(connection),
      onDisconnected: (error) => this.#onDisconnected(error),
      onAttemptFailed: (error) => this.#onAttemptFailed(error),
      onFailed: (error) => this.#onFailed(error),
    });
    const acks = new AckTracker(partition, (ledger, entry) => this.#deliveries.negativeAcks.delete(ledger, entry));
    const discard = createDiscard(partition, acks, (message) => this.#acknowledger.acknowledge(message));
    this.#partition = partition;
    this.#interception = ConsumerInterception.of(options.interceptors, owner ?? this, context.logger);
    this.#deliveries = new Deliveries(partition, acks, () => this.#receiverQueue, this.#interception, discard);
    partition.deadLetters = this.#deliveries.deadLetters;
    const parent = owner instanceof BaseConsumer ? owner : this;
    this.#receiverQueue = new ReceiverQueue(partition, this.#deliveries, discard, settings, parent);
    this.#queue = this.#receiverQueue.queue;
    this.#incoming = {
      queue: this.#queue,
      interception: this.#interception,
      partitions: () => [this],
      partitionOf: () => this,
      stopDelivery: () => this.stopDelivery(),
    };
    this.#acknowledger = new Acknowledger(partition, this.#deliveries);
    this.#transactionalAcks = new TransactionalAcks(partition, this.#acknowledger, this.#deliveries);
    this.#reconsumeLater = new ReconsumeLater(partition, this, this.#queue, this.#deliveries.deadLetters);
    if (checksGaps(partition)) {
      if (settings.followsOriginals)
        this.#receiverQueue.load = new CompactedLoad(partition, (after) => this.#switchRead(after));
      this.#receiverQueue.gaps = new GapCheck(partition, this.#receiverQueue, () => parent.gaps);
      this.#receiverQueue.gaps.moveTo(settings.start ?? EARLIEST);
    }
    this.#position = new ReadPosition(partition, this.#receiverQueue, settings);
    this.#role = new FailoverRole(partition, this.#deliveries, this.#receiverQueue);
    this.#seeker = new Seeker(partition, acks, this.#receiverQueue, (position) => this.#moveTo(position));
    this.#firstChunk = new FirstChunkSearch(partition, this.#seeker, discard);
    this.#firstChunk.moveTo(settings.start ?? EARLIEST);
    this.#lostSubscription = new LostSubscription(partition);
    this.#closedTopic = new ClosedTopicRecovery(partition);
    this.#unsubscriber = new Unsubscriber(partition, () => {
      this.#isRemoved = true;
      return this.close();
    });
  }

  /** Subscribes. Call once, before any other method. Rejects like Session.open. */
  async open(signal?: AbortSignal): Promise<void> {
    try {
      await this.#partition.session.open(signal);
    } catch (error) {
      this.#queue.close(new AlreadyClosedError("the consumer failed to subscribe", this.errorContext));
      this.#release();
      throw error;
    }
  }

  /** Identifies the messages that this consumer received. */
  get source(): object {
    return this.#partition.source;
  }

  get topics(): ReadonlyMap<string, ConsumerState> {
    return new Map([[this.topic, this.state]]);
  }

  protected get openState(): ConsumerState {
    const { state } = this.#partition.session;
    return state === "reconnecting" && this.#resubscribeTimer !== undefined ? "ready" : state;
  }

  protected get openProblem(): string | undefined {
    return this.#refusal === undefined ? this.#deliveries.deadLetters?.problem : describeRefusal(this.#refusal);
  }

  /** Why the latest attempt to subscribe again failed, if that needs an operator. Not part of the public API. */
  get refusal(): PulsarError | undefined {
    return this.#refusal;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  get hasReachedEndOfTopic(): boolean {
    // The broker does not know of the messages that a reader has kept from an earlier connection.
    return this.#partition.hasReachedEndOfTopic && !this.#receiverQueue.hasKeptMessages;
  }

  /** Why no new message can arrive, if that is so. Not part of the public API. */
  get endOfInput(): "terminated" | undefined {
    return this.#isEndCurrent && this.hasReachedEndOfTopic ? "terminated" : undefined;
  }

  get queuedMessages(): number {
    return this.#queue.length;
  }

  get queuedBytes(): number {
    // A subclass may hold its messages back.
    return this.queuedMessages === 0 ? 0 : this.#receiverQueue.queuedBytes;
  }

  prefetchMore(): void {
    if (this.queuedMessages > 0) this.#receiverQueue.releaseQueued();
  }

  setAside(message: Message<T>): void {
    if (ReceivedMessage.isReceived(message)) this.#deliveries.untrack(message);
  }

  handOver(message: Message<T>, onTimeout?: () => void): boolean {
    if (this.#queue.closedWith !== undefined || this.#partition.isStale(message)) return false;
    if (ReceivedMessage.isReceived(message)) this.#deliveries.track(message, onTimeout);
    return true;
  }

  skipNegativeAckDelays(): void {
    this.#deliveries.negativeAcks.redeliverDue(Number.POSITIVE_INFINITY);
  }

  keepsAcksOf(batch: MessageIdData): Promise<boolean> {
    return this.#receiverQueue.batchIndexes.keepsAcksOf(batch);
  }

  peek(): Message<T> | undefined {
    return this.#queue.peek();
  }

  get deadLetterTopic(): string | undefined {
    return this.#partition.options.deadLetterPolicy?.deadLetterTopic;
  }

  get retryTopic(): string | undefined {
    return this.#partition.options.deadLetterPolicy?.retryLetterTopic;
  }

  async storeDeadLetter(message: Message<T>, properties: Readonly<Record<string, string>>): Promise<void> {
    if (this.#queue.closedWith !== undefined) throw this.#queue.closedWith;
    await (this.#deliveries.deadLetters as DeadLetters<T>).sendNow(message, properties);
  }

  async storeRetry(message: Message<T>, failedAttempts: number): Promise<void> {
    if (this.#queue.closedWith !== undefined) throw this.#queue.closedWith;
    await (this.#deliveries.deadLetters as DeadLetters<T>).sendLater(message, 0, {}, failedAttempts);
  }

  shrinkPrefetch(size: number): boolean {
    return this.#receiverQueue.shrink(size);
  }

  resubscribe(): boolean {
    const { connection, session, consumerId } = this.#partition;
    if (connection === undefined || session.state !== "ready") return true;
    if (!this.#deliveries.negativeAcks.isEmpty) return false;
    const error = new NotConnectedError("resubscribing to return prefetched messages", this.errorContext);
    this.#stayReady(error);
    this.#deliveries.acks.flush();
    this.#onDisconnected(error);
    this.#hasReturnedMessages = true;
    const reconnect = (): void => {
      if (this.#partition.connection === undefined) session.reconnect(error, { isExpected: true });
    };
    connection.request("CLOSE_CONSUMER", { consumerId }, this.errorContext).then(reconnect, reconnect);
    return true;
  }

  #switchRead(after: MessageId | undefined): void {
    const reason = "resubscribing to change between compacted and original entries";
    this.#stayReady(new NotConnectedError(reason, this.errorContext));
    this.#position.skipOnDisconnect(after);
    this.#partition.resubscribe(reason, true);
  }

  /** Reports the next disconnect only if it lasts. */
  #stayReady(error: PulsarError): void {
    const { session, clock } = this.#partition;
    this.#resubscribeTimer = clock.setTimeout(() => {
      this.#resubscribeTimer = undefined;
      if (session.state === "reconnecting") this.reportState({ state: "reconnecting", error });
    }, RESUBSCRIBE_MS);
  }

  /** See {@link Incoming.stopDelivery}. Not part of the public API. */
  async stopDelivery(): Promise<void> {
    const { connection, clock } = this.#partition;
    // A reconnect then grants no permits.
    this.pause();
    try {
      // Apache Pulsar may answer before it writes a message that another thread has dispatched, so this asks twice.
      if (connection !== undefined) await this.#detach(connection).then(() => this.#detach(connection));
    } catch {
      // An unreachable broker delivers nothing either.
    }
    while (this.#receiverQueue.isDecoding) await new Promise<void>((resolve) => clock.setTimeout(resolve, 10));
  }

  statistics(): ConsumerStatistics {
    return this.recorder.snapshot(this.queuedMessages);
  }

  protected get incoming(): Incoming<T> {
    return this.#incoming;
  }

  protected get unreadFrom(): StartPosition {
    return this.#firstChunk.requestedStart ?? this.#position.unreadFrom;
  }

  /** Aborts when the consumer closes or fails. */
  protected get closeSignal(): AbortSignal {
    return this.#partition.signal;
  }

  /** See {@link ReadPosition.checkpoint}. */
  protected get readPosition(): StartPosition | undefined {
    return this.#firstChunk.requestedStart ?? this.#position.checkpoint;
  }

  /** Call for a sealed segment of a scalable topic, where half a chunked message would hold back the segment's children. */
  onSealed(): void {
    this.#receiverQueue.chunks.timeouts.onSealed();
  }

  protected onReachedEndOfTopic(): void {
    this.#partition.hasReachedEndOfTopic = true;
    this.#isEndCurrent = true;
    this.emitter.emit("endOfTopic", topicEvent(this.topic));
  }

  protected isStale(message: Message<T> | MessageId): boolean {
    return this.#partition.isStale(message);
  }

  protected isQueued(id: MessageId): boolean {
    let isFound = false;
    this.#queue.forEach(({ messageId }) => {
      isFound ||= messageId.equals(id);
    });
    return isFound;
  }

  tryReceive(accepts?: (message: Message<T>) => boolean): Message<T> | undefined {
    return this.#queue.tryTake(accepts);
  }

  /** Called when a receive waits on any partition, so that an auto-scaled queue can grow. */
  onWaiting(): void {
    this.#receiverQueue.onWaiting();
  }

  acknowledge(messages: Acknowledgeable<T>, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledge()", given);
    if (options instanceof Refusal) return options.promise;
    const transaction = options?.transaction;
    try {
      if (this.#queue.closedWith !== undefined) throw this.#queue.closedWith;
      const acknowledged =
        transaction === undefined
          ? this.#acknowledger.acknowledge(messages)
          : this.#transactionalAcks.acknowledge(messages, transaction);
      return this.#reportAcknowledged(messages, acknowledged, false);
    } catch (error) {
      return ignoreRejection(rejectOperation(error, transaction));
    }
  }

  acknowledgeCumulative(message: Message<T> | MessageId, given?: AcknowledgeOptions): Promise<void> {
    const options = optionsOrRefusal("acknowledgeCumulative()", given);
    if (options instanceof Refusal) return options.promise;
    const transaction = options?.transaction;
    try {
      if (this.#queue.closedWith !== undefined) throw this.#queue.closedWith;
      return this.#reportAcknowledged(message, this.#acknowledgeUpTo(message, transaction), true);
    } catch (error) {
      return ignoreRejection(rejectOperation(error, transaction));
    }
  }

  #acknowledgeUpTo(message: Message<T> | MessageId, transaction: AcknowledgeOptions["transaction"]): Promise<void> {
    const { retries } = this.#deliveries;
    if (retries === undefined || this.#partition.isStale(message)) {
      return transaction === undefined
        ? this.#acknowledger.acknowledgeCumulative(message)
        : this.#transactionalAcks.acknowledgeCumulative(message, transaction);
    }
    const { entry, batchIndex } = this.#acknowledger.locate(message);
    const received = [...retries.before(entry, batchIndex), message];
    return transaction === undefined
      ? this.#acknowledger.acknowledge(received)
      : this.#transactionalAcks.acknowledge(received, transaction);
  }

  negativeAcknowledge(messages: Acknowledgeable<T>, given?: NegativeAcknowledgeOptions): void {
    const options = callOptions("negativeAcknowledge()", given);
    const { connection, autoAcknowledge } = this.#partition;
    const delayMs = options?.delayMs === undefined ? undefined : readDelay("negativeAcknowledge", options.delayMs);
    // A reconnect redelivers everything anyway, and messages acknowledged on delivery cannot be redelivered.
    if (connection !== undefined && !autoAcknowledge) this.#acknowledger.negativeAcknowledge(messages, delayMs);
    this.#receiverQueue.memory?.recountSoon();
    if (messageNegativelyAcknowledged.hasSubscribers) {
      publishAcknowledged(messageNegativelyAcknowledged, this.#partition.options, messages, false);
    }
    if (toList(messages).length > 0) this.requireRedelivery([this]);
  }

  #reportAcknowledged(messages: Acknowledgeable<T>, acknowledged: Promise<void>, isCumulative: boolean): Promise<void> {
    this.#receiverQueue.limitCheck?.onAcknowledged(Array.isArray(messages) ? messages.length : 1);
    this.#receiverQueue.memory?.recountSoon();
    if (messageAcknowledged.hasSubscribers) {
      publishAcknowledged(messageAcknowledged, this.#partition.options, messages, isCumulative);
    }
    this.#interception?.onAcknowledged(messages, acknowledged, isCumulative);
    return acknowledged;
  }

  reconsumeLater(
    messages: Message<T> | readonly Message<T>[],
    delayMs: number,
    given?: ReconsumeLaterOptions,
  ): Promise<void> {
    const options = optionsOrRefusal("reconsumeLater()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#reconsumeLater.individual(toList(messages), delayMs, options);
  }

  reconsumeLaterCumulative(message: Message<T>, delayMs: number, given?: ReconsumeLaterOptions): Promise<void> {
    const options = optionsOrRefusal("reconsumeLaterCumulative()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#reconsumeLater.cumulative(message, delayMs, options);
  }

  deadLetter(messages: Message<T> | readonly Message<T>[], given?: ReconsumeLaterOptions): Promise<void> {
    const options = optionsOrRefusal("deadLetter()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#reconsumeLater.deadLetter(toList(messages), options);
  }

  pause(given?: unknown): void {
    refusePartialPause(given);
    this.#receiverQueue.pause();
  }

  resume(given?: unknown): void {
    refusePartialResume(given);
    this.#receiverQueue.resume();
  }

  redeliverUnacknowledgedMessages(messages?: unknown): void {
    refuseSelection(messages);
    this.#deliveries.redeliverAll();
    this.requireRedelivery([this]);
  }

  seek(target: SeekArgument, given?: CallOptions): Promise<void> {
    const call = optionsOrRefusal("seek()", given);
    if (call instanceof Refusal) return call.promise;
    const run = (): Promise<void> => this.#seeker.seek(target, call?.signal);
    return publicCall(call?.signal, () => this.#receiverQueue.load?.seek(run) ?? run());
  }

  getLastMessageId(given?: CallOptions): Promise<MessageId> {
    const call = optionsOrRefusal("getLastMessageId()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call?.signal, () => this.#position.getLastMessageId());
  }

  getLastMessageIds(given?: CallOptions): Promise<readonly MessageId[]> {
    const call = optionsOrRefusal("getLastMessageIds()", given);
    if (call instanceof Refusal) return call.promise;
    return ignoreRejection(this.getLastMessageId(call).then((id) => [id]));
  }

  /** Not part of the public API. */
  get hasReadChunks(): boolean {
    return this.#receiverQueue.hasReadChunks;
  }

  /** Not part of the public API. */
  get knownPartitions(): number {
    return 1;
  }

  /** Not part of the public API. */
  getCursors(call?: CallOptions): Promise<readonly PartitionCursor[]> {
    return publicCall(call?.signal, async () =>
      this.#partition.isPersistent ? [await this.#position.getCursor()] : [],
    );
  }

  /** Not part of the public API. */
  gapProbesOf(): GapProbes {
    return new GapProbes(this.#partition);
  }

  getBrokerConsumerStats(given?: CallOptions): Promise<readonly BrokerConsumerStats[]> {
    const call = optionsOrRefusal("getBrokerConsumerStats()", given);
    if (call instanceof Refusal) return call.promise;
    return publicCall(call?.signal, async () => [await this.#partition.fetchStats()]);
  }

  /** Whether there is an unread message. Queries the broker only if necessary. */
  hasMessageAvailable(given?: CallOptions): Promise<boolean> {
    const options = optionsOrRefusal("hasMessageAvailable()", given);
    if (options instanceof Refusal) return options.promise;
    const { signal } = options;
    const check = (): Promise<boolean> => this.#position.hasMessageAvailable();
    return refusalOf(this.#queue, signal) ?? ignoreRejection(untilAborted(signal, check));
  }

  unsubscribe(given?: UnsubscribeOptions): Promise<void> {
    const options = optionsOrRefusal("unsubscribe()", given);
    if (options instanceof Refusal) return options.promise;
    const { force, signal } = options;
    return publicCall(signal, () => this.#unsubscriber.unsubscribe(force, signal));
  }

  protected async shutDown(error: PulsarError): Promise<void> {
    this.#partition.abort(error);
    this.#deliveries.acks.startClosing();
    await this.#partition.session.close(async () => {
      if (this.#isRemoved) return false;
      const { deadLetters } = this.#deliveries;
      if (deadLetters !== undefined) await waitBeforeClose(deadLetters.close(true), this.#partition.context);
      await this.#deliveries.acks.close();
      // The broker would never answer an ACK that follows CLOSE_CONSUMER.
      this.#partition.connection = undefined;
      return true;
    });
    this.#release();
  }

  #detach(connection: Connection): Promise<unknown> {
    const { consumerId, context, isDurable } = this.#partition;
    const timeoutMs = detachTimeoutMsOf(context, isDurable);
    return connection.request("CLOSE_CONSUMER", { consumerId }, { ...this.errorContext, timeoutMs });
  }

  /** Cancels all timers and pending work. */
  #release(): void {
    this.#partition.clock.clearTimeout(this.#resubscribeTimer);
    this.#partition.connection = undefined;
    this.#receiverQueue.gaps?.onDetached(false);
    this.#receiverQueue.detach();
    this.#receiverQueue.memory?.close();
    this.#role.reset();
    this.#deliveries.invalidate("close");
  }

  /** Registers a frame handler on the connection and sends SUBSCRIBE. */
  async #attach(connection: Connection, { timeoutMs, signal, link }: AttachAttempt): Promise<void> {
    const partition = this.#partition;
    const { session, consumerId } = partition;
    const { pendingResponse } = this.#seeker;
    if (pendingResponse !== undefined) await untilAborted(signal, () => pendingResponse);
    // Checked before SUBSCRIBE, because the broker can report the end of the topic before it responds.
    if (partition.enterCluster(connection)) this.#deliveries.invalidate("clusterSwitch");
    const request = { ...partition.errorContext, timeoutMs, signal };
    const moved = await partition.history?.run(connection, request);
    if (moved !== undefined) this.#onHistoryChange(moved);
    await this.#closedTopic.restoreSubscription(connection, request);
    this.#role.reset();
    connection.attachConsumer(consumerId, {
      ...link,
      onMessage: (message, buffer, start, end) => {
        if (partition.connection !== connection) return;
        session.resetBackoff();
        this.#closedTopic.stop();
        if (this.#firstChunk.drops(message, buffer, start, end)) {
          this.#receiverQueue.onDecoded([], permitsOfRawEntry(message, buffer, start, end));
        } else this.#role.onMessage(message, buffer, start, end);
      },
      onActiveConsumerChange: (isActive) => {
        this.#isActive = isActive;
        this.#role.onChange(isActive);
        this.emitter.emit("activeConsumerChange", { isActive });
      },
      onReachedEndOfTopic: () => this.onReachedEndOfTopic(),
    });
    const startsAtEarliest = this.#lostSubscription.startsAtEarliest(connection);
    const subscribeState = { ...this.#position.subscribeState, startsAtEarliest };
    const { lookup, logger } = partition.context;
    const target = { topic: partition.options.topic, lookup, logger, signal };
    const declare = this.#untypedTopic.wrap(partition.options.schema, (info) => {
      const subscribe = toSubscribe(partition, subscribeState, connection.protocolVersion, info);
      return partition.subscriptionName.subscribe((subscription) =>
        retryIfSlotTaken(partition, signal, () =>
          connection.request("SUBSCRIBE", { ...subscribe, subscription }, request),
        ),
      );
    });
    await registerConsumerSchema(declaredSchema(partition), target, declare);
    await this.#position.onSubscribed(connection, request);
    if (this.#receiverQueue.load) await this.#receiverQueue.load.onSubscribed(connection, request);
  }

  #onAttemptFailed(error: PulsarError): void {
    this.#refusal = isOperatorFault(error) ? error : undefined;
  }

  #onReady(connection: Connection): void {
    this.#refusal = undefined;
    this.#partition.connection = connection;
    this.#lostSubscription.onReady(connection);
    this.#closedTopic.watch(connection);
    this.#receiverQueue.attach(connection.maxMessageSizeBytes);
    this.#receiverQueue.gaps?.onAttached(this.#position.start);
    if (this.#resubscribeTimer === undefined) this.reportState({ state: "ready" });
    this.#partition.clock.clearTimeout(this.#resubscribeTimer);
    this.#resubscribeTimer = undefined;
  }

  #onDisconnected(error: PulsarError): void {
    this.#isEndCurrent = false;
    this.#partition.connection = undefined;
    this.#position.onDisconnected(this.#seeker.isSeeking);
    this.#receiverQueue.gaps?.onDetached(this.#seeker.isSeeking);
    this.#receiverQueue.detach();
    if (!this.#hasReturnedMessages) this.#deliveries.invalidate("disconnect");
    this.#hasReturnedMessages = false;
    if (this.#resubscribeTimer === undefined) this.reportState({ state: "reconnecting", error });
  }

  #onFailed(error: PulsarError): void {
    this.#queue.close(error);
    this.#partition.abort(error);
    this.#release();
    this.reportState({ state: "failed", error });
  }

  #onClosedByBroker(connection: Connection, redirect: Redirect | undefined): void {
    const { session } = this.#partition;
    if (this.#unsubscriber.onClosedByBroker(connection, redirect)) return;
    // The broker has removed the consumer and would ignore further commands for it.
    const isCurrent = this.#partition.connection === connection;
    if (isCurrent) this.#partition.connection = undefined;
    const isSeek = this.#seeker.onClosedByBroker(connection);
    // The session reports no disconnect while closing, and an ACK for an unknown consumer is never answered.
    if (isCurrent) this.#deliveries.acks.onDisconnected();
    if (isSeek && redirect === undefined && session.connection === connection) {
      session.reconnect(new NotConnectedError("closed by the broker for a seek", this.errorContext), {
        isExpected: true,
      });
    } else session.closedByBroker(connection, redirect);
  }

  #onHistoryChange({ start: position, after: resumesAfter }: Resumption): void {
    const { topic, subscription } = this;
    this.#position.moveTo(position);
    this.#firstChunk.moveTo(position);
    this.#deliveries.invalidate("clusterSwitch");
    this.#receiverQueue.moveTo(position);
    this.#receiverQueue.gaps?.moveTo(position);
    this.emitter.emit("historyChange", { topic, subscription, resumesAfter });
  }

  #moveTo(position: StartPosition): void {
    this.#partition.history?.forget();
    this.#position.moveTo(position);
    this.#firstChunk.moveTo(position);
    this.#receiverQueue.gaps?.onSeek(position);
    this.#receiverQueue.skips?.forget(this.topic);
    this.#deliveries.invalidate("seek");
    // Do not filter by timestamp: the broker resolves it, possibly by its own clock.
    this.#receiverQueue.moveTo(position.kind === "time" ? EARLIEST : position);
  }
}
