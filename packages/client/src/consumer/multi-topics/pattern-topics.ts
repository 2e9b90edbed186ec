import { parentTopicOf, partitionOf } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import { mapInSlices } from "../../util/map-in-slices.ts";
import type { TopicAttachments } from "./topic-attachments.ts";

interface PatternTopicsOptions {
  /** Consumed whether or not it matches. */
  readonly retryTopic?: string | undefined;
  /** Delays the subscribes to the topics that an update has found. Must not reject. */
  readonly beforeAdding?: (() => Promise<void>) | undefined;
}

/** Keeps a consumer's discovered topics and partitions in sync with those that match its pattern or family. */
export class PatternTopics<T> {
  readonly #attachments: TopicAttachments<T>;
  readonly #options: PatternTopicsOptions;
  #wanted: ReadonlySet<string> = new Set();
  /** Matching partitions per topic. 0 for a non-partitioned topic. */
  readonly #partitionCounts: Map<string, number> = new Map();
  /** Partitions being subscribed to. */
  readonly #adding: Set<string> = new Set();
  /** Partitions that failed to subscribe. */
  readonly #failed: Set<string> = new Set();
  /** Names that have existed since subscribe(). They keep the initial position even if attaching succeeds only later. */
  #initial: Set<string> = new Set();

  constructor(attachments: TopicAttachments<T>, options: PatternTopicsOptions) {
    this.#attachments = attachments;
    this.#options = options;
  }

  /** Subscribes to the initial matches. Failures are retried later. @throws if all of them fail */
  async addFirst(names: ReadonlySet<string>, signal: AbortSignal): Promise<void> {
    const { retryTopic } = this.#options;
    this.#want(names);
    this.#initial = new Set(names);
    if (retryTopic !== undefined) await this.#attachments.addTopic(retryTopic, signal);
    const failures = await mapInSlices([...names], (name, own) => this.#add(name, own), signal);
    signal.throwIfAborted();
    const [first] = failures;
    if (first !== undefined && failures.every((failure) => failure !== undefined)) throw first;
  }

  /** Applies the current set of matching names. Subscribes in the background. */
  update(names: ReadonlySet<string>, retriesFailed: boolean): void {
    const { retryTopic } = this.#options;
    this.#want(names);
    // A failure is reported by the topicFailed event.
    if (retriesFailed && retryTopic) this.#attachments.addTopic(retryTopic, undefined, true).catch(() => {});
    const missing: string[] = [];
    for (const name of names) {
      const isActive = this.#attachments.has(name) || this.#adding.has(name);
      if (!isActive && (retriesFailed || !this.#failed.has(name))) missing.push(name);
    }
    if (missing.length > 0) void this.#addAll(missing);
  }

  async #addAll(names: readonly string[]): Promise<void> {
    const { beforeAdding } = this.#options;
    for (const name of names) this.#adding.add(name);
    if (beforeAdding !== undefined) await beforeAdding();
    await mapInSlices(names, (name) => this.#add(name, undefined));
  }

  async #add(name: string, signal: AbortSignal | undefined): Promise<PulsarError | undefined> {
    const topic = parentTopicOf(name);
    this.#adding.add(name);
    const request = { count: this.#partitionCounts.get(topic) ?? 0, isLater: !this.#initial.has(name), signal };
    const partition = { topic: name, partitionIndex: partitionOf(name) };
    const failure = await this.#attachments.addPartition(topic, partition, request);
    this.#adding.delete(name);
    if (failure === undefined) this.#failed.delete(name);
    else this.#failed.add(name);
    // It may have been deleted while subscribing.
    if (!this.#wanted.has(name)) this.#remove(name);
    return failure?.code === "TOPIC_NOT_FOUND" ? undefined : failure;
  }

  #remove(name: string): void {
    this.#failed.delete(name);
    const topic = parentTopicOf(name);
    if (topic !== this.#options.retryTopic) this.#attachments.removePartition(topic, name);
  }

  /** Only parses the names that have changed, because a family of thousands gains its tenants one by one. */
  #want(names: ReadonlySet<string>): void {
    const before = this.#wanted;
    this.#wanted = names;
    for (const name of names) if (!before.has(name)) this.#count(name, 1);
    for (const name of before) {
      if (names.has(name)) continue;
      this.#count(name, -1);
      this.#initial.delete(name);
      if (!this.#adding.has(name)) this.#remove(name);
    }
  }

  #count(name: string, change: number): void {
    const topic = parentTopicOf(name);
    if (topic === name) return;
    const count = (this.#partitionCounts.get(topic) ?? 0) + change;
    if (count === 0) this.#partitionCounts.delete(topic);
    else this.#partitionCounts.set(topic, count);
  }
}
