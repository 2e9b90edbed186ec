import { clearImmediate, clearTimeout, MAX_TIMER_MS, monotonicNow, now, setImmediate, setTimeout } from "./timers.ts";

/** An opaque timer handle from a {@link Clock}. */
export type Timer = object;

/**
 * An injectable time source that tests can advance manually. Timers are unref'd by default, because open sockets keep
 * the process alive.
 */
export interface Clock {
  /** Milliseconds since the epoch. May jump, so use it only for timestamps. */
  now(): number;
  /** Monotonic milliseconds, for durations and deadlines. */
  monotonicNow(): number;
  /**
   * Calls `fn` after `ms` milliseconds, capped at 2^31 - 1 (about 25 days). Pending I/O is processed first, so a
   * blocked event loop does not time out a response that has already arrived.
   *
   * @param keepsProcess whether the timer keeps the process alive, e.g. between reconnect attempts; default false
   */
  setTimeout(fn: () => void, ms: number, keepsProcess?: boolean): Timer;
  /** Cancels a timer. Does nothing if it has fired or is undefined. */
  clearTimeout(timer: Timer | undefined): void;
}

interface SystemTimer {
  timeout: NodeJS.Timeout;
  /** Set once the timeout has fired. */
  call: NodeJS.Immediate | undefined;
}

export const systemClock: Clock = {
  now,
  monotonicNow,
  setTimeout: (fn, ms, keepsProcess = false) => {
    const onTimeout = (): void => {
      // Node runs timers before polling for I/O, and immediates after it. Browsers have no immediates, so a second timer
      // yields to queued events. A page's polyfill works too, unless it defines only `setImmediate`.
      if (setImmediate === undefined || clearImmediate === undefined) timer.timeout = setTimeout(fn, 0);
      else timer.call = setImmediate(fn);
    };
    const delayMs = Math.min(Math.max(ms, 0), MAX_TIMER_MS);
    const timer: SystemTimer = { timeout: setTimeout(onTimeout, delayMs), call: undefined };
    // Browsers return a number, which has no `unref`.
    if (!keepsProcess) timer.timeout.unref?.();
    return timer;
  },
  clearTimeout: (timer) => {
    if (timer === undefined) return;
    const { timeout, call } = timer as SystemTimer;
    clearTimeout(timeout);
    if (call !== undefined) clearImmediate(call);
  },
};

/** Returns a number in [0, 1), like Math.random. Injectable for tests. */
export type Random = () => number;
