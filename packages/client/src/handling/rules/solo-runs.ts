import { type Clock, Deferred, waitFor } from "@pulsewire/protocol/internal";
import type { Job } from "../jobs/job.ts";
import type { Commands, Rule } from "../rule.ts";

/** A timeout cannot stop a handler, so it is assumed to run this much longer. */
export const OVERRUN_MS = 20_000;

/** How long a solo run holds up ordinary calls at most. The run may hang, or wait for another handler. */
const HOLDS_CALLS_MS = 20_000;

/** How long a solo run holds up the next solo run at most. */
const HOLDS_SOLO_RUNS_MS = 900_000;

const byClient: WeakMap<object, SoloRuns> = new WeakMap();

/** Lets a job run while no other handler of its client does, so that a crash can be blamed on its message. */
export class SoloRuns {
  readonly #clock: Clock;
  readonly #waiting: Set<() => void> = new Set();
  #last: Promise<void> = Promise.resolve();
  #job: Job | undefined;
  #calls = 0;
  #idle: Deferred<void> | undefined;
  #overrunEndMs = Number.NEGATIVE_INFINITY;

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  static of(client: object, clock: Clock): SoloRuns {
    const runs = byClient.get(client) ?? new SoloRuns(clock);
    byClient.set(client, runs);
    return runs;
  }

  /** Returns the rule that counts one scheduler's calls, and holds them up during a solo run. */
  ruleFor({ advance }: Commands): Rule {
    return {
      mayStart: (jobs) => {
        if (this.#job === undefined || this.#job === jobs[0]) return true;
        this.#waiting.add(advance);
        return false;
      },
      onCallStarted: () => {
        this.#calls += 1;
      },
      onCallEnded: ({ running }) => {
        if (running.hasTimedOut) this.#overrunEndMs = this.#clock.monotonicNow() + OVERRUN_MS;
        if (--this.#calls === 0) this.#idle?.resolve();
      },
    };
  }

  /** @param ended resolves once the job has run or is dropped */
  request(job: Job, start: () => void, ended: Promise<void>): void {
    const wait = (timeoutMs: number, ...others: Promise<void>[]): Promise<void> =>
      waitFor(Promise.race([ended, ...others]), { clock: this.#clock, timeoutMs, onTimeout: Error }).catch(() => {});
    this.#last = this.#last.then(async () => {
      this.#job = job;
      this.#idle = new Deferred();
      if (this.#calls > 0) await wait(HOLDS_CALLS_MS, this.#idle.promise);
      const overrunMs = Math.ceil(this.#overrunEndMs - this.#clock.monotonicNow());
      if (overrunMs > 0) await wait(overrunMs);
      start();
      await wait(HOLDS_CALLS_MS);
      this.#job = this.#idle = undefined;
      // Ordinary calls resume after a timer, so that the next solo run does not have to wait for them.
      this.#clock.setTimeout(() => this.#wake(), 0);
      await wait(HOLDS_SOLO_RUNS_MS);
    });
  }

  #wake(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const onAllowed of waiting) onAllowed();
  }
}
