import { fullName, sharedDeadLetterTopicOf } from "@pulsewire/protocol/internal";
import { consumerNeeds } from "../../consumer/options/consumer-needs.ts";
import { redeliveryDelayMs } from "../../consumer/options/redelivery-backoff.ts";
import {
  asFamily,
  BOTH,
  isTopicNeed,
  type Need,
  TRANSACTION_NEED,
  topicNeed,
  withSubscription,
} from "../../needs/needs.ts";
import { consumerOptionsOf } from "./consumer-options.ts";
import { retriesForever } from "./handling-options.ts";
import { crashTopicOf, type HandlingPlan } from "./handling-plan.ts";

/**
 * Lists the topics, grants and broker features that a `Processor` needs, except the topics that depend on a pattern's
 * matches or on a family's tenants.
 */
export function handlingNeeds(plan: HandlingPlan): Need[] {
  const { options } = plan;
  const consumer = consumerOptionsOf(plan);
  const plain = plan.isFamily === true && consumer.topic !== undefined ? fullName(consumer.topic) : undefined;
  const deadLetterTopic = plan.deadLetterTopic ?? (plain && sharedDeadLetterTopicOf(plain, consumer.subscription));
  const deadLetterTopics = options.deadLetter === false || deadLetterTopic === undefined ? [] : [deadLetterTopic];
  const needs = consumerNeeds(consumer, deadLetterTopics, longestRetryDelayMs(plan)).map((need) =>
    isTopicNeed(need) && need.topic === plain ? asFamily(need, consumer.subscription) : need,
  );
  if (options.maxCrashes !== undefined) {
    const { subscription } = consumer;
    const consumers = [{ type: "Shared", subscription }, { type: "Exclusive" }] as const;
    needs.push(withSubscription({ ...topicNeed(crashTopicOf(plan), BOTH), consumers }, subscription));
  }
  return plan.isTransactional ? [...needs, TRANSACTION_NEED] : needs;
}

/** Returns the longest retry delay, or 0 if it is within `maxLocalDelayMs`, so that the broker need not delay it. */
function longestRetryDelayMs({ options, maxLocalDelayMs = 0 }: HandlingPlan): number {
  const { retry } = options;
  const retries = retriesForever(options) ? Number.MAX_SAFE_INTEGER : retry.maxAttempts - 1;
  const delayMs = retries === 0 ? 0 : redeliveryDelayMs(retry, retries - 1);
  return delayMs > maxLocalDelayMs ? delayMs : 0;
}
