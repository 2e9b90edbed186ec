import { TopicName } from "@pulsewire/protocol";
import type { PulsarError } from "../../errors.ts";
import type { TopicAttachments } from "../multi-topics/topic-attachments.ts";

/** Has a consumer consume exactly the topics and partitions that a pattern finds. */
export class PatternTopics<T> {
  readonly #attachments: TopicAttachments<T>;
  #wanted: ReadonlySet<string> = new Set();
  /** Of each topic how many partitions are wanted; 0 where it has none. */
  #partitionCounts: ReadonlyMap<string, number> = new Map();
  /** Names that are being attached to, with their topics. */
  readonly #adding: Map<string, string> = new Map();
  /** Names that could not be attached to. */
  readonly #failed: Set<string> = new Set();
  /** Names that have existed since subscribe(). They keep the initial position even if attaching succeeds only later. */
  #initial: Set<string> = new Set();

  constructor(attachments: TopicAttachments<T>) {
    this.#attachments = attachments;
  }

  /**
   * Attaches to the first ones. One that cannot be attached to is tried again later and holds up nobody.
   *
   * @throws when that is so with every one of them
   */
  async addFirst(names: ReadonlySet<string>, signal: AbortSignal): Promise<void> {
    this.#want(names);
    this.#initial = new Set(names);
    const failures = await Promise.all([...names].map((name) => this.#add(name, signal)));
    signal.throwIfAborted();
    const [first] = failures;
    if (first !== undefined && failures.every((failure) => failure !== undefined)) throw first;
  }

  /** These are the names that match now. */
  update(names: ReadonlySet<string>, triesFailedAgain: boolean): void {
    this.#want(names);
    for (const name of [...this.#attachments.partitionNames, ...this.#failed]) if (!names.has(name)) this.#remove(name);
    const pending = new Set(this.#adding.values());
    for (const topic of this.#attachments.topics) {
      if (!this.#partitionCounts.has(topic) && !pending.has(topic)) this.#attachments.forgetIfEmpty(topic);
    }
    for (const name of names) {
      const isUnderWay = this.#adding.has(name) || this.#attachments.has(name);
      if (!isUnderWay && (triesFailedAgain || !this.#failed.has(name))) void this.#add(name, undefined);
    }
  }

  async #add(name: string, signal: AbortSignal | undefined): Promise<PulsarError | undefined> {
    const { partitionIndex, partitionedTopic } = TopicName.parse(name);
    const topic = partitionedTopic.toString();
    this.#adding.set(name, topic);
    const how = { count: this.#partitionCounts.get(topic) ?? 0, isLater: !this.#initial.has(name), signal };
    const failure = await this.#attachments.addPartition(topic, { topic: name, partitionIndex }, how);
    this.#adding.delete(name);
    if (failure === undefined) this.#failed.delete(name);
    else this.#failed.add(name);
    // It was deleted meanwhile.
    if (!this.#wanted.has(name)) this.#remove(name);
    return failure?.code === "TOPIC_NOT_FOUND" ? undefined : failure;
  }

  #remove(name: string): void {
    this.#failed.delete(name);
    this.#attachments.removePartition(TopicName.parse(name).partitionedTopic.toString(), name);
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
