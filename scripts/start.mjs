// `npm start` runs a broker and the sample apps from a fresh clone, using only Node and npm. Arguments are forwarded:
// npm start -- --pulsar
import { join } from "node:path";
import { CommandError } from "./command-error.mjs";
import { repository } from "./pnpm.mjs";
import { log, withProgress } from "./progress.mjs";
import { interruptedCode, runCommand } from "./run-command.mjs";
import { prepareWorkspace, throwIfInterrupted, turbo } from "./workspace.mjs";

const main = join(repository, "apps", "start", "dist", "esm", "main.js");

try {
  const env = await prepareWorkspace();
  const [file, ...args] = turbo("build", "--filter=@pulsewire/start", "--output-logs=errors-only");
  const build = await withProgress("building", () =>
    runCommand(file, args, { cwd: repository, env, output: "capture" }),
  );
  throwIfInterrupted();
  if (build.code !== 0) throw new CommandError(`the build failed:\n${build.output}`);
  const options = { cwd: repository, env, output: "inherit" };
  const { code } = await runCommand(process.execPath, [main, ...process.argv.slice(2)], options);
  process.exitCode = code;
} catch (error) {
  process.exitCode = interruptedCode() ?? 1;
  if (interruptedCode() === undefined)
    log(error instanceof CommandError ? error.message : String(error?.stack ?? error));
}
