import type { Clock, Timer } from "../../src/util/clock.ts";

interface ManualTimer {
  readonly fn: () => void;
  readonly at: number;
}

/** A clock that only moves when the test advances it. */
export class ManualClock implements Clock {
  #nowMs = 1000;
  readonly #timers = new Set<ManualTimer>();

  monotonicNow(): number {
    return this.#nowMs;
  }

  setTimeout(fn: () => void, ms: number): Timer {
    const timer: ManualTimer = { fn, at: this.#nowMs + ms };
    this.#timers.add(timer);
    return timer;
  }

  clearTimeout(timer: Timer | undefined): void {
    this.#timers.delete(timer as ManualTimer);
  }

  get pendingTimers(): number {
    return this.#timers.size;
  }

  /** Advances time, firing due timers in order and flushing promises after each. */
  async advance(ms: number): Promise<void> {
    const target = this.#nowMs + ms;
    await flushPromises();
    for (;;) {
      const due = [...this.#timers].filter((timer) => timer.at <= target).sort((a, b) => a.at - b.at)[0];
      if (due === undefined) break;
      this.#timers.delete(due);
      this.#nowMs = Math.max(this.#nowMs, due.at);
      due.fn();
      await flushPromises();
    }
    this.#nowMs = target;
  }
}

/** Resolves once the microtask queue is empty. */
export function flushPromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
