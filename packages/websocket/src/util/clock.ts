import { clearTimeout, monotonicNow, runAfterIo, setTimeout } from "./timers.ts";

/** An opaque {@link Clock} timer handle. */
export type Timer = object;

/** Injected so that tests can control time. */
export interface Clock {
  /** In milliseconds. */
  monotonicNow(): number;
  /**
   * Calls `fn` after `ms` milliseconds (at most 2^31 - 1). Pending I/O runs first, so that a blocked event loop does
   * not time out a response that has already arrived.
   *
   * @param keepsProcess keeps the process alive, e.g. between reconnect attempts. Default false.
   */
  setTimeout(fn: () => void, ms: number, keepsProcess?: boolean): Timer;
  /** Does nothing if the timer has fired or is undefined. */
  clearTimeout(timer: Timer | undefined): void;
}

/** Maximum timer delay, about 25 days. */
export const MAX_TIMER_MS = 2_147_483_647;

interface SystemTimer {
  readonly timeout: ReturnType<typeof setTimeout>;
  isCleared: boolean;
}

export const systemClock: Clock = {
  monotonicNow,
  setTimeout: (fn, ms, keepsProcess = false) => {
    const call = (): void => {
      if (!timer.isCleared) fn();
    };
    // A longer delay overflows and fires immediately.
    const timeout = setTimeout(() => runAfterIo(call), Math.min(ms, MAX_TIMER_MS));
    // Browsers return a number, which has no `unref`.
    if (!keepsProcess) (timeout as { readonly unref?: () => void }).unref?.();
    const timer: SystemTimer = { timeout, isCleared: false };
    return timer;
  },
  clearTimeout: (timer) => {
    if (timer === undefined) return;
    const systemTimer = timer as SystemTimer;
    systemTimer.isCleared = true;
    clearTimeout(systemTimer.timeout);
  },
};
