import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { beforeAll, expect, it } from "vitest";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { npm } from "../src/package-managers.ts";
import { startRelay } from "../src/relay.ts";
import { roundTripFiles, roundTripOutput } from "../src/round-trip.ts";
import { runOrThrow, runProgram } from "../src/run-program.ts";

const program = `
import process from "node:process";
import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";

const client = new PulsarWebSocketClient({ serviceUrl: process.env.SERVICE_URL, keepAliveIntervalMs: 500 });
const topic = "t-" + process.env.HOST_NAME;
const schema = Schema.string;
const consumer = await client.subscribe({ topic, subscription: "s", schema });
const refusal = await client.subscribe({ topic, subscription: "s" }).catch(({ code, httpStatus }) => code + " " + httpStatus);
const producer = await client.createProducer({ topic, schema });
const publish = (from) => Promise.all(Array.from({ length: 1000 }, (_, index) => producer.send({ value: String(from + index) })));
const reconnected = new Promise((resolve) => producer.on("stateChange", ({ state }) => state === "ready" && resolve()));

await publish(0);
console.log("cut me off");
await reconnected;
await publish(1000);
const consumed = new Set();
while (consumed.size < 2000) {
  const message = await consumer.receive({ timeoutMs: 20000 });
  consumed.add(message.value);
  await consumer.acknowledge(message);
}
const reader = await client.createReader({ topic, schema, startMessageId: "earliest" });
let read = 0;
while (read < 2000 && (await reader.readNext({ timeoutMs: 20000 })).value === String(read)) read += 1;
await client.close();
console.log(refusal, consumed.size, read);
`;

let folder = "";

/** Bun and Deno are both available as npm packages. */
beforeAll(() => {
  folder = createOutsideFolder({
    "package.json": '{ "private": true }',
    "main.mjs": program,
    "client.mjs": roundTripFiles["main.mjs"],
  });
  npm(["install", "--ignore-scripts", "bun@1.4.5", "deno@2.9.6"], folder);
  runOrThrow(process.execPath, [join("node_modules", "bun", "install.js")], folder);
});

it.each([
  ["bun", ["main.mjs"]],
  ["deno", ["run", "--allow-all", "main.mjs"]],
])("publishes, consumes and reads across a reconnect in %s", async (host, args) => {
  await using broker = await EmbeddedBroker.start();
  await using relay = await startRelay(new URL(broker.webServiceUrl));
  const env = { ...process.env, SERVICE_URL: `ws://127.0.0.1:${relay.port}`, HOST_NAME: host };
  const child = spawn(join(folder, "node_modules", ".bin", host), args, { cwd: folder, env });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      if (text.includes("cut me off")) relay.disconnectAll();
    });
  }
  const [code] = (await once(child, "close")) as [number | null];
  expect({ code, output }).toEqual({ code: 0, output: "cut me off\nCONSUMER_BUSY 409 2000 2000\n" });
});

it.each([
  ["bun", ["client.mjs"]],
  ["deno", ["run", "--allow-all", "client.mjs"]],
])("runs the embedded broker and the client over the binary protocol in %s", (host, args) => {
  const result = runProgram(join(folder, "node_modules", ".bin", host), args, folder);
  // Bun replaces `ws` with its own implementation.
  const output = host === "bun" ? result.output.replace(/.*PULSEWIRE_UNSUPPORTED_WS.*\n.*\n/, "") : result.output;
  expect({ ...result, output }).toEqual({ code: 0, output: roundTripOutput });
});
