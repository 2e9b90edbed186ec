import { type BaseOptionReader, isTextOrFalse, MAX_TIMER_MS, type Resolved } from "@pulsewire/protocol/internal";
import type { SubscriptionType } from "../../consumer/options/consumer-options.ts";
import { SUBSCRIPTION_TYPES } from "../../consumer/options/resolve-consumer-options.ts";
import { isErrorClass } from "./error-classes.ts";
import { type CircuitBreakerOptions, readCircuitBreaker, readMaxCrashes } from "./protection-options.ts";

/**
 * How a failed message is retried:
 *
 * - `retryTopic`: through `<topic>-<subscription>-RETRY`, out of order. The attempt count is stored in the message.
 * - `nack`: the broker redelivers it, out of order. Requires Shared or Key_Shared, where the broker counts redeliveries
 *   until the last consumer disconnects. That count is wrong for a batched, chunked or encrypted message, so such a
 *   message is redelivered in process, and a restart resets its count.
 * - `inline`: in process. With `ordering` it blocks its key or partition, and otherwise one of the `concurrency` slots.
 *   A restart resets the attempt count.
 */
export type RetryMode = "nack" | "retryTopic" | "inline";

/** Retry policy for failed messages. */
export interface RetryOptions {
  /**
   * Default `retryTopic` for a single topic or a family, `nack` for several, and `inline` for non-persistent topics and for
   * Exclusive, Failover and ordered handlers. NestJS also uses `nack` for requests, broadcasts, manual acknowledgement
   * and transactions.
   */
  readonly mode?: RetryMode | undefined;
  /** Attempts before the message is dead-lettered. Default 10, minimum 1. */
  readonly maxAttempts?: number | undefined;
  /** Milliseconds before the first retry. Default 1000, minimum 1. */
  readonly minDelayMs?: number | undefined;
  /** Maximum delay in milliseconds. Default 60 000. */
  readonly maxDelayMs?: number | undefined;
  /** Backoff multiplier, a positive integer. Default 2. */
  readonly multiplier?: number | undefined;
  /**
   * Action after the last attempt when `deadLetter` is false: `retry` (default) keeps retrying, and `ack` discards the
   * message. `ack` is refused with a dead letter topic.
   */
  readonly onExhausted?: "retry" | "ack" | undefined;
}

/** Dead letter topic options. */
export interface DeadLetterOptions {
  /** Topic name, shared by all partitions. Default `<topic>-<subscription>-DLQ`. */
  readonly topic?: string | undefined;
  /**
   * Durable subscription created with the topic to retain dead letters. Defaults to the handler's subscription. `false`
   * creates none, for a topic that has another subscription or retention.
   */
  readonly initialSubscriptionName?: string | false | undefined;
}

/** Batch limits for a handler. */
export interface BatchOptions {
  /**
   * Maximum messages per batch. Minimum 1. With `maxMessagesPerSecond`, batches may be smaller, so that each second's
   * messages divide about evenly into them.
   */
  readonly maxMessages: number;
  /**
   * Milliseconds to wait for a batch to fill. Default 100, minimum 1. While `concurrency` is used up, the next batch can
   * fill for up to a second longer.
   */
  readonly maxWaitMs?: number | undefined;
}

/** The options that workers and NestJS handlers have in common, with defaults applied. */
export interface HandlingOptions {
  readonly subscription: string;
  readonly subscriptionType: SubscriptionType;
  readonly subscriptionInitialPosition: "Latest" | "Earliest" | undefined;
  readonly ordering: "none" | "key" | "topic";
  readonly concurrency: number;
  readonly retry: Resolved<RetryOptions>;
  readonly deadLetter: DeadLetterOptions | false;
  readonly nonRetriable: readonly ErrorClass[];
  readonly handlerTimeoutMs: number;
  readonly circuitBreaker?: Resolved<CircuitBreakerOptions> | undefined;
  readonly maxCrashes?: number | undefined;
  readonly shareWork?: boolean | undefined;
}

/** @inline */
export type ErrorClass = abstract new (...args: never[]) => unknown;

/** Whether a failing message is still retried after `retry.maxAttempts`. */
export function retriesForever({ retry, deadLetter }: HandlingOptions): boolean {
  return deadLetter === false && retry.onExhausted === "retry";
}

/** The defaults that differ between workers and NestJS handlers. */
interface HandlingDefaults extends Pick<HandlingOptions, "concurrency" | "nonRetriable"> {
  /** The default retry mode of shared subscriptions without ordering. */
  readonly retryMode: RetryMode;
  readonly isFamily: boolean;
}

/** With a single slot, one tenant's hanging call would stop all others. */
const FAMILY_CONCURRENCY = 16;

const TYPE_BY_ORDERING = { none: "Shared", key: "Key_Shared", topic: "Failover" } as const;

/**
 * Reads the options that workers and NestJS handlers share, and applies their defaults. `read` is the reader of
 * `given`, and records the invalid options.
 */
export function readHandlingOptions(
  read: BaseOptionReader,
  given: { readonly deadLetter?: unknown } | undefined,
  defaults: HandlingDefaults,
): HandlingOptions {
  const ordering = read.oneOf("ordering", ["none", "key", "topic"], "none");
  const subscriptionType = read.oneOf("subscriptionType", SUBSCRIPTION_TYPES, TYPE_BY_ORDERING[ordering]);
  const isUnordered = isShared(subscriptionType) && ordering === "none";
  read.skip("deadLetter");
  const shareWork = read.boolean("shareWork", false);
  const unorderedMode = shareWork ? "retryTopic" : defaults.retryMode;
  const concurrency = ordering === "topic" ? 1 : defaults.concurrency;
  const options: HandlingOptions = {
    subscription: read.requiredText("subscription"),
    subscriptionType,
    subscriptionInitialPosition: read.oneOf("subscriptionInitialPosition", ["Latest", "Earliest"], undefined),
    ordering,
    concurrency: int32(read, "concurrency", defaults.isFamily ? FAMILY_CONCURRENCY : concurrency),
    retry: readRetry(read.nested("retry"), isUnordered ? unorderedMode : "inline"),
    deadLetter: given?.deadLetter === false ? false : readDeadLetter(read.nested("deadLetter")),
    nonRetriable: read.value(
      "nonRetriable",
      defaults.nonRetriable,
      areClasses,
      "an array of classes (in place of a predicate, throw a DeadLetterError)",
    ),
    handlerTimeoutMs: int32(read, "handlerTimeoutMs", 0, 0),
    maxCrashes: readMaxCrashes(read),
    shareWork,
  };
  const { subscription, deadLetter, retry, maxCrashes } = options;
  const namesTopics =
    maxCrashes !== undefined || retry.mode === "retryTopic" || (deadLetter !== false && deadLetter.topic === undefined);
  if (namesTopics && subscription.includes("/")) {
    read.reject("subscription", "a name without slashes, because it is used in topic names");
  }
  checkOrdering(options, read);
  if (maxCrashes !== undefined && deadLetter === false) read.reject("maxCrashes", "false when deadLetter is false");
  if (shareWork && (subscriptionType !== "Shared" || retry.mode !== "retryTopic")) {
    read.reject("shareWork", "false unless the subscription is Shared and retry.mode is retryTopic");
  }
  return { ...options, circuitBreaker: readCircuitBreaker(read, retry.mode === "inline" && ordering !== "key") };
}

/**
 * Returns the default retry mode of workers. A retry topic is best: it stores the attempt count, and does not redeliver
 * the rest of a producer's batch. But it is named after one topic, and non-persistent topics cannot redeliver at all.
 */
export function safestRetryMode(topics: {
  readonly readsNonPersistent: boolean;
  readonly mayUseRetryTopic: boolean;
}): RetryMode {
  if (topics.readsNonPersistent) return "inline";
  return topics.mayUseRetryTopic ? "retryTopic" : "nack";
}

/** Rejects `maxCrashes` and `shareWork` in `read` if they cannot work with these topics or this subscription. */
export function checkProtections(
  read: BaseOptionReader,
  { maxCrashes, shareWork }: HandlingOptions,
  { isPattern, isDurable }: { readonly isPattern: boolean; readonly isDurable: boolean },
): void {
  const expected = "false for a non-persistent topic or a subscription that is not durable";
  if (!isDurable && maxCrashes !== undefined) read.reject("maxCrashes", expected);
  if (shareWork && (isPattern || !isDurable))
    read.reject("shareWork", isPattern ? "false for a topic pattern" : expected);
}

/** Reads the `batch` option. Returns undefined if it is not set. */
export function readBatch(read: BaseOptionReader, { ordering }: HandlingOptions): BatchOptions | undefined {
  const isGiven = read.has("batch");
  const nested = read.nested("batch");
  if (!isGiven) return undefined;
  if (!nested.has("maxMessages")) nested.reject("maxMessages", "a positive integer");
  const batch = { maxMessages: int32(nested, "maxMessages", 1), maxWaitMs: int32(nested, "maxWaitMs", 100) };
  nested.finish();
  if (ordering !== "none") read.reject("batch", "omitted when ordering is set");
  return batch;
}

/** Reads `maxMessagesPerSecond`. */
export function readRateLimit(read: BaseOptionReader): number | undefined {
  const isRate = (value: unknown): value is number => typeof value === "number" && Number.isFinite(value) && value > 0;
  return read.value("maxMessagesPerSecond", undefined, isRate, "a positive number");
}

function readRetry(read: BaseOptionReader, defaultMode: RetryMode): Resolved<RetryOptions> {
  const minDelayMs = int32(read, "minDelayMs", 1000);
  const retry: Resolved<RetryOptions> = {
    mode: read.oneOf("mode", ["nack", "retryTopic", "inline"], defaultMode),
    maxAttempts: int32(read, "maxAttempts", 10),
    minDelayMs,
    maxDelayMs: int32(read, "maxDelayMs", Math.max(60_000, minDelayMs), minDelayMs),
    multiplier: int32(read, "multiplier", 2),
    onExhausted: read.oneOf("onExhausted", ["retry", "ack"], "retry"),
  };
  read.finish();
  return retry;
}

function readDeadLetter(read: BaseOptionReader): DeadLetterOptions {
  const isString = (value: unknown): value is string => typeof value === "string";
  const topic = read.value("topic", undefined, isString, "a string");
  const initialSubscriptionName = read.value("initialSubscriptionName", undefined, isTextOrFalse, "a name or false");
  read.finish();
  return { topic, initialSubscriptionName };
}

function checkOrdering(options: HandlingOptions, read: BaseOptionReader): void {
  const { ordering, subscriptionType: type } = options;
  const { mode } = options.retry;
  const when = `when ordering is "${ordering}"`;
  if (ordering === "key" && type !== "Key_Shared") read.reject("subscriptionType", `Key_Shared ${when}`);
  if (ordering === "topic" && isShared(type)) read.reject("subscriptionType", `Exclusive or Failover ${when}`);
  if (ordering !== "none" && mode !== "inline") read.problem("retry.mode", mode, `inline ${when}`);
  else if (mode === "nack" && !isShared(type)) read.problem("retry.mode", mode, `inline or retryTopic for ${type}`);
}

/** Reads a count or duration that fits a timer. */
function int32(read: BaseOptionReader, name: string, fallback: number, min: number = 1): number {
  return read.integer(name, { default: fallback, min, max: MAX_TIMER_MS });
}

/** Whether the type is Shared or Key_Shared, the only ones on which the broker counts redeliveries. */
function isShared(type: string): boolean {
  return type === "Shared" || type === "Key_Shared";
}

/** Whether the value is an array of classes. A circular import in the application can leave one of them undefined. */
function areClasses(value: unknown): value is readonly ErrorClass[] {
  return Array.isArray(value) && value.every(isErrorClass);
}
