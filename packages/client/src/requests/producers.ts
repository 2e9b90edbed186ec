import { randomUUID } from "node:crypto";
import {
  type AnyDefinition,
  type DefinitionParts,
  escapedIdIn,
  partsOf,
  systemClock,
  type Timer,
} from "@pulsewire/protocol/internal";
import type { PulsarClient } from "../client.ts";
import { AlreadyClosedError } from "../errors.ts";
import { OPENS_PARTLY } from "../hidden-options/sending.ts";
import type { Producer } from "../producer/producer.ts";
import { isExclusive, NOT_EXCLUSIVE, type ProducerOptions } from "../producer/producer-options.ts";
import { MEMBER_IDLE_MS } from "../producer/tenants/member-producer.ts";
import { inRootContext } from "../util/root-context.ts";

/** The part of a client that attaches producers and consumers. */
export type Attacher = Pick<PulsarClient, "createProducer" | "subscribe">;

/** Producer options without the topic. */
export type ProducerSettings = Omit<ProducerOptions<unknown>, "topic">;

/** Selects a producer. A definition has its own, because a producer has one schema and one rule for keys. */
export interface Destination {
  /** The full name. */
  readonly topic: string;
  readonly definition?: AnyDefinition | undefined;
}

export type SettingsOf = (topic: string, definition?: AnyDefinition) => ProducerSettings;

const definitionIds: WeakMap<DefinitionParts, string> = new WeakMap();

interface Entry {
  readonly topic: string;
  /** Set if it closes after this long without use. */
  readonly idleMs: number | undefined;
  readonly created: Promise<Producer<unknown>>;
  /** Undefined until created. */
  producer: Producer<unknown> | undefined;
  /** Settles once the producer is ready and all earlier actions may run. */
  ready: Promise<Producer<unknown>>;
  /** The number of `after` promises that have not settled. */
  blockers: number;
  users: number;
  /** Monotonic time at which the last action settled. */
  usedAtMs: number;
}

/**
 * An LRU cache with one lazily created producer per destination. A producer that is in use is never evicted.
 *
 * The producers of tenants' topics only close when idle, because busy tenants would evict each other on every send.
 */
export class Producers {
  readonly #client: Pick<Attacher, "createProducer">;
  readonly #max: number;
  readonly #settingsOf: SettingsOf;
  readonly #idleMs: number | undefined;
  readonly #entries: Map<string, Entry> = new Map();
  /** The keys of the entries that count towards the maximum, most recently used last. */
  readonly #evictable: Set<string> = new Set();
  readonly #closing: AbortController = new AbortController();
  #idleTimer: Timer | undefined;

  /** @param idleMs closes a producer that has not been used for this long */
  constructor(client: Pick<Attacher, "createProducer">, max: number, settingsOf: SettingsOf, idleMs?: number) {
    this.#idleMs = idleMs;
    this.#client = client;
    this.#max = max;
    this.#settingsOf = settingsOf;
  }

  /**
   * Runs `action` with the destination's producer, keeping it open until the action settles. Its actions start in
   * call order. If `createProducer` fails, rejects and retries on the next call.
   *
   * @param after delays this action and later ones until it resolves; must not reject
   */
  async use<T>(
    to: Destination,
    action: (producer: Producer<unknown>) => T,
    after?: Promise<void>,
  ): Promise<Awaited<T>> {
    const entry = this.#entry(to);
    if (after !== undefined) inRootContext(() => block(entry, after));
    entry.users += 1;
    try {
      return await action(await entry.ready);
    } finally {
      entry.users -= 1;
      this.#closeUnused();
      if (entry.idleMs !== undefined) {
        entry.usedAtMs = systemClock.monotonicNow();
        if (this.#idleTimer === undefined) this.#closeIdle();
      }
    }
  }

  /** Rejects unless the destination accepts a producer. */
  async check(to: Destination): Promise<void> {
    const settings = { ...this.#settingsOf(to.topic, to.definition), topic: to.topic, [OPENS_PARTLY]: true };
    if (!isExclusive(settings)) return this.use(to, () => {});
    const { signal } = this.#closing;
    await (await this.#client.createProducer({ ...settings, ...NOT_EXCLUSIVE }, { signal })).close();
  }

  /** Whether {@link use} can start without waiting. */
  has(to: Destination): boolean {
    const entry = this.#entries.get(keyOf(to));
    return entry?.producer !== undefined && entry.blockers === 0 && !hasEnded(entry.producer);
  }

  /** Returns the producer if it is open. It is not kept open for the caller. */
  peek(to: Destination): Producer<unknown> | undefined {
    return this.has(to) ? this.#entries.get(keyOf(to))?.producer : undefined;
  }

  /** Whether a producer for the topic is open or connecting. */
  publishesTo(topic: string): boolean {
    return [...this.#entries.values()].some((entry) => entry.topic === topic);
  }

  /** Whether an action is using a producer for the topic. */
  isSendingTo(topic: string): boolean {
    return [...this.#entries.values()].some((entry) => entry.topic === topic && entry.users > 0);
  }

  /** Sends the open batches, including those of producers that are still connecting. */
  flush(): void {
    for (const { ready } of this.#entries.values()) ready.then((producer) => producer.flush()).catch(() => {});
  }

  /** Closes all producers and rejects their pending sends, so wait for those that matter first. */
  async close(): Promise<void> {
    this.#closing.abort(new AlreadyClosedError("the client is closed"));
    systemClock.clearTimeout(this.#idleTimer);
    const entries = [...this.#entries.values()];
    this.#entries.clear();
    this.#evictable.clear();
    await Promise.all(entries.map(closeQuietly));
  }

  #entry(to: Destination): Entry {
    const key = keyOf(to);
    const known = this.#entries.get(key);
    this.#evictable.delete(key);
    if (!isMember(to)) this.#evictable.add(key);
    // A new producer may succeed, e.g. after the topic was deleted.
    const isUnusable = known?.producer !== undefined && hasEnded(known.producer);
    const entry = known === undefined || isUnusable ? this.#create(key, to) : known;
    this.#entries.set(key, entry);
    return entry;
  }

  #create(key: string, to: Destination): Entry {
    const { topic, definition } = to;
    // A lost partition must only fail its own keys, also on the first call.
    const settings = { ...this.#settingsOf(topic, definition), [OPENS_PARTLY]: true };
    const { signal } = this.#closing;
    // The producer outlives the call that first needs it.
    const created = inRootContext(() => this.#client.createProducer({ ...settings, topic }, { signal }));
    const idleMs = this.#idleMs ?? (isMember(to) ? MEMBER_IDLE_MS : undefined);
    const entry: Entry = {
      topic,
      idleMs,
      created,
      producer: undefined,
      ready: created,
      blockers: 0,
      users: 0,
      usedAtMs: 0,
    };
    created.then(
      (producer) => {
        entry.producer = producer;
      },
      () => {
        if (this.#entries.get(key) === entry) this.#forget(key);
      },
    );
    return entry;
  }

  #closeUnused(): void {
    if (this.#evictable.size <= this.#max) return;
    for (const key of this.#evictable) {
      const entry = this.#entries.get(key);
      if (entry === undefined || entry.users > 0) continue;
      this.#forget(key);
      void closeQuietly(entry);
      return;
    }
  }

  #forget(key: string): boolean {
    this.#evictable.delete(key);
    return this.#entries.delete(key);
  }

  /** Closes the idle producers, and runs again when the next one is due. */
  #closeIdle(): void {
    const nowMs = systemClock.monotonicNow();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [key, entry] of this.#entries) {
      if (entry.users > 0 || entry.idleMs === undefined) continue;
      const remainingMs = entry.usedAtMs + entry.idleMs - nowMs;
      if (remainingMs > 0) nextMs = Math.min(nextMs, remainingMs);
      else if (this.#forget(key)) void closeQuietly(entry);
    }
    this.#idleTimer = Number.isFinite(nextMs)
      ? inRootContext(() => systemClock.setTimeout(() => this.#closeIdle(), nextMs))
      : undefined;
  }
}

function isMember({ topic, definition }: Destination): boolean {
  return partsOf(definition)?.topicPer !== undefined && escapedIdIn(topic) !== undefined;
}

function keyOf({ topic, definition }: Destination): string {
  if (definition === undefined) return topic;
  const parts = partsOf(definition);
  if (!definitionIds.has(parts)) definitionIds.set(parts, randomUUID());
  return `${definitionIds.get(parts)} ${topic}`;
}

function block(entry: Entry, after: Promise<void>): void {
  entry.blockers += 1;
  entry.ready = entry.ready.then(async (producer) => {
    await after;
    entry.blockers -= 1;
    return producer;
  });
}

function hasEnded({ state }: Producer<unknown>): boolean {
  return state === "failed" || state === "closed";
}

/** Closing only fails if the producer was never created or is already closed. */
async function closeQuietly({ created }: Entry): Promise<void> {
  try {
    await (await created).close({ drain: false });
  } catch {}
}
