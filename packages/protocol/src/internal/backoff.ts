import type { Random } from "./clock.ts";

/** Backoff settings for retries and reconnects. */
export interface BackoffOptions {
  /** The first retry delay in milliseconds. Default 100, minimum 1. */
  readonly initialMs: number;
  /** The maximum delay in milliseconds. Default 60,000, minimum `initialMs`. */
  readonly maxMs: number;
  /**
   * The maximum delay in milliseconds while no broker is reachable. Default 2000, at most `maxMs`. These attempts put
   * no load on a broker, and longer delays would only slow recovery.
   */
  readonly unreachableMaxMs: number;
  /**
   * Replaces exponential backoff and jitter. Receives the attempt number, starting at 1 after each healthy connection,
   * and returns the delay in milliseconds. The maximums still apply. If it throws or returns an invalid delay,
   * `initialMs` is used.
   */
  readonly policy?: ((attempt: number) => number) | undefined;
  /**
   * Number of consecutive failed reconnects after which a producer, consumer or reader fails with the last error.
   * Default 0 (unlimited).
   */
  readonly maxReconnects?: number | undefined;
}

/** The Java client's defaults, plus a 2 s cap while brokers are unreachable. */
export const DEFAULT_BACKOFF: BackoffOptions = { initialMs: 100, maxMs: 60_000, unreachableMaxMs: 2000 };

/** Exponential backoff with jitter. */
export class Backoff {
  readonly #options: BackoffOptions;
  readonly #random: Random;
  readonly #jitter: number;
  #nextMs: number;
  #count = 0;

  /** @param jitter the largest fraction by which a delay is shortened. The default matches the Java client. */
  constructor(options: BackoffOptions, random: Random, jitter = 0.1) {
    this.#options = options;
    this.#random = random;
    this.#jitter = jitter;
    this.#nextMs = options.initialMs;
  }

  /** Number of delays since the last reset. */
  get count(): number {
    return this.#count;
  }

  /**
   * Returns the next delay in milliseconds.
   *
   * @param limitMs caps this delay; the next one doubles from the capped value
   */
  next(limitMs: number = this.#options.maxMs): number {
    this.#count += 1;
    const { policy } = this.#options;
    if (policy !== undefined) return Math.min(delayOf(policy, this.#count, this.#options.initialMs), limitMs);
    const ms = Math.min(this.#nextMs, limitMs);
    this.#nextMs = Math.min(ms * 2, this.#options.maxMs);
    return ms - Math.floor(ms * this.#jitter * this.#random());
  }

  reset(): void {
    this.#count = 0;
    this.#nextMs = this.#options.initialMs;
  }
}

function delayOf(policy: (attempt: number) => number, attempt: number, fallbackMs: number): number {
  try {
    const ms = policy(attempt);
    return ms >= 0 ? Math.ceil(ms) : fallbackMs;
  } catch {
    return fallbackMs;
  }
}
