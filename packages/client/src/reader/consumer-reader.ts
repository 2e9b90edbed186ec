import type { MessageId } from "@pulsewire/protocol";
import { type Listener, printAs } from "@pulsewire/protocol/internal";
import { CONSUMER_EVENTS } from "../consumer/base-consumer.ts";
import type { Consumer, ReceiveOptions, SeekArgument } from "../consumer/consumer.ts";
import type { GapReports, SuspectedGap } from "../consumer/gap-reports.ts";
import { READER_FIELDS } from "../consumer/printed-fields.ts";
import { ignoreRejection } from "../consumer/promises.ts";
import type { GapProbes, NewCursor } from "../consumer/subscription/gap-probes.ts";
import type { PartitionCursor } from "../consumer/subscription/read-position.ts";
import { NotSupportedError, type PulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import { type CallOptions, optionsOrRefusal, Refusal, requireEvent } from "../options/call-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { Checkpoint } from "./checkpoint.ts";
import { GapWatch } from "./gap-watch.ts";
import type { Reader, ReaderEvents, ReaderState } from "./reader.ts";
import { type ReaderPartition, readerPartitionOf } from "./reader-partition.ts";

const { activeConsumerChange: _, ...SHARED_EVENTS } = CONSUMER_EVENTS;
const READER_EVENTS: Record<keyof ReaderEvents, true> = { ...SHARED_EVENTS, gap: true };

export interface ReadingConsumer<T> extends Consumer<T> {
  readonly ended: Promise<void>;
  readonly gaps: GapReports;
  readonly hasReadChunks: boolean;
  readonly knownPartitions: number;
  readonly refusal?: PulsarError | undefined;
  hasMessageAvailable(call?: CallOptions): Promise<boolean>;
  getCursors(call?: CallOptions): Promise<readonly PartitionCursor[]>;
  gapProbesOf?(partition: string): GapProbes | undefined;
  restartStatistics(): void;
  stopListener(timeoutMs?: number): Promise<void> | undefined;
}

/** A reader backed by a non-durable consumer, which acknowledges cumulatively to report its position to the broker. */
export class ConsumerReader<T> implements Reader<T> {
  static {
    printAs(ConsumerReader, "Reader", READER_FIELDS);
  }

  readonly topic: string;
  readonly name: string;
  readonly #consumer: ReadingConsumer<T>;
  #watch: GapWatch | undefined;

  constructor(consumer: ReadingConsumer<T>) {
    this.#consumer = consumer;
    this.topic = consumer.topic;
    this.name = consumer.name;
  }

  get topics(): ReadonlyMap<string, ReaderState> {
    return this.#consumer.topics;
  }

  get state(): ReaderState {
    return this.#consumer.state;
  }

  get ended(): Promise<void> {
    return this.#consumer.ended;
  }

  get hasReachedEndOfTopic(): boolean {
    return this.#consumer.hasReachedEndOfTopic;
  }

  get queuedMessages(): number {
    return this.#consumer.queuedMessages;
  }

  statistics(): ConsumerStatistics {
    return this.#consumer.statistics();
  }

  restartStatistics(): void {
    this.#consumer.restartStatistics();
  }

  stopListener(timeoutMs?: number): Promise<void> | undefined {
    return this.#consumer.stopListener(timeoutMs);
  }

  readNext(given?: ReceiveOptions): Promise<Message<T>> {
    const options = optionsOrRefusal("readNext()", given);
    if (options instanceof Refusal) return options.promise;
    return this.#watch?.read(() => this.#consumer.receive(options)) ?? this.#consumer.receive(options);
  }

  hasMessageAvailable(call?: CallOptions): Promise<boolean> {
    const check = this.#consumer.hasMessageAvailable(call);
    // A loop must not end before the read that reports a gap or a skipped message.
    return ignoreRejection(check.then((isAvailable) => isAvailable || this.#consumer.gaps.isPending));
  }

  messages(options?: CallOptions): AsyncIterableIterator<Message<T>> {
    return this.#consumer.messages(options);
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<Message<T>> {
    return this.messages();
  }

  seek(target: SeekArgument, call?: CallOptions): Promise<void> {
    return this.#consumer.seek(target, call);
  }

  getLastMessageId(call?: CallOptions): Promise<MessageId> {
    return this.#consumer.getLastMessageId(call);
  }

  getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]> {
    return this.#consumer.getLastMessageIds(call);
  }

  /** Not part of the public API. */
  get hasReadChunks(): boolean {
    return this.#consumer.hasReadChunks;
  }

  /** Not part of the public API. */
  get knownPartitions(): number {
    return this.#consumer.knownPartitions;
  }

  /** Not part of the public API. */
  getCursors(call?: CallOptions): Promise<readonly PartitionCursor[]> {
    return this.#consumer.getCursors(call);
  }

  /** Not part of the public API. */
  async probe(topic: string, at: "earliest" | "latest", signal: AbortSignal): Promise<NewCursor> {
    const probes = this.#consumer.gapProbesOf?.(topic);
    if (probes === undefined) throw new NotSupportedError("the reader has no cursor", { topic });
    return await probes.newCursor(at, signal);
  }

  /** Not part of the public API. */
  watchGaps(receiverQueueSize: number): GapWatch {
    this.#watch ??= new GapWatch(this, receiverQueueSize, (gap) => this.#consumer.gaps.report(gap));
    return this.#watch;
  }

  /** Not part of the public API. */
  partitionOf(message: Message<T>): ReaderPartition | undefined {
    return readerPartitionOf(message);
  }

  /** Not part of the public API. */
  get refusal(): PulsarError | undefined {
    return this.#consumer.refusal;
  }

  checkpoint(): Checkpoint {
    const message = "checkpoint() needs a topic:// name: on a classic topic, store message ids instead";
    throw new NotSupportedError(message, { topic: this.topic });
  }

  close(call?: CallOptions): Promise<void> {
    return this.#consumer.close(call);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof ReaderEvents>(name: K, listener: Listener<ReaderEvents[K]>, options?: unknown): () => void {
    requireEvent(name, READER_EVENTS, options);
    if (name === "gap") return this.#consumer.gaps.listen(listener as Listener<ReaderEvents["gap"] | SuspectedGap>);
    return this.#consumer.on(name, listener as Listener<unknown>);
  }
}
