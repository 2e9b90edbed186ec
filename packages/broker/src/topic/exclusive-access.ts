import { ServerError } from "@pulsewire/protocol";
import { brokerFailure, producerFenced } from "./broker-exceptions.ts";
import type { TopicDocuments } from "./topic-documents.ts";
import type { TopicProducer } from "./topic-producer.ts";

export type AccessGrant = "granted" | "waiting";

/** Enforces producer access modes. Tracks the exclusive producer, the wait queue and the topic epoch. */
export class ExclusiveAccess {
  readonly #documents: TopicDocuments | undefined;
  #holder: TopicProducer | undefined;
  #waiting: TopicProducer[] = [];
  /** Increases whenever a new producer gains exclusive access. */
  #epoch: number | undefined;

  /** @param documents stores the topic epoch; undefined for a non-persistent topic */
  constructor(documents: TopicDocuments | undefined) {
    this.#documents = documents;
    const epoch = documents?.get("epoch");
    this.#epoch = typeof epoch === "number" ? epoch : undefined;
  }

  /** In queue order. */
  get waiting(): readonly TopicProducer[] {
    return [...this.#waiting];
  }

  get waitingCount(): number {
    return this.#waiting.length;
  }

  get topicEpoch(): number | undefined {
    return this.#epoch;
  }

  /**
   * Accepts or queues a producer according to its access mode.
   *
   * @param present the currently attached producers
   * @param fence fences the producers that the new one replaces
   * @throws ServerFailure ProducerBusy, ProducerFenced
   */
  enter(
    producer: TopicProducer,
    present: readonly TopicProducer[],
    fence: (producers: readonly TopicProducer[]) => void,
  ): AccessGrant {
    const isTaken = this.#holder !== undefined;
    switch (producer.accessMode) {
      case "Shared":
        if (isTaken || this.#waiting.length > 0) throw this.#busy();
        return "granted";
      case "Exclusive":
        if (isTaken || this.#waiting.length > 0) throw producerFenced(this.#existing());
        if (present.length > 0) throw producerFenced("Topic has existing shared producers");
        break;
      case "ExclusiveWithFencing": {
        this.#checkEpoch(producer);
        const others = [...present, ...this.#waiting];
        this.#holder = undefined;
        this.#waiting = [];
        fence(others);
        break;
      }
      case "WaitForExclusive":
        if (isTaken || present.length > 0) {
          this.#waiting.push(producer);
          return "waiting";
        }
        break;
    }
    this.#checkEpoch(producer);
    this.#take(producer);
    return "granted";
  }

  /**
   * Removes an attached or waiting producer.
   *
   * @param isEmpty whether no attached producers remain
   * @returns the waiting producer that gained exclusive access, if any
   */
  leave(producer: TopicProducer, isEmpty: boolean): TopicProducer | undefined {
    const at = this.#waiting.indexOf(producer);
    if (at >= 0) this.#waiting.splice(at, 1);
    if (this.#holder === producer) this.#holder = undefined;
    if (this.#holder !== undefined || !isEmpty) return undefined;
    const next = this.#waiting.shift();
    if (next !== undefined) this.#take(next);
    return next;
  }

  /** Resets the state on unload and returns the producers that were waiting. */
  clear(): readonly TopicProducer[] {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#holder = undefined;
    return waiting;
  }

  #take(producer: TopicProducer): void {
    this.#holder = producer;
    // A reconnecting producer keeps its epoch even if it is older, as waiting producers do in Apache Pulsar.
    this.#epoch = producer.requestedTopicEpoch ?? (this.#epoch ?? -1) + 1;
    producer.topicEpoch = this.#epoch;
    this.#documents?.put("epoch", this.#epoch);
  }

  #checkEpoch({ requestedTopicEpoch }: TopicProducer): void {
    if (requestedTopicEpoch === undefined || this.#epoch === undefined || requestedTopicEpoch >= this.#epoch) return;
    throw producerFenced(
      `Topic epoch has already moved. Current epoch: ${this.#epoch}, Producer epoch: ${requestedTopicEpoch}`,
    );
  }

  #existing(): string {
    return `Topic has an existing exclusive producer: ${this.#holder?.producerName ?? "null"}`;
  }

  #busy(): Error {
    return brokerFailure(ServerError.ProducerBusy, "ProducerBusyException", this.#existing());
  }
}
