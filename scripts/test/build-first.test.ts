import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";

const repository = join(import.meta.dirname, "../..");
const root = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-build-first-")));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function write(files: Readonly<Record<string, string | object>>): void {
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), typeof contents === "string" ? contents : JSON.stringify(contents));
  }
}

function runVitest(): { readonly status: number | null; readonly output: string } {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(VITEST|PULSEWIRE_)/u.test(name)));
  const args = [join(repository, "node_modules/vitest/vitest.mjs"), "run", "--reporter=minimal"];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, env, encoding: "utf8" });
  return { status, output: stdout + stderr };
}

it("tests the current source of a dependency, and runs no test if its build fails", () => {
  const { packageManager } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
  write({
    "package.json": {
      name: "root",
      packageManager,
      devEngines: { packageManager: { name: "pnpm", onFail: "ignore" } },
    },
    "pnpm-workspace.yaml": "packages: [packages/*]\nverifyDepsBeforeRun: false\n",
    "turbo.json": { tasks: { build: { dependsOn: ["^build"], inputs: ["src/**"], outputs: ["dist/**"] } } },
    "vitest.config.mjs": `
      import { buildFirst } from ${JSON.stringify(join(repository, "scripts/test-runner/build-first.mjs"))};
      export default { test: { projects: [{ plugins: [buildFirst], test: { globals: true } }] } };`,
    "packages/library/package.json": { name: "library", scripts: { build: "node build.cjs" } },
    "packages/library/build.cjs": `
      require("./src/index.cjs");
      require("node:fs").cpSync("src", "dist", { recursive: true });`,
    "packages/library/src/index.cjs": "exports.isOn = true;",
    "packages/suite/package.json": { name: "suite", dependencies: { library: "workspace:*" } },
    "packages/suite/option.test.mjs": `
      import { isOn } from "../library/dist/index.cjs";
      it("is on", () => expect(isOn).toBe(true));`,
  });
  expect(runVitest()).toEqual({ status: 0, output: expect.stringContaining("1 passed") });

  write({ "packages/library/src/index.cjs": 'throw new Error("does not compile");' });
  expect(runVitest()).toEqual({ status: 1, output: expect.stringMatching(/does not compile.*no test ran/su) });

  write({ "packages/library/src/index.cjs": "exports.isOn = false;" });
  expect(runVitest()).toEqual({ status: 1, output: expect.stringContaining("expected false to be true") });
});
