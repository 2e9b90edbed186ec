// @module-tag quick
import { execFile } from "node:child_process";
import { cp, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";

const PRELUDE = `
import { compressionRegistry } from "@pulsewire/protocol";
import { runOffThread } from "./internal/index.js";
const codec = await compressionRegistry.load("LZ4");
const workers = [];
process.on("worker", (worker) => workers.push(worker));
async function roundTrip(text, signal) {
  const output = await runOffThread(codec, { input: Buffer.from(text) }, signal);
  return output && Buffer.from(codec.decompress(output, text.length)).toString();
}
`;

/** Runs a program beside a copy of the built modules, and returns its output. `files` adds or replaces files. */
async function run(program: string, files: Record<string, string> = {}, env: NodeJS.ProcessEnv = {}): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), "pulsewire-worker-"));
  onTestFinished(() => rm(cwd, { recursive: true }));
  const inPackage = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
  const filter = (path: string): boolean => !/\.(ts|map)$/.test(path);
  await cp(inPackage("dist/esm"), cwd, { recursive: true, filter });
  await symlink(inPackage("node_modules"), join(cwd, "node_modules"), "junction");
  const all = { "package.json": '{ "type": "module" }', "main.js": PRELUDE + program, ...files };
  for (const [name, text] of Object.entries(all)) await writeFile(join(cwd, name), text);
  const options = { cwd, env: { ...process.env, ...env }, timeout: 20_000 };
  return (await promisify(execFile)(process.execPath, ["main.js"], options)).stdout.trim();
}

/** A worker that runs `fault` for the input "!". */
function faultyWorker(fault: string): Record<string, string> {
  const code = `
import { parentPort, workerData as port } from "node:worker_threads";
import { runCompressionJob } from "../internal/index.js";
port.on("message", async (job) => {
  if (job.input[0] === 33) { ${fault} }
  port.postMessage(await runCompressionJob(job));
});
port.postMessage("started");`;
  return { "compression/pulsewire-worker.js": code };
}

it("ignores messages on the worker's default channel, which Node uses in watch mode", async () => {
  const program = 'console.log(await roundTrip("!"), await roundTrip("b"));';
  expect(await run(program, faultyWorker('parentPort.postMessage({ "watch:import": [] });'))).toBe("! b");
  expect(await run(program, {}, { WATCH_REPORT_DEPENDENCIES: "1" })).toBe("! b");
});

it("does not run the preloads in NODE_OPTIONS again", async () => {
  const files = { "preload.cjs": 'require("node:fs").writeSync(1, "preload ");' };
  const env = { NODE_OPTIONS: "--require ./preload.cjs" };
  expect(await run('console.log(await roundTrip("a"));', files, env)).toBe("preload a");
});

it("leaves a job to the caller if the worker dies, and runs the next one in a new worker", async () => {
  const program = 'console.log(...(await Promise.all([roundTrip("!"), roundTrip("b")])), workers.length);';
  expect(await run(program, faultyWorker("process.exit(1);"))).toBe("undefined b 2");
});

it("does not take a worker's early death for a failure to start", async () => {
  // While this thread is blocked, the worker starts and exits.
  const block = 'process.once("worker", () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500));';
  const program = `${block} console.log(await roundTrip("!"), await roundTrip("b"));`;
  expect(await run(program, faultyWorker("process.exit(1);"))).toBe("undefined b");
});

it("does not retry a worker that cannot start for every job", async () => {
  const program = 'console.log(await roundTrip("a"), await roundTrip("b"), workers.length);';
  expect(await run(program, { "compression/pulsewire-worker.js": 'import "./missing.js";' })).toBe(
    "undefined undefined 1",
  );
});

it("interrupts a cancelled job, so that it delays neither the next job nor the exit", async () => {
  const program = `
await roundTrip("a");
const abort = new AbortController();
workers[0].once("message", () => abort.abort("stop"));
console.log(await roundTrip("!", abort.signal).catch(String), await roundTrip("b"));`;
  expect(await run(program, faultyWorker('parentPort.postMessage("running"); for (;;);'))).toBe("stop b");
});
