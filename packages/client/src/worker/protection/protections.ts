import type { Message } from "../../message.ts";
import type { HandlingPlan } from "../consumer-options.ts";
import type { CallTimes } from "../drain.ts";
import type { Workload } from "../held-limits.ts";
import { type Call, type Job, type Jobs, receivedEntryOf } from "../job.ts";
import type { Outcome } from "../outcome.ts";
import type { SettlementServices } from "../settlement.ts";
import { type BreakerHost, CircuitBreaker } from "./circuit-breaker.ts";
import { CrashGuard } from "./crash-guard.ts";
import { PrefetchReturn } from "./prefetch-return.ts";
import { SoloRuns } from "./solo-runs.ts";
import { WorkSharing } from "./work-sharing.ts";

type Accepts = (next: Message<unknown>) => boolean;

/** The scheduler state and operations that the protections use. */
interface Host extends Workload, BreakerHost {
  readonly times: CallTimes;
  readonly advance: () => void;
  /** Counts the messages in the receiver queues. */
  readonly queued: () => number;
  /** Whether the scheduler is running, and its limits allow the message. */
  readonly accepts: Accepts;
  /** Takes queued messages and moves them to the retry topic. */
  shareQueued(accepts: Accepts): void;
  share(job: Job): void;
  runNext(job: Job): void;
}

/** Creates a scheduler's protections, and passes its events on to them. */
export class Protections {
  readonly breaker: CircuitBreaker | undefined;
  readonly crashGuard: CrashGuard | undefined;
  readonly prefetch: PrefetchReturn | undefined;
  readonly sharing: WorkSharing | undefined;
  readonly #soloRuns: SoloRuns;
  readonly #host: Host;
  readonly #canShare: boolean;

  constructor(plan: HandlingPlan, services: SettlementServices & { readonly client: object }, host: Host) {
    const { circuitBreaker, maxCrashes, shareWork, subscriptionType, retry } = plan.options;
    const { clock, client } = services;
    this.#host = host;
    this.#canShare = subscriptionType === "Shared" && retry.mode === "retryTopic";
    this.#soloRuns = SoloRuns.of(client, clock);
    if (circuitBreaker !== undefined) this.breaker = new CircuitBreaker(circuitBreaker, services, host);
    if (maxCrashes !== undefined) this.crashGuard = new CrashGuard(plan, host, services, host.advance);
    if (shareWork) this.sharing = new WorkSharing(plan, host, clock, host.queued, () => this.#shareQueuedBatches());
    if (PrefetchReturn.suits(plan)) this.prefetch = new PrefetchReturn(plan, host, clock, host.advance);
  }

  onTaken(job: Job): void {
    const { times } = this.#host;
    this.crashGuard?.onTaken(job);
    if (this.sharing?.splitsAtOnce(job, times.isKnown ? times.nextMs : undefined)) job.isSurplus = true;
  }

  /** Returns true if the job must run alone. It is queued when its turn comes. */
  requestSoloRun(job: Job): boolean {
    const ended = this.crashGuard?.planSoloRun(job);
    if (ended === undefined) return false;
    job.isSuspect = true;
    this.#soloRuns.request(job, () => this.#host.runNext(job), ended);
    return true;
  }

  allowsCall(jobs: Jobs, isDraining: boolean): boolean {
    if (this.breaker?.allowsCall === false || !this.#soloRuns.allows(jobs[0], this.#host.advance)) return false;
    return isDraining || this.crashGuard?.allows(jobs) !== false;
  }

  onCallStarted(call: Call): void {
    this.#soloRuns.onCallStarted();
    this.breaker?.onCallStarted(call);
    this.sharing?.onCallStarted(call.jobs.length);
  }

  onCallEnded(call: Call, outcome: Outcome, nowMs: number): void {
    this.prefetch?.onCallEnded(nowMs, nowMs - call.running.startedAtMs, this.#host.times.nextMs);
    this.breaker?.onCallEnded(call, outcome);
    this.crashGuard?.onCallEnded(call);
    this.#soloRuns.onCallEnded(call.running);
  }

  /** Call once a failed call's jobs are postponed, and before the next call starts. */
  onFailed(settled: Promise<void> | undefined): void {
    const openedAtMs = this.breaker?.openedAtMs;
    if (openedAtMs !== undefined && this.prefetch?.onFailing(openedAtMs))
      void settled?.then(() => this.shareStartedBatches());
  }

  /** Completes the batches that cannot finish here, so that their finished messages are not redelivered. */
  shareStartedBatches(): void {
    if (!this.#canShare) return;
    const { held } = this.#host;
    for (const job of held.jobs) {
      const isIdle = job.attempt > 0 && (job.state === "waiting" || job.state === "delayed");
      if (isIdle && job.entry.hasProgress) this.#host.share(job);
    }
    this.#host.shareQueued((next) => held.entryOf(next)?.hasProgress === true);
  }

  onDraining(): void {
    this.breaker?.endConfirmation();
    this.prefetch?.stop();
    this.crashGuard?.clearCounts();
  }

  stop(): void {
    for (const part of [this.breaker, this.prefetch, this.sharing]) part?.stop();
  }

  #shareQueuedBatches(): void {
    if (this.breaker?.isOpen) return;
    this.#host.shareQueued((next) => receivedEntryOf(next).batchSize > 1 && this.#host.accepts(next));
    this.#host.advance();
  }
}
