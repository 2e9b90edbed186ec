import type { Clock, Timer } from "./clock.ts";
import { now, setImmediate } from "./timers.ts";

interface ManualTimer {
  readonly dueAtMs: number;
  readonly fn: () => void;
}

// Prevents a hang when a callback keeps scheduling zero-delay timers.
const MAX_TIMERS_PER_ADVANCE = 1_000_000;

/**
 * A clock that only moves when a test advances it. Timers for timeouts, delayed messages and expiry fire in order
 * before {@link ManualClock.advance} returns. Any asynchronous work they start, such as socket writes, finishes later.
 */
export class ManualClock {
  #nowMs: number;
  readonly #timers = new Set<ManualTimer>();

  /** @param startMs the initial time in epoch milliseconds. Default: now, rounded down to a second. */
  constructor(startMs: number = Math.floor(now() / 1000) * 1000) {
    this.#nowMs = requireTime(startMs, "startMs");
  }

  now(): number {
    return this.#nowMs;
  }

  setTimeout(fn: () => void, ms: number): Timer {
    // Like Node, treat NaN as no delay.
    const delayMs = Number.isNaN(ms) ? 0 : Math.max(ms, 0);
    const timer: ManualTimer = { dueAtMs: this.#nowMs + delayMs, fn };
    this.#timers.add(timer);
    return timer;
  }

  clearTimeout(timer: Timer | undefined): void {
    if (timer !== undefined) this.#timers.delete(timer as ManualTimer);
  }

  /** The number of scheduled timers. */
  get pendingTimers(): number {
    return this.#timers.size;
  }

  /** When the next timer is due, in epoch milliseconds, or undefined if there is none. */
  get nextTimerAtMs(): number | undefined {
    return this.#next()?.dueAtMs;
  }

  /**
   * Advances by `ms` and runs each due timer at its scheduled time, including timers created along the way. If a
   * callback throws, the others still run and the first error is rethrown.
   *
   * @throws RangeError for a negative or infinite duration
   */
  advance(ms: number): void {
    if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY)) {
      throw new RangeError(`ms must be a finite non-negative number, got ${ms}`);
    }
    this.#moveTo(this.#nowMs + ms);
  }

  /** Sets the time. Moving forward runs all due timers. Moving backward leaves their due times unchanged. */
  set(timeMs: number): void {
    requireTime(timeMs, "timeMs");
    if (timeMs < this.#nowMs) this.#nowMs = timeMs;
    else this.#moveTo(timeMs);
  }

  #moveTo(timeMs: number): void {
    let failure: { readonly error: unknown } | undefined;
    for (const fire of this.dueTimers(timeMs)) {
      try {
        fire();
      } catch (error) {
        failure ??= { error };
      }
    }
    if (failure !== undefined) throw failure.error;
  }

  /** Moves to `timeMs`, stopping at each due timer to yield its callback. */
  protected *dueTimers(timeMs: number): Iterable<() => void> {
    let fired = 0;
    for (let timer = this.#next(); timer !== undefined && timer.dueAtMs <= timeMs; timer = this.#next()) {
      if (++fired > MAX_TIMERS_PER_ADVANCE) {
        throw new RangeError(
          `aborted after ${MAX_TIMERS_PER_ADVANCE} timers: a timer is probably rescheduling itself in a loop`,
        );
      }
      this.#timers.delete(timer);
      this.#nowMs = Math.max(this.#nowMs, timer.dueAtMs);
      yield timer.fn;
    }
    this.#nowMs = Math.max(this.#nowMs, timeMs);
  }

  /** Timers due at the same time fire in creation order, which the set preserves. */
  #next(): ManualTimer | undefined {
    let next: ManualTimer | undefined;
    for (const timer of this.#timers) {
      if (next === undefined || timer.dueAtMs < next.dueAtMs) next = timer;
    }
    return next;
  }
}

/** A manual clock for testing the clients, whose timers start promise chains that schedule more timers. */
export class AsyncManualClock extends ManualClock implements Clock {
  constructor() {
    super(1000);
  }

  /** Far from the monotonic time, so that a test fails if the two are mixed up. */
  override now(): number {
    return 1_700_000_000_000 + super.now();
  }

  monotonicNow(): number {
    return super.now();
  }

  /** Advances time, firing due timers in order and flushing promises after each. */
  // oxlint-disable-next-line no-misused-promises -- never used through the synchronous base type
  override async advance(ms: number): Promise<void> {
    const timeMs = this.monotonicNow() + ms;
    await flushPromises();
    for (const fire of this.dueTimers(timeMs)) {
      fire();
      await flushPromises();
    }
  }
}

/** Resolves once the microtask queue is empty. */
export function flushPromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

function requireTime(timeMs: number, name: string): number {
  if (Number.isFinite(timeMs)) return timeMs;
  throw new RangeError(`${name} must be a finite timestamp in milliseconds, got ${timeMs}`);
}
