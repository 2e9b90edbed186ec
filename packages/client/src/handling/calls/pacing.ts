import { type Clock, type Timer, TimeSlice } from "@pulsewire/protocol/internal";
import type { Jobs } from "../jobs/job.ts";
import type { RateLimit } from "./rate-limit.ts";

/** Delays a scheduler's next call for the rate limit, or to let the event loop run. */
export class Pacing {
  readonly #clock: Clock;
  readonly #rate: RateLimit | undefined;
  readonly #onDue: () => void;
  readonly #slice: TimeSlice;
  #rateTimer: Timer | undefined;
  /** The call whose wait for the rate limit has just ended. */
  #reserved: Jobs | undefined;

  /** @param onDue called when a delayed call may start */
  constructor(clock: Clock, rate: RateLimit | undefined, onDue: () => void) {
    this.#clock = clock;
    this.#rate = rate;
    this.#onDue = onDue;
    this.#slice = new TimeSlice(clock, onDue);
  }

  mustYield(nowMs: number): boolean {
    return this.#slice.mustYield(nowMs);
  }

  /**
   * Returns whether the rate limit lets the call start at once. If not, it reserves a later start, unless one is
   * already reserved, and calls `onDue` then. A call that does not start during `onDue` loses its reservation.
   */
  reserve(jobs: Jobs): boolean {
    if (this.#rateTimer !== undefined) return false;
    const waitMs = this.#reserved === jobs ? 0 : (this.#rate?.reserve(jobs.length) ?? 0);
    if (waitMs > 0) this.#rateTimer = this.#clock.setTimeout(() => this.#onRateAllows(jobs), waitMs, true);
    return waitMs <= 0;
  }

  onCallStarted(): void {
    this.#slice.start();
  }

  stop(): void {
    this.#clock.clearTimeout(this.#rateTimer);
    this.#rateTimer = undefined;
    this.#slice.stop();
  }

  #onRateAllows(jobs: Jobs): void {
    this.#rateTimer = undefined;
    this.#reserved = jobs;
    this.#onDue();
    this.#reserved = undefined;
  }
}
