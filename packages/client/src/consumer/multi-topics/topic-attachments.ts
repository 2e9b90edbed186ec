import { setMaxListeners } from "node:events";
import type { TopicName } from "@pulsewire/protocol";
import { AlreadyClosedError, PulsarError, UnknownServerError } from "../../errors.ts";
import {
  findPartitions,
  parseTopic,
  type TopicPartition,
  type TopicPartitions,
} from "../../partitions/topic-partitions.ts";
import { anySignal } from "../../util/any-signal.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import { PartitionAttacher, type PartitionAttacherOptions } from "./partition-attacher.ts";
import { settleAll } from "./together.ts";
import { TopicGrowth } from "./topic-growth.ts";

/** Only {@link TopicAttachments} and its attacher modify `set`. */
export interface TopicAttachmentsOptions<T> extends Omit<PartitionAttacherOptions<T>, "onFailed"> {
  /** Called when every topic has failed. */
  readonly onLastFailed: (error: PulsarError) => void;
}

/**
 * Adds and removes a consumer's topics, watches them for new partitions, and fails a topic when one of its partitions
 * fails. A pattern consumer instead adds and removes individual partitions as the broker lists them.
 */
export class TopicAttachments<T> {
  readonly #with: TopicAttachmentsOptions<T>;
  readonly #isOfPattern: boolean;
  readonly #attacher: PartitionAttacher<T>;
  readonly #growth: TopicGrowth;
  readonly #adding: Map<string, Promise<void>> = new Map();
  readonly #ended: AbortController = new AbortController();

  constructor(options: TopicAttachmentsOptions<T>) {
    this.#with = options;
    this.#isOfPattern = options.options.selection.kind === "pattern";
    this.#attacher = new PartitionAttacher({
      ...options,
      onFailed: (topic, partition, error) => this.#onFailed(topic, partition, error),
    });
    this.#growth = new TopicGrowth({
      intervalMs: options.options.autoUpdatePartitionsIntervalMs,
      context: options.context,
      known: (topic) => options.set.nextPartitionOf(topic),
      onMore: async (added, signal) => {
        await this.#attacher.attach([added], this.#either(signal), true);
      },
    });
    // Each subscribing partition adds a listener, so a high count is not a leak.
    setMaxListeners(0, this.#ended.signal);
  }

  /** Subscribes to all of the initial topics or none. */
  async addFirst(additions: readonly TopicPartitions[], signal: AbortSignal | undefined): Promise<void> {
    const { set } = this.#with;
    for (const { topic } of additions) set.note(topic, "connecting");
    await this.#attacher.attach(additions, this.#either(signal), false);
    for (const addition of additions) this.#watch(addition);
  }

  addTopic(topic: string, signal: AbortSignal | undefined): Promise<void> {
    let name: TopicName;
    try {
      name = parseTopic(topic);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    if (this.#with.set.partitionsOf(name.toString()).length > 0) return Promise.resolve();
    return this.#addOnce(name.toString(), async () => {
      const { context, options } = this.#with;
      const how = { signal: this.#either(signal), autoCreate: options.forceTopicCreation };
      const addition = await findPartitions(name, context, how);
      await this.#addLater(addition, signal, false);
      this.#watch(addition);
    });
  }

  /**
   * Subscribes to a partition that matched the pattern. Resolves with the error instead of rejecting.
   *
   * @param count the topic's known partition count
   * @param isLater whether the partition was created after the consumer subscribed
   */
  async addPartition(
    topic: string,
    partition: TopicPartition,
    how: { readonly count: number; readonly isLater: boolean; readonly signal: AbortSignal | undefined },
  ): Promise<PulsarError | undefined> {
    let failure: PulsarError | undefined;
    await this.#addOnce(partition.topic, async () => {
      const addition = { topic, partitions: [partition], count: how.count };
      try {
        await this.#addLater(addition, how.signal, how.isLater);
      } catch (error) {
        failure = toPulsarError(error, topic);
      }
    });
    return failure;
  }

  /** Full topic names, including failed topics. */
  get topics(): string[] {
    return this.#with.set.topics;
  }

  /** Full names of the consumed partitions. */
  get partitionNames(): string[] {
    return this.#with.set.all.map(({ topic }) => topic);
  }

  /** Whether the partition with this full name is consumed. */
  has(name: string): boolean {
    return this.#with.set.get(name) !== undefined;
  }

  /** Stops consuming a topic, and optionally deletes its subscription. */
  async removeTopic(topic: string, unsubscribes: boolean): Promise<void> {
    const { set, emit, onChange } = this.#with;
    const name = parseTopic(topic).toString();
    await this.#adding.get(name)?.catch(() => {});
    if (!set.has(name)) return;
    const wasWatched = await this.#growth.stop(name);
    try {
      if (unsubscribes) await this.#unsubscribe(set.partitionsOf(name), undefined);
    } catch (error) {
      if (wasWatched && set.has(name)) this.#growth.start(name);
      throw error;
    }
    if (!set.has(name)) return;
    const partitions = set.forget(name);
    onChange(undefined);
    await Promise.all(partitions.map((partition) => partition.close()));
    emit("topicRemoved", { topic: name });
  }

  /** Stops consuming a partition that pattern discovery no longer lists. */
  removePartition(topic: string, name: string): void {
    const { set } = this.#with;
    const partition = set.get(name);
    if (partition !== undefined) {
      set.remove(partition);
      void partition.close();
    }
    this.forgetIfEmpty(topic);
  }

  /** Removes a topic that has no consumers, such as a failed one. */
  forgetIfEmpty(topic: string | undefined): void {
    const { set, emit, onChange } = this.#with;
    if (topic === undefined || !set.has(topic) || set.partitionsOf(topic).length > 0) return;
    set.forget(topic);
    onChange(undefined);
    emit("topicRemoved", { topic });
  }

  pause(): void {
    this.#attacher.pause();
  }

  resume(): void {
    this.#attacher.resume();
  }

  /** Unsubscribes from every partition and removes those that succeed. */
  async unsubscribe(options: { readonly force?: boolean | undefined } | undefined): Promise<void> {
    const { set } = this.#with;
    const watched = this.#growth.topics;
    await this.#growth.stopAll();
    await Promise.allSettled(this.#adding.values());
    try {
      await this.#unsubscribe(set.all, options);
    } catch (error) {
      for (const topic of watched) if (set.has(topic)) this.#growth.start(topic);
      throw error;
    }
  }

  /** Closes all consumers and aborts pending subscribes. Never rejects. */
  async close(): Promise<void> {
    this.#ended.abort(new AlreadyClosedError("the consumer is closed", { topic: this.#with.options.topic }));
    await this.#growth.stopAll();
    await Promise.allSettled(this.#adding.values());
    await Promise.all(this.#with.set.all.map((partition) => partition.close()));
  }

  /** Concurrent calls for the same name share one attempt. */
  #addOnce(name: string, add: () => Promise<void>): Promise<void> {
    const running = this.#adding.get(name);
    if (running !== undefined) return running;
    const adding = add().finally(() => this.#adding.delete(name));
    this.#adding.set(name, adding);
    return adding;
  }

  /** Subscribes to a topic or partition outside the initial topic list. */
  async #addLater(addition: TopicPartitions, signal: AbortSignal | undefined, isLater: boolean): Promise<void> {
    const { set, emit, onChange } = this.#with;
    const { topic } = addition;
    let isNew = false;
    // A failed topic stays "failed" until the retry succeeds.
    if (!set.has(topic)) set.note(topic, "connecting");
    try {
      isNew = (await this.#attacher.attach([addition], this.#either(signal), isLater)).length > 0;
    } catch (error) {
      const isKnown = set.stateOf(topic) === "failed";
      if (!isKnown && set.partitionsOf(topic).length === 0) set.forget(topic);
      const isNews = this.#isOfPattern && !isKnown && !this.#ended.signal.aborted;
      if (isNews) this.#onNotAttached(topic, toPulsarError(error, topic));
      throw error;
    }
    onChange(undefined);
    if (isNew) emit("topicAdded", { topic });
  }

  #watch({ topic, count }: TopicPartitions): void {
    if (count > 0 && this.#with.options.autoUpdatePartitions && !this.#ended.signal.aborted) this.#growth.start(topic);
  }

  async #unsubscribe(
    partitions: readonly PartitionConsumer<T>[],
    options: { readonly force?: boolean | undefined } | undefined,
  ): Promise<void> {
    const { set } = this.#with;
    const unsubscribe = async (partition: PartitionConsumer<T>): Promise<void> => {
      await partition.unsubscribe(options);
      this.forgetIfEmpty(set.remove(partition));
    };
    await settleAll(partitions.map(unsubscribe));
  }

  #onFailed(topic: string, consumer: PartitionConsumer<T>, error: PulsarError | undefined): void {
    const { set, emit, onChange, onLastFailed } = this.#with;
    if (set.get(consumer.topic) !== consumer) return;
    const reason = error ?? new AlreadyClosedError("the partition consumer failed", { topic: consumer.topic });
    if (this.#isOfPattern) {
      set.remove(consumer);
      this.#onNotAttached(topic, reason);
      return;
    }
    // Fail the whole topic rather than silently skip one partition.
    const others = set.partitionsOf(topic);
    for (const partition of others) set.remove(partition);
    set.note(topic, "failed");
    void this.#growth.stop(topic);
    for (const partition of others) void partition.close();
    emit("topicFailed", { topic, error: reason });
    if ([...set.states.values()].every((state) => state === "failed")) onLastFailed(reason);
    else onChange(reason);
  }

  /** Handles a missing or failed partition of a pattern consumer. The next poll may rediscover it. */
  #onNotAttached(topic: string, error: PulsarError): void {
    const { set, emit, onChange } = this.#with;
    const isGone = error.code === "TOPIC_NOT_FOUND";
    const isEmpty = set.partitionsOf(topic).length === 0;
    if (isEmpty && isGone && set.has(topic)) {
      set.forget(topic);
      emit("topicRemoved", { topic });
    } else if (!isGone) {
      if (isEmpty) set.note(topic, "failed");
      emit("topicFailed", { topic, error });
    }
    onChange(error);
  }

  #either(signal: AbortSignal | undefined): AbortSignal {
    return signal === undefined ? this.#ended.signal : anySignal(this.#ended.signal, signal);
  }
}

function toPulsarError(error: unknown, topic: string): PulsarError {
  if (PulsarError.isPulsarError(error)) return error;
  return new UnknownServerError(`failed to subscribe: ${String(error)}`, { topic, cause: error });
}
