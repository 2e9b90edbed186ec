import { isScalable, parseMemberName } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { NotAllowedError, TopicNotFoundError } from "../errors.ts";
import { withMissingGrant } from "../faults/missing-grant.ts";
import { PartitionProducer } from "../producer/partition-producer.ts";
import { PartitionedProducer } from "../producer/partitioned-producer.ts";
import type { ProducerSettings, ResolvedProducerOptions } from "../producer/producer-options.ts";
import type { ClassicTarget, TargetSettings } from "../producer/send-target.ts";
import { FamilyProducer } from "../producer/tenants/family-producer.ts";
import { type ConnectTarget, connectsOnDemand, MemberProducer } from "../producer/tenants/member-producer.ts";
import { TopicProducer } from "../producer/topic-producer.ts";
import { ScalableProducer } from "../scalable/scalable-producer.ts";
import { withProducerSchema } from "../schema/prepare-schema.ts";
import { LayoutWatch } from "../topics/layout-watch.ts";
import { countPartitions, parseTopic } from "../topics/topic-partitions.ts";
import { hasCode } from "../util/has-code.ts";
import { checkPlainTopic } from "./check-plain-topic.ts";

/** The objects of an idle producer of one partition. */
const PRODUCER_BYTES = 7 * 1024;

/** Creates and connects a producer. If one partition fails, closes the others and rejects with its error. */
export async function createProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal?: AbortSignal,
): Promise<TopicProducer<T>> {
  if (given.tenancy !== undefined || connectsOnDemand(given)) return createTenantProducer(given, context, signal);
  try {
    return await (isScalable(given.topic) ? createScalableProducer : createClassicProducer)(given, context, signal);
  } catch (error) {
    throw explained(error, given);
  }
}

function explained(error: unknown, options: ProducerSettings): unknown {
  return withMissingGrant(withMissingSubscription(withMissingTopic(error, options), options), grantOf(options));
}

function withMissingTopic(error: unknown, { tenancy }: ProducerSettings): unknown {
  if (tenancy === undefined || !hasCode(error, "TOPIC_NOT_FOUND")) return error;
  const { message, topic, serverError, serverMessage } = error;
  const advice = "topicPer creates a topic for each tenant, so allow automatic topic creation in the namespace";
  return new TopicNotFoundError(`${message}; ${advice}`, { topic, serverError, serverMessage, cause: error });
}

/** The broker's refusal does not name the subscription, and a dead letter producer has one by default. */
function withMissingSubscription(error: unknown, { initialSubscriptionName, tenancy }: ProducerSettings): unknown {
  if (!hasCode(error, "NOT_ALLOWED") || !error.message.includes("initial subscription")) return error;
  const { message, topic, producerName, serverError, serverMessage } = error;
  const context = { topic, producerName, serverError, serverMessage, cause: error };
  const advice =
    tenancy === undefined
      ? `create the subscription "${initialSubscriptionName}" on that topic, or set initialSubscriptionName to one that exists`
      : `topicPer creates "${initialSubscriptionName}" with each topic, so allow automatic subscription creation in the namespace`;
  return new NotAllowedError(`${message}; ${advice}`, context);
}

/** Apache Pulsar reports a missing `consume` permission for the initial subscription as one to produce. */
function grantOf({ topic, initialSubscriptionName, tenancy }: ProducerSettings): string {
  if (tenancy !== undefined) return 'both "produce" and "consume" on the whole namespace, which topicPer needs';
  if (initialSubscriptionName === undefined) return '"produce" on the topic or its namespace';
  const reason = `because of the initial subscription "${initialSubscriptionName}", even if that exists`;
  return `both "produce" and "consume" on ${topic}; it needs "consume" ${reason}`;
}

async function createClassicProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<TopicProducer<T>> {
  const topic = parseTopic(given.topic).toString();
  // Without this lookup, the broker would treat a partitioned topic as a plain topic that no consumer reads.
  const partitions = await countPartitions(topic, context, { signal });
  given.memoryAccount?.addFixed(Math.max(1, partitions) * PRODUCER_BYTES);
  const options = await withProducerSchema({ ...given, topic }, context, signal);
  return TopicProducer.open(options, context, (settings) => classicTarget(settings, partitions), signal);
}

function classicTarget<T>(settings: TargetSettings<T>, partitions: number): ClassicTarget {
  if (partitions > 0) return new PartitionedProducer(settings, partitions);
  return new PartitionProducer(settings, parseTopic(settings.options.topic).partitionIndex);
}

/** Serves a whole family, a member, or a member's retry or dead letter topic. */
async function createTenantProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<TopicProducer<T>> {
  const topic = parseTopic(given.topic).toString();
  const tenancy = given.tenancy && { ...given.tenancy, family: given.tenancy.family?.named(topic) };
  if (tenancy !== undefined) {
    const plain = { ...given, topic: parseMemberName(topic)?.family ?? topic };
    const create: typeof createProducer<T> = (options, own, until) =>
      createClassicProducer(options, own, until).catch((error: unknown) => Promise.reject(explained(error, plain)));
    await checkPlainTopic(plain, tenancy.parts, context, create, signal);
  }
  let { memoryAccount } = given;
  const connect: ConnectTarget<T> = async (settings, until) => {
    try {
      const partitions = await countPartitions(settings.options.topic, context, { signal: until });
      memoryAccount?.addFixed(Math.max(1, partitions) * PRODUCER_BYTES);
      // A later target replaces this one.
      memoryAccount = undefined;
      const target = classicTarget(settings, partitions);
      await target.open(until);
      return target;
    } catch (error) {
      throw explained(error, settings.options);
    }
  };
  const Target = tenancy?.family === undefined ? MemberProducer : FamilyProducer;
  const options = await withProducerSchema({ ...given, topic, tenancy }, context, signal);
  return TopicProducer.open(options, context, (settings) => new Target(settings, connect), signal);
}

async function createScalableProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<TopicProducer<T>> {
  const watch = await LayoutWatch.open(given.topic, context, { signal, autoCreate: true });
  try {
    const options = await withProducerSchema<ResolvedProducerOptions<T>, T>(given, context, signal);
    return await TopicProducer.open(options, context, (settings) => new ScalableProducer(settings, watch), signal);
  } catch (error) {
    await watch.close();
    throw error;
  }
}
