import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { compiledFolder, compiledName } from "./compile-programs.ts";
import type { FoundProgram } from "./find-programs.ts";

const timeoutMs = 60_000;
const require = createRequire(import.meta.url);

function argumentsOf(program: FoundProgram): readonly string[] {
  const file = compiledName(program);
  switch (program.runner) {
    case "node":
      return [join(compiledFolder, file)];
    case "vitest":
      return [join(dirname(require.resolve("vitest/package.json")), "vitest.mjs"), "run", "--root", ".", file];
    case "jest": {
      const config = { testEnvironment: "node", transform: {}, testMatch: [`**/${file}`] };
      const options = ["--ci", "--watchman=false", "--rootDir", ".", "--config", JSON.stringify(config)];
      return [join(dirname(require.resolve("jest/package.json")), "bin", "jest.js"), ...options];
    }
  }
}

/**
 * Runs a compiled program and expects exit code 0. Adds `urls` to its environment and removes the test runner's
 * variables.
 */
export async function expectCleanExit(program: FoundProgram, urls: Readonly<Record<string, string>>): Promise<void> {
  const own = Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV|NODE_OPTIONS|TEST$)/u.test(name));
  const env = { ...Object.fromEntries(own), ...urls };
  const child = spawn(process.execPath, argumentsOf(program), { cwd: compiledFolder, env, timeout: timeoutMs });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  }
  await once(child, "close");
  expect({ code: child.exitCode, signal: child.signalCode }, output).toEqual({ code: 0, signal: null });
}
