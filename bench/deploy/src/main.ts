import { parseArgs } from "node:util";
import { parsePositive } from "@pulsewire/bench-client/argument-values";
import { publishResults } from "@pulsewire/bench-client/results";
import { deploy, type Outcome } from "./fleet/deploy.ts";
import { failuresOf, summarize } from "./fleet/summary.ts";
import { render } from "./render.ts";

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    seconds: { type: "string", default: "30" },
    partitions: { type: "string" },
    write: { type: "boolean", default: false },
  },
});
const rounds = parsePositive("rounds", values.rounds);
const steadyMs = parsePositive("seconds", values.seconds) * 1000;
const partitions = values.partitions === undefined ? 0 : parsePositive("partitions", values.partitions);

const outcomes: Outcome[] = [];
for (let round = 1; round <= rounds; round++) {
  const outcome = await deploy({ signal: "SIGTERM", partitions, warmUpMs: 2 * steadyMs, steadyMs, log: console.error });
  console.error([`round ${round}`, summarize(outcome), ...failuresOf(outcome.calls)].join("\n"));
  outcomes.push(outcome);
}
await publishResults(new URL("../README.md", import.meta.url), "deploy", render(outcomes), values.write);
