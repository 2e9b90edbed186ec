import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { REPOSITORY } from "../planted-faults/fault.ts";

/**
 * Builds the ES modules of an earlier release from git, once. Returns the root of that checkout.
 *
 * @param packages folder names, with each package after its dependencies
 */
export function buildRelease(commit: string, packages: readonly string[]): string {
  const root = join(REPOSITORY, ".pulsewire/releases", [commit, ...packages].join("-"));
  if (existsSync(root)) return root;
  mkdirSync(dirname(root), { recursive: true });
  const folder = mkdtempSync(`${root}-`);
  const input = execFileSync("git", ["archive", commit, ":!*/test/*"], { cwd: REPOSITORY, maxBuffer: Infinity });
  execFileSync("tar", ["-x"], { cwd: folder, input });
  symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"), "junction");
  for (const name of packages) {
    const cwd = join(folder, "packages", name);
    // pnpm's links between packages are relative, so those in the copy lead to the older packages.
    cpSync(join(REPOSITORY, "packages", name, "node_modules"), join(cwd, "node_modules"), {
      recursive: true,
      verbatimSymlinks: true,
    });
    if (name === "protocol") execFileSync(process.execPath, ["scripts/generate.mjs"], { cwd });
    execFileSync(process.execPath, ["../../scripts/build/package.mjs", "--esm-only", "--", "--noCheck"], {
      cwd,
      stdio: "inherit",
    });
  }
  try {
    renameSync(folder, root);
  } catch (error) {
    // Another test file may have finished the same build first.
    if (!existsSync(root)) throw error;
    rmSync(folder, { recursive: true });
  }
  return root;
}
