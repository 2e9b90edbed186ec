// Runs one step of `npm test` with Vitest.
import { existsSync, readFileSync } from "node:fs";
import { delimiter, dirname, join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { remove } from "../lib/files.mjs";
import { runCommand } from "../lib/run-command.mjs";
import { throwIfInterrupted } from "../lib/workspace.mjs";
import { repository } from "../pnpm.mjs";
import { filesTagged } from "./module-tags.mjs";
import { ensureNode } from "./node-versions.mjs";
import { failure, isFailed, readResults } from "./results.mjs";

/** @import { TestResult, TestRun } from "./results.mjs" */
/** @import { TestStep } from "./tiers.mjs" */

const vitest = join(repository, "node_modules", "vitest", "vitest.mjs");
/** Many tests provoke Pulsewire's warnings, which would bury the failures. */
const expectedWarnings = /^\((node:\d+\) \[PULSEWIRE_|Use `node --trace-warnings).*\n/gm;
/** Vitest's JSON report leaves these failures out. */
const failuresOutsideTests = /⎯ (Unhandled Errors?|Failed Suites \d+) ⎯/;

/**
 * @param {TestStep} step
 * @param {NodeJS.ProcessEnv} env
 * @param {readonly TestResult[]} [only] runs just these tests, one at a time
 * @returns {Promise<TestRun & { times: readonly { file: string, durationMs: number }[] }>}
 */
export async function runVitest(step, env, only) {
  const { name, projects, tags = [], paths = [], fileTag } = step;
  const report = join(repository, ".pulsewire", `test-results.${name}${only === undefined ? "" : ".repeat"}.json`);
  remove(report);
  const args = [
    ...(only === undefined ? [...paths, ...(fileTag === undefined ? [] : filesTagged(fileTag))] : selectAlone(only)),
    ...projects.map((project) => `--project=${project}`),
    ...tags.map((filter) => `--tagsFilter=${filter}`),
  ];
  const reporters = ["--reporter=minimal", "--reporter=json", `--outputFile=${report}`];
  const node = step.node === undefined ? process.execPath : await ensureNode(step.node);
  const path = step.node === undefined ? {} : { PATH: `${dirname(node)}${delimiter}${env.PATH}` };
  const { code, output } = await runCommand(node, [vitest, "run", ...args, ...reporters], {
    cwd: repository,
    env: { ...env, ...path, ...step.env, ...(only && { PULSEWIRE_MAX_CONCURRENCY: "1" }) },
    output: "capture",
    signalsGroup: true,
  });
  throwIfInterrupted();
  const files = existsSync(report) ? JSON.parse(readFileSync(report, "utf8")).testResults : [];
  const tests = readResults(files, tags);
  if (code !== 0 && (!tests.some(isFailed) || failuresOutsideTests.test(stripVTControlCharacters(output)))) {
    tests.push(failure("Vitest", "failed outside a test; see its output above"));
  } else if (tests.every(({ status }) => status === "filtered")) tests.push(failure("Vitest", "ran no test"));
  const times = files.map((file) => ({
    file: relative(repository, file.name),
    durationMs: file.endTime - file.startTime,
  }));
  return { tests, times, output: output.replace(expectedWarnings, "") };
}

/** @type {(tests: readonly TestResult[]) => string[]} */
function selectAlone(tests) {
  const titles = tests.map(({ title }) => title.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  return [...tests.map(({ file }) => file), `--testNamePattern=^(${titles.join("|")})$`, "--no-file-parallelism"];
}
