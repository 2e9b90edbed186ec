import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { type Call, type Job, receivedEntryOf } from "../jobs/job.ts";
import { activeMessagesOf, type HandlingPlan } from "../plan/handling-plan.ts";
import type { Commands, Phase, Rule, RuleContext } from "../rule.ts";
import type { Workload } from "../workload.ts";

const FIRST_CHECK_MS = 100;

/**
 * The longest interval between checks for slow jobs. The interval doubles while no call starts, so that a stuck
 * instance does not copy the backlog at full speed.
 */
const LAST_CHECK_MS = 1600;

/** A job that is faster than this costs less to run than to republish. */
const SLOW_JOB_MS = 20;

/** Waiting jobs are only worth sharing if they would take longer than this to run here. */
const LONG_WAIT_MS = 500;

const PAUSE_AFTER_FAILURE_MS = 30_000;

/**
 * Implements `shareWork`: republishes the slow jobs of a producer's batch on the retry topic, where other instances can
 * take them. The broker cannot split a batch among instances.
 */
export class WorkSharing implements Rule {
  readonly #plan: HandlingPlan;
  readonly #workload: Workload;
  readonly #clock: Clock;
  readonly #commands: Commands;
  #timer: Timer | undefined;
  #intervalMs = FIRST_CHECK_MS;
  /** The number of messages whose calls have started since the timer was set. */
  #started = 0;
  readonly #createdAt: number;

  constructor({ plan, workload, commands, services: { clock } }: RuleContext) {
    this.#plan = plan;
    this.#workload = workload;
    this.#clock = clock;
    this.#commands = commands;
    this.#createdAt = clock.now();
  }

  onTaken(job: Job): void {
    if (this.#splitsAtOnce(job)) job.isForOthers = true;
  }

  /**
   * Whether to republish a job that has a free slot. A batch is best split before any of it runs: until all of it is
   * acknowledged, a crash makes the next instance copy it again.
   */
  #splitsAtOnce({ entry, received }: Job): boolean {
    const { isKnown, nextMs: callMs } = this.#workload.times;
    const rounds = entry.batchSize / activeMessagesOf(this.#plan);
    if (rounds <= 1 || (this.#timer !== undefined && this.#intervalMs === PAUSE_AFTER_FAILURE_MS)) return false;
    // Until the handler's speed is known, only batches that were published before this handler started are split.
    if (!isKnown) return received.publishTime < this.#createdAt;
    return callMs >= SLOW_JOB_MS && callMs * rounds > LONG_WAIT_MS;
  }

  onCallStarted({ jobs }: Call): void {
    this.#started += jobs.length;
    const hasSlowedDown = this.#intervalMs > FIRST_CHECK_MS && this.#intervalMs <= LAST_CHECK_MS;
    if (this.#timer === undefined || hasSlowedDown) this.#checkAfter(FIRST_CHECK_MS);
  }

  onShareFailed(): void {
    this.#checkAfter(PAUSE_AFTER_FAILURE_MS);
  }

  onPhase(phase: Phase): void {
    if (phase === "stopped") this.#stop();
  }

  #stop(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #checkAfter(intervalMs: number): void {
    const sinceMs = this.#clock.monotonicNow();
    this.#stop();
    this.#intervalMs = intervalMs;
    this.#started = 0;
    this.#timer = this.#clock.setTimeout(() => this.#check(this.#clock.monotonicNow() - sinceMs), intervalMs);
  }

  #check(elapsedMs: number): void {
    const active = activeMessagesOf(this.#plan);
    // Calls that only filled free slots say nothing about the speed.
    const finished = Math.max(0, this.#started - active);
    const isSlow =
      finished * SLOW_JOB_MS <= elapsedMs * active && finished * LONG_WAIT_MS < elapsedMs * this.#workload.queued;
    this.#timer = undefined;
    if (this.#workload.calls.length > 0) {
      this.#checkAfter(this.#started > 0 ? FIRST_CHECK_MS : Math.min(2 * this.#intervalMs, LAST_CHECK_MS));
    }
    if (!isSlow || this.#workload.outageSinceMs !== undefined) return;
    this.#commands.shareQueued((next) => receivedEntryOf(next).batchSize > 1 && this.#commands.wouldTake(next));
    this.#commands.advance();
  }
}
