import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { activeMessagesOf, type HandlingPlan } from "../consumer-options.ts";
import type { Workload } from "../held-limits.ts";
import type { Job } from "../job.ts";

const FIRST_CHECK_MS = 100;

/** Checks slow down while no call ends, so that a stuck instance does not copy the backlog at full speed. */
const LAST_CHECK_MS = 1600;

/** A faster job costs less than its copy. */
const SLOW_JOB_MS = 20;

/** Less waiting work than this is not worth sharing. */
const LONG_WAIT_MS = 500;

const PAUSE_AFTER_FAILURE_MS = 30_000;

/** Decides when the waiting jobs of producers' batches are republished, because the broker cannot split a batch. */
export class WorkSharing {
  readonly #plan: HandlingPlan;
  readonly #workload: Workload;
  readonly #clock: Clock;
  readonly #queued: () => number;
  readonly #share: () => void;
  #timer: Timer | undefined;
  #intervalMs = FIRST_CHECK_MS;
  /** Messages started since the timer was set. */
  #started = 0;
  readonly #createdAt: number;

  constructor(plan: HandlingPlan, workload: Workload, clock: Clock, queued: () => number, share: () => void) {
    this.#plan = plan;
    this.#workload = workload;
    this.#clock = clock;
    this.#queued = queued;
    this.#share = share;
    this.#createdAt = clock.now();
  }

  /**
   * Whether to republish a job that has a free slot. A batch is best split before any of it runs: until all of it is
   * acknowledged, a crash makes the next instance copy it again.
   *
   * @param callMs undefined before the first call has ended
   */
  splitsAtOnce({ entry, received }: Job, callMs: number | undefined): boolean {
    const rounds = entry.batchSize / activeMessagesOf(this.#plan);
    if (rounds <= 1 || (this.#timer !== undefined && this.#intervalMs === PAUSE_AFTER_FAILURE_MS)) return false;
    return callMs === undefined
      ? received.publishTime < this.#createdAt
      : callMs >= SLOW_JOB_MS && callMs * rounds > LONG_WAIT_MS;
  }

  onCallStarted(messages: number): void {
    this.#started += messages;
    const hasSlowedDown = this.#intervalMs > FIRST_CHECK_MS && this.#intervalMs <= LAST_CHECK_MS;
    if (this.#timer === undefined || hasSlowedDown) this.#checkAfter(FIRST_CHECK_MS);
  }

  onPublishFailed(): void {
    this.#checkAfter(PAUSE_AFTER_FAILURE_MS);
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #checkAfter(intervalMs: number): void {
    const sinceMs = this.#clock.monotonicNow();
    this.stop();
    this.#intervalMs = intervalMs;
    this.#started = 0;
    this.#timer = this.#clock.setTimeout(() => this.#check(this.#clock.monotonicNow() - sinceMs), intervalMs);
  }

  #check(elapsedMs: number): void {
    const active = activeMessagesOf(this.#plan);
    // Calls that only filled free slots say nothing about the speed.
    const finished = Math.max(0, this.#started - active);
    const isSlow = finished * SLOW_JOB_MS <= elapsedMs * active && finished * LONG_WAIT_MS < elapsedMs * this.#queued();
    this.#timer = undefined;
    if (this.#workload.calls.length > 0) {
      this.#checkAfter(this.#started > 0 ? FIRST_CHECK_MS : Math.min(2 * this.#intervalMs, LAST_CHECK_MS));
    }
    if (isSlow) this.#share();
  }
}
