import type { MessageId } from "@pulsewire/protocol";
import type { Listener } from "@pulsewire/protocol/internal";
import type { SessionStateName } from "../core/client-context.ts";
import type { PulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { Transaction } from "../transaction/transaction.ts";
import type { BrokerConsumerStats } from "./broker-consumer-stats.ts";

/** The connection state of a consumer. */
export type ConsumerState = SessionStateName;

/** Payload of a consumer's `stateChange` event. */
export interface ConsumerStateChange {
  readonly state: ConsumerState;
  /** The cause, for `reconnecting` and `failed`. */
  readonly error?: PulsarError | undefined;
}

/** A message, batch or chunk that could not be read and was not delivered. */
export interface UnreadableMessage {
  readonly messageId: MessageId;
  /** ChecksumError, CryptoError or InvalidMessageError. */
  readonly error: PulsarError;
  /** False if it remains on the subscription. Only a reader or `cryptoFailureAction: "DISCARD"` acknowledges it. */
  readonly isAcknowledged: boolean;
}

/** The discarded chunks of an incomplete message. */
export interface ChunksDiscarded {
  readonly messageIds: readonly MessageId[];
  readonly reason: string;
  /** True if the chunks were acknowledged and the message is lost, false if they stay on the subscription. */
  readonly isAcknowledged: boolean;
}

/** A non-durable subscription reconnected to a topic in which its position has no meaning. */
export interface HistoryChange {
  /** Full name of the topic or partition. */
  readonly topic: string;
  readonly subscription: string;
  /** The position in the new history, or `MessageId.earliest`. It replaces any id that you have saved for `topic`. */
  readonly resumesAfter: MessageId;
}

/** Events emitted by a consumer. */
export interface ConsumerEvents {
  readonly stateChange: ConsumerStateChange;
  /** This consumer became active or inactive on a Failover subscription. */
  readonly activeConsumerChange: { readonly isActive: boolean };
  /** The topic is terminated and all its messages have been delivered and acknowledged. */
  readonly endOfTopic: { readonly topic: string };
  /** Without a `chunksDiscarded` listener, this includes an invalid chunked message, and one that a reader must skip. */
  readonly unreadableMessage: UnreadableMessage;
  /** The `messageListener` threw or rejected. */
  readonly listenerError: { readonly messageId: MessageId; readonly topic: string; readonly error: unknown };
  readonly chunksDiscarded: ChunksDiscarded;
  /**
   * A non-durable subscription found another history, as after a cluster failover or a restored backup. It continues by
   * publish time, so some messages may repeat. Emitted for each partition, before its next message.
   */
  readonly historyChange: HistoryChange;
  /** A topic was added or matched the pattern, or a failed topic of a pattern consumer recovered. */
  readonly topicAdded: { readonly topic: string };
  /** A topic was removed, or pattern discovery found that it was deleted. */
  readonly topicRemoved: { readonly topic: string };
  /**
   * One topic failed while the others continue. A pattern consumer retries it every `patternAutoDiscoveryPeriodMs`. Any
   * other consumer fails when its last topic does.
   */
  readonly topicFailed: { readonly topic: string; readonly error: PulsarError };
}

/** Options for {@link Consumer.receive}. */
export interface ReceiveOptions {
  /**
   * Milliseconds until TimeoutError, or until `batchReceive()` resolves with what it has. 0 only takes what is already
   * queued. Default: no timeout, or that of the `batchReceivePolicy`.
   */
  readonly timeoutMs?: number | undefined;
  /** Cancels the call, which rejects with the signal's reason. No message is lost. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for acknowledging messages. */
export interface AcknowledgeOptions {
  /**
   * Acknowledges within a transaction. The messages are removed on commit and redelivered on abort. No consumer
   * receives them in the meantime.
   */
  readonly transaction?: Transaction | undefined;
}

/** Options for {@link Consumer.negativeAcknowledge}. */
export interface NegativeAcknowledgeOptions {
  /** Redelivery delay in milliseconds, at least 100. Overrides `negativeAckRedeliveryDelayMs` and the backoff. */
  readonly delayMs?: number | undefined;
}

/** Options for copying a message to the retry or dead letter topic. */
export interface ReconsumeLaterOptions extends CallOptions {
  /**
   * Properties to add to the copy. They override existing ones with the same name. As in the Java client,
   * `RECONSUMETIMES` sets the number of retries so far.
   */
  readonly properties?: Readonly<Record<string, string>> | undefined;
}

/** Options for {@link Consumer.unsubscribe}. */
export interface UnsubscribeOptions extends CallOptions {
  /** Disconnects the subscription's other consumers. Default false. */
  readonly force?: boolean | undefined;
}

/** A message id, `MessageId.earliest`, `MessageId.latest` or a publish time to seek to. */
export type SeekTarget =
  | MessageId
  | {
      /** Milliseconds since the epoch. Seeks to the first message published at or after this time. */
      readonly timestamp: number;
    };

/** A {@link SeekTarget}, either end of the topic, or a publish time as a Date or milliseconds since the epoch. */
export type SeekPosition = SeekTarget | "earliest" | "latest" | Date | number;

/**
 * A position, or a function that returns one for a partition, or undefined to skip it. The function is called once with
 * the full name of each partition or non-partitioned topic, before any seek starts.
 */
export type SeekArgument = SeekPosition | ((topic: string) => SeekPosition | undefined);

/**
 * A message, a message id (including a stored one), or a list of either.
 *
 * A serialized id includes the partition but not the topic. With several topics, restore it with `id.withTopic(topic)`.
 */
export type Acknowledgeable<T> = Message<T> | MessageId | readonly (Message<T> | MessageId)[];

/**
 * Receives messages from a subscription. It resubscribes after a lost connection, and unacknowledged messages are
 * redelivered.
 *
 * `for await (const message of consumer)` runs until the consumer is closed. Leaving the loop does not close it.
 */
export interface Consumer<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
  /** Full topic name. For multiple topics, `MultiTopicsConsumer-` followed by five random letters. */
  readonly topic: string;
  /**
   * The state of each topic by full name. A partitioned topic has the worst state of its partitions. A topic is
   * `failed` after {@link ConsumerEvents.topicFailed}.
   */
  readonly topics: ReadonlyMap<string, ConsumerState>;
  readonly subscription: string;
  readonly name: string;
  readonly state: ConsumerState;
  /** False if the broker has made another consumer of the Failover subscription active. */
  readonly isActive: boolean;
  /** Whether the topic is terminated and all its messages have been delivered and acknowledged. */
  readonly hasReachedEndOfTopic: boolean;
  /** Number of messages in the receiver queue. */
  readonly queuedMessages: number;

  /** Returns a snapshot of the receive and acknowledgement counts and rates. */
  statistics(): ConsumerStatistics;

  /**
   * Resolves with the next message. Concurrent calls are served in order. Rejects with TimeoutError, the signal's
   * reason, AlreadyClosedError, NotAllowedError if a `messageListener` is set, or the consumer's failure. A loop that
   * catches errors must exit on AlreadyClosedError, or it keeps a CPU core busy.
   */
  receive(options?: ReceiveOptions): Promise<Message<T>>;

  /**
   * Waits until the queued messages meet the `batchReceivePolicy`, and receives them together. The result is empty if
   * none arrive in time. Concurrent calls are served in order, and a concurrent {@link receive} takes precedence.
   *
   * `timeoutMs` replaces the policy's timeout for this call, and 0 only takes the messages that are already queued.
   *
   * On abort, resolves with the messages queued so far, or rejects with the signal's reason if there are none.
   * Otherwise rejects like {@link receive}.
   */
  batchReceive(options?: ReceiveOptions): Promise<Message<T>[]>;

  /** Iterates over messages. Ends normally on close or abort, and throws if the consumer fails. */
  messages(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<Message<T>>;

  /**
   * Acknowledges messages individually. Resolves immediately, because acknowledgements are grouped and sent later. With
   * `ackReceiptEnabled`, resolves once the broker confirms. Rejects with AlreadyClosedError, InvalidMessageError for an
   * id that lacks its batch size, the broker's error, or TimeoutError if no confirmation arrives within the group time
   * plus the operation timeout.
   *
   * In a transaction, sends immediately and resolves once the broker confirms. It can then also reject with
   * TransactionConflictError if a message is already acknowledged or held by another transaction,
   * InvalidTransactionStatusError or TransactionNotFoundError if the transaction has ended, or NotConnectedError. After
   * any rejection, the transaction cannot be committed.
   *
   * Unsent acknowledgements survive a reconnect, and one that timed out may still arrive. Once 100,000 are waiting for
   * a connection, acknowledging by id rejects with NotConnectedError.
   */
  acknowledge(messages: Acknowledgeable<T>, options?: AcknowledgeOptions): Promise<void>;

  /**
   * Acknowledges a message and everything before it in its partition. Rejects like {@link acknowledge}, and with
   * NotAllowedError for Shared and Key_Shared. On a scalable topic, it covers everything that this consumer received
   * earlier from any segment, and also works on Key_Shared. For a retry, it covers the retries that you received earlier.
   *
   * It leaves out unreadable entries and the chunks of later messages, unless you pass an id beyond the last message
   * that you received. The client acknowledges the messages after such an entry individually.
   *
   * Apache Pulsar cannot commit cumulative and individual acknowledgements in one transaction. The first time a
   * consumer needs both, this call rejects with TransactionConflictError. Abort the transaction. The next one uses only
   * individual acknowledgements.
   */
  acknowledgeCumulative(message: Message<T> | MessageId, options?: AcknowledgeOptions): Promise<void>;

  /**
   * Requests redelivery after `negativeAckRedeliveryDelayMs`. Exclusive and Failover subscriptions redeliver all
   * unacknowledged messages to preserve order. Others redeliver the given messages and the unacknowledged rest of their
   * batches. Repeating the call keeps the first delay. A disconnect cancels the request, because it redelivers
   * everything anyway.
   *
   * On a scalable topic, a stream consumer gets all unacknowledged messages of the segment again. If it shares the
   * segment, only the batch is redelivered, and later messages overtake it.
   *
   * @throws InvalidConfigurationError for an invalid delay, InvalidMessageError for an invalid message, or
   * NotSupportedError if a message is from a non-persistent topic. The other messages are still redelivered
   */
  negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void;

  /**
   * Publishes messages to the retry letter topic for delayed delivery, then acknowledges them. After
   * `maxRedeliverCount` retries, a message goes to the dead letter topic instead. Messages that fail to publish are
   * negatively acknowledged.
   *
   * Rejects with NotAllowedError without `retryEnable`, InvalidMessageError for anything but a received message,
   * InvalidConfigurationError for an invalid delay, AlreadyClosedError, or the send error.
   *
   * A retry that the broker sends early waits in the consumer until it is due. As in the Java client, this call takes no
   * transaction.
   *
   * Each waiting retry takes at least 8 KiB of `receiverQueueSizeBytes`. Past that limit, later retries wait behind
   * them. Retries arrive as they become due, so for a retry, `acknowledgeCumulative()` covers only those that you
   * received before it.
   *
   * @param delayMs delay in milliseconds, or 0 for none. A negative delay counts as 0.
   */
  reconsumeLater(
    messages: Message<T> | readonly Message<T>[],
    delayMs: number,
    options?: ReconsumeLaterOptions,
  ): Promise<void>;

  /**
   * Like {@link reconsumeLater}, but acknowledges cumulatively within the message's topic. Also rejects with
   * NotAllowedError on Shared and Key_Shared subscriptions.
   */
  reconsumeLaterCumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void>;

  /**
   * Publishes messages to the dead letter topic regardless of their redelivery count, then acknowledges them. Messages
   * that fail to publish are left untouched. Rejects with NotAllowedError without a `deadLetterPolicy`,
   * InvalidMessageError for anything but a received message, AlreadyClosedError, or the send error.
   */
  deadLetter(messages: Message<T> | readonly Message<T>[], options?: ReconsumeLaterOptions): Promise<void>;

  /** Stops requesting messages from the broker. Messages already requested can still be received. */
  pause(): void;

  /** Resumes requesting messages after {@link pause}. */
  resume(): void;

  /**
   * Requests immediate redelivery of all of this consumer's unacknowledged messages.
   *
   * @throws NotSupportedError if a topic is non-persistent. The other topics still redeliver
   */
  redeliverUnacknowledgedMessages(): void;

  /**
   * Resets the subscription to the target, for all its consumers. Acknowledging a message that was received before
   * the seek has no effect, and rejects with InvalidMessageError in a transaction.
   *
   * With multiple partitions or topics, a timestamp, `MessageId.earliest` or `MessageId.latest` applies to all, and any
   * other id to its own partition. A function chooses a target for each. If one fails, the others still move.
   *
   * Rejects with TimeoutError, NotConnectedError, AlreadyClosedError, InvalidConfigurationError for an invalid target,
   * InvalidMessageError for an id from a partition that is not consumed, or the function's or broker's error.
   *
   * So that a slow handler cannot undo the seek, negative acknowledgements of earlier messages are ignored too.
   * `reconsumeLater` and `deadLetter` publish their copy and leave the original. An id that you stored and parsed again
   * is acknowledged as usual.
   */
  seek(target: SeekArgument, call?: CallOptions): Promise<void>;

  /**
   * Returns the id of the topic's last message, with entry id -1 if the topic is empty. Rejects with NotSupportedError
   * for multiple partitions or topics, and for non-persistent topics.
   */
  getLastMessageId(call?: CallOptions): Promise<MessageId>;

  /** Returns the last message id, including its topic, of each partition or non-partitioned topic. */
  getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]>;

  /**
   * Asks the broker for its statistics on this consumer, such as the backlog. Returns one item per topic or partition.
   */
  getBrokerConsumerStats(call?: CallOptions): Promise<readonly BrokerConsumerStats[]>;

  /**
   * Deletes the subscription and its backlog, and closes the consumer. Rejects with the broker's error, e.g. if other
   * consumers are connected. The consumer then stays open, but drops any partitions or topics that were unsubscribed,
   * unless a pattern rediscovers them.
   */
  unsubscribe(options?: UnsubscribeOptions): Promise<void>;

  /**
   * Waits up to the operation timeout for running `messageListener` calls (except the caller), flushes acknowledgements
   * and closes the consumer. Pending receives reject with AlreadyClosedError. Unacknowledged messages stay on the
   * subscription. Idempotent. Aborting cancels the wait, not the close.
   */
  close(call?: CallOptions): Promise<void>;

  /** Adds a listener and returns a function that removes it. Listeners run after the change is complete. */
  on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>): () => void;
}
