import type { Schema } from "../../schema/schema.ts";
import type { CryptoKeyReader } from "../../security/crypto/crypto-key-reader.ts";
import type { ConsumerCryptoFailureAction } from "../../security/crypto/entry-decryption.ts";
import type { DeadLetterPolicy } from "../dead-letter/dead-letter-policy.ts";
import type { ConsumerInterceptor } from "../interceptors.ts";
import type { BatchReceivePolicy } from "../receiving/batch-receive-policy.ts";
import type { MessageListener } from "../receiving/message-listener.ts";
import type { KeySharedPolicy } from "../subscription/key-shared-policy.ts";
import type { MessageLimits } from "./message-limits.ts";
import type { RedeliveryBackoff } from "./redelivery-backoff.ts";
import type { RegexSubscriptionMode } from "./topic-selection.ts";

/** How the consumers of a subscription share its messages. */
export type SubscriptionType = "Exclusive" | "Shared" | "Failover" | "Key_Shared";

/** Where a new subscription starts. */
export type SubscriptionInitialPosition = "Latest" | "Earliest";

/** Whether a subscription outlives its consumers. */
export type SubscriptionMode = "Durable" | "NonDurable";

/** Options for `client.subscribe`, with one topic, a list of topics or a pattern. */
export type ConsumerOptions<T = Uint8Array, Topic = string> =
  TopicConsumerOptions<T, Topic> | MultiTopicsConsumerOptions<T, Topic> | PatternConsumerOptions<T>;

/** Options for consuming one topic, partitioned or not. */
export interface TopicConsumerOptions<T = Uint8Array, Topic = string> extends ConsumerSettings<T> {
  /** Topic to consume from, e.g. `orders` or `persistent://tenant/namespace/orders`, or its definition. */
  readonly topic: Topic;
  readonly topics?: undefined;
  readonly topicsPattern?: undefined;
  readonly regexSubscriptionMode?: undefined;
  readonly patternAutoDiscoveryPeriodMs?: undefined;
}

/** Options for consuming multiple topics. */
export interface MultiTopicsConsumerOptions<T = Uint8Array, Topic = string> extends ConsumerSettings<T> {
  /**
   * One or more distinct topics from any namespace. They may be partitioned or non-persistent. All use the same
   * subscription name. If subscribing to one fails, the consumer is closed on all of them.
   */
  readonly topics: readonly Topic[];
  readonly topic?: undefined;
  readonly topicsPattern?: undefined;
  readonly regexSubscriptionMode?: undefined;
  readonly patternAutoDiscoveryPeriodMs?: undefined;
}

/** Options for consuming all current and future topics in a namespace that match a pattern. */
export interface PatternConsumerOptions<T = Uint8Array> extends ConsumerSettings<T> {
  /**
   * `[domain://]tenant/namespace/topic`, or just `topic` for `public/default`. Tenant and namespace are literal. The
   * topic is a regular expression that must match the whole name, without any partition suffix. A RegExp may have
   * the flags i, s, u and v. A string may also use Java's `\Q…\E`, `\p{Alpha}`, `\A`, `\z` and a `(?i)` at the start of
   * the topic. Java syntax that is not supported is rejected. Pulsar's system topics never match.
   *
   * The retries and dead letters of other subscriptions are left out, unless the pattern names their topics, as
   * `orders-.*-DLQ` does.
   *
   * The client does the matching. The broker also filters and watches topics (PIP-145) if the pattern has no flags,
   * lookarounds, backreferences, named groups or inner anchors, and at most 50 characters (the broker's
   * `subscriptionPatternMaxLength`). Otherwise the client lists the whole namespace every
   * `patternAutoDiscoveryPeriodMs`.
   *
   * A topic created after `subscribe()` is read from its first message, regardless of `subscriptionInitialPosition`. A
   * deleted topic is dropped and not recreated. Your own topics can match even if they start with `__`.
   *
   * A string also accepts Java's `\Z`, `\x{…}`, `\p{L}` and all POSIX names. It rejects `a*+`, `(?>…)`, other
   * `(?flags)`, `[a&&b]`, `[a[b]]`, `[[:alpha:]]`, `\h`, `\R`, `\G` and `\p{IsLatin}`.
   *
   * A copy on a retry or dead letter topic with a custom name is still delivered if skipping it could lose a message:
   * if the pattern's own subscription retains or retries it, if another client such as Java's made it, or if its policy
   * has `initialSubscriptionName: false`.
   */
  readonly topicsPattern: RegExp | string;
  /**
   * `PersistentOnly`, `NonPersistentOnly` (those currently in use) or `AllTopics`. Default `PersistentOnly`, or
   * `NonPersistentOnly` if the pattern starts with `non-persistent://`.
   */
  readonly regexSubscriptionMode?: RegexSubscriptionMode | undefined;
  /**
   * Milliseconds between polls for created and deleted topics. Default 60 000, at least 1000. Persistent topics are
   * discovered immediately if the broker supports topic list watchers.
   */
  readonly patternAutoDiscoveryPeriodMs?: number | undefined;
  readonly topic?: undefined;
  readonly topics?: undefined;
}

/** Options common to all consumers. Names and defaults match the Java client unless noted. */
export interface ConsumerSettings<T = Uint8Array> extends MessageLimits {
  /** Subscription name. The subscription is created if it does not exist. */
  readonly subscription: string;
  /** Default `Exclusive`: one consumer at a time. */
  readonly subscriptionType?: SubscriptionType | undefined;
  /**
   * Where a new subscription starts. Default `Earliest`, unlike Java, or `Latest` if it is `NonDurable`. Has no effect on
   * an existing subscription. Topics and partitions that are created after `subscribe()` start at `Earliest`.
   */
  readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
  /** Default `Durable`: the broker retains unacknowledged messages. `NonDurable` ends with its last consumer. */
  readonly subscriptionMode?: SubscriptionMode | undefined;
  /**
   * Shown in the broker's statistics. Default: five random letters.
   *
   * It must be unique among the stream consumers of a scalable topic. One that crashes, or closes while disconnected,
   * keeps its segments for 60 seconds. If it restarts under the same name, it gets them back at once.
   */
  readonly consumerName?: string | undefined;
  /**
   * Number of messages to prefetch per topic or partition. Default 1000. A batch may exceed it, because the broker
   * sends whole entries. 0 fetches only while a `receive` is pending, so a slow consumer holds at most one entry. Must
   * be at least 1 for multiple topics or partitions.
   *
   * The default grows for a fast Exclusive or Failover consumer of one partition or non-partitioned topic: it doubles
   * when the application takes a whole queue within 50 ms and has to wait for more. It stops at 8000 messages, or
   * when messages of the largest size seen would fill an eighth of `receiverQueueSizeBytes`. It does not grow on a
   * scalable topic, or with `retryEnable` or `autoScaledReceiverQueueSizeEnabled`. A size that you set never grows.
   * The default of a fast worker or NestJS handler grows to the same limits, and only while `receiverQueueSizeBytes` has
   * 4 KiB for each message. It does not grow on a Key_Shared subscription, or with `readCompacted`.
   */
  readonly receiverQueueSize?: number | undefined;
  /**
   * Approximate limit on prefetched bytes across all topics and partitions, including the retry topic. It is estimated
   * from recent message sizes. Default 64 MiB, at least 1. A busy topic gets more of it than an idle one, and each
   * partition gets at least one message. Without auto-scaling, each non-persistent topic has this limit to itself.
   *
   * Permits count messages and cannot be taken back. So up to `receiverQueueSize` messages per partition can exceed the
   * limit if they suddenly get larger. About three times the limit can arrive if many idle topics resume at once. A
   * partition asks for no more until it is within its share again.
   *
   * A topic that falls idle keeps its permits. Among many such topics, a busy one gets only an equal share, or as
   * little as a quarter of one. Raise the limit if that slows it down.
   */
  readonly receiverQueueSizeBytes?: number | undefined;
  /**
   * Starts with a queue size of 1 and doubles it, up to `receiverQueueSize`, whenever the application has to wait.
   * Halves it again, down to 32, while a queue lasts over a second. Saves memory on low-traffic consumers. Default false.
   */
  readonly autoScaledReceiverQueueSizeEnabled?: boolean | undefined;
  /** Limit on prefetched messages, split evenly across a topic's partitions. Default 50 000, at least 1. */
  readonly maxTotalReceiverQueueSizeAcrossPartitions?: number | undefined;
  /** Default true: partitions added to the topic later are consumed too, from their first message. */
  readonly autoUpdatePartitions?: boolean | undefined;
  /** Milliseconds between checks for new partitions. Default 60 000, at least 1. */
  readonly autoUpdatePartitionsIntervalMs?: number | undefined;
  /** Decodes message payloads. Default: raw bytes. */
  readonly schema?: Schema<T> | undefined;
  /**
   * Acknowledges individual messages of a batch, so that only the rest are redelivered. Default true (Java: false). A
   * broker without `acknowledgmentAtBatchIndexLevelEnabled` keeps the batch until it is fully acknowledged. The client
   * then filters out the acknowledged messages itself, until it reconnects.
   */
  readonly batchIndexAckEnabled?: boolean | undefined;
  /** Milliseconds to group acknowledgements before sending them. Default 100; 0 sends each immediately. */
  readonly acknowledgmentGroupTimeMs?: number | undefined;
  /** Maximum number of entries in an acknowledgement group. Default 1000, at least 1. */
  readonly maxAcknowledgmentGroupSize?: number | undefined;
  /** Makes `acknowledge` wait for the broker's confirmation instead of resolving immediately. Default false. */
  readonly ackReceiptEnabled?: boolean | undefined;
  /** Milliseconds until a negatively acknowledged message is redelivered. Default 60 000; raised to 100 if lower. */
  readonly negativeAckRedeliveryDelayMs?: number | undefined;
  /**
   * Groups redeliveries by extending the negative acknowledgement delay by up to 2^n ms, but never by more than an
   * eighth. Default 8 (256 ms), from 0 to 30.
   */
  readonly negativeAckPrecisionBitCnt?: number | undefined;
  /** Increases that delay with the broker's redelivery count. Requires Shared or Key_Shared. Off by default. */
  readonly negativeAckRedeliveryBackoff?: RedeliveryBackoff | undefined;
  /**
   * Milliseconds until a received message that is neither acknowledged nor negatively acknowledged is redelivered.
   * Default 0 (disabled), otherwise at least 1000. A batch is redelivered as one entry, so a negative acknowledgement
   * also cancels the running timeouts of the batch's other messages. They are redelivered after its delay instead.
   */
  readonly ackTimeoutMs?: number | undefined;
  /** Granularity of the ack timeout in milliseconds. Default 1000, from 100 to `ackTimeoutMs`. */
  readonly ackTimeoutTickMs?: number | undefined;
  /** Increases the ack timeout with each redelivery. Requires `ackTimeoutMs`, and Shared or Key_Shared. Off by default. */
  readonly ackTimeoutRedeliveryBackoff?: RedeliveryBackoff | undefined;
  /**
   * Moves messages to a dead letter topic after too many redeliveries. By default they are redelivered forever.
   *
   * A pattern consumer skips its own dead letter topics, and those named after them. Without `retryEnable`, it also
   * skips its subscription's retry topics. For `reconsumeLater` it needs a `retryLetterTopic`, and a `deadLetterTopic`
   * unless you want one per topic.
   *
   * A non-persistent topic cannot redeliver, so only `deadLetter()` and `reconsumeLater()` make its dead letters. A
   * consumer that has only such topics needs a `deadLetterTopic` or `retryEnable`.
   */
  readonly deadLetterPolicy?: DeadLetterPolicy | undefined;
  /**
   * Also subscribes to the retry letter topic, which enables `reconsumeLater`. Without a `deadLetterPolicy`, messages
   * are retried 16 times. Default false.
   */
  readonly retryEnable?: boolean | undefined;
  /**
   * Called for every message. When set, `receive()`, `batchReceive()` and iteration are not allowed.
   * The first call comes after `subscribe()` has resolved. With a backlog, the calls yield to the event loop every 20 ms.
   *
   * It must acknowledge the message. If it throws, the message is redelivered. The error goes to the `listenerError`
   * event, or else the `logger`, or else a process warning.
   *
   * Detecting a listener that calls `close()` uses `AsyncLocalStorage`, which slows down every promise in the process
   * before Node 24. `for await` does not need it.
   */
  readonly messageListener?: MessageListener<T> | undefined;
  /**
   * Maximum number of concurrent listener calls. Default 1, which preserves order. With more, a Key_Shared subscription
   * still preserves order per key (the ordering key, if set).
   */
  readonly listenerConcurrency?: number | undefined;
  /** Limits that complete a `batchReceive()`. */
  readonly batchReceivePolicy?: BatchReceivePolicy | undefined;
  /** Hooks into message delivery and acknowledgement. Default none. */
  readonly interceptors?: readonly ConsumerInterceptor<T>[] | undefined;
  /** Starts the consumer paused, until `resume()`. Default false. */
  readonly startPaused?: boolean | undefined;
  /** Shown in the broker's consumer statistics. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Stored with the subscription when it is created. */
  readonly subscriptionProperties?: Readonly<Record<string, string>> | undefined;
  /**
   * Default 0, the highest. On Shared, lower-priority consumers get messages only when higher ones have no permits. On
   * Failover, it determines the active consumer. Key_Shared refuses it.
   */
  readonly priorityLevel?: number | undefined;
  /** Default false. Reads the compacted topic: the last message of each key. Exclusive and Failover only. */
  readonly readCompacted?: boolean | undefined;
  /** Replicates the subscription's position across clusters. Default true with `geoReplication: "standby"`, else false. */
  readonly replicateSubscriptionState?: boolean | undefined;
  /**
   * Makes `seek` to a message id deliver that message instead of starting after it. Default false.
   *
   * On Shared and Key_Shared, seek to a chunked message with its own id. The id from `getLastMessageId()` names only
   * its last chunk.
   */
  readonly startMessageIdInclusive?: boolean | undefined;
  /** How a Key_Shared subscription distributes keys. By default the broker assigns the hash ranges. */
  readonly keySharedPolicy?: KeySharedPolicy | undefined;
  /** Provides the private keys for decrypting messages. Default none. */
  readonly cryptoKeyReader?: CryptoKeyReader | undefined;
  /**
   * What to do with a message that cannot be decrypted. Undelivered messages emit `unreadableMessage`.
   *
   * - "FAIL" (default) leaves it on the subscription until an ack timeout, a reconnect or
   *   `redeliverUnacknowledgedMessages()` redelivers it.
   * - "DISCARD" acknowledges and drops it.
   * - "CONSUME" delivers the ciphertext with its `encryptionContext`. A batch arrives as one message.
   */
  readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
  /** Creates a missing topic if the broker allows it. Default true. Ignored for patterns. */
  readonly forceTopicCreation?: boolean | undefined;
}
