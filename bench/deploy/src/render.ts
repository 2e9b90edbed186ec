import { ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import type { Audit } from "./fleet/audit.ts";
import type { Outcome } from "./fleet/deploy.ts";
import type { Call, Phase } from "./fleet/load.ts";

const ROWS: Readonly<Record<string, readonly Call["kind"][]>> = {
  "publish through Express": ["publish"],
  "request through NestJS": ["request"],
  "reply stream through NestJS": ["stream"],
  all: ["publish", "request", "stream"],
};

/** Renders the rounds' latencies and faults as Markdown. */
export function render(rounds: readonly Outcome[]): string {
  const rows = Object.entries(ROWS).map(([name, kinds]) => {
    const during = (...phases: Phase[]): number[] =>
      rounds.map(({ calls }) => p99(calls.filter(({ kind, phase }) => kinds.includes(kind) && phases.includes(phase))));
    const steady = during("before", "after");
    const deploy = during("starting", "stopping");
    const ratios = ratiosOf(deploy, steady);
    const parts = [during("starting"), during("stopping")].map((values) => withSpread(values, 0));
    return `| ${[name, withSpread(steady, 0), withSpread(deploy, 0), withSpread(ratios, 2), ...parts].join(" | ")} |`;
  });
  return [
    "| Calls | Steady p99 ms | Deploy p99 ms | Ratio | Starting p99 ms | Stopping p99 ms |",
    "| --- | ---: | ---: | ---: | ---: | ---: |",
    ...rows,
    "",
    faults(rounds),
  ].join("\n");
}

function p99(calls: readonly Call[]): number {
  const sorted = calls.map(({ latencyMs }) => latencyMs).sort((a, b) => a - b);
  return sorted[Math.ceil(sorted.length * 0.99) - 1] ?? Number.NaN;
}

function faults(rounds: readonly Outcome[]): string {
  const calls = rounds.flatMap((round) => round.calls);
  const total = (count: (table: Audit) => number): number =>
    rounds.flatMap(({ tables }) => tables).reduce((sum, table) => sum + count(table), 0);
  return [
    `Failed calls: ${calls.filter(({ error }) => error !== undefined).length} of ${calls.length}.`,
    `Lost events: ${total(({ lost }) => lost.length)}.`,
    `Stale keys: ${total(({ stale }) => stale.length)}.`,
    `Repeated handler calls: ${total(({ repeats }) => repeats)}.`,
  ].join(" ");
}
