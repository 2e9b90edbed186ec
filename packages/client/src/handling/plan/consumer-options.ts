import { withoutDomain } from "@pulsewire/protocol/internal";
import { UNLIMITED_REDELIVERIES } from "../../consumer/dead-letter/dead-letter-policy.ts";
import { CRASH_TOPIC_PREFIX } from "../../consumer/dead-letter/retry-topics.ts";
import type { ConsumerOptions, ConsumerSettings } from "../../consumer/options/consumer-options.ts";
import { fullName, readTopicSelection } from "../../consumer/options/topic-selection.ts";
import { asListener, type MessageTaker } from "../../consumer/receiving/message-taker.ts";
import { OptionReader } from "../../options/option-reader.ts";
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
  readonly isTransactional?: boolean | undefined;
  /** Delays of the `retryTopic` mode up to this length pass in process, before the copy is published. */
  readonly maxLocalDelayMs?: number | undefined;
}

/** Returns how many messages keep the handlers busy. One more batch fills while the others run. */
export function activeMessagesOf({ options: { concurrency }, batch }: HandlingPlan): number {
  return batch === undefined ? concurrency : (concurrency + 1) * batch.maxMessages;
}

/** With manual acknowledgement, the scheduler does not know which messages the application still holds. */
export function canReturnPrefetch({ options, consumer, isManual, readsNonPersistent }: HandlingPlan): boolean {
  const isDurable = !readsNonPersistent && consumer.subscriptionMode !== "NonDurable";
  return options.subscriptionType === "Shared" && isDurable && isManual !== true;
}

/** Returns the topic of `maxCrashes`. Its name has a prefix, so that a pattern like `orders.*` does not match it. */
export function crashTopicOf({ consumer, options }: HandlingPlan): string {
  const selection = readTopicSelection(new OptionReader("consumer options", consumer));
  const nameIn = (namespace: string): string =>
    `persistent://${namespace}/${CRASH_TOPIC_PREFIX}${options.subscription}`;
  if (selection.kind === "pattern") return nameIn(selection.pattern.namespace);
  const first = selection.kind === "topic" ? selection.topic : (selection.topics[0] ?? "");
  return nameIn(withoutDomain(fullName(first)).split("/", 2).join("/"));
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
    receiverQueueSize: Math.max(readsNonPersistent ? 10_000 : 1000, activeMessagesOf(plan) * 2),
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
