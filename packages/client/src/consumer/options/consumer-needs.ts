import {
  deadLetterTopicOf,
  parentTopicOf,
  partitionNameOf,
  retainingSubscriptionOf,
  retryTopicOf,
} from "@pulsewire/protocol/internal";
import { GENERATED_NAME, type HiddenConsumerOptions } from "../../hidden-options/receiving.ts";
import { BOTH, type Need, publishedNeed, topicNeed, withSubscription } from "../../needs/needs.ts";
import { OptionReader } from "../../options/option-reader.ts";
import type { ConsumerOptions } from "./consumer-options.ts";
import { namesOf, readTopicSelection } from "./topic-selection.ts";

/**
 * Lists what a consumer reads from and publishes to. The matches of a pattern are unknown, so they are left out.
 *
 * @param maxDelayMs the longest delay of a retry, if it is known
 */
export function consumerNeeds(
  options: ConsumerOptions<unknown> & HiddenConsumerOptions,
  deadLetterTopics: readonly string[],
  maxDelayMs?: number,
): Need[] {
  const { subscription, subscriptionType, subscriptionInitialPosition, deadLetterPolicy, schema } = options;
  const selection = readTopicSelection(new OptionReader("consumer options", options));
  const topics = namesOf(selection);
  const isDurable = options.subscriptionMode !== "NonDurable";
  const consumers = [
    { type: subscriptionType ?? "Exclusive", ...(!options[GENERATED_NAME] && { subscription, isDurable }) },
  ];
  // A subscription only gets its properties from the consumer that creates it.
  const isOwnedByConsumer = !isDurable || options.subscriptionProperties !== undefined;
  const name = isOwnedByConsumer ? undefined : subscription;
  const type = subscriptionType === "Shared" ? "QUEUE" : "STREAM";
  const needs: Need[] = topics.map((topic) =>
    withSubscription({ ...topicNeed(topic, ["consume"], schema), consumers }, name, subscriptionInitialPosition, type),
  );
  if (selection.kind === "pattern") needs.push({ namespace: selection.pattern.namespace, actions: ["consume"] });
  const retryTopic = deadLetterPolicy?.retryLetterTopic ?? (topics[0] && retryTopicOf(topics[0], subscription));
  if (options.retryEnable && retryTopic) {
    needs.push(withSubscription({ ...topicNeed(retryTopic, BOTH), consumers, maxDelayMs }, name));
  }
  const initialSubscriptionName = retainingSubscriptionOf(deadLetterPolicy, subscription);
  return [...needs, ...deadLetterTopics.map((topic) => publishedNeed(topic, initialSubscriptionName))];
}

/** @param partitions of each consumed topic. Without `retryEnable`, each partition has its own default topic. */
export function deadLetterTopicsOf(options: ConsumerOptions<unknown>, partitions: number): string[] {
  const { subscription, retryEnable, deadLetterPolicy: policy } = options;
  if (policy?.deadLetterTopic !== undefined) return [policy.deadLetterTopic];
  const topics = namesOf(readTopicSelection(new OptionReader("consumer options", options)));
  const sources = (): string[] => {
    if (retryEnable) return topics.slice(0, 1).map(parentTopicOf);
    if (policy === undefined) return [];
    const indexes = Array.from({ length: partitions }, (_, index) => index);
    return partitions === 0 ? topics : topics.flatMap((topic) => indexes.map((index) => partitionNameOf(topic, index)));
  };
  return sources().map((source) => deadLetterTopicOf(source, subscription));
}
