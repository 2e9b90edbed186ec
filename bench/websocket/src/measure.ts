import { setTimeout } from "node:timers/promises";
import type { Plan } from "./arguments.ts";
import { fill, type Load, startLoad } from "./load.ts";
import { processSeconds } from "./process-time.ts";
import type { Service } from "./services.ts";

/** One service's medians across rounds. */
export interface Result {
  readonly service: string;
  readonly messagesPerSecond: number;
  /** Throughput relative to the first service in the same round. */
  readonly ratio: number;
  /** CPU seconds per million messages, summed over the service's processes. */
  readonly secondsPerMillion: number;
}

const WARM_UP_MS = 1500;
/** More than any service can deliver in one round. */
const STORED = 600_000;

/** Runs every service once per round, so that machine noise affects them equally. */
export async function measure(load: Load, services: readonly Service[], plan: Plan): Promise<readonly Result[]> {
  const rounds = new Map<string, Omit<Result, "service" | "ratio">[]>(services.map(({ name }) => [name, []]));
  const topic = `bench-websocket-${load}-${Date.now()}`;
  if (load === "consume") {
    // The gateway shares the Apache Pulsar broker, so preload it only once.
    const brokers = new Map(services.map((service) => [service.serviceUrl, service]));
    for (const service of brokers.values()) await fill(service, topic, STORED);
  }
  for (let round = 1; round <= plan.rounds; round++) {
    for (const [index, service] of services.entries()) {
      const session = await startLoad(load, service, topic, `s-${round}-${index}`);
      await setTimeout(WARM_UP_MS);
      const [count, cpu, start] = [session.count(), processSeconds(service.pids), performance.now()];
      await setTimeout(plan.seconds * 1000);
      const messages = session.count() - count;
      const seconds = (performance.now() - start) / 1000;
      const used = processSeconds(service.pids) - cpu;
      await session.close();
      rounds
        .get(service.name)
        ?.push({ messagesPerSecond: messages / seconds, secondsPerMillion: (used / messages) * 1e6 });
      console.error(`${load}, round ${round}, ${service.name}: ${(messages / seconds / 1000).toFixed(1)} k msg/s`);
    }
  }
  const [first = []] = rounds.values();
  return Array.from(rounds, ([service, results]) => ({
    service,
    ratio: median(
      results.map(({ messagesPerSecond }, round) => messagesPerSecond / (first[round]?.messagesPerSecond ?? 1)),
    ),
    messagesPerSecond: median(results.map(({ messagesPerSecond }) => messagesPerSecond)),
    secondsPerMillion: median(results.map(({ secondsPerMillion }) => secondsPerMillion)),
  }));
}

/** Renders a workload as a Markdown table, with ratios to the first service. */
export function render(load: Load, results: readonly Result[]): string {
  const rows = results.map(({ service, messagesPerSecond, ratio, secondsPerMillion }) => {
    return `| ${service} | ${(messagesPerSecond / 1000).toFixed(1)} | ${ratio.toFixed(2)} | ${secondsPerMillion.toFixed(0)} |`;
  });
  const head = ["| service | k msg/s | ratio | CPU seconds per million |", "| --- | ---: | ---: | ---: |"];
  return [`### ${load}`, "", ...head, ...rows, ""].join("\n");
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}
