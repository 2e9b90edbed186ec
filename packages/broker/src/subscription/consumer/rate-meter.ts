const WINDOW_MS = 60_000;

/** Measures events per second over the last full window, like Pulsar's stats. */
export class RateMeter {
  #count = 0;
  #windowStartMs: number;
  #perSecond = 0;

  constructor(nowMs: number) {
    this.#windowStartMs = nowMs;
  }

  add(count: number, nowMs: number): void {
    this.perSecond(nowMs);
    this.#count += count;
  }

  perSecond(nowMs: number): number {
    const elapsedMs = nowMs - this.#windowStartMs;
    if (elapsedMs < 0 || elapsedMs >= WINDOW_MS) {
      this.#perSecond = elapsedMs < 0 || elapsedMs >= 2 * WINDOW_MS ? 0 : (this.#count * 1000) / WINDOW_MS;
      this.#count = 0;
      this.#windowStartMs = nowMs;
    }
    return this.#perSecond;
  }
}
