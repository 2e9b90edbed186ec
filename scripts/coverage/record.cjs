// Records which functions of the packages run. Node preloads it, so it also covers the programs that tests start, which
// Vitest's coverage does not. V8 only notes each function's first call, which costs less than counting blocks.
const { appendFileSync, existsSync, renameSync, writeFileSync } = require("node:fs");
const { Session } = require("node:inspector");
const path = require("node:path");
const { fileURLToPath, pathToFileURL } = require("node:url");
const { threadId } = require("node:worker_threads");

const SAVE_INTERVAL_MS = 1000;
const folder = process.env.PULSEWIRE_COVERAGE;
const packagesUrl = `${pathToFileURL(path.join(__dirname, "..", "..", "packages")).href}/`;
const ownFile = `${process.pid}-${threadId}`;
const session = new Session();
/** The file that has each script's code, by the script's id. @type {Map<string, string>} */
const files = new Map();

/** A session on the same thread answers at once. @type {(method: string, params?: object) => any} */
function ask(method, params) {
  let answer;
  session.post(method, params, (error, result) => {
    answer = error ?? result;
  });
  if (answer instanceof Error) throw answer;
  return answer;
}

/**
 * Offsets refer to the code that ran. For TypeScript, that exists only in this process.
 * @param {{ scriptId: string, url: string }[]} scripts
 */
function saveTransformed(scripts) {
  ask("Debugger.enable");
  for (const { scriptId, url } of scripts) {
    const { scriptSource } = ask("Debugger.getScriptSource", { scriptId });
    const file = path.join(folder, `${url.slice(packagesUrl.length).replaceAll("/", "+")}.${scriptSource.length}.js`);
    files.set(scriptId, file);
    if (existsSync(file)) continue;
    writeFileSync(path.join(folder, ownFile), scriptSource);
    renameSync(path.join(folder, ownFile), file);
  }
  ask("Debugger.disable");
}

/** Appends the functions that have run since the last call. */
function save() {
  const scripts = ask("Profiler.takePreciseCoverage").result.filter(
    ({ url }) => url.startsWith(packagesUrl) && /^[^/]+\/(src|dist)\//.test(url.slice(packagesUrl.length)),
  );
  const transformed = scripts.filter(({ url, scriptId }) => url.endsWith(".ts") && !files.has(scriptId));
  if (transformed.length > 0) saveTransformed(transformed);
  const lines = scripts.map(({ url, scriptId, functions }) => {
    const file = fileURLToPath(url);
    const offsets = functions.filter(({ ranges }) => ranges[0].count > 0).map(({ ranges }) => ranges[0].startOffset);
    return `${JSON.stringify({ path: file, code: files.get(scriptId) ?? file, offsets })}\n`;
  });
  if (lines.length > 0) appendFileSync(path.join(folder, `${ownFile}.jsonl`), lines.join(""));
}

// Recording keeps functions in memory and delays their optimization, which would upset a test of the heap.
const measuresHeap = process.execArgv.some((flag) => /^--(max-old-space-size|expose-gc)/.test(flag));

if (folder !== undefined && !measuresHeap) {
  session.connect();
  ask("Profiler.enable");
  ask("Profiler.startPreciseCoverage", { callCount: false, detailed: false });
  process.on("exit", save);
  // A process that is killed has no exit event.
  setInterval(save, SAVE_INTERVAL_MS).unref();
  globalThis[Symbol.for("pulsewire.saveCoverage")] = save;
}
