import type { ResolvedConsumerOptions } from "./resolve-consumer-options.ts";

const PARTITION = /-partition-\d+$/u;

export function retryTopicSuffix(subscription: string): string {
  return `-${subscription}-RETRY`;
}

export function retryTopicOf(topic: string, subscription: string): string {
  return `${topic}${retryTopicSuffix(subscription)}`;
}

/** Returns the default dead letter topic. */
export function deadLetterTopicOf(topic: string, subscription: string): string {
  return `${topic}-${subscription}-DLQ`;
}

/** A pattern consumer skips its own retry and dead letter topics, even if they match. */
export function isRetryOrDeadLetterTopic(
  topic: string,
  options: Pick<ResolvedConsumerOptions, "deadLetter" | "subscription">,
): boolean {
  const { deadLetter, subscription } = options;
  const endings = [deadLetterTopicOf("", subscription), retryTopicSuffix(subscription)];
  return endings.some((ending) => topic.endsWith(ending)) || (deadLetter !== false && deadLetter.topic === topic);
}

/** Returns the dead letter topic for all partitions, or undefined if it depends on the message's topic. */
export function deadLetterTopicFor(
  topic: string | RegExp,
  { deadLetter, subscription }: Pick<ResolvedConsumerOptions, "deadLetter" | "subscription">,
): string | undefined {
  const given = deadLetter === false ? undefined : deadLetter.topic;
  return (
    given ?? (typeof topic === "string" ? deadLetterTopicOf(topic.replace(PARTITION, ""), subscription) : undefined)
  );
}
