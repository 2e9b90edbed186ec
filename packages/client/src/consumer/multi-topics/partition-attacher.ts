import type { ClientContext } from "../../client-context.ts";
import { NotAllowedError, type PulsarError } from "../../errors.ts";
import type { TopicPartition, TopicPartitions } from "../../partitions/topic-partitions.ts";
import type { Consumer, ConsumerEvents } from "../consumer.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import type { ConsumerSet } from "./consumer-set.ts";
import { type PartitionMaker, toPartitionOptions } from "./partition-maker.ts";
import { openTogether } from "./together.ts";

/** What partitions are attached with, and who is told of them. */
export interface PartitionAttacherOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ClientContext;
  readonly maker: PartitionMaker<T>;
  /** The consumer that the application has. */
  readonly owner: Consumer<T>;
  /** Where those that are attached go. */
  readonly set: ConsumerSet<T>;
  /** A partition has a message that may be drawn. */
  readonly onAvailable: (partition: PartitionConsumer<T>) => void;
  /** The state of a partition has changed, or the partitions have. */
  readonly onChange: (error: PulsarError | undefined) => void;
  readonly emit: <K extends keyof ConsumerEvents>(name: K, event: ConsumerEvents[K]) => void;
  /** A partition that was attached has failed for good. */
  readonly onFailed: (topic: string, partition: PartitionConsumer<T>, error: PulsarError | undefined) => void;
}

/** Events of a partition that are the consumer's as they are. */
const FORWARDED = ["activeConsumerChange", "endOfTopic", "unreadableMessage", "chunksDiscarded"] as const;

/** Makes consumers of partitions, attaches them, and hears what becomes of them. */
export class PartitionAttacher<T> {
  readonly #with: PartitionAttacherOptions<T>;
  #isPaused: boolean;

  constructor(options: PartitionAttacherOptions<T>) {
    this.#with = options;
    this.#isPaused = options.options.startPaused;
  }

  /** Those that are attached, and those that will be, ask for no more messages. */
  pause(): void {
    this.#isPaused = true;
    for (const partition of this.#with.set.all) partition.pause();
  }

  /** They ask for messages again. */
  resume(): void {
    this.#isPaused = false;
    for (const partition of this.#with.set.all) partition.resume();
  }

  /**
   * Attaches to partitions, all or none; resolves with the topics that had none before.
   *
   * @param signal gives up, also what was just attached
   * @param isLater whether the partitions were created after the consumer subscribed
   */
  async attach(additions: readonly TopicPartitions[], signal: AbortSignal, isLater: boolean): Promise<string[]> {
    const { maker, set, onFailed } = this.#with;
    this.#requireNew(additions);
    const added = additions.flatMap((addition) =>
      addition.partitions.map((partition) => ({
        topic: addition.topic,
        partition,
        consumer: this.#create(addition, partition, isLater),
      })),
    );
    await openTogether(
      added.map(({ consumer }) => consumer),
      (consumer, either) => maker.open(consumer, either, isLater),
      signal,
    );
    if (signal.aborted) {
      await Promise.all(added.map(({ consumer }) => consumer.close()));
      throw signal.reason;
    }
    const topics = additions.map(({ topic }) => topic).filter((topic) => set.partitionsOf(topic).length === 0);
    for (const { topic, partition, consumer } of added) {
      // Whichever it was meanwhile.
      if (this.#isPaused) consumer.pause();
      else consumer.resume();
      set.add(topic, partition.partitionIndex, consumer);
    }
    for (const { topic, consumer } of added) if (consumer.state === "failed") onFailed(topic, consumer, undefined);
    return topics;
  }

  /** @throws NotAllowedError for a topic together with one of its partitions by name */
  #requireNew(additions: readonly TopicPartitions[]): void {
    const names = new Set<string>();
    for (const { topic: name } of additions.flatMap(({ partitions }) => partitions)) {
      if (names.has(name) || this.#with.set.get(name) !== undefined) {
        throw new NotAllowedError("the partition is consumed already, as a part of another topic", { topic: name });
      }
      names.add(name);
    }
  }

  #create(addition: TopicPartitions, partition: TopicPartition, isLater: boolean): PartitionConsumer<T> {
    const { options, context, maker, owner, onAvailable, emit, onChange, onFailed } = this.#with;
    const consumer: PartitionConsumer<T> = maker.create(
      {
        options: toPartitionOptions(options, addition, partition, this.#isPaused),
        // The client is to forget the whole only.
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
