import type { ProducerState, PulsarClient, Schema } from "@pulsewire/client";
import { applyProducerDefinition, keyOrderOptions } from "@pulsewire/client/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { Availability } from "./availability.ts";
import { Publisher } from "./publisher.ts";
import { RouteProducers, type RouteProducersOptions } from "./route-producers.ts";

/** Route options that require dedicated producers. */
export interface ProducerOverrides {
  readonly schema?: Schema<unknown> | undefined;
  readonly name?: string | undefined;
}

/** Owns the shared producer pool and the dedicated pools of routes that set a schema or producer name. */
export class ProducerPools {
  readonly shared: RouteProducers<unknown>;
  /** Publishes through the shared pool. */
  readonly publisher: Publisher<unknown>;
  readonly #client: PulsarClient;
  readonly #availability: Availability;
  readonly #options: RouteProducersOptions;
  readonly #pools: RouteProducers<unknown>[] = [];

  constructor(client: PulsarClient, availability: Availability, options: RouteProducersOptions) {
    this.#client = client;
    this.#availability = availability;
    this.#options = options;
    this.shared = this.#addPool({});
    this.publisher = new Publisher(this.shared, options.sendTimeoutMs);
  }

  /** Producer state by topic. If a topic has several producers, one that is not ready takes precedence. */
  get states(): ReadonlyMap<string, ProducerState> {
    const states = new Map<string, ProducerState>();
    for (const [topic, state] of this.#pools.flatMap((pool) => pool.states)) {
      if (!states.has(topic) || state !== "ready") states.set(topic, state);
    }
    return states;
  }

  /** Returns the shared publisher, or a dedicated one if a schema or name is set. */
  publisherWith({ schema, name }: ProducerOverrides): Publisher<unknown> {
    if (schema === undefined && name === undefined) return this.publisher;
    return new Publisher(this.#addPool({ schema, name }), this.#options.sendTimeoutMs);
  }

  /** @throws InvalidConfigurationError if the producers' options or the route's schema contradict the definition */
  check(topic: TopicDefinition, schema?: Schema<unknown>): void {
    applyProducerDefinition({ ...this.#options.producer, topic, schema });
  }

  /** Waits for the producers that are being created. Never rejects. */
  async whenCreated(): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.whenCreated()));
  }

  /** Closes all producers, flushing until the signal aborts. */
  async close(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.close(signal)));
  }

  #addPool(overrides: ProducerOverrides): RouteProducers<unknown> {
    const pool = new RouteProducers<unknown>(this.#availability, this.#options, ({ topic, ...producer }, signal) => {
      const options = { ...producer, ...overrides };
      // The client does the same for a definition.
      const keyOrder = typeof topic === "string" && keyOrderOptions({ ...options, topic });
      return this.#client.createProducer<unknown, unknown>({ ...options, ...keyOrder, topic }, { signal });
    });
    this.#pools.push(pool);
    return pool;
  }
}
