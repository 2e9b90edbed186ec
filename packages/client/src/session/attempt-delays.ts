import type { Random } from "@pulsewire/protocol/internal";
import { Backoff, type BackoffOptions } from "@pulsewire/protocol/internal";
import type { Redirect } from "./session-types.ts";

/** Computes the delay before each of a session's attach attempts. */
export class AttemptDelays {
  readonly #options: BackoffOptions;
  readonly #backoff: Backoff;
  #lastMs = 0;
  /** Whether the current attempt or attachment followed a redirect. */
  #wasRedirected = false;
  #hadTraffic = false;

  constructor(options: BackoffOptions, random: Random) {
    this.#options = options;
    this.#backoff = new Backoff(options, random);
  }

  /** Whether consecutive failures have reached `maxReconnects`. */
  get isExhausted(): boolean {
    const { maxReconnects = 0 } = this.#options;
    return maxReconnects > 0 && this.#backoff.count >= maxReconnects;
  }

  /** Marks the current attachment as healthy, so the next disconnect resets the backoff. */
  resetBackoff(): void {
    this.#hadTraffic = true;
  }

  onAttempt(delayMs: number, redirect: Redirect | undefined): void {
    this.#lastMs = delayMs;
    this.#wasRedirected = redirect !== undefined;
    this.#hadTraffic = false;
  }

  /** Returns the delay in milliseconds after a disconnect, or 0 for an expected one such as a seek. */
  afterLoss(attachedForMs: number, redirect: Redirect | undefined, isExpected: boolean): number {
    // Keep backing off from a broker that repeatedly accepts and then closes.
    if (this.#hadTraffic || attachedForMs >= this.#lastMs) this.#backoff.reset();
    return isExpected || this.#followsImmediately(redirect) ? 0 : this.#backoff.next();
  }

  /** Returns the delay in milliseconds after a failed attempt. */
  afterFailure(isReachable: boolean, redirect: Redirect | undefined): number {
    const { maxMs, unreachableMaxMs } = this.#options;
    return this.#followsImmediately(redirect) ? 0 : this.#backoff.next(isReachable ? maxMs : unreachableMaxMs);
  }

  #followsImmediately(redirect: Redirect | undefined): boolean {
    return redirect !== undefined && (!this.#wasRedirected || this.#hadTraffic);
  }
}
