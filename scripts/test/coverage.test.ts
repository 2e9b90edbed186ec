// @module-tag long
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { measure, recordingEnv } from "../coverage/measure.mjs";

const fromRoot = (path: string): string => join(import.meta.dirname, "../..", path);
const literal = (path: string): string => JSON.stringify(fromRoot(path));

const NAMING = "packages/protocol/src/topic/naming.ts";
const ADMIN_ERRORS = "packages/admin/src/errors.ts";
const requireAdmin = `const { PulsarAdminError } = require(${literal("packages/admin/dist/cjs/errors.js")});`;

it.each([
  {
    code: "a bundle",
    program: `require(${literal("packages/protocol/dist/esm/internal/index.js")}).isSegment("a");`,
    source: NAMING,
    run: ["isSegment"],
    unrun: ["isSystemTopic", "restPathOf"],
  },
  {
    code: "a compiled module",
    program: `${requireAdmin} new PulsarAdminError("GET /", 200, "");`,
    source: ADMIN_ERRORS,
    run: ["constructor", "codeOf"],
    unrun: ["isPulsarAdminError"],
  },
  {
    code: "a program that is killed",
    program: `${requireAdmin} PulsarAdminError.isPulsarAdminError(1); setTimeout(() => process.kill(process.pid, 9), 1500);`,
    source: ADMIN_ERRORS,
    run: ["isPulsarAdminError"],
    unrun: ["constructor", "codeOf"],
  },
  {
    code: "the source that Vitest transforms",
    test: `import ${literal("scripts/test-runner/save-before-kill.mjs")};
      import * as naming from ${literal(NAMING)};
      it("calls one export, and reads them all", () => ({ ...naming }).isSegment("a"));`,
    source: NAMING,
    run: ["isSegment"],
    unrun: ["isSystemTopic", "restPathOf"],
  },
])("tells which functions have run in $code", async ({ program, test, source, run, unrun }) => {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-coverage-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (test !== undefined) writeFileSync(join(folder, "one.test.mjs"), test);
  const args = program ? ["--eval", program] : [fromRoot("node_modules/vitest/vitest.mjs"), "run", "--globals"];

  spawnSync(process.execPath, args, { cwd: folder, env: { ...process.env, ...recordingEnv(folder) } });

  const functions = await measure(folder, [fromRoot(source)]);
  const names = (hasRun: boolean): string[] =>
    functions.filter((each) => each.hasRun === hasRun).map(({ name }) => name);
  expect(names(true)).toEqual(expect.arrayContaining(run));
  expect(names(false)).toEqual(expect.arrayContaining(unrun));
});
