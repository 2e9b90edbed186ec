import type { ClientContext } from "../core/client-context.ts";
import { NotSupportedError } from "../errors.ts";
import { findPartitions, parseTopic } from "../lookup/topic-partitions.ts";
import { loadSchema } from "../schema/prepare-schema.ts";
import type { Consumer } from "./consumer.ts";
import { UNLIMITED_REDELIVERIES } from "./dead-letter/dead-letter-policy.ts";
import { resolveRetryTopics } from "./dead-letter/retry-topics.ts";
import { consumerFactory } from "./multi-topics/partition-factory.ts";
import { TopicsConsumer } from "./multi-topics/topics-consumer.ts";
import type { ResolvedConsumerOptions } from "./options/resolve-consumer-options.ts";
import { PartitionConsumer } from "./partition-consumer.ts";
import { createPatternConsumer } from "./pattern/create-pattern-consumer.ts";

/** Creates and subscribes a single-topic, multi-topic or pattern consumer. */
export async function createConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<Consumer<T>> {
  const { selection } = options;
  warnOfDeadLetterLoss(options, context);
  await loadSchema(options);
  switch (selection.kind) {
    case "topic":
      return options.retryEnable
        ? createRetryingConsumer(options, [selection.topic], context, signal)
        : createTopicConsumer(options, context, signal);
    case "topics":
      return options.retryEnable
        ? createRetryingConsumer(options, selection.topics, context, signal)
        : createTopicsConsumer(options, selection.topics, context, signal);
    case "pattern":
      return createPatternConsumer(options, selection, context, signal);
  }
}

/** Also subscribes to the retry letter topic. The default retry and dead letter names derive from the first topic. */
async function createRetryingConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  topics: readonly string[],
  context: ClientContext,
  signal: AbortSignal,
): Promise<Consumer<T>> {
  const { subscription, deadLetterPolicy: policy } = options;
  requireQueue(options);
  const [first] = topics.map(parseTopic);
  if (first === undefined || policy === undefined) return createTopicsConsumer(options, topics, context, signal);
  const deadLetterPolicy = { ...policy, ...(await resolveRetryTopics(first, subscription, policy, context, signal)) };
  const withRetryTopic = [...topics, deadLetterPolicy.retryLetterTopic];
  return createTopicsConsumer({ ...options, deadLetterPolicy }, withRetryTopic, context, signal);
}

function warnOfDeadLetterLoss<T>(options: ResolvedConsumerOptions<T>, { logger }: ClientContext): void {
  const { topic, subscription, deadLetterPolicy: policy } = options;
  if (policy === undefined || policy.maxRedeliverCount === UNLIMITED_REDELIVERIES) return;
  if (policy.initialSubscriptionName !== undefined) return;
  logger.warn(
    "dead letters are lost unless their topic has a subscription or retention: set deadLetterPolicy.initialSubscriptionName",
    { topic, subscription },
  );
}

async function createTopicConsumer<T>(
  given: ResolvedConsumerOptions<T>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<Consumer<T>> {
  const name = parseTopic(given.topic);
  const options = { ...given, topic: name.toString() };
  // Without this lookup, the broker would treat a partitioned topic's name as a separate, non-partitioned topic.
  const found = await findPartitions(name, context, { signal, autoCreate: options.forceTopicCreation });
  if (found.count === 0) {
    const consumer = new PartitionConsumer({ options, context, partitionIndex: name.partitionIndex });
    await consumer.open(signal);
    consumer.startListener();
    return consumer;
  }
  requireQueue(options);
  const consumer = new TopicsConsumer({ options, context, factory: consumerFactory<T>() });
  const { attachments } = consumer;
  await consumer.open(() => attachments.addFirst([found], signal));
  return consumer;
}

function requireQueue<T>({ receiverQueueSize, topic }: ResolvedConsumerOptions<T>): void {
  if (receiverQueueSize > 0) return;
  const message = "receiverQueueSize must be at least 1 for multiple topics or partitions";
  throw new NotSupportedError(message, { topic });
}

async function createTopicsConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  topics: readonly string[],
  context: ClientContext,
  signal: AbortSignal,
): Promise<Consumer<T>> {
  const names = topics.map(parseTopic);
  const request = { signal, autoCreate: options.forceTopicCreation };
  const found = await Promise.all(names.map((name) => findPartitions(name, context, request)));
  const consumer = new TopicsConsumer({ options, context, factory: consumerFactory<T>() });
  const { attachments } = consumer;
  await consumer.open(() => attachments.addFirst(found, signal));
  return consumer;
}
