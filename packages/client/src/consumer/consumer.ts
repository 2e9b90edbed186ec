import type { MessageId } from "@pulsewire/protocol";
import type { PulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { SessionStateName } from "../session/session-types.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { Transaction } from "../transaction/transaction.ts";
import type { Listener } from "../util/typed-emitter.ts";
import type { BrokerConsumerStats } from "./broker-consumer-stats.ts";

/** Whether a consumer is attached to a broker, on its way there, or done. */
export type ConsumerState = SessionStateName;

/** A change of a consumer's state. */
export interface ConsumerStateChange {
  readonly state: ConsumerState;
  /** Why, for `reconnecting` and `failed`. */
  readonly error?: PulsarError | undefined;
}

/** A message, a batch or a chunk that could not be read, and is not handed out. */
export interface UnreadableMessage {
  readonly messageId: MessageId;
  /** ChecksumError, CryptoError or InvalidMessageError. */
  readonly error: PulsarError;
  /** True when it has been acknowledged as damaged; false when it stays on the subscription. */
  readonly isAcknowledged: boolean;
}

/** Chunks of a message that will not be completed. */
export interface ChunksDiscarded {
  readonly messageIds: readonly MessageId[];
  readonly reason: string;
  /** True when they have been acknowledged, so that the message is lost; false when they will come again. */
  readonly isAcknowledged: boolean;
}

/** Events of a consumer. */
export interface ConsumerEvents {
  readonly stateChange: ConsumerStateChange;
  /** Failover: whether this consumer is the one that gets the messages. */
  readonly activeConsumerChange: { readonly isActive: boolean };
  /** The topic is terminated and everything in it was delivered and acknowledged. */
  readonly endOfTopic: { readonly topic: string };
  readonly unreadableMessage: UnreadableMessage;
  /** The `messageListener` threw, or rejected. */
  readonly listenerError: { readonly messageId: MessageId; readonly topic: string; readonly error: unknown };
  readonly chunksDiscarded: ChunksDiscarded;
  /** A topic is consumed from now on: it was added, or a pattern found it. Also one of a pattern that had failed. */
  readonly topicAdded: { readonly topic: string };
  /** A topic is not consumed any more: it was removed, or a pattern found it deleted. */
  readonly topicRemoved: { readonly topic: string };
  /**
   * One of several topics cannot be consumed any more; the others go on. A topic of a pattern is tried again with each
   * `patternAutoDiscoveryPeriodMs`. The consumer itself fails with its last topic, unless a pattern may find others.
   */
  readonly topicFailed: { readonly topic: string; readonly error: PulsarError };
}

/** How one receive waits. */
export interface ReceiveOptions {
  /** Milliseconds; then TimeoutError. 0 takes what is there already. For ever without it. */
  readonly timeoutMs?: number | undefined;
  /** Gives up when aborted, with the signal's reason. No message is lost by that. */
  readonly signal?: AbortSignal | undefined;
}

/** How one acknowledgement is made. */
export interface AcknowledgeOptions {
  /**
   * Acknowledges in a transaction: the messages are gone for good once that is committed, and come again when it is aborted.
   * Until then no consumer gets them.
   */
  readonly transaction?: Transaction | undefined;
}

/** How messages are asked for again. */
export interface NegativeAcknowledgeOptions {
  /** Milliseconds until they are, at least 100, in place of `negativeAckRedeliveryDelayMs` and its back-off. */
  readonly delayMs?: number | undefined;
}

/** What the copy of a message in the retry or dead letter topic carries besides. */
export interface ReconsumeLaterOptions extends CallOptions {
  /** Added to its properties, in place of those of the same name. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
}

/** How a subscription is deleted. */
export interface UnsubscribeOptions extends CallOptions {
  /** Default false. Cuts the other consumers off. */
  readonly force?: boolean | undefined;
}

/** Where a seek goes: a message, `MessageId.earliest`, `MessageId.latest`, or a publish time. */
export type SeekTarget =
  | MessageId
  | {
      /** Milliseconds since 1970: the first message published at or after that time comes next. */
      readonly timestamp: number;
    };

/**
 * Chooses where each partition goes: called once for each, with its full name (that of the topic where it has none),
 * before any of them moves. Undefined leaves that partition where it is.
 */
export type SeekFunction = (topic: string) => SeekTarget | undefined;

/** What can be acknowledged: a message, its id (also one stored earlier), or a list of either. */
export type Acknowledgeable<T> = Message<T> | MessageId | readonly (Message<T> | MessageId)[];

/**
 * Receives the messages of one subscription. It outlives its connection: after a loss it subscribes again, and everything
 * that was not acknowledged comes again.
 *
 * An async iterable: `for await (const message of consumer)` runs until the consumer is closed; leaving the loop does not
 * close it.
 */
export interface Consumer<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
  /** Full name of the topic; with several topics a name for all of them, `MultiTopicsConsumer-` and five letters. */
  readonly topic: string;
  /**
   * Full names of the topics that are consumed now, each with its state: the worst one of its partitions. `failed` for
   * one that was given up ({@link ConsumerEvents.topicFailed}).
   */
  readonly topics: ReadonlyMap<string, ConsumerState>;
  readonly subscription: string;
  readonly name: string;
  readonly state: ConsumerState;
  /** False once this consumer heard that another one of its Failover subscription gets the messages. */
  readonly isActive: boolean;
  /** Whether the topic is terminated and everything in it was delivered and acknowledged. */
  readonly hasReachedEndOfTopic: boolean;
  /** Messages that have arrived and wait to be received. */
  readonly queuedMessages: number;

  /** What was received and acknowledged, with rates: made anew by each call. */
  statistics(): ConsumerStatistics;

  /**
   * The next message. Several calls at a time are served in their order. Rejects with TimeoutError, the reason of the
   * signal, AlreadyClosedError, NotAllowedError with a `messageListener`, or the error the consumer failed with.
   */
  receive(options?: ReceiveOptions): Promise<Message<T>>;

  /**
   * Several messages: as many as come until the `batchReceivePolicy` is met, none if none came in its time. Several calls at
   * a time are served in their order. An abort ends it with what was taken; without any it rejects with the signal's
   * reason. Otherwise rejects like {@link receive}: what was taken for it comes again.
   */
  batchReceive(options?: { readonly signal?: AbortSignal | undefined }): Promise<Message<T>[]>;

  /**
   * Messages until the consumer is closed, or the signal is aborted; then the loop ends, without an error. An error that
   * the consumer failed with is thrown.
   */
  messages(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<Message<T>>;

  /**
   * Acknowledges messages one by one. Resolves at once, since acknowledgements are grouped and sent a little later; with
   * `ackReceiptEnabled` when the broker has answered. Rejects with AlreadyClosedError, InvalidMessageError for an id that
   * does not say how large its batch is, or with the broker's error.
   *
   * In a transaction it is sent at once and resolves when the broker has answered. Rejects then also with
   * TransactionConflictError, when a message is acknowledged already or another transaction is about to;
   * InvalidTransactionStatusError or TransactionNotFoundError once the transaction has ended; NotConnectedError without a
   * connection. The transaction cannot be committed then, whatever the reason.
   */
  acknowledge(messages: Acknowledgeable<T>, options?: AcknowledgeOptions): Promise<void>;

  /**
   * Acknowledges a message and everything before it in the topic, except entries that the consumer skipped as unreadable
   * and the chunks of later messages. Rejects like {@link acknowledge}, and with NotAllowedError for Shared and Key_Shared.
   */
  acknowledgeCumulative(message: Message<T> | MessageId, options?: AcknowledgeOptions): Promise<void>;

  /**
   * Asks for messages to be delivered again after `negativeAckRedeliveryDelayMs`. On Exclusive and Failover everything
   * unacknowledged then comes again, since the order must hold; on the others the named messages, with what is
   * unacknowledged of their batches. A lost connection forgets the request: then everything comes again anyway.
   * Of a message that was asked for already the first delay counts.
   *
   * @throws InvalidConfigurationError for a delay that is none, InvalidMessageError for what is no message
   */
  negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void;

  /**
   * Consumes messages later, by way of the retry letter topic: publishes them there, to be delivered after the delay, then
   * acknowledges them. A message that was retried `maxRedeliverCount` times goes to the dead letter topic instead. Rejects
   * with NotAllowedError without the option `retryEnable`, InvalidMessageError for what is no received message,
   * InvalidConfigurationError for a delay that is none, AlreadyClosedError, or with the error of the publishing; what was
   * not published is negatively acknowledged.
   *
   * @param delayMs milliseconds, 0 for at once
   */
  reconsumeLater(
    messages: Message<T> | readonly Message<T>[],
    delayMs: number,
    options?: ReconsumeLaterOptions,
  ): Promise<void>;

  /**
   * Consumes a message later, as {@link reconsumeLater}, and acknowledges it and everything before it in its topic. Rejects
   * likewise, and with NotAllowedError for Shared and Key_Shared.
   */
  reconsumeLaterCumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void>;

  /**
   * Publishes messages to the dead letter topic, however often they were delivered, then acknowledges them. Rejects with
   * NotAllowedError without a `deadLetterPolicy`, InvalidMessageError for what is no received message, AlreadyClosedError, or
   * with the error of the publishing; what was not published stays as it was.
   */
  deadLetter(messages: Message<T> | readonly Message<T>[], options?: ReconsumeLaterOptions): Promise<void>;

  /** Asks the broker for no more messages. Those that were asked for still arrive and can be received. */
  pause(): void;

  /** Asks for messages again after {@link pause}. */
  resume(): void;

  /** Has everything that this consumer received and did not acknowledge delivered again, now. */
  redeliverUnacknowledgedMessages(): void;

  /**
   * Moves the subscription, for all its consumers. What was received before and not acknowledged is forgotten; the next
   * message is the one asked for. Of several partitions or topics, a time, `MessageId.earliest` and `MessageId.latest`
   * move all, any other id the one it is of; a function chooses for each. Rejects with TimeoutError, NotConnectedError,
   * AlreadyClosedError, InvalidConfigurationError for a target that is none, InvalidMessageError for an id of no partition
   * consumed here, what the function threw, or the broker's error; the rest of the partitions have moved nevertheless.
   */
  seek(target: SeekTarget | SeekFunction, call?: CallOptions): Promise<void>;

  /**
   * Id of the last message in the topic; its entry id is -1 when there is none. Rejects with NotSupportedError where there
   * are several partitions or topics, and for a non-persistent topic, which keeps none.
   */
  getLastMessageId(call?: CallOptions): Promise<MessageId>;

  /** The last message id of each partition, with its topic; of a topic without partitions the one. */
  getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]>;

  /**
   * Asks the broker for its statistics on this consumer, such as the backlog. Returns one item per topic or partition.
   * Every consumer from `subscribe()` has it. It is optional so that existing test doubles still compile.
   */
  getBrokerConsumerStats?(call?: CallOptions): Promise<readonly BrokerConsumerStats[]>;

  /**
   * Deletes the subscription with its backlog and closes the consumer. Rejects with the broker's error, e.g. when other
   * consumers are attached; then nothing has changed, but that partitions or topics where it succeeded are not consumed
   * any more, unless a pattern finds them again.
   */
  unsubscribe(options?: UnsubscribeOptions): Promise<void>;

  /**
   * Waits for the calls of a `messageListener` that are under way (not for the one that closes it), up to the operation
   * timeout, sends the acknowledgements that are still collected, and closes. Receives that wait reject with AlreadyClosedError.
   * What was not acknowledged stays on the subscription. May be called again. An abort ends the wait, not the close.
   */
  close(call?: CallOptions): Promise<void>;

  /** Adds a listener; the returned function removes it. Listeners run after the change is complete. */
  on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>): () => void;
}
