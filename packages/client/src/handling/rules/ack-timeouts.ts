import type { Call, Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";

/**
 * Makes the consumer's `ackTimeoutMs` run only while a handler has the message, and not while its job waits.
 *
 * A call's timeout is cancelled when an earlier call for the same message ends, so a message that has timed out once
 * might not time out again. It is also cancelled when the broker refuses a copy of another message in the same batch.
 */
export class AckTimeouts implements Rule {
  readonly #context: RuleContext;
  readonly #timeoutMs: number;
  /** Whether running calls have an ack timeout. Not with ordering, as a redelivery would follow later messages. */
  readonly #limitsCalls: boolean;
  /** When each running call's timeout began. */
  readonly #startsMs: Map<Call, number> = new Map();

  constructor(context: RuleContext, timeoutMs: number) {
    this.#context = context;
    this.#timeoutMs = timeoutMs;
    this.#limitsCalls = context.plan.options.ordering === "none";
  }

  /** Lets a redelivery run beside a call that has outlasted its ack timeout, unless that is the last attempt. */
  givesUpOn(job: Job): boolean {
    const { plan, workload } = this.#context;
    if (job.attempt >= plan.options.retry.maxAttempts) return false;
    return workload.calls.some((call) => this.#isOverdue(call) && call.jobs.includes(job));
  }

  onTaken(job: Job): void {
    this.#stop(job);
  }

  onCallStarted(call: Call): void {
    // A circuit breaker's probe gets no ack timeout until the outage ends, because the broker would count its
    // redelivery as an attempt.
    if (!this.#limitsCalls || this.#context.workload.outageSinceMs !== undefined) return;
    this.#startsMs.set(call, this.#context.services.clock.monotonicNow());
    for (const job of call.jobs) this.#start(job);
  }

  onCallEnded(call: Call): void {
    const isAnyOverdue = this.#context.workload.calls.some(this.#isOverdue);
    for (const job of call.jobs) {
      this.#stop(job);
      job.isOverdue = this.#isOverdue(call);
      // The redelivery of an overdue message can include others, such as the rest of its batch.
      if (isAnyOverdue) job.entry.expectRedelivery();
    }
    const wasProbe = !this.#startsMs.delete(call) && this.#limitsCalls;
    if (!wasProbe) return;
    for (const other of this.#context.workload.calls)
      if (other !== call && !this.#startsMs.has(other)) this.onCallStarted(other);
  }

  onSettled(job: Job): void {
    const isLeftToHandler = !job.isSettled && job.retry === undefined;
    if (isLeftToHandler) this.#start(job);
  }

  readonly #isOverdue = (call: Call): boolean =>
    this.#context.services.clock.monotonicNow() - (this.#startsMs.get(call) ?? Number.POSITIVE_INFINITY) >=
    this.#timeoutMs;

  #start(job: Job): void {
    const onTimeout = (): void => {
      job.isRequested = true;
    };
    job.isRequested = false;
    // A handler may never settle a job that has left its call, and the callback would keep that job in memory.
    job.entry.partition.incoming.handOver(job.received, job.state === "running" ? onTimeout : undefined);
    const { history } = this.#context.workload;
    if (!history.isCountedByBroker(job)) history.remember(job, job.attempt + 1);
  }

  #stop(job: Job): void {
    job.entry.partition.incoming.setAside(job.received);
  }
}
