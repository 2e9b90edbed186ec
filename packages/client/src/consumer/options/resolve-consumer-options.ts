import {
  defaultInitialPosition,
  isFunction,
  isScalable,
  type Random,
  type Resolved,
} from "@pulsewire/protocol/internal";
import {
  GENERATED_NAME,
  type HiddenConsumerOptions,
  PATTERN_COMPILER,
  PEEKS,
  READS_ALL_MATCHES,
  READS_FAMILY,
  READS_ON,
} from "../../hidden-options/receiving.ts";
import { MEMORY_ACCOUNT } from "../../hidden-options/sending.ts";
import { OptionReader } from "../../options/option-reader.ts";
import { readSchemaOption } from "../../schema/is-schema.ts";
import { Schema } from "../../schema/schema.ts";
import { readDecryption } from "../../security/crypto/crypto-options.ts";
import type { DataKeys } from "../../security/crypto/data-keys.ts";
import { rejectOnScalable } from "../../topics/scalable-options.ts";
import type { MemoryAccount } from "../../util/memory-budget.ts";
import { DEFAULT_MAX_RECONSUME_TIMES, readDeadLetterPolicy } from "../dead-letter/dead-letter-policy.ts";
import type { ConsumerInterceptor } from "../interceptors.ts";
import { type ResolvedBatchReceivePolicy, readBatchReceivePolicy } from "../receiving/batch-receive-policy.ts";
import type { MessageListener } from "../receiving/message-listener.ts";
import { isServingHandlers } from "../receiving/message-listener.ts";
import { takerOf } from "../receiving/message-taker.ts";
import type { PrefetchBudget } from "../receiving/prefetch-budget.ts";
import { isKeySharedPolicy, KEY_SHARED_POLICY_RULE } from "../subscription/key-shared-policy.ts";
import { isOrdered } from "../subscription/subscribe-command.ts";
import type { ConsumerOptions, ConsumerSettings, SubscriptionType } from "./consumer-options.ts";
import { ignoredConsumerOptions } from "./ignored-options.ts";
import { readMessageLimits } from "./message-limits.ts";
import { type ResolvedRedeliveryBackoff, readRedeliveryBackoff } from "./redelivery-backoff.ts";
import { isAllNonPersistent, readTopicSelection, type TopicSelection } from "./topic-selection.ts";

/** Values that are computed from the options, or that differ in type from the option of the same name. */
interface Computed {
  /** The topic as given, or a generated name for multiple topics. */
  readonly topic: string;
  readonly selection: TopicSelection;
  readonly batchReceivePolicy: ResolvedBatchReceivePolicy;
  /** Decrypted data keys, shared by all partitions. Undefined without a key reader. */
  readonly dataKeys: DataKeys | undefined;
  readonly negativeAckRedeliveryBackoff: ResolvedRedeliveryBackoff | undefined;
  readonly ackTimeoutRedeliveryBackoff: ResolvedRedeliveryBackoff | undefined;
  /** Set on a segment of a scalable topic that several consumers share. */
  readonly entryBucketDispatch?: boolean | undefined;
  /** Full names of a Java client's retry topics. They are consumed if they exist, and never created or published to. */
  readonly javaRetryTopics?: readonly string[] | undefined;
  /** Set on the extra consumer of a handler's leftover retry topic. */
  readonly readsLeftovers?: boolean | undefined;
  /** Set if `receiverQueueSize` is the default, and a larger queue would keep no messages from other consumers. */
  readonly growsReceiverQueue?: boolean | undefined;
  /** Set on a partition: how many its topic had when it was subscribed to. */
  readonly partitionCount?: number | undefined;
  /** Set on the partitions that share a consumer's byte limit, and on the extra consumer of a leftover retry topic. */
  readonly prefetchBudget?: PrefetchBudget | undefined;
  /** Set if a server consumes for one of its callers. */
  readonly memoryAccount?: MemoryAccount | undefined;
  /** Set if a request for redelivery from a non-persistent topic throws. */
  readonly refusesRedelivery?: boolean | undefined;
  /** Set for a reader that is meant to get delayed messages at once. */
  readonly peeks?: boolean | undefined;
  /** Set for a reader that does not look for gaps. */
  readonly readsOn?: boolean | undefined;
  /** Set if a pattern also gets the copies of other subscriptions. */
  readonly readsAllMatches?: boolean | undefined;
  /** Set if the selected topic is a family's plain topic, whose members are consumed too. */
  readonly readsFamily?: boolean | undefined;
  /** Set on a caller's consumer of its reply topic. */
  readonly readsReplies?: boolean | undefined;
  /** Set if Pulsewire made up the subscription's name. */
  readonly hasGeneratedName?: boolean | undefined;
}

/** Consumer options with defaults applied. `deadLetterPolicy` is always set with `retryEnable`. */
export type ResolvedConsumerOptions<T> = Computed &
  Resolved<
    Omit<ConsumerSettings<T>, keyof Computed | "cryptoKeyReader">,
    "messageListener" | "deadLetterPolicy" | "keySharedPolicy" | "replicateSubscriptionState"
  >;

export const SUBSCRIPTION_TYPES: readonly SubscriptionType[] = ["Exclusive", "Shared", "Failover", "Key_Shared"];

export const DEFAULT_RECEIVER_QUEUE_BYTES: number = 64 * 1024 * 1024;

const INTERCEPTOR_HOOKS = [
  "beforeConsume",
  "onAcknowledge",
  "onAcknowledgeCumulative",
  "onNegativeAcksSend",
  "onAckTimeoutSend",
  "close",
] as const;

const NAME_LENGTH = 5;

/**
 * Validates the options and applies defaults.
 *
 * @param random used to generate default names
 * @throws InvalidConfigurationError listing every invalid option
 */
export function resolveConsumerOptions<T>(
  options: ConsumerOptions<T> & HiddenConsumerOptions,
  random: Random,
): ResolvedConsumerOptions<T> {
  const read = new OptionReader("consumer options", options);
  const selection = readTopicSelection(read, options?.[PATTERN_COMPILER]);
  const retryEnable = read.boolean("retryEnable", false);
  const withDefault = retryEnable ? { maxRedeliverCount: DEFAULT_MAX_RECONSUME_TIMES } : undefined;
  const subscriptionMode = read.oneOf("subscriptionMode", ["Durable", "NonDurable"], "Durable");
  const position = defaultInitialPosition(subscriptionMode);
  const resolved: ResolvedConsumerOptions<T> = {
    topic: selection.kind === "topic" ? selection.topic : `MultiTopicsConsumer-${randomName(random)}`,
    selection,
    subscription: read.requiredText("subscription"),
    hasGeneratedName: options?.[GENERATED_NAME] === true,
    readsReplies: isServingHandlers(options?.messageListener),
    readsAllMatches: options?.[READS_ALL_MATCHES],
    readsFamily: options?.[READS_FAMILY],
    peeks: options?.[PEEKS],
    readsOn: options?.[READS_ON],
    memoryAccount: options?.[MEMORY_ACCOUNT],
    subscriptionType: read.oneOf("subscriptionType", SUBSCRIPTION_TYPES, "Exclusive"),
    subscriptionInitialPosition: read.oneOf("subscriptionInitialPosition", ["Latest", "Earliest"], position),
    subscriptionMode,
    consumerName: read.text("consumerName") ?? randomName(random),
    receiverQueueSize: read.integer("receiverQueueSize", { default: 1000, min: selection.kind === "topic" ? 0 : 1 }),
    receiverQueueSizeBytes: read.integer("receiverQueueSizeBytes", { default: DEFAULT_RECEIVER_QUEUE_BYTES, min: 1 }),
    autoScaledReceiverQueueSizeEnabled: read.boolean("autoScaledReceiverQueueSizeEnabled", false),
    maxTotalReceiverQueueSizeAcrossPartitions: read.integer("maxTotalReceiverQueueSizeAcrossPartitions", {
      default: 50_000,
      min: 1,
    }),
    autoUpdatePartitions: read.boolean("autoUpdatePartitions", true),
    autoUpdatePartitionsIntervalMs: read.integer("autoUpdatePartitionsIntervalMs", { default: 60_000, min: 1 }),
    schema: readSchema(read),
    batchIndexAckEnabled: read.boolean("batchIndexAckEnabled", true),
    acknowledgmentGroupTimeMs: read.integer("acknowledgmentGroupTimeMs", { default: 100, min: 0 }),
    maxAcknowledgmentGroupSize: read.integer("maxAcknowledgmentGroupSize", { default: 1000, min: 1 }),
    ackReceiptEnabled: read.boolean("ackReceiptEnabled", false),
    negativeAckRedeliveryDelayMs: read.integer("negativeAckRedeliveryDelayMs", { default: 60_000, min: 0 }),
    negativeAckPrecisionBitCnt: read.integer("negativeAckPrecisionBitCnt", { default: 8, min: 0, max: 30 }),
    negativeAckRedeliveryBackoff: readRedeliveryBackoff(read, "negativeAckRedeliveryBackoff"),
    ackTimeoutMs: read.integer("ackTimeoutMs", { default: 0, min: 0 }),
    ackTimeoutTickMs: read.integer("ackTimeoutTickMs", { default: 1000, min: 100 }),
    ackTimeoutRedeliveryBackoff: readRedeliveryBackoff(read, "ackTimeoutRedeliveryBackoff"),
    deadLetterPolicy: readDeadLetterPolicy(read, "deadLetterPolicy") ?? withDefault,
    retryEnable,
    messageListener: read.value("messageListener", undefined, isFunction<MessageListener<T>>, "a function"),
    listenerConcurrency: read.integer("listenerConcurrency", { default: 1, min: 1 }),
    batchReceivePolicy: readBatchReceivePolicy(read, "batchReceivePolicy"),
    interceptors: read.interceptors<ConsumerInterceptor<T>>(INTERCEPTOR_HOOKS),
    startPaused: read.boolean("startPaused", false),
    properties: read.properties("properties"),
    subscriptionProperties: read.properties("subscriptionProperties"),
    priorityLevel: read.integer("priorityLevel", { default: 0, min: 0, max: 2_147_483_647 }),
    readCompacted: read.boolean("readCompacted", false),
    replicateSubscriptionState: read.boolean("replicateSubscriptionState", undefined),
    startMessageIdInclusive: read.boolean("startMessageIdInclusive", false),
    keySharedPolicy: read.value("keySharedPolicy", undefined, isKeySharedPolicy, KEY_SHARED_POLICY_RULE),
    ...readDecryption(read),
    forceTopicCreation: read.boolean("forceTopicCreation", true),
    ...readMessageLimits(read),
  };
  checkCombinations(read, resolved);
  checkScalableConsumer(read, resolved);
  read.finish();
  const hasDefaultQueue = !read.has("receiverQueueSize") && !resolved.autoScaledReceiverQueueSizeEnabled;
  return Object.freeze({
    ...resolved,
    refusesRedelivery: isApplicationConsumer(resolved),
    growsReceiverQueue: hasDefaultQueue && isOrdered(resolved.subscriptionType),
  });
}

/** Defaults to raw bytes, in which case T is Uint8Array. */
export function readSchema<T>(read: OptionReader): Schema<T> {
  const fallback = Schema.bytes as Schema<unknown> as Schema<T>;
  return readSchemaOption(read, fallback);
}

/** Returns a short random name, as the Java client does. */
export function randomName(random: Random, length: number = NAME_LENGTH): string {
  return Array.from({ length }, () => String.fromCharCode(97 + Math.floor(random() * 26))).join("");
}

function checkCombinations<T>(read: OptionReader, options: ResolvedConsumerOptions<T>): void {
  const { subscriptionType, readCompacted, keySharedPolicy } = options;
  if (readCompacted && (subscriptionType === "Shared" || subscriptionType === "Key_Shared")) {
    read.problem("readCompacted", true, `false for a ${subscriptionType} subscription`);
  }
  const { ackTimeoutMs, ackTimeoutTickMs, ackTimeoutRedeliveryBackoff } = options;
  if (ackTimeoutMs > 0 && ackTimeoutMs < 1000)
    read.problem("ackTimeoutMs", ackTimeoutMs, "0 or an integer of at least 1000");
  else if (ackTimeoutMs > 0 && ackTimeoutTickMs > ackTimeoutMs) {
    read.problem("ackTimeoutTickMs", ackTimeoutTickMs, "an integer from 100 to ackTimeoutMs");
  }
  if (ackTimeoutMs === 0 && ackTimeoutRedeliveryBackoff !== undefined) {
    read.problem("ackTimeoutRedeliveryBackoff", ackTimeoutRedeliveryBackoff, "omitted unless ackTimeoutMs is set");
  }
  if (keySharedPolicy !== undefined && subscriptionType !== "Key_Shared") {
    read.problem("keySharedPolicy", keySharedPolicy, `omitted for ${subscriptionType} subscriptions`);
  }
  if (keySharedPolicy !== undefined) read.onlyNames("keySharedPolicy", ["mode", "ranges", "allowOutOfOrderDelivery"]);
  if (!isApplicationConsumer(options)) return;
  const storesNothing = !options.retryEnable && isAllNonPersistent(options.selection);
  read.addProblems(ignoredConsumerOptions(options, storesNothing));
}

/** The gateway accepts what Pulsar's WebSocket API accepts, and a handler's plan checks the handler's own options. */
function isApplicationConsumer<T>({
  memoryAccount,
  readsReplies,
  messageListener,
}: ResolvedConsumerOptions<T>): boolean {
  return memoryAccount === undefined && !readsReplies && !takerOf(messageListener);
}

/** Reports the consumer options that cannot work on a scalable topic. */
function checkScalableConsumer<T>(read: OptionReader, options: ResolvedConsumerOptions<T>): void {
  const { selection, retryEnable, deadLetterPolicy } = options;
  const topics = selection.kind === "topics" ? selection.topics : [options.topic];
  const retryTopic = retryEnable ? deadLetterPolicy?.retryLetterTopic : undefined;
  if (![...topics, retryTopic ?? ""].some(isScalable)) return;
  rejectOnScalable(read, options, {
    readCompacted: options.readCompacted,
    replicateSubscriptionState: options.replicateSubscriptionState === true,
    startMessageIdInclusive: options.startMessageIdInclusive,
    keySharedPolicy: options.keySharedPolicy !== undefined,
  });
  if (options.receiverQueueSize === 0) read.reject("receiverQueueSize", "at least 1 on a scalable topic");
  if (options.priorityLevel > 0 && options.subscriptionType !== "Shared") {
    read.reject("priorityLevel", "omitted on a scalable topic unless subscriptionType is Shared");
  }
  if (deadLetterPolicy?.useLegacyTopics === true) {
    read.problem("deadLetterPolicy.useLegacyTopics", true, "omitted on a scalable topic");
  }
}
