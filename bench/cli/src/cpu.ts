// Compares the CPU time of `read` and `consume` on a JSON topic with that of a short program on the client.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { BIN } from "./timing.ts";

const GOAL = 1.5;
const SENDS_AT_ONCE = 1000;
const PLAIN = fileURLToPath(new URL("plain-transfer.ts", import.meta.url));
const REPORT_CPU = `data:text/javascript,process.on("exit", () => {
  const { user, system } = process.cpuUsage(); console.error((user + system) / 1e6); })`;
const TYPES = { id: "long", customer: "string", item: "string", price: "double", paid: "boolean" };
const definition = {
  type: "record",
  name: "Order",
  fields: Object.entries(TYPES).map(([name, type]) => ({ name, type })),
};

const { values } = parseArgs({
  options: {
    messages: { type: "string", default: "200000" },
    rounds: { type: "string", default: "3" },
    "long-ids": { type: "boolean", default: false },
  },
});
const count = Number(values.messages);
const rounds = Array.from({ length: Number(values.rounds) }, (_, round) => round);
const topic = "orders";

await using broker = await EmbeddedBroker.start({ maxMemoryBytes: 2 ** 31 });
const { serviceUrl } = broker;
await fillTopic();

console.log("| Command | CPU, s | Short program, s | Ratio |\n| --- | ---: | ---: | ---: |");
for (const command of ["read", "consume"]) {
  const ours: number[] = [];
  const plain: number[] = [];
  for (const round of rounds) {
    const flags = command === "consume" ? ["--subscription", `cli-${round}`, "--count", `${count}`] : [];
    ours.push(await cpuSeconds([BIN, command, topic, "--service-url", serviceUrl, ...flags]));
    plain.push(await cpuSeconds([PLAIN, command, serviceUrl, topic, `plain-${round}`, `${count}`]));
  }
  const ratios = ratiosOf(ours, plain);
  console.log(
    `| \`${command}\` | ${median(ours).toFixed(2)} | ${median(plain).toFixed(2)} | ${withSpread(ratios, 2)} |`,
  );
  if (median(ratios) > GOAL && !values["long-ids"]) process.exitCode = 1;
}

async function fillTopic(): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic, schema: Schema.json({ definition }) });
  for (const subscription of rounds.flatMap((round) => [`cli-${round}`, `plain-${round}`]))
    await (await client.subscribe({ topic, subscription })).close();
  for (let sent = 0; sent < count; sent += SENDS_AT_ONCE) {
    const length = Math.min(SENDS_AT_ONCE, count - sent);
    await producer.sendMany(Array.from({ length }, (_, index) => ({ value: order(sent + index) })));
  }
}

function order(number: number): object {
  const id = values["long-ids"] ? 2n ** 62n + BigInt(number) : number;
  return { id, customer: `buyer-${number % 1000}`, item: "espresso beans, 1 kg", price: 18.9, paid: number % 2 === 0 };
}

/** Runs Node with these arguments, and checks that it prints a line for each message. */
async function cpuSeconds(args: readonly string[]): Promise<number> {
  const child = spawn(process.execPath, ["--import", REPORT_CPU, ...args], { env: {} });
  let lines = 0;
  child.stdout.on("data", (chunk: Buffer) => {
    for (let at = chunk.indexOf("\n"); at >= 0; at = chunk.indexOf("\n", at + 1)) lines++;
  });
  const [report, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
  if (code !== 0 || lines !== count) throw new Error(`node ${args.join(" ")} printed ${lines} lines: ${report}`);
  return Number(report.trim().split("\n").at(-1));
}
