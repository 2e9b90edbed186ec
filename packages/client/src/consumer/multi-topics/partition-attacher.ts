import type { ClientContext } from "../../core/client-context.ts";
import { NotAllowedError, type PulsarError } from "../../errors.ts";
import type { TopicPartition, TopicPartitions } from "../../lookup/topic-partitions.ts";
import type { Consumer, ConsumerEvents } from "../consumer.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import type { ConsumerSet } from "./consumer-set.ts";
import { type PartitionFactory, toPartitionOptions } from "./partition-factory.ts";
import { openAll } from "./promises.ts";

export interface PartitionAttacherOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ClientContext;
  readonly factory: PartitionFactory<T>;
  /** The user-facing consumer. */
  readonly owner: Consumer<T>;
  /** Receives each consumer once it has subscribed. */
  readonly set: ConsumerSet<T>;
  /** Called when a partition queues a message. */
  readonly onAvailable: (partition: PartitionConsumer<T>) => void;
  /** Called when a partition is added, removed or changes state. */
  readonly onChange: (error: PulsarError | undefined) => void;
  readonly emit: <K extends keyof ConsumerEvents>(name: K, event: ConsumerEvents[K]) => void;
  /** Called when a subscribed partition fails permanently. */
  readonly onFailed: (topic: string, partition: PartitionConsumer<T>, error: PulsarError | undefined) => void;
}

/** Partition events that are re-emitted unchanged. */
const FORWARDED = ["activeConsumerChange", "endOfTopic", "unreadableMessage", "chunksDiscarded"] as const;

/** Creates and subscribes partition consumers, and forwards their events. */
export class PartitionAttacher<T> {
  readonly #options: PartitionAttacherOptions<T>;
  #isPaused: boolean;

  constructor(options: PartitionAttacherOptions<T>) {
    this.#options = options;
    this.#isPaused = options.options.startPaused;
  }

  /** Pauses current and future partitions. */
  pause(): void {
    this.#isPaused = true;
    for (const partition of this.#options.set.all) partition.pause();
  }

  resume(): void {
    this.#isPaused = false;
    for (const partition of this.#options.set.all) partition.resume();
  }

  /**
   * Subscribes to all of the partitions or none. Resolves with the topics that had no consumers before.
   *
   * @param signal also closes the consumers that this call has already opened
   * @param isLater whether the partitions were created after the consumer subscribed
   */
  async attach(additions: readonly TopicPartitions[], signal: AbortSignal, isLater: boolean): Promise<string[]> {
    const { factory, set, onFailed } = this.#options;
    this.#requireNew(additions);
    const added = additions.flatMap((addition) =>
      addition.partitions.map((partition) => ({
        topic: addition.topic,
        partition,
        consumer: this.#create(addition, partition, isLater),
      })),
    );
    await openAll(
      added.map(({ consumer }) => consumer),
      (consumer, combinedSignal) => factory.open(consumer, combinedSignal, isLater),
      signal,
    );
    if (signal.aborted) {
      await Promise.all(added.map(({ consumer }) => consumer.close()));
      throw signal.reason;
    }
    const topics = additions.map(({ topic }) => topic).filter((topic) => set.partitionsOf(topic).length === 0);
    for (const { topic, partition, consumer } of added) {
      // The paused state may have changed while subscribing.
      if (this.#isPaused) consumer.pause();
      else consumer.resume();
      set.add(topic, partition.partitionIndex, consumer);
    }
    for (const { topic, consumer } of added) if (consumer.state === "failed") onFailed(topic, consumer, undefined);
    return topics;
  }

  /** @throws NotAllowedError if both a topic and one of its partitions are listed */
  #requireNew(additions: readonly TopicPartitions[]): void {
    const names = new Set<string>();
    for (const { topic: name } of additions.flatMap(({ partitions }) => partitions)) {
      if (names.has(name) || this.#options.set.get(name) !== undefined) {
        throw new NotAllowedError("cannot subscribe to both a partitioned topic and one of its partitions", {
          topic: name,
        });
      }
      names.add(name);
    }
  }

  #create(addition: TopicPartitions, partition: TopicPartition, isLater: boolean): PartitionConsumer<T> {
    const { options, context, factory, owner, onAvailable, emit, onChange, onFailed } = this.#options;
    const consumer: PartitionConsumer<T> = factory.create(
      {
        options: toPartitionOptions(options, addition, partition, this.#isPaused),
        // Only the parent consumer is registered with the client.
        context: { ...context, onClosed: () => {} },
        partitionIndex: partition.partitionIndex,
        owner,
        onAvailable: () => onAvailable(consumer),
      },
      isLater,
    );
    consumer.on("stateChange", ({ state, error }) => {
      if (state === "failed") onFailed(addition.topic, consumer, error);
      else if (state === "ready" || state === "reconnecting") onChange(error);
    });
    for (const name of FORWARDED) consumer.on(name, (event) => emit(name, event));
    return consumer;
  }
}
