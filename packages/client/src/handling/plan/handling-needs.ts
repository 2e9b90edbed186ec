import { consumerNeeds } from "../../consumer/options/consumer-needs.ts";
import { BOTH, type Need, TRANSACTION_NEED, topicNeed, withSubscription } from "../../needs/needs.ts";
import { consumerOptionsOf } from "./consumer-options.ts";
import { crashTopicOf, type HandlingPlan } from "./handling-plan.ts";

/** Lists what a `Processor` needs, except the topics that depend on a pattern's matches. */
export function handlingNeeds(plan: HandlingPlan): Need[] {
  const { deadLetterTopic, options } = plan;
  const consumer = consumerOptionsOf(plan);
  const deadLetterTopics = options.deadLetter === false || deadLetterTopic === undefined ? [] : [deadLetterTopic];
  const needs = consumerNeeds(consumer, deadLetterTopics);
  if (options.maxCrashes !== undefined) {
    needs.push(withSubscription(topicNeed(crashTopicOf(plan), BOTH), consumer.subscription));
  }
  return plan.isTransactional ? [...needs, TRANSACTION_NEED] : needs;
}
