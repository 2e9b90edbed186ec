import type { Clock } from "@pulsewire/protocol/internal";
import type { Attempts } from "../jobs/attempt-history.ts";
import type { Call, Job } from "../jobs/job.ts";
import type { HandlingPlan } from "../plan/consumer-options.ts";
import type { Rule } from "../rule.ts";

/** Makes the consumer's `ackTimeoutMs` run only while a handler has the message, and not while its job waits. */
export class AckTimeouts implements Rule {
  readonly #plan: HandlingPlan;
  readonly #calls: readonly Call[];
  readonly #attempts: Attempts;
  readonly #clock: Clock;

  constructor(plan: HandlingPlan, calls: readonly Call[], attempts: Attempts, clock: Clock) {
    this.#plan = plan;
    this.#calls = calls;
    this.#attempts = attempts;
    this.#clock = clock;
  }

  onTaken(job: Job): void {
    job.entry.partition.incoming.setAside(job.received);
  }

  onCallStarted({ jobs }: Call): void {
    // With ordering, the redelivery would come after later messages.
    if (this.#plan.options.ordering === "none") for (const job of jobs) this.#start(job);
  }

  onCallEnded(call: Call): void {
    for (const job of call.jobs) {
      job.entry.partition.incoming.setAside(job.received);
      job.isOverdue = isOverdue(call, this.#plan, this.#clock);
      job.entry.mayReturn ||= this.#calls.some((other) => isOverdue(other, this.#plan, this.#clock));
    }
  }

  onSettled(job: Job): void {
    // The handler settles the message later.
    if (!job.isSettled && job.retry === undefined) this.#start(job);
  }

  #start(job: Job): void {
    job.entry.partition.incoming.handOver(job.received);
    if (!job.entry.isCountedByBroker) this.#attempts.remember(job, job.attempt + 1);
  }
}

/** Whether the call has outlasted the ack timeout. */
export function isOverdue({ running }: Call, { consumer, options }: HandlingPlan, clock: Clock): boolean {
  const { ackTimeoutMs = 0 } = consumer;
  return ackTimeoutMs > 0 && options.ordering === "none" && clock.monotonicNow() - running.startedAtMs >= ackTimeoutMs;
}
