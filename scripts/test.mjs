// `npm test`. The last line of its output is the count.
//   --all            adds the steps that take long or need more than Node and npm
//   --all-versions   like --all, but runs everything on every version of Apache Pulsar
//   --only a,b       runs the build and these steps of test-steps.mjs
//   --strict         fails instead of skipping when a tool is missing; same as PULSEWIRE_STRICT=1
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { CommandError } from "./command-error.mjs";
import { repository } from "./pnpm.mjs";
import { formatSeconds, log, withProgress } from "./progress.mjs";
import { interruptedCode, runCommand } from "./run-command.mjs";
import { allSteps, allVersionSteps, quickSteps } from "./test-steps.mjs";
import { prepareWorkspace, throwIfInterrupted, turbo } from "./workspace.mjs";

/** @import { TestStep } from "./test-steps.mjs" */

const MAX_LISTED = 30;
const vitest = join(repository, "node_modules", "vitest", "vitest.mjs");
/** @type {Record<"passed" | "failed" | "skipped", string[]>} */
const results = { passed: [], failed: [], skipped: [] };
/** @type {string[]} */
const timings = [];
/** @type {readonly TestStep[]} */
let steps = [];

try {
  steps = chooseSteps();
  const env = await prepareWorkspace();
  for (const [index, step] of steps.entries()) {
    const label = `[${index + 1}/${steps.length}] ${step.title}`;
    const startedAt = Date.now();
    const ok = await (step.task === undefined ? runTests : runCheck)(step, label, env);
    const outcome = `${ok ? "ok" : "FAILED"} in ${formatSeconds(Date.now() - startedAt)}`;
    log(`${label}: ${outcome}`);
    timings.push(`${step.name}: ${outcome}`);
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
  const known = new Map([...quickSteps, ...allSteps, ...allVersionSteps].map((step) => [step.name, step]));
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
  log(`${label} ...`);
  const file = join(repository, ".pulsewire", `test-results.${step.name}.json`);
  rmSync(file, { force: true });
  const args = [vitest, "run", ...(step.args ?? []), "--reporter=default", "--reporter=json", `--outputFile=${file}`];
  const cwd = join(repository, step.folder);
  const { code } = await runCommand(process.execPath, args, {
    cwd,
    env: { ...env, ...step.env },
    output: "inherit",
    signalsGroup: true,
  });
  throwIfInterrupted();
  const failedBefore = results.failed.length;
  if (existsSync(file)) addResults(file);
  // A run can also fail outside its files: in the global setup or with an unhandled rejection.
  if ((code !== 0 || !existsSync(file)) && results.failed.length === failedBefore)
    results.failed.push(`${step.title}: see its output above`);
  return results.failed.length === failedBefore;
}

/** @param {string} file a JSON report of vitest */
function addResults(file) {
  for (const { name, status: fileStatus, assertionResults } of JSON.parse(readFileSync(file, "utf8")).testResults) {
    const path = relative(repository, name);
    for (const { status, fullName } of assertionResults) {
      (results[status] ?? results.skipped).push(`${path}: ${fullName.trim()}`);
    }
    if (fileStatus === "failed" && !assertionResults.some(({ status }) => status === "failed"))
      results.failed.push(`${path}: a suite hook or an import failed`);
  }
}

function report() {
  const { passed, failed, skipped } = results;
  list(`Finished in ${formatSeconds(performance.now())}`, timings);
  // Vitest's summary only counts skipped tests, but their titles give the reason.
  list("Skipped", skipped);
  list("Failed", failed);
  if (steps === quickSteps) {
    list(
      "`npm test -- --all` adds Apache Pulsar and",
      allSteps.filter((step) => !steps.includes(step)).map(({ title }) => title),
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
