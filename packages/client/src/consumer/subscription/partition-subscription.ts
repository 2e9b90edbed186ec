import { setMaxListeners } from "node:events";
import { compressionRegistry, encodeCommand, MessageId } from "@pulsewire/protocol";
import type { TypedEmitter } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import type { ClientContext } from "../../core/client-context.ts";
import { AlreadyClosedError, NotConnectedError, type PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { ConsumerTotals } from "../../monitoring/statistics/consumer-statistics.ts";
import { createWriterSchemas } from "../../schema/writer-schemas.ts";
import { EntryDecryption } from "../../security/crypto/entry-decryption.ts";
import { Session } from "../../session/session.ts";
import type { Redirect } from "../../session/session-types.ts";
import { createAckSender } from "../acknowledgement/ack-requests.ts";
import { AckTracker } from "../acknowledgement/ack-tracker.ts";
import { createDiscard } from "../acknowledgement/discard.ts";
import { type BrokerConsumerStats, toBrokerConsumerStats } from "../broker-consumer-stats.ts";
import type { ConsumerEvents, ConsumerState, SeekFunction, SeekTarget } from "../consumer.ts";
import type { ConsumerInterception } from "../interception/consumer-interception.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { LastMessage } from "../position/last-message.ts";
import { ReadPosition } from "../position/read-position.ts";
import { ResumePoint } from "../position/resume-point.ts";
import { Seeker } from "../position/seek.ts";
import type { StartPosition } from "../position/start-position.ts";
import { ChunkCollector } from "../receiver-queue/chunk-collector.ts";
import { QueueSize } from "../receiver-queue/queue-size.ts";
import type { EntrySource } from "../receiver-queue/received-entry.ts";
import { ReceiverQueue, type ReceiverQueueOptions } from "../receiver-queue/receiver-queue.ts";
import type { UnreadableEntry } from "../receiver-queue/unreadable-entry.ts";
import type { EntryPosition } from "../redelivery/negative-acks.ts";
import { Redelivery } from "../redelivery/redelivery.ts";
import { ConsumerAttachment } from "./consumer-attachment.ts";
import { type RequestTarget, requestWhenAttached } from "./consumer-request.ts";
import { isOrdered, type SubscribeState } from "./subscribe-command.ts";
import { Unsubscriber } from "./unsubscriber.ts";

export interface SubscriptionTarget<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ClientContext;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  /** Where a non-durable subscription starts. Defaults to its initial position. */
  readonly start?: StartPosition | undefined;
  /** Starts a non-durable subscription this many seconds in the past, instead of at `start`. */
  readonly startMessageRollbackDurationSec?: number | undefined;
  /** Acknowledges each message cumulatively on delivery. Default false. */
  readonly acknowledgesTaken?: boolean | undefined;
  /** Called when a message is queued because no receive is pending. */
  readonly onAvailable?: (() => void) | undefined;
}

export interface SubscriptionHost<T> {
  readonly totals: ConsumerTotals;
  readonly interception: ConsumerInterception<T> | undefined;
  readonly emitter: Pick<TypedEmitter<ConsumerEvents>, "emit">;
  /** Acknowledges a message once its dead letter is persisted. */
  readonly acknowledge: (message: Message<T>) => Promise<void>;
  /** Called for each delivered message while the diagnostics channel has subscribers. */
  readonly onObserved: ReceiverQueueOptions<T>["onObserved"];
  /** Called once the broker has deleted the subscription, so no CLOSE_CONSUMER is needed. */
  readonly onRemoved: () => Promise<void>;
  /** Called on permanent failure, after pending calls are rejected and the event is emitted. */
  readonly onFailed: () => void;
}

const EARLIEST: StartPosition = { kind: "earliest" };

/**
 * A consumer's subscription to one topic or partition. Coordinates its {@link Session}, {@link ReceiverQueue} and {@link
 * AckTracker} across disconnects, seeks and close.
 */
export class PartitionSubscription<T> {
  readonly source: EntrySource<T>;
  readonly acks: AckTracker;
  readonly chunks: ChunkCollector;
  readonly receiverQueue: ReceiverQueue<T>;
  readonly redelivery: Redelivery<T>;
  readonly position: ReadPosition;
  readonly #options: ResolvedConsumerOptions<T>;
  readonly #context: ClientContext;
  readonly #host: SubscriptionHost<T>;
  readonly #consumerId: number;
  readonly #session: Session;
  readonly #attachment: ConsumerAttachment<T>;
  readonly #target: RequestTarget;
  readonly #seeker: Seeker;
  readonly #unsubscriber: Unsubscriber;
  readonly #resumePoint: ResumePoint;
  /** Cancels pending requests when the consumer closes or fails. */
  readonly #ended: AbortController = new AbortController();
  /** The current connection. Stays set while closing. */
  #connection: Connection | undefined;
  #isActive = true;
  #hasReachedEndOfTopic = false;

  constructor(settings: SubscriptionTarget<T>, host: SubscriptionHost<T>) {
    const { options, context, partitionIndex } = settings;
    const { topic, consumerName, schema } = options;
    const { clock } = context;
    const { totals, interception } = host;
    this.#options = options;
    this.#context = context;
    this.#host = host;
    this.#consumerId = context.nextConsumerId();
    this.#resumePoint = new ResumePoint(settings.start, settings.startMessageRollbackDurationSec);
    const writers = createWriterSchemas({ ...context, schema, topic, signal: this.#ended.signal });
    this.source = { topic, partitionIndex, schema, writers, clusterEpoch: 0 };
    const connection = (): Connection | undefined => this.#connection;
    const requests = { consumerId: this.#consumerId, connection, totals, errorContext: this.#errorContext };
    // Non-persistent messages all share one id and are never redelivered.
    const isPersistent = !topic.startsWith("non-persistent://");
    const isDurable = options.subscriptionMode === "Durable";
    const sender = createAckSender(requests);
    const ordered = isOrdered(options.subscriptionType);
    this.acks = new AckTracker({ ...options, clock, isPersistent, isOrdered: ordered, sender });
    const discard = createDiscard(this.acks, sender, host.acknowledge, (reason, messageId) =>
      context.logger.debug("acknowledged by the client", { topic, messageId, reason }),
    );
    this.redelivery = new Redelivery({
      options,
      context,
      consumerId: this.#consumerId,
      acks: this.acks,
      totals,
      connection: () => (isPersistent ? this.#connection : undefined),
      receiverQueue: () => this.receiverQueue,
      acknowledge: (message) => discard("deadLetter", { message }),
      onRequested:
        interception &&
        ((entries, reason) => interception.onRedelivery(entries.map(idOfEntry(topic, partitionIndex)), reason)),
      onAll: () => this.chunks.clear(true),
      signal: this.#ended.signal,
    });
    const { negativeAcks, unacked, deadLetters } = this.redelivery;
    this.chunks = new ChunkCollector({
      ...options,
      source: this.source,
      clock,
      discard,
      negativeAcks: settings.acknowledgesTaken === true ? undefined : negativeAcks,
      fetchLastMessageId: async () => (isPersistent ? lastMessage.request().catch(() => undefined) : undefined),
      fetchBacklog: async () => (await this.brokerStats().catch(() => undefined))?.msgBacklog,
      lastDecoded: () => this.receiverQueue.lastDecoded,
      onDiscarded: (event) => {
        const { reason, isAcknowledged } = event;
        if (reason !== "restarted" && reason !== "gap") {
          context.logger.warn("dropped an incomplete chunked message", { topic, reason, isAcknowledged });
        }
        host.emitter.emit("chunksDiscarded", event);
      },
    });
    this.receiverQueue = new ReceiverQueue(
      {
        source: this.source,
        acks: this.acks,
        chunks: this.chunks,
        discard,
        maxDecompressedSizeBytes: options.maxDecompressedSizeBytes,
        compression: compressionRegistry,
        decryption: new EntryDecryption({ ...options, requestOptions: { ...context, signal: this.#ended.signal } }),
        acknowledgesSkipped: isDurable,
        isPersistent,
        acknowledgesTaken: settings.acknowledgesTaken === true,
        clock,
        queueSize: new QueueSize(options),
        flow: (permits) => this.#flow(permits),
        redeliverAll: () => this.redelivery.all(),
        onUnreadable: (entry) => this.#onUnreadable(entry),
        unacked,
        deadLetters,
        totals,
        onObserved: host.onObserved,
        onQueued: settings.onAvailable,
      },
      this.#resumePoint.start,
    );
    if (options.startPaused) this.receiverQueue.pause();
    this.#attachment = this.#createAttachment();
    this.#session = new Session({ ...context, kind: "consumer", topic, attachment: this.#attachment });
    // Each pending request adds a listener, so a high count is not a leak.
    setMaxListeners(0, this.#ended.signal);
    const target = {
      ...context,
      session: this.#session,
      consumerId: this.#consumerId,
      topic,
      consumerName,
      signal: this.#ended.signal,
    };
    this.#target = target;
    const lastMessage: LastMessage = new LastMessage({ ...target, partitionIndex });
    this.position = new ReadPosition({
      consumerId: this.#consumerId,
      receiverQueue: this.receiverQueue,
      chunks: this.chunks,
      lastMessage,
      resumePoint: this.#resumePoint,
      isDurable,
      isPersistent,
      errorContext: this.#errorContext,
    });
    this.#unsubscriber = new Unsubscriber({
      ...target,
      errorContext: this.#errorContext,
      onRemoved: host.onRemoved,
    });
    this.#seeker = new Seeker({
      ...target,
      startMessageIdInclusive: options.startMessageIdInclusive,
      prepare: () => this.acks.flush(),
      moveTo: (position) => this.#moveTo(position),
      // The cursor position is unknown, so accept whatever the broker sends.
      onSeekFailed: () => this.receiverQueue.filterFrom(EARLIEST),
    });
  }

  get state(): ConsumerState {
    return this.#session.state;
  }

  get isAttached(): boolean {
    return this.#connection !== undefined;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  get hasReachedEndOfTopic(): boolean {
    return this.#hasReachedEndOfTopic;
  }

  /** Subscribes. Call once, before any other method. Rejects like Session.open. */
  async open(signal: AbortSignal | undefined): Promise<void> {
    try {
      await this.#session.open(signal);
    } catch (error) {
      this.receiverQueue.queue.close(new AlreadyClosedError("the consumer failed to subscribe", this.#errorContext));
      this.#release();
      throw error;
    }
  }

  brokerStats(): Promise<BrokerConsumerStats> {
    const { consumerId, topic } = this.#target;
    return requestWhenAttached(this.#target, async (connection, options) =>
      toBrokerConsumerStats(topic, await connection.request("CONSUMER_STATS", { consumerId }, options)),
    );
  }

  seek(target: SeekTarget | SeekFunction): Promise<void> {
    return this.#seeker.seek(target);
  }

  /** Deletes the subscription. On a broker error, rejects and changes nothing. */
  unsubscribe(force: boolean | undefined): Promise<void> {
    return this.#unsubscriber.unsubscribe(force);
  }

  /** Flushes and detaches. Never rejects. @param isRemoved whether the broker has already removed the consumer */
  async close(isRemoved: boolean): Promise<void> {
    const error = new AlreadyClosedError("the consumer is closed", this.#errorContext);
    this.receiverQueue.queue.close(error);
    this.#ended.abort(error);
    this.#host.emitter.emit("stateChange", { state: "closing" });
    await this.#session.close(async (connection) => {
      if (isRemoved) {
        this.#attachment.unlink(connection);
        return;
      }
      await this.redelivery.deadLetters?.close(true);
      await this.acks.close();
      await this.#attachment.detach(connection);
    });
    this.#release();
  }

  /** Resolves once a failed subscription has been cleaned up. Never rejects. */
  closed(): Promise<void> {
    return this.#session.close();
  }

  get #errorContext(): { readonly topic: string; readonly consumerName: string } {
    return { topic: this.#options.topic, consumerName: this.#options.consumerName };
  }

  /** Cancels all timers and pending work. */
  #release(): void {
    this.#connection = undefined;
    this.receiverQueue.detach();
    this.redelivery.forget();
    this.chunks.clear();
    void this.redelivery.deadLetters?.close(false);
    void this.acks.close();
  }

  #createAttachment(): ConsumerAttachment<T> {
    const { emitter } = this.#host;
    return new ConsumerAttachment(this.#options, this.#consumerId, {
      subscribeState: () => this.#subscribeState(),
      onSubscribed: (connection, request) => this.position.onSubscribed(connection, request),
      onReady: (connection) => this.#onReady(connection),
      onDisconnected: (error) => this.#onDisconnected(error),
      onFailed: (error) => this.#onFailed(error),
      onMessage: (connection, message, buffer, start, end) => {
        if (this.#connection !== connection) return;
        this.#session.resetBackoff();
        this.receiverQueue.onMessage(message, buffer, start, end);
      },
      onActiveConsumerChange: (isActive) => {
        this.#isActive = isActive;
        emitter.emit("activeConsumerChange", { isActive });
      },
      onReachedEndOfTopic: () => {
        this.#hasReachedEndOfTopic = true;
        emitter.emit("endOfTopic", { topic: this.#options.topic });
      },
      onClosedByBroker: (connection, redirect) => this.#onClosedByBroker(connection, redirect),
      onConnectionClosed: (connection, error) => this.#session.connectionLost(connection, error),
    });
  }

  #subscribeState(): SubscribeState {
    return {
      consumerId: this.#consumerId,
      topic: this.#options.topic,
      start: this.#resumePoint.subscribeFrom,
      startMessageRollbackDurationSec: this.#resumePoint.rollbackSec,
      consumerEpoch: this.receiverQueue.epoch,
    };
  }

  #onReady(connection: Connection): void {
    const clusterEpoch = this.#context.clusterEpoch?.() ?? 0;
    if (clusterEpoch !== this.source.clusterEpoch) {
      this.source.clusterEpoch = clusterEpoch;
      this.acks.reset();
      this.redelivery.reset();
      this.chunks.forgetPositions();
    }
    this.#connection = connection;
    const permits = this.receiverQueue.attach(connection.maxMessageSizeBytes);
    // Flush before FLOW to reduce redelivery of acknowledged messages.
    this.acks.flush();
    if (permits > 0) this.#flow(permits);
    this.#host.emitter.emit("stateChange", { state: "ready" });
  }

  #onDisconnected(error: PulsarError): void {
    this.#connection = undefined;
    this.position.onDisconnected(this.#seeker.isSeeking);
    this.receiverQueue.detach();
    this.acks.onDisconnected();
    this.redelivery.forget();
    this.chunks.clear();
    this.source.writers?.forget();
    this.#host.emitter.emit("stateChange", { state: "reconnecting", error });
  }

  #onFailed(error: PulsarError): void {
    this.receiverQueue.queue.close(error);
    this.#ended.abort(error);
    this.#release();
    this.#host.emitter.emit("stateChange", { state: "failed", error });
    this.#host.onFailed();
  }

  #onClosedByBroker(connection: Connection, redirect: Redirect | undefined): void {
    if (this.#unsubscriber.onClosedByBroker(connection, redirect)) return;
    // The broker has removed the consumer and would ignore further commands for it.
    const isCurrent = this.#connection === connection;
    if (isCurrent) this.#connection = undefined;
    const isSeek = this.#seeker.onClosedByBroker(connection);
    // The session reports no disconnect while closing, and an ACK for an unknown consumer is never answered.
    if (isCurrent) this.acks.onDisconnected();
    if (isSeek && redirect === undefined && this.#session.connection === connection) {
      this.#session.reconnect(new NotConnectedError("closed by the broker for a seek", this.#errorContext), true);
    } else this.#session.closedByBroker(connection, redirect);
  }

  #moveTo(position: StartPosition): void {
    this.position.moveTo(position);
    this.#hasReachedEndOfTopic = false;
    this.acks.reset();
    this.redelivery.reset();
    this.chunks.clear();
    // Do not filter by timestamp: the broker resolves it, possibly by its own clock.
    this.receiverQueue.moveTo(position.kind === "time" ? EARLIEST : position);
  }

  #flow(messagePermits: number): void {
    this.#connection?.write(encodeCommand("FLOW", { consumerId: this.#consumerId, messagePermits }));
  }

  #onUnreadable({ ledger, entry, error, validationError }: UnreadableEntry): void {
    const isAcknowledged = validationError !== undefined;
    const { topic } = this.#options;
    this.#context.logger.warn("failed to read a message", { topic, error: error.message, isAcknowledged });
    const messageId = new MessageId(ledger, entry, this.source.partitionIndex);
    this.#host.emitter.emit("unreadableMessage", { messageId, error, isAcknowledged });
  }
}

function idOfEntry(topic: string, partitionIndex: number): (entry: EntryPosition) => MessageId {
  return ({ ledger, entry }) => new MessageId(ledger, entry, partitionIndex, -1, 0, undefined, topic);
}
