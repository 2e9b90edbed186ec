// Awaiting a settled promise does not let the event loop run. A loop that always finds a queued message, or always gets
// an error, would therefore hold up acknowledgements, pings and `close()`. This file decides when such a loop yields.
import type { Clock, Timer } from "./clock.ts";
import { Deferred } from "./deferred.ts";
import { afterTurn } from "./timers.ts";

const TIME_SLICE_MS = 20;

/** Limits how long one receiver delivers queued messages before the event loop runs. */
export class TimeSlice {
  readonly #clock: Clock;
  readonly #onEnded: (() => void) | undefined;
  /** Fires only once the event loop has run, so it ends the slice. */
  #timer: Timer | undefined;
  #endMs = 0;
  #ended: Deferred<void> | undefined;

  /** @param onEnded called once the event loop has run */
  constructor(clock: Clock, onEnded?: () => void) {
    this.#clock = clock;
    this.#onEnded = onEnded;
  }

  /** Call for each delivery from a queue. Starts a slice unless one is running. */
  start(): void {
    if (this.#timer !== undefined) return;
    this.#endMs = this.#clock.monotonicNow() + TIME_SLICE_MS;
    // The timer is due before the time is up, so that yielding never idles.
    this.#timer = this.#clock.setTimeout(this.#end, TIME_SLICE_MS / 2, true);
  }

  /**
   * Call when a message ends a wait. A receiver that keeps up with its socket gets the full time again, because a yield
   * would only fill its queue. Node limits the reads of one turn.
   */
  readonly renew = (): void => {
    const nowMs = this.#clock.monotonicNow();
    if (!this.mustYield(nowMs)) this.#endMs = nowMs + TIME_SLICE_MS;
    this.start();
  };

  /** Whether the next delivery must wait for the event loop. @param nowMs saves reading the clock again */
  mustYield(nowMs?: number): boolean {
    return this.#timer !== undefined && (nowMs ?? this.#clock.monotonicNow()) > this.#endMs;
  }

  /** Runs `action` once the slice has ended, in call order. Call only if {@link mustYield}. */
  afterYield<T>(action: () => T | Promise<T>): Promise<T> {
    this.#ended ??= new Deferred();
    const result = this.#ended.promise.then(action);
    // A close may reject a receive before its caller awaits it.
    result.catch(() => {});
    return result;
  }

  /** Ends the slice now, without calling `onEnded`. */
  stop(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#ended?.resolve();
    this.#timer = this.#ended = undefined;
  }

  readonly #end = (): void => {
    this.stop();
    this.#onEnded?.();
  };
}

/** Rejects in a later turn of the event loop, because the caller may catch the error and call again. */
export function rejectedLater(error: unknown): Promise<never> {
  const refusal = new Deferred<never>().ignoreRejection();
  afterTurn(() => refusal.reject(error));
  return refusal.promise;
}
