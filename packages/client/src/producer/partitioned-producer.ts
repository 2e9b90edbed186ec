import { TopicName } from "@pulsewire/protocol";
import { InvalidMessageError, type PulsarError } from "../errors.ts";
import { reportIfRefused } from "../faults/background-faults.ts";
import { isTransient } from "../faults/encryption-refusal.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import {
  type ProducerQueue,
  type ProducerStatistics,
  type ProducerStatisticsRecorder,
  sumProducerStatistics,
  sumQueues,
} from "../statistics/producer-statistics.ts";
import { PartitionUpdates } from "../topics/partition-updates.ts";
import { hasCode } from "../util/has-code.ts";
import { mapInSlices } from "../util/map-in-slices.ts";
import { openAll } from "../util/open-all.ts";
import { openSome } from "../util/open-some.ts";
import { createMessageRouter, type MessageRouter, withKey } from "./message-routing.ts";
import type { SendReject, SendResolve } from "./outgoing-message.ts";
import { PartitionProducer } from "./partition-producer.ts";
import { isSendObserved, observeSend } from "./prepare-send.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";
import { rejectEarly, type SendResult } from "./send-result.ts";
import type { ClassicTarget, EncodedSend, TargetSettings } from "./send-target.ts";

/**
 * Routes messages to one {@link PartitionProducer} per partition, each with its own session, queue and sequence ids. It
 * buffers nothing, so each partition publishes in call order.
 */
export class PartitionedProducer<T> implements ClassicTarget {
  readonly #settings: TargetSettings<T>;
  readonly #options: ResolvedProducerOptions<T>;
  readonly #initialCount: number;
  /** By index. Lazy partitions are absent until started. */
  readonly #partitions: Map<number, PartitionProducer<T>> = new Map();
  readonly #updates: PartitionUpdates;
  #router: MessageRouter<T> = () => 0;
  #topicMetadata: { readonly numPartitions: number } = { numPartitions: 0 };
  /** The partition that got the latest message. */
  #latest: PartitionProducer<T> | undefined;
  #isReconnecting = false;
  #isStopped = false;

  constructor(settings: TargetSettings<T>, partitions: number) {
    const { options, context } = settings;
    this.#settings = settings;
    this.#options = options;
    this.#initialCount = partitions;
    this.#updates = new PartitionUpdates({
      topic: options.topic,
      intervalMs: options.autoUpdatePartitionsIntervalMs,
      context,
      known: () => this.#topicMetadata.numPartitions,
      onMore: (count, signal) => this.#grow(count, signal),
    });
  }

  async open(signal?: AbortSignal): Promise<void> {
    const count = this.#initialCount;
    if (this.#opensPartly) await this.#openPartly(count, signal);
    else await this.#grow(count, signal);
    if (this.#isLazy) {
      // Connect one partition eagerly to check that the broker accepts the producer.
      const partitionIndex = Math.floor(this.#settings.context.random() * count);
      const first = this.#createPartition(partitionIndex, count);
      await first.open(signal);
      this.#partitions.set(partitionIndex, first);
    }
    const isDisconnected = (index: number): boolean =>
      this.#isReconnecting && this.#isWaiting(this.#partitions.get(index));
    this.#router = createMessageRouter(this.#options, this.#settings.context, count, isDisconnected);
    if (this.#options.autoUpdatePartitions) this.#updates.start();
  }

  get name(): string {
    return this.#options.name ?? this.#producers.find(({ name }) => name !== "")?.name ?? "";
  }

  get lastSequenceId(): bigint {
    let highest = -1n;
    for (const { lastSequenceId } of this.#producers) if (lastSequenceId > highest) highest = lastSequenceId;
    return highest;
  }

  get isBlocked(): boolean {
    return this.#latest?.isBlocked === true;
  }

  get queue(): ProducerQueue {
    return sumQueues(this.#partitions.values());
  }

  get isEmpty(): boolean {
    return !this.#hasPartition(({ isEmpty }) => !isEmpty);
  }

  statistics(): ProducerStatistics {
    const all = this.#producers;
    return sumProducerStatistics(
      new Map(all.map((producer) => [producer.topic, producer.statistics()])),
      all.map(({ recorder }) => recorder.latency),
    );
  }

  restartStatistics(): void {
    for (const producer of this.#producers) producer.restartStatistics();
  }

  send<V>(
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    const producer = this.#route(withKey, message);
    if (producer instanceof PartitionProducer) producer.send(message, options, resolve, reject);
    else this.#rejectUnrouted(producer, message, options, { resolve, reject });
  }

  sendEncoded(send: EncodedSend): void {
    // It already has the key that its schema derives.
    const producer = this.#route((message) => message, send.routed);
    if (producer instanceof PartitionProducer) producer.sendEncoded(send);
    else send.outgoing.reject(producer);
  }

  #route<V>(toRouted: typeof withKey, message: ProducerMessage<V>): PartitionProducer<T> | InvalidMessageError {
    let partition: number;
    try {
      partition = this.#router(toRouted(message, this.#options.schema) as ProducerMessage<T>, this.#topicMetadata);
    } catch (cause) {
      return this.#routingError("the router failed", cause);
    }
    const producer = this.#producerOf(partition);
    if (producer === undefined) {
      const { numPartitions } = this.#topicMetadata;
      return this.#routingError(
        `the router returned invalid partition ${partition} for a topic with ${numPartitions} partitions`,
      );
    }
    this.#latest = producer;
    return producer;
  }

  /** No partition sees this message, so its diagnostics are published here. */
  #rejectUnrouted<V>(
    error: unknown,
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    result: SendResult,
  ): void {
    const producer = { topic: this.#options.topic, name: this.name };
    if (isSendObserved(message)) observeSend(producer, message, result, this.#settings.context);
    rejectEarly(error, options, result.reject);
  }

  async settled(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.settled()));
  }

  async stop(error: unknown): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.#updates.stop(), mapInSlices(this.#producers, (producer) => producer.stop(error))]);
  }

  onEncryptionChanged(): void {
    for (const producer of this.#producers) producer.onEncryptionChanged();
  }

  get #producers(): PartitionProducer<T>[] {
    return [...this.#partitions.values()];
  }

  get #isLazy(): boolean {
    return this.#options.lazyStartPartitionedProducers && this.#options.accessMode === "Shared";
  }

  get #opensPartly(): boolean {
    return this.#options.opensPartly === true && !this.#isLazy && this.#options.accessMode === "Shared";
  }

  async #openPartly(count: number, signal: AbortSignal | undefined): Promise<void> {
    const indexes = Array.from({ length: count }, (_, index) => index);
    const producers = await mapInSlices(indexes, (index) => this.#createPartition(index, count));
    await openSome(producers, signal, this.#settings.context.clock, (index, error) => this.#restart(index, error));
    for (const [index, producer] of producers.entries()) this.#partitions.set(index, producer);
    this.#topicMetadata = Object.freeze({ numPartitions: count });
    this.#reportState();
  }

  /** Keeps trying a partition that could not be opened in time. A refused one is tried again on its next message. */
  #restart(index: number, error: unknown): void {
    if (hasCode(error, "TOPIC_TERMINATED")) this.#onPartitionFailed(error);
    else if (this.#opensPartly && !this.#isStopped && isTransient(error)) this.#producerOf(index);
  }

  /** Adds partitions up to `count`, all or none. Lazy ones connect on first use. */
  async #grow(count: number, signal: AbortSignal | undefined): Promise<void> {
    const from = this.#topicMetadata.numPartitions;
    const added = this.#isLazy ? [] : await this.#open(from, count, signal);
    if (this.#isStopped) {
      await Promise.all(added.map((producer) => producer.close()));
      return;
    }
    for (const producer of this.#producers) producer.setMaxPendingMessages(this.#maxPendingMessages(count));
    for (const [offset, producer] of added.entries()) this.#partitions.set(from + offset, producer);
    this.#topicMetadata = Object.freeze({ numPartitions: count });
    this.#reportState();
  }

  /** Connects to each partition in a range. If one fails, closes all and rejects with the first error. */
  async #open(from: number, count: number, signal?: AbortSignal): Promise<PartitionProducer<T>[]> {
    const indexes = Array.from({ length: count - from }, (_, offset) => from + offset);
    const producers = await mapInSlices(indexes, (index) => this.#createPartition(index, count));
    let previous: Promise<void> = Promise.resolve();
    const open = (producer: PartitionProducer<T>, own: AbortSignal | undefined): Promise<void> => {
      if (this.#options.accessMode !== "WaitForExclusive") return producer.open(own);
      // Sequential, or two producers could deadlock by each holding a partition that the other needs.
      previous = previous.then(() => producer.open(own));
      return previous;
    };
    await openAll(producers, open, signal, this.#settings.context.clock);
    return producers;
  }

  /** Returns undefined for an invalid index. As in the Java client, a lazy partition that failed to start is retried. */
  #producerOf(partitionIndex: number): PartitionProducer<T> | undefined {
    const current = this.#partitions.get(partitionIndex);
    if (current !== undefined && (!current.isStopped || current.hasFailed)) return current;
    const { numPartitions } = this.#topicMetadata;
    const startsLate = this.#isLazy || this.#opensPartly;
    if (!startsLate || !Number.isInteger(partitionIndex) || partitionIndex < 0 || partitionIndex >= numPartitions) {
      return undefined;
    }
    return this.#startLazily(partitionIndex, current?.recorder);
  }

  #startLazily(partitionIndex: number, recorder: ProducerStatisticsRecorder | undefined): PartitionProducer<T> {
    const producer = this.#createPartition(partitionIndex, this.#topicMetadata.numPartitions, recorder);
    this.#partitions.set(partitionIndex, producer);
    producer.open().catch((error: unknown) => {
      const { topic } = producer;
      reportIfRefused(this.#settings.context.logger, "failed to start a partition producer", topic, { topic, error });
      this.#restart(partitionIndex, error);
    });
    return producer;
  }

  #createPartition(index: number, count: number, recorder?: ProducerStatisticsRecorder): PartitionProducer<T> {
    const topic = TopicName.parse(this.#options.topic).partition(index).toString();
    const options = { ...this.#options, topic, maxPendingMessages: this.#maxPendingMessages(count) };
    const onState = (_: unknown, error?: PulsarError): void => this.#reportState(error);
    const onFailed = (error: PulsarError): void => this.#onPartitionFailed(error);
    return new PartitionProducer({ ...this.#settings, options, onState, onFailed }, index, recorder);
  }

  /** Returns each partition's share of the pending message limit, or 0 for no limit. */
  #maxPendingMessages(partitions: number): number {
    const { maxPendingMessages, maxPendingMessagesAcrossPartitions } = this.#options;
    if (maxPendingMessagesAcrossPartitions === 0) return maxPendingMessages;
    const share = Math.max(1, Math.floor(maxPendingMessagesAcrossPartitions / partitions));
    return maxPendingMessages === 0 ? share : Math.min(maxPendingMessages, share);
  }

  #reportState(error?: PulsarError): void {
    this.#isReconnecting = this.#hasPartition((producer) => this.#isWaiting(producer));
    this.#settings.onState(this.#isReconnecting ? "reconnecting" : "ready", error);
  }

  /** Whether a partition waits for a broker. A lazy partition's first connect does not count. */
  #isWaiting(producer: PartitionProducer<T> | undefined): boolean {
    if (producer === undefined || producer.hasFailed) return false;
    return this.#opensPartly ? producer.state !== "ready" : producer.state === "reconnecting";
  }

  /** The other partitions continue, including lazy ones that have not started. */
  #onPartitionFailed(error: PulsarError): void {
    const areAllStarted = this.#partitions.size > 0 && this.#partitions.size === this.#topicMetadata.numPartitions;
    if (areAllStarted && !this.#hasPartition(({ hasFailed }) => !hasFailed)) this.#settings.onFailed(error);
    else this.#reportState(error);
  }

  /** Returns early and copies nothing, because every partition's state change calls this. */
  #hasPartition(isMatch: (producer: PartitionProducer<T>) => boolean): boolean {
    for (const producer of this.#partitions.values()) if (isMatch(producer)) return true;
    return false;
  }

  #routingError(message: string, cause?: unknown): InvalidMessageError {
    return new InvalidMessageError(message, { topic: this.#options.topic, producerName: this.name, cause });
  }
}
