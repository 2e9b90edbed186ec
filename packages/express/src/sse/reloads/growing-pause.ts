const FIRST_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 30_000;

/** Spaces out the reloads that bad messages cause. The pause doubles while they keep coming. */
export class GrowingPause {
  #pauseMs = 0;
  #endMs = Number.NEGATIVE_INFINITY;

  /** Returns how long the next reload must wait, and starts the pause that follows it. */
  take(): number {
    const nowMs = performance.now();
    const waitMs = this.#endMs - nowMs;
    this.#pauseMs = waitMs < -MAX_PAUSE_MS ? FIRST_PAUSE_MS : Math.min(2 * this.#pauseMs, MAX_PAUSE_MS);
    this.#endMs = Math.max(nowMs, this.#endMs) + this.#pauseMs;
    return Math.max(0, waitMs);
  }
}
