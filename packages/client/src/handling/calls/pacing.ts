import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Jobs } from "../jobs/job.ts";
import type { RateLimit } from "./rate-limit.ts";

/** Handlers that never wait for I/O yield this often. Otherwise acknowledgements and a lost partition would wait too. */
const TIME_SLICE_MS = 20;

/** Delays a scheduler's next call for the rate limit, or to let the event loop run. */
export class Pacing {
  readonly #clock: Clock;
  readonly #rate: RateLimit | undefined;
  readonly #onDue: () => void;
  #rateTimer: Timer | undefined;
  /** The call whose wait for the rate limit has just ended. */
  #reserved: Jobs | undefined;
  #sliceTimer: Timer | undefined;
  #sliceEndMs = Number.POSITIVE_INFINITY;

  /** @param onDue called when a delayed call may start */
  constructor(clock: Clock, rate: RateLimit | undefined, onDue: () => void) {
    this.#clock = clock;
    this.#rate = rate;
    this.#onDue = onDue;
  }

  mustYield(nowMs: number): boolean {
    return nowMs > this.#sliceEndMs;
  }

  /** Returns whether the rate limit lets the call start now. If it does not start in `onDue`, it loses its reservation. */
  reserve(jobs: Jobs): boolean {
    if (this.#rateTimer !== undefined) return false;
    const waitMs = this.#reserved === jobs ? 0 : (this.#rate?.reserve(jobs.length) ?? 0);
    if (waitMs > 0) this.#rateTimer = this.#clock.setTimeout(() => this.#onRateAllows(jobs), waitMs, true);
    return waitMs <= 0;
  }

  onCallStarted(nowMs: number): void {
    if (this.#sliceTimer !== undefined) return;
    this.#sliceEndMs = nowMs + TIME_SLICE_MS;
    this.#sliceTimer = this.#clock.setTimeout(this.#onSliceEnded, TIME_SLICE_MS / 2);
  }

  stop(): void {
    for (const timer of [this.#rateTimer, this.#sliceTimer]) this.#clock.clearTimeout(timer);
    this.#rateTimer = this.#sliceTimer = undefined;
    this.#sliceEndMs = Number.POSITIVE_INFINITY;
  }

  #onRateAllows(jobs: Jobs): void {
    this.#rateTimer = undefined;
    this.#reserved = jobs;
    this.#onDue();
    this.#reserved = undefined;
  }

  readonly #onSliceEnded = (): void => {
    this.#sliceTimer = undefined;
    this.#sliceEndMs = Number.POSITIVE_INFINITY;
    this.#onDue();
  };
}
