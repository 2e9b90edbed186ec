import type { Clock } from "@pulsewire/protocol/internal";
import type { Incoming } from "../consumer/receiving/incoming.ts";
import { inRootContext, newScope } from "../util/root-context.ts";
import { MessageBatches } from "./calls/message-batches.ts";
import { DUPLICATE, type Failure, isFinal, type Outcome } from "./calls/outcome.ts";
import { asPublished } from "./jobs/as-published.ts";
import type { HeldEntry } from "./jobs/held-entry.ts";
import { isWaiting, type Job, type Jobs, receivedEntryOf } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Rule } from "./rule.ts";
import type { RuleSet } from "./rule-set.ts";
import type { Services } from "./services.ts";
import type { Settlement } from "./settlement.ts";
import type { Workload } from "./workload.ts";

/**
 * The longest that a retry stays in process while the circuit breaker decides whether its failure is part of an outage.
 * The wait is limited because a crash would lose the retry's attempt count and delay.
 */
const MAX_UNCONFIRMED_MS = 30_000;

/**
 * Moves a {@link Job} through the steps below, and is the only writer of `job.state`. Screening checks whether the
 * message needs a handler call at all. Settling acknowledges, retries or dead-letters it.
 *
 *     add -> lane -> screening -> ready -> (the scheduler's call) -> settling -> released
 *             ^                                                         |
 *             +------------------------ delayed <-----------------------+
 */
export class JobFlow {
  readonly batches: MessageBatches<Job> | undefined;
  readonly #plan: HandlingPlan;
  readonly #services: Services;
  readonly #clock: Clock;
  readonly #settlement: Settlement;
  readonly #workload: Workload;
  readonly #rules: RuleSet;
  readonly #advance: () => void;
  /** The number of jobs that wait for the broker to store a copy, or for their screening. */
  #settling = 0;

  constructor(
    plan: HandlingPlan,
    services: Services,
    settlement: Settlement,
    workload: Workload,
    rules: RuleSet,
    advance: () => void,
  ) {
    this.#plan = plan;
    this.#services = services;
    this.#clock = services.clock;
    this.#settlement = settlement;
    this.#workload = workload;
    this.#rules = rules;
    this.#advance = advance;
    if (plan.batch === undefined) return;
    const onBatch = (jobs: Jobs): void => {
      workload.ready.push(jobs);
      queueMicrotask(advance);
    };
    const mayKeepFilling = (): boolean => !workload.slots.hasFree && workload.limits.hasRoomForBytes;
    this.batches = new MessageBatches<Job>(plan.batch, services.clock, services.rate, onBatch, mayKeepFilling);
  }

  get isSettling(): boolean {
    return this.#settling > 0;
  }

  // Before the call.

  add(job: Job): void {
    this.#services.statistics.held += 1;
    this.#workload.history.onTaken(job);
    this.#rules.onTaken(job);
    // A redelivery waits for the earlier delivery of its message. With ordering, its lane already makes it wait.
    const isOrdered = this.#plan.options.ordering !== "none" && job.lane !== undefined;
    const earlier = isOrdered ? undefined : this.#workload.held.earlierDeliveryOf(job);
    if (earlier === undefined || this.#rules.givesUpOn(earlier)) this.#joinLane(job);
    else earlier.redelivery = job;
  }

  #joinLane(job: Job): void {
    const { lanes, held } = this.#workload;
    job.state = "waiting";
    if (lanes.join(job)) this.#onTurn(job);
    else if (lanes.get(job.lane)?.[0]?.attempt !== 1) held.isolate(job);
  }

  /** Decides what happens to a job that has become the first of its lane. */
  #onTurn(job: Job | undefined): void {
    if (job === undefined || job.entry.isRevoked) return;
    const isNew = job.attempt === 0;
    const { writer, decodeError: error } = receivedEntryOf(job.received);
    if (isNew && !this.#workload.history.resume(job)) this.#onScreened(job, DUPLICATE);
    else if (isNew && job.retry !== undefined && job.retry.dueAtMs > this.#clock.monotonicNow()) this.#delay(job);
    else if (error !== undefined) this.#onScreened(job, { kind: "fatal", reason: error.message, error });
    else if (isNew && job.isForOthers) this.share(job);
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
    job.message = asPublished(job.received);
    const interception = this.#workload.source?.incoming.interception;
    if (interception !== undefined) intercept(job, interception);
    const outcome = this.#rules.screen(job) ?? this.#services.dispatch.screen(job.message);
    if (outcome === undefined) this.#makeReady(job);
    else this.#onScreened(job, outcome);
  }

  /** Applies a screening's result asynchronously, so that a long lane cannot overflow the stack. */
  #onScreened(job: Job, screening: Outcome | Promise<Outcome | undefined>): void {
    void this.#await(job, screening, (outcome) => {
      job.retry = undefined;
      if (job.entry.isRevoked) this.#drop(job);
      else if (outcome === undefined) this.#makeReady(job);
      else void this.#settle(job, outcome);
    });
  }

  /** Queues a job for a call, or adds it to a handler's batch, unless one of `rules` keeps it back. */
  #makeReady(job: Job, rules: RuleSet = this.#rules): void {
    job.state = "waiting";
    if (rules.keeps(job)) return;
    if (this.batches === undefined) this.#workload.ready.push([job]);
    else this.batches.add(job, job.runsAlone);
  }

  handBack(rule: Rule, jobs: readonly Job[]): void {
    const later = this.#rules.after(rule);
    for (const job of jobs.filter(isWaiting)) this.#makeReady(job, later);
    queueMicrotask(this.#advance);
  }

  recall(matches: (job: Job) => boolean): Job[] {
    const { ready } = this.#workload;
    const recalled: Job[] = [];
    for (const jobs of ready.drain()) {
      const [first, ...others] = jobs.filter((job) => !matches(job));
      if (first !== undefined) ready.push([first, ...others]);
      recalled.push(...jobs.filter((job) => isWaiting(job) && matches(job)));
    }
    for (const job of recalled) this.#rules.onRecalled(job);
    queueMicrotask(this.#advance);
    return recalled;
  }

  runNext(job: Job): void {
    const { ready } = this.#workload;
    for (const jobs of [[job] as const, ...ready.drain()]) ready.push(jobs);
    this.#advance();
  }

  // The call.

  onCallStarted(jobs: Jobs): void {
    for (const job of jobs) {
      job.state = "running";
      job.retry = undefined;
      job.entry.isStarted = true;
    }
  }

  /** Applies a call's outcome to its jobs. Returns a promise if the last job is not settled or delayed at once. */
  onCallEnded(jobs: Jobs, outcome: Outcome): Promise<void> | undefined {
    let settled: Promise<void> | undefined;
    for (const job of jobs) {
      // Only a message that has failed alone may become a dead letter, so a handler's batch is split first.
      job.skipsBatching = jobs.length > 1 && isFinal(outcome, job.attempt, this.#plan.options.retry.maxAttempts);
      if (!job.skipsBatching) settled = this.#settle(job, outcome);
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
    // A listener of the `failed` event may close the worker, which must then wait for this job.
    this.#settling += 1;
    const settled = outcome.kind === "failed" ? this.#fail(job, outcome) : this.#settlement.conclude(job, outcome);
    this.#settling -= 1;
    if (settled !== undefined) return this.#await(job, settled, () => this.#onSettled(job));
    this.#onSettled(job);
    return undefined;
  }

  #fail(job: Job, failure: Failure): Promise<void> | undefined {
    const judged = failure.isExcused ? failure : this.#rules.judge(job, failure);
    if ("kind" in judged) return this.#settlement.conclude(job, judged);
    return judged.then((result) => this.#settlement.conclude(job, result));
  }

  #onSettled(job: Job): void {
    this.#rules.onSettled(job);
    if (job.isSettled) this.#release(job);
    else if (job.retry === undefined) {
      // The handler settles the message later.
      this.#workload.held.awaitSettlement(job);
      this.#release(job);
    } else if (job.entry.isRevoked) this.#drop(job);
    else this.#delay(job);
  }

  #delay(job: Job, isConfirmed: boolean = false): void {
    const delayMs = Math.max(1, Math.ceil((job.retry?.dueAtMs ?? 0) - this.#clock.monotonicNow()));
    const { via = "process", confirmation } = job.retry ?? {};
    const waitMs = confirmation === undefined ? delayMs : Math.min(delayMs, MAX_UNCONFIRMED_MS);
    const onDue = (): void => {
      if (via === "process") this.#joinLane(job);
      else this.#publish(job, delayMs - waitMs);
      this.#advance();
    };
    job.state = "delayed";
    this.#workload.held.isolate(job);
    this.#clock.clearTimeout(job.timer);
    const maxLocalMs = via === "retryTopic" ? (this.#plan.maxLocalDelayMs ?? 0) : 0;
    const leavesNow = this.#workload.drain !== undefined || (isConfirmed && delayMs > maxLocalMs);
    if (via !== "process" && leavesNow) this.#publish(job, delayMs);
    else job.timer = this.#clock.setTimeout(onDue, waitMs, true);
    if (confirmation !== undefined) void this.#awaitConfirmation(job);
    if (this.#plan.options.retry.mode !== "inline") this.#onTurn(this.#workload.lanes.leave(job));
  }

  /**
   * Waits to learn whether the job's failure is part of an outage. If so, the retry stays in process, because the
   * broker's count of attempts cannot be lowered afterwards.
   */
  async #awaitConfirmation(job: Job): Promise<void> {
    const { retry } = job;
    const isConfirmed = await retry?.confirmation;
    if (retry === undefined || job.retry !== retry || job.state !== "delayed") return;
    job.retry = { dueAtMs: retry.dueAtMs, via: isConfirmed ? retry.via : "process" };
    this.#delay(job, isConfirmed);
  }

  #publish(job: Job, delayMs: number): void {
    void this.#await(job, this.#settlement.publishRetry(job, delayMs), () => this.#release(job));
  }

  #release(job: Job): void {
    job.state = "released";
    this.#workload.held.release(job);
    this.#rules.onReleased(job);
    this.#onTurn(this.#workload.lanes.leave(job));
    if (job.redelivery?.state === "waiting") this.#joinLane(job.redelivery);
  }

  // Sharing, revoking and ending delays early.

  share(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    void this.#await(job, this.#settlement.share(job), () => {
      if (job.isSettled || job.entry.isRevoked) return this.#drop(job);
      this.#rules.onShareFailed();
      this.#joinLane(job);
    });
  }

  onRevoked(entry: HeldEntry): void {
    this.#workload.history.onRevoked(entry);
    for (const job of entry.jobs.filter((each) => isWaiting(each) || each.state === "delayed")) this.#drop(job);
  }

  /** Hands the delayed `retryTopic` and `nack` retries to the broker, so that a close need not wait for them. */
  publishDelayed(): void {
    for (const job of this.#workload.held.jobs)
      if (job.state === "delayed" && job.retry?.via !== "process") this.#delay(job);
  }

  skipDelays(): void {
    const nowMs = this.#clock.monotonicNow();
    const { held } = this.#workload;
    this.#rules.skipDelays();
    this.#workload.history.clearDelays();
    for (const { incoming } of held.partitions.values()) incoming.skipNegativeAckDelays?.();
    for (const job of held.jobs) {
      if (job.state !== "delayed" || job.retry === undefined || job.retry.dueAtMs <= nowMs) continue;
      job.retry = { ...job.retry, dueAtMs: nowMs };
      this.#delay(job);
    }
  }

  /** Releases a job without an attempt. Unless it is settled, its message is left to the broker. */
  #drop(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    this.#settlement.abandon(job);
    this.#rules.onSettled(job);
    this.#release(job);
  }

  /** Keeps the job in the `settling` state until the work ends. A close waits for that. */
  async #await<T>(job: Job, work: T | Promise<T>, next: (result: T) => void): Promise<void> {
    job.state = "settling";
    this.#settling += 1;
    next(await work);
    this.#settling -= 1;
    this.#advance();
  }
}

function intercept(job: Job, interception: NonNullable<Incoming<unknown>["interception"]>): void {
  inRootContext(() => {
    job.message = interception.beforeConsume(job.message);
    job.scope = newScope();
  });
}
