import { existsSync, readFileSync } from "node:fs";
import type { Latencies } from "@pulsewire/cli/internal";
import { measureHeapTraffic } from "./heap-traffic.ts";
import type { Outcome } from "./job.ts";

/** The most recent latencies, in a ring of the same size as the Java program's. */
const ring = new Float64Array(1 << 21);

/** Measures `run`, which returns a message count and may record latencies. */
export async function measured(run: (latenciesMs: Latencies) => Promise<number>, brokerPid?: number): Promise<Outcome> {
  let samples = 0;
  const brokerBefore = cpuSecondsOf(brokerPid);
  const heapTraffic = measureHeapTraffic();
  const startedMs = performance.now();
  const before = process.cpuUsage();
  const messages = await run({ push: (ms) => (ring[samples++ % ring.length] = ms) });
  const { user, system } = process.cpuUsage(before);
  const seconds = (performance.now() - startedMs) / 1000;
  const brokerCpuSeconds = cpuSecondsOf(brokerPid) - brokerBefore || undefined;
  const sorted = ring.subarray(0, samples).sort();
  const at = (share: number): number => sorted[Math.floor(sorted.length * share)] ?? 0;
  return {
    messages,
    seconds,
    cpuSeconds: (user + system) / 1e6,
    brokerCpuSeconds,
    ...heapTraffic(),
    p50Ms: at(0.5),
    p99Ms: at(0.99),
    peakRssMb: peakRssMb(),
  };
}

/** Returns 0 without Linux's process files, which count in hundredths of a second. */
export function cpuSecondsOf(pid: number | undefined): number {
  const file = `/proc/${pid}/stat`;
  const [user = 0, system = 0] = existsSync(file)
    ? readFileSync(file, "utf8").split(" ").slice(13, 15).map(Number)
    : [];
  return (user + system) / 100;
}

/** Reads VmHWM, like the other clients' programs. */
export function peakRssMb(): number {
  try {
    const [, kib] = /VmHWM:\s+(\d+)/.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
    return Number(kib ?? 0) / 1024;
  } catch {
    return process.resourceUsage().maxRSS / 1024;
  }
}
