import { ServerError } from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { ServerFailure } from "../server-failure.ts";
import type { BacklogQuotas } from "./backlog-quota.ts";
import { brokerFailure } from "./broker-exceptions.ts";
import type { Deduplication } from "./deduplication.ts";
import { ExclusiveAccess } from "./exclusive-access.ts";
import { generateProducerName } from "./producer-names.ts";
import type { ProducerRequest } from "./topic.ts";
import type { TopicDocuments } from "./topic-documents.ts";
import { type ProducerHost, TopicProducer } from "./topic-producer.ts";
import type { TopicSchema } from "./topic-schema.ts";

/** The topic state needed to validate and attach a producer. */
export interface ProducerContext extends ProducerHost {
  readonly policies: Policies;
  readonly schema: TopicSchema;
  /** Undefined for non-persistent topics. */
  readonly quotas: BacklogQuotas | undefined;
  readonly deduplication?: Deduplication;
  /** Updated when a producer is attached or removed. */
  lastUsedMs: number;
  /** @throws ServerFailure if the topic does not accept producers */
  checkAcceptsProducers(): void;
}

/**
 * A topic's producers. Enforces unique names and access modes. A live producer's name can only be reused by its
 * successor.
 */
export class TopicProducers {
  readonly #context: ProducerContext;
  readonly #access: ExclusiveAccess;
  readonly #byName = new Map<string, TopicProducer>();

  constructor(context: ProducerContext, documents?: TopicDocuments) {
    this.#context = context;
    this.#access = new ExclusiveAccess(documents);
  }

  /** Producers that can publish. */
  get attached(): readonly TopicProducer[] {
    return [...this.#byName.values()];
  }

  /** Producers waiting for exclusive access, in queue order. */
  get waiting(): readonly TopicProducer[] {
    return this.#access.waiting;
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

  /**
   * Runs the producer checks in the same order as Apache Pulsar, then resolves the producer's name and schema version.
   *
   * @throws ServerFailure
   */
  create(request: ProducerRequest): TopicProducer {
    const context = this.#context;
    const { core, topic, policies } = context;
    const { producerName } = request;
    context.checkAcceptsProducers();
    if (producerName === undefined || !this.#byName.has(producerName)) this.#checkLimit();
    context.quotas?.checkNewProducer(core.clock.now());
    if (policies.encryptionRequired === true && !request.isEncrypted) {
      throw new ServerFailure(ServerError.MetadataError, `Encryption is required in ${topic.name.toString()}`);
    }
    const schemaVersion = context.schema.versionForProducer(request, policies);
    createInitialSubscription(context, request.initialSubscriptionName);
    return new TopicProducer(context, request, nameOf(core, request), schemaVersion);
  }

  /**
   * Attaches or queues a producer. If its name is in use, first checks whether that producer is still alive.
   *
   * @throws ServerFailure ProducerBusy, ProducerFenced, or any error from `checkAcceptsProducers`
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
    this.#context.lastUsedMs = this.#context.core.clock.now();
  }

  /** Sends CLOSE_PRODUCER to all attached and waiting producers. */
  disconnectAll(): void {
    for (const producer of this.#access.clear()) producer.disconnect();
    for (const producer of this.attached) producer.disconnect();
  }

  /** Disconnects the producers that do not encrypt, if the policies require encryption. */
  onPoliciesChanged(): void {
    if (this.#context.policies.encryptionRequired !== true) return;
    for (const producer of this.attached) if (!producer.isEncrypted) producer.disconnect();
  }

  /** Returns false if the name is in use and its holder needs a liveness check. */
  #tryAdd(producer: TopicProducer): boolean {
    this.#context.checkAcceptsProducers();
    const holder = this.#byName.get(producer.producerName);
    if (holder === undefined) this.#checkLimit();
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

  /** @throws ServerFailure ProducerBusy if the topic has reached its producer limit */
  #checkLimit(): void {
    const limit = this.#context.policies.maxProducersPerTopic ?? 0;
    if (limit <= 0 || this.#byName.size < limit) return;
    const message = `Topic '${this.#context.topic.name.toString()}' reached max producers limit`;
    throw new ServerFailure(ServerError.ProducerBusy, message);
  }

  #attach(producer: TopicProducer): void {
    this.#byName.set(producer.producerName, producer);
    producer.attach(this.#context.deduplication?.lastSequenceId(producer.producerName) ?? -1);
    this.#context.lastUsedMs = this.#context.core.clock.now();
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
    const message = `Producer with name '${producerName}' is already connected to topic '${this.#context.topic.name.toString()}'`;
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

function nameOf(core: BrokerCore, { producerName }: ProducerRequest): string {
  return producerName === undefined || producerName === "" ? generateProducerName(core) : producerName;
}

function createInitialSubscription({ core, topic, policies }: ProducerContext, name: string | undefined): void {
  if (name === undefined || name === "" || !topic.isPersistent || topic.subscriptions.has(name)) return;
  const mayCreate =
    policies.autoSubscriptionCreation?.allowAutoSubscriptionCreation ?? core.config.allowAutoSubscriptionCreation;
  if (!mayCreate) {
    throw new ServerFailure(
      ServerError.NotAllowedError,
      "Failed to create the initial subscription: Could not create the initial subscription due to the auto subscription creation is not allowed.",
    );
  }
  topic.createSubscription?.(name, "earliest");
}
