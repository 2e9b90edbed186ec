// Rebuilds changed packages before each run of Vitest. Tests import other packages from `dist/`, so they could otherwise
// pass on code that has since been edited.
import { spawnSync } from "node:child_process";
import { relative } from "node:path";
import { childEnvironment } from "../lib/child-environment.mjs";
import { log } from "../lib/progress.mjs";
import { turbo } from "../lib/workspace.mjs";
import { ensurePnpm } from "../pnpm.mjs";

/**
 * Vitest waits for its reporters before each project's global setup, which may already load `dist/`.
 * @type {import("vitest/node").Reporter}
 */
const reporter = {
  async onTestRunStart(files) {
    const root = files[0]?.project.vitest.config.root;
    if (root === undefined || process.env.PULSEWIRE_SKIP_BUILD === "1") return;
    const paths = files.map(({ moduleId }) => relative(root, moduleId).replaceAll("\\", "/"));
    await build(root, paths);
  },
};

/**
 * A plugin for every project. It adds the reporter here, because `--reporter` replaces those in the configuration.
 * @type {import("vitest/config").Plugin}
 */
export const buildFirst = {
  name: "build-first",
  configureVitest({ vitest }) {
    if (!vitest.config.reporters.includes(reporter)) vitest.config.reporters.unshift(reporter);
  },
};

/** @type {(root: string, testPaths: readonly string[]) => Promise<void>} */
async function build(root, testPaths) {
  const folders = [...new Set(testPaths.map((path) => /^packages\/[^/]+/.exec(path)?.[0]))];
  // A package's tests need only that package, which turbo builds with its dependencies. Other tests may read any build.
  const filters = folders.includes(undefined) ? [] : folders.map((folder) => `--filter=./${folder}`);
  const [node, ...args] = turbo("build", "--output-logs=errors-only", ...filters);
  const env = childEnvironment(process.env, await ensurePnpm(log));
  log("building what changed ...");
  const { status, stdout, stderr } = spawnSync(node, args, { cwd: root, env, encoding: "utf8" });
  if (status === 0) return;
  log(`${stdout}${stderr}`);
  throw new Error("no test ran, because `pnpm build` failed");
}
