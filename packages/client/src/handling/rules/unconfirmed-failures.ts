import { type Clock, Deferred, type Timer } from "@pulsewire/protocol/internal";

/** How long a failed last attempt waits to see whether an outage has begun. */
const CONFIRM_MS = 3000;

/** The limit of the wait after a failed last attempt, which is extended while other calls are running or due. */
const MAX_CONFIRM_MS = 600_000;

interface FirstFailure {
  readonly attempt: number;
  readonly startedAtMs: number;
  readonly confirmed: Deferred<boolean>;
}

/**
 * Tracks the failures that may be the start of an outage. A later call's success confirms a failure: it shows that
 * there was no outage, so the failure counts as an attempt.
 */
export class UnconfirmedFailures {
  readonly #clock: Clock;
  readonly #isBusy: () => boolean;
  readonly #byId: Map<string, FirstFailure> = new Map();
  readonly #waits: Set<Deferred<boolean>> = new Set();

  constructor(clock: Clock, isBusy: () => boolean) {
    this.#clock = clock;
    this.#isBusy = isBusy;
  }

  add(id: string, attempt: number, startedAtMs: number): void {
    if (!this.#byId.has(id)) this.#byId.set(id, { attempt, startedAtMs, confirmed: new Deferred() });
  }

  /**
   * Returns a promise that resolves with true once a success confirms the message's failure, or with false after
   * {@link takeAll}. Returns undefined if the message has no unconfirmed failure.
   */
  confirmationOf(id: string): Promise<boolean> | undefined {
    return this.#byId.get(id)?.confirmed.promise;
  }

  /** Waits a limited time for a confirmation. Resolves with false if none has come. */
  waitFor(confirmation: Promise<boolean>): Promise<boolean> {
    const ended = new Deferred<boolean>();
    let timer: Timer;
    const wait = (leftMs: number): void => {
      const check = (): void => (leftMs > 0 && this.#isBusy() ? wait(leftMs - CONFIRM_MS) : ended.resolve(false));
      timer = this.#clock.setTimeout(check, CONFIRM_MS, true);
    };
    wait(MAX_CONFIRM_MS);
    this.#waits.add(ended);
    return Promise.race([confirmation, ended.promise]).finally(() => {
      this.#clock.clearTimeout(timer);
      this.#waits.delete(ended);
    });
  }

  endWaits(): void {
    for (const ended of this.#waits) ended.resolve(false);
  }

  onSuccess(startedAtMs: number): void {
    if (this.#byId.size === 0) return;
    for (const [id, failure] of this.#byId) {
      // A call that started before the failed one may have used the dependency before it went down.
      if (startedAtMs < failure.startedAtMs) continue;
      this.#byId.delete(id);
      failure.confirmed.resolve(true);
    }
  }

  /** Forgets the failures, and returns the attempt at which each message first failed. */
  takeAll(): Map<string, number> {
    const attempts = new Map([...this.#byId].map(([id, { attempt }]) => [id, attempt]));
    for (const { confirmed } of this.#byId.values()) confirmed.resolve(false);
    this.#byId.clear();
    return attempts;
  }
}
