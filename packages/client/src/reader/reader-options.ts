import { isFunction, isScalable, type Listener, type Random, type Resolved } from "@pulsewire/protocol/internal";
import { type MessageLimits, readMessageLimits } from "../consumer/options/message-limits.ts";
import { randomName, readSchema } from "../consumer/options/resolve-consumer-options.ts";
import { readTopics } from "../consumer/options/topic-selection.ts";
import { areHashRanges, type StickyHashRange } from "../consumer/subscription/key-shared-policy.ts";
import { GENERATED_NAME, type HiddenReaderOptions, PEEKS, READS_ON } from "../hidden-options/receiving.ts";
import { MEMORY_ACCOUNT } from "../hidden-options/sending.ts";
import { OptionReader } from "../options/option-reader.ts";
import type { Schema } from "../schema/schema.ts";
import type { CryptoKeyReader } from "../security/crypto/crypto-key-reader.ts";
import { readCryptoFailureAction, readCryptoKeyReader } from "../security/crypto/crypto-options.ts";
import type { ConsumerCryptoFailureAction } from "../security/crypto/entry-decryption.ts";
import { rejectOnScalable } from "../topics/scalable-options.ts";
import type { MemoryAccount } from "../util/memory-budget.ts";
import type { Checkpoint } from "./checkpoint.ts";
import type { ReaderListener } from "./reader-listener.ts";
import { type ReaderStart, type ReaderStartFunction, type ReaderStartId, readReaderStart } from "./reader-start.ts";
import type { SkippedEntry } from "./skip-listener.ts";

/** Options for `client.createReader`. */
export type ReaderOptions<T = Uint8Array, Topic = string> =
  TopicReaderOptions<T, Topic> | MultiTopicsReaderOptions<T, Topic>;

/** Options for reading a single topic, which may be partitioned. */
export interface TopicReaderOptions<T = Uint8Array, Topic = string> extends ReaderSettings<T> {
  /** Topic to read, e.g. `orders` or `persistent://tenant/namespace/orders`, or its definition. */
  readonly topic: Topic;
  readonly topics?: undefined;
}

/** Options for reading multiple topics. */
export interface MultiTopicsReaderOptions<T = Uint8Array, Topic = string> extends ReaderSettings<T> {
  /** A non-empty list of distinct topics, which may be partitioned. If one fails, creating the reader fails. */
  readonly topics: readonly Topic[];
  readonly topic?: undefined;
}

/** Options shared by all readers. Names and defaults match the Java client unless noted. */
export interface ReaderSettings<T = Uint8Array> extends MessageLimits {
  /**
   * Where to start: after the given message, at the first message (`earliest`) or after the last (`latest`). With
   * multiple partitions or topics, use `earliest`, `latest` or a function, which receives each one's full name. Set
   * exactly one of `startMessageId`, `startTimestamp`, `startMessageFromRollbackDurationMs` and `startCheckpoint`.
   */
  readonly startMessageId?: ReaderStartId | ReaderStartFunction | undefined;
  /** Whether to include the start message. For `latest`, that is each partition's last message. Default false. */
  readonly startMessageIdInclusive?: boolean | undefined;
  /**
   * Seeks to the first message published at or after this time, in milliseconds since the epoch.
   *
   * A reader that reconnects before its first message may also see older ones, if an open transaction was hiding them.
   */
  readonly startTimestamp?: number | undefined;
  /** Starts this many milliseconds in the past, rounded up to whole seconds. */
  readonly startMessageFromRollbackDurationMs?: number | undefined;
  /**
   * Continues after a value returned by `reader.checkpoint()`. Scalable topics only.
   *
   * Java's checkpoints have another format, and its reader groups are not supported.
   */
  readonly startCheckpoint?: Checkpoint | undefined;
  /** The name shown in broker statistics. Defaults to five random letters. */
  readonly readerName?: string | undefined;
  /** The reader's subscription name. Defaults to `reader-` plus ten random hex digits. */
  readonly subscriptionName?: string | undefined;
  /**
   * Prefix for the generated subscription name. Conflicts with `subscriptionName`. Default: the role if the broker demands
   * it, as with `subscriptionAuthMode=Prefix`, and otherwise none.
   *
   * The client reads the role from the broker's first refusal, which the broker logs, and subscribes again as
   * `<role>-<name>`. Statistics and errors show the name without the role. Set this option if a custom authorization
   * provider words its refusal differently.
   */
  readonly subscriptionRolePrefix?: string | undefined;
  /** Number of messages to prefetch per partition. Default 1000, minimum 1. A batch may exceed it. */
  readonly receiverQueueSize?: number | undefined;
  /** Approximate limit on prefetched bytes across all topics and partitions. Default 64 MiB, minimum 1. */
  readonly receiverQueueSizeBytes?: number | undefined;
  /** Whether to discover new partitions and read them from the start. Default true. */
  readonly autoUpdatePartitions?: boolean | undefined;
  /** Interval between checks for new partitions. Default 60,000, minimum 1. */
  readonly autoUpdatePartitionsIntervalMs?: number | undefined;
  /** Decodes payloads. Defaults to raw bytes. */
  readonly schema?: Schema<T> | undefined;
  /** Receives every message. When set, `readNext()` and iteration are not allowed. */
  readonly readerListener?: ReaderListener<T> | undefined;
  /**
   * Called for each entry that the reader skips. Without it or an `unreadableMessage` listener, one read rejects with
   * ChecksumError, CryptoError or InvalidMessageError. Beyond 100 pending errors, the client warns instead.
   */
  readonly skipListener?: Listener<SkippedEntry> | undefined;
  /** Whether to read the compacted topic, which has only the latest message per key. Default false. */
  readonly readCompacted?: boolean | undefined;
  /**
   * Reads only the messages whose key hash is in one of these ranges, which must not overlap. The broker filters whole
   * batches by their first key, so another client's producer needs key-based batching. Default: all messages.
   *
   * The broker hashes the ordering key, or else the key, to a number up to 65535. Ranges include both ends, and
   * messages without a key are spread over them. Non-persistent topics reject this option.
   *
   * `hasMessageAvailable()` counts only messages in the ranges. Brokers do not report what they skip, so if none
   * arrives within 100 ms, it scans the unread messages with a temporary reader.
   */
  readonly keyHashRanges?: readonly StickyHashRange[] | undefined;
  /** Shown in the broker's statistics for this reader. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Supplies the private keys for encrypted messages. None by default. */
  readonly cryptoKeyReader?: CryptoKeyReader | undefined;
  /**
   * How to handle a message that cannot be decrypted. `FAIL` (the default) rejects one read or calls `skipListener`.
   * `DISCARD` skips it, and `CONSUME` delivers it still encrypted.
   */
  readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
  /**
   * Creates a missing topic or partition if the broker allows it. Default true.
   *
   * With false, `createReader()` rejects with TopicNotFoundError instead.
   */
  readonly forceTopicCreation?: boolean | undefined;
}

/** Options that are resolved into `start` and `subscriptionName`. */
type Replaced =
  | "startMessageId"
  | "startTimestamp"
  | "startMessageFromRollbackDurationMs"
  | "startCheckpoint"
  | "subscriptionRolePrefix";

export interface ResolvedReaderOptions<T>
  extends Resolved<
    Omit<ReaderSettings<T>, Replaced>,
    "readerListener" | "skipListener" | "cryptoKeyReader" | "keyHashRanges"
  > {
  /** Has one element if `topic` was set. */
  readonly topics: readonly string[];
  /** Whether `topics` was set. */
  readonly isMultiTopic: boolean;
  /** The placeholder topic name of a multi-topic reader. */
  readonly title: string;
  readonly start: ReaderStart;
  /** Whether the user chose neither the subscription's name nor its prefix. */
  readonly hasGeneratedName: boolean;
  readonly peeks?: boolean | undefined;
  /** Set for a table view of a compacted topic. See `CompactedLoad`. */
  readonly followsOriginals?: boolean | undefined;
  readonly [READS_ON]?: true;
  readonly memoryAccount?: MemoryAccount | undefined;
}

const SUBSCRIPTION_DIGITS = 10;
const RANGES_RULE = "a non-empty array of { start, end } from 0 to 65535 that do not overlap";

/**
 * Applies defaults.
 *
 * @param random generates the default names
 * @throws InvalidConfigurationError listing every invalid option
 */
export function resolveReaderOptions<T>(
  options: ReaderOptions<T> & HiddenReaderOptions,
  random: Random,
): ResolvedReaderOptions<T> {
  const read = new OptionReader("reader options", options);
  const isMultiTopic = read.has("topics");
  const resolved: ResolvedReaderOptions<T> = {
    topics: isMultiTopic ? readTopics(read) : [read.requiredText("topic")],
    isMultiTopic,
    title: `MultiTopicsReader-${randomName(random)}`,
    start: readReaderStart(read),
    startMessageIdInclusive: read.boolean("startMessageIdInclusive", false),
    readerName: read.text("readerName") ?? randomName(random),
    subscriptionName: readSubscriptionName(read, random),
    hasGeneratedName:
      options?.[GENERATED_NAME] === true || !(read.has("subscriptionName") || read.has("subscriptionRolePrefix")),
    peeks: options?.[PEEKS],
    ...(options?.[READS_ON] && { [READS_ON]: true }),
    memoryAccount: options?.[MEMORY_ACCOUNT],
    receiverQueueSize: read.integer("receiverQueueSize", { default: 1000, min: 1 }),
    receiverQueueSizeBytes: read.integer("receiverQueueSizeBytes", { default: 64 * 1024 * 1024, min: 1 }),
    autoUpdatePartitions: read.boolean("autoUpdatePartitions", true),
    autoUpdatePartitionsIntervalMs: read.integer("autoUpdatePartitionsIntervalMs", { default: 60_000, min: 1 }),
    schema: readSchema(read),
    readerListener: read.value("readerListener", undefined, isFunction<ReaderListener<T>>, "a function"),
    skipListener: read.value("skipListener", undefined, isFunction<Listener<SkippedEntry>>, "a function"),
    readCompacted: read.boolean("readCompacted", false),
    keyHashRanges: read
      .value("keyHashRanges", undefined, areHashRanges, RANGES_RULE)
      ?.map(({ start, end }) => ({ start, end })),
    properties: read.properties("properties"),
    cryptoKeyReader: readCryptoKeyReader(read),
    cryptoFailureAction: readCryptoFailureAction(read),
    forceTopicCreation: read.boolean("forceTopicCreation", true),
    ...readMessageLimits(read),
  };
  const topic = isMultiTopic ? read.text("topic") : undefined;
  if (topic !== undefined) read.problem("topic", topic, "omitted when topics is set");
  checkScalableReader(read, resolved);
  read.finish();
  return Object.freeze(resolved);
}

function readSubscriptionName(read: OptionReader, random: Random): string {
  const name = read.text("subscriptionName");
  const prefix = read.text("subscriptionRolePrefix");
  if (name !== undefined && prefix !== undefined) {
    read.problem("subscriptionRolePrefix", prefix, "omitted when subscriptionName is set");
  }
  const digits = Array.from({ length: SUBSCRIPTION_DIGITS }, () => Math.floor(random() * 16).toString(16)).join("");
  return name ?? (prefix === undefined ? `reader-${digits}` : `${prefix}-reader-${digits}`);
}

/** Reports the reader options that cannot work on a scalable topic. */
function checkScalableReader<T>(read: OptionReader, options: ResolvedReaderOptions<T>): void {
  if (!options.topics.some(isScalable)) {
    if (read.has("startCheckpoint")) read.reject("startCheckpoint", "omitted unless topic is a topic:// name");
    return;
  }
  rejectOnScalable(read, options, {
    readCompacted: options.readCompacted,
    keyHashRanges: read.has("keyHashRanges"),
    startMessageIdInclusive: options.startMessageIdInclusive && options.start.kind === "checkpoint",
  });
  if (options.start.kind === "checkpoint" && !options.topics.includes(options.start.checkpoint.topic)) {
    read.reject("startCheckpoint", "a checkpoint of the same topic");
  }
  if (options.isMultiTopic) read.reject("topics", "free of scalable topics, which need a reader each");
}
