import type { ProducerState, PulsarClient, Schema } from "@pulsewire/client";
import { keyOrderOptions } from "@pulsewire/client/internal";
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
  readonly shared: RouteProducers;
  /** Publishes bytes through the shared pool. */
  readonly publisher: Publisher;
  readonly #client: PulsarClient;
  readonly #availability: Availability;
  readonly #options: RouteProducersOptions;
  readonly #pools: RouteProducers<unknown>[];

  constructor(client: PulsarClient, availability: Availability, options: RouteProducersOptions) {
    this.#client = client;
    this.#availability = availability;
    this.#options = options;
    this.shared = new RouteProducers(availability, options, (producer, signal) =>
      client.createProducer({ ...producer, ...keyOrderOptions(producer) }, { signal }),
    );
    this.publisher = new Publisher(this.shared, options.sendTimeoutMs);
    this.#pools = [this.shared];
  }

  /** Producer state by topic. If a topic has several producers, one that is not ready takes precedence. */
  get states(): ReadonlyMap<string, ProducerState> {
    const states = new Map<string, ProducerState>();
    for (const [topic, state] of this.#pools.flatMap((pool) => [...pool.states])) {
      if (!states.has(topic) || state !== "ready") states.set(topic, state);
    }
    return states;
  }

  /** Returns the shared publisher, or a dedicated one if a schema or name is set. */
  publisherWith({ schema, name }: ProducerOverrides): Publisher<unknown> {
    if (schema === undefined && name === undefined) return this.publisher;
    const own = new RouteProducers<unknown>(this.#availability, this.#options, (producer, signal) =>
      this.#client.createProducer(
        { ...producer, ...keyOrderOptions({ ...producer, schema }), schema, name },
        { signal },
      ),
    );
    this.#pools.push(own);
    return new Publisher(own, this.#options.sendTimeoutMs);
  }

  /** Waits for the producers that are being created. Never rejects. */
  async whenCreated(): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.whenCreated()));
  }

  /** Closes all producers, flushing until the signal aborts. */
  async close(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#pools.map((pool) => pool.close(signal)));
  }
}
