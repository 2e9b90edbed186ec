import type {
  BatchReceivePolicy as NativeBatchReceivePolicy,
  DeadLetterPolicy as NativeDeadLetterPolicy,
  KeySharedPolicy as NativeKeySharedPolicy,
} from "@pulsewire/client";
import { isRecord } from "@pulsewire/protocol/internal";
import type { ConfigReader } from "./config-reader.ts";
import { flag, MAX_INT32, number, text, toInteger } from "./config-values.ts";
import { configurationError } from "./result-error.ts";

/** Whether the broker (AutoSplit) or the consumers (Sticky) assign hash ranges on a KeyShared subscription. */
export type ConsumerKeyShareMode = "AutoSplit" | "Sticky";

/** Moves messages that are redelivered too often to a dead letter topic. */
export interface DeadLetterPolicy {
  /** Required by the official typings. Defaults to `<topic>-<subscription>-DLQ` if omitted. */
  deadLetterTopic: string;
  /** Maximum number of redeliveries. Unlimited by default. */
  maxRedeliverCount?: number | undefined;
  /**
   * Subscription that retains the dead letters. Defaults to the consumer's, where the official client creates none.
   * `false` creates none.
   */
  initialSubscriptionName?: string | false | undefined;
}

/** `batchReceive()` resolves when any of these limits is reached. Zero or a negative value disables a limit. */
export interface ConsumerBatchReceivePolicy {
  /** Default -1. */
  maxNumMessages?: number | undefined;
  /** Default 10 MiB. */
  maxNumBytes?: number | undefined;
  /** Default 100. */
  timeoutMs?: number | undefined;
}

/** An inclusive range of key hashes between 0 and 65,535. */
export interface ConsumerKeyShareStickyRange {
  start: number;
  end: number;
}
export type ConsumerKeyShareStickyRanges = ConsumerKeyShareStickyRange[];

/** How a KeyShared subscription distributes keys. All of its consumers must agree on the policy. */
export interface KeySharedPolicy {
  /** Default AutoSplit. */
  keyShareMode?: ConsumerKeyShareMode | undefined;
  /** Default false. */
  allowOutOfOrderDelivery?: boolean | undefined;
  /** Applies to Sticky mode only. */
  stickyRanges?: ConsumerKeyShareStickyRanges | undefined;
}

const KEY_SHARE_MODES = { AutoSplit: "AutoSplit", Sticky: "Sticky" } as const;

export function toDeadLetterPolicy(policy: DeadLetterPolicy | undefined): NativeDeadLetterPolicy | undefined {
  if (!isObject(policy)) return undefined;
  return {
    maxRedeliverCount: number(policy.maxRedeliverCount, 1, MAX_INT32) ?? MAX_INT32,
    deadLetterTopic: text(policy.deadLetterTopic),
    initialSubscriptionName: policy.initialSubscriptionName === false ? false : text(policy.initialSubscriptionName),
  };
}

/** @throws ResultError if all limits are disabled */
export function toBatchReceivePolicy(
  policy: ConsumerBatchReceivePolicy | undefined,
): NativeBatchReceivePolicy | undefined {
  if (!isObject(policy)) return undefined;
  const limit = (value: unknown, defaultValue: number, none: number): number =>
    typeof value === "number" ? (number(value, 1, MAX_INT32) ?? none) : defaultValue;
  const maxNumMessages = limit(policy.maxNumMessages, -1, -1);
  const maxNumBytes = limit(policy.maxNumBytes, 10 * 1024 * 1024, -1);
  const timeoutMs = limit(policy.timeoutMs, 100, 0);
  if (maxNumMessages > 0 || maxNumBytes > 0 || timeoutMs > 0) return { maxNumMessages, maxNumBytes, timeoutMs };
  throw configurationError("At least one of maxNumMessages, maxNumBytes and timeoutMs must be specified.");
}

/** @throws ResultError for an invalid range */
export function toKeySharedPolicy(
  policy: KeySharedPolicy | undefined,
  read: ConfigReader,
): NativeKeySharedPolicy | undefined {
  if (!isObject(policy)) return undefined;
  const allowOutOfOrderDelivery = flag(policy.allowOutOfOrderDelivery);
  const ranges = (Array.isArray(policy.stickyRanges) ? policy.stickyRanges : []).map(checkRange);
  const mode = read.nested("keySharedPolicy").choice("keyShareMode", KEY_SHARE_MODES) ?? "AutoSplit";
  return mode === "Sticky" ? { mode, ranges, allowOutOfOrderDelivery } : { mode, allowOutOfOrderDelivery };
}

function checkRange(range: ConsumerKeyShareStickyRange, index: number): ConsumerKeyShareStickyRange {
  if (!isObject(range)) throw configurationError(`Sticky range element at index ${index} is not an object`);
  const { start, end } = range;
  if (typeof start !== "number" || typeof end !== "number") {
    const expected = "missing 'start'/'end' or invalid type, should be number type";
    throw configurationError(`Invalid sticky range format at index ${index}: ${expected}`);
  }
  if (start <= end) return { start: toInteger(start), end: toInteger(end) };
  throw configurationError(`Invalid sticky range at index ${index}: start (${start}) > end (${end})`);
}

/** Unlike `isRecord`, keeps the declared type. */
function isObject(value: unknown): value is object {
  return isRecord(value);
}
