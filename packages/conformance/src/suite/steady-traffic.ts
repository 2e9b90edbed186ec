import type { Consumer, Producer } from "@pulsewire/client";

export interface TrafficResult {
  /** The numbers that were sent successfully, in send order. */
  readonly resolved: readonly number[];
  /** Error codes of the failed sends. */
  readonly rejected: readonly string[];
}

const maxPendingSends = 500;

/**
 * Sends 0, 1, 2, … without waiting for receipts while a test injects faults. Sleeps for 1 ms every few sends so that
 * the receiving side can keep up.
 */
export class SteadyTraffic {
  readonly #producer: Producer<Uint8Array>;
  readonly #sends: Promise<void>[] = [];
  readonly #resolved: number[] = [];
  readonly #rejected: string[] = [];
  readonly #progress = new Set<() => void>();
  readonly #running: Promise<void>;
  #isStopping = false;

  constructor(producer: Producer<Uint8Array>) {
    this.#producer = producer;
    this.#running = this.#run();
  }

  get receipts(): number {
    return this.#resolved.length;
  }

  /** Waits for `count` more receipts. */
  async moreReceipts(count: number): Promise<void> {
    const target = this.#resolved.length + count;
    while (this.#resolved.length < target) {
      await new Promise<void>((resolve) => this.#progress.add(resolve));
    }
  }

  /** Stops sending and waits for every send to settle. */
  async stop(): Promise<TrafficResult> {
    this.#isStopping = true;
    await this.#running;
    await Promise.all(this.#sends);
    return { resolved: this.#resolved, rejected: this.#rejected };
  }

  async #run(): Promise<void> {
    for (let number = 0; !this.#isStopping; number++) {
      // The cap is enough to detect reordering and loss. Without it, a one-minute outage queues 100,000 sends.
      while (!this.#isStopping && number - this.#resolved.length - this.#rejected.length >= maxPendingSends) {
        await new Promise((resolve) => setTimeout(resolve, 1));
      }
      this.#sends.push(
        this.#producer.send({ value: Buffer.from(String(number)) }).then(
          () => this.#onReceipt(number),
          (error: { readonly code: string }) => {
            this.#rejected.push(error.code);
            // A test that fails never calls stop(), and later tests share its process.
            if (this.#producer.state === "closed") this.#isStopping = true;
          },
        ),
      );
      if (number % 5 === 4) await new Promise((resolve) => setTimeout(resolve, 1));
    }
  }

  #onReceipt(number: number): void {
    this.#resolved.push(number);
    for (const resolve of this.#progress) resolve();
    this.#progress.clear();
  }
}

/** Receives and acknowledges numbers in the background, so the receiver queue keeps draining. */
export class NumberCollector {
  readonly #consumer: Consumer<Uint8Array>;
  readonly #received: number[] = [];
  #checked = 0;
  readonly #stop = new AbortController();
  readonly #progress = new Set<() => void>();
  readonly #running: Promise<void>;

  constructor(consumer: Consumer<Uint8Array>) {
    this.#consumer = consumer;
    this.#running = this.#run();
    // Errors surface in all(), which awaits this promise.
    this.#running.catch(() => undefined);
  }

  /** Waits for every number in `expected`, then stops and returns everything received, in order. */
  async all(expected: readonly number[]): Promise<readonly number[]> {
    const missing = new Set(expected);
    for (;;) {
      // Each pass checks only new arrivals.
      for (; this.#checked < this.#received.length; this.#checked++)
        missing.delete(this.#received[this.#checked] ?? -1);
      if (missing.size === 0) break;
      const progress = new Promise<void>((resolve) => this.#progress.add(resolve));
      await Promise.race([progress, this.#running]);
    }
    this.#stop.abort();
    await this.#running;
    return this.#received;
  }

  async #run(): Promise<void> {
    for await (const message of this.#consumer.messages({ signal: this.#stop.signal })) {
      const number = Number(message.data.toString());
      this.#received.push(number);
      await this.#consumer.acknowledge(message);
      for (const resolve of this.#progress) resolve();
      this.#progress.clear();
    }
  }
}

/** Removes duplicates, keeping the order of first arrival. */
export function firstArrivals(received: readonly number[]): number[] {
  return [...new Set(received)];
}
