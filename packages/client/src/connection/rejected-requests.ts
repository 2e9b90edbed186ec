import type { Clock } from "@pulsewire/protocol/internal";

// Same window as the Java client. Occasional rejections do not indicate overload.
const WINDOW_MS = 60_000;

/** Counts a broker's TooManyRequests responses to detect overload. */
export class RejectedRequests {
  readonly #clock: Clock;
  readonly #limit: number;
  #count = 0;
  #since = 0;

  /** @param limit rejections per minute at which the connection is closed */
  constructor(clock: Clock, limit: number) {
    this.#clock = clock;
    this.#limit = limit;
  }

  /** Records a rejection. Returns whether to close the connection. */
  onRejected(): boolean {
    const now = this.#clock.monotonicNow();
    if (now - this.#since >= WINDOW_MS) {
      this.#count = 0;
      this.#since = now;
    }
    this.#count += 1;
    return this.#count >= this.#limit;
  }
}
