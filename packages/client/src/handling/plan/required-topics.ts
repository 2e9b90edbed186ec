import { isNonPersistent, isScalable, retryTopicOf } from "@pulsewire/protocol/internal";
import { fullName } from "../../consumer/options/topic-selection.ts";
import { consumerOptionsOf } from "./consumer-options.ts";
import { crashTopicOf, type HandlingPlan } from "./handling-plan.ts";
import type { TopicDeclaration } from "./topic-declaration.ts";

/** Lists the topics that a `Processor` consumes or publishes to, except those that depend on a pattern's matches. */
export function requiredTopicsOf(plan: HandlingPlan): TopicDeclaration[] {
  const options = consumerOptionsOf(plan);
  const { subscription, subscriptionType, subscriptionInitialPosition, deadLetterPolicy } = options;
  const { topic, topics = topic === undefined ? [] : [topic] } = plan.consumer as { topic?: string; topics?: string[] };
  // A subscription only gets its properties from the consumer that creates it.
  const isOwnedByConsumer = options.subscriptionMode === "NonDurable" || options.subscriptionProperties !== undefined;
  const name = isOwnedByConsumer ? undefined : subscription;
  const type = subscriptionType === "Shared" ? "QUEUE" : "STREAM";
  const required = topics.map((one) => requireTopic(one, name, subscriptionInitialPosition, type));
  if (options.retryEnable && topics[0] !== undefined) {
    required.push(requireTopic(retryTopicOf(fullName(topics[0]), subscription), name));
  }
  if (plan.options.deadLetter !== false && plan.deadLetterTopic !== undefined) {
    required.push(requireTopic(plan.deadLetterTopic, deadLetterPolicy?.initialSubscriptionName));
  }
  if (plan.options.maxCrashes !== undefined) required.push(requireTopic(crashTopicOf(plan), subscription));
  return required;
}

function requireTopic(
  given: string,
  name: string | undefined,
  initialPosition: "Earliest" | "Latest" = "Earliest",
  type: "STREAM" | "QUEUE" = "QUEUE",
): TopicDeclaration {
  const topic = fullName(given);
  // Only a consumer can subscribe to a non-persistent topic, or at the end of a scalable one.
  const needsConsumer = isNonPersistent(topic) || (isScalable(topic) && initialPosition === "Latest");
  if (name === undefined || needsConsumer) return { topic, subscriptions: [] };
  return { topic, subscriptions: [isScalable(topic) ? { name, type } : { name, initialPosition }] };
}
