import type { Job } from "./jobs/job.ts";
import type { Workload } from "./workload.ts";

/**
 * Describes the first invariant that a scheduler's state breaks, if any. The conformance simulation calls this after
 * each of its steps.
 */
export function brokenInvariantOf(workload: Workload): string | undefined {
  const { held, lanes, calls } = workload;
  let count = 0;
  let withheldAcks = 0;
  for (const { entries } of held.partitions.values()) {
    for (const entry of entries) {
      count += entry.jobs.length;
      withheldAcks += entry.withheld?.length ?? 0;
      if (entry.blockers === 0 && entry.withheld?.length) return "an acknowledgement is withheld without a reason";
      for (const job of entry.jobs) {
        const problem = problemOf(job, workload);
        if (problem !== undefined) return problem;
      }
    }
  }
  for (const call of calls) {
    for (const job of call.jobs) {
      if (job.state !== "running") return `a job of a running call is ${job.state}`;
      if (job.lane !== undefined && lanes.get(job.lane)?.[0] !== job)
        return "a running job is not the first of its lane";
    }
  }
  // The last jobs of a closed partition still count, but its entries are no longer listed.
  if (count > held.count) return `${count} jobs are held, but ${held.count} are counted`;
  if (held.count === 0 && held.bytes !== 0) return `no job is held, but ${held.bytes} bytes are counted`;
  if (held.count === 0 && workload.pausedJobs !== 0) return `no job is held, but ${workload.pausedJobs} are paused`;
  if (lanes.queued < 0 || lanes.queued > held.count) return `${lanes.queued} of ${held.count} jobs wait in lanes`;
  return withheldAcks === held.withheldAcks ? undefined : "the withheld acknowledgements are miscounted";
}

function problemOf(job: Job, { calls }: Workload): string | undefined {
  switch (job.state) {
    case "released":
      return "a released job is still held";
    case "running":
      return calls.filter(({ jobs }) => jobs.includes(job)).length === 1
        ? undefined
        : "a running job has no call, or several";
    case "settling":
      return undefined;
    case "waiting":
    case "delayed":
      if (job.isSettled) return `a settled job is ${job.state}`;
      if (job.entry.isRevoked) return `a revoked job is ${job.state}`;
      return job.state === "delayed" && job.retry === undefined ? "a delayed job has no retry" : undefined;
  }
}
