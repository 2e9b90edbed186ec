import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { runOrThrow } from "./run-program.ts";

/** Prefers running npm's script with the current Node, because the `npm` command needs a shell on Windows. */
function npmCommand(): readonly [string, ...string[]] {
  const nodeDir = dirname(process.execPath);
  const scripts = [
    join(nodeDir, "node_modules", "npm", "bin", "npm-cli.js"),
    join(nodeDir, "..", "lib", "node_modules", "npm", "bin", "npm-cli.js"),
  ];
  const script = scripts.find(existsSync);
  return script === undefined ? ["npm"] : [process.execPath, script];
}

type Settings = Readonly<Record<string, string>>;

/** Runs npm, which must succeed, and returns its output. */
export function npm(args: readonly string[], cwd: string, settings: Settings = {}): string {
  const [file, ...first] = npmCommand();
  return runOrThrow(file, [...first, ...args, "--no-audit", "--no-fund", "--no-update-notifier"], cwd, settings);
}

/** Runs Yarn 1, which must succeed, against the registry that npm uses. */
export function yarn(args: readonly string[], cwd: string): string {
  const script = createRequire(import.meta.url).resolve("yarn/bin/yarn.js");
  const registry = npm(["config", "get", "registry", "--loglevel=error"], cwd).trim();
  // In the shared cache, Yarn keeps a copy of every local tarball it has ever installed.
  const settings = { YARN_REGISTRY: registry, YARN_CACHE_FOLDER: join(cwd, ".yarn-cache") };
  return runOrThrow(process.execPath, [script, ...args], cwd, settings);
}

/** Runs pnpm, which must succeed. */
export function pnpm(args: readonly string[], cwd: string): string {
  return runOrThrow("pnpm", args, cwd);
}
