import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";
import { expect, it, onTestFinished } from "vitest";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Starts a command with a key pair named `k` and returns its banner. */
async function startWithKeys(name: "broker" | "gateway", args: readonly string[]): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), "pulsewire-keys-"));
  for (const [file, pem] of Object.entries(createRsaKeyPair())) await writeFile(join(cwd, file), pem);
  const command = fileURLToPath(new URL(`../../../../${name}/bin/pulsewire-${name}.mjs`, import.meta.url));
  const flags = [
    "--port=0",
    "--log-level=error",
    "--crypto-public-key=k=publicKey",
    "--crypto-private-key=k=privateKey",
  ];
  const child = spawn(process.execPath, [command, ...flags, ...args], { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(child, "exit");
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await exited;
    await rm(cwd, { recursive: true });
  });
  let banner = "";
  for await (const line of createInterface(child.stdout)) {
    if (line.includes("Ctrl-C")) return banner;
    banner += `${line}\n`;
  }
  throw new Error(`the ${name} exited during startup`);
}

async function expectServiceEncryption(banner: string, topic: string): Promise<void> {
  await using webSocket = new PulsarWebSocketClient({
    serviceUrl: `ws://${/(?:ws|http):\/\/([^/\s]+)/u.exec(banner)?.[1]}`,
  });
  await using binary = new PulsarClient({ serviceUrl: /pulsar:\/\/\S+/u.exec(banner)?.[0] ?? "" });
  const schema = Schema.string;
  const consumer = await webSocket.subscribe({ topic, subscription: "s", schema });
  const withoutKeys = await binary.subscribe({ topic, subscription: "raw", cryptoFailureAction: "CONSUME" });
  await (await webSocket.createProducer({ topic, schema, encryptionKeys: ["k"] })).send({ value: "secret" });
  expect((await consumer.receive()).value).toBe("secret");
  const stored = await withoutKeys.receive();
  expect(stored.encryptionContext?.keys.has("k")).toBe(true);
  expect(stored.data.includes("secret")).toBe(false);
}

it("the broker command encrypts and decrypts WebSocket messages with its key files", async () => {
  await expectServiceEncryption(await startWithKeys("broker", ["--web-service-port=0"]), "t");
}, 60_000);

onEachBroker("the gateway command", (behaviour) => {
  behaviour("encrypts and decrypts messages with its key files", async ({ broker, topic }) => {
    await expectServiceEncryption(await startWithKeys("gateway", ["--service-url", broker.serviceUrl]), topic);
  });
});
