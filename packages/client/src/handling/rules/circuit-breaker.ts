import { Deferred, type Resolved, type Timer } from "@pulsewire/protocol/internal";
import { identityOf } from "../../message-identity.ts";
import { type Failure, isFinal, type Outcome } from "../calls/outcome.ts";
import type { Drain } from "../drain.ts";
import type { Call, Job } from "../jobs/job.ts";
import type { CircuitBreakerOptions } from "../plan/protection-options.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";
import type { Services } from "../services.ts";
import { FailedMessages } from "./failed-messages.ts";
import { shareStartedBatches } from "./share-started-batches.ts";

/** The probes of a round double up to this number, to get past a run of bad messages. */
const MAX_PROBES = 32;

/** After this time, a probe that hangs no longer holds up the next one. */
const HUNG_PROBE_MS = 60_000;

/** How long a failed last attempt waits to see whether an outage has begun. */
const CONFIRM_MS = 3000;

/** How long a failed last attempt waits at most, if other calls are still running or due. */
const MAX_CONFIRM_MS = 600_000;

/**
 * Multiples of this ratio spread the probes over the failed messages. Probing in order would not do: the oldest messages
 * may be bad ones, and they return first after a reconnect.
 */
const GOLDEN_RATIO = 1.618034;

interface Outage {
  readonly sinceMs: number;
  /** Jobs whose messages have failed. */
  kept: Job[];
  /** The failed job that is being tried again. */
  retried?: Job | undefined;
  rounds: number;
  probesLeft: number;
  /** The running probe. Only one runs at a time. */
  probe?: Call | undefined;
  /** Since when untried messages have waited behind failed ones. */
  blockedSinceMs?: number | undefined;
  timer?: Timer;
}

/**
 * Stops a scheduler's calls while every message fails. Only a success can tell a run of bad messages from an outage, so
 * each round of probes tries one failed message and a growing number of new ones.
 */
export class CircuitBreaker implements Rule {
  readonly #context: RuleContext;
  readonly #options: Resolved<CircuitBreakerOptions>;
  readonly #services: Services;
  #failed: FailedMessages = new FailedMessages();
  /** The attempt at which each message first failed, since the last success. */
  #streak: Map<string, number> = new Map();
  /** The attempt numbers to restore for the messages whose failures opened the breaker. */
  #refunds: Map<string, number> = new Map();
  /** The messages of the streak that count towards the threshold. */
  readonly #counted: Set<string> = new Set();
  #lastFailure: Failure | undefined;
  #confirmation: { readonly ended: Deferred<void>; timer: Timer } | undefined;
  /** Set while the breaker is open. */
  #outage: Outage | undefined;
  /** The drain in which the started batches were last shared. */
  #sharedIn: Drain | undefined;

  constructor(context: RuleContext, options: Resolved<CircuitBreakerOptions>) {
    this.#context = context;
    this.#services = context.services;
    this.#options = options;
  }

  mayStart(): boolean {
    return this.#outage === undefined || (this.#outage.probesLeft > 0 && this.#outage.probe === undefined);
  }

  onPhase(phase: Phase): void {
    if (phase === "running") this.#services.statistics.breaker = "closed";
    else if (phase === "draining") this.#endConfirmation();
    else if (phase === "stopped") this.#stop();
    else this.#shareBeforeClose();
  }

  /** In an outage, a close cannot finish its started batches. It tries once to move their rest to the retry topic. */
  #shareBeforeClose(): void {
    const { drain } = this.#context.workload;
    if (this.#outage === undefined || drain?.isForced || drain === this.#sharedIn) return;
    this.#sharedIn = drain;
    shareStartedBatches(this.#context);
  }

  onAdvance(): void {
    // No call can succeed, so a close has nothing to wait for.
    if (this.#outage !== undefined) this.#context.workload.drain?.limitTo(0);
  }

  /** Whether untried messages wait behind failed ones, and none can run. */
  get #isBlocked(): boolean {
    const { limits, ready, lanes } = this.#context.workload;
    const isFull = this.#context.plan.options.ordering === "topic" || limits.areReached();
    return ready.length === 0 && (lanes.queued > 0 || (isFull && this.#context.workload.queued > 0));
  }

  /** Whether a failure now uses up no attempt. */
  get #excusesFailures(): boolean {
    const nowMs = this.#services.clock.monotonicNow();
    return this.#outage !== undefined && nowMs - (this.#outage.blockedSinceMs ?? nowMs) < this.#options.maxBlockedMs;
  }

  /** In an outage, keeps a job that has failed until it is chosen as a probe or the outage ends. */
  keeps(job: Job): boolean {
    if (this.#outage === undefined && (job.attempt === 1 || this.#refunds.size === 0)) return false;
    const id = identityOf(job.received);
    job.attempt = this.#refunds.get(id) ?? job.attempt;
    this.#refunds.delete(id);
    if (this.#outage === undefined || !this.#failed.has(id)) return false;
    if (this.#outage.retried === job) this.#outage.retried = undefined;
    job.retries += 1;
    this.#outage.kept.push(job);
    return true;
  }

  onCallStarted(call: Call): void {
    if (this.#outage === undefined) return;
    this.#outage.probesLeft -= 1;
    this.#outage.probe = call;
    this.#services.statistics.breaker = "halfOpen";
  }

  onCallEnded(call: Call, outcome: Outcome): void {
    if (this.#outage?.probe === call) {
      this.#outage.probe = undefined;
      this.#services.statistics.breaker = "open";
    }
    if (outcome.kind === "failed") this.#onFailure(call, outcome);
    // A call whose handler has asked for a retry is no success.
    else if (outcome.kind === "done" && !outcome.isSkipped && call.jobs[0].retry === undefined) this.#onSuccess(call);
  }

  /** Excuses failures in an outage. A last attempt that suggests one first waits for a success or more failures. */
  judge(job: Job, failure: Failure): Failure | Promise<Failure> | undefined {
    const { plan, workload } = this.#context;
    const excuse = (): Failure | undefined => (this.#excusesFailures ? { ...failure, isExcused: true } : undefined);
    const isLast = workload.drain === undefined && isFinal(failure, job.attempt, plan.options.retry.maxAttempts);
    if (!isLast || this.#outage !== undefined || !this.#streak.has(identityOf(job.received))) return excuse();
    this.#confirmation ??= { ended: new Deferred(), timer: this.#waitForResults(MAX_CONFIRM_MS) };
    return this.#confirmation.ended.promise.then(() => excuse() ?? failure);
  }

  #waitForResults(leftMs: number): Timer {
    const check = (): void => {
      const { isPaused, calls, ready } = this.#context.workload;
      const isBusy = isPaused || calls.length + ready.length > 0;
      if (this.#confirmation === undefined || leftMs <= 0 || !isBusy) this.#endConfirmation();
      else this.#confirmation.timer = this.#waitForResults(leftMs - CONFIRM_MS);
    };
    return this.#services.clock.setTimeout(check, CONFIRM_MS, true);
  }

  #endConfirmation(): void {
    this.#services.clock.clearTimeout(this.#confirmation?.timer);
    this.#confirmation?.ended.resolve();
    this.#confirmation = undefined;
  }

  skipDelays(): void {
    this.#endConfirmation();
    if (this.#outage === undefined) return;
    this.#services.clock.clearTimeout(this.#outage.timer);
    this.#startRound(this.#outage);
  }

  /** Forgets the outage and its failures, because the messages go back to the broker. */
  #stop(): void {
    this.#services.clock.clearTimeout(this.#outage?.timer);
    this.#outage = this.#context.workload.outageSinceMs = undefined;
    this.#failed = new FailedMessages();
    this.#endStreak();
    this.#services.statistics.breaker = undefined;
  }

  #onFailure({ jobs }: Call, failure: Failure): void {
    for (const { received, attempt } of jobs) {
      const id = identityOf(received);
      if (!this.#failed.add(id, attempt >= this.#context.plan.options.retry.maxAttempts) || this.#outage) continue;
      if (!this.#streak.has(id)) this.#streak.set(id, attempt);
      // One bad message can fail a handler's whole batch, so the messages that share a failure count once.
      if (failure !== this.#lastFailure) this.#counted.add(id);
      this.#lastFailure = failure;
    }
    if (this.#counted.size >= this.#options.failureThreshold) this.#open(failure);
  }

  #onSuccess({ running, jobs }: Call): void {
    const outage = this.#outage;
    // A call from before the outage says nothing about its end.
    if (running.startedAtMs <= (outage?.sinceMs ?? Number.NEGATIVE_INFINITY)) return;
    this.#failed.successes += 1;
    if (jobs[0].retries === 0 && jobs[0].attempt === 1) this.#failed.newSuccesses += 1;
    if (this.#streak.size > 0) this.#endStreak();
    if (outage === undefined) return;
    this.#failed.outages += 1;
    const { clock, reports, statistics } = this.#services;
    clock.clearTimeout(outage.timer);
    this.#outage = this.#context.workload.outageSinceMs = undefined;
    statistics.breaker = "closed";
    const seconds = Math.round((clock.monotonicNow() - outage.sinceMs) / 1000);
    reports.onWarning(statistics.topic, "PULSEWIRE_CIRCUIT_CLOSED", `closed its circuit breaker after ${seconds} s`);
    this.#context.commands.handBack(this, outage.kept);
  }

  #endStreak(): void {
    this.#streak = new Map();
    this.#counted.clear();
    this.#endConfirmation();
  }

  #open({ reason }: Failure): void {
    const { clock, reports, statistics } = this.#services;
    const text = `opened its circuit breaker after ${this.#counted.size} messages failed in a row, and resumes when a probe succeeds: ${reason}`;
    this.#outage = { sinceMs: clock.monotonicNow(), kept: [], rounds: 0, probesLeft: 0 };
    this.#context.workload.outageSinceMs = this.#outage.sinceMs;
    this.#refunds = this.#streak;
    this.#endStreak();
    this.#scheduleRound(this.#outage);
    statistics.breaker = "open";
    reports.onWarning(statistics.topic, "PULSEWIRE_CIRCUIT_OPEN", text);
  }

  #scheduleRound(outage: Outage): void {
    const delayMs = Math.min(this.#options.minDelayMs * 2 ** outage.rounds, this.#options.maxDelayMs);
    outage.timer = this.#services.clock.setTimeout(() => this.#startRound(outage), delayMs);
  }

  #startRound(outage: Outage): void {
    const nowMs = this.#services.clock.monotonicNow();
    const isExcusing = this.#excusesFailures;
    if (isExcusing) outage.blockedSinceMs = this.#isBlocked ? (outage.blockedSinceMs ?? nowMs) : undefined;
    outage.rounds += 1;
    outage.probesLeft = Math.min(2 ** outage.rounds, MAX_PROBES);
    if (nowMs - (outage.probe?.running.startedAtMs ?? nowMs) >= HUNG_PROBE_MS)
      outage.probe = outage.retried = undefined;
    outage.kept = [...new Set(outage.kept)].filter(({ state }) => state === "waiting");
    this.#scheduleRound(outage);
    // With slow failures, a retry in every round would leave no time for new messages.
    const isRetrying = outage.retried?.state === "waiting" || outage.retried?.state === "running";
    const index = Math.floor(((outage.rounds * GOLDEN_RATIO) % 1) * outage.kept.length);
    const probes = isRetrying ? [] : outage.kept.splice(index, isExcusing ? 1 : outage.probesLeft);
    outage.retried = probes.at(-1) ?? outage.retried;
    for (const job of probes) job.skipsBatching = true;
    this.#context.commands.handBack(this, probes);
  }
}
