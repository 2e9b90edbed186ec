// `npm test`. The last line of its output is the count.
//   --all            adds the tests that take long or need more than Node and npm
//   --all-versions   like --all, but runs everything on every version of Apache Pulsar
//   --only a,b       runs the build and these steps of test-steps.mjs; add --all for their slow tests
//   --strict         fails instead of skipping when a tool is missing; same as PULSEWIRE_STRICT=1
import { existsSync, readFileSync, rmSync } from "node:fs";
import { delimiter, dirname, join, relative } from "node:path";
import { parseArgs } from "node:util";
import { CommandError } from "./command-error.mjs";
import { ensureNode } from "./node-versions.mjs";
import { repository } from "./pnpm.mjs";
import { formatSeconds, log, withProgress } from "./progress.mjs";
import { interruptedCode, runCommand } from "./run-command.mjs";
import { allSteps, allVersionSteps, quickSteps } from "./test-steps.mjs";
import { prepareWorkspace, throwIfInterrupted, turbo } from "./workspace.mjs";

/** @import { TestStep } from "./test-steps.mjs" */

const MAX_LISTED = 30;
/** Many tests provoke Pulsewire's warnings, which would bury the failures. */
const expectedWarnings = /^\((node:\d+\) \[PULSEWIRE_|Use `node --trace-warnings).*\n/gm;
const vitest = join(repository, "node_modules", "vitest", "vitest.mjs");
/** @type {Record<"passed" | "failed" | "skipped", string[]>} */
const results = { passed: [], failed: [], skipped: [] };
let slowCount = 0;
/** @type {readonly TestStep[]} */
let steps = [];

try {
  steps = chooseSteps();
  log(`testing on Node ${process.versions.node}`);
  const env = await prepareWorkspace();
  for (const [index, step] of steps.entries()) {
    const label = `[${index + 1}/${steps.length}] ${step.title}`;
    const startedAt = Date.now();
    const ok = await (step.task === undefined ? runTests : runCheck)(step, label, env);
    log(`${label}: ${ok ? "ok" : "FAILED"} in ${formatSeconds(Date.now() - startedAt)}`);
    // The other steps would test stale output.
    if (!ok && step.name === "build") break;
  }
} catch (error) {
  const isExpected = error instanceof CommandError || String(error?.code).startsWith("ERR_PARSE_ARGS");
  results.failed.push(isExpected ? error.message : String(error?.stack ?? error));
}
report();

/** @returns {readonly TestStep[]} */
function chooseSteps() {
  const { values } = parseArgs({
    options: {
      all: { type: "boolean" },
      "all-versions": { type: "boolean" },
      only: { type: "string" },
      strict: { type: "boolean" },
    },
  });
  if (values.strict) process.env.PULSEWIRE_STRICT = "1";
  if (values.only === undefined && values["all-versions"]) return allVersionSteps;
  if (values.only === undefined) return values.all ? allSteps : quickSteps;
  const full = [...allSteps, ...allVersionSteps];
  // Of two steps with the same name, the later one wins.
  const ordered = values.all || values["all-versions"] ? [...quickSteps, ...full] : [...full, ...quickSteps];
  const known = new Map(ordered.map((step) => [step.name, step]));
  return [...new Set(["build", ...values.only.split(",")])].map((name) => {
    const step = known.get(name);
    if (step === undefined)
      throw new CommandError(`unknown step "${name}"; --only accepts ${[...known.keys()].join(", ")}`);
    return step;
  });
}

/** @type {(step: TestStep, label: string, env: NodeJS.ProcessEnv) => Promise<boolean>} */
async function runCheck({ task, title }, label, env) {
  const [node, ...args] = turbo(task, "--output-logs=errors-only", "--continue=dependencies-successful");
  const { code, output } = await withProgress(label, () =>
    runCommand(node, args, { cwd: repository, env, output: "capture", signalsGroup: true }),
  );
  throwIfInterrupted();
  if (code !== 0) log(output);
  results[code === 0 ? "passed" : "failed"].push(title);
  return code === 0;
}

/** @type {(step: TestStep, label: string, env: NodeJS.ProcessEnv) => Promise<boolean>} */
async function runTests(step, label, env) {
  const cwd = join(repository, step.folder);
  // Vitest ignores a filter that matches nothing, so a renamed file would silently leave the selection.
  const missing = step.files?.find((path) => !existsSync(join(cwd, path)));
  if (missing !== undefined) throw new CommandError(`step "${step.name}" lists ${missing}, which does not exist`);
  const file = join(repository, ".pulsewire", `test-results.${step.name}.json`);
  rmSync(file, { force: true });
  const filters = [...(step.files ?? []), ...(step.isQuick ? ["--tagsFilter=!slow"] : [])];
  const reporters = ["--reporter=minimal", "--reporter=json", `--outputFile=${file}`];
  const args = [vitest, "run", ...(step.args ?? []), ...filters, ...reporters];
  const node = step.node === undefined ? process.execPath : await ensureNode(step.node);
  const path = step.node === undefined ? {} : { PATH: `${dirname(node)}${delimiter}${env.PATH ?? env.Path}` };
  const { code, output } = await withProgress(label, () =>
    runCommand(node, args, { cwd, env: { ...env, ...path, ...step.env }, output: "capture", signalsGroup: true }),
  );
  const hasReport = existsSync(file);
  if (code !== 0 || !hasReport) log(output.replace(expectedWarnings, ""));
  throwIfInterrupted();
  const failedBefore = results.failed.length;
  if (hasReport) addResults(file, step);
  // A run can also fail outside its files: in the global setup or with an unhandled rejection.
  if ((code !== 0 || !hasReport) && results.failed.length === failedBefore)
    results.failed.push(`${step.title}: see its output above`);
  return results.failed.length === failedBefore;
}

/** @type {(file: string, step: TestStep) => void} `file` is a JSON report of vitest */
function addResults(file, step) {
  for (const { name, status: fileStatus, assertionResults } of JSON.parse(readFileSync(file, "utf8")).testResults) {
    const path = `${relative(repository, name)}${step.node === undefined ? "" : ` on Node ${step.node}`}`;
    for (const { status, fullName, tags } of assertionResults) {
      if (step.isQuick && status === "skipped" && tags.includes("slow")) slowCount += 1;
      else (results[status] ?? results.skipped).push(`${path}: ${fullName.trim()}`);
    }
    if (fileStatus === "failed" && !assertionResults.some(({ status }) => status === "failed"))
      results.failed.push(`${path}: a suite hook or an import failed`);
  }
}

function report() {
  const { passed, failed, skipped } = results;
  // Vitest's summary only counts skipped tests, but their titles give the reason.
  list("Skipped", skipped);
  list("Failed", failed);
  log(`\nFinished in ${formatSeconds(performance.now())}.`);
  if (steps === quickSteps) {
    log(
      `\`npm test -- --all\` adds ${slowCount} slow tests, Apache Pulsar, other versions of Node, installs and the docs.`,
    );
  }
  process.exitCode = interruptedCode() ?? (failed.length > 0 ? 1 : 0);
  const count = `${passed.length} passed, ${failed.length} failed${skipped.length === 0 ? "" : `, ${skipped.length} skipped`}`;
  // Keeps the count last when both streams go to one file.
  process.stderr.write("\n", () => process.stdout.write(`${count}\n`));
}

/** @type {(title: string, lines: readonly string[]) => void} */
function list(title, lines) {
  if (lines.length === 0) return;
  log(`\n${title}:`);
  for (const line of lines.slice(0, MAX_LISTED)) log(`  ${line}`);
  if (lines.length > MAX_LISTED) log(`  and ${lines.length - MAX_LISTED} more`);
}
