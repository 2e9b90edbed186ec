import { clearInterval, clearTimeout, setInterval, setTimeout } from "@pulsewire/protocol/internal";

export interface KeepAliveOptions {
  readonly intervalMs: number;
  /** How long {@link KeepAlive.check} waits for a response. */
  readonly checkTimeoutMs: number;
  readonly sendPing: () => void;
  /** Whether the broker has paused reading, in which case silence does not mean that the client is dead. */
  readonly isReadPaused: () => boolean;
  readonly onDead: (reason: string) => void;
}

/**
 * Pings the client at each interval. The handshake must finish before the first tick, and any frame counts as a
 * response. Uses real time because it monitors a socket.
 */
export class KeepAlive {
  readonly #options: KeepAliveOptions;
  readonly #timer: NodeJS.Timeout;
  #checkTimer: NodeJS.Timeout | undefined;
  #checks: ((isAlive: boolean) => void)[] = [];
  #isHandshakeDone = false;
  #isAwaitingPong = false;

  /** Starts the timer immediately. */
  constructor(options: KeepAliveOptions) {
    this.#options = options;
    this.#timer = setInterval(this.#tick, options.intervalMs).unref();
  }

  onHandshakeDone(): void {
    this.#isHandshakeDone = true;
  }

  onFrame(): void {
    this.#isAwaitingPong = false;
    if (this.#checks.length > 0) this.#settleChecks(true);
  }

  /** Pings immediately. Resolves with false on {@link stop} or on timeout, which also calls `onDead`. */
  check(): Promise<boolean> {
    return new Promise((resolve) => {
      this.#checks.push(resolve);
      if (this.#checks.length > 1) return;
      this.#options.sendPing();
      this.#checkTimer = setTimeout(this.#onCheckTimeout, this.#options.checkTimeoutMs).unref();
    });
  }

  /** Clears all timers and resolves pending checks with false. */
  stop(): void {
    clearInterval(this.#timer);
    this.#settleChecks(false);
  }

  readonly #tick = (): void => {
    if (this.#options.isReadPaused()) return;
    if (!this.#isHandshakeDone) {
      this.#options.onDead("the handshake timed out");
    } else if (this.#isAwaitingPong) {
      this.#options.onDead("the client did not answer a PING");
    } else {
      this.#isAwaitingPong = true;
      this.#options.sendPing();
    }
  };

  readonly #onCheckTimeout = (): void => {
    this.#settleChecks(false);
    this.#options.onDead("the client did not answer a liveness check");
  };

  #settleChecks(isAlive: boolean): void {
    clearTimeout(this.#checkTimer);
    const checks = this.#checks;
    this.#checks = [];
    for (const settle of checks) settle(isAlive);
  }
}
