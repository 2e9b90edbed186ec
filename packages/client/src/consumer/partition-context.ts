import { setMaxListeners } from "node:events";
import type { CommandGetLastMessageIdResponse, MessageId } from "@pulsewire/protocol";
import { type Clock, isNonPersistent, type TypedEmitter } from "@pulsewire/protocol/internal";
import { clusterIdOf } from "../connection/cluster-id.ts";
import type { Connection, RequestOptions } from "../connection/connection.ts";
import { NotConnectedError, type PulsarError, type PulsarErrorContext, TimeoutError } from "../errors.ts";
import type { Message } from "../message.ts";
import { decodesText } from "../schema/decodes-text.ts";
import { createWriterSchemas } from "../schema/writer-schemas.ts";
import { Session } from "../session/session.ts";
import type { Attachment } from "../session/session-types.ts";
import type { ConsumerTotals } from "../statistics/consumer-statistics.ts";
import { type BrokerConsumerStats, toBrokerConsumerStats } from "./broker-consumer-stats.ts";
import type { Consumer, ConsumerEvents } from "./consumer.ts";
import type { ConsumerContext } from "./consumer-context.ts";
import type { DeadLetters } from "./dead-letter/dead-letters.ts";
import { restore } from "./dead-letter/restored-message.ts";
import { isRetryPartition } from "./dead-letter/retry-topics.ts";
import type { ResolvedConsumerOptions } from "./options/resolve-consumer-options.ts";
import { EpochMark } from "./receiving/epoch-mark.ts";
import { type MessageTaker, takerOf } from "./receiving/message-taker.ts";
import { type EntrySource, ReceivedMessage } from "./receiving/received-message.ts";
import { HistoryCheck } from "./subscription/history-check.ts";
import { SubscriptionName } from "./subscription/role-prefix.ts";
import type { StartPosition } from "./subscription/start-position.ts";

export interface PartitionConsumerOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ConsumerContext;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  /** Where a non-durable subscription starts. Defaults to its initial position. */
  readonly start?: StartPosition | undefined;
  /** Starts a non-durable subscription this many seconds in the past, instead of at `start`. */
  readonly startMessageRollbackDurationSec?: number | undefined;
  /** Acknowledges each message cumulatively on delivery. Default false. */
  readonly autoAcknowledge?: boolean | undefined;
  /** Acknowledges the messages before `start` even on a non-durable subscription, so that its backlog can reach 0. */
  readonly acknowledgesSkipped?: boolean | undefined;
  /** Keeps prefetched messages at a disconnect, because the broker may delete its copies. Only for a non-durable subscription. */
  readonly keepsQueue?: boolean | undefined;
  /** Ends a compacted read at the first entry that is newer than the subscription, and continues with the originals. */
  readonly followsOriginals?: boolean | undefined;
  /** Called when a message is queued because no receive is pending. */
  readonly onAvailable?: (() => void) | undefined;
  /** The user-facing parent consumer, if any. */
  readonly owner?: Consumer<T> | undefined;
}

/** The identity, options and connection that the parts of one partition's consumer share. */
export class PartitionContext<T> {
  /** Omits the application's callbacks, which only the consumer itself calls. `CompactedLoad` changes `readCompacted`. */
  options: Omit<ResolvedConsumerOptions<T>, "messageListener" | "interceptors">;
  readonly context: ConsumerContext;
  readonly clock: Clock;
  readonly consumerId: number;
  readonly session: Session;
  readonly subscriptionName: SubscriptionName;
  readonly source: EntrySource<T>;
  readonly taker: MessageTaker | undefined;
  readonly emitter: TypedEmitter<ConsumerEvents>;
  readonly totals: ConsumerTotals;
  readonly errorContext: PulsarErrorContext;
  /** Non-persistent messages all share one id, so they are never acknowledged, redelivered or filtered by position. */
  readonly isPersistent: boolean;
  readonly isDurable: boolean;
  /** Whether messages that are skipped, such as those before a seek target, are acknowledged. */
  readonly acknowledgesSkipped: boolean;
  /** Whether each message is cumulatively acknowledged on delivery, as for a reader. */
  readonly autoAcknowledge: boolean;
  /** The current connection. Unlike the session's, it stays set while closing. */
  connection: Connection | undefined;
  /** Set if there is a dead letter policy. */
  deadLetters: Pick<DeadLetters<T>, "onUndecodable"> | undefined;
  /** Identifies the cluster that the consumer last subscribed on. */
  cluster = "0";
  /** Set if the consumer resumes from a position of its own. */
  readonly history: HistoryCheck | undefined;
  hasReachedEndOfTopic = false;
  readonly #pastEpochs: WeakSet<object> = new WeakSet();
  readonly #ended: AbortController = new AbortController();
  /** Aborted when the consumer closes or fails. */
  readonly signal: AbortSignal = this.#ended.signal;

  constructor(
    settings: PartitionConsumerOptions<T>,
    emitter: TypedEmitter<ConsumerEvents>,
    totals: ConsumerTotals,
    attachment: Attachment,
  ) {
    const { options, context, partitionIndex } = settings;
    const { topic, consumerName, schema } = options;
    this.options = options;
    this.context = context;
    this.clock = context.clock;
    this.consumerId = context.nextConsumerId();
    this.session = new Session({ ...context, kind: "consumer", topic, attachment });
    this.subscriptionName = new SubscriptionName(options, context.rolePrefix);
    this.taker = takerOf(options.messageListener);
    const isHandled = this.taker !== undefined;
    // A handler would turn every message into a dead letter. Other consumers may need only the bytes.
    const onMissingLibrary = (error: PulsarError): void => void (isHandled && this.session.fail(error));
    const writers = createWriterSchemas({ ...context, schema, topic, signal: this.signal, onMissingLibrary });
    this.source = {
      topic,
      partitionIndex,
      schema,
      writers,
      positionEpoch: { clusterEpoch: context.clusterEpoch?.() },
      copiesData: isHandled,
      decodesText: decodesText(schema),
      restore: isHandled && isRetryPartition(options) ? restore : undefined,
    };
    this.emitter = emitter;
    this.totals = totals;
    this.errorContext = { topic, subscription: options.subscription, consumerName };
    this.isPersistent = !isNonPersistent(topic);
    this.isDurable = options.subscriptionMode === "Durable";
    this.acknowledgesSkipped = this.isDurable || settings.acknowledgesSkipped === true;
    this.autoAcknowledge = settings.autoAcknowledge === true;
    if (this.isPersistent && !this.isDurable) this.history = new HistoryCheck(this);
    // Each pending request adds a listener, so a high count is not a leak.
    setMaxListeners(0, this.signal);
  }

  /** Cancels pending requests. */
  abort(error: PulsarError): void {
    this.#ended.abort(error);
  }

  /** Records the cluster of a new connection, and returns whether it is known to be another one. */
  enterCluster(connection: Connection): boolean {
    const previous = this.cluster;
    this.cluster = clusterIdOf(connection, this.context.clusterEpoch?.());
    return this.cluster !== previous;
  }

  /** Makes every message received so far stale. Call after a seek or a cluster switch. */
  startPositionEpoch(): void {
    this.#pastEpochs.add(this.source.positionEpoch);
    this.source.positionEpoch = { clusterEpoch: this.context.clusterEpoch?.() };
  }

  /** Whether this consumer received the message before a seek or cluster switch. Copies of an id are not recognised. */
  isStale(message: Message<T> | MessageId): boolean {
    if (typeof message !== "object" || message === null) return false;
    const epoch =
      ReceivedMessage.entryOf(message as Message<T>)?.positionEpoch ??
      EpochMark.get(Object("messageId" in message ? message.messageId : message));
    return epoch !== this.source.positionEpoch && epoch !== undefined && this.#pastEpochs.has(epoch);
  }

  /** Closes the consumer on the broker and subscribes again. @param isExpected skips the backoff */
  resubscribe(reason: string, isExpected = false): void {
    const { session, consumerId, errorContext } = this;
    session.connection?.request("CLOSE_CONSUMER", { consumerId }, errorContext).catch(() => {});
    session.reconnect(new NotConnectedError(reason, errorContext), { isExpected });
  }

  fetchStats(): Promise<BrokerConsumerStats> {
    const { consumerId, source } = this;
    return this.#request(async (connection, options) =>
      toBrokerConsumerStats(source.topic, await connection.request("CONSUMER_STATS", { consumerId }, options)),
    );
  }

  /** Asks for the end of the topic and the subscription's position. */
  fetchLastMessageId(): Promise<CommandGetLastMessageIdResponse> {
    const { consumerId } = this;
    return this.#request((connection, options) => connection.request("GET_LAST_MESSAGE_ID", { consumerId }, options));
  }

  /** Sends a request once the consumer is attached, and repeats it after a reconnect until the operation timeout. */
  async #request<R>(request: (connection: Connection, options: RequestOptions) => Promise<R>): Promise<R> {
    const { session, clock, signal, errorContext: context } = this;
    const { operationTimeoutMs } = this.context;
    const deadline = clock.monotonicNow() + operationTimeoutMs;
    for (;;) {
      const connection = await session.whenReady({ timeoutMs: deadline - clock.monotonicNow() });
      const timeoutMs = deadline - clock.monotonicNow();
      if (timeoutMs <= 0)
        throw new TimeoutError(`timed out after ${operationTimeoutMs} ms waiting to connect`, context);
      try {
        return await request(connection, { ...context, timeoutMs, signal });
      } catch (error) {
        if (signal.aborted || session.connection === connection || clock.monotonicNow() >= deadline) throw error;
      }
    }
  }
}
