import { clearTimeout, now, setTimeout } from "./timers.ts";

/** An opaque timer handle returned by a {@link Clock}. */
export type Timer = object;

/**
 * The broker's time source for timestamps, delayed delivery, TTL, retention, transaction timeouts and token expiry.
 * Keep-alive and socket timeouts always use real time.
 */
export interface Clock {
  /** Returns the time in epoch milliseconds. */
  now(): number;
  /** Calls `fn` once after `ms` milliseconds. A timer never keeps the process alive. */
  setTimeout(fn: () => void, ms: number): Timer;
  /** Cancels a timer. No-op if it has fired or is undefined. */
  clearTimeout(timer: Timer | undefined): void;
}

// Node's maximum timer delay, about 25 days. A longer timer would fire immediately.
const MAX_TIMER_MS = 2_147_483_647;

/** The default clock, which uses real time. */
export const systemClock: Clock = {
  now,
  setTimeout: (fn, ms) => setTimeout(fn, Math.min(Math.max(ms, 0), MAX_TIMER_MS)).unref(),
  clearTimeout: (timer) => clearTimeout(timer as NodeJS.Timeout | undefined),
};
