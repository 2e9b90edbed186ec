import { TopicName } from "@pulsewire/protocol";
import type { PulsarError } from "../../errors.ts";
import { mapInSlices } from "../../util/map-in-slices.ts";
import type { TopicAttachments } from "./topic-attachments.ts";

/** Keeps a consumer's topics and partitions in sync with those that match its pattern. */
export class PatternTopics<T> {
  readonly #attachments: TopicAttachments<T>;
  /** Consumed whether or not it matches. */
  readonly #retryTopic: string | undefined;
  #wanted: ReadonlySet<string> = new Set();
  /** Matching partitions per topic. 0 for a non-partitioned topic. */
  #partitionCounts: ReadonlyMap<string, number> = new Map();
  /** Partitions being subscribed to, mapped to their topics. */
  readonly #adding: Map<string, string> = new Map();
  /** Partitions that failed to subscribe. */
  readonly #failed: Set<string> = new Set();
  /** Names that have existed since subscribe(). They keep the initial position even if attaching succeeds only later. */
  #initial: Set<string> = new Set();

  constructor(attachments: TopicAttachments<T>, retryTopic?: string) {
    this.#attachments = attachments;
    this.#retryTopic = retryTopic;
  }

  /** Subscribes to the initial matches. Failures are retried later. @throws if all of them fail */
  async addFirst(names: ReadonlySet<string>, signal: AbortSignal): Promise<void> {
    this.#want(names);
    this.#initial = new Set(names);
    if (this.#retryTopic !== undefined) await this.#attachments.addTopic(this.#retryTopic, signal);
    const failures = await mapInSlices([...names], (name, own) => this.#add(name, own), signal);
    signal.throwIfAborted();
    const [first] = failures;
    if (first !== undefined && failures.every((failure) => failure !== undefined)) throw first;
  }

  /** Applies the current set of matching names. */
  update(names: ReadonlySet<string>, retriesFailed: boolean): void {
    this.#want(names);
    for (const name of [...this.#attachments.partitionNames, ...this.#failed]) if (!names.has(name)) this.#remove(name);
    const pending = new Set(this.#adding.values());
    for (const topic of this.#attachments.topics) {
      if (!this.#partitionCounts.has(topic) && !pending.has(topic)) this.#attachments.forgetIfEmpty(topic);
    }
    // A failure is reported by the topicFailed event.
    if (retriesFailed && this.#retryTopic)
      this.#attachments.addTopic(this.#retryTopic, undefined, true).catch(() => {});
    for (const name of names) {
      const isActive = this.#adding.has(name) || this.#attachments.has(name);
      if (!isActive && (retriesFailed || !this.#failed.has(name))) void this.#add(name, undefined);
    }
  }

  async #add(name: string, signal: AbortSignal | undefined): Promise<PulsarError | undefined> {
    const { partitionIndex, partitionedTopic } = TopicName.parse(name);
    const topic = partitionedTopic.toString();
    this.#adding.set(name, topic);
    const request = { count: this.#partitionCounts.get(topic) ?? 0, isLater: !this.#initial.has(name), signal };
    const failure = await this.#attachments.addPartition(topic, { topic: name, partitionIndex }, request);
    this.#adding.delete(name);
    if (failure === undefined) this.#failed.delete(name);
    else this.#failed.add(name);
    // It may have been deleted while subscribing.
    if (!this.#wanted.has(name)) this.#remove(name);
    return failure?.code === "TOPIC_NOT_FOUND" ? undefined : failure;
  }

  #remove(name: string): void {
    this.#failed.delete(name);
    const topic = TopicName.parse(name).partitionedTopic.toString();
    if (topic !== this.#retryTopic) this.#attachments.removePartition(topic, name);
  }

  #want(names: ReadonlySet<string>): void {
    const counts = new Map<string, number>();
    for (const name of names) {
      const { isPartition, partitionedTopic } = TopicName.parse(name);
      const topic = partitionedTopic.toString();
      counts.set(topic, (counts.get(topic) ?? 0) + (isPartition ? 1 : 0));
    }
    for (const name of this.#initial) if (!names.has(name)) this.#initial.delete(name);
    this.#wanted = names;
    this.#partitionCounts = counts;
  }
}
