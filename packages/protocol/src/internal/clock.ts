import { clearImmediate, clearTimeout, monotonicNow, now, setImmediate, setTimeout } from "./timers.ts";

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

// Node's maximum timer delay, about 25 days.
const MAX_TIMER_MS = 2_147_483_647;

interface SystemTimer {
  readonly timeout: NodeJS.Timeout;
  /** Set once the timeout has fired. */
  call: NodeJS.Immediate | undefined;
}

export const systemClock: Clock = {
  now,
  monotonicNow,
  setTimeout: (fn, ms, keepsProcess = false) => {
    const onTimeout = (): void => {
      // Node runs timers before polling for I/O, and immediates after it.
      timer.call = setImmediate(fn);
    };
    // Node treats a longer delay as 1 ms.
    const timer: SystemTimer = { timeout: setTimeout(onTimeout, Math.min(ms, MAX_TIMER_MS)), call: undefined };
    if (!keepsProcess) timer.timeout.unref();
    return timer;
  },
  clearTimeout: (timer) => {
    if (timer === undefined) return;
    const { timeout, call } = timer as SystemTimer;
    clearTimeout(timeout);
    clearImmediate(call);
  },
};

/** Returns a number in [0, 1), like Math.random. Injectable for tests. */
export type Random = () => number;
