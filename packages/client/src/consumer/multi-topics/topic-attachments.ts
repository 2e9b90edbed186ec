import { setMaxListeners } from "node:events";
import type { TopicName } from "@pulsewire/protocol";
import { anySignal, isNonPersistent, isScalable } from "@pulsewire/protocol/internal";
import {
  AlreadyClosedError,
  NotAllowedError,
  NotSupportedError,
  PulsarError,
  UnknownServerError,
} from "../../errors.ts";
import type { Message } from "../../message.ts";
import { topicEvent } from "../../options/call-options.ts";
import { PartitionUpdates } from "../../topics/partition-updates.ts";
import {
  findPartitions,
  parseTopic,
  partitionsOf,
  type TopicPartition,
  type TopicPartitions,
} from "../../topics/topic-partitions.ts";
import { mapInSlices } from "../../util/map-in-slices.ts";
import { openAll } from "../../util/open-all.ts";
import type { Consumer, ConsumerEvents, UnsubscribeOptions } from "../consumer.ts";
import type { ConsumerContext } from "../consumer-context.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import { settleAll } from "../promises.ts";
import { PrefetchBudget } from "../receiving/prefetch-budget.ts";
import type { ConsumerSet } from "./consumer-set.ts";
import type { FanInQueue } from "./fan-in-queue.ts";
import { isDiscovered, type PartitionFactory, toPartitionOptions } from "./partition-factory.ts";

interface TopicAttachmentsOptions<T> {
  readonly options: ResolvedConsumerOptions<T>;
  readonly context: ConsumerContext;
  readonly factory: PartitionFactory<T>;
  /** The user-facing consumer. */
  readonly owner: Consumer<T>;
  /** Receives each consumer once it has subscribed. Only {@link TopicAttachments} modifies it. */
  readonly set: ConsumerSet<T>;
  readonly queue: FanInQueue<Message<T>, PartitionConsumer<T>>;
  /** Called when a partition is added, removed or changes state. */
  readonly onChange: (error: PulsarError | undefined) => void;
  readonly emit: <K extends keyof ConsumerEvents>(name: K, event: ConsumerEvents[K]) => void;
  /** Called when every topic has failed. */
  readonly onLastFailed: (error: PulsarError) => void;
}

/** Partition events that are re-emitted unchanged. */
const FORWARDED = [
  "activeConsumerChange",
  "endOfTopic",
  "unreadableMessage",
  "chunksDiscarded",
  "historyChange",
] as const;

/**
 * Adds and removes a consumer's topics, watches them for new partitions, and fails a topic when one of its partitions
 * fails. The topics of a pattern or family are instead added and removed by partition, as the broker lists them.
 */
export class TopicAttachments<T> {
  /** The discovered partitions that have failed, and that the next poll tries again. */
  readonly failures: Map<string, ConsumerEvents["topicFailed"]> = new Map();
  readonly prefetchBudget: PrefetchBudget;
  readonly #options: TopicAttachmentsOptions<T>;
  /** Polls for new partitions, by topic. */
  readonly #polls: Map<string, PartitionUpdates> = new Map();
  readonly #adding: Map<string, Promise<void>> = new Map();
  /** Closes of partitions that have left the set. */
  readonly #leaving: Set<Promise<void>> = new Set();
  readonly #ended: AbortController = new AbortController();
  /** Topics that share a signal also share its link to `#ended`, because an abort visits every link. */
  readonly #links: WeakMap<AbortSignal, AbortSignal> = new WeakMap();
  #isPaused: boolean;
  #hasStarted = false;

  constructor(options: TopicAttachmentsOptions<T>) {
    this.#options = options;
    this.#isPaused = options.options.startPaused;
    const { prefetchBudget, receiverQueueSizeBytes } = options.options;
    this.prefetchBudget = prefetchBudget ?? new PrefetchBudget(receiverQueueSizeBytes, () => options.set.size);
    // Each subscribing partition adds a listener, so a high count is not a leak.
    setMaxListeners(0, this.#ended.signal);
  }

  /** Aborts when the consumer closes. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Subscribes to all of the initial topics or none. */
  async addFirst(additions: readonly TopicPartitions[], signal: AbortSignal | undefined): Promise<void> {
    const { set } = this.#options;
    for (const { topic } of additions) set.register(topic, "connecting");
    await this.#attach(additions, this.#linkSignal(signal), false);
    for (const addition of additions) this.#watch(addition);
  }

  /** @param isLater whether a new subscription starts at the first message */
  addTopic(topic: string, signal: AbortSignal | undefined, isLater = false): Promise<void> {
    if (typeof topic === "string" && isScalable(topic)) {
      const message = "addTopic() is not supported for a scalable topic: list it in topics when you subscribe";
      return Promise.reject(new NotSupportedError(message, { topic }));
    }
    let name: TopicName;
    try {
      name = parseTopic(topic);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    if (this.#options.set.partitionsOf(name.toString()).length > 0) return Promise.resolve();
    return this.#addOnce(name.toString(), async () => {
      const { context, options } = this.#options;
      const request = { signal: this.#linkSignal(signal), autoCreate: options.forceTopicCreation };
      await this.addFound(await findPartitions(name, context, request), signal, isLater);
    });
  }

  /** Subscribes to a topic whose partitions are known. A failure does not affect the other topics. */
  async addFound(addition: TopicPartitions, signal: AbortSignal | undefined, isLater = false): Promise<void> {
    await this.#addLater(addition, signal, isLater);
    this.#watch(addition);
  }

  /**
   * Subscribes to a partition that matched the pattern. Resolves with the error instead of rejecting.
   *
   * @param request.count the topic's known partition count
   * @param request.isLater whether the partition was created after the consumer subscribed
   */
  async addPartition(
    topic: string,
    partition: TopicPartition,
    request: { readonly count: number; readonly isLater: boolean; readonly signal: AbortSignal | undefined },
  ): Promise<PulsarError | undefined> {
    let failure: PulsarError | undefined;
    await this.#addOnce(partition.topic, async () => {
      const addition = { topic, partitions: [partition], count: request.count };
      try {
        this.#ended.signal.throwIfAborted();
        await this.#addLater(addition, request.signal, request.isLater);
      } catch (error) {
        failure = toPulsarError(error, topic);
      }
    });
    if (this.#ended.signal.aborted || (failure === undefined && !this.failures.has(partition.topic))) return failure;
    this.#recordResult(topic, partition.topic, failure);
    this.#options.onChange(failure);
    return failure;
  }

  /** Registers a scalable topic, which is ready even while it has no segments. */
  registerSegmented(topic: string): void {
    this.#options.set.register(topic, "ready");
  }

  /** Subscribes to a segment of a scalable topic. */
  async addSegment(addition: TopicPartitions, signal: AbortSignal, factory: PartitionFactory<T>): Promise<void> {
    await this.#attach([addition], this.#linkSignal(signal), false, factory);
  }

  /** Stops delivering from a segment. The caller closes its consumer. */
  removeSegment(consumer: PartitionConsumer<T>): void {
    const topic = this.#options.set.remove(consumer);
    if (topic === undefined) return;
    this.registerSegmented(topic);
    this.#options.onChange(undefined);
  }

  /** Whether the partition with this full name is consumed. */
  has(name: string): boolean {
    return this.#options.set.get(name) !== undefined;
  }

  /** Stops consuming a topic, and optionally deletes its subscription. */
  async removeTopic(topic: string, unsubscribes: boolean, signal?: AbortSignal): Promise<void> {
    const { set, emit, onChange } = this.#options;
    const name = parseTopic(topic).toString();
    await this.#adding.get(name)?.catch(() => {});
    signal?.throwIfAborted();
    if (!set.has(name)) return;
    const wasWatched = await this.#stopPolling(name);
    try {
      if (unsubscribes) await this.#unsubscribe(set.partitionsOf(name), { signal });
    } catch (error) {
      if (wasWatched && set.has(name)) this.#startPolling(name);
      throw error;
    }
    if (!set.has(name)) return;
    const partitions = set.forget(name);
    onChange(undefined);
    await Promise.all(partitions.map((partition) => this.#closeRemoved(partition)));
    emit("topicRemoved", topicEvent(name));
  }

  /** Stops consuming a partition that pattern discovery no longer lists. */
  removePartition(topic: string, name: string): void {
    const { set } = this.#options;
    const partition = set.get(name);
    if (this.failures.delete(name)) this.#options.onChange(undefined);
    if (partition !== undefined) {
      set.remove(partition);
      void this.#closeRemoved(partition);
    }
    this.forgetIfEmpty(topic);
  }

  /** Removes a topic that has no consumers, such as a failed one. */
  forgetIfEmpty(topic: string | undefined): void {
    const { set, emit, onChange } = this.#options;
    if (topic === undefined || !set.has(topic) || set.partitionsOf(topic).length > 0) return;
    set.forget(topic);
    onChange(undefined);
    emit("topicRemoved", topicEvent(topic));
  }

  /** Pauses current and future partitions. */
  pause(): void {
    this.#isPaused = true;
    for (const partition of this.#options.set.all) partition.pause();
  }

  resume(): void {
    this.#isPaused = false;
    for (const partition of this.#options.set.all) this.#applyPause(partition);
  }

  /** Lets the partitions prefetch. Call once the consumer's start awaits no more responses. */
  start(): void {
    this.#hasStarted = true;
    for (const partition of this.#options.set.all) this.#applyPause(partition);
  }

  /**
   * On a narrow link, the responses that the start awaits would time out behind prefetched messages. A non-persistent
   * topic has no backlog, and drops messages without permits.
   */
  #applyPause(partition: PartitionConsumer<T>): void {
    if (this.#isPaused || !(this.#hasStarted || isNonPersistent(partition.topic))) partition.pause();
    else partition.resume();
  }

  /** Unsubscribes from every partition and removes those that succeed. */
  async unsubscribe(options: UnsubscribeOptions): Promise<void> {
    const { set } = this.#options;
    const watched = [...this.#polls.keys()];
    await this.#stopAllPolling();
    await Promise.allSettled(this.#adding.values());
    try {
      await this.#unsubscribe(set.all, options);
    } catch (error) {
      for (const topic of watched) if (set.has(topic)) this.#startPolling(topic);
      throw error;
    }
  }

  /** Closes all consumers and aborts pending subscribes. Never rejects. */
  async close(): Promise<void> {
    this.#ended.abort(new AlreadyClosedError("the consumer is closed", { topic: this.#options.options.topic }));
    await this.#stopAllPolling();
    await Promise.allSettled(this.#adding.values());
    await mapInSlices(this.#options.set.all, (partition) => partition.close());
    await Promise.all(this.#leaving);
  }

  #closeRemoved(partition: PartitionConsumer<T>): Promise<void> {
    const closed = partition.close().finally(() => this.#leaving.delete(closed));
    this.#leaving.add(closed);
    return closed;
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
    const { options, set, emit, onChange } = this.#options;
    const { topic } = addition;
    let isNew = false;
    // A failed topic stays "failed" until the retry succeeds.
    if (!set.has(topic)) set.register(topic, "connecting");
    try {
      isNew = (await this.#attach([addition], this.#linkSignal(signal), isLater)).length > 0;
    } catch (error) {
      const isKnown = set.stateOf(topic) === "failed";
      if (!isKnown && set.partitionsOf(topic).length === 0) set.forget(topic);
      const isRetried = options.selection.kind === "pattern" || isDiscovered(options, topic);
      const shouldReport = isRetried && !isKnown && !this.#ended.signal.aborted;
      if (shouldReport) this.#onNotAttached(topic, toPulsarError(error, topic));
      throw error;
    }
    onChange(undefined);
    if (isNew) emit("topicAdded", topicEvent(topic));
  }

  /**
   * Subscribes to all of the partitions or none. Resolves with the topics that had no consumers before.
   *
   * @param signal also closes the consumers that this call has already opened
   * @param isLater whether the partitions were created after the consumer subscribed
   */
  async #attach(
    additions: readonly TopicPartitions[],
    signal: AbortSignal,
    isLater: boolean,
    factory = this.#options.factory,
  ): Promise<string[]> {
    const { set, context } = this.#options;
    this.#requireNew(additions);
    const created: PartitionConsumer<T>[] = [];
    let failure: unknown;
    const added = await mapInSlices(
      additions.flatMap((addition) => addition.partitions.map((partition) => ({ addition, partition }))),
      ({ addition, partition }) => {
        // An error for each partition would exhaust the heap of a server that is refusing many sessions.
        if (failure !== undefined) throw failure;
        try {
          const consumer = this.#create(addition, partition, isLater, factory);
          created.push(consumer);
          return { topic: addition.topic, partition, consumer };
        } catch (error) {
          failure = error;
          throw error;
        }
      },
    ).catch(async (error: unknown) => {
      // A server may have room for only some of them.
      await mapInSlices(created, (consumer) => consumer.close());
      throw error;
    });
    await openAll(
      created,
      (consumer, combinedSignal) => factory.open(consumer, combinedSignal, isLater),
      signal,
      context.clock,
    );
    if (signal.aborted) {
      await Promise.all(added.map(({ consumer }) => consumer.close()));
      throw signal.reason;
    }
    const topics = additions.map(({ topic }) => topic).filter((topic) => set.partitionsOf(topic).length === 0);
    for (const { topic, partition, consumer } of added) {
      // The paused state may have changed while subscribing.
      this.#applyPause(consumer);
      set.add(topic, partition.partitionIndex, consumer);
    }
    for (const { topic, consumer } of added)
      if (consumer.state === "failed") this.#onFailed(topic, consumer, undefined);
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

  #create(
    addition: TopicPartitions,
    partition: TopicPartition,
    isLater: boolean,
    factory: PartitionFactory<T>,
  ): PartitionConsumer<T> {
    const { options, context, owner, queue, emit, onChange } = this.#options;
    const consumer: PartitionConsumer<T> = factory.create(
      {
        options: toPartitionOptions(options, addition, partition, this.prefetchBudget),
        context,
        partitionIndex: partition.partitionIndex,
        owner,
        onAvailable: () => queue.onAvailable(consumer),
      },
      isLater,
    );
    this.#applyPause(consumer);
    consumer.on("stateChange", ({ state, error }) => {
      if (state === "failed") this.#onFailed(addition.topic, consumer, error);
      else if (state === "ready" || state === "reconnecting") onChange(error);
    });
    for (const name of FORWARDED) consumer.on(name, (event) => emit(name, event));
    return consumer;
  }

  #watch({ topic, count }: TopicPartitions): void {
    if (count > 0 && this.#options.options.autoUpdatePartitions) this.#startPolling(topic);
  }

  #startPolling(topic: string): void {
    if (this.#ended.signal.aborted || this.#polls.has(topic)) return;
    const { options, context, set } = this.#options;
    const updates = new PartitionUpdates({
      topic,
      intervalMs: options.autoUpdatePartitionsIntervalMs,
      context,
      known: () => set.nextPartitionOf(topic),
      // A rejection is logged and retried on the next poll.
      onMore: async (count, signal) => {
        const partitions = partitionsOf(parseTopic(topic), count, set.nextPartitionOf(topic));
        await this.#attach([{ topic, partitions, count }], this.#linkSignal(signal), true);
      },
    });
    this.#polls.set(topic, updates);
    updates.start();
  }

  /** Cancels any poll in progress. Resolves with whether the topic was being watched. */
  async #stopPolling(topic: string): Promise<boolean> {
    const updates = this.#polls.get(topic);
    this.#polls.delete(topic);
    await updates?.stop();
    return updates !== undefined;
  }

  async #stopAllPolling(): Promise<void> {
    await Promise.all([...this.#polls.keys()].map((topic) => this.#stopPolling(topic)));
  }

  async #unsubscribe(partitions: readonly PartitionConsumer<T>[], options: UnsubscribeOptions): Promise<void> {
    const { set } = this.#options;
    const unsubscribe = async (partition: PartitionConsumer<T>): Promise<void> => {
      await partition.unsubscribe(options);
      this.forgetIfEmpty(set.remove(partition));
    };
    await settleAll(partitions.map(unsubscribe));
  }

  #onFailed(topic: string, consumer: PartitionConsumer<T>, error: PulsarError | undefined): void {
    const { set } = this.#options;
    if (set.get(consumer.topic) !== consumer) return;
    const reason = error ?? new AlreadyClosedError("the partition consumer failed", { topic: consumer.topic });
    if (isDiscovered(this.#options.options, topic)) {
      set.remove(consumer);
      this.#recordResult(topic, consumer.topic, reason);
      this.#onNotAttached(topic, reason);
      return;
    }
    // Deleting a Java client's retry topic is the last step of a takeover, not a failure.
    if (reason.code === "TOPIC_NOT_FOUND" && this.#options.options.javaRetryTopics?.includes(topic)) {
      void this.removeTopic(topic, false);
      return;
    }
    // Fail the whole topic rather than silently skip one partition.
    this.failTopic(topic, reason);
  }

  /** Closes a topic's consumers and reports it as failed. */
  failTopic(topic: string, reason: PulsarError): void {
    const { set, emit, onChange, onLastFailed } = this.#options;
    const others = set.partitionsOf(topic);
    for (const partition of others) set.remove(partition);
    set.register(topic, "failed");
    void this.#stopPolling(topic);
    for (const partition of others) void this.#closeRemoved(partition);
    emit("topicFailed", { topic, error: reason });
    if ([...set.states.values()].every((state) => state === "failed")) onLastFailed(reason);
    else onChange(reason);
  }

  #recordResult(topic: string, name: string, error: PulsarError | undefined): void {
    if (error === undefined || error.code === "TOPIC_NOT_FOUND") this.failures.delete(name);
    else this.failures.set(name, { topic, error });
  }

  /** Handles a discovered partition that is missing or has failed. The next poll may rediscover it. */
  #onNotAttached(topic: string, error: PulsarError): void {
    const { set, emit, onChange } = this.#options;
    const isGone = error.code === "TOPIC_NOT_FOUND";
    const isEmpty = set.partitionsOf(topic).length === 0;
    if (isEmpty && isGone && set.has(topic)) {
      set.forget(topic);
      emit("topicRemoved", topicEvent(topic));
    } else if (!isGone) {
      if (isEmpty) set.register(topic, "failed");
      emit("topicFailed", { topic, error });
    }
    onChange(error);
  }

  #linkSignal(signal: AbortSignal | undefined): AbortSignal {
    if (signal === undefined) return this.#ended.signal;
    const link = this.#links.get(signal) ?? anySignal(this.#ended.signal, signal);
    this.#links.set(signal, link);
    return link;
  }
}

function toPulsarError(error: unknown, topic: string): PulsarError {
  if (PulsarError.isPulsarError(error)) return error;
  return new UnknownServerError(`failed to subscribe: ${String(error)}`, { topic, cause: error });
}
