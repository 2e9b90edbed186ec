import type { Restartable } from "../broker/broker-adapter.ts";

/**
 * Restarts the broker once every worker that shares it has asked for that or left. A program therefore meets only the
 * faults that it names, and many programs share the cost of one restart.
 */
export class RestartBarrier {
  readonly #broker: Restartable;
  readonly #waiting: ((restarted: Promise<void>) => void)[] = [];
  #workers: number;

  constructor(broker: Restartable, workers: number) {
    this.#broker = broker;
    this.#workers = workers;
  }

  /** Calls `onStopping` as the broker goes down, and resolves when it is back. */
  restart(onStopping: () => void): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push((restarted) => {
        onStopping();
        resolve(restarted);
      });
      this.#release();
    });
  }

  leave(): void {
    this.#workers -= 1;
    this.#release();
  }

  #release(): void {
    if (this.#workers === 0 || this.#waiting.length < this.#workers) return;
    const restarted = this.#broker.restart();
    for (const notify of this.#waiting.splice(0)) notify(restarted);
  }
}
