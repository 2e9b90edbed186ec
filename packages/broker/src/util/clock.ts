import { systemClock as sharedClock, type Timer } from "@pulsewire/protocol/internal";

export type { Timer };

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

/** The default clock, which uses real time. */
export const systemClock: Clock = sharedClock;
