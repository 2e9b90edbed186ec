import { afterTurn } from "@pulsewire/protocol/internal";
import { RingQueue } from "../util/ring-queue.ts";

const CHARGES_PER_TURN = 100;

/**
 * Runs a connection's events in order, and spreads a burst of costly ones over several event loop turns. One socket read
 * can hold thousands of responses, and a disconnect can affect thousands of partitions.
 */
export class EventQueue {
  readonly #waiting: RingQueue<() => void> = new RingQueue();
  #charges = 0;

  /** Whether a new event has to wait. */
  get isBusy(): boolean {
    return this.#charges >= CHARGES_PER_TURN || this.#waiting.length > 0;
  }

  /** Runs the event now, or in a later turn if the queue is busy. It must not throw. */
  run(event: () => void): void {
    if (this.isBusy) this.#waiting.push(event);
    else event();
  }

  /** Counts the running event as costly. */
  charge(): void {
    if (this.#charges++ === 0) afterTurn(() => this.#resume());
  }

  #resume(): void {
    this.#charges = 0;
    while (this.#charges < CHARGES_PER_TURN && this.#waiting.length > 0) this.#waiting.shift()?.();
  }
}
