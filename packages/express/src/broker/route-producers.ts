import type { Producer, ProducerOptions, ProducerState } from "@pulsewire/client";
import { NOT_EXCLUSIVE, resolveProducerOptions } from "@pulsewire/client/internal";
import { memberSubscriptionOf, partsOf, topicNameOf } from "@pulsewire/protocol/internal";
import { tooMany } from "../http/problem-of.ts";
import { refuseOption } from "../option-reader.ts";
import type { Availability } from "./availability.ts";
import { RouteProducer } from "./route-producer.ts";
import { type RouteTopic, sharingKeyOf } from "./route-topic.ts";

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

/** Tenants' topics have their own limit, this multiple of `maxTopics`, so that they cannot evict the other producers. */
const MEMBERS_PER_TOPIC = 10;

/** An LRU pool with one lazily created producer per topic and definition. Only idle producers are evicted. */
export class RouteProducers<T = Uint8Array> {
  readonly #availability: Availability;
  readonly #options: RouteProducersOptions;
  readonly #create: CreateProducer<T>;
  /** Keyed by `sharingKeyOf`, most recently used last. */
  readonly #producers: Map<string, RouteProducer<T>> = new Map();
  readonly #members: WeakSet<RouteProducer<T>> = new WeakSet();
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
    const isMember = memberSubscriptionOf(partsOf(topic), name) !== undefined;
    if (this.#producers.size >= this.#options.maxTopics) this.#makeRoom(isMember);
    const create = (unwanted: AbortSignal): Promise<Producer<T>> =>
      this.#availability.attach((signal) => this.#create(options, signal), unwanted, name);
    const producer = new RouteProducer(name, create, options.maxPendingMessages);
    if (isMember) this.#members.add(producer);
    this.#producers.set(key, producer);
    this.#lastKey = key;
    // Lets the next request retry. This one gets the error through its own promise.
    producer.opened().catch(() => {
      if (this.#producers.get(key) === producer) this.#producers.delete(key);
    });
    return producer;
  }

  #makeRoom(isMember: boolean): void {
    const ofKind = [...this.#producers].filter(([, producer]) => this.#members.has(producer) === isMember);
    if (ofKind.length < this.#options.maxTopics * (isMember ? MEMBERS_PER_TOPIC : 1)) return;
    const idle = ofKind.find(([, producer]) => producer.isIdle);
    if (idle === undefined) throw tooMany(503, "Too many topics are in use.");
    const [key, producer] = idle;
    this.#producers.delete(key);
    void producer.close();
  }
}
