import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { PINGS_PER_KEEP_ALIVE } from "@pulsewire/protocol/internal";

/**
 * Reports a dead peer if nothing arrives within the timeout of a ping. Counts pings, because a frozen tab's clock
 * jumps. A browser may run the timers of a hidden tab only once a minute, so such a tab can take three minutes.
 */
export class KeepAlive {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #ping: () => void;
  readonly #onTimeout: () => void;
  #timer: Timer | undefined;
  #unanswered = 0;
  #dueAt = 0;
  #longestDelayMs = 0;

  constructor(clock: Clock, timeoutMs: number, ping: () => void, onTimeout: () => void) {
    this.#clock = clock;
    this.#intervalMs = Math.ceil(timeoutMs / PINGS_PER_KEEP_ALIVE);
    this.#ping = ping;
    this.#onTimeout = onTimeout;
    this.#wait();
  }

  /** The longest that a ping was overdue, as when a handler blocks the event loop. */
  get longestDelayMs(): number {
    return Math.max(this.#longestDelayMs, this.#clock.monotonicNow() - this.#dueAt);
  }

  /** Call on any data from the peer. */
  onActivity(): void {
    this.#unanswered = 0;
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#dueAt = this.#clock.monotonicNow() + this.#intervalMs;
    this.#timer = this.#clock.setTimeout(() => {
      this.#longestDelayMs = this.longestDelayMs;
      if (this.#unanswered === PINGS_PER_KEEP_ALIVE) {
        this.#onTimeout();
        return;
      }
      this.#unanswered += 1;
      this.#wait();
      this.#ping();
    }, this.#intervalMs);
  }
}
