import type { TopicPartition, TopicPartitions } from "../../partitions/topic-partitions.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { PartitionConsumer, type PartitionConsumerOptions } from "../partition-consumer.ts";

/** How the consumer of one partition is made and attached: a reader has its own way. */
export interface PartitionMaker<T> {
  /** @param isLater whether the partition was created after the consumer subscribed */
  create(options: PartitionConsumerOptions<T>, isLater: boolean): PartitionConsumer<T>;
  /** Attaches it. Rejects as {@link PartitionConsumer.open}; whoever calls closes it then. */
  open(consumer: PartitionConsumer<T>, signal: AbortSignal | undefined, isLater: boolean): Promise<void>;
}

/** The way of a consumer. */
export function consumerMaker<T>(): PartitionMaker<T> {
  return {
    // Everything in a later partition was published after subscribe(). Latest would skip what arrived before its discovery.
    create: (parts, isLater) =>
      new PartitionConsumer(
        isLater ? { ...parts, options: { ...parts.options, subscriptionInitialPosition: "Earliest" } } : parts,
      ),
    open: (consumer, signal) => consumer.open(signal),
  };
}

/** What the options of a consumer are for one of its partitions. */
export function toPartitionOptions<T>(
  options: ResolvedConsumerOptions<T>,
  { count }: Pick<TopicPartitions, "count">,
  { topic }: TopicPartition,
  startPaused: boolean,
): ResolvedConsumerOptions<T> {
  const { receiverQueueSize, receiverQueueSizeBytes, maxTotalReceiverQueueSizeAcrossPartitions: total } = options;
  const share = count === 0 ? receiverQueueSize : Math.max(1, Math.floor(total / count));
  return {
    ...options,
    topic,
    receiverQueueSize: Math.min(receiverQueueSize, share),
    receiverQueueSizeBytes: Math.ceil(receiverQueueSizeBytes / Math.max(1, count)),
    startPaused,
    // A topic that was found and is deleted before it is attached to must not come back by that.
    forceTopicCreation: options.forceTopicCreation && options.selection.kind !== "pattern",
  };
}
