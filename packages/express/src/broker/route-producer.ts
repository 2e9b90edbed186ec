import { setImmediate } from "node:timers/promises";
import type { Producer } from "@pulsewire/client";
import { tooMany } from "../http/problem-of.ts";

/** A topic's shared producer, which may still be connecting. */
export class RouteProducer<T> {
  /** The topic's full name. */
  readonly topic: string;
  readonly #creating: Promise<Producer<T>>;
  readonly #maxWaiting: number;
  #producer: Producer<T> | undefined;
  #waiting = 0;
  #disconnectedAt: number | undefined;

  /** @param maxWaiting maximum number of requests, each holding a message, that may wait for the producer */
  constructor(topic: string, creating: Promise<Producer<T>>, maxWaiting: number) {
    this.topic = topic;
    this.#maxWaiting = maxWaiting;
    this.#creating = creating.then((producer) => {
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
    return this.#waiting === 0 && this.#producer !== undefined && this.#producer.statistics().pendingQueueSize === 0;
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

  /** Resolves once the waiting requests have sent their messages or failed. */
  async whenCreated(): Promise<void> {
    if (this.#waiting === 0) return;
    await this.#creating.catch(() => {});
    await setImmediate();
  }

  /** Waits for the producer and closes it, flushing until the signal aborts. Never rejects. */
  async close(signal?: AbortSignal): Promise<void> {
    try {
      await (await this.#creating).close({ signal });
    } catch {
      // The producer was never created, or the flush failed.
    }
  }
}
