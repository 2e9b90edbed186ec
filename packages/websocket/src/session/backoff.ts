/** Exponential backoff settings. */
export interface BackoffOptions {
  /** Milliseconds before the first retry. Default 100, minimum 1. */
  readonly initialMs: number;
  /** Maximum delay in milliseconds. Default 60 000, minimum `initialMs`. */
  readonly maxMs: number;
  /** Maximum delay in milliseconds while the service is unreachable. Default 2000, at most `maxMs`. */
  readonly unreachableMaxMs: number;
  /** Consecutive failures before a producer, consumer or reader fails with the last error. Default 0 (unlimited). */
  readonly maxReconnects: number;
}

/** Avoids a thundering herd when the service recovers. */
const JITTER = 0.2;

/** Exponential backoff. Jitter shortens each delay by up to 20%. */
export class Backoff {
  readonly #options: BackoffOptions;
  readonly #random: () => number;
  #nextMs: number;
  #count = 0;

  constructor(options: BackoffOptions, random: () => number) {
    this.#options = options;
    this.#random = random;
    this.#nextMs = options.initialMs;
  }

  /** Retries since the last reset. */
  get count(): number {
    return this.#count;
  }

  /** Returns the next delay in milliseconds. */
  next(isUnreachable: boolean): number {
    const { maxMs, unreachableMaxMs } = this.#options;
    const ms = Math.min(this.#nextMs, isUnreachable ? unreachableMaxMs : maxMs);
    this.#count += 1;
    this.#nextMs = Math.min(ms * 2, maxMs);
    return ms - Math.floor(ms * JITTER * this.#random());
  }

  reset(): void {
    this.#count = 0;
    this.#nextMs = this.#options.initialMs;
  }
}
