import type { Clock } from "@pulsewire/protocol/internal";

export interface RateLimiterOptions {
  /** The bucket size. */
  readonly burst: number;
  /** Time to refill one token. */
  readonly intervalMs: number;
}

/** A FIFO token bucket. */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #options: RateLimiterOptions;
  /** Monotonic time at which the bucket is full again. */
  #fullAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, options: RateLimiterOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Reserves a token and returns the milliseconds to wait before using it. */
  reserve(): number {
    const now = this.#clock.monotonicNow();
    const { burst, intervalMs } = this.#options;
    this.#fullAt = Math.max(this.#fullAt, now) + intervalMs;
    return Math.max(0, this.#fullAt - now - burst * intervalMs);
  }
}
