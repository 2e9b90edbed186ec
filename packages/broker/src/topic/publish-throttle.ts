import type { Policies } from "../catalog/policies.ts";
import type { Clock, Timer } from "../util/clock.ts";

type PublishRate = NonNullable<Policies["publishMaxMessageRate"]>;

/**
 * Limits a topic's publish rate with two one-second token buckets, for messages and bytes. A publish can overdraw a
 * bucket and delay the next one, so messages larger than the bucket still get through.
 */
export class PublishThrottle {
  readonly #clock: () => Clock;
  #rate: PublishRate | undefined;
  #messages = 0;
  #bytes = 0;
  #refilledAtMs = 0;
  #timer: Timer | undefined;
  /** Number of times that publishing was throttled. */
  throttleCount = 0;

  constructor(clock: () => Clock) {
    this.#clock = clock;
  }

  get isLimited(): boolean {
    return this.#rate !== undefined;
  }

  setRate(rate: PublishRate | undefined): void {
    const isLimit = rate !== undefined && (rate.publishThrottlingRateInMsg > 0 || rate.publishThrottlingRateInByte > 0);
    this.#rate = isLimit ? rate : undefined;
    this.#messages = Math.max(rate?.publishThrottlingRateInMsg ?? 0, 0);
    this.#bytes = Math.max(rate?.publishThrottlingRateInByte ?? 0, 0);
    this.#refilledAtMs = this.#clock().now();
  }

  /** Consumes tokens for a publish. Returns false if it must wait for {@link whenReady}. */
  take(messages: number, bytes: number): boolean {
    const rate = this.#rate;
    if (rate === undefined) return true;
    this.#refill(rate);
    if (this.#waitMs(rate) > 0) return false;
    this.#messages -= messages;
    this.#bytes -= bytes;
    return true;
  }

  /** Calls back once tokens are available. Ignored if a callback is already pending. */
  whenReady(callback: () => void): void {
    if (this.#timer !== undefined) return;
    this.throttleCount++;
    const waitMs = this.#rate === undefined ? 0 : this.#waitMs(this.#rate);
    this.#timer = this.#clock().setTimeout(
      () => {
        this.#timer = undefined;
        callback();
      },
      Math.max(Math.ceil(waitMs), 1),
    );
  }

  close(): void {
    if (this.#timer !== undefined) this.#clock().clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #refill({ publishThrottlingRateInMsg, publishThrottlingRateInByte }: PublishRate): void {
    const now = this.#clock().now();
    const seconds = Math.max(now - this.#refilledAtMs, 0) / 1000;
    this.#refilledAtMs = now;
    this.#messages = Math.min(this.#messages + seconds * publishThrottlingRateInMsg, publishThrottlingRateInMsg);
    this.#bytes = Math.min(this.#bytes + seconds * publishThrottlingRateInByte, publishThrottlingRateInByte);
  }

  /** Returns the time until every limited bucket has tokens. */
  #waitMs({ publishThrottlingRateInMsg, publishThrottlingRateInByte }: PublishRate): number {
    return Math.max(
      waitFor(this.#messages, publishThrottlingRateInMsg),
      waitFor(this.#bytes, publishThrottlingRateInByte),
    );
  }
}

function waitFor(tokens: number, rate: number): number {
  // A non-positive rate is unlimited. Wait slightly past zero so that rounding cannot cause an endless wait.
  return rate <= 0 || tokens > 1e-6 ? 0 : ((1e-3 - tokens) / rate) * 1000;
}
