/**
 * Estimates how long handler calls take. It ignores a few slow calls, because a close that gives up too early repeats
 * messages.
 */
export class CallTimes {
  /** The expected duration of the next call: the faster of the last two. */
  nextMs = 0;
  /**
   * A low estimate of each call's duration in a series of calls. It falls at once, rises slowly, and is 0 until there
   * have been two first attempts.
   */
  fastestMs = 0;
  firstAttempts = 0;
  #lastMs = Number.POSITIVE_INFINITY;

  get isKnown(): boolean {
    return this.#lastMs !== Number.POSITIVE_INFINITY;
  }

  add(durationMs: number, isRetry: boolean): void {
    this.nextMs = Math.min(this.#lastMs, durationMs);
    this.#lastMs = durationMs;
    // Retries do not count here: one message that keeps timing out says nothing about the rest of its batch.
    if (isRetry) return;
    if (this.firstAttempts > 0) this.fastestMs += (this.nextMs - this.fastestMs) / Math.min(this.firstAttempts, 32);
    this.fastestMs = Math.min(this.fastestMs, durationMs);
    this.firstAttempts += 1;
  }
}
