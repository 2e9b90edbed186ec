import { TopicName } from "@pulsewire/protocol";
import { classicNameOf, isScalable, reasonOf } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { InvalidTopicNameError } from "../errors.ts";
import type { PartitionsOptions } from "../lookup/lookup-service.ts";
import { retry } from "../session/retry.ts";

/** A partition or a non-partitioned topic. */
export interface TopicPartition {
  /** Fully qualified name. */
  readonly topic: string;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
}

export interface TopicPartitions {
  /** Fully qualified name. */
  readonly topic: string;
  readonly partitions: readonly TopicPartition[];
  /** 0 for a non-partitioned topic. */
  readonly count: number;
}

/** @throws InvalidTopicNameError */
export function parseTopic(topic: string): TopicName {
  try {
    return TopicName.parse(topic);
  } catch (cause) {
    throw new InvalidTopicNameError(`invalid topic ${JSON.stringify(topic)}: ${reasonOf(cause)}`, { topic, cause });
  }
}

/** Returns the partition count, or 0 if not partitioned. Retries transient errors until the operation timeout. */
export function countPartitions(topic: string, context: ClientContext, options: PartitionsOptions): Promise<number> {
  return retryLookup(topic, context, options.signal, () => context.lookup.partitions(topic, options));
}

/** Retries transient errors until the operation timeout. Meanwhile, they count as refusals of the topic. */
export function retryLookup<T>(
  topic: string,
  context: ClientContext,
  signal: AbortSignal | undefined,
  attempt: () => Promise<T>,
): Promise<T> {
  const { backoff, clock, random, operationTimeoutMs: timeoutMs } = context;
  const onRetry = (error: unknown): void => void context.refusals?.record(onRetry, topic, error);
  const result = retry(attempt, { timeoutMs, backoff, clock, random, signal, onRetry });
  return result.finally(() => context.refusals?.clear(onRetry));
}

/** Lists a topic's partitions. Retries like {@link countPartitions}. */
export async function findPartitions(
  name: TopicName,
  context: ClientContext,
  options: PartitionsOptions,
): Promise<TopicPartitions> {
  const count = await countPartitions(name.toString(), context, options);
  return { topic: name.toString(), partitions: partitionsOf(name, count), count };
}

/** Lists the partitions starting at `from`, or the topic itself if it is not partitioned. */
export function partitionsOf(name: TopicName, count: number, from = 0): TopicPartition[] {
  if (count === 0) return [{ topic: name.toString(), partitionIndex: name.partitionIndex }];
  return Array.from({ length: count - from }, (_, offset) => ({
    topic: name.partition(from + offset).toString(),
    partitionIndex: from + offset,
  }));
}

/** @throws InvalidTopicNameError. A broker would close the connection on a name that it cannot parse. */
export function checkScalableName(topic: string): void {
  let cause: unknown;
  try {
    const { cluster, isPartition } = TopicName.parse(classicNameOf(topic));
    if (isScalable(topic) && cluster === undefined && !isPartition) return;
  } catch (error) {
    cause = error;
  }
  const rule = "a scalable topic is named topic://tenant/namespace/topic, without a partition suffix";
  throw new InvalidTopicNameError(`invalid topic ${JSON.stringify(topic)}: ${rule}`, { topic, cause });
}
