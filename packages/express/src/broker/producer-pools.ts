import type { ProducerState, PulsarClient, Schema } from "@pulsewire/client";
import { applyProducerDefinition, definedRouting, isExclusive, OPENS_PARTLY } from "@pulsewire/client/internal";
import { partsOf } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { Availability } from "./availability.ts";
import type { PartitionWaits } from "./partition-waits.ts";
import { Publisher } from "./publisher.ts";
import { type CreateProducer, RouteProducers, type RouteProducersOptions } from "./route-producers.ts";

/** Route options that require dedicated producers. */
export interface ProducerOverrides {
  readonly schema?: Schema<unknown> | undefined;
  readonly name?: string | undefined;
  readonly batchingEnabled?: boolean | undefined;
}

/** Owns the shared producer pool and the dedicated pools of routes that set their own producer options. */
export class ProducerPools {
  readonly shared: RouteProducers<unknown>;
  /** Publishes through the shared pool. */
  readonly publisher: Publisher<unknown>;
  readonly #client: PulsarClient;
  readonly #availability: Availability;
  readonly #waits: PartitionWaits;
  readonly #options: RouteProducersOptions;
  readonly #pools: RouteProducers<unknown>[] = [];

  constructor(client: PulsarClient, availability: Availability, waits: PartitionWaits, options: RouteProducersOptions) {
    this.#waits = waits;
    this.#client = client;
    this.#availability = availability;
    this.#options = options;
    this.shared = this.#addPool({});
    this.publisher = this.#publisherOf(this.shared, undefined);
  }

  /** 0 for none. An option that is set to undefined gets the client's default. */
  get sendTimeoutMs(): number {
    return this.#options.producer.sendTimeoutMs ?? 30_000;
  }

  /** Producer state by topic. If a topic has several producers, one that is not ready takes precedence. */
  get states(): ReadonlyMap<string, ProducerState> {
    const states = new Map<string, ProducerState>();
    for (const [topic, state] of this.#pools.flatMap((pool) => pool.states)) {
      if (!states.has(topic) || state !== "ready") states.set(topic, state);
    }
    return states;
  }

  /** Returns the shared publisher, or a dedicated one if the route needs other producers. */
  publisherWith({ schema, name, batchingEnabled }: ProducerOverrides): Publisher<unknown> {
    const isBatchingOwn =
      batchingEnabled !== undefined && batchingEnabled !== (this.#options.producer.batchingEnabled ?? true);
    if (schema === undefined && name === undefined && !isBatchingOwn) return this.publisher;
    return this.#publisherOf(this.#addPool({ schema, name, ...(isBatchingOwn && { batchingEnabled }) }), name);
  }

  /** @throws InvalidConfigurationError if the producers' options or the route's schema contradict the definition */
  check(topic: TopicDefinition, schema?: Schema<unknown>): void {
    const { producer } = this.#options;
    applyProducerDefinition({ ...producer, ...definedRouting(topic.name, partsOf(topic), producer), topic, schema });
  }

  /** Waits for the producers that are being created. Never rejects. */
  async whenCreated(): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.whenCreated()));
  }

  /** Closes all producers, flushing until the signal aborts. */
  async close(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.close(signal)));
  }

  #publisherOf(pool: RouteProducers<unknown>, name: string | undefined): Publisher<unknown> {
    const { sendTimeoutMs, producer } = this.#options;
    const startsLazily = producer.lazyStartPartitionedProducers === true;
    return new Publisher(pool, this.#waits, {
      sendTimeoutMs,
      isExclusive: isExclusive({ ...producer, name }),
      startsLazily,
    });
  }

  #addPool(overrides: ProducerOverrides): RouteProducers<unknown> {
    const producer = { ...this.#options.producer, ...overrides, [OPENS_PARTLY]: true };
    const create: CreateProducer<unknown> = (options, signal) => {
      const { topic } = options;
      const added = typeof topic === "string" ? undefined : definedRouting(topic.name, partsOf(topic), options);
      return this.#client.createProducer<unknown, unknown>({ ...options, ...added }, { signal });
    };
    const pool = new RouteProducers<unknown>(this.#availability, { ...this.#options, producer }, create);
    this.#pools.push(pool);
    return pool;
  }
}
