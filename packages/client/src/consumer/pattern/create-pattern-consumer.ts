import type { ClientContext } from "../../core/client-context.ts";
import type { Consumer } from "../consumer.ts";
import { isDeadLetterOrRetryTopic } from "../dead-letter/dead-letter-policy.ts";
import { consumerFactory } from "../multi-topics/partition-factory.ts";
import { TopicsConsumer } from "../multi-topics/topics-consumer.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { TopicSelection } from "../options/topic-selection.ts";
import { PatternTopics } from "./pattern-topics.ts";
import { TopicDiscovery } from "./topic-discovery.ts";

/** Creates a pattern consumer and subscribes to the topics that currently match, if any. */
export async function createPatternConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  selection: Extract<TopicSelection, { readonly kind: "pattern" }>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<Consumer<T>> {
  const consumer = new TopicsConsumer({ options, context, factory: consumerFactory<T>() });
  const topics = new PatternTopics(consumer.attachments);
  const { subscription, deadLetterPolicy: policy } = options;
  const { pattern } = selection;
  // Exclude the consumer's own dead letter and retry topics, even if they match.
  const isIncluded = (topic: string): boolean =>
    pattern.matches(topic) && !(policy !== undefined && isDeadLetterOrRetryTopic(topic, subscription, policy));
  const discovery = new TopicDiscovery({
    ...selection,
    pattern: { ...pattern, matches: isIncluded },
    context,
    onTopics: (names, isPoll) => topics.update(names, isPoll),
  });
  await consumer.open(async () => topics.addFirst(await discovery.first(signal), signal), discovery);
  return consumer;
}
