// The rows that both sides run. Each returns its cell of the table.
import { setTimeout as sleep } from "node:timers/promises";
import { createJobs, sendSteadily } from "./jobs.ts";
import type { Server } from "./servers.ts";
import type { Job, Protections } from "./side.ts";
import { Trial } from "./trial.ts";

export async function outage(server: Server, protections: Protections): Promise<string> {
  await using trial = await Trial.open(server, { concurrency: 4, ...protections });
  await trial.startInstance();
  const failsUntil = Date.now() + 40_000;
  const jobs = createJobs(420, { sleepMs: 5, failsUntil });
  await sendSteadily(trial.queue, jobs, 1, 100);
  // A worker that never resumes has no dead letters either.
  const note = (await trial.poll(() => isSettled(trial, jobs), 200))
    ? `done ${((Date.now() - failsUntil) / 1000).toFixed(0)} s after the outage`
    : "unfinished after a minute";
  return `${new Set(await trial.queue.deadLetters()).size} (${trial.handled.size} handled, ${note})`;
}

export async function crash(server: Server, protections: Protections): Promise<string> {
  await using trial = await Trial.open(server, { concurrency: 4, ...protections });
  let instance = await trial.startInstance();
  const jobs = createJobs(200, { sleepMs: 20 }).with(50, { id: 50, sleepMs: 5, killsProcess: true });
  await trial.queue.send(jobs);
  let crashes = 0;
  const isFinished = await trial.poll(async () => {
    if (instance.hasCrashed()) {
      crashes += 1;
      instance = await trial.startInstance();
    }
    return await isSettled(trial, jobs);
  }, 100);
  return `${trial.handled.size} (${crashes} crashes${isFinished ? "" : ", unfinished after a minute"})`;
}

export async function burst(server: Server, protections: Protections): Promise<string> {
  await using trial = await Trial.open(server, { concurrency: 1, ...protections });
  await Promise.all(Array.from({ length: 4 }, () => trial.startInstance()));
  return await timeJobs(trial, createJobs(40, { sleepMs: 500 }));
}

export async function scaleUp(server: Server): Promise<string> {
  await using trial = await Trial.open(server, { concurrency: 1 }, { batchingEnabled: false });
  await trial.startInstance();
  const added = await Promise.all(Array.from({ length: 3 }, () => trial.loadInstance()));
  const quick = createJobs(3000);
  await trial.queue.send(quick);
  await trial.waitFor("the quick jobs", () => trial.quick.count === quick.length);
  const [time] = await Promise.all([
    timeJobs(trial, createJobs(80, { sleepMs: 250 })),
    ...added.map((instance) => sleep(1000).then(() => instance.start())),
  ]);
  return time;
}

async function isSettled(trial: Trial, jobs: readonly Job[]): Promise<boolean> {
  return new Set([...(await trial.queue.deadLetters()), ...trial.handled]).size === jobs.length;
}

async function timeJobs(trial: Trial, jobs: readonly Job[]): Promise<string> {
  const start = performance.now();
  await trial.queue.send(jobs);
  await trial.waitFor("the slow jobs", () => trial.handled.size === jobs.length);
  return `${((performance.now() - start) / 1000).toFixed(1)} s`;
}
