// `npm run reference` builds the documentation site, and prints the address of its home page.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { CommandError } from "./lib/command-error.mjs";
import { log, withProgress } from "./lib/progress.mjs";
import { interruptedCode, runCommand } from "./lib/run-command.mjs";
import { prepareWorkspace, turbo } from "./lib/workspace.mjs";
import { repository } from "./pnpm.mjs";

try {
  const options = { cwd: repository, env: await prepareWorkspace(), output: "capture" };
  const [file, ...args] = turbo("reference", "--output-logs=errors-only");
  const { code, output } = await withProgress("building the site", () => runCommand(file, args, options));
  if (code !== 0) throw new CommandError(`failed to build the site:\n${output}`);
  console.log(pathToFileURL(join(repository, "tools/reference/dist/index.html")).href);
} catch (error) {
  process.exitCode = interruptedCode() ?? 1;
  if (interruptedCode() === undefined)
    log(error instanceof CommandError ? error.message : String(error?.stack ?? error));
}
