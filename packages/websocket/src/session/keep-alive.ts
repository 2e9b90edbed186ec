import type { Clock, Timer } from "../util/clock.ts";

/** Pings at each interval and reports a dead peer if nothing arrives before the next. */
export class KeepAlive {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #ask: () => void;
  readonly #onSilent: () => void;
  #timer: Timer | undefined;
  #hasHeard = true;

  constructor(clock: Clock, intervalMs: number, ask: () => void, onSilent: () => void) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#ask = ask;
    this.#onSilent = onSilent;
    this.#wait();
  }

  /** Call on any data from the peer. */
  heard(): void {
    this.#hasHeard = true;
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#timer = this.#clock.setTimeout(() => {
      if (!this.#hasHeard) {
        this.#onSilent();
        return;
      }
      this.#hasHeard = false;
      this.#wait();
      this.#ask();
    }, this.#intervalMs);
  }
}
