import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import config from "../../vitest.config.ts";

const repository = join(import.meta.dirname, "../..");
const SOURCE = "packages/library/src/index.cjs";
const BROKEN = 'throw new Error("does not compile");';
let root = "";

function write(files: Readonly<Record<string, string | object>>): void {
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), typeof contents === "string" ? contents : JSON.stringify(contents));
  }
}

const testOf = (library: string): string => `
  const { isOn } = require("${library}/dist/index.cjs");
  it("is on", () => expect(isOn).toBe(true));`;
const configWith = (settings: object): string => `
  import { buildFirst } from ${JSON.stringify(join(repository, "scripts/test-runner/build-first.mjs"))};
  const test = ${JSON.stringify({ root, globals: true, ...settings })};
  export default { test: { projects: [{ plugins: [buildFirst], test }] } };`;

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-build-first-")));
  const { packageManager, devEngines } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
  write({
    "package.json": { name: "root", packageManager, devEngines },
    "pnpm-workspace.yaml": "packages: [packages/*]\nverifyDepsBeforeRun: false\n",
    "turbo.json": { tasks: { build: { dependsOn: ["^build"], inputs: ["src/**"], outputs: ["dist/**"] } } },
    "vitest.config.mjs": configWith({}),
    "packages/library/package.json": { name: "library", scripts: { build: "node build.cjs" } },
    "packages/library/build.cjs": `
      require("./src/index.cjs");
      require("node:fs").cpSync("src", "dist", { recursive: true });`,
    [SOURCE]: "exports.isOn = true;",
    "packages/suite/package.json": { name: "suite", dependencies: { library: "workspace:*" } },
    "packages/suite/option.test.cjs": testOf("../library"),
    "packages/other/package.json": { name: "other" },
    "tools/check.test.cjs": testOf("../packages/library"),
  });
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function startVitest(args: readonly string[], folder = ".") {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(VITEST|PULSEWIRE_)/u.test(name)));
  const vitest = join(repository, "node_modules/vitest/vitest.mjs");
  const child = spawn(process.execPath, [vitest, ...args, "--reporter=minimal"], { cwd: join(root, folder), env });
  const run = { output: "", status: once(child, "close").then(([status]) => status) };
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (run.output += chunk));
  onTestFinished(() => void child.kill());
  return run;
}

async function runVitest(args: readonly string[], folder?: string) {
  const run = startVitest(args, folder);
  return { status: await run.status, output: run.output };
}

it("is part of every project", () => {
  for (const project of config.test?.projects ?? expect.unreachable())
    expect(project).toMatchObject({ plugins: [{ name: "build-first" }] });
});

it("tests the current source of a dependency, and runs no test if its build fails", async () => {
  expect(await runVitest(["run", "check"])).toEqual({ status: 0, output: expect.stringContaining("1 passed") });

  write({ [SOURCE]: BROKEN });
  const output = expect.stringMatching(/does not compile.*no test ran/su);
  expect(await runVitest(["run", "option"])).toEqual({ status: 1, output });

  write({ [SOURCE]: "exports.isOn = false;" });
  const failed = { status: 1, output: expect.stringContaining("expected false to be true") };
  expect(await runVitest(["run", "option"], "packages/other")).toEqual(failed);
});

it("reports a failed build in watch mode, and keeps watching", async () => {
  write({ [SOURCE]: BROKEN, "packages/library/dist/index.cjs": "exports.isOn = true;" });
  const run = startVitest(["watch", "option"]);
  const warning = /1 passed.*does not compile.*may have run old code/su;
  await expect.poll(() => run.output, { timeout: 50_000 }).toMatch(warning);
  await expect.poll(() => run.output, { timeout: 50_000 }).toContain("Waiting for file changes");
});

it("refuses watch mode for tests with a global setup", async () => {
  write({ "setup.mjs": "export default () => {};", "vitest.config.mjs": configWith({ globalSetup: "setup.mjs" }) });
  expect(await runVitest(["watch", "option"])).toEqual({ status: 1, output: expect.stringContaining("`vitest run`") });
});
