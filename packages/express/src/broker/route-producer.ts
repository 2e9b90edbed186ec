import { setImmediate } from "node:timers/promises";
import type { Producer } from "@pulsewire/client";
import { shuttingDown, tooMany } from "../http/problem-of.ts";

/** A topic's shared producer, which may still be connecting. */
export class RouteProducer<T> {
  /** The topic's full name. */
  readonly topic: string;
  /** The `performance.now()` time of the latest request. Set only for a tenant's topic. */
  usedAtMs: number | undefined;
  readonly #creating: Promise<Producer<T>>;
  readonly #maxWaiting: number;
  readonly #unwanted: AbortController = new AbortController();
  #producer: Producer<T> | undefined;
  #waiting = 0;
  #disconnectedAt: number | undefined;

  /** @param maxWaiting maximum number of requests, each holding a message, that may wait for the producer */
  constructor(topic: string, create: (unwanted: AbortSignal) => Promise<Producer<T>>, maxWaiting: number) {
    this.topic = topic;
    this.#maxWaiting = maxWaiting;
    this.#creating = create(this.#unwanted.signal).then((producer) => {
      this.#producer = producer;
      producer.on("stateChange", ({ state }) => {
        this.#disconnectedAt = state === "reconnecting" ? (this.#disconnectedAt ?? performance.now()) : undefined;
      });
      return producer;
    });
    // Avoids an unhandled rejection. Each waiting request gets the error through its own promise.
    this.#creating.catch(() => {});
  }

  get state(): Producer<T>["state"] {
    return this.#producer?.state ?? "connecting";
  }

  /** Time since the producer disconnected, or 0 while connected. */
  get disconnectedMs(): number {
    return this.#disconnectedAt === undefined ? 0 : performance.now() - this.#disconnectedAt;
  }

  get isIdle(): boolean {
    if (this.#waiting > 0 || this.#producer === undefined) return false;
    const { pendingQueueSize, waitingMessages } = this.#producer.statistics();
    return pendingQueueSize === 0 && !waitingMessages;
  }

  /** Returns the producer, synchronously if it already exists. */
  get(): Producer<T> | Promise<Producer<T>> {
    if (this.#producer !== undefined) return this.#producer;
    if (this.#waiting >= this.#maxWaiting) throw tooMany(429, "Too many messages are pending.");
    this.#waiting += 1;
    return this.#creating.finally(() => {
      this.#waiting -= 1;
    });
  }

  /** Like {@link get}, but a shutdown does not wait for it. */
  async opened(): Promise<void> {
    await this.#creating;
  }

  /** Resolves once the waiting requests have sent their messages or failed. */
  async whenCreated(): Promise<void> {
    if (this.#waiting === 0) return;
    await this.#creating.catch(() => {});
    await setImmediate();
  }

  /** Waits for the producer and closes it, flushing until the signal aborts. Never rejects. */
  async close(signal?: AbortSignal): Promise<void> {
    if (this.#producer === undefined && this.#waiting === 0) this.#unwanted.abort(shuttingDown());
    try {
      await (await this.#creating).close({ signal });
    } catch {
      // The producer was never created, or the flush failed.
    }
  }
}
