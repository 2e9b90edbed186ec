// Compares the cost of an event handler with a worker's, and with that of Nest's own share.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import nodeModule from "node:module";
import { join } from "node:path";
import { parseArgs, promisify } from "node:util";
import { median, publishResults, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import type { HandlerCost, Step } from "./step.ts";

interface Side {
  readonly name: string;
  readonly kind: Step["kind"];
  /** Where the packages are imported from. */
  readonly folder: string;
  readonly costs: HandlerCost[];
}

const { values: flags } = parseArgs({
  options: { rounds: { type: "string", default: "7" }, baseline: { type: "string" }, write: { type: "boolean" } },
});
const MESSAGES = 600_000;
const LIST_SIZE = 500;
const topic = "orders";
// Needs Node 22.18, and the types are those of Node 20.
const { stripTypeScriptTypes } = nodeModule as unknown as { stripTypeScriptTypes: (code: string) => string };
const program = stripTypeScriptTypes(await readFile(new URL("step.ts", import.meta.url), "utf8"));

async function fill(serviceUrl: string): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({
    topic,
    schema: Schema.json(),
    batchingType: "MixedKeys",
    initialSubscriptionName: "backlog",
  });
  const messageOf = (id: number) => {
    const items = Array.from({ length: 4 }, (_, line) => ({ sku: `sku-${(id + line) % 5000}`, cents: id % 9999 }));
    const properties = { source: "checkout", traceId: id.toString(16).padStart(32, "0") };
    return { key: `key-${id % LIST_SIZE}`, properties, value: { id, customer: `customer-${id % 1000}`, items } };
  };
  for (let first = 0; first < MESSAGES; first += LIST_SIZE) {
    await producer.sendMany(Array.from({ length: LIST_SIZE }, (_, offset) => messageOf(first + offset)));
  }
}

function sideOf(name: string, kind: Step["kind"], folder: string = import.meta.dirname): Side {
  return { name, kind, folder, costs: [] };
}

const wrapper = sideOf("a worker that calls Nest's wrapper", "wrapper");
const sides = [sideOf("a worker", "worker"), wrapper, sideOf("`PulsarServer`", "transport")];
if (flags.baseline !== undefined) sides.push(sideOf("baseline", "transport", join(flags.baseline, "bench", "nestjs")));

await using broker = await EmbeddedBroker.start();
const { serviceUrl } = broker;
await fill(serviceUrl);
for (let round = 0; round < Number(flags.rounds); round++) {
  const first = round % sides.length;
  for (const { kind, folder, costs } of [...sides.slice(first), ...sides.slice(0, first)]) {
    const step: Step = { kind, serviceUrl, topic, messages: MESSAGES };
    const args = ["--input-type=module", "--eval", program, JSON.stringify(step)];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder, timeout: 120_000 });
    costs.push(JSON.parse(stdout) as HandlerCost);
  }
}

const rows = ["| Handler in | CPU µs / event | To the wrapper | Allocated bytes |", "| --- | ---: | ---: | ---: |"];
const figuresOf = ({ costs }: Side, figure: keyof HandlerCost): number[] => costs.map((cost) => cost[figure]);
for (const side of sides) {
  const cpu = figuresOf(side, "cpuUs");
  const ratio = side === wrapper ? "–" : withSpread(ratiosOf(cpu, figuresOf(wrapper, "cpuUs")), 2);
  const bytes = median(figuresOf(side, "allocatedBytes")).toFixed(0);
  rows.push(`| ${side.name} | ${median(cpu).toFixed(2)} | ${ratio} | ${bytes} |`);
}
await publishResults(new URL("../../README.md", import.meta.url), "handler-cost", rows.join("\n"), flags.write);
