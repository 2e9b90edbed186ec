const WINDOW_MS = 60_000;

/** Measures events per second over the last full window, like Pulsar's stats. */
export class RateMeter {
  #count = 0;
  #windowStartMs: number;
  #perSecond = 0;

  constructor(nowMs: number) {
    this.#windowStartMs = nowMs;
  }

  add(count: number): void {
    this.#count += count;
  }

  perSecond(nowMs: number): number {
    const elapsedMs = nowMs - this.#windowStartMs;
    if (elapsedMs < 0 || elapsedMs >= WINDOW_MS) {
      this.#perSecond = elapsedMs < 0 ? 0 : (this.#count * 1000) / elapsedMs;
      this.#count = 0;
      this.#windowStartMs = nowMs;
    }
    return this.#perSecond;
  }
}
