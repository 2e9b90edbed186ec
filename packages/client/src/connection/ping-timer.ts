import type { Clock, Timer } from "@pulsewire/protocol/internal";

/** Long enough for a distant broker and a lost packet, and well within a send timeout. */
const TIMEOUT_AFTER_PAUSE_MS = 3000;

/**
 * Pings every interval, and reports a peer that has not responded by the next ping.
 *
 * A ping that is more than an interval overdue means that the process was paused, and the network may have forgotten the
 * connection. That ping gets a short timeout. The pause alone never closes the connection, because a blocked event loop
 * or a step of the wall clock looks the same. A link that needs longer to upload one frame is closed although it works.
 */
export class PingTimer {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #timeoutAfterPauseMs: number;
  readonly #ping: () => void;
  readonly #onTimeout: (waitedMs: number) => void;
  #timer: Timer | undefined;
  #waitMs = 0;
  /** Wall clock time, because the monotonic clock stops during a suspend. */
  #overdueAt = 0;
  #isRescheduled = false;
  #isAwaitingResponse = false;

  constructor(clock: Clock, intervalMs: number, ping: () => void, onTimeout: (waitedMs: number) => void) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#timeoutAfterPauseMs = Math.min(intervalMs, TIMEOUT_AFTER_PAUSE_MS);
    this.#ping = ping;
    this.#onTimeout = onTimeout;
    this.#wait(intervalMs);
  }

  onResponse(): void {
    this.#isAwaitingResponse = false;
  }

  /** Brings an overdue ping forward, because timers do not count the time in a suspend. Returns whether it did. */
  pingIfOverdue(): boolean {
    if (this.#isRescheduled || !this.#isOverdue) return false;
    this.#isRescheduled = true;
    this.stop();
    // Timers run after pending input is read, so frames from before the pause do not count as a response.
    this.#timer = this.#clock.setTimeout(this.#onTimer, this.#isAwaitingResponse ? this.#timeoutAfterPauseMs : 0);
    return true;
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
  }

  get #isOverdue(): boolean {
    return this.#clock.now() > this.#overdueAt;
  }

  #wait(ms: number): void {
    this.#waitMs = ms;
    this.#overdueAt = this.#clock.now() + ms + this.#intervalMs;
    this.#isRescheduled = false;
    this.#timer = this.#clock.setTimeout(this.#onTimer, ms);
  }

  readonly #onTimer = (): void => {
    if (this.#isAwaitingResponse) {
      this.#onTimeout(this.#waitMs);
      return;
    }
    this.#isAwaitingResponse = true;
    this.#wait(this.#isOverdue ? this.#timeoutAfterPauseMs : this.#intervalMs);
    this.#ping();
  };
}
