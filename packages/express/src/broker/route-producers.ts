import type { Producer, ProducerOptions, ProducerState } from "@pulsewire/client";
import { MEMBER_IDLE_MS, NOT_EXCLUSIVE, resolveProducerOptions } from "@pulsewire/client/internal";
import { topicNameOf } from "@pulsewire/protocol/internal";
import { tooMany } from "../http/problem-of.ts";
import { refuseOption } from "../option-reader.ts";
import type { Availability } from "./availability.ts";
import { RouteProducer } from "./route-producer.ts";
import { isMember, type RouteTopic, sharingKeyOf } from "./route-topic.ts";

/** Producer options shared by all routes. */
export type RouteProducerOptions = Omit<ProducerOptions<unknown>, "topic" | "schema" | "name" | "blockIfQueueFull">;

/** Fails at the start, instead of in each request. @throws InvalidConfigurationError */
export function checkRouteProducerOptions(options: RouteProducerOptions): void {
  const { topic, schema, name }: Partial<ProducerOptions<unknown>> = options;
  for (const [option, value, routeOption] of [
    ["topic", topic],
    ["schema", schema],
    ["name", name, "producerName"],
  ] as const) {
    if (value !== undefined)
      refuseOption(`producer.${option}`, value, `omitted (set a route's ${routeOption ?? option})`);
  }
  resolveProducerOptions({ ...options, topic: "any" });
}

export interface RouteProducersOptions {
  readonly producer: RouteProducerOptions & { readonly maxPendingMessages: number };
  readonly maxTopics: number;
  /** The send timeout if the user set one. The default must not cut a longer `attachTimeoutMs` short. */
  readonly sendTimeoutMs: number | undefined;
  /** The user's `connectTimeoutMs`, which also limits how long a producer may be disconnected. */
  readonly givenConnectTimeoutMs: number | undefined;
}

/** Rejects with the client's error or the signal's abort reason. */
export type CreateProducer<T> = (
  options: RouteProducerOptions & { readonly topic: RouteTopic },
  signal: AbortSignal,
) => Promise<Producer<T>>;

/**
 * An LRU pool with one lazily created producer per topic and definition. Only idle producers are evicted.
 *
 * Tenants' topics do not count toward the limit, because busy tenants would evict each other on every request.
 */
export class RouteProducers<T = Uint8Array> {
  readonly #availability: Availability;
  readonly #options: RouteProducersOptions;
  readonly #create: CreateProducer<T>;
  /** Keyed by `sharingKeyOf`, most recently used last. */
  readonly #producers: Map<string, RouteProducer<T>> = new Map();
  #lastKey: string | undefined;

  constructor(availability: Availability, options: RouteProducersOptions, create: CreateProducer<T>) {
    this.#availability = availability;
    this.#options = options;
    this.#create = create;
  }

  get states(): readonly (readonly [topic: string, ProducerState])[] {
    return [...this.#producers.values()].map(({ topic, state }) => [topic, state]);
  }

  /**
   * Returns the producer for a full topic name. Fails with the client's error, or with an HttpProblem if no broker is
   * reachable or too many topics are in use.
   *
   * @param waitsForPartitions whether the caller limits the wait for a disconnected producer itself
   */
  get(topic: RouteTopic, waitsForPartitions = false): Producer<T> | Promise<Producer<T>> {
    const known = this.#find(topic);
    const { disconnectedMs } = known;
    if (disconnectedMs > 0 && !waitsForPartitions) {
      const isOverdue = disconnectedMs > (this.#options.givenConnectTimeoutMs ?? Number.POSITIVE_INFINITY);
      if (isOverdue || this.#availability.connections === 0) throw this.#availability.noBroker();
    }
    return known.get();
  }

  /** Resolves once the topic has its producer. */
  async open(topic: RouteTopic): Promise<void> {
    await this.#find(topic).opened();
  }

  /** Opens and closes a producer that is not pooled, and cannot keep another instance's producer out. */
  async tryOut(topic: RouteTopic): Promise<void> {
    const options = { ...this.#options.producer, topic, ...NOT_EXCLUSIVE };
    const create = (signal: AbortSignal): Promise<Producer<T>> => this.#create(options, signal);
    await (await this.#availability.attach(create, undefined, topicNameOf(topic))).close();
  }

  /** Waits for the producers that are being created. Never rejects. */
  async whenCreated(): Promise<void> {
    await Promise.all([...this.#producers.values()].map((producer) => producer.whenCreated()));
  }

  /** Closes all producers, flushing until the signal aborts. */
  async close(signal: AbortSignal): Promise<void> {
    const producers = [...this.#producers.values()];
    this.#producers.clear();
    await Promise.all(producers.map((producer) => producer.close(signal)));
  }

  #find(topic: RouteTopic): RouteProducer<T> {
    const key = sharingKeyOf(topic);
    const known = this.#producers.get(key);
    if (known === undefined) return this.#add(key, topic);
    if (known.state === "failed" || known.state === "closed") {
      this.#producers.delete(key);
      return this.#add(key, topic);
    }
    if (known.usedAtMs !== undefined) known.usedAtMs = performance.now();
    if (key !== this.#lastKey) {
      this.#producers.delete(key);
      this.#producers.set(key, known);
      this.#lastKey = key;
    }
    return known;
  }

  #add(key: string, topic: RouteTopic): RouteProducer<T> {
    const options = { ...this.#options.producer, topic };
    const name = topicNameOf(topic);
    if (this.#producers.size >= this.#options.maxTopics) this.#makeRoom(topic);
    const create = (unwanted: AbortSignal): Promise<Producer<T>> =>
      this.#availability.attach((signal) => this.#create(options, signal), unwanted, name);
    const producer = new RouteProducer(name, create, options.maxPendingMessages);
    if (isMember(topic)) producer.usedAtMs = performance.now();
    this.#producers.set(key, producer);
    this.#lastKey = key;
    // Lets the next request retry. This one gets the error through its own promise.
    producer.opened().catch(() => {
      if (this.#producers.get(key) === producer) this.#producers.delete(key);
    });
    return producer;
  }

  #makeRoom(topic: RouteTopic): void {
    const unusedSinceMs = performance.now() - MEMBER_IDLE_MS;
    const counted: [string, RouteProducer<T>][] = [];
    for (const [key, producer] of this.#producers) {
      if (producer.usedAtMs === undefined) counted.push([key, producer]);
      else if (producer.usedAtMs < unusedSinceMs && producer.isIdle) this.#evict(key, producer);
    }
    if (isMember(topic) || counted.length < this.#options.maxTopics) return;
    const idle = counted.find(([, producer]) => producer.isIdle);
    if (idle === undefined) throw tooMany(503, "Too many topics are in use.");
    this.#evict(...idle);
  }

  #evict(key: string, producer: RouteProducer<T>): void {
    this.#producers.delete(key);
    void producer.close();
  }
}
