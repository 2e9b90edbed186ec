import { BusyMap } from "../../util/busy-map.ts";
import { type Job, remove } from "./job.ts";

/** Keeps a queue of jobs, called a lane, for each key or partition. Only the first job of a lane may run. */
export class Lanes {
  /** The number of jobs that wait for their turn. */
  queued = 0;
  readonly #lanes: BusyMap<unknown, Job[]> = new BusyMap();

  get(lane: unknown): readonly Job[] | undefined {
    return this.#lanes.get(lane);
  }

  /** Adds a job to its lane, and returns whether it may run. A job that is already first stays first. */
  join(job: Job): boolean {
    if (job.lane === undefined) return true;
    const jobs = this.#lanes.get(job.lane);
    if (jobs === undefined) this.#lanes.set(job.lane, [job]);
    if (jobs === undefined || jobs[0] === job) return true;
    jobs.push(job);
    this.queued += 1;
    return false;
  }

  /** Removes a job from its lane. Returns the job that becomes first as a result, if any. */
  leave(job: Job): Job | undefined {
    const jobs = job.lane === undefined ? undefined : this.#lanes.get(job.lane);
    if (jobs === undefined) return undefined;
    const index = remove(jobs, job);
    if (jobs.length === 0) this.#lanes.delete(job.lane);
    else if (index >= 0) this.queued -= 1;
    return index === 0 ? jobs[0] : undefined;
  }
}
