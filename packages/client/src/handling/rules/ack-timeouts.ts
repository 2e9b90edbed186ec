import type { Call, Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";

/** Makes the consumer's `ackTimeoutMs` run only while a handler has the message, and not while its job waits. */
export class AckTimeouts implements Rule {
  readonly #context: RuleContext;
  readonly #timeoutMs: number;
  /** With ordering, a running call has no ack timeout, because the redelivery would come after later messages. */
  readonly #limitsCalls: boolean;

  constructor(context: RuleContext, timeoutMs: number) {
    this.#context = context;
    this.#timeoutMs = timeoutMs;
    this.#limitsCalls = context.plan.options.ordering === "none";
  }

  /** An ack timeout asks for a second call while the first one is running. */
  givesUpOn(job: Job): boolean {
    const { plan, workload } = this.#context;
    if (job.attempt >= plan.options.retry.maxAttempts) return false;
    return workload.calls.some((call) => this.#isOverdue(call) && call.jobs.includes(job));
  }

  onTaken(job: Job): void {
    this.#stop(job);
  }

  onCallStarted({ jobs }: Call): void {
    if (this.#limitsCalls) for (const job of jobs) this.#start(job);
  }

  onCallEnded(call: Call): void {
    const isAnyOverdue = this.#context.workload.calls.some(this.#isOverdue);
    for (const job of call.jobs) {
      this.#stop(job);
      job.isOverdue = this.#isOverdue(call);
      // The redelivery of an overdue message can include others, such as the rest of its batch.
      if (isAnyOverdue) job.entry.expectRedelivery();
    }
  }

  onSettled(job: Job): void {
    const isLeftToHandler = !job.isSettled && job.retry === undefined;
    if (isLeftToHandler) this.#start(job);
  }

  readonly #isOverdue = ({ running }: Call): boolean =>
    this.#limitsCalls && this.#context.services.clock.monotonicNow() - running.startedAtMs >= this.#timeoutMs;

  #start(job: Job): void {
    job.entry.partition.incoming.handOver(job.received);
    if (!job.entry.isCountedByBroker) this.#context.workload.history.remember(job, job.attempt + 1);
  }

  #stop(job: Job): void {
    job.entry.partition.incoming.setAside(job.received);
  }
}
