// Measures how much CPU time an application saves with `z.compile()`, or with another version of Node.
import { execFileSync } from "node:child_process";
import { parseArgs } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { startBroker } from "./broker.ts";
import { CONSUME_VALIDATED, PRODUCE_JSON, PRODUCE_VALIDATED } from "./cases.ts";
import { type Peer, peerOn } from "./peers.ts";
import { median, publishResults, ratiosOf, withSpread } from "./results.ts";
import { measureCase } from "./rounds.ts";

const { values: flags } = parseArgs({ options: { write: { type: "boolean" } } });
// Not a flag, because the README repeats the flags.
const otherNode = process.env["OTHER_NODE"];
const plain = peerOn("plain", process.execPath);
const compiled = peerOn("compiled", process.execPath);
const others: Peer[] = [{ ...compiled, run: (job) => compiled.run({ ...job, compilesValidator: true }) }];
const headings = ["With `z.compile()`"];
if (otherNode !== undefined) {
  const version = execFileSync(otherNode, ["--print", "process.versions.node"], { encoding: "utf8" }).trim();
  others.push(peerOn("other-node", otherNode));
  headings.push(`On Node ${version}`);
}

const broker = await startBroker();
try {
  await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  const target = { serviceUrl: broker.serviceUrl, admin };
  const rows = [
    `| Case | CPU µs / message | ${headings.join(" | ")} |`,
    `| --- | ---: |${" ---: |".repeat(others.length)}`,
  ];
  for (const each of [PRODUCE_JSON, PRODUCE_VALIDATED, CONSUME_VALIDATED]) {
    const { outcomes } = await measureCase(each, [plain, ...others], target, { rounds: 7, seconds: 2 });
    const cpuOf = ({ name }: Peer): number[] =>
      outcomes.get(name)?.map(({ cpuSeconds, messages }) => (cpuSeconds / messages) * 1e6) ?? [];
    const ratios = others.map((peer) => withSpread(ratiosOf(cpuOf(peer), cpuOf(plain)), 2));
    rows.push(`| ${[each.name, median(cpuOf(plain)).toFixed(1), ...ratios].join(" | ")} |`);
  }
  await publishResults(new URL("../README.md", import.meta.url), "gains", rows.join("\n"), flags.write);
} finally {
  await broker.close();
}
