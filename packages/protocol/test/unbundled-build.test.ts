import { execFile } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";

const cwd = join(import.meta.dirname, "..");
const node = async (...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, ["--no-experimental-require-module", ...args], { cwd })).stdout;

it("builds without the bundler on a Node that cannot run it", async () => {
  const out = `dist.unbundled-${process.pid}`;
  onTestFinished(() => rmSync(join(cwd, out), { recursive: true, force: true }));
  await node("../../scripts/build/package.mjs", "--out", out, "--", "--noCheck");
  expect(existsSync(join(cwd, out, "esm", "chunks"))).toBe(false);
  const program = `
    const use = async ({ encodeCommand, compressionRegistry }) =>
      console.log(encodeCommand("PING", {}).toString("hex"), (await compressionRegistry.load("ZSTD")).type);
    use(require("./${out}/cjs/index.js")).then(() => import("./${out}/esm/index.js")).then(use);`;
  expect(await node("--eval", program)).toBe("00000009000000050812920100 ZSTD\n".repeat(2));
});
