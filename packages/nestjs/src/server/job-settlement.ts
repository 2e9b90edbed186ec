import type { Job, Settlement as SchedulerSettlement } from "@pulsewire/client/internal";
import type { Settlement } from "../context/pulsar-context.ts";

/** Lets the handlers of one attempt settle their message. */
export class JobSettlement implements Settlement {
  readonly #job: Job;
  readonly #retries: number;
  readonly #settlement: SchedulerSettlement;

  constructor(job: Job, settlement: SchedulerSettlement) {
    this.#job = job;
    this.#retries = job.retries;
    this.#settlement = settlement;
  }

  get isSettled(): boolean {
    return this.#job.isSettled || this.#job.retries !== this.#retries;
  }

  ack(): Promise<void> {
    return (this.isSettled ? undefined : this.#settlement.ack(this.#job)) ?? Promise.resolve();
  }

  nack(delayMs?: number): void {
    if (!this.isSettled) this.#settlement.nack(this.#job, delayMs);
  }

  retryLater(delayMs: number): Promise<void> {
    return this.#store(() => this.#settlement.retryLater(this.#job, delayMs));
  }

  deadLetter(reason: string): Promise<void> {
    return this.#store(async () => (await this.#settlement.deadLetter(this.#job, reason)) || this.nack());
  }

  async #store(store: () => Promise<unknown>): Promise<void> {
    if (this.isSettled) return;
    this.#job.storing = store();
    await this.#job.storing;
  }
}
