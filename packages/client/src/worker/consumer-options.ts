import { UNLIMITED_REDELIVERIES } from "../consumer/dead-letter/dead-letter-policy.ts";
import type { ConsumerOptions, ConsumerSettings } from "../consumer/options/consumer-options.ts";
import { DEFAULT_RECEIVER_QUEUE_BYTES } from "../consumer/options/resolve-consumer-options.ts";
import { asListener, type MessageTaker } from "../consumer/receiving/message-taker.ts";
import type { BatchOptions, HandlingOptions } from "./handling-options.ts";

/** The subscription and failure handling of a `Scheduler`. */
export interface HandlingPlan {
  readonly options: HandlingOptions;
  /** The topics, the schema and any consumer options of the user, which `subscribe` validates. */
  readonly consumer: Partial<ConsumerSettings<unknown>>;
  /** Undefined if it depends on the message's topic. */
  readonly deadLetterTopic: string | undefined;
  readonly readsNonPersistent: boolean;
  /** Set if each call takes several messages. */
  readonly batch?: BatchOptions | undefined;
  /** Set if handlers settle their messages. They may do so through the consumer, so only the broker can count attempts. */
  readonly isManual?: boolean | undefined;
  /** Delays of the `retryTopic` mode up to this length pass in process, before the copy is published. */
  readonly maxLocalDelayMs?: number | undefined;
}

/** How much a scheduler takes from the receiver queue. */
export interface HeldLimits {
  /** Calls that are running or ready to start. */
  readonly calls: number;
  /** The messages of those calls. */
  readonly messages: number;
  /** Further messages, which wait for their key, a retry or a copy. */
  readonly waiting: number;
  readonly waitingBytes: number;
  /** Without `ordering`, an inline retry keeps its place among `messages`, so that later messages wait. */
  readonly isBlocking: boolean;
}

export function heldLimitsOf({ options: { concurrency, ordering, retry }, batch, consumer }: HandlingPlan): HeldLimits {
  // One more batch fills while the others run.
  const calls = batch === undefined ? concurrency : concurrency + 1;
  const bytes = consumer.receiverQueueSizeBytes ?? DEFAULT_RECEIVER_QUEUE_BYTES;
  return {
    calls,
    messages: calls * (batch?.maxMessages ?? 1),
    // Messages leave for the retry topic within a second. In the other modes they can stay for all their attempts.
    waiting: retry.mode === "retryTopic" ? 1000 : 10_000,
    // With `ordering: "topic"`, at most one entry of each partition waits.
    waitingBytes: ordering === "topic" ? Number.POSITIVE_INFINITY : bytes / 2,
    isBlocking: ordering === "none" && retry.mode === "inline",
  };
}

export function consumerOptionsOf(plan: HandlingPlan, taker?: MessageTaker): ConsumerOptions<unknown> {
  const { options, consumer, deadLetterTopic, readsNonPersistent } = plan;
  const { subscription, subscriptionType, subscriptionInitialPosition, deadLetter } = options;
  const { mode, minDelayMs, maxDelayMs, multiplier } = options.retry;
  return {
    subscription,
    subscriptionType,
    subscriptionInitialPosition,
    // Prefetches just enough to keep handlers busy, leaving the rest to other instances. A non-persistent topic
    // drops what does not fit, so its queue must hold a whole burst.
    autoScaledReceiverQueueSizeEnabled: !readsNonPersistent,
    receiverQueueSize: Math.max(readsNonPersistent ? 10_000 : 1000, heldLimitsOf(plan).messages * 2),
    // Finished work is repeated if the broker moves the partition before the acknowledgement arrives.
    acknowledgmentGroupTimeMs: 1,
    ...consumer,
    negativeAckRedeliveryBackoff: { minDelayMs, maxDelayMs, multiplier },
    messageListener: taker && asListener(taker),
    retryEnable: mode === "retryTopic",
    deadLetterPolicy: {
      // Attempts are counted here, so the consumer must never dead-letter automatically.
      maxRedeliverCount: UNLIMITED_REDELIVERIES,
      deadLetterTopic,
      initialSubscriptionName: deadLetter === false ? undefined : (deadLetter.initialSubscriptionName ?? subscription),
    },
  } as ConsumerOptions<unknown>;
}
