import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { EmbeddedBroker } from "@pulsewire/broker";
import { parseList, parsePositive } from "../argument-values.ts";
import { median, publishResults, ratiosOf, withSpread } from "../results.ts";
import { runCommand } from "../run-command.ts";
import type { Cost } from "./step.ts";
import { SCENARIOS, TABLES } from "./tables.ts";

const program = fileURLToPath(new URL("step.ts", import.meta.url));
const retentionPolicies = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };

async function measure(name: string, size: number): Promise<Cost> {
  await using broker = await EmbeddedBroker.start({
    maxMemoryBytes: 4 * 1024 ** 3,
    config: { defaultPolicies: { retentionPolicies } },
  });
  const runStep = (step: string): Promise<string> => {
    const args = [
      "--import",
      "tsx",
      program,
      name,
      step,
      String(size),
      "growth",
      broker.serviceUrl,
      broker.webServiceUrl,
    ];
    return runCommand(process.execPath, args, { timeoutMs: 300_000 });
  };
  if (SCENARIOS[name]?.prepare !== undefined) await runStep("prepare");
  return JSON.parse(await runStep("run")) as Cost;
}

const { values } = parseArgs({
  options: {
    table: { type: "string", default: "growth" },
    rounds: { type: "string", default: "3" },
    cases: { type: "string" },
    write: { type: "boolean" },
  },
});
const rounds = parsePositive("rounds", values.rounds);
const table = TABLES[values.table];
if (table === undefined) throw new Error(`--table must be one of ${Object.keys(TABLES).join(", ")}`);
if (values.write && values.table === "queues") throw new Error("the README has no table of queues; omit --write");
const lines = [
  "| Workload | Size | Seconds | CPU seconds | Added RSS MB | Longest block ms |",
  "| --- | ---: | ---: | ---: | ---: | ---: |",
];
for (const name of parseList(values.cases, Object.keys(table), "case")) {
  const runs = (SCENARIOS[name]?.sizes ?? []).map((size) => ({ size, costs: [] as Cost[] }));
  for (let round = 0; round < rounds; round++) {
    for (const { size, costs } of runs) costs.push(await measure(name, size));
  }
  let smaller: readonly Cost[] | undefined;
  for (const { size, costs } of runs) {
    const of = (figure: keyof Cost, all: readonly Cost[]): number[] => all.map((cost) => cost[figure]);
    const growth = (figure: keyof Cost, base: readonly Cost[]): string =>
      withSpread(ratiosOf(of(figure, costs), of(figure, base)), 1);
    const cell = (figure: keyof Cost, digits: number, base?: readonly Cost[]): string =>
      median(of(figure, costs)).toFixed(digits) + (base === undefined ? "" : `, ×${growth(figure, base)}`);
    const cells = [cell("seconds", 2, smaller), cell("cpuSeconds", 2, smaller), cell("addedMb", 0, smaller)];
    const row = `| ${[name, size.toLocaleString("en"), ...cells, cell("longestBlockMs", 0)].join(" | ")} |`;
    console.error(row);
    if (smaller) lines.push(row);
    smaller = costs;
  }
}
await publishResults(new URL("../../README.md", import.meta.url), values.table, lines.join("\n"), values.write);
