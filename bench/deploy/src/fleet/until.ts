import { setTimeout as sleep } from "node:timers/promises";

const TIMEOUT_MS = 60_000;

/** Polls a condition, and rejects after a minute. */
export async function until(what: string, isMet: () => boolean | Promise<boolean>, intervalMs = 20): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!(await isMet())) {
    if (performance.now() > deadline) throw new Error(`timed out after ${TIMEOUT_MS} ms waiting for ${what}`);
    await sleep(intervalMs);
  }
}
