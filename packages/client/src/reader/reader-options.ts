import {
  type MessageLimits,
  type ResolvedMessageLimits,
  readMessageLimits,
} from "../consumer/options/message-limits.ts";
import { randomName, readSchema } from "../consumer/options/resolve-consumer-options.ts";
import { readTopics } from "../consumer/options/topic-selection.ts";
import type { CryptoKeyReader } from "../crypto/crypto-key-reader.ts";
import { readCryptoFailureAction, readCryptoKeyReader } from "../crypto/crypto-options.ts";
import type { ConsumerCryptoFailureAction } from "../crypto/entry-decryption.ts";
import { OptionReader } from "../options/option-reader.ts";
import type { Schema } from "../schema/schema.ts";
import type { Random } from "../util/clock.ts";
import type { ReaderListener } from "./reader-listener.ts";
import { type ReaderStart, type ReaderStartFunction, type ReaderStartId, readReaderStart } from "./reader-start.ts";

/** Options of `client.createReader`: of one topic or of several. */
export type ReaderOptions<T = Uint8Array> = TopicReaderOptions<T> | MultiTopicsReaderOptions<T>;

/** Options of a reader of one topic, partitioned or not. */
export interface TopicReaderOptions<T = Uint8Array> extends ReaderSettings<T> {
  /** Topic to read, e.g. `orders` or `persistent://tenant/namespace/orders`. */
  readonly topic: string;
  readonly topics?: undefined;
}

/** Options of a reader of several topics. */
export interface MultiTopicsReaderOptions<T = Uint8Array> extends ReaderSettings<T> {
  /** Topics to read, at least one and each once, partitioned or not. When one cannot be had, none is kept. */
  readonly topics: readonly string[];
  readonly topic?: undefined;
}

/** Options of every reader. Names and defaults are those of the Java client unless said otherwise. */
export interface ReaderSettings<T = Uint8Array> extends MessageLimits {
  /**
   * Where to begin: behind this message, at the first one of the topic, or behind the last. With several partitions or
   * topics an id of one of them does not say where to begin in the others: they begin at `earliest`, at `latest`, or where
   * a function says, which is called with the full name of each. One of this, `startTimestamp` and
   * `startMessageFromRollbackDurationMs` is required.
   */
  readonly startMessageId?: ReaderStartId | ReaderStartFunction | undefined;
  /** Default false. With true the start message itself is read too; for `latest` the last message of each partition. */
  readonly startMessageIdInclusive?: boolean | undefined;
  /** Begins with the first message published at or after this time, in milliseconds since 1970; a seek does that. */
  readonly startTimestamp?: number | undefined;
  /** Begins with the messages published so many milliseconds ago, in whole seconds. */
  readonly startMessageFromRollbackDurationMs?: number | undefined;
  /** Name in the broker's statistics; five random letters by default. */
  readonly readerName?: string | undefined;
  /** Name of the subscription that the reader has at the broker; `reader-` and ten random hexadecimal digits by default. */
  readonly subscriptionName?: string | undefined;
  /** What the default subscription name begins with, for permissions that go by it. Not with `subscriptionName`. */
  readonly subscriptionRolePrefix?: string | undefined;
  /** Messages that are fetched ahead of the application, for each partition. Default 1000, at least 1. A batch may exceed it. */
  readonly receiverQueueSize?: number | undefined;
  /** Bytes of them, from all partitions of a topic together, as far as it can be foreseen. Default 64 MiB, at least 1. */
  readonly receiverQueueSizeBytes?: number | undefined;
  /** Default true: partitions that are added to a topic later are read too, from their beginning. */
  readonly autoUpdatePartitions?: boolean | undefined;
  /** Milliseconds between two looks for them. Default 60 000, at least 1. */
  readonly autoUpdatePartitionsIntervalMs?: number | undefined;
  /** How payloads become values; raw bytes by default. */
  readonly schema?: Schema<T> | undefined;
  /** Gets every message, in place of `readNext()` and the like, which are refused then. */
  readonly readerListener?: ReaderListener<T> | undefined;
  /** Default false. Reads the compacted topic: the last message of each key. */
  readonly readCompacted?: boolean | undefined;
  /** Shown in the broker's statistics of the reader. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Where the private keys are that encrypted messages are read with. Without it there are none. */
  readonly cryptoKeyReader?: CryptoKeyReader | undefined;
  /**
   * What becomes of a message that cannot be decrypted. Default "FAIL": it is passed over, like with "DISCARD". "CONSUME" hands
   * it out as it is: see the option of the same name of a consumer.
   */
  readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
}

/** The options with every default filled in. */
export interface ResolvedReaderOptions<T> {
  /** One where `topic` was given. */
  readonly topics: readonly string[];
  /** Whether `topics` was given. */
  readonly isOfList: boolean;
  /** Stands for all topics of a list. */
  readonly title: string;
  readonly start: ReaderStart;
  readonly startMessageIdInclusive: boolean;
  readonly readerName: string;
  readonly subscriptionName: string;
  readonly receiverQueueSize: number;
  readonly receiverQueueSizeBytes: number;
  readonly autoUpdatePartitions: boolean;
  readonly autoUpdatePartitionsIntervalMs: number;
  readonly schema: Schema<T>;
  readonly readerListener: ReaderListener<T> | undefined;
  readonly readCompacted: boolean;
  readonly properties: Readonly<Record<string, string>>;
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly cryptoFailureAction: ConsumerCryptoFailureAction;
  readonly limits: ResolvedMessageLimits;
}

const SUBSCRIPTION_DIGITS = 10;

/**
 * Fills in the defaults.
 *
 * @param random picks the letters and digits of default names
 * @throws InvalidConfigurationError listing every option that cannot be used
 */
export function resolveReaderOptions<T>(options: ReaderOptions<T>, random: Random): ResolvedReaderOptions<T> {
  const read = new OptionReader("reader options", options);
  const isOfList = read.has("topics");
  const resolved: ResolvedReaderOptions<T> = {
    topics: isOfList ? readTopics(read) : [read.requiredText("topic")],
    isOfList,
    title: `MultiTopicsReader-${randomName(random)}`,
    start: readReaderStart(read),
    startMessageIdInclusive: read.boolean("startMessageIdInclusive", false),
    readerName: read.text("readerName") ?? randomName(random),
    subscriptionName: readSubscriptionName(read, random),
    receiverQueueSize: read.integer("receiverQueueSize", { default: 1000, min: 1 }),
    receiverQueueSizeBytes: read.integer("receiverQueueSizeBytes", { default: 64 * 1024 * 1024, min: 1 }),
    autoUpdatePartitions: read.boolean("autoUpdatePartitions", true),
    autoUpdatePartitionsIntervalMs: read.integer("autoUpdatePartitionsIntervalMs", { default: 60_000, min: 1 }),
    schema: readSchema(read),
    readerListener: read.value("readerListener", undefined, isListener<T>, "a function"),
    readCompacted: read.boolean("readCompacted", false),
    properties: read.properties("properties"),
    cryptoKeyReader: readCryptoKeyReader(read),
    cryptoFailureAction: readCryptoFailureAction(read),
    limits: readMessageLimits(read),
  };
  const topic = isOfList ? read.text("topic") : undefined;
  if (topic !== undefined) read.problem("topic", topic, "left out with topics");
  read.finish();
  return Object.freeze(resolved);
}

function isListener<T>(value: unknown): value is ReaderListener<T> {
  return typeof value === "function";
}

function readSubscriptionName(read: OptionReader, random: Random): string {
  const name = read.text("subscriptionName");
  const prefix = read.text("subscriptionRolePrefix");
  if (name !== undefined && prefix !== undefined) {
    read.problem("subscriptionRolePrefix", prefix, "left out with subscriptionName");
  }
  const digits = Array.from({ length: SUBSCRIPTION_DIGITS }, () => Math.floor(random() * 16).toString(16)).join("");
  return name ?? (prefix === undefined ? `reader-${digits}` : `${prefix}-reader-${digits}`);
}
