import type { Clock, Timer } from "@pulsewire/protocol/internal";

/** Pings at each interval and reports a dead peer if nothing arrives before the next. */
export class KeepAlive {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #ping: () => void;
  readonly #onTimeout: () => void;
  #timer: Timer | undefined;
  #isAlive = true;

  constructor(clock: Clock, intervalMs: number, ping: () => void, onTimeout: () => void) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#ping = ping;
    this.#onTimeout = onTimeout;
    this.#wait();
  }

  /** Call on any data from the peer. */
  onActivity(): void {
    this.#isAlive = true;
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#timer = this.#clock.setTimeout(() => {
      if (!this.#isAlive) {
        this.#onTimeout();
        return;
      }
      this.#isAlive = false;
      this.#wait();
      this.#ping();
    }, this.#intervalMs);
  }
}
