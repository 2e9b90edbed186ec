import { isRetryTopic, type Resolved, type Timer } from "@pulsewire/protocol/internal";
import { identityOf } from "../../message-identity.ts";
import { type Failure, isFinal, isRateLimited, type Outcome } from "../calls/outcome.ts";
import type { Drain } from "../drain.ts";
import type { Call, Job } from "../jobs/job.ts";
import type { CircuitBreakerOptions } from "../plan/protection-options.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";
import type { Services } from "../services.ts";
import { FailedMessages } from "./failed-messages.ts";
import { isStalledElsewhere, ProgressElsewhere } from "./progress-elsewhere.ts";
import { shareStartedBatches } from "./share-started-batches.ts";
import { UnconfirmedFailures } from "./unconfirmed-failures.ts";

/** The most probes in one round. Their number doubles with each round, to get past a run of bad messages. */
const MAX_PROBES = 32;

/** Limits the refunds kept from earlier outages. A refund stays unused if its retry goes to another instance. */
const MAX_EARLIER_REFUNDS = 1000;

/** After this time, a probe that hangs no longer holds up the next one. */
const HUNG_PROBE_MS = 60_000;

/**
 * Multiples of this ratio spread the probes over the failed messages. Probing in order would not do: the oldest
 * messages may be bad ones, and they return first after a reconnect.
 */
const GOLDEN_RATIO = 1.618034;

interface Outage {
  readonly sinceMs: number;
  readonly elsewhere: ProgressElsewhere;
  /** The failed jobs that wait to be chosen as a probe, or for the outage to end. */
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
 * Stops a scheduler's calls while every message fails. The breaker is then open, and allows only trial calls (probes),
 * in rounds at growing intervals. Only a success can tell a run of bad messages from an outage, so each round tries one
 * failed message and a growing number of new ones.
 *
 * Failures while the breaker is open are excused: they use up no attempt, until failed messages have held up untried
 * ones for `maxBlockedMs`. The attempts that the outage used before the breaker opened are refunded: the message gets
 * its earlier attempt number back.
 */
export class CircuitBreaker implements Rule {
  readonly #context: RuleContext;
  readonly #options: Resolved<CircuitBreakerOptions>;
  readonly #services: Services;
  #failed: FailedMessages = new FailedMessages();
  readonly #unconfirmed: UnconfirmedFailures;
  /** The attempt numbers to restore for the messages whose failures opened the breaker. */
  #refunds: Map<string, number> = new Map();
  /** The jobs that `#storeRefund` has tried to republish. It tries only once for each. */
  readonly #recopied: WeakSet<Job> = new WeakSet();
  /** The ids of the messages that have failed since the last success, and count towards `failureThreshold`. */
  readonly #counted: Set<string> = new Set();
  #lastFailure: Failure | undefined;
  /** When the last successful call began, or else when this instance started. */
  #healthyAtMs: number;
  /** Set while the breaker is open. */
  #outage: Outage | undefined;
  /** The drain for which `#shareBeforeClose` has already run. */
  #sharedIn: Drain | undefined;

  constructor(context: RuleContext, options: Resolved<CircuitBreakerOptions>) {
    this.#context = context;
    this.#services = context.services;
    this.#options = options;
    const { workload, services } = context;
    const isBusy = (): boolean => workload.isPaused || workload.calls.length + workload.ready.length > 0;
    this.#unconfirmed = new UnconfirmedFailures(services.clock, isBusy);
    this.#healthyAtMs = services.clock.monotonicNow();
  }

  mayStart(): boolean {
    return this.#outage === undefined || (this.#outage.probesLeft > 0 && this.#outage.probe === undefined);
  }

  onPhase(phase: Phase): void {
    if (phase === "running") this.#services.statistics.breaker = "closed";
    else if (phase === "stopped") this.#stop();
    else if (phase === "drained") this.#shareBeforeClose();
  }

  /** In an outage, a close cannot finish its started batches. This tries once to move their rest to the retry topic. */
  #shareBeforeClose(): void {
    const { drain } = this.#context.workload;
    if (this.#outage === undefined || drain?.isForced || drain === this.#sharedIn) return;
    this.#sharedIn = drain;
    shareStartedBatches(this.#context);
  }

  onAdvance(): void {
    const { drain } = this.#context.workload;
    if (drain === undefined) return;
    // No call can succeed, so a close has nothing to wait for.
    if (this.#outage !== undefined) drain.limitTo(0);
    // The idle check is deferred, because the scheduler may be about to start a call.
    else queueMicrotask(this.#endWaitsIfIdle);
  }

  /** During a close, stops waiting for failures to be confirmed once no running call can bring the needed success. */
  readonly #endWaitsIfIdle = (): void => {
    const { drain, calls } = this.#context.workload;
    if (drain?.isForced || !calls.some(({ isAwaited }) => isAwaited)) this.#unconfirmed.endWaits();
  };

  /** Whether untried messages wait behind failed ones, and none can run. */
  get #isBlocked(): boolean {
    const { limits, ready, lanes } = this.#context.workload;
    const { ordering, retry, subscriptionType } = this.#context.plan.options;
    // One tenant of a family gets only half of the limits.
    const isTenantFull = this.#context.plan.isFamily === true && limits.usedShare >= 0.5;
    const isFull = ordering === "topic" || limits.areReached() || isTenantFull;
    // Only `inline` retries block a lane. In the other retry modes, a failed probe goes to the end of its lane.
    const blocksLanes = retry.mode === "inline" && lanes.queued > 0;
    // While a key group moves to another instance, the broker holds back its untried messages. No client can see that.
    const mayBlockGroup =
      subscriptionType === "Key_Shared" &&
      this.#outage?.kept.some(({ entry }) => entry.keyGroup !== undefined) === true;
    return ready.length === 0 && (blocksLanes || mayBlockGroup || (isFull && this.#context.workload.queued > 0));
  }

  /** Whether failures use up no attempt: the breaker is open, and has been blocked for less than `maxBlockedMs`. */
  get #excusesFailures(): boolean {
    const nowMs = this.#services.clock.monotonicNow();
    return this.#outage !== undefined && nowMs - (this.#outage.blockedSinceMs ?? nowMs) < this.#options.maxBlockedMs;
  }

  /** In an outage, keeps a job that has failed until it is chosen as a probe or the outage ends. */
  keeps(job: Job): boolean {
    this.#refund(job);
    if (this.#outage === undefined) return false;
    if (this.#storeRefund(job)) return true;
    const id = identityOf(job.received);
    if (!this.#failed.has(id)) return false;
    job.retries += 1;
    // In a handler's batch, a bad message would fail new ones, reopen the breaker and get its attempt back forever.
    job.skipsBatching ||= this.#failed.hasFailedAfterSuccess(id);
    this.#outage.kept.push(job);
    return true;
  }

  /**
   * Gives back the attempts that an outage used before the breaker opened, here or in another instance. In the
   * `retryTopic` mode, that corrects the message's count. In the `nack` mode, the broker keeps the count, which cannot
   * be lowered. So if a failed message went back to the broker before the breaker opened, its attempt can still count
   * on an instance that did not hold it during the outage.
   */
  #refund(job: Job): void {
    if (job.attempt === 0 || (this.#outage === undefined && this.#refunds.size === 0)) return;
    const id = identityOf(job.received);
    const startsOver = job.attempt > 1 && this.#excusesFailures && !this.#isOldCopy(job) && this.#failed.startOver(id);
    const attempt = startsOver ? 1 : (this.#refunds.get(id) ?? job.attempt);
    this.#refunds.delete(id);
    if (attempt < job.attempt) this.#context.workload.history.refund(job, attempt);
  }

  /** Whether the message went to the retry topic before the outage, that is, before the last successful call began. */
  #isOldCopy({ entry, received }: Job): boolean {
    const { clock } = this.#services;
    const isCopy = isRetryTopic(entry.partition.topic, this.#context.plan.options.subscription);
    return isCopy && clock.now() - received.publishTime > clock.monotonicNow() - this.#healthyAtMs;
  }

  /**
   * Republishes a refunded job on the retry topic with its lower attempt count, so that the refund outlasts this
   * instance. Returns whether it has started to do so.
   */
  #storeRefund(job: Job): boolean {
    const { plan, workload, commands } = this.#context;
    if (plan.options.retry.mode !== "retryTopic" || this.#recopied.has(job)) return false;
    if (workload.history.storedAttemptOf(job) <= job.attempt) return false;
    this.#recopied.add(job);
    commands.share(job);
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
    const job = call.jobs[0];
    if (this.#outage?.retried === job) this.#outage.retried = undefined;
    // A rate limit shows neither an outage nor its end.
    if (isRateLimited(outcome)) return;
    if (outcome.kind === "failed") this.#onFailure(call, outcome);
    // A call whose handler has asked for a retry is no success.
    else if (outcome.kind === "done" && !outcome.isSkipped && job.retry === undefined)
      this.#onSuccess(call.running.startedAtMs, job.retries === 0 && job.attempt === 1);
  }

  /** Excuses failures in an outage. Any other failure may be the start of one, and waits for a later success. */
  judge(job: Job, failure: Failure): Failure | Promise<Failure> | undefined {
    const excused: Failure = { ...failure, isExcused: true };
    if (this.#excusesFailures) return excused;
    const confirmation = this.#unconfirmed.confirmationOf(identityOf(job.received));
    if (confirmation === undefined) return undefined;
    if (!isFinal(failure, job.attempt, this.#context.plan.options.retry.maxAttempts))
      return { ...failure, confirmation };
    return this.#excusesLast(job, failure, this.#unconfirmed.waitFor(confirmation)).then((is) =>
      is ? excused : failure,
    );
  }

  async #excusesLast(job: Job, failure: Failure, confirmation: Promise<boolean>): Promise<boolean> {
    if ((await isStalledElsewhere(this.#context, confirmation)) && this.#outage === undefined) this.#open(failure);
    return !(await confirmation) && (this.#excusesFailures || this.#canLeave(job));
  }

  /** Whether a close can leave the job to the next instance without repeating finished messages. */
  #canLeave({ entry }: Job): boolean {
    const { drain, held } = this.#context.workload;
    return drain !== undefined && !entry.hasProgress && held.withheldAcks === 0;
  }

  skipDelays(): void {
    this.#unconfirmed.endWaits();
    if (this.#outage === undefined) return;
    this.#services.clock.clearTimeout(this.#outage.timer);
    this.#startRound(this.#outage);
  }

  /** Forgets the outage and its failures, because the messages go back to the broker. */
  #stop(): void {
    this.#services.clock.clearTimeout(this.#outage?.timer);
    this.#outage = this.#context.workload.outageSinceMs = undefined;
    this.#failed = new FailedMessages();
    this.#unconfirmed.takeAll();
    this.#counted.clear();
    this.#services.statistics.breaker = undefined;
  }

  #onFailure({ jobs, running }: Call, failure: Failure): void {
    for (const { received, attempt } of jobs) {
      const id = identityOf(received);
      // A refund left over from the last outage must not undo this failure.
      if (this.#outage === undefined) this.#refunds.delete(id);
      if (this.#outage === undefined) this.#unconfirmed.add(id, attempt, running.startedAtMs);
      if (!this.#failed.add(id, attempt >= this.#context.plan.options.retry.maxAttempts) || this.#outage) continue;
      // One bad message can fail a handler's whole batch, so the messages that share a failure count once.
      if (failure !== this.#lastFailure) this.#counted.add(id);
      this.#lastFailure = failure;
    }
    if (this.#counted.size >= this.#options.failureThreshold) this.#open(failure);
  }

  /**
   * Records a success. Closes an open breaker if the call started after it opened.
   *
   * @param isNew whether the message had not failed before
   */
  #onSuccess(startedAtMs: number, isNew: boolean): void {
    const outage = this.#outage;
    // A call that started before the outage does not show that the outage has ended.
    if (startedAtMs <= (outage?.sinceMs ?? Number.NEGATIVE_INFINITY)) return;
    this.#failed.successes += 1;
    if (isNew) this.#failed.newSuccesses += 1;
    this.#healthyAtMs = startedAtMs;
    this.#unconfirmed.onSuccess(startedAtMs);
    if (this.#counted.size > 0) this.#counted.clear();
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

  #open({ reason }: Failure): void {
    const { clock, reports, statistics } = this.#services;
    const { size } = this.#counted;
    const cause =
      size < this.#options.failureThreshold ? "its subscription stalled" : `${size} messages failed in a row`;
    const text = `opened its circuit breaker after ${cause}, and resumes when a probe succeeds: ${reason}`;
    const elsewhere = new ProgressElsewhere(this.#context, this.#options.failureThreshold);
    this.#outage = { sinceMs: clock.monotonicNow(), elsewhere, kept: [], rounds: 0, probesLeft: 0 };
    this.#context.workload.outageSinceMs = this.#outage.sinceMs;
    // Unused refunds from earlier outages are kept, because their retries may still arrive.
    this.#refunds = new Map([...[...this.#refunds].slice(-MAX_EARLIER_REFUNDS), ...this.#unconfirmed.takeAll()]);
    this.#counted.clear();
    for (const job of this.#context.workload.held.jobs)
      if (job.state === "waiting" || job.state === "delayed") this.#refund(job);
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
    const isBlocked = this.#isBlocked && !this.#makeRoom(outage);
    if (isExcusing) outage.blockedSinceMs = isBlocked ? (outage.blockedSinceMs ?? nowMs) : undefined;
    outage.rounds += 1;
    outage.probesLeft = Math.min(2 ** outage.rounds, MAX_PROBES);
    if (nowMs - (outage.probe?.running.startedAtMs ?? nowMs) >= HUNG_PROBE_MS)
      outage.probe = outage.retried = undefined;
    outage.kept = [...new Set(outage.kept)].filter(({ state }) => state === "waiting");
    this.#scheduleRound(outage);
    // No failed job is probed while the previous one is pending. With slow failures, a retry in every round would leave
    // no time for new messages.
    const isRetrying = outage.retried?.state === "waiting" || outage.retried?.state === "running";
    const index = Math.floor(((outage.rounds * GOLDEN_RATIO) % 1) * outage.kept.length);
    const probes = isRetrying ? [] : outage.kept.splice(index, isExcusing ? 1 : outage.probesLeft);
    outage.retried = probes.at(-1) ?? outage.retried;
    for (const job of probes) job.skipsBatching = true;
    this.#context.commands.handBack(this, probes);
    void outage.elsewhere.check().then((hasSucceeded) => {
      if (hasSucceeded && this.#outage === outage) this.#onSuccess(nowMs, true);
    });
  }

  /** Moves failed messages to the retry topic, to make room for untried ones. Returns whether it moved any. */
  #makeRoom({ kept }: Outage): boolean {
    if (this.#context.plan.options.retry.mode !== "retryTopic") return false;
    // A partition's oldest entry stays, because other instances take a moving cursor for a success.
    const movable = kept.filter(({ state, entry }) => state === "waiting" && entry !== entry.partition.entries[0]);
    for (const job of new Set(movable.slice(-MAX_PROBES))) this.#context.commands.share(job);
    return movable.length > 0;
  }
}
