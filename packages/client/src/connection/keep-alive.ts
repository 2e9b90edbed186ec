import type { Clock, Timer } from "@pulsewire/protocol/internal";

export interface KeepAliveOptions {
  readonly intervalMs: number;
  readonly clock: Clock;
  readonly ping: () => void;
  /** Called when the peer stays silent for a full interval after a PING. */
  readonly onDead: () => void;
}

/**
 * Sends a PING every interval and reports a peer that has not responded since the previous one. Data counts as a
 * response, because the PONG may be queued behind it.
 */
export class KeepAlive {
  readonly #options: KeepAliveOptions;
  #timer: Timer | undefined;
  #isAwaitingPong = false;

  constructor(options: KeepAliveOptions) {
    this.#options = options;
  }

  /** Starts the timer. Call once. */
  start(): void {
    this.#timer = this.#options.clock.setTimeout(this.#tick, this.#options.intervalMs);
  }

  /** Call for every received frame except PING. */
  onFrame(): void {
    this.#isAwaitingPong = false;
  }

  stop(): void {
    this.#options.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  readonly #tick = (): void => {
    if (this.#isAwaitingPong) {
      this.stop();
      this.#options.onDead();
      return;
    }
    this.#isAwaitingPong = true;
    this.#options.ping();
    this.start();
  };
}
