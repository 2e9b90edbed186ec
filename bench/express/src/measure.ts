import autocannon from "autocannon";
import type { Plan } from "./arguments.ts";
import { ask, type Child } from "./child.ts";
import type { Route } from "./routes.ts";

/** One route's results for one round. */
export interface Round {
  readonly requestsPerSecond: number;
  /** Latency percentiles in milliseconds. */
  readonly p50: number;
  readonly p99: number;
  /** Server CPU time in microseconds. */
  readonly cpuPerRequest: number;
}

const BODY = JSON.stringify({ id: "4711", customer: "c-1029", amount: 129.9, items: [{ sku: "a-1", count: 2 }] });

/** Runs every route once per round in alternating order, so that machine noise affects them equally. */
export async function measure(
  servers: ReadonlyMap<Route, Child>,
  { rounds, seconds, connections }: Plan,
): Promise<ReadonlyMap<Route, readonly Round[]>> {
  const results = new Map<Route, Round[]>([...servers].map(([route]) => [route, []]));
  const load = (url: string, duration: number): Promise<autocannon.Result> =>
    autocannon({
      url,
      duration,
      connections,
      pipelining: 4,
      method: "POST",
      headers: { "content-type": "application/json" },
      body: BODY,
    });
  for (const { url } of servers.values()) await load(url, 2);
  for (let round = 1; round <= rounds; round++) {
    console.error(`round ${round}`);
    const ordered = round % 2 === 1 ? [...servers] : [...servers].reverse();
    for (const [route, server] of ordered) {
      const before = await ask<number>(server, "CPU time");
      const { requests, latency, duration, non2xx, errors } = await load(server.url, seconds);
      const used = (await ask<number>(server, "CPU time")) - before;
      if (non2xx + errors > 0) throw new Error(`${route}: ${non2xx} non-2xx responses, ${errors} connection errors`);
      const requestsPerSecond = requests.total / duration;
      results.get(route)?.push({
        requestsPerSecond,
        p50: latency.p50,
        p99: latency.p99,
        cpuPerRequest: used / requests.total,
      });
    }
  }
  return results;
}

/**
 * Renders medians as a Markdown table. Ratios to the hand-written route, or else the last, are computed per round to
 * cancel out noise.
 */
export function render(results: ReadonlyMap<Route, readonly Round[]>): string {
  const baseline = results.get("by-hand") ?? [...results.values()].at(-1) ?? [];
  const rows = Array.from(results, ([route, rounds]) => {
    const ratio = (figure: keyof Round): number =>
      median(rounds.map((round, index) => round[figure] / (baseline[index]?.[figure] ?? Number.NaN)));
    const cells = [
      (median(rounds.map(({ requestsPerSecond }) => requestsPerSecond)) / 1000).toFixed(1),
      ratio("requestsPerSecond").toFixed(2),
      median(rounds.map(({ cpuPerRequest }) => cpuPerRequest)).toFixed(0),
      ratio("cpuPerRequest").toFixed(2),
      median(rounds.map(({ p50 }) => p50)).toFixed(0),
      median(rounds.map(({ p99 }) => p99)).toFixed(0),
    ];
    return `| ${route} | ${cells.join(" | ")} |`;
  });
  return [
    "| route | k requests/s | ratio | CPU µs per request | ratio | p50, ms | p99, ms |",
    "| --- | ---: | ---: | ---: | ---: | ---: | ---: |",
    ...rows,
  ].join("\n");
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}
