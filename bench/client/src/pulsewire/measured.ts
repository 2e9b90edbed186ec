import { readFileSync } from "node:fs";
import type { Outcome } from "../job.ts";

/** Measures `run`, which returns a message count and may record latencies. */
export async function measured(run: (latenciesMs: number[]) => Promise<number>): Promise<Outcome> {
  const latencies: number[] = [];
  const startedMs = performance.now();
  const before = process.cpuUsage();
  const messages = await run(latencies);
  const { user, system } = process.cpuUsage(before);
  const seconds = (performance.now() - startedMs) / 1000;
  const sorted = Float64Array.from(latencies).sort();
  const at = (share: number): number => sorted[Math.floor(sorted.length * share)] ?? 0;
  return {
    messages,
    seconds,
    cpuSeconds: (user + system) / 1e6,
    p50Ms: at(0.5),
    p99Ms: at(0.99),
    peakRssMb: peakRssMb(),
  };
}

/** Reads VmHWM, like the other clients' programs. */
function peakRssMb(): number {
  try {
    const [, kib] = /VmHWM:\s+(\d+)/.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
    return Number(kib ?? 0) / 1024;
  } catch {
    return process.resourceUsage().maxRSS / 1024;
  }
}
