import { execFile } from "node:child_process";
import { cp, mkdir, mkdtemp, readdir, readFile, realpath, rename, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { type Fault, REPOSITORY, sourceWith } from "./fault.ts";

/** The files and folders that the build, the simulation and the tests read. */
const COPIED = /^(packages|scripts|tools|package\.json|tsconfig.*\.json|vitest\.config\.ts)$/;
/** A check that hangs has not caught its fault. */
const TIMEOUT_MS = 600_000;
/** The settings of the outer run, such as its seeds, must not reach a check. */
const OUTER_SETTINGS = /^(VITEST|PULSEWIRE_(MODEL|MODULE|FUZZ)_|NODE_COMPILE_CACHE$)/;
/** How the simulation reports a program that breaks the model. */
const MODEL_FAILURE = /^(PULSEWIRE_MODEL_SEEDS=\d+, shrunk|the example ".*" failed:)/m;

interface Exit {
  readonly isSuccess: boolean;
  readonly output: string;
}

interface VitestReport {
  readonly testResults: readonly { readonly assertionResults: readonly { status: string; fullName: string }[] }[];
}

/** A temporary copy of the built workspace, in which one fault at a time is planted. */
export class WorkspaceCopy {
  readonly #root: string;

  private constructor(root: string) {
    this.#root = root;
  }

  static async create(): Promise<WorkspaceCopy> {
    const root = await realpath(await mkdtemp(join(tmpdir(), "pulsewire-faults-")));
    // pnpm's links between packages are relative, so those in the copy lead to the copy.
    const options = {
      recursive: true,
      verbatimSymlinks: true,
      filter: (path: string) => !/^\.(pulsewire|turbo)$/.test(basename(path)),
    };
    for (const name of await readdir(REPOSITORY)) {
      if (COPIED.test(name)) await cp(join(REPOSITORY, name), join(root, name), options);
    }
    // Vite writes into `node_modules`, so only the dependencies in it are shared.
    await mkdir(join(root, "node_modules"));
    for (const name of await readdir(join(REPOSITORY, "node_modules"))) {
      if (name.startsWith(".") && name !== ".pnpm") continue;
      await symlink(join(REPOSITORY, "node_modules", name), join(root, "node_modules", name), "junction");
    }
    return new WorkspaceCopy(root);
  }

  /**
   * Builds the fault's package and runs its check. Resolves with the failure that the check reports, if any. Rejects if
   * the build fails, or the check ends in another way, such as an import error.
   */
  async check(fault: Fault, { isPlanted }: { readonly isPlanted: boolean }): Promise<string | undefined> {
    const file = join(this.#root, "packages", fault.file);
    const folder = join(this.#root, "packages", packageOf(fault));
    const original = await readFile(file);
    await rename(join(folder, "dist"), join(folder, "dist.original"));
    try {
      if (isPlanted) await writeFile(file, sourceWith(fault));
      await this.#build(folder);
      return await (fault.caughtBy === "simulation" ? this.#simulate() : this.#test(fault.caughtBy));
    } finally {
      await writeFile(file, original);
      await rm(join(folder, "dist"), { recursive: true, force: true });
      await rename(join(folder, "dist.original"), join(folder, "dist"));
    }
  }

  remove(): Promise<void> {
    return rm(this.#root, { recursive: true, force: true });
  }

  /** The type check rejects a fault with an outdated name in it, whose ReferenceError any check would catch. */
  async #build(folder: string): Promise<void> {
    const lenient = ["--noUnusedLocals", "false", "--noUnusedParameters", "false"];
    const { isSuccess, output } = await runNode(
      folder,
      "../../scripts/build/package.mjs",
      "--esm-only",
      "--",
      ...lenient,
    );
    if (!isSuccess) throw new Error(`the build failed:\n${output}`);
  }

  async #simulate(): Promise<string | undefined> {
    const folder = join(this.#root, "packages/conformance");
    const { isSuccess, output } = await runNode(folder, "--import=tsx", "src/planted-faults/first-failure.ts");
    if (isSuccess) return undefined;
    const start = output.search(MODEL_FAILURE);
    if (start < 0) throw new Error(`the simulation failed, but not in a check of the model:\n${output}`);
    // The program of a seed is one long line.
    return output.slice(start).replace(/^\{.*\n/m, "");
  }

  async #test(file: string): Promise<string | undefined> {
    const report = join(this.#root, "report.json");
    await writeFile(report, JSON.stringify({ testResults: [] }));
    const vitest = ["node_modules/vitest/vitest.mjs", "run", "--project=unit-*", "--project=embedded", "--bail=1"];
    const reporters = ["--reporter=minimal", "--reporter=json", `--outputFile=${report}`];
    const { isSuccess, output } = await runNode(this.#root, ...vitest, ...reporters, `packages/${file}`);
    if (isSuccess) return undefined;
    const { testResults }: VitestReport = JSON.parse(await readFile(report, "utf8"));
    const failed = testResults.flatMap((each) => each.assertionResults).find(({ status }) => status === "failed");
    if (failed === undefined) throw new Error(`${file} failed, but not in a test:\n${output}`);
    return `${failed.fullName}\n${output}`;
  }
}

export function packageOf({ file }: Fault): string {
  return file.slice(0, file.indexOf("/"));
}

function runNode(cwd: string, ...args: string[]): Promise<Exit> {
  const inherited = Object.entries(process.env).filter(([name]) => !OUTER_SETTINGS.test(name));
  // The copy builds the fault's package itself, with more lenient flags than Vitest's build would use.
  const env = { ...Object.fromEntries(inherited), PULSEWIRE_SKIP_BUILD: "1" };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env, timeout: TIMEOUT_MS, maxBuffer: Infinity }, (error, stdout, stderr) =>
      resolve({ isSuccess: error === null, output: stdout + stderr }),
    );
  });
}
