import { UNLIMITED_REDELIVERIES } from "../../consumer/dead-letter/dead-letter-policy.ts";
import type { ConsumerOptions } from "../../consumer/options/consumer-options.ts";
import { asListener, type MessageTaker } from "../../consumer/receiving/message-taker.ts";
import { READS_FAMILY } from "../../hidden-options/receiving.ts";
import { activeMessagesOf, type HandlingPlan } from "./handling-plan.ts";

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
    [READS_FAMILY]: plan.isFamily,
    negativeAckRedeliveryBackoff: { minDelayMs, maxDelayMs, multiplier },
    messageListener: taker && asListener(taker),
    retryEnable: mode === "retryTopic",
    deadLetterPolicy: {
      // The scheduler counts the attempts, so the consumer must never dead-letter automatically.
      maxRedeliverCount: UNLIMITED_REDELIVERIES,
      deadLetterTopic,
      initialSubscriptionName: deadLetter === false ? false : deadLetter.initialSubscriptionName,
    },
  } as ConsumerOptions<unknown>;
}
