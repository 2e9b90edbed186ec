// @module-tag quick
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { PulsarClient, Schema } from "@pulsewire/client";
import { afterEach, expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };

const command = fileURLToPath(new URL("../../bin/pulsewire-broker.mjs", import.meta.url));
const anyPorts = ["--port", "0", "--web-service-port", "0"];
const LONG_MS = 60_000;

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const end of cleanups.splice(0).reverse()) await end();
});

interface Run {
  readonly child: ChildProcess;
  /** Resolves with the output once it contains `text`. Rejects if the command exits first. */
  readonly printed: (text: string) => Promise<string>;
  readonly ended: () => Promise<{ readonly code: number | null; readonly output: string }>;
}

function run(...args: readonly string[]): Run {
  const child = spawn(process.execPath, [command, ...args]);
  let output = "";
  const closed = once(child, "close");
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      child.emit("printed");
    });
  }
  cleanups.push(async () => {
    child.kill("SIGKILL");
    await closed;
  });
  const ended = async (): Promise<{ code: number | null; output: string }> => {
    await closed;
    return { code: child.exitCode, output };
  };
  const printed = async (text: string): Promise<string> => {
    while (!output.includes(text)) {
      const exit = child.exitCode ?? child.signalCode;
      if (exit !== null) throw new Error(`exited with ${exit}: ${output}`);
      await Promise.race([once(child, "printed"), closed]);
    }
    return output;
  };
  return { child, printed, ended };
}

// Windows cannot send SIGINT to a child process.
const skip = process.platform === "win32";
it("prints its URLs, serves clients and shuts down gracefully on Ctrl-C", { skip, timeout: LONG_MS }, async () => {
  const { child, printed, ended } = run(...anyPorts);
  const banner = await printed("Press Ctrl-C to stop");
  const serviceUrl = /service URL +(pulsar:\/\/127\.0\.0\.1:\d+)/.exec(banner)?.[1] ?? "";
  const webServiceUrl = /web service URL +(http:\/\/127\.0\.0\.1:\d+)/.exec(banner)?.[1] ?? "";
  expect((await fetch(`${webServiceUrl}/admin/v2/brokers/health`)).status).toBe(200);
  const client = new PulsarClient({ serviceUrl });
  cleanups.push(() => client.close());
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  await producer.send({ value: "x" });
  child.kill("SIGINT");
  const { code, output } = await ended();
  expect(output).toContain("Stopping");
  expect(code).toBe(0);
});

it("keeps messages in its data folder when it is killed", { timeout: LONG_MS }, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "pulsewire-cli-"));
  cleanups.push(async () => rmSync(dataDir, { recursive: true, force: true }));
  const first = run(...anyPorts, "--data-dir", dataDir);
  const urlOf = (banner: string): string => /pulsar:\/\/127\.0\.0\.1:\d+/.exec(banner)?.[0] ?? "";
  const before = new PulsarClient({ serviceUrl: urlOf(await first.printed("Press Ctrl-C to stop")) });
  cleanups.push(() => before.close());
  await before.subscribe({ topic: "t", subscription: "s" });
  const producer = await before.createProducer({ topic: "t", schema: Schema.string });
  await producer.send({ value: "kept" });
  first.child.kill("SIGKILL");
  await first.ended();

  const second = run(...anyPorts, "--data-dir", dataDir);
  const after = new PulsarClient({ serviceUrl: urlOf(await second.printed("Press Ctrl-C to stop")) });
  cleanups.push(() => after.close());
  const consumer = await after.subscribe({ topic: "t", subscription: "s", schema: Schema.string });
  expect((await consumer.receive({ timeoutMs: 10_000 })).value).toBe("kept");
});

it("reports a port in use on one line and exits with code 1", { timeout: LONG_MS }, async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
  cleanups.push(async () => void other.close());
  const address = other.address();
  const port = typeof address === "object" && address !== null ? String(address.port) : "";
  const { code, output } = await run("--port", port, "--web-service-port", "0").ended();
  expect(output).toContain(`pulsewire-broker: port ${port} on 127.0.0.1 is in use`);
  expect(output).toContain("(ADDRESS_IN_USE)");
  expect(output.trimEnd().split("\n")).toHaveLength(1);
  expect(code).toBe(1);
});

it("prints the package version", { timeout: LONG_MS }, async () => {
  const { code, output } = await run("--version").ended();
  expect(output).toBe(`${manifest.version}\n`);
  expect(code).toBe(0);
});

it("prints its help text", { timeout: LONG_MS }, async () => {
  const { code, output } = await run("--help").ended();
  expect(output).toContain("--data-dir FOLDER");
  expect(code).toBe(0);
});
