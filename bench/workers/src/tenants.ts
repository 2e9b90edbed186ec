// One service with many tenants and two instances. Its steps run in order, on one queue.
import { setTimeout as sleep } from "node:timers/promises";
import { median } from "@pulsewire/bench-client/results";
import type { Server } from "./servers.ts";
import type { Job } from "./side.ts";
import { type Instance, Trial } from "./trial.ts";

const IMPORTED_JOBS = 20_000;
const JOB_MS = 20;
const QUIET_JOBS = 50;
const QUIET_INTERVAL_MS = 200;

interface Waits {
  readonly medianMs: number;
  readonly worstMs: number;
}

export interface TenantFigures {
  readonly startMs: number;
  /** These two are of the instance with the higher figure. */
  readonly idleCpuMs: number;
  readonly heapBytes: number;
  readonly newTenant: Waits;
  readonly besideImports: Waits;
  readonly importsMs: number;
  readonly besideSlow: Waits;
}

export async function measureTenants(server: Server, tenants: number): Promise<TenantFigures> {
  await using trial = await Trial.open(server, { concurrency: 16 }, { hasTenants: true });
  let sent = 0;
  const send = (count: number, fieldsOf: (index: number) => Omit<Job, "id">): Promise<unknown> =>
    trial.queue.send(Array.from({ length: count }, (_, index) => ({ id: sent++, ...fieldsOf(index) })));
  const untilHandled = (): Promise<void> => trial.waitFor("the jobs", () => trial.handled.size === sent);
  /** Sends single jobs steadily, and resolves once every job so far is handled. */
  const timeWaits = async (tenantOf: (index: number) => string): Promise<Waits> => {
    const sends: Promise<unknown>[] = [];
    for (let index = 0; index < QUIET_JOBS; index++) {
      sends.push(send(1, () => ({ tenant: tenantOf(index), sleepMs: JOB_MS, sentAt: Date.now() })));
      await sleep(QUIET_INTERVAL_MS);
    }
    await Promise.all(sends);
    await untilHandled();
    const waits = trial.waitsMs.splice(0);
    return { medianMs: median(waits), worstMs: Math.max(...waits) };
  };
  const quietTenant = (index: number): string => `tenant-${3 + ((index * 37) % (tenants - 3))}`;

  // A broker that creates a thousand topics at once would outlast the send timeout.
  for (let from = 0; from < tenants; from += 100) {
    await send(Math.min(100, tenants - from), (index) => ({ tenant: `tenant-${from + index}`, sleepMs: 0 }));
  }
  const instances = await Promise.all([trial.loadInstance(), trial.loadInstance()]);
  const startMs = await timed(() => Promise.all(instances.map((instance) => instance.start())).then(untilHandled));
  const idleCpuMs = await measureIdleMinute(instances);

  const importsAt = performance.now();
  await Promise.all([0, 1].map((own) => send(IMPORTED_JOBS, () => ({ tenant: `tenant-${own}`, sleepMs: JOB_MS }))));
  const [besideImports, busy] = await Promise.all([
    timeWaits(quietTenant),
    sleep(12_000).then(() => heapOf(instances)),
  ]);
  const importsMs = performance.now() - importsAt;
  await send(128, () => ({ tenant: "tenant-2", sleepMs: 5000 }));
  const besideSlow = await timeWaits(quietTenant);
  const heapBytes = Math.max(busy, await heapOf(instances));
  const newTenant = await timeWaits((index) => `new-${index}`);
  return { startMs, idleCpuMs, heapBytes, newTenant, besideImports, importsMs, besideSlow };
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

async function heapOf(instances: readonly Instance[]): Promise<number> {
  return Math.max(
    ...(await Promise.all(instances.map((instance) => instance.measure()))).map(({ heapBytes }) => heapBytes),
  );
}

async function measureIdleMinute(instances: readonly Instance[]): Promise<number> {
  // One instance may have handled every job before the other has subscribed to all topics.
  await sleep(10_000);
  const spent = instances.map(async (instance) => {
    const before = await instance.measure();
    await sleep(60_000);
    return (await instance.measure()).cpuMs - before.cpuMs;
  });
  return Math.max(...(await Promise.all(spent)));
}
