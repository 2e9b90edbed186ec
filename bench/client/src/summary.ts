import type { Case } from "./cases.ts";
import type { Outcome } from "./job.ts";
import { median, withSpread } from "./results.ts";
import { type Outcomes, rateOf } from "./rounds.ts";

const PEERS = ["go", "java"];

const row = (...cells: readonly string[]): string => `| ${cells.join(" | ")} |`;

/** Renders Pulsewire's ratios, then every client's figures, as Markdown. */
export function renderTables(results: ReadonlyMap<Case, Outcomes>): string {
  const ratios = [
    "| Case | To the better of Go and Java | To the bare loop | Bare loop to the better of Go and Java |",
    "| --- | ---: | ---: | ---: |",
  ];
  const figures = [
    "| Case | Client | k msg/s | CPU s / million | p50 ms | p99 ms | Peak RSS MB |",
    "| --- | --- | ---: | ---: | ---: | ---: | ---: |",
  ];
  for (const [{ name }, outcomes] of results) {
    ratios.push(
      row(
        name,
        ratio("pulsewire", PEERS, outcomes),
        ratio("pulsewire", ["bare"], outcomes),
        ratio("bare", PEERS, outcomes),
      ),
    );
    for (const [client, rounds] of outcomes) {
      figures.push(row(client === "pulsewire" ? name : "", client, ...cellsOf(rounds)));
    }
  }
  return [...ratios, "", ...figures].join("\n");
}

/** Compares round by round with the client that has the highest median rate. */
function ratio(of: string, clients: readonly string[], outcomes: Outcomes): string {
  const ratesOf = (client: string): number[] => outcomes.get(client)?.map(rateOf) ?? [];
  const [best = []] = clients.map(ratesOf).toSorted((a, b) => median(b) - median(a));
  const ours = ratesOf(of);
  const ratios = best.map((rate, round) => (ours[round] ?? 0) / rate);
  return ratios.length === 0 || ours.length === 0 ? "–" : withSpread(ratios, 2);
}

function cellsOf(rounds: readonly Outcome[]): string[] {
  const cell = (figure: (outcome: Outcome) => number, digits: number): string => {
    const value = median(rounds.map(figure));
    return value === 0 ? "–" : value.toFixed(digits);
  };
  const thousandsPerSecond = rounds.map((outcome) => rateOf(outcome) / 1000);
  return [
    withSpread(thousandsPerSecond, 0),
    cell(({ messages, cpuSeconds }) => (cpuSeconds / messages) * 1e6, 2),
    cell(({ p50Ms }) => p50Ms, 2),
    cell(({ p99Ms }) => p99Ms, 2),
    cell(({ peakRssMb }) => peakRssMb, 0),
  ];
}
