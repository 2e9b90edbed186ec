import { isScalable } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { NotAllowedError } from "../errors.ts";
import { withMissingGrant } from "../faults/missing-grant.ts";
import { PartitionProducer } from "../producer/partition-producer.ts";
import { PartitionedProducer } from "../producer/partitioned-producer.ts";
import type { ProducerSettings, ResolvedProducerOptions } from "../producer/producer-options.ts";
import type { SendTarget, TargetSettings } from "../producer/send-target.ts";
import { TopicProducer } from "../producer/topic-producer.ts";
import { ScalableProducer } from "../scalable/scalable-producer.ts";
import { withProducerSchema } from "../schema/prepare-schema.ts";
import { LayoutWatch } from "../topics/layout-watch.ts";
import { countPartitions, parseTopic } from "../topics/topic-partitions.ts";
import { hasCode } from "../util/has-code.ts";

/** The objects of an idle producer of one partition. */
const PRODUCER_BYTES = 7 * 1024;

/** Creates and connects a producer. If one partition fails, closes the others and rejects with its error. */
export async function createProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal?: AbortSignal,
): Promise<TopicProducer<T>> {
  try {
    return await (isScalable(given.topic) ? createScalableProducer : createClassicProducer)(given, context, signal);
  } catch (error) {
    throw withMissingGrant(withMissingSubscription(error, given), grantOf(given));
  }
}

/** The broker's refusal does not name the subscription, and a dead letter producer has one by default. */
function withMissingSubscription(error: unknown, { initialSubscriptionName }: ProducerSettings): unknown {
  if (!hasCode(error, "NOT_ALLOWED") || !error.message.includes("initial subscription")) return error;
  const { message, topic, producerName, serverError, serverMessage } = error;
  const context = { topic, producerName, serverError, serverMessage, cause: error };
  const advice = `create the subscription "${initialSubscriptionName}" on that topic, or set initialSubscriptionName to one that exists`;
  return new NotAllowedError(`${message}; ${advice}`, context);
}

/** Apache Pulsar reports a missing `consume` permission for the initial subscription as one to produce. */
function grantOf({ topic, initialSubscriptionName }: ProducerSettings): string {
  if (initialSubscriptionName === undefined) return '"produce" on the topic or its namespace';
  const reason = `because of the initial subscription "${initialSubscriptionName}", even if that exists`;
  return `both "produce" and "consume" on ${topic}; it needs "consume" ${reason}`;
}

async function createClassicProducer<T>(
  given: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal: AbortSignal | undefined,
): Promise<TopicProducer<T>> {
  const name = parseTopic(given.topic);
  const topic = name.toString();
  // Without this lookup, the broker would treat a partitioned topic as a plain topic that no consumer reads.
  const partitions = await countPartitions(topic, context, { signal });
  given.memoryAccount?.addFixed(Math.max(1, partitions) * PRODUCER_BYTES);
  const options = await withProducerSchema({ ...given, topic }, context, signal);
  const createTarget = (settings: TargetSettings<T>): SendTarget =>
    partitions === 0
      ? new PartitionProducer(settings, name.partitionIndex)
      : new PartitionedProducer(settings, partitions);
  return TopicProducer.open(options, context, createTarget, signal);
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
