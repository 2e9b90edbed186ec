import type { CryptoKeyReader } from "../../crypto/crypto-key-reader.ts";
import type { ConsumerCryptoFailureAction } from "../../crypto/entry-decryption.ts";
import type { Schema } from "../../schema/schema.ts";
import type { DeadLetterPolicy } from "../dead-letter/dead-letter-policy.ts";
import type { ConsumerInterceptor } from "../interception/consumer-interceptor.ts";
import type { BatchReceivePolicy } from "../receiving/batch-receive-policy.ts";
import type { MessageListener } from "../receiving/message-listener.ts";
import type { RedeliveryBackoff } from "../redelivery/redelivery-backoff.ts";
import type { KeySharedPolicy } from "../subscription/key-shared-policy.ts";
import type { MessageLimits } from "./message-limits.ts";
import type { RegexSubscriptionMode } from "./topic-selection.ts";

/** How the consumers of a subscription share its messages. */
export type SubscriptionType = "Exclusive" | "Shared" | "Failover" | "Key_Shared";

/** Where a subscription that does not exist yet starts. */
export type SubscriptionInitialPosition = "Latest" | "Earliest";

/** Whether a subscription outlives its consumers. */
export type SubscriptionMode = "Durable" | "NonDurable";

/** Options of `client.subscribe`: of one topic, of several, or of all that match a pattern. */
export type ConsumerOptions<T = Uint8Array> =
  | TopicConsumerOptions<T>
  | MultiTopicsConsumerOptions<T>
  | PatternConsumerOptions<T>;

/** Options of a consumer of one topic, partitioned or not. */
export interface TopicConsumerOptions<T = Uint8Array> extends ConsumerSettings<T> {
  /** Topic to consume from, e.g. `orders` or `persistent://tenant/namespace/orders`. */
  readonly topic: string;
  readonly topics?: undefined;
  readonly topicsPattern?: undefined;
  readonly regexSubscriptionMode?: undefined;
  readonly patternAutoDiscoveryPeriodMs?: undefined;
}

/** Options of a consumer of several topics. */
export interface MultiTopicsConsumerOptions<T = Uint8Array> extends ConsumerSettings<T> {
  /**
   * Topics to consume from, at least one and each once: partitioned or not, persistent or not, of any namespace. Each has
   * a subscription of that name; when one cannot be had, none is kept.
   */
  readonly topics: readonly string[];
  readonly topic?: undefined;
  readonly topicsPattern?: undefined;
  readonly regexSubscriptionMode?: undefined;
  readonly patternAutoDiscoveryPeriodMs?: undefined;
}

/** Options of a consumer of all topics of a namespace that match a pattern, whenever they are made. */
export interface PatternConsumerOptions<T = Uint8Array> extends ConsumerSettings<T> {
  /**
   * What the names of the topics look like: `[domain://]tenant/namespace/topic`, or only `topic` for those of
   * `public/default`. Tenant and namespace stand for themselves, the topic is a regular expression, and the whole name
   * must match; of a partition that of its topic. A text is a JavaScript regular expression too. Its flags i, s, u and v
   * are kept, others are refused.
   *
   * This client decides what matches. It also has the broker list and watch no other topics (PIP-145) where the pattern
   * means the same there: without flags, look-around, back references, named groups and anchors inside, and with no more
   * than 50 characters (the broker's `subscriptionPatternMaxLength`). Else it looks through all topics of the namespace,
   * every `patternAutoDiscoveryPeriodMs`.
   *
   * A topic created after `subscribe()` is read from its first message, regardless of `subscriptionInitialPosition`. A deleted
   * topic is dropped and not created again.
   */
  readonly topicsPattern: RegExp | string;
  /**
   * Which of them: `PersistentOnly`, `NonPersistentOnly` (those that are in use at the moment), or `AllTopics`. Default
   * `PersistentOnly`, for a pattern that begins with `non-persistent://` `NonPersistentOnly`.
   */
  readonly regexSubscriptionMode?: RegexSubscriptionMode | undefined;
  /**
   * Milliseconds between two looks for topics that came or went. Default 60 000, at least 1000. Persistent ones are
   * noticed at once where the broker tells of them.
   */
  readonly patternAutoDiscoveryPeriodMs?: number | undefined;
  readonly topic?: undefined;
  readonly topics?: undefined;
}

/** Options of every consumer. Names and defaults are those of the Java client unless said otherwise. */
export interface ConsumerSettings<T = Uint8Array> extends MessageLimits {
  /** Name of the subscription; created if it does not exist. */
  readonly subscription: string;
  /** Default `Exclusive`: one consumer at a time. */
  readonly subscriptionType?: SubscriptionType | undefined;
  /** Default `Latest`. Has no effect on a subscription that exists. */
  readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
  /** Default `Durable`: the broker keeps what is not acknowledged. A `NonDurable` one ends with its last consumer. */
  readonly subscriptionMode?: SubscriptionMode | undefined;
  /** Name in the broker's statistics; five random letters by default. */
  readonly consumerName?: string | undefined;
  /**
   * Messages that are fetched ahead of the application. Default 1000. A batch may exceed it, as the broker sends whole
   * entries. With 0 nothing is fetched before somebody waits in `receive`: a slow consumer then holds one entry only. Not
   * 0 with several topics or partitions, each of which has a queue of that size.
   */
  readonly receiverQueueSize?: number | undefined;
  /**
   * Bytes of messages fetched ahead, from all partitions of a topic together, as far as it can be foreseen: it goes by the size of
   * those that came last. Default 64 MiB, at least 1.
   */
  readonly receiverQueueSizeBytes?: number | undefined;
  /**
   * Default false. Begins with one message fetched ahead, and doubles that up to `receiverQueueSize` when the application has to
   * wait: consumers that get little hold little.
   */
  readonly autoScaledReceiverQueueSizeEnabled?: boolean | undefined;
  /** Messages fetched ahead from all partitions of a topic, shared out evenly. Default 50 000, at least 1. */
  readonly maxTotalReceiverQueueSizeAcrossPartitions?: number | undefined;
  /** Default true: partitions added to the topic later are consumed too, from their first message. */
  readonly autoUpdatePartitions?: boolean | undefined;
  /** Milliseconds between two looks for them. Default 60 000, at least 1. */
  readonly autoUpdatePartitionsIntervalMs?: number | undefined;
  /** How payloads become values; raw bytes by default. */
  readonly schema?: Schema<T> | undefined;
  /**
   * Default true (Java: false): acknowledges single messages of a batch at the broker, so that the others alone come
   * again. A broker without `acknowledgmentAtBatchIndexLevelEnabled` ignores that and keeps a batch until all of it is
   * acknowledged; this client then still holds back what was acknowledged before, until it reconnects.
   */
  readonly batchIndexAckEnabled?: boolean | undefined;
  /** Milliseconds for which acknowledgements are collected before they are sent. Default 100; 0 sends each at once. */
  readonly acknowledgmentGroupTimeMs?: number | undefined;
  /** Entries whose acknowledgements are collected at most. Default 1000, at least 1. */
  readonly maxAcknowledgmentGroupSize?: number | undefined;
  /** Default false: `acknowledge` resolves at once. With true it waits for the broker's answer. */
  readonly ackReceiptEnabled?: boolean | undefined;
  /** Milliseconds after which a negatively acknowledged message comes again. Default 60 000; less than 100 count as 100. */
  readonly negativeAckRedeliveryDelayMs?: number | undefined;
  /**
   * That delay may be longer by up to 2 to the power of this many milliseconds, so that messages come again together. Default
   * 8: 256 ms; from 0 to 30. Never by more than an eighth.
   */
  readonly negativeAckPrecisionBitCnt?: number | undefined;
  /** Lets that delay grow with each delivery of a message that the broker counts (Shared, Key_Shared). Off by default. */
  readonly negativeAckRedeliveryBackoff?: RedeliveryBackoff | undefined;
  /**
   * Milliseconds after which a message that was received and neither acknowledged nor negatively acknowledged comes again,
   * as after a negative acknowledgement. Default 0: never; else at least 1000.
   */
  readonly ackTimeoutMs?: number | undefined;
  /** Milliseconds by which the ack timeout may be late. Default 1000; from 100 to `ackTimeoutMs`. */
  readonly ackTimeoutTickMs?: number | undefined;
  /** Lets the ack timeout grow with each delivery instead. Only with `ackTimeoutMs`. Off by default. */
  readonly ackTimeoutRedeliveryBackoff?: RedeliveryBackoff | undefined;
  /** Sends messages that were delivered too often to another topic. Off by default: they come again without end. */
  readonly deadLetterPolicy?: DeadLetterPolicy | undefined;
  /**
   * Default false. Consumes the retry letter topic along with the topic, for `reconsumeLater`. Without a
   * `deadLetterPolicy` messages are retried 16 times.
   */
  readonly retryEnable?: boolean | undefined;
  /** Gets every message, in place of `receive()` and the like, which are refused then. */
  readonly messageListener?: MessageListener<T> | undefined;
  /**
   * Calls of the listener that may be under way at the same time. Default 1: the order of the subscription holds. With more
   * it holds for each key of a Key_Shared subscription (the ordering key, else the key).
   */
  readonly listenerConcurrency?: number | undefined;
  /** When `batchReceive()` has enough. */
  readonly batchReceivePolicy?: BatchReceivePolicy | undefined;
  /** See every message on its way in and what becomes of it. Default none. */
  readonly interceptors?: readonly ConsumerInterceptor<T>[] | undefined;
  /** Default false. True makes the consumer as after `pause()`. */
  readonly startPaused?: boolean | undefined;
  /** Shown in the broker's statistics of the consumer. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Stored with the subscription when it is created. */
  readonly subscriptionProperties?: Readonly<Record<string, string>> | undefined;
  /** Default 0, the highest. Shared: lower ones get messages when the others have no permits. Failover: who is active. */
  readonly priorityLevel?: number | undefined;
  /** Default false. Reads the compacted topic: the last message of each key. Exclusive and Failover only. */
  readonly readCompacted?: boolean | undefined;
  /** Default false. Keeps the subscription's position in step between clusters. */
  readonly replicateSubscriptionState?: boolean | undefined;
  /** Default false: `seek` to a message id goes on after that message. With true the message itself comes again. */
  readonly startMessageIdInclusive?: boolean | undefined;
  /** How a Key_Shared subscription spreads its keys. The broker's ranges by default. */
  readonly keySharedPolicy?: KeySharedPolicy | undefined;
  /** Where the private keys are that encrypted messages are read with. Without it there are none. */
  readonly cryptoKeyReader?: CryptoKeyReader | undefined;
  /**
   * What becomes of a message that cannot be decrypted. Default "FAIL": it is not handed out and stays on the subscription; it
   * comes again after the ack timeout, a `redeliverUnacknowledgedMessages()` or a reconnect. "DISCARD" acknowledges it and
   * drops it. "CONSUME" hands it out as it is, a batch as one message, with what it takes to decrypt it in its
   * `encryptionContext`. The event `unreadableMessage` tells of what is not handed out.
   */
  readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
  /** Default true: a topic that does not exist is created if the broker's settings allow it. Never for a pattern. */
  readonly forceTopicCreation?: boolean | undefined;
}
