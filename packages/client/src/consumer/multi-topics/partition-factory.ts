import { isNonPersistent, parseMemberName } from "@pulsewire/protocol/internal";
import type { TopicPartition, TopicPartitions } from "../../topics/topic-partitions.ts";
import { patternRetryTopic } from "../dead-letter/retry-topics.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../partition-consumer.ts";
import type { PartitionConsumerOptions } from "../partition-context.ts";
import type { PrefetchBudget } from "../receiving/prefetch-budget.ts";
import { familyPolicyOf } from "./family-topics.ts";

/** Creates and opens partition consumers. Readers supply their own implementation. */
export interface PartitionFactory<T> {
  /** @param isLater whether the partition was created after the consumer subscribed */
  create(options: PartitionConsumerOptions<T>, isLater: boolean): PartitionConsumer<T>;
  /** Rejects like {@link PartitionConsumer.open}. The caller must then close the consumer. */
  open(consumer: PartitionConsumer<T>, signal: AbortSignal | undefined, isLater: boolean): Promise<void>;
}

export function consumerFactory<T>(): PartitionFactory<T> {
  return {
    // Everything in a later partition was published after subscribe(). Latest would skip what arrived before its discovery.
    create: (parts, isLater) =>
      new PartitionConsumer(
        isLater ? { ...parts, options: { ...parts.options, subscriptionInitialPosition: "Earliest" } } : parts,
      ),
    open: (consumer, signal) => consumer.open(signal),
  };
}

/** Whether a consumer gets the topic from the broker's list, and so lets go of it once it is deleted. */
export function isDiscovered<T>(options: ResolvedConsumerOptions<T>, topic: string): boolean {
  if (options.readsFamily) return parseMemberName(topic) !== undefined;
  return options.selection.kind === "pattern" && topic !== patternRetryTopic(options);
}

/** Derives a partition's options from the parent consumer's. */
export function toPartitionOptions<T>(
  options: ResolvedConsumerOptions<T>,
  { topic: parent, count }: Pick<TopicPartitions, "topic" | "count">,
  { topic }: TopicPartition,
  budget: PrefetchBudget,
): ResolvedConsumerOptions<T> {
  const { receiverQueueSize, receiverQueueSizeBytes, maxTotalReceiverQueueSizeAcrossPartitions: total } = options;
  const share = count === 0 ? receiverQueueSize : Math.max(1, Math.floor(total / count));
  const { deadLetterPolicy: policy, readsFamily, subscription } = options;
  const isFound = isDiscovered(options, parent) || options.javaRetryTopics?.includes(parent);
  // A non-persistent topic drops the messages that have no permit, and a server's account divides its own limit.
  const isExempt = isNonPersistent(topic) || options.memoryAccount !== undefined;
  return {
    ...options,
    topic,
    deadLetterPolicy: readsFamily && policy ? familyPolicyOf(policy, parent, subscription) : policy,
    receiverQueueSize: Math.min(receiverQueueSize, share),
    // While one partition waits for the broker, the others keep the application busy.
    growsReceiverQueue: false,
    receiverQueueSizeBytes: Math.ceil(receiverQueueSizeBytes / Math.max(1, count)),
    prefetchBudget: isExempt && !options.autoScaledReceiverQueueSizeEnabled ? undefined : budget,
    partitionCount: Math.max(1, count),
    // The parent pauses and resumes its partitions.
    startPaused: false,
    // Subscribing must not recreate a topic that was deleted after it was discovered.
    forceTopicCreation: options.forceTopicCreation && !isFound,
  };
}
