import { ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { brokerFailure } from "./broker-exceptions.ts";
import { ExclusiveAccess, type TopicEpochStore } from "./exclusive-access.ts";
import type { TopicProducer } from "./topic-producer.ts";

export interface ProducerHooks {
  readonly topicName: string;
  /** 0 for no limit. */
  maxProducers(): number;
  /** @throws ServerFailure if the topic does not accept producers */
  checkOpen(): void;
  lastSequenceId(producerName: string): number | bigint;
  /** Called when a producer is attached or removed. */
  onPresenceChanged(): void;
}

/**
 * A topic's producers. Enforces unique names and access modes. A live producer's name can only be reused by its
 * successor.
 */
export class TopicProducers {
  readonly #hooks: ProducerHooks;
  readonly #access: ExclusiveAccess;
  readonly #byName = new Map<string, TopicProducer>();

  constructor(hooks: ProducerHooks, epochs: TopicEpochStore) {
    this.#hooks = hooks;
    this.#access = new ExclusiveAccess(epochs);
  }

  /** Producers that can publish. */
  get attached(): readonly TopicProducer[] {
    return [...this.#byName.values()];
  }

  /** Producers waiting for exclusive access, in queue order. */
  get waiting(): readonly TopicProducer[] {
    return this.#access.waiting;
  }

  has(producerName: string): boolean {
    return this.#byName.has(producerName);
  }

  get count(): number {
    return this.#byName.size;
  }

  get waitingCount(): number {
    return this.#access.waitingCount;
  }

  get topicEpoch(): number | undefined {
    return this.#access.topicEpoch;
  }

  /** @throws ServerFailure ProducerBusy if the topic has reached its producer limit */
  checkLimit(): void {
    const limit = this.#hooks.maxProducers();
    if (limit <= 0 || this.#byName.size < limit) return;
    const message = `Topic '${this.#hooks.topicName}' reached max producers limit`;
    throw new ServerFailure(ServerError.ProducerBusy, message);
  }

  /**
   * Attaches or queues a producer. If its name is in use, first checks whether that producer is still alive.
   *
   * @throws ServerFailure ProducerBusy, ProducerFenced, or any error from `checkOpen`
   */
  async add(producer: TopicProducer): Promise<void> {
    while (!this.#tryAdd(producer)) {
      const holder = this.#byName.get(producer.producerName);
      if (holder === undefined) continue;
      if (holder.connection === producer.connection || (await this.#isAlive(holder))) throw this.#nameTaken(producer);
      // The holder's connection is dead, so release its name now.
      holder.disconnect();
    }
  }

  onClosed(producer: TopicProducer): void {
    if (this.#byName.get(producer.producerName) === producer) this.#byName.delete(producer.producerName);
    this.#promote(this.#access.leave(producer, this.#byName.size === 0));
    this.#hooks.onPresenceChanged();
  }

  /** Sends CLOSE_PRODUCER to all attached and waiting producers. */
  disconnectAll(): void {
    for (const producer of this.#access.clear()) producer.disconnect();
    for (const producer of this.attached) producer.disconnect();
  }

  /** Returns false if the name is in use and its holder needs a liveness check. */
  #tryAdd(producer: TopicProducer): boolean {
    this.#hooks.checkOpen();
    const holder = this.#byName.get(producer.producerName);
    if (holder === undefined) this.checkLimit();
    const grant = this.#access.enter(producer, this.attached, (others) => {
      for (const other of others) other.fence();
    });
    if (grant === "waiting") return true;
    // Only Shared producers can conflict here, because exclusive access leaves no other producers.
    const existing = this.#byName.get(producer.producerName);
    if (existing !== undefined && !isSuccessorOf(producer, existing)) return false;
    this.#attach(producer);
    existing?.close();
    return true;
  }

  #attach(producer: TopicProducer): void {
    this.#byName.set(producer.producerName, producer);
    producer.attach(this.#hooks.lastSequenceId(producer.producerName));
    this.#hooks.onPresenceChanged();
  }

  #promote(producer: TopicProducer | undefined): void {
    if (producer === undefined) return;
    this.#attach(producer);
    producer.announceReady();
  }

  async #isAlive(holder: TopicProducer): Promise<boolean> {
    return holder.connection.isOpen && (await holder.connection.checkAlive());
  }

  #nameTaken({ producerName }: TopicProducer): ServerFailure {
    const message = `Producer with name '${producerName}' is already connected to topic '${this.#hooks.topicName}'`;
    return brokerFailure(ServerError.ProducerBusy, "NamingException", message);
  }
}

/** Whether the client has recreated the same producer on the same connection. */
function isSuccessorOf(producer: TopicProducer, holder: TopicProducer): boolean {
  return (
    producer.connection === holder.connection &&
    producer.producerId === holder.producerId &&
    producer.epoch > holder.epoch
  );
}
