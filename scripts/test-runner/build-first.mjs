// Rebuilds changed packages before each run of Vitest. Tests import other packages from `dist/`, so they could otherwise
// pass on code that has since been edited.
import { spawnSync } from "node:child_process";
import { writeSync } from "node:fs";
import { dirname, relative } from "node:path";
import { childEnvironment } from "../lib/child-environment.mjs";
import { log } from "../lib/progress.mjs";
import { turbo } from "../lib/workspace.mjs";
import { ensurePnpm } from "../pnpm.mjs";

/** @import { Reporter, TestSpecification, Vitest } from "vitest/node" */

/** Vitest waits for its reporters before each project's global setup, which may already load `dist/`. @implements {Reporter} */
class Builder {
  /** @type {Vitest} */
  #vitest;
  /** The output of this run's build, if it has failed. @type {string | undefined} */
  #failure;

  /** @param {Vitest} vitest */
  constructor(vitest) {
    this.#vitest = vitest;
  }

  /** @param {readonly TestSpecification[]} files */
  async onTestRunStart(files) {
    const { config, vite } = this.#vitest;
    this.#failure = undefined;
    if (files.length === 0) return;
    // A global setup runs once, so the broker that it starts would keep its old code.
    if (config.watch && files.some(({ project }) => project.config.globalSetup.length > 0)) {
      log("watch mode cannot restart the global setup of these tests after a build; use `vitest run`");
      // After an error in its first run, Vitest would keep watching.
      process.exit(1);
    }
    // Vitest's own root is the current directory, which may be a package's.
    const root = dirname(vite.config.configFile);
    const paths = files.map(({ moduleId }) => relative(root, moduleId).replaceAll("\\", "/"));
    this.#failure = await build(root, paths);
    // An error in a rerun would end watch mode, so there the failure is printed after the results.
    if (this.#failure === undefined || config.watch) return;
    log(this.#failure);
    throw new Error("no test ran, because `pnpm build` failed");
  }

  onTestRunEnd() {
    if (this.#failure !== undefined && this.#vitest.config.watch)
      log(`${this.#failure}\nThe build failed, so the tests above may have run old code.`);
  }
}

/**
 * A plugin for every project. It adds the reporter here, because `--reporter` replaces those in the configuration.
 * @type {import("vitest/config").Plugin}
 */
export const buildFirst = {
  name: "build-first",
  configureVitest({ vitest }) {
    const { reporters } = vitest.config;
    if (process.env.PULSEWIRE_SKIP_BUILD === "1" || reporters.some((each) => each instanceof Builder)) return;
    reporters.push(new Builder(vitest));
  },
};

/**
 * Builds what the tests need. Returns the output if that fails.
 * @type {(root: string, testPaths: readonly string[]) => Promise<string | undefined>}
 */
async function build(root, testPaths) {
  const folders = [...new Set(testPaths.map((path) => /^packages\/[^/]+/.exec(path)?.[0]))];
  // A package's tests need only that package, which turbo builds with its dependencies. Other tests may read any build.
  const filters = folders.includes(undefined) ? [] : folders.map((folder) => `--filter=./${folder}`);
  const [node, ...args] = turbo("build", "--output-logs=errors-only", ...filters);
  const env = childEnvironment(process.env, await ensurePnpm(log));
  // In a terminal, Vitest buffers process.stderr, and the build below blocks the flush.
  writeSync(2, "building what changed ...\n");
  const { status, stdout, stderr } = spawnSync(node, args, { cwd: root, env, encoding: "utf8" });
  return status === 0 ? undefined : `${stdout}${stderr}`;
}
