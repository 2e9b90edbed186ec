// @module-tag slow
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "vitest";
import { CLI, cliEnvironment } from "../../../src/cli/run-cli.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("the pulsewire documentation", (behaviour) => {
  for (const [page, expected] of [
    ["packages/cli/README.md", '"value":"hello"'],
    ["docs/cli.md", '"replayed":1'],
  ] as const) {
    behaviour(
      `has working commands in ${page}`,
      async (context) => {
        const text = await readFile(new URL(`../../../../../${page}`, import.meta.url), "utf8");
        // Blocks marked "sh fragment" run forever, or need the reader's own cluster.
        const blocks = [...text.matchAll(/^```sh\n(.*?)^```/gms)].map(([, code = ""]) => code);
        const unique = `-${randomBytes(6).toString("hex")}`;
        const commands = blocks.filter((code) => !code.includes("git+file:")).join("");
        const script = `set -e -o pipefail
          pulsewire() { "$NODE" "$CLI" "$@"; }
          npx() { "$@"; }
          ${commands.replace(/\b(orders|payments|staging)\b/g, `$1${unique}`)}`;
        const cwd = await mkdtemp(join(tmpdir(), "pulsewire-guide-"));
        context.onEnd(() => rm(cwd, { recursive: true }));
        const env = { ...cliEnvironment(context), NODE: process.execPath, CLI };
        const { stdout } = await promisify(execFile)("bash", ["-c", script], { cwd, env, signal: context.signal });
        expect(stdout).toContain(expected);
      },
      180_000,
    );
  }
});
