import type { ConsumerOptions, ConsumerSettings, RegexSubscriptionMode as NativeRegexMode } from "@pulsewire/client";
import { flag, number, properties, text, word } from "./config-values.ts";
import type { Consumer } from "./consumer.ts";
import {
  type ConsumerBatchReceivePolicy,
  type DeadLetterPolicy,
  type KeySharedPolicy,
  toBatchReceivePolicy,
  toDeadLetterPolicy,
  toKeySharedPolicy,
} from "./consumer-policies.ts";
import { type CryptoKeyReader, type EncryptionKeyAnswer, toKeyReader } from "./crypto-key-reader.ts";
import type { Message } from "./message.ts";
import { refusedConfiguration } from "./result-error.ts";
import { type SchemaInfo, toSchema } from "./schema/schema-info.ts";

/** How the consumers of a subscription share its messages. */
export type SubscriptionType = "Exclusive" | "Shared" | "KeyShared" | "Failover";
/** Where a subscription that does not exist yet starts. */
export type InitialPosition = "Latest" | "Earliest";
/** What becomes of a message that cannot be decrypted: it stays on the subscription, is dropped, or is handed out as it is. */
export type ConsumerCryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";
/** Which of the topics that match a pattern are consumed. */
export type RegexSubscriptionMode = "PersistentOnly" | "NonPersistentOnly" | "AllTopics";
/** What a consumer is made of: a subscription, and one of `topicsPattern`, `topics` and `topic`; the first of them counts. */
export interface ConsumerConfig {
  topic?: string | undefined;
  topics?: string[] | undefined;
  /** A regular expression for the whole name, e.g. `persistent://public/default/orders-.*`. */
  topicsPattern?: string | undefined;
  subscription: string;
  /** Default Exclusive. */
  subscriptionType?: SubscriptionType | undefined;
  /** Default Latest. */
  subscriptionInitialPosition?: InitialPosition | undefined;
  /** After that a message that was not acknowledged comes again. Default 0: never; else at least 10 000. */
  ackTimeoutMs?: number | undefined;
  /** After that a negatively acknowledged message comes again. Default 60 000, at least 0. */
  nAckRedeliverTimeoutMs?: number | undefined;
  /** Messages fetched ahead. Default 1000; 0 for none, not with partitions. */
  receiverQueueSize?: number | undefined;
  /** The same for all partitions together. Default 50 000. */
  receiverQueueSizeAcrossPartitions?: number | undefined;
  /** Default random. */
  consumerName?: string | undefined;
  /** Shown in the broker's statistics. */
  properties?: { [key: string]: string } | undefined;
  /** Gets every message in place of `receive()`, the next one when the promise that it may return has settled. */
  listener?: ((message: Message, consumer: Consumer) => unknown) | undefined;
  /** Default false. */
  readCompacted?: boolean | undefined;
  /** File of the private key in PEM. */
  privateKeyPath?: string | undefined;
  cryptoKeyReader?: CryptoKeyReader<EncryptionKeyAnswer> | undefined;
  /** Default FAIL. */
  cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
  /** Maximum number of incomplete chunked messages. Default 1000, or 10 with `autoAckOldestChunkedMessageOnQueueFull`. */
  maxPendingChunkedMessage?: number | undefined;
  /**
   * Whether the oldest of them is acknowledged, and so lost, when there is no room for another one. Default false. The official
   * declarations ask for a number, which has no effect.
   */
  autoAckOldestChunkedMessageOnQueueFull?: boolean | number | undefined;
  /** What the broker is told of the payloads. */
  schema?: SchemaInfo | undefined;
  /** Default false: acknowledged messages of a batch may come again with the others. */
  batchIndexAckEnabled?: boolean | undefined;
  /** Default PersistentOnly. */
  regexSubscriptionMode?: RegexSubscriptionMode | undefined;
  deadLetterPolicy?: DeadLetterPolicy | undefined;
  batchReceivePolicy?: ConsumerBatchReceivePolicy | undefined;
  /** With the `subscriptionType` KeyShared. */
  keySharedPolicy?: KeySharedPolicy | undefined;
  /** Default false. */
  replicateSubscriptionState?: boolean | undefined;
}

const SUBSCRIPTION_TYPES = {
  Exclusive: "Exclusive",
  Shared: "Shared",
  KeyShared: "Key_Shared",
  Failover: "Failover",
} as const;
const POSITIONS = { Latest: "Latest", Earliest: "Earliest" } as const;
const REGEX_MODES = {
  PersistentOnly: "PersistentOnly",
  NonPersistentOnly: "NonPersistentOnly",
  AllTopics: "AllTopics",
} as const;
/** What becomes of messages that cannot be decrypted. */
export const CONSUMER_FAILURE_ACTIONS = { FAIL: "FAIL", DISCARD: "DISCARD", CONSUME: "CONSUME" } as const;

const LEAST_ACK_TIMEOUT_MS = 10_000;

/**
 * The configuration in the form of @pulsewire/client, with the official client's defaults; the listener left out.
 *
 * @throws ResultError with the official client's words, InvalidConfigurationError, TypeError for an unknown type of schema
 */
export function toConsumerOptions(config: ConsumerConfig): ConsumerOptions {
  const topics = topicsOf(config);
  const subscription = text(config.subscription);
  if (subscription === undefined) {
    throw refusedConfiguration("Subscription is required and must be specified as a string when creating consumer");
  }
  const subscriptionType = word("subscriptionType", config.subscriptionType, SUBSCRIPTION_TYPES);
  const settings: ConsumerSettings = {
    subscription,
    subscriptionType,
    subscriptionInitialPosition: word("subscriptionInitialPosition", config.subscriptionInitialPosition, POSITIONS),
    consumerName: text(config.consumerName),
    ackTimeoutMs: ackTimeoutOf(config),
    negativeAckRedeliveryDelayMs: nAckTimeoutOf(config),
    receiverQueueSize: number(config.receiverQueueSize, 0),
    maxTotalReceiverQueueSizeAcrossPartitions: number(config.receiverQueueSizeAcrossPartitions, 1),
    schema: toSchema(config.schema),
    properties: properties(config.properties),
    readCompacted: flag(config.readCompacted),
    cryptoKeyReader: toKeyReader(config),
    cryptoFailureAction: word("cryptoFailureAction", config.cryptoFailureAction, CONSUMER_FAILURE_ACTIONS),
    maxPendingChunkedMessages: number(config.maxPendingChunkedMessage, 1),
    autoAckOldestChunkedMessageOnQueueFull: flag(config.autoAckOldestChunkedMessageOnQueueFull),
    batchIndexAckEnabled: flag(config.batchIndexAckEnabled) ?? false,
    deadLetterPolicy: toDeadLetterPolicy(config.deadLetterPolicy),
    batchReceivePolicy: toBatchReceivePolicy(config.batchReceivePolicy),
    keySharedPolicy: subscriptionType === "Key_Shared" ? toKeySharedPolicy(config.keySharedPolicy) : undefined,
    replicateSubscriptionState: flag(config.replicateSubscriptionState),
  };
  return { ...settings, ...topics };
}

type Topics =
  | { readonly topic: string }
  | { readonly topics: readonly string[] }
  | { readonly topicsPattern: string; readonly regexSubscriptionMode: NativeRegexMode | undefined };

function topicsOf({ topic, topics, topicsPattern, regexSubscriptionMode: mode }: ConsumerConfig): Topics {
  if (text(topicsPattern) !== undefined) {
    const regexSubscriptionMode = word("regexSubscriptionMode", mode, REGEX_MODES) ?? "PersistentOnly";
    return { topicsPattern: text(topicsPattern) ?? "", regexSubscriptionMode };
  }
  const names = Array.isArray(topics) ? topics.filter((name) => text(name) !== undefined) : [];
  // Twice the same topic would be two consumers on it.
  if (names.length > 0) return { topics: [...new Set(names)] };
  const name = text(topic);
  if (name !== undefined) return { topic: name };
  throw refusedConfiguration(
    "Topic, topics or topicsPattern is required and must be specified as a string when creating consumer",
  );
}

function ackTimeoutOf({ ackTimeoutMs }: ConsumerConfig): number | undefined {
  if (typeof ackTimeoutMs !== "number") return undefined;
  const timeoutMs = Math.trunc(ackTimeoutMs);
  if (timeoutMs === 0 || timeoutMs >= LEAST_ACK_TIMEOUT_MS) return timeoutMs;
  throw refusedConfiguration(`Ack timeout should be 0 or greater than or equal to ${LEAST_ACK_TIMEOUT_MS}`);
}

function nAckTimeoutOf({ nAckRedeliverTimeoutMs }: ConsumerConfig): number | undefined {
  if (typeof nAckRedeliverTimeoutMs !== "number") return undefined;
  if (nAckRedeliverTimeoutMs >= 0) return Math.trunc(nAckRedeliverTimeoutMs);
  throw refusedConfiguration("NAck timeout should be greater than or equal to zero");
}
