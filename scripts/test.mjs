// `npm test` runs the build, lint and the files tagged `quick`. The last line of its output is the count.
//   --gate           runs the local and pulsar tiers
//   --all            runs all three tiers, repeats no test, and measures coverage
//   --all-versions   like --all, but runs everything on every version of Apache Pulsar
//   --all-changes    like --all, but checks every generated definition change instead of a sample
//   --only a,b       runs the build and these steps or tiers of test-runner/tiers.mjs
//   --coverage       lists the published functions that no test runs
//   --strict         fails instead of skipping when a tool is missing; same as PULSEWIRE_STRICT=1
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { recordingEnv } from "./coverage/measure.mjs";
import { reportCoverage } from "./coverage/report.mjs";
import { CommandError } from "./lib/command-error.mjs";
import { remove } from "./lib/files.mjs";
import { formatSeconds, log, withProgress } from "./lib/progress.mjs";
import { interruptedCode, runCommand } from "./lib/run-command.mjs";
import { prepareWorkspace, throwIfInterrupted, turbo } from "./lib/workspace.mjs";
import { repository } from "./pnpm.mjs";
import { isFailed, MAX_REPEATS, repeatFailures } from "./test-runner/results.mjs";
import { runVitest } from "./test-runner/run-vitest.mjs";
import { isCovered, quickSteps, tiers, versionSteps } from "./test-runner/tiers.mjs";

/** @import { TestStep } from "./test-runner/tiers.mjs" */

const MAX_LISTED = 30;
/** @type {Record<"passed" | "failed" | "skipped" | "repeated", string[]>} */
const results = { passed: [], failed: [], skipped: [], repeated: [] };
/** The output of the steps that needed a repeat. It includes the broker's state. @type {string[]} */
const firstFailures = [];
/** Whether any step chose a file's tests with the same tags. Titles can contain a random seed. @type {Map<string, boolean>} */
const chosen = new Map();
/** @type {{ file: string, durationMs: number }[]} */
const fileTimes = [];
/** @type {readonly TestStep[]} */
let steps = [];
let isQuick = false;

try {
  const flag = { type: "boolean" };
  const { values: flags } = parseArgs({
    options: {
      gate: flag,
      all: flag,
      "all-versions": flag,
      "all-changes": flag,
      coverage: flag,
      strict: flag,
      only: { type: "string" },
    },
  });
  if (flags.strict) process.env.PULSEWIRE_STRICT = "1";
  if (flags["all-changes"]) {
    process.env.PULSEWIRE_CHANGES = "all";
    flags.all = true;
  }
  steps = chooseSteps(flags);
  isQuick = steps === quickSteps;
  const isAll = flags.all || flags["all-versions"];
  process.env.PULSEWIRE_FUZZ_SECONDS ??= isAll ? "10" : "2";
  log(`testing on Node ${process.versions.node}`);
  // The steps start Node with the same modules hundreds of times.
  const env = { ...(await prepareWorkspace()), NODE_COMPILE_CACHE: join(repository, ".pulsewire", "compile-cache") };
  // A cached module has its imports resolved, which would go stale when a file moves.
  env.PULSEWIRE_MODULE_CACHE = join(repository, ".pulsewire", "module-cache");
  remove(env.PULSEWIRE_MODULE_CACHE);
  // The first step builds everything, so Vitest need not.
  env.PULSEWIRE_SKIP_BUILD = "1";
  const coverage = isAll || flags.coverage ? join(repository, ".pulsewire", "coverage") : undefined;
  if (coverage !== undefined) recordCoverage(coverage);
  await runSteps(env, !isAll);
  if (coverage !== undefined) log(`\n${await reportCoverage(coverage)}`);
  if (isAll && flags.only === undefined && results.failed.length === 0) {
    for (const [group, isChosen] of chosen) if (!isChosen) results.failed.push(`no step runs the tests of ${group}`);
  }
} catch (error) {
  const isExpected = error instanceof CommandError || String(error?.code).startsWith("ERR_PARSE_ARGS");
  results.failed.push(isExpected ? error.message : String(error?.stack ?? error));
}
report();

/** @type {(flags: { gate?: boolean, all?: boolean, "all-versions"?: boolean, only?: string }) => readonly TestStep[]} */
function chooseSteps(flags) {
  const all = Object.values(tiers).flat();
  const everything = [...all, ...versionSteps];
  if (flags.only === undefined) {
    if (flags["all-versions"]) return everything;
    if (flags.all) return all;
    return flags.gate ? [...tiers.local, ...tiers.pulsar] : quickSteps;
  }
  const known = new Map([...Object.entries(tiers), ...everything.map((step) => [step.name, [step]])]);
  const named = ["build", ...flags.only.split(",")].flatMap((name) => {
    if (known.has(name)) return known.get(name);
    throw new CommandError(`unknown step "${name}"; --only accepts ${[...known.keys()].join(", ")}`);
  });
  return [...new Set(named)];
}

/** @type {(folder: string) => void} */
function recordCoverage(folder) {
  remove(folder);
  mkdirSync(folder, { recursive: true });
  steps = steps.map((step) => (isCovered(step) ? { ...step, env: { ...step.env, ...recordingEnv(folder) } } : step));
}

/** @type {(env: NodeJS.ProcessEnv, mayRepeat: boolean) => Promise<void>} */
async function runSteps(env, mayRepeat) {
  let background;
  for (const [index, step] of steps.entries()) {
    if (step.task === undefined) await background;
    throwIfInterrupted();
    const label = `[${index + 1}/${steps.length}] ${step.name}`;
    const startedAt = Date.now();
    const run = () =>
      step.task === undefined ? runTests(step, env, mayRepeat && step.mayRepeat) : runCheck(step, env);
    const logResult = (ok) => log(`${label}: ${ok ? "ok" : "FAILED"} in ${formatSeconds(Date.now() - startedAt)}`);
    if (step.isInBackground) {
      log(`${label} ...`);
      background = run().then(logResult, (error) => results.failed.push(`${step.name}: ${error}`));
      continue;
    }
    const ok = await withProgress(label, run);
    logResult(ok);
    // The other steps would test stale output.
    if (!ok && step.name === "build") break;
  }
  await background;
}

/** @type {(step: TestStep, env: NodeJS.ProcessEnv) => Promise<boolean>} */
async function runCheck({ task, name }, env) {
  const [node, ...args] = turbo(task, "--output-logs=errors-only", "--continue=dependencies-successful");
  const { code, output } = await runCommand(node, args, {
    cwd: repository,
    // tsc and the type-aware linter are Go programs, which by default spend a third of their time on garbage collection.
    env: { GOGC: "300", ...env },
    output: "capture",
    signalsGroup: true,
  });
  throwIfInterrupted();
  if (code !== 0) log(output);
  results[code === 0 ? "passed" : "failed"].push(name);
  return code === 0;
}

/** @type {(step: TestStep, env: NodeJS.ProcessEnv, mayRepeat?: boolean) => Promise<boolean>} */
async function runTests(step, env, mayRepeat) {
  const { tests, times, output } = await runVitest(step, env);
  const limit = mayRepeat ? MAX_REPEATS - results.repeated.length : 0;
  const repeated = await repeatFailures(tests, limit, async (failed) => {
    const second = await runVitest(step, env, failed);
    if (second.tests.some(isFailed)) log(`The repeat failed too:\n${second.output}`);
    return second;
  });
  const ok = repeated.length > 0 || !tests.some(isFailed);
  if (repeated.length > 0) firstFailures.push(output);
  if (!ok) log(output);
  for (const test of tests) {
    const group = `${test.file} with the tags [${test.tags.join(", ")}]`;
    chosen.set(group, chosen.get(group) || test.status !== "filtered");
    results[repeated.includes(test) ? "repeated" : test.status]?.push(`${test.file}: ${test.title} (${step.name})`);
  }
  fileTimes.push(...times.map(({ file, durationMs }) => ({ file: `${file} (${step.name})`, durationMs })));
  return ok;
}

function report() {
  const { passed, failed, skipped, repeated } = results;
  if (!isQuick) {
    const slowest = fileTimes.sort((a, b) => b.durationMs - a.durationMs).slice(0, 10);
    list(
      "Slowest files",
      slowest.map(({ file, durationMs }) => `${formatSeconds(durationMs)}: ${file}`),
    );
  }
  // Vitest's summary only counts skipped tests, but their titles give the reason.
  list("Skipped", skipped);
  list("First failures of the repeated tests", firstFailures);
  list("Passed only when repeated; find the cause of each", repeated);
  list("Failed", failed);
  log(`\nFinished in ${formatSeconds(performance.now())}.`);
  if (isQuick) log("`npm test -- --gate` adds the other tests, the docs and Apache Pulsar.");
  process.exitCode = interruptedCode() ?? (failed.length > 0 ? 1 : 0);
  const others = Object.entries({ skipped, repeated }).filter(([, { length }]) => length > 0);
  const counts = [...Object.entries({ passed, failed }), ...others].map(([name, { length }]) => `${length} ${name}`);
  // Keeps the count last when both streams go to one file.
  process.stderr.write("\n", () => process.stdout.write(`${counts.join(", ")}\n`));
}

/** @type {(title: string, lines: readonly string[]) => void} */
function list(title, lines) {
  if (lines.length === 0) return;
  log(`\n${title}:`);
  for (const line of lines.slice(0, MAX_LISTED)) log(`  ${line}`);
  if (lines.length > MAX_LISTED) log(`  and ${lines.length - MAX_LISTED} more`);
}
