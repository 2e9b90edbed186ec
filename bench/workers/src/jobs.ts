import { setTimeout as sleep } from "node:timers/promises";
import type { Job, JobQueue } from "./side.ts";

export function createJobs(length: number, fields: Omit<Job, "id"> = {}): Job[] {
  return Array.from({ length }, (_, id) => ({ id, ...fields }));
}

/** Sends `size` jobs per interval. A slow send does not shift the schedule of the later ones. */
export async function sendSteadily(
  queue: JobQueue,
  jobs: readonly Job[],
  size: number,
  intervalMs: number,
): Promise<void> {
  const start = performance.now();
  for (let sent = 0; sent < jobs.length; sent += size) {
    await sleep(Math.max(0, start + (sent / size) * intervalMs - performance.now()));
    await queue.send(jobs.slice(sent, sent + size));
  }
}
