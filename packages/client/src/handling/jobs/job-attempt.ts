import type { Consumer } from "../../consumer/consumer.ts";
import type { Message } from "../../message.ts";
import type { Attempt, Attempts } from "../dispatch.ts";
import type { Settlement } from "../settlement.ts";
import type { Job, Jobs } from "./job.ts";

export function attemptsOf(jobs: Jobs, settlement: Settlement): Attempts {
  const attempts: [Attempt, ...Attempt[]] = [new JobAttempt(jobs[0], settlement)];
  for (let index = 1; index < jobs.length; index++) attempts.push(new JobAttempt(jobs[index] as Job, settlement));
  return attempts;
}

/** The handlers' view of a job during one attempt. A handler that outlasts its attempt cannot settle a later one. */
class JobAttempt implements Attempt {
  readonly number: number;
  readonly #job: Job;
  readonly #retries: number;
  readonly #settlement: Settlement;

  constructor(job: Job, settlement: Settlement) {
    this.number = job.attempt;
    this.#job = job;
    this.#retries = job.retries;
    this.#settlement = settlement;
  }

  get message(): Message<unknown> {
    return this.#job.message;
  }

  get original(): Message<unknown> {
    return this.#job.received;
  }

  get consumer(): Consumer<unknown> {
    return this.#job.entry.partition.consumer;
  }

  get deliveryKey(): object {
    return this.#job;
  }

  get runsAlone(): boolean {
    return this.number > 1 || this.#job.skipsBatching;
  }

  get isSuperseded(): boolean {
    return this.#job.attempt !== this.number;
  }

  get isSettled(): boolean {
    return this.#job.isSettled || this.#job.retries !== this.#retries;
  }

  get isLost(): boolean {
    return this.#job.entry.isLost;
  }

  retryDelayMs(wantedMs?: number): number {
    return this.#settlement.delayAfter(this.number, wantedMs);
  }

  resetValue(): void {
    this.#job.resetValue();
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
