import { readFileSync, statfsSync } from "node:fs";
import { cpus, freemem, hostname, loadavg, totalmem } from "node:os";
import type { Measurement, Metric } from "@pulsewire/messages";

/** Cumulative counters. */
interface Counters {
  readonly at: number;
  /** Busy and total CPU time, summed over all cores. */
  readonly busyMs: number;
  readonly totalMs: number;
  /** CPU time used by this process, in microseconds. */
  readonly processUs: number;
  readonly network: Traffic | undefined;
}

interface Traffic {
  readonly received: number;
  readonly sent: number;
}

/** Samples system metrics. Rates cover the time since the previous sample, so wait briefly before the first. */
export class Computer {
  readonly #host: string = hostname();
  #last: Counters = readCounters();

  measure(): readonly Measurement[] {
    const before = this.#last;
    const now = readCounters();
    this.#last = now;
    const seconds = Math.max(1, now.at - before.at) / 1000;
    const disk = statfsSync(".");
    const processUs = now.processUs - before.processUs;
    const values: Partial<Record<Metric, number>> = {
      cpu: share(now.busyMs - before.busyMs, now.totalMs - before.totalMs),
      memory: 1 - share(availableMemory(), totalmem()),
      load: loadavg()[0] ?? 0,
      disk: 1 - share(disk.bavail, disk.blocks),
      "process.cpu": share(processUs / 1e6, seconds),
      "process.memory": process.memoryUsage.rss(),
    };
    if (now.network !== undefined && before.network !== undefined) {
      values["network.received"] = Math.max(0, now.network.received - before.network.received) / seconds;
      values["network.sent"] = Math.max(0, now.network.sent - before.network.sent) / seconds;
    }
    return Object.entries(values).map(([metric, value]) => ({
      host: this.#host,
      metric: metric as Metric,
      value,
      at: now.at,
    }));
  }
}

function readCounters(): Counters {
  const times = cpus().map((core) => core.times);
  const busyMs = times.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  const totalMs = times.reduce((sum, { idle }) => sum + idle, busyMs);
  const { user, system } = process.cpuUsage();
  return { at: Date.now(), busyMs, totalMs, processUs: user + system, network: parseTraffic(readProc("net/dev")) };
}

/** Returns available memory in bytes. Prefers MemAvailable because `freemem` excludes reclaimable cache. */
function availableMemory(): number {
  const available = /^MemAvailable:\s+(\d+) kB$/mu.exec(readProc("meminfo") ?? "")?.[1];
  return available === undefined ? freemem() : Number(available) * 1024;
}

/** Reads a file in `/proc`. Linux only. */
function readProc(name: string): string | undefined {
  try {
    return readFileSync(`/proc/${name}`, "utf8");
  } catch {
    return undefined;
  }
}

/** Sums `/proc/net/dev`. Each row has an interface name, 8 receive columns and 8 transmit columns, bytes first. */
export function parseTraffic(text: string | undefined): Traffic | undefined {
  if (text === undefined) return undefined;
  const interfaces = text.split("\n").filter((line) => line.includes(":") && !line.trimStart().startsWith("lo:"));
  const numbers = interfaces.map((line) => (line.split(":")[1] ?? "").trim().split(/\s+/u).map(Number));
  const sum = (column: number): number => numbers.reduce((total, row) => total + (row[column] ?? 0), 0);
  return { received: sum(0), sent: sum(8) };
}

function share(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.min(1, Math.max(0, part / whole));
}
