/**
 * Tracks a consumer's flow control permits. Each permit lets the broker send one message.
 *
 * The first FLOW after SUBSCRIBE grants the whole receiver queue. Each received or dropped message releases its permit,
 * and a FLOW is due once half the queue is free. A zero-size queue grants one permit per pending receive.
 *
 * Methods return the number of permits to send now. Never send 0: the broker would close the connection.
 */
export class Permits {
  #queueSize: number;
  #threshold: number;
  /** Negative for a zero-size queue while the broker holds permits for pending receives. */
  #returned = 0;
  #isPaused = false;

  /** @param queueSize in messages, or 0 to disable prefetching */
  constructor(queueSize: number) {
    this.#queueSize = queueSize;
    this.#threshold = Math.max(1, queueSize >> 1);
  }

  /** Permits held by the broker or by queued messages. */
  get inUse(): number {
    return this.#queueSize - this.#returned;
  }

  /** Permits released but not yet granted. */
  get returned(): number {
    return this.#returned;
  }

  /** After shrinking, excess permits are withheld as they are released. Cannot resize to or from 0. */
  resize(queueSize: number): number {
    if (queueSize === this.#queueSize) return 0;
    this.#returned += queueSize - this.#queueSize;
    this.#queueSize = queueSize;
    this.#threshold = Math.max(1, queueSize >> 1);
    return this.#grant();
  }

  /** Resets for a new SUBSCRIBE, which voids earlier permits. @param waiting number of pending receives */
  restart(waiting = 0): number {
    this.#returned = this.#queueSize;
    if (this.#queueSize === 0) return this.demand(waiting);
    return this.#grant();
  }

  release(count: number, waiting = 0): number {
    this.#returned += count;
    return this.#queueSize === 0 ? this.demand(waiting) : this.#grant();
  }

  /** Grants permits for pending receives on a zero-size queue. */
  demand(waiting: number): number {
    if (this.#queueSize > 0 || this.#isPaused || waiting === 0) return 0;
    // A batch may have overdrawn the permits, so cover that deficit too.
    const missing = Math.max(0, waiting + this.#returned);
    this.#returned -= missing;
    return missing;
  }

  /** Grants nothing until {@link resume}. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(waiting = 0): number {
    this.#isPaused = false;
    return this.#queueSize === 0 ? this.demand(waiting) : this.#grant();
  }

  #grant(): number {
    const returned = this.#returned;
    if (returned < this.#threshold || this.#isPaused) return 0;
    this.#returned = 0;
    return returned;
  }
}
