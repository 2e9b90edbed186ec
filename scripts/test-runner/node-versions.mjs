// The versions of Node that the tests run on. Installs them from npm into .pulsewire.
// `node scripts/test-runner/node-versions.mjs` installs the main version and prints the directory to add to PATH.
import "../lib/check-node.cjs";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { CommandError } from "../lib/command-error.mjs";
import { installTool } from "../lib/install-tool.mjs";
import { log } from "../lib/progress.mjs";
import { interruptedCode, runCommand } from "../lib/run-command.mjs";
import { repository } from "../pnpm.mjs";

/** CI runs on this version. */
export const mainVersion = "24.24.0";

/** The tests of the quick run also run on these. The first is the oldest that `engines` allows. */
export const otherVersions = ["20.19.0", "22.24.0", "26.15.1"];

const isWindows = process.platform === "win32";
const platform = isWindows ? "win" : process.platform;
// The build for Apple silicon has a different name.
const packageName = `node-${platform === "darwin" && process.arch === "arm64" ? "bin-" : ""}${platform}-${process.arch}`;

/** @type {(project: string) => string} */
const executableIn = (project) => join(project, "node_modules", packageName, "bin", isWindows ? "node.exe" : "node");

/**
 * Installs a version of Node, unless it is installed already.
 * @param {string} version
 * @returns {Promise<string>} the executable
 */
export async function ensureNode(version) {
  const home = join(repository, ".pulsewire", `node-${version}`);
  if (existsSync(executableIn(home))) return executableIn(home);
  log(`downloading Node ${version} (first run only)`);
  const runs = async (project) => {
    const options = { cwd: project, env: process.env, output: "capture" };
    return (await runCommand(executableIn(project), ["--version"], options)).output.trim() === `v${version}`;
  };
  await installTool({ name: `Node ${version}`, specifier: `${packageName}@${version}`, home, runs });
  return executableIn(home);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    console.log(dirname(await ensureNode(mainVersion)));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    console.error(error.message);
    process.exitCode = interruptedCode() ?? 1;
  }
}
