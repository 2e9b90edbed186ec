import type { Workload } from "./workload.ts";

/** Describes the first invariant that a workload breaks, if any. The simulation asks whenever the event loop is idle. */
export function brokenInvariantOf({ held, lanes, calls }: Workload): string | undefined {
  let count = 0;
  let withheldAcks = 0;
  for (const entry of held.entries) {
    count += entry.jobs.length;
    withheldAcks += entry.withheld?.length ?? 0;
    for (const job of entry.jobs) {
      if (job.state === "released") return "a released job is still held";
      if (job.state === "delayed" && job.retry === undefined) return "a delayed job has no retry";
      if (job.state === "delayed" && entry.isRevoked) return "a revoked job waits for a retry";
    }
  }
  for (const job of calls.flatMap(({ jobs }) => jobs)) {
    if (job.state !== "running") return `a job of a running call is ${job.state}`;
    if (job.lane !== undefined && lanes.get(job.lane)?.[0] !== job) return "a running job is not the first of its lane";
  }
  // The last jobs of a closed partition still count, but its entries are no longer listed.
  if (count > held.count) return `${count} jobs are held, but ${held.count} are counted`;
  if (held.count === 0 && held.bytes !== 0) return `no job is held, but ${held.bytes} bytes are counted`;
  return withheldAcks === held.withheldAcks ? undefined : "the withheld acknowledgements are miscounted";
}
