import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import type { Producer } from "@pulsewire/client";
import type { Limit } from "./limit.ts";

/** Collects latencies. An array is one. */
export interface Latencies {
  push(ms: number): unknown;
}

/** Sends the same payload repeatedly, with a limit on pending sends. */
export class Sender {
  readonly #producer: Producer<Uint8Array>;
  readonly #payload: Uint8Array;
  readonly #openSends: number;
  #open = 0;
  #failure: unknown;
  #wake: (() => void) | undefined;

  constructor(producer: Producer<Uint8Array>, payload: Uint8Array, openSends: number) {
    this.#producer = producer;
    this.#payload = payload;
    this.#openSends = openSends;
  }

  /** Sends until the limit is reached and waits for all receipts. Records send-to-receipt latencies. */
  async run(limit: Limit, latenciesMs?: Latencies, perSecond?: number): Promise<number> {
    const startedMs = performance.now();
    let sent = 0;
    for (; !limit.isReached(sent); sent++) {
      while (this.#open >= this.#openSends) await this.#receipt();
      if (this.#failure !== undefined) throw this.#failure;
      if (perSecond !== undefined) {
        const earlyMs = startedMs + (sent * 1000) / perSecond - performance.now();
        if (earlyMs > 0) await sleep(earlyMs);
      }
      this.#send(latenciesMs);
    }
    await this.#producer.flush();
    while (this.#open > 0) await this.#receipt();
    return sent;
  }

  #send(latenciesMs: Latencies | undefined): void {
    const startedMs = latenciesMs === undefined ? 0 : performance.now();
    this.#open++;
    this.#producer.send({ value: this.#payload }).then(() => {
      this.#open--;
      latenciesMs?.push(performance.now() - startedMs);
      this.#onSettled();
    }, this.#onFailed);
  }

  readonly #onFailed = (error: unknown): void => {
    this.#failure = error;
    this.#onSettled();
  };

  #onSettled(): void {
    this.#wake?.();
    // Resolving a promise again is slow, because V8 reports it to Node.
    this.#wake = undefined;
  }

  async #receipt(): Promise<void> {
    if (this.#failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#failure !== undefined) throw this.#failure;
  }
}
