/** Work that waits in a {@link TurnQueue}. */
export interface TurnTaker {
  /** Returns the cost of the turn. */
  takeTurn(): number;
}

/**
 * Limits what a server's callers with a backlog do in one turn of the event loop, so that the other callers wait only
 * briefly. The allowance grows with the length of a turn, so that a busy event loop does not starve them.
 */
export class TurnQueue {
  readonly #allowanceAfter: (waitedMs: number) => number;
  readonly #waiting: Set<TurnTaker> = new Set();
  #left: number;
  #isRunDue = false;
  #wasUsed = false;

  /** @param allowanceAfter returns the cost that is allowed after the event loop was busy for that long */
  constructor(allowanceAfter: (waitedMs: number) => number) {
    this.#allowanceAfter = allowanceAfter;
    this.#left = allowanceAfter(0);
  }

  /** Counts work that was done outside {@link TurnTaker.takeTurn}. Returns whether the caller may continue at once. */
  spend(cost: number): boolean {
    this.#left -= cost;
    this.#wasUsed = true;
    this.#runSoon();
    return this.#left > 0;
  }

  /** Gives the caller a turn after those that already wait. No-op if it waits itself. */
  add(taker: TurnTaker): void {
    this.#waiting.add(taker);
    this.#runSoon();
  }

  #runSoon(): void {
    if (!this.#isRunDue) setImmediate(this.#run, performance.now());
    this.#isRunDue = true;
  }

  readonly #run = (dueSinceMs: number): void => {
    this.#left = this.#allowanceAfter(performance.now() - dueSinceMs);
    for (const taker of this.#waiting) {
      this.#waiting.delete(taker);
      this.#left -= taker.takeTurn();
      if (this.#left <= 0) break;
    }
    this.#isRunDue = false;
    // Only the time between two runs in a row includes all phases of the event loop.
    if (this.#waiting.size > 0 || this.#wasUsed) this.#runSoon();
    this.#wasUsed = false;
  };
}
