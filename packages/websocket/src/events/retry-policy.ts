import { MAX_TIMER_MS } from "@pulsewire/protocol/internal";
import type { Connection } from "./connection.ts";
import type { Failure } from "./refusal.ts";

const CONNECTIONS_PER_HOST = 6;
const MAX_BACKOFF_MS = 10_000;
/** How long a proxy may repeat a fatal status, such as 404 during a restart. */
const PROXY_RESTART_MS = 300_000;

/** Decides whether and when an event stream reconnects. */
export class RetryPolicy {
  #retryMs = 1000;
  #failures = 0;
  #timeouts = 0;
  #wasReady = false;
  #wasTokenRefused = false;
  /** The sum of the delays after consecutive fatal statuses. A clock would also count the time in a frozen tab. */
  #refusedMs = 0;

  /**
   * After a timeout, the browser's idle connections are probably dead too, and each attempt uses up one of them. So
   * those attempts are short. A long one follows, in case the server is only slow.
   */
  get connectTimeoutMs(): number {
    const step = this.#timeouts % (CONNECTIONS_PER_HOST + 2);
    if (step === 0) return 10_000;
    return step <= CONNECTIONS_PER_HOST ? 3000 : 45_000;
  }

  onReady(): void {
    this.#wasReady = true;
    this.#wasTokenRefused = false;
    this.#failures = 0;
    this.#timeouts = 0;
  }

  /** Returns the delay before the next attempt. @throws the error if it is permanent */
  delayAfter({ error, isForeign, isServerDenied }: Failure, { parser, isTimedOut }: Connection): number {
    const isTokenRefused = error.code === "AUTHENTICATION";
    if (isTokenRefused && this.#wasTokenRefused) throw error;
    this.#wasTokenRefused = isTokenRefused;
    this.#retryMs = parser.retryMs ?? this.#retryMs;
    if (isTimedOut) this.#timeouts += 1;
    if (isTokenRefused || isTimedOut) return 0;
    const backoffMs = Math.min((this.#retryMs || 10) * 2 ** this.#failures, MAX_BACKOFF_MS);
    // The jitter spreads the reconnects of pages that were cut together.
    const delayMs = Math.min(Math.max(this.#retryMs, backoffMs), MAX_TIMER_MS) * (1 - 0.2 * Math.random());
    this.#failures += 1;
    const mayPass = isServerDenied || (isForeign && this.#refusedMs < PROXY_RESTART_MS);
    if (!error.retryable && !(mayPass && this.#wasReady)) throw error;
    this.#refusedMs = error.retryable ? 0 : this.#refusedMs + delayMs;
    return delayMs;
  }
}
