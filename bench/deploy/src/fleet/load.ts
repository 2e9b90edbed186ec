import { JOB_MS, type Update } from "../services/contract.ts";
import type { Balancer } from "./balancer.ts";

/** Keys start together, so that a producer has several of them to batch. */
const KEYS_PER_BURST = 8;
const VERSIONS_PER_KEY = 3;

/** A deploy alternates between `starting` a new instance and `stopping` an old one. A cluster has a `fault` instead. */
export type Phase = "warm-up" | "before" | "starting" | "stopping" | "fault" | "after";

export interface Call {
  readonly kind: "publish" | "request" | "stream";
  /** The phase in which the call began. */
  readonly phase: Phase;
  /** The message key of an update to `orders`. */
  readonly key: string | undefined;
  readonly latencyMs: number;
  readonly error: string | undefined;
}

/** The callers. They start on timers, so a stalled service does not lower the load. */
export class Load {
  phase: Phase = "warm-up";
  readonly calls: Call[] = [];
  /** The events that Express has confirmed. */
  readonly accepted: Readonly<Record<"orders" | "jobs", Update[]>> = { orders: [], jobs: [] };
  readonly #balancer: Balancer;
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #running = new Set<Promise<unknown>>();
  #nextId = 0;

  constructor(balancer: Balancer) {
    this.#balancer = balancer;
    // The periods are not multiples of each other, so that the callers do not keep in step.
    this.#every(800, () => Promise.all(Array.from({ length: KEYS_PER_BURST }, () => this.#updateNewKey())));
    this.#every(70, () => this.#get("request", "price", (id) => `price of ${id}`));
    this.#every(190, () =>
      this.#get("stream", "history", (id) => JSON.stringify([`placed ${id}`, `paid ${id}`, `shipped ${id}`])),
    );
    // Jobs overlap, so that one is always running.
    this.#every(JOB_MS / 2, () => this.submitJob());
  }

  async submitJob(): Promise<void> {
    await this.#publish("jobs", { key: `job-${this.#nextId++}`, version: 1 });
  }

  /** Runs `action`, and waits for the calls that are running when it ends. Returns the calls that ended meanwhile. */
  async callsDuring(action: () => Promise<unknown>): Promise<Call[]> {
    const from = this.calls.length;
    await action();
    await Promise.all(this.#running);
    return this.calls.slice(from);
  }

  /** Resolves once the running calls have ended. */
  async stop(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    await Promise.all(this.#running);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #every(periodMs: number, caller: () => Promise<unknown>): void {
    const start = (): void => {
      const running = caller().finally(() => this.#running.delete(running));
      this.#running.add(running);
    };
    start();
    this.#timers.push(setInterval(start, periodMs));
  }

  /** A key is never reused, because a later update would repair a value that the deploy left stale. */
  async #updateNewKey(): Promise<void> {
    const key = `order-${this.#nextId++}`;
    for (let version = 1; version <= VERSIONS_PER_KEY; version++) {
      // A failed call may still be stored, even after the next one.
      if (!(await this.#publish("orders", { key, version }))) return;
    }
  }

  #publish(route: "orders" | "jobs", update: Update): Promise<boolean> {
    return this.#record("publish", route === "orders" ? update.key : undefined, async () => {
      await this.#balancer.call("express", `/${route}`, update);
      this.accepted[route].push(update);
    });
  }

  #get(kind: Call["kind"], route: string, expected: (id: number) => string): Promise<boolean> {
    const id = this.#nextId++;
    return this.#record(kind, undefined, async () => {
      const body = await this.#balancer.call("hybrid", `/${route}/${id}`);
      if (body !== expected(id)) throw new Error(`expected ${expected(id)}, got ${body}`);
    });
  }

  /** Resolves with whether the call succeeded. */
  async #record(kind: Call["kind"], key: Call["key"], call: () => Promise<void>): Promise<boolean> {
    const { phase } = this;
    const startedAt = performance.now();
    const error = await call().then(
      () => undefined,
      ({ message }: Error) => message,
    );
    this.calls.push({ kind, phase, key, latencyMs: performance.now() - startedAt, error });
    return error === undefined;
  }
}
