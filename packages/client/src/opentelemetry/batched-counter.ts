import { type Attributes, type Context, type Counter, context, type UpDownCounter } from "@opentelemetry/api";

/**
 * Sums a burst of additions to a counter until the next tick, because the SDK serializes the attributes of each one.
 * Only additions in the same context are summed, since views and exemplars read the context.
 */
export class BatchedCounter {
  readonly #counter: Counter | UpDownCounter;
  #pending: Map<Readonly<Attributes>, Map<Context, number>> = new Map();

  constructor(counter: Counter | UpDownCounter) {
    this.#counter = counter;
  }

  /** @param attributes compared by identity */
  add(value: number, attributes: Readonly<Attributes>): void {
    let sums = this.#pending.get(attributes);
    if (sums === undefined) {
      if (this.#pending.size === 0) process.nextTick(this.flush);
      sums = new Map();
      this.#pending.set(attributes, sums);
    }
    const active = context.active();
    const sum = (sums.get(active) ?? 0) + value;
    // One sum of 0 stays, so that the series is still reported.
    if (sum === 0 && sums.size > 1) sums.delete(active);
    else sums.set(active, sum);
  }

  readonly flush = (): void => {
    const pending = this.#pending;
    this.#pending = new Map();
    for (const [attributes, sums] of pending) {
      for (const [active, sum] of sums) this.#counter.add(sum, { ...attributes }, active);
    }
  };
}
