import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkRequirements, reservePort } from "@pulsewire/apache-pulsar";
import type { Summary } from "@pulsewire/messages";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { isStrict } from "./browser.ts";
import { Program } from "./program.ts";

// All that take Pulsar's own ports are in this file, one after the other.

const { problems } = isStrict ? { problems: [] } : await checkRequirements();
const skipped = problems.length === 0 ? "" : ` (skipped: ${problems.join("; ")})`;
/** The first start of Apache Pulsar ever downloads it. */
const timeout = 1_200_000;

let dataDir: string;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "pulsewire-start-"));
});

afterAll(async () => {
  await rm(dataDir, { recursive: true });
});

it("starts with an embedded broker that keeps its messages, once for each folder", async () => {
  const args = ["--data-dir", dataDir];
  const env = { PULSAR_SERVICE_URL: "", PORT: String(await reservePort()) };
  const first = Program.start(env, args);
  const url = await first.prints(/http:\/\/localhost:\d+/u);
  expect((await fetch(url)).status).toBe(200);
  const { code, output } = await Program.start(env, args).ends();
  expect(output).toContain(`${dataDir}/embedded is in use`);
  expect(output).toContain("Does npm start run already?");
  expect(code).toBe(1);
  const end = await first.stop();
  expect(end.code).toBe(0);
  expect(end.output.match(/http:\/\/(?:localhost|127\.0\.0\.1)\S*/gu)).toEqual([url]);

  const second = Program.start(env, args);
  await second.prints(/http:\/\/localhost:\d+/u);
  const starts = (await (await fetch(`${url}/api/telemetry/starts?from=0`)).json()) as { startMessageId: string }[];
  expect(starts.some(({ startMessageId }) => startMessageId !== "earliest")).toBe(true);
  expect(await second.stop()).toMatchObject({ code: 0 });
});

it("says which port is in use, and how to choose another", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const args = ["--data-dir", join(dataDir, "other")];
  const { code, output } = await Program.start({ PORT: String(port), PULSAR_SERVICE_URL: "" }, args).ends();
  server.close();
  expect(output).toContain(`Port ${port} is in use`);
  expect(output).toContain("PORT=");
  expect(output).not.toContain("    at ");
  expect(code).toBe(1);
});

it.each(["pulsar://127.0.0.1:1", "nonsense"])("says what to do about the service URL %s", async (serviceUrl) => {
  const { code, output } = await Program.start({ PULSAR_SERVICE_URL: serviceUrl }).ends();
  expect(output).toContain(`The broker at ${serviceUrl} cannot be used`);
  expect(output).toContain("Correct PULSAR_SERVICE_URL");
  expect(output).not.toContain("    at ");
  expect(code).toBe(1);
});

it("says what is missing for a real Apache Pulsar", async () => {
  const env = { PULSAR_SERVICE_URL: "", JAVA_HOME: "/nowhere" };
  const { code, output } = await Program.start(env, ["--pulsar"]).ends();
  expect(output).toContain("Apache Pulsar cannot be started");
  expect(output).toContain("Java 17 or newer is needed");
  expect(output).toContain("set PULSAR_SERVICE_URL");
  expect(code).toBe(1);
});

it.skipIf(skipped !== "")(`starts a real Apache Pulsar, and ends it with the apps${skipped}`, { timeout }, async () => {
  const env = { PULSAR_SERVICE_URL: "", PORT: String(await reservePort()) };
  const program = Program.start(env, ["--pulsar", "--data-dir", dataDir]);
  onTestFinished(async () => {
    await program.stop();
  });
  const url = await program.prints(/http:\/\/localhost:\d+/u);
  const countMeasurements = async (): Promise<number> => {
    const response = await fetch(`${url}/api/summary`);
    return response.ok ? ((await response.json()) as Summary).measurements : 0;
  };
  await vi.waitUntil(async () => (await countMeasurements()) > 0, { timeout: 120_000, interval: 200 });
  const { code, output } = await program.stop();
  expect(output).toMatch(/[1-9]\d* measurements published\n/u);
  expect(code).toBe(0);
});
