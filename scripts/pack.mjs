// `npm run pack -- client broker` packs the named packages (default: all) and their workspace dependencies, then prints
// the command to install the tarballs in another project.
import { mkdirSync } from "node:fs";
import { join, relative } from "node:path";
import { CommandError } from "./lib/command-error.mjs";
import { remove } from "./lib/files.mjs";
import { log, withProgress } from "./lib/progress.mjs";
import { publishedPackages } from "./lib/published-packages.mjs";
import { interruptedCode, runCommand } from "./lib/run-command.mjs";
import { prepareWorkspace, throwIfInterrupted, turbo } from "./lib/workspace.mjs";
import { repository } from "./pnpm.mjs";

const target = join(repository, ".pulsewire", "packages");

try {
  const chosen = choose(process.argv.slice(2));
  const env = await prepareWorkspace();
  remove(target);
  mkdirSync(target, { recursive: true });
  const filters = chosen.map(({ name }) => `--filter=${name}`);
  await withProgress("building", () => run(turbo("build", "--output-logs=errors-only", ...filters), repository, env));
  const files = [];
  for (const { folder, name, version } of chosen) {
    const file = join(target, `${name.replace("@", "").replace("/", "-")}-${version}.tgz`);
    await run(["pnpm", "pack", "--out", file], folder, env);
    files.push(file);
  }
  console.log(`npm install ${files.join(" ")}`);
} catch (error) {
  process.exitCode = interruptedCode() ?? 1;
  if (interruptedCode() === undefined)
    log(error instanceof CommandError ? error.message : String(error?.stack ?? error));
}

/** Returns the published packages in the named directories, plus their workspace dependencies. */
function choose(names) {
  const published = publishedPackages();
  const short = ({ folder }) => relative(join(repository, "packages"), folder);
  const unknown = names.find((name) => !published.some((each) => short(each) === name));
  if (unknown !== undefined)
    throw new CommandError(`unknown package "${unknown}"; expected one of ${published.map(short).join(", ")}`);
  const chosen = new Set(published.filter((each) => names.length === 0 || names.includes(short(each))));
  for (const { dependencies = {} } of chosen) {
    for (const each of published) if (each.name in dependencies) chosen.add(each);
  }
  return [...chosen];
}

async function run([file, ...args], cwd, env) {
  const { code, output } = await runCommand(file, args, { cwd, env, output: "capture" });
  throwIfInterrupted();
  if (code !== 0) throw new CommandError(`${[file, ...args].join(" ")} failed:\n${output}`);
}
