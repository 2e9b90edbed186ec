import { type Clock, Deferred } from "@pulsewire/protocol/internal";
import type { Job, Jobs } from "./job.ts";
import type { Lanes } from "./lanes.ts";

/** A call only starts if the time left is this many times the slowest one, so that the timeout interrupts none. */
const MARGIN = 1.25;

/** Says what a closing scheduler still runs: the rest of its started entries, which the broker may redeliver whole. */
export class Drain {
  readonly ended: Deferred<void> = new Deferred();
  /** Calls that are ready but not needed. A later message of their key can change that. */
  readonly parked: Jobs[] = [];
  readonly #clock: Clock;
  readonly #lanes: Lanes;
  readonly #maxAttempts: number;
  #deadlineMs = Number.POSITIVE_INFINITY;
  #slowestMs = 0;

  constructor(clock: Clock, lanes: Lanes, maxAttempts: number) {
    this.#clock = clock;
    this.#lanes = lanes;
    this.#maxAttempts = maxAttempts;
  }

  /** Can only shorten the time. */
  limitTo(timeoutMs: number): void {
    this.#deadlineMs = Math.min(this.#deadlineMs, this.#clock.monotonicNow() + timeoutMs);
  }

  onCallEnded(startedAtMs: number): void {
    this.#slowestMs = Math.max(this.#slowestMs, this.#clock.monotonicNow() - startedAtMs);
  }

  hasTime(dueAtMs: number = Number.NEGATIVE_INFINITY): boolean {
    return Math.max(dueAtMs, this.#clock.monotonicNow()) + MARGIN * this.#slowestMs < this.#deadlineMs;
  }

  readonly needs = (job: Job): boolean => {
    if (!this.hasTime(job.dueAtMs)) return false;
    const lane = this.#lanes.get(job.lane);
    const jobs = lane?.[0] === job ? lane : [job];
    if (job.dueAtMs === undefined) return jobs.some(({ entry }) => entry.isStarted);
    // The shutdown itself may be why the handler fails, so the last attempt is left to the next instance.
    return job.attempt < this.#maxAttempts && jobs.some(({ entry }) => entry.hasProgress);
  };
}
