// Runs the project's own package manager.
import { CommandError } from "../lib/command-error.mjs";
import { runCommand } from "../lib/run-command.mjs";

/** `files` identify the package manager, and an install may change them. */
export const packageManagers = {
  // An audit would send the names of the packages to the registry.
  npm: { files: ["package-lock.json", "npm-shrinkwrap.json"], install: ["install", "--no-audit", "--no-fund"] },
  pnpm: { files: ["pnpm-lock.yaml", "pnpm-workspace.yaml"], install: ["install", "--no-frozen-lockfile"] },
  yarn: { files: ["yarn.lock", ".yarnrc.yml", ".pnp.cjs", ".pnp.loader.mjs"], install: ["install"] },
};

// npx exports its own state and flags, which are not meant for the project. NODE_ENV=production would remove the
// project's dev dependencies.
const notInherited =
  /^(NODE_ENV|npm_(command|execpath|lifecycle_.*|package_.*|config_(allow_git|call|local_prefix|package|user_agent|yes)))$/i;

/**
 * @param {keyof typeof packageManagers} name
 * @param {string} cwd
 * @param {"inherit" | "capture"} output
 */
export async function install(name, cwd, output) {
  const { code } = await run(name, packageManagers[name].install, cwd, output);
  if (code !== 0) throw new CommandError(`${name} install failed`);
}

/** Returns the root of the npm or Yarn workspace that a package belongs to, or else the package's own directory. */
export async function npmRoot(cwd) {
  const { output } = await run(
    "npm",
    ["prefix", "--loglevel=error", "--no-update-notifier", "--force"],
    cwd,
    "capture",
  );
  return output.trim();
}

/** Returns whether the pnpm workspace at `root` lists `folder`. */
export async function isPnpmMember(root, folder) {
  const { code, output } = await run("pnpm", ["list", "--recursive", "--depth=-1", "--parseable"], root, "capture");
  if (code !== 0) throw new CommandError(`pnpm could not list the workspace ${root}:\n${output.trim()}`);
  return output.split(/\r?\n/).includes(folder);
}

/** Returns the major version of the pnpm that the project runs. */
export async function pnpmMajor(root) {
  const { output } = await run("pnpm", ["--version"], root, "capture");
  const major = /^(\d+)\.\d+\.\d+/m.exec(output)?.[1];
  if (major === undefined) throw new CommandError(`pnpm did not print its version:\n${output.trim()}`);
  return Number(major);
}

async function run(name, args, cwd, output) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([variable]) => !notInherited.test(variable)));
  // In CI, Yarn 2 and newer refuse to change the lockfile by default.
  env.YARN_ENABLE_IMMUTABLE_INSTALLS = "false";
  try {
    // npm does not pass Ctrl-C on to a running script.
    return await runCommand(name, args, { cwd, env, output, signalsGroup: true });
  } catch (error) {
    throw error.code === "ENOENT" ? new CommandError(`${name} is not on the PATH`) : error;
  }
}
