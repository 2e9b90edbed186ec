import { type Clock, isPromise } from "@pulsewire/protocol/internal";
import { inRootContext, newScope } from "../util/root-context.ts";
import { MessageBatches } from "./calls/message-batches.ts";
import { DUPLICATE, type Failure, isFinal, type Outcome } from "./calls/outcome.ts";
import type { SchedulerServices } from "./dispatch.ts";
import { type HeldEntry, isWaiting, type Job, type Jobs, receivedEntryOf } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/consumer-options.ts";
import type { Rule } from "./rule.ts";
import { isOverdue } from "./rules/ack-timeouts.ts";
import type { Settlement } from "./settlement.ts";
import type { Workload } from "./workload.ts";

/**
 * Moves a job through its life, and is the only writer of its state.
 *
 *     add -> lane -> screening -> ready -> (the scheduler's call) -> settling -> released
 *             ^                                                         |
 *             +------------------------ delayed <-----------------------+
 */
export class JobFlow {
  readonly batches: MessageBatches<Job> | undefined;
  readonly #plan: HandlingPlan;
  readonly #services: SchedulerServices;
  readonly #clock: Clock;
  readonly #settlement: Settlement;
  readonly #work: Workload;
  readonly #rules: readonly Rule[];
  readonly #advance: () => void;
  /** Jobs that wait for the broker to store a copy, or for their screening. */
  #settling = 0;

  constructor(
    plan: HandlingPlan,
    services: SchedulerServices,
    settlement: Settlement,
    work: Workload,
    rules: readonly Rule[],
    advance: () => void,
  ) {
    this.#plan = plan;
    this.#services = services;
    this.#clock = services.clock;
    this.#settlement = settlement;
    this.#work = work;
    this.#rules = rules;
    this.#advance = advance;
    if (plan.batch === undefined) return;
    this.batches = new MessageBatches(plan.batch, services.clock, services.rate, (jobs) => {
      work.ready.push(jobs);
      queueMicrotask(advance);
    });
  }

  get isSettling(): boolean {
    return this.#settling > 0;
  }

  // Before the call.

  add(job: Job): void {
    const { held, calls } = this.#work;
    const { ordering, retry } = this.#plan.options;
    this.#services.statistics.held += 1;
    for (const rule of this.#rules) rule.onTaken?.(job);
    const earlier = ordering !== "none" && job.lane !== undefined ? undefined : held.earlierDeliveryOf(job);
    // An ack timeout asks for a second call while the first one is running.
    const isRetriable = earlier !== undefined && earlier.attempt < retry.maxAttempts;
    const runsAgain =
      isRetriable && calls.some((call) => isOverdue(call, this.#plan, this.#clock) && call.jobs.includes(earlier));
    if (earlier === undefined || runsAgain) this.#joinLane(job);
    else earlier.redelivery = job;
  }

  #joinLane(job: Job): void {
    const { lanes, held } = this.#work;
    job.state = "waiting";
    if (lanes.join(job)) this.#onTurn(job);
    else if (lanes.get(job.lane)?.[0]?.attempt !== 1) held.isolate(job);
  }

  #onTurn(job: Job | undefined): void {
    if (job === undefined || job.entry.isRevoked) return;
    const isNew = job.attempt === 0;
    const { writer, decodeError: error } = receivedEntryOf(job.received);
    if (isNew && !this.#settlement.attempts.resume(job)) this.#skipCall(job, DUPLICATE);
    else if (isNew && job.retry !== undefined && job.retry.dueAtMs > this.#clock.monotonicNow()) this.#delay(job);
    else if (error !== undefined) this.#skipCall(job, { kind: "fatal", reason: error.message, error });
    else if (isNew && job.isSurplus) this.share(job);
    else if (writer?.isUnavailable) void this.#loadSchema(job);
    else this.#screen(job);
  }

  async #loadSchema(job: Job): Promise<void> {
    await receivedEntryOf(job.received).writer?.refresh();
    if (job.entry.isRevoked) return;
    if (this.#settlement.postponeForSchema(job)) this.#delay(job);
    else this.#screen(job);
    this.#advance();
  }

  #screen(job: Job): void {
    job.message = job.received;
    const interception = this.#work.source?.incoming.interception;
    if (interception !== undefined) {
      inRootContext(() => {
        job.message = interception.beforeConsume(job.received);
        job.scope = newScope();
      });
    }
    let outcome: ReturnType<SchedulerServices["dispatch"]["screen"]>;
    for (const rule of this.#rules) outcome ??= rule.screen?.(job);
    outcome ??= this.#services.dispatch.screen(job.message, job.lane);
    if (outcome === undefined) this.makeReady(job);
    else this.#skipCall(job, outcome);
  }

  /** Asynchronous, because a long lane of messages that need no call would overflow the stack. */
  #skipCall(job: Job, screening: Outcome | Promise<Outcome | undefined>): void {
    void this.#await(job, screening, (outcome) => {
      job.retry = undefined;
      if (job.entry.isRevoked) this.#drop(job);
      else if (outcome === undefined) this.makeReady(job);
      else void this.#settle(job, outcome);
    });
  }

  /** @param rules those that may still keep the job */
  makeReady(job: Job, rules: readonly Rule[] = this.#rules): void {
    job.state = "waiting";
    for (const rule of rules) if (rule.keeps?.(job)) return;
    if (this.batches === undefined) this.#work.ready.push([job]);
    else this.batches.add(job, job.attempt > 1 || job.isSuspect);
  }

  // The call.

  onCallStarted(jobs: Jobs): void {
    for (const job of jobs) {
      job.state = "running";
      job.retry = undefined;
      job.entry.isStarted = true;
    }
  }

  onCallEnded(jobs: Jobs, outcome: Outcome): Promise<void> | undefined {
    let settled: Promise<void> | undefined;
    for (const job of jobs) {
      // Only a message that has failed alone may become a dead letter.
      job.isSuspect = jobs.length > 1 && isFinal(outcome, job.attempt, this.#plan.options.retry.maxAttempts);
      if (!job.isSuspect) settled = this.#settle(job, outcome);
      else if (job.entry.isRevoked) this.#drop(job);
      else {
        job.resetValue();
        this.#joinLane(job);
      }
    }
    return settled;
  }

  // After the call.

  #settle(job: Job, outcome: Outcome): Promise<void> | undefined {
    job.state = "settling";
    // A listener of the `failed` event may close the worker.
    this.#settling += 1;
    const judged = outcome.kind === "failed" ? this.#judge(job, outcome) : outcome;
    const settled = isPromise(judged)
      ? judged.then((failure) => this.#settlement.conclude(job, failure as Failure))
      : this.#settlement.conclude(job, judged);
    this.#settling -= 1;
    if (settled !== undefined) return this.#await(job, settled, () => this.#onSettled(job));
    this.#onSettled(job);
    return undefined;
  }

  #judge(job: Job, failure: Failure): Failure | Promise<Failure> {
    return this.#rules.find(({ judge }) => judge !== undefined)?.judge?.(job, failure) ?? failure;
  }

  #onSettled(job: Job): void {
    for (const rule of this.#rules) rule.onSettled?.(job);
    if (job.isSettled) this.#release(job);
    else if (job.retry === undefined) {
      // The handler settles the message later.
      this.#work.held.awaitSettlement(job, this.#clock);
      this.#release(job);
    } else if (job.entry.isRevoked) this.#drop(job);
    else this.#delay(job);
  }

  #delay(job: Job): void {
    const delayMs = Math.max(1, Math.ceil((job.retry?.dueAtMs ?? 0) - this.#clock.monotonicNow()));
    const publish = (remainingMs: number): void =>
      void this.#await(job, this.#settlement.publishRetry(job, remainingMs), () => this.#release(job));
    const onDue = (): void => {
      if (job.retry?.via === "retryTopic") publish(0);
      else this.#joinLane(job);
      this.#advance();
    };
    job.state = "delayed";
    this.#work.held.isolate(job);
    this.#clock.clearTimeout(job.timer);
    if (job.retry?.via === "retryTopic" && this.#work.drain !== undefined) publish(delayMs);
    else job.timer = this.#clock.setTimeout(onDue, delayMs, true);
    if (this.#plan.options.retry.mode !== "inline") this.#onTurn(this.#work.lanes.leave(job));
  }

  #release(job: Job): void {
    job.state = "released";
    this.#work.held.release(job);
    this.#onTurn(this.#work.lanes.leave(job));
    if (job.redelivery?.state === "waiting") this.#joinLane(job.redelivery);
  }

  // Other ways out.

  share(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    void this.#await(job, this.#settlement.share(job), () => {
      if (job.isSettled || job.entry.isRevoked) return this.#drop(job);
      for (const rule of this.#rules) rule.onShareFailed?.();
      this.#joinLane(job);
    });
  }

  onRevoked(entry: HeldEntry): void {
    this.#settlement.attempts.onRevoked(entry);
    for (const rule of this.#rules) rule.onRevoked?.(entry);
    for (const job of entry.jobs.filter((each) => isWaiting(each) || each.state === "delayed")) this.#drop(job);
  }

  /** A closing scheduler does not wait for a retry that can wait on the retry topic. */
  publishDelayed(): void {
    for (const job of this.#work.held.jobs)
      if (job.state === "delayed" && job.retry?.via === "retryTopic") this.#delay(job);
  }

  skipDelays(): void {
    const nowMs = this.#clock.monotonicNow();
    const { held } = this.#work;
    for (const rule of this.#rules) rule.skipDelays?.();
    this.#settlement.attempts.clearDelays();
    for (const { incoming } of held.partitions.values()) incoming.skipNegativeAckDelays?.();
    for (const job of held.jobs) {
      if (job.state !== "delayed" || job.retry === undefined || job.retry.dueAtMs <= nowMs) continue;
      job.retry = { ...job.retry, dueAtMs: nowMs };
      this.#delay(job);
    }
  }

  #drop(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    this.#settlement.abandon(job);
    for (const rule of this.#rules) rule.onSettled?.(job);
    this.#release(job);
  }

  async #await<T>(job: Job, work: T | Promise<T>, next: (result: T) => void): Promise<void> {
    job.state = "settling";
    this.#settling += 1;
    next(await work);
    this.#settling -= 1;
    this.#advance();
  }
}
