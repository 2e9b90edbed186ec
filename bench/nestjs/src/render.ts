import type { Case, Outcome } from "./measure.ts";
import { NAMES, type Transport } from "./transports.ts";

/** Renders a case's medians as a Markdown table. */
export function render(what: Case, outcomes: ReadonlyMap<Transport, readonly Outcome[]>): string {
  const rows = Array.from(outcomes, ([transport, rounds]) => {
    const of = (figure: (outcome: Outcome) => number): number => median(rounds.map(figure));
    const perSecond = of((outcome) => outcome.perSecond).toFixed(0);
    const [p50, p99] = [of(({ p50Ms }) => p50Ms), of(({ p99Ms }) => p99Ms)].map((ms) => ms.toFixed(2));
    return `| ${NAMES[transport]} | ${perSecond} | ${p50} | ${p99} |`;
  });
  return [
    `### ${what}`,
    "",
    "| transport | calls/s | p50 ms | p99 ms |",
    "| --- | ---: | ---: | ---: |",
    ...rows,
    "",
  ].join("\n");
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}
