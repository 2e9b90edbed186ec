import { setTimeout } from "node:timers/promises";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { logTurn, type Turn, type WarmUp, watchCompiler } from "@pulsewire/bench-client/warm-up";
import type { Plan } from "./arguments.ts";
import { ask, type Child } from "./child.ts";
import { withLoad } from "./load.ts";
import type { Route } from "./routes.ts";
import type { Pair } from "./tables.ts";

/** One route's results for one round. */
export interface Round extends Turn {
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** Server CPU time in microseconds. */
  readonly cpuPerRequest: number;
}

/** Keeps the opening of connections out of the measurement. */
const LEAD_IN_MS = 250;

/** Runs every route once per round in alternating order, so that machine noise affects them equally. */
export async function measure(
  servers: ReadonlyMap<Route, Child>,
  plan: Plan,
  warmUp: WarmUp,
  jvmPid: number | undefined,
): Promise<ReadonlyMap<Route, readonly Round[]>> {
  const results = new Map<Route, Round[]>([...servers].map(([route]) => [route, []]));
  for (const [route, server] of servers) await warmUp.run(route, () => takeTurn(server, plan, jvmPid));
  for (let round = 1; round <= plan.rounds; round++) {
    for (const [route, server] of round % 2 === 1 ? [...servers] : [...servers].reverse()) {
      const result = await takeTurn(server, plan, jvmPid);
      logTurn(`${route}, round ${round}`, result);
      results.get(route)?.push(result);
    }
  }
  return results;
}

function takeTurn(server: Child, { connections, seconds }: Plan, jvmPid: number | undefined): Promise<Round> {
  return withLoad(server.url, connections, async (latenciesMs) => {
    await setTimeout(LEAD_IN_MS);
    const compilerShare = watchCompiler(jvmPid);
    const cpuBefore = await ask<number>(server, "CPU time");
    const [skipped, startMs] = [latenciesMs.length, performance.now()];
    await setTimeout(seconds * 1000);
    const cpuMicroseconds = (await ask<number>(server, "CPU time")) - cpuBefore;
    const elapsedMs = performance.now() - startMs;
    const sorted = Float64Array.from(latenciesMs.slice(skipped)).sort();
    const at = (share: number): number => sorted[Math.floor(sorted.length * share)] ?? Number.NaN;
    return {
      perSecond: (sorted.length / elapsedMs) * 1000,
      cpuPerRequest: cpuMicroseconds / sorted.length,
      p50Ms: at(0.5),
      p99Ms: at(0.99),
      compilerShare: compilerShare(),
    };
  });
}

/** Renders the lines of a Markdown table. Each route is followed by its baseline. */
export function render(pairs: readonly Pair[], results: ReadonlyMap<Route, readonly Round[]>): string[] {
  const of = (route: Route, figure: keyof Round): number[] => results.get(route)?.map((round) => round[figure]) ?? [];
  const row = (route: Route, baseline?: Route): string => {
    const ratio = (figure: keyof Round): string =>
      baseline === undefined ? "–" : withSpread(ratiosOf(of(route, figure), of(baseline, figure)), 2);
    const cells = [
      route,
      baseline ?? "–",
      (median(of(route, "perSecond")) / 1000).toFixed(1),
      ratio("perSecond"),
      median(of(route, "cpuPerRequest")).toFixed(0),
      ratio("cpuPerRequest"),
      median(of(route, "p50Ms")).toFixed(0),
      median(of(route, "p99Ms")).toFixed(0),
    ];
    return `| ${cells.join(" | ")} |`;
  };
  return [
    "| Route | Ratios are to | k requests/s | Ratio | CPU µs per request | Ratio | p50, ms | p99, ms |",
    `| --- | --- |${" ---: |".repeat(6)}`,
    ...pairs.flatMap(([route, baseline]) => [row(route, baseline), row(baseline)]),
  ];
}
