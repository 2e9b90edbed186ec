import { Backoff, type BackoffOptions, type Clock, type Random, waitFor } from "@pulsewire/protocol/internal";
import { isUnreachable } from "../connection/outage.ts";
import { sleep } from "../util/sleep.ts";
import { isFinal } from "./retry-policy.ts";

export interface RetryOptions {
  /** Retries end at this time. */
  readonly timeoutMs: number;
  readonly backoff: BackoffOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly signal?: AbortSignal | undefined;
  /** Never abandons an attempt, because its outcome matters. Each one must then end at the timeout and on abort. */
  readonly awaitsAttempts?: boolean;
  readonly onRetry?: (error: unknown) => void;
}

/**
 * Retries until success, a non-retryable error or the timeout, and rejects with the last error. The first attempt
 * must enforce its own timeout.
 */
export async function retry<T>(attempt: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { clock, signal } = options;
  const deadline = clock.monotonicNow() + options.timeoutMs;
  const delays = new Backoff(options.backoff, options.random);
  let lastError: Error | undefined;
  for (;;) {
    signal?.throwIfAborted();
    const timeoutMs = lastError && deadline - clock.monotonicNow();
    try {
      if (options.awaitsAttempts) return await attempt();
      return await waitFor(attempt(), { clock, signal, timeoutMs, onTimeout: () => lastError as Error });
    } catch (error) {
      lastError = error as Error;
      if (isFinal(error, true)) throw error;
      const remainingMs = deadline - clock.monotonicNow();
      if (remainingMs < options.backoff.initialMs) throw error;
      options.onRetry?.(error);
      const { maxMs, unreachableMaxMs } = options.backoff;
      const delayMs = delays.next(isUnreachable(error) ? Math.min(unreachableMaxMs, maxMs) : maxMs);
      // Like a session, shorten the delay so that some attempts fall close to the deadline.
      await sleep(Math.min(delayMs, Math.ceil(remainingMs / 2)), clock, signal);
    }
  }
}
