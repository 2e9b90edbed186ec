import { Backoff, type BackoffOptions, type Clock, type Random } from "@pulsewire/protocol/internal";
import { sleep } from "../util/sleep.ts";
import { isFinal } from "./retry-policy.ts";

export interface RetryOptions {
  /** No new attempt starts after this time. */
  readonly timeoutMs: number;
  readonly backoff: BackoffOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Retries until success, a non-retryable error or the timeout, and rejects with the last error. Each attempt must
 * enforce its own timeout.
 */
export async function retry<T>(attempt: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { clock, signal } = options;
  const deadline = clock.monotonicNow() + options.timeoutMs;
  const delays = new Backoff(options.backoff, options.random);
  for (;;) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      if (isFinal(error, true)) throw error;
      const remainingMs = deadline - clock.monotonicNow();
      if (remainingMs < options.backoff.initialMs) throw error;
      // Like a session, shorten the delay so that some attempts fall close to the deadline.
      await sleep(Math.min(delays.next(), Math.ceil(remainingMs / 2)), clock, signal);
    }
  }
}
