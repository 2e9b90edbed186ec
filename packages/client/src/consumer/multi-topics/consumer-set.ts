import { MessageId } from "@pulsewire/protocol";
import { fullName } from "@pulsewire/protocol/internal";
import { InvalidMessageError, type PulsarErrorContext } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { ConsumerState } from "../consumer.ts";
import type { PartitionConsumer } from "../partition-consumer.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";
import type { FanInQueue } from "./fan-in-queue.ts";

interface Topic<T> {
  /** By partition index, which is -1 for a non-partitioned topic. */
  readonly partitions: Map<number, PartitionConsumer<T>>;
  /** The state to report while the topic has no consumers. */
  pendingState: ConsumerState;
}

interface Member<T> {
  readonly consumer: PartitionConsumer<T>;
  readonly topic: string;
  readonly partitionIndex: number;
}

const WORST_FIRST: readonly ConsumerState[] = ["failed", "closed", "closing", "connecting", "reconnecting", "ready"];

/**
 * Indexes partition consumers by topic. Finds a message's consumer by the topic in its id, or by partition index if
 * there is only one topic.
 */
export class ConsumerSet<T> {
  readonly #topics: Map<string, Topic<T>> = new Map();
  /** By full partition name. */
  readonly #members: Map<string, Member<T>> = new Map();
  /** Entry sources of removed consumers. */
  readonly #removedSources: WeakSet<object> = new WeakSet();
  readonly #queue: FanInQueue<Message<T>, PartitionConsumer<T>>;
  readonly #errorContext: PulsarErrorContext;

  /** @param queue kept in sync with the set's members */
  constructor(queue: FanInQueue<Message<T>, PartitionConsumer<T>>, errorContext: PulsarErrorContext) {
    this.#queue = queue;
    this.#errorContext = errorContext;
  }

  /** In insertion order. */
  get all(): PartitionConsumer<T>[] {
    return Array.from(this.#members.values(), ({ consumer }) => consumer);
  }

  get size(): number {
    return this.#members.size;
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  some(test: (consumer: PartitionConsumer<T>) => boolean): boolean {
    for (const { consumer } of this.#members.values()) if (test(consumer)) return true;
    return false;
  }

  get areAllReady(): boolean {
    return !this.some(({ state }) => state !== "ready");
  }

  get topics(): string[] {
    return [...this.#topics.keys()];
  }

  /** Each topic has the worst state of its partitions. */
  get states(): ReadonlyMap<string, ConsumerState> {
    return new Map(Array.from(this.#topics, ([name, topic]) => [name, stateOf(topic)]));
  }

  stateOf(topic: string): ConsumerState | undefined {
    const known = this.#topics.get(topic);
    return known === undefined ? undefined : stateOf(known);
  }

  /** Also true for a known topic that has no consumers. */
  has(topic: string): boolean {
    return this.#topics.has(topic);
  }

  /** Looks up a consumer by full partition name. */
  get(name: string): PartitionConsumer<T> | undefined {
    return this.#members.get(name)?.consumer;
  }

  partitionsOf(topic: string): PartitionConsumer<T>[] {
    return [...(this.#topics.get(topic)?.partitions.values() ?? [])];
  }

  /** Returns the highest consumed partition index plus one. Lower indexes may have been removed. */
  nextPartitionOf(topic: string): number {
    let next = 0;
    for (const index of this.#topics.get(topic)?.partitions.keys() ?? []) next = Math.max(next, index + 1);
    return next;
  }

  /** Registers a topic and sets the state it reports while it has no consumers. */
  register(topic: string, pendingState: ConsumerState): void {
    const known = this.#topics.get(topic);
    if (known === undefined) this.#topics.set(topic, { partitions: new Map(), pendingState });
    else known.pendingState = pendingState;
  }

  add(topic: string, partitionIndex: number, consumer: PartitionConsumer<T>): void {
    this.register(topic, "connecting");
    this.#topics.get(topic)?.partitions.set(partitionIndex, consumer);
    this.#members.set(consumer.topic, { consumer, topic, partitionIndex });
    this.#queue.add(consumer);
  }

  /** Removes a consumer and returns its topic, which stays registered. */
  remove(consumer: PartitionConsumer<T>): string | undefined {
    const member = this.#members.get(consumer.topic);
    if (member?.consumer !== consumer) return undefined;
    this.#members.delete(consumer.topic);
    this.#removedSources.add(consumer.source);
    this.#topics.get(member.topic)?.partitions.delete(member.partitionIndex);
    this.#queue.remove(consumer);
    return member.topic;
  }

  /** Removes a topic and returns its consumers. */
  forget(topic: string): PartitionConsumer<T>[] {
    const partitions = this.partitionsOf(topic);
    for (const consumer of partitions) this.remove(consumer);
    this.#topics.delete(topic);
    return partitions;
  }

  /** Returns a message's consumer. @throws InvalidMessageError if its partition is not in the set */
  ownerOf(message: Message<T> | MessageId): PartitionConsumer<T> {
    const receiver = this.#receiverOf(message);
    if (receiver !== undefined) return receiver;
    const id: unknown = MessageId.isMessageId(message) ? message : message?.messageId;
    if (!MessageId.isMessageId(id)) {
      throw new InvalidMessageError(`expected a message or a message id, got ${typeof message}`, this.#errorContext);
    }
    const consumer = id.topic === undefined ? this.#onlyTopic(id) : this.#named(id.topic, id.partitionIndex);
    if (consumer !== undefined) return consumer;
    const reason =
      id.topic === undefined && this.#topics.size > 1
        ? "has no topic, which a multi-topic consumer requires: set it with withTopic()"
        : `does not belong to any of this consumer's partitions${id.topic === undefined ? "" : ` (it is from ${id.topic})`}`;
    throw new InvalidMessageError(`message id ${id.toString()} ${reason}`, this.#errorContext);
  }

  /** Whether a message's consumer was removed and has not been replaced. */
  isFromRemovedConsumer(message: Message<T> | MessageId): boolean {
    if (typeof message !== "object" || message === null || MessageId.isMessageId(message)) return false;
    const source = ReceivedMessage.entryOf(message)?.source;
    return source !== undefined && this.#removedSources.has(source) && !this.#members.has(source.topic);
  }

  /** Groups messages by consumer. @throws InvalidMessageError like {@link ownerOf} */
  byOwner<M extends Message<T> | MessageId>(messages: readonly M[]): Map<PartitionConsumer<T>, M[]> {
    const parts = new Map<PartitionConsumer<T>, M[]>();
    for (const message of messages) {
      const consumer = this.ownerOf(message);
      const own = parts.get(consumer);
      if (own === undefined) parts.set(consumer, [message]);
      else own.push(message);
    }
    return parts;
  }

  /** Fast path that avoids allocating a message id. */
  #receiverOf(message: Message<T> | MessageId): PartitionConsumer<T> | undefined {
    if (typeof message !== "object" || message === null || MessageId.isMessageId(message)) return undefined;
    const topic = ReceivedMessage.entryOf(message)?.source.topic;
    return topic === undefined ? undefined : this.#members.get(topic)?.consumer;
  }

  #onlyTopic(id: MessageId): PartitionConsumer<T> | undefined {
    if (this.#topics.size !== 1) return undefined;
    for (const { partitions } of this.#topics.values()) return partitions.get(id.partitionIndex);
    return undefined;
  }

  #named(topic: string, partitionIndex: number): PartitionConsumer<T> | undefined {
    const member = this.#members.get(topic);
    if (member !== undefined) return member.consumer;
    // A user-supplied name may be short or lack the partition suffix.
    const name = fullName(topic);
    return this.#members.get(name)?.consumer ?? this.#topics.get(name)?.partitions.get(partitionIndex);
  }
}

function stateOf<T>({ partitions, pendingState }: Topic<T>): ConsumerState {
  const states = new Set(Array.from(partitions.values(), ({ state }) => state));
  return WORST_FIRST.find((state) => states.has(state)) ?? pendingState;
}
