import { type Clock, Deferred, MAX_TIMER_MS, untilAborted } from "@pulsewire/protocol/internal";

/** A request that concurrent callers share. It keeps the process alive only while one of them waits. */
export class TokenRequest {
  readonly #clock: Clock;
  readonly #startedAtMs: number;
  readonly #abort: AbortController = new AbortController();
  readonly #waiters: Set<Deferred<void>> = new Set();
  #isRunning = true;
  /** Set once a caller has continued without the result, which later callers will need. */
  #isInBackground = false;

  /** @param run records its own result */
  constructor(run: (signal: AbortSignal) => Promise<void>, clock: Clock) {
    this.#clock = clock;
    this.#startedAtMs = clock.monotonicNow();
    const end = (): void => this.end();
    run(this.#abort.signal).then(end, end);
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Releases the callers, and aborts the request's signal. */
  end(reason?: unknown): void {
    this.#isRunning = false;
    for (const waiter of this.#waiters) waiter.resolve();
    this.#abort.abort(reason);
  }

  /**
   * Resolves when the request ends or has run for `maxAgeMs`. Rejects with the signal's reason, and ends the request with
   * that reason if all its callers have aborted.
   */
  async wait(signal: AbortSignal, maxAgeMs: number = MAX_TIMER_MS): Promise<void> {
    if (!this.#isRunning) return;
    const leftMs = this.#startedAtMs + maxAgeMs - this.#clock.monotonicNow();
    const waiter = new Deferred<void>();
    const timer = this.#clock.setTimeout(() => waiter.resolve(), leftMs, true);
    this.#waiters.add(waiter);
    try {
      if (leftMs > 0) await untilAborted(signal, () => waiter.promise);
      this.#isInBackground = true;
    } finally {
      this.#clock.clearTimeout(timer);
      this.#waiters.delete(waiter);
      if (this.#waiters.size === 0 && !this.#isInBackground) this.end(signal.reason);
    }
  }
}
