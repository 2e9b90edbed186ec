import { fullName, isScalable, retryTopicOf } from "@pulsewire/protocol/internal";
import type { BaseConsumer } from "../consumer/base-consumer.ts";
import type { Consumer } from "../consumer/consumer.ts";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import { LeftoverRetries } from "../consumer/dead-letter/leftover-retries.ts";
import { isOtherCopyTopic } from "../consumer/dead-letter/other-copies.ts";
import { subscribeWithClaims } from "../consumer/dead-letter/retry-topic-claims.ts";
import {
  addJavaRetryTopic,
  isSkippedMatch,
  javaRetryTopicsOf,
  patternRetryTopic,
  resolveRetryTopics,
} from "../consumer/dead-letter/retry-topics.ts";
import { EarlierBacklog } from "../consumer/multi-topics/earlier-backlog.ts";
import { familySelectionOf } from "../consumer/multi-topics/family-topics.ts";
import { PatternTopics } from "../consumer/multi-topics/pattern-topics.ts";
import { TopicDiscovery, type TopicDiscoveryOptions } from "../consumer/multi-topics/topic-discovery.ts";
import { TopicsConsumer } from "../consumer/multi-topics/topics-consumer.ts";
import type { ResolvedConsumerOptions } from "../consumer/options/resolve-consumer-options.ts";
import type { TopicSelection } from "../consumer/options/topic-selection.ts";
import { PartitionConsumer } from "../consumer/partition-consumer.ts";
import { takerOf } from "../consumer/receiving/message-taker.ts";
import type { Closable } from "../core/client-context.ts";
import { NotSupportedError } from "../errors.ts";
import { ScalableConsumer } from "../scalable/scalable-consumer.ts";
import { loadSchema } from "../schema/prepare-schema.ts";
import { findPartitions, parseTopic } from "../topics/topic-partitions.ts";
import { mapInSlices } from "../util/map-in-slices.ts";

const MAX_LOGGED_TOPICS = 100;

type Created<T> = Consumer<T> & Closable & Pick<BaseConsumer<T>, "closeWith">;

/** Creates and subscribes a single-topic, multi-topic, pattern or family consumer. */
export async function createConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Consumer<T> & Closable> {
  await loadSchema(options, context, signal);
  const consumer = await subscribeWithClaims(options, context, signal, () =>
    createSelectedConsumer(options, context, signal),
  );
  const taker = takerOf(options.messageListener);
  if (taker?.leftovers === undefined || options.subscriptionMode !== "Durable") return consumer;
  const prefetchBudget = consumer instanceof TopicsConsumer ? consumer.attachments.prefetchBudget : undefined;
  const subscribe = (own: ResolvedConsumerOptions<T>, ownSignal: AbortSignal): Promise<TopicsConsumer<T>> =>
    createTopicsConsumer({ ...own, prefetchBudget }, [own.topic], context, ownSignal);
  consumer.closeWith(new LeftoverRetries({ consumer, options, context, taker, leftovers: taker.leftovers, subscribe }));
  return consumer;
}

function createSelectedConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Created<T>> {
  const { selection } = options;
  if (selection.kind === "pattern") return createPatternConsumer(options, selection, context, signal);
  if (options.readsFamily) return createFamilyConsumer(options, context, signal);
  const topics = selection.kind === "topic" ? [selection.topic] : selection.topics;
  if (options.retryEnable) return createRetryingConsumer(options, topics, context, signal);
  if (selection.kind === "topic" && !isScalable(selection.topic)) return createTopicConsumer(options, context, signal);
  return createTopicsConsumer(options, topics, context, signal);
}

/** Also subscribes to the retry letter topic. The default retry and dead letter names derive from the first topic. */
async function createRetryingConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  topics: readonly string[],
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Created<T>> {
  const { subscription, deadLetterPolicy: policy } = options;
  requireQueue(options);
  const [first] = topics;
  if (first === undefined || policy === undefined) return createTopicsConsumer(options, topics, context, signal);
  const deadLetterPolicy = { ...policy, ...(await resolveRetryTopics(first, subscription, policy, context, signal)) };
  const withRetryTopic = [...topics, deadLetterPolicy.retryLetterTopic];
  const consumed = new Set(withRetryTopic.map(fullName));
  const javaRetryTopics = javaRetryTopicsOf(topics, subscription, policy).filter((topic) => !consumed.has(topic));
  return createTopicsConsumer({ ...options, deadLetterPolicy, javaRetryTopics }, withRetryTopic, context, signal);
}

async function createTopicConsumer<T>(
  given: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Created<T>> {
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
  const consumer = new TopicsConsumer(options, context);
  await consumer.open(() => consumer.attachments.addFirst([found], signal));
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
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<TopicsConsumer<T>> {
  if (topics.some(isScalable)) {
    const scalable = new ScalableConsumer(options, context);
    await scalable.subscribe(topics, signal);
    return scalable;
  }
  const names = await mapInSlices(topics, parseTopic);
  const autoCreate = options.forceTopicCreation;
  const found = await mapInSlices(
    names,
    (name, own) => findPartitions(name, context, { signal: own, autoCreate }),
    signal,
  );
  const consumer = new TopicsConsumer(options, context);
  const { attachments } = consumer;
  await consumer.open(async () => {
    await attachments.addFirst(found, signal);
    for (const topic of options.javaRetryTopics ?? []) {
      await addJavaRetryTopic(topic, (existing) => attachments.addFound(existing, signal), context, signal);
    }
  });
  return consumer;
}

/** Creates a pattern consumer and subscribes to the topics that currently match, if any. */
async function createPatternConsumer<T>(
  options: ResolvedConsumerOptions<T>,
  selection: Extract<TopicSelection, { readonly kind: "pattern" }>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Created<T>> {
  const consumer = new TopicsConsumer(options, context);
  const topics = new PatternTopics(consumer.attachments, { retryTopic: patternRetryTopic(options) });
  const { pattern } = selection;
  const logged = new Set<string>();
  const isIncluded = (topic: string): boolean => {
    if (!pattern.matches(topic) || isSkippedMatch(topic, options)) return false;
    if (!isOtherCopyTopic(topic, pattern, options)) return true;
    if (logged.size < MAX_LOGGED_TOPICS && !logged.has(topic)) {
      logged.add(topic);
      context.logger.info("the pattern skips a retry, dead letter or crash topic that it does not name", { topic });
    }
    return false;
  };
  const discovery = discover({ ...selection, pattern: { ...pattern, matches: isIncluded }, context }, consumer, topics);
  await consumer.open(async () => topics.addFirst(await discovery.first(signal), signal), discovery);
  return consumer;
}

/**
 * Subscribes to a family's plain topic, which also checks the schema. The members follow in the background, so that
 * neither their number nor one that is stuck delays the start.
 */
async function createFamilyConsumer<T>(
  given: ResolvedConsumerOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<Created<T>> {
  requireQueue(given);
  const topic = parseTopic(given.topic).toString();
  const retryLetterTopic = retryTopicOf(topic, given.subscription);
  const deadLetterPolicy = given.deadLetterPolicy && { ...given.deadLetterPolicy, retryLetterTopic };
  const options = { ...given, topic, deadLetterPolicy };
  const request = { signal, autoCreate: options.forceTopicCreation };
  const own = options.retryEnable ? [topic, retryLetterTopic] : [topic];
  const found = await Promise.all(own.map((name) => findPartitions(parseTopic(name), context, request)));
  const consumer = new TopicsConsumer(options, context);
  const { attachments } = consumer;
  const backlog = new EarlierBacklog(() => consumer.getCursorsOf(topic), context, attachments.signal);
  const beforeAdding = takerOf(options.messageListener)?.keepsOrder ? () => backlog.untilFinished() : undefined;
  const members = new PatternTopics(attachments, { beforeAdding });
  const discovery = discover({ ...familySelectionOf(options), context }, consumer, members);
  let names: ReadonlySet<string> = new Set();
  await consumer.open(async () => {
    await attachments.addFirst(found, signal);
    names = await discovery.first(signal);
  }, discovery);
  members.update(names, false);
  return consumer;
}

function discover<T>(
  options: Omit<TopicDiscoveryOptions, "onTopics" | "onPollFailed">,
  consumer: TopicsConsumer<T>,
  topics: PatternTopics<T>,
): TopicDiscovery {
  return new TopicDiscovery({
    ...options,
    onTopics: (names, isPoll) => {
      topics.update(names, isPoll);
      consumer.onTopicsListed();
    },
    onPollFailed: (error) => consumer.onTopicsListed(error),
  });
}
