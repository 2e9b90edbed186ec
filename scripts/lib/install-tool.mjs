// Installs a tool from npm into .pulsewire, without a global install.
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { childEnvironment } from "./child-environment.mjs";
import { CommandError, explainInstallFailure } from "./command-error.mjs";
import { remove, renameFolder } from "./files.mjs";
import { interruptedCode, runCommand } from "./run-command.mjs";

/**
 * Replaces `home` with a project that has one package installed.
 * @param {object} tool
 * @param {string} tool.name for error messages, e.g. `pnpm 12.4.2`
 * @param {string} tool.specifier e.g. `pnpm@12.4.2`
 * @param {string} tool.home
 * @param {(project: string) => Promise<boolean>} tool.runs checks the download
 */
export async function installTool({ name, specifier, home, runs }) {
  // Use a staging directory, so that an interrupted download is never mistaken for a complete one.
  const staging = `${home}-${process.pid}`;
  const env = childEnvironment(process.env, undefined);
  try {
    mkdirSync(staging, { recursive: true });
    writeFileSync(join(staging, "package.json"), `${JSON.stringify({ private: true })}\n`);
    const args = ["install", specifier, "--prefix", staging, "--include=optional", "--no-audit", "--no-fund"];
    const [file, ...first] = npmCommand();
    const options = { cwd: staging, env, output: "capture" };
    const { code, output } = await runCommand(
      file,
      [...first, ...args, "--no-update-notifier", "--no-workspaces"],
      options,
    );
    if (interruptedCode() !== undefined) throw new CommandError("interrupted");
    if (code !== 0) throw explainInstallFailure(`failed to download ${name} with npm`, output);
    if (!(await runs(staging))) throw new CommandError(`downloaded ${name}, but it does not run on this machine`);
    remove(home);
    renameFolder(staging, home);
  } catch (error) {
    if (error instanceof CommandError) throw error;
    throw explainInstallFailure(`failed to install ${name}`, String(error));
  } finally {
    remove(staging);
  }
}

/** Prefers running npm's script with the current Node, because the `npm` command needs a shell on Windows. */
function npmCommand() {
  const nodeDir = dirname(process.execPath);
  const scripts = [
    process.env.npm_execpath,
    join(nodeDir, "node_modules", "npm", "bin", "npm-cli.js"),
    join(nodeDir, "..", "lib", "node_modules", "npm", "bin", "npm-cli.js"),
  ];
  const script = scripts.find((path) => path?.endsWith("npm-cli.js") && existsSync(path));
  return script === undefined ? ["npm"] : [process.execPath, script];
}
