// The rows that measure what a protection costs when nothing fails.
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { createJobs, sendSteadily } from "./jobs.ts";
import type { Server } from "./servers.ts";
import type { Protections } from "./side.ts";
import { Trial } from "./trial.ts";

/** Returns the seconds from starting a worker until it has handled the backlog. */
export async function drainBacklog(trial: Trial): Promise<number> {
  await (await trial.startInstance()).close();
  const jobs = createJobs(200_000);
  await trial.queue.send(jobs);
  const instance = await trial.loadInstance();
  const start = performance.now();
  await instance.start();
  await trial.waitFor("the backlog to drain", () => trial.quick.count === jobs.length);
  return (performance.now() - start) / 1000;
}

/** Returns the worker's CPU microseconds per message. */
export async function steadyCpu(trial: Trial): Promise<number> {
  await trial.startInstance();
  const jobs = createJobs(80_000);
  const cpuMsAt = async (count: number): Promise<number> => {
    await sendSteadily(trial.queue, jobs.slice(trial.quick.count, count), 1000, 50);
    await trial.waitFor("the quick jobs", () => trial.quick.count === count);
    return trial.quick.cpuMs;
  };
  const measured = jobs.length / 2;
  const warmUpMs = await cpuMsAt(jobs.length - measured);
  return (((await cpuMsAt(jobs.length)) - warmUpMs) * 1000) / measured;
}

/** Turns a measurement into a row: its ratio with the protections to without. */
export function asRatio(measure: (trial: Trial) => Promise<number>, unit: string) {
  return async (server: Server, protections: Protections, rounds: number): Promise<string> => {
    const run = async (options: Protections): Promise<number> => {
      await using trial = await Trial.open(server, { concurrency: 4, ...options });
      return await measure(trial);
    };
    // Warms up the broker.
    await run({});
    const [on, off]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round++) {
      for (const values of round % 2 === 0 ? [on, off] : [off, on])
        values.push(await run(values === on ? protections : {}));
    }
    return `${withSpread(ratiosOf(on, off), 2)}; ${median(off).toFixed(2)} ${unit} without`;
  };
}
