import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkRequirements, isStrict, reservePort } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { type Summary, telemetryTopic } from "@pulsewire/messages";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { Program } from "./program.ts";

// All tests that use Pulsar's default ports are in this file, so they run sequentially.

const { problems } = isStrict() ? { problems: [] } : await checkRequirements();
const skipped = problems.length === 0 ? "" : ` (skipped: ${problems.join("; ")})`;
/** Allows for downloading Apache Pulsar on the first run. */
const timeout = 1_200_000;

let dataDir: string;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "pulsewire-start-"));
});

afterAll(async () => {
  await rm(dataDir, { recursive: true });
});

/** Stops the apps after the test, because they hold Pulsar's default ports. */
function start(env: NodeJS.ProcessEnv, args?: readonly string[]): Program {
  const program = Program.start(env, args);
  onTestFinished(async () => {
    await program.stop();
  });
  return program;
}

it("starts an embedded broker that persists messages and locks its data directory", async () => {
  const args = ["--data-dir", dataDir];
  const env = { PULSAR_SERVICE_URL: "", PORT: String(await reservePort()) };
  const first = start(env, args);
  const url = await first.waitForOutput(/http:\/\/localhost:\d+/u);
  expect((await fetch(url)).status).toBe(200);
  const { code, output } = await start(env, args).waitForExit();
  expect(output).toContain(`${dataDir}/embedded is in use`);
  expect(output).toContain("Is npm start already running?");
  expect(code).toBe(1);
  const storedStarts = async () => {
    const starts = (await (await fetch(`${url}/api/telemetry/starts?from=0`)).json()) as { startMessageId: string }[];
    return starts.filter(({ startMessageId }) => startMessageId !== "earliest");
  };
  // The agent publishes its first measurements after a second.
  await expect.poll(storedStarts, { timeout: 30_000 }).not.toEqual([]);
  const before = await storedStarts();
  const end = await first.stop();
  expect(end.code).toBe(0);
  expect(end.output.match(/http:\/\/(?:localhost|127\.0\.0\.1)\S*/gu)).toEqual([url]);

  const second = start(env, args);
  await second.waitForOutput(/http:\/\/localhost:\d+/u);
  expect(await storedStarts()).toEqual(expect.arrayContaining(before));
  expect(await second.stop()).toMatchObject({ code: 0 });
});

it("runs on a broker that does not create topics automatically", async () => {
  await using broker = await EmbeddedBroker.start({ config: { allowAutoTopicCreation: false } });
  const { serviceUrl: PULSAR_SERVICE_URL, webServiceUrl: PULSAR_ADMIN_URL } = broker;
  const program = start({ PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PORT: String(await reservePort()) });
  const url = await program.waitForOutput(/http:\/\/localhost:\d+/u);
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await (await client.createProducer({ topic: telemetryTopic.name })).send({ value: Buffer.from("{}") });
  await vi.waitFor(async () => {
    expect(await (await fetch(`${url}/api/summary`)).json()).toMatchObject({ deadLetters: 1 });
  }, 20_000);
  expect(await program.stop()).toMatchObject({ code: 0 });
});

it("reports a port conflict and suggests another port", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const args = ["--data-dir", join(dataDir, "other")];
  const { code, output } = await start({ PORT: String(port), PULSAR_SERVICE_URL: "" }, args).waitForExit();
  server.close();
  expect(output).toContain(`Port ${port} is in use`);
  expect(output).toContain("PORT=");
  expect(output).not.toContain("    at ");
  expect(code).toBe(1);
});

it.each(["pulsar://127.0.0.1:1", "nonsense"])("explains how to fix the service URL %s", async (serviceUrl) => {
  const { code, output } = await start({ PULSAR_SERVICE_URL: serviceUrl }).waitForExit();
  expect(output).toContain(`Cannot use the broker at ${serviceUrl}`);
  expect(output).toContain("Check PULSAR_SERVICE_URL");
  expect(output).not.toContain("    at ");
  expect(code).toBe(1);
});

it("lists missing prerequisites for Apache Pulsar", async () => {
  // Maven is only needed while the cache is empty.
  const env = { PULSAR_SERVICE_URL: "", PATH: "/nowhere", PULSEWIRE_CACHE: dataDir };
  const { code, output } = await start(env, ["--pulsar"]).waitForExit();
  expect(output).toContain("Cannot start Apache Pulsar");
  expect(output).toContain("Maven 3.10 or newer is needed");
  expect(output).toContain("set PULSAR_SERVICE_URL");
  expect(code).toBe(1);
});

it.skipIf(skipped !== "")(`starts Apache Pulsar and stops it with the apps${skipped}`, { timeout }, async () => {
  const env = { PULSAR_SERVICE_URL: "", PORT: String(await reservePort()) };
  const program = start(env, ["--pulsar", "--data-dir", dataDir]);
  const url = await program.waitForOutput(/http:\/\/localhost:\d+/u);
  const countMeasurements = async (): Promise<number> => {
    const response = await fetch(`${url}/api/summary`);
    return response.ok ? ((await response.json()) as Summary).measurements : 0;
  };
  await vi.waitUntil(async () => (await countMeasurements()) > 0, { timeout: 120_000, interval: 200 });
  const { code, output } = await program.stop();
  expect(output).toMatch(/[1-9]\d* measurements published\n/u);
  expect(code).toBe(0);
});
