import type { Clock } from "./clock.ts";

export interface PaceOptions {
  /** The bucket size. */
  readonly burst: number;
  /** Time to refill one token. */
  readonly intervalMs: number;
}

/** A FIFO token bucket. */
export class Pace {
  readonly #clock: Clock;
  readonly #options: PaceOptions;
  /** Monotonic time at which the bucket is full again. */
  #spentUntil = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, options: PaceOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Reserves a token and returns the milliseconds to wait before using it. */
  takeTurn(): number {
    const now = this.#clock.monotonicNow();
    const { burst, intervalMs } = this.#options;
    this.#spentUntil = Math.max(this.#spentUntil, now) + intervalMs;
    return Math.max(0, this.#spentUntil - now - burst * intervalMs);
  }
}
