// One instance of a service. It loads its library at once, and starts its worker on the parent's command.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type Job, loadSide, type Settings, type Target } from "./side.ts";

export interface Usage {
  readonly cpuMs: number;
  /** After a garbage collection. */
  readonly heapBytes: number;
}

export type Report =
  | { readonly kind: "loaded" | "started" }
  | { readonly kind: "handled"; readonly id: number }
  | { readonly kind: "waited"; readonly ms: number }
  | ({ readonly kind: "usage" } & Usage)
  | { readonly kind: "quick"; readonly count: number; readonly cpuMs: number };

/** A report for each quick job would cost more than the job. */
const QUICK_JOBS_PER_REPORT = 1000;

const [target, settings] = JSON.parse(process.argv[2] ?? "") as [Target, Settings];
const seen = new Uint8Array(1_000_000);
let count = 0;

/** Resolves once the report is written, so that a crash cannot lose it. */
const report = (message: Report): Promise<unknown> => new Promise((resolve) => process.send?.(message, resolve));

function countQuickJob(id: number): void {
  if (seen[id] === 1) return;
  seen[id] = 1;
  if (++count % QUICK_JOBS_PER_REPORT !== 0) return;
  void report({ kind: "quick", count, cpuMs: cpuMs() });
}

/** The time of the garbage collections that measure the heap. */
let measuringMs = 0;

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 - measuringMs;
}

function measure(): Usage {
  const before = cpuMs();
  globalThis.gc?.();
  measuringMs += cpuMs() - before;
  return { cpuMs: before, heapBytes: process.memoryUsage().heapUsed };
}

async function handle({ id, sleepMs, waitMs = 0, failsUntil = 0, killsProcess = false, sentAt }: Job): Promise<void> {
  if (sentAt !== undefined) void report({ kind: "waited", ms: Date.now() - sentAt });
  if (waitMs > 0) await sleep(waitMs);
  if (sleepMs === undefined) return countQuickJob(id);
  await sleep(sleepMs);
  if (killsProcess) process.kill(process.pid, "SIGKILL");
  if (Date.now() < failsUntil) throw new Error("the dependency is down");
  await report({ kind: "handled", id });
}

process.on("disconnect", () => process.exit());
const side = await loadSide(target.side);
void report({ kind: "loaded" });
await once(process, "message");
const worker = await side.startWorker(target, settings, handle);
void report({ kind: "started" });
while ((await once(process, "message"))[0] === "measure") void report({ kind: "usage", ...measure() });
await worker.close();
process.exit();
