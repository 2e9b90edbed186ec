import { isScalable } from "@pulsewire/protocol/internal";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import { TopicsConsumer } from "../consumer/multi-topics/topics-consumer.ts";
import { type ResolvedConsumerOptions, resolveConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";
import { temporarySubscription } from "../consumer/subscription/role-prefix.ts";
import { PEEKS } from "../hidden-options/receiving.ts";
import { MEMORY_ACCOUNT } from "../hidden-options/sending.ts";
import { ConsumerReader } from "../reader/consumer-reader.ts";
import type { Reader } from "../reader/reader.ts";
import { readerFactory } from "../reader/reader-factory.ts";
import type { ResolvedReaderOptions } from "../reader/reader-options.ts";
import { validateMultiTopicStart } from "../reader/reader-start.ts";
import { reportSkips } from "../reader/skip-listener.ts";
import { ScalableReader } from "../scalable/scalable-reader.ts";
import { loadSchema } from "../schema/prepare-schema.ts";
import { findPartitions, parseTopic, type TopicPartitions } from "../topics/topic-partitions.ts";

/**
 * Creates and connects a reader for one or more topics. Cleans up on failure.
 *
 * @param onCreated called before a reader of classic topics connects, so that its listeners miss no event
 */
export async function createReader<T>(
  options: ResolvedReaderOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
  onCreated?: (reader: Reader<T>) => void,
): Promise<ConsumerReader<T>> {
  const scalable = options.topics.find(isScalable);
  if (scalable !== undefined) return readScalable(options, scalable, context, signal);
  const names = options.topics.map(parseTopic);
  await loadSchema(options, context, signal);
  const request = { signal, autoCreate: options.forceTopicCreation };
  const found = await Promise.all(names.map((name) => findPartitions(name, context, request)));
  const [first] = found;
  if (options.isMultiTopic || first === undefined)
    return readMany(options, options.title, found, context, signal, onCreated);
  return first.count === 0
    ? readOne(options, first, context, signal, onCreated)
    : readMany(options, first.topic, found, context, signal, onCreated);
}

async function readOne<T>(
  options: ResolvedReaderOptions<T>,
  { topic, partitions }: TopicPartitions,
  context: ConsumerContext,
  signal: AbortSignal,
  onCreated: ((reader: Reader<T>) => void) | undefined,
): Promise<ConsumerReader<T>> {
  const factory = readerFactory(options);
  const consumer = factory.create(
    {
      options: toConsumerOptions(options, topic, context, () => reader),
      context,
      partitionIndex: partitions[0]?.partitionIndex ?? -1,
    },
    false,
  );
  const reader: ConsumerReader<T> = new ConsumerReader(consumer);
  reportSkips(reader, options.skipListener);
  onCreated?.(reader);
  try {
    await factory.open(consumer, signal, false);
    consumer.startListener();
    return reader;
  } catch (error) {
    await reader.close();
    throw error;
  }
}

async function readMany<T>(
  options: ResolvedReaderOptions<T>,
  title: string,
  topics: readonly TopicPartitions[],
  context: ConsumerContext,
  signal: AbortSignal,
  onCreated: ((reader: Reader<T>) => void) | undefined,
): Promise<ConsumerReader<T>> {
  validateMultiTopicStart(options.start);
  const consumer = new TopicsConsumer(
    toConsumerOptions(options, title, context, () => reader),
    context,
    readerFactory(options),
  );
  const reader: ConsumerReader<T> = new ConsumerReader(consumer);
  reportSkips(reader, options.skipListener);
  onCreated?.(reader);
  await consumer.open(() => consumer.attachments.addFirst(topics, signal));
  return reader;
}

async function readScalable<T>(
  options: ResolvedReaderOptions<T>,
  topic: string,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<ConsumerReader<T>> {
  validateMultiTopicStart(options.start);
  await loadSchema(options, context, signal);
  // Resolved under another name, because some reader options are invalid for a consumer of a scalable topic.
  const consumerOptions = { ...toConsumerOptions(options, options.title, context, () => reader), topic };
  const reader: ScalableReader<T> = new ScalableReader(options, consumerOptions, context);
  reportSkips(reader, options.skipListener);
  await reader.open(signal);
  return reader;
}

function toConsumerOptions<T>(
  options: ResolvedReaderOptions<T>,
  topic: string,
  context: ConsumerContext,
  reader: () => Reader<T>,
): ResolvedConsumerOptions<T> {
  const {
    topics,
    isMultiTopic,
    title,
    start,
    readerName,
    subscriptionName,
    readerListener,
    skipListener,
    keyHashRanges,
    hasGeneratedName,
    memoryAccount,
    peeks,
    followsOriginals,
    ...shared
  } = options;
  return resolveConsumerOptions<T>(
    {
      ...shared,
      ...(memoryAccount && { [MEMORY_ACCOUNT]: memoryAccount }),
      ...(peeks && { [PEEKS]: true }),
      topic,
      ...(hasGeneratedName
        ? temporarySubscription(subscriptionName)
        : { subscription: subscriptionName, subscriptionMode: "NonDurable" }),
      consumerName: readerName,
      messageListener: readerListener && ((message) => readerListener(message, reader())),
    },
    context.random,
  );
}
