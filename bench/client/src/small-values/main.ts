// Compares a worker with a listener where the client's own work weighs most: on small values, in a new process.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import nodeModule from "node:module";
import { parseArgs, promisify } from "node:util";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { median, publishResults, ratiosOf, withSpread } from "../results.ts";
import type { Cost, Step } from "./step.ts";

const { values: flags } = parseArgs({
  options: {
    messages: { type: "string", default: "500000" },
    rounds: { type: "string", default: "7" },
    write: { type: "boolean" },
  },
});
const LIST_SIZE = 500;
const topic = "small-values";
const messages = Number(flags.messages);
// Needs Node 22.13, and the types are those of Node 20.
const { stripTypeScriptTypes } = nodeModule as unknown as { stripTypeScriptTypes: (code: string) => string };
// A TypeScript loader in the measured process would hide part of the difference in memory.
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
    return { key: `key-${id % LIST_SIZE}`, value: { id, customer: `customer-${id % 1000}`, items } };
  };
  for (let first = 0; first < messages; first += LIST_SIZE) {
    await producer.sendMany(Array.from({ length: LIST_SIZE }, (_, offset) => messageOf(first + offset)));
  }
}

async function measure(step: Step, nodeFlags: readonly string[]): Promise<Cost> {
  const args = [...nodeFlags, "--input-type=module", "--eval", program, JSON.stringify(step)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, timeout: 120_000 });
  return JSON.parse(stdout) as Cost;
}

await using broker = await EmbeddedBroker.start();
const { serviceUrl } = broker;
await fill(serviceUrl);
/** The later ones each remove one cause of the difference. */
const settings = [
  { name: "defaults", nodeFlags: [] },
  { name: "a queue of 1000", nodeFlags: [], receiverQueueSize: 1000 },
  { name: "the same young generation", nodeFlags: ["--min-semi-space-size=16", "--max-semi-space-size=16"] },
].map((setting) => ({ ...setting, listener: [] as Cost[], worker: [] as Cost[] }));
for (let round = 0; round < Number(flags.rounds); round++) {
  for (const setting of settings) {
    const { nodeFlags, receiverQueueSize } = setting;
    for (const kind of ["listener", "worker"] as const)
      setting[kind].push(await measure({ kind, serviceUrl, topic, messages, receiverQueueSize }, nodeFlags));
  }
}

const rows = [
  "| Listener/worker, with | CPU µs / message | Ratio | RSS MB | Ratio | Young generation, MB |",
  "| --- | ---: | ---: | ---: | ---: | ---: |",
];
for (const { name, listener, worker } of settings) {
  const pair = (figure: keyof Cost, digits: number): string =>
    [listener, worker].map((side) => median(side.map((cost) => cost[figure])).toFixed(digits)).join("/");
  const ratio = (figure: keyof Cost): string => {
    const of = (side: readonly Cost[]): number[] => side.map((cost) => cost[figure]);
    return withSpread(ratiosOf(of(worker), of(listener)), 2);
  };
  const cells = [name, pair("cpuUs", 2), ratio("cpuUs"), pair("rssMb", 0), ratio("rssMb"), pair("youngMb", 0)];
  rows.push(`| ${cells.join(" | ")} |`);
}
await publishResults(new URL("../../README.md", import.meta.url), "small-values", rows.join("\n"), flags.write);
