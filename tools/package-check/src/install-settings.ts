import { symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import { createOutsideFolder } from "./outside-folder.ts";
import type { WatchedRegistry } from "./registry.ts";

/** Returns settings with the given Yarn on the PATH, and a new cache for it. */
export function installSettings(
  registry: WatchedRegistry,
  root: string,
  yarn = "yarn",
): Readonly<Record<string, string>> {
  const home = createOutsideFolder({}, root);
  symlinkSync(createRequire(import.meta.url).resolve(`${yarn}/bin/yarn.js`), join(home, "yarn"));
  const PATH = `${home}${delimiter}${process.env["PATH"]}`;
  const cache = yarn === "yarn" ? "YARN_CACHE_FOLDER" : "YARN_GLOBAL_FOLDER";
  const { YARN_REGISTRY, ...others } = registry.settings;
  // Yarn 2 and newer reject the settings of Yarn 1. CI makes pnpm and Yarn refuse to change a lockfile.
  return { ...(yarn === "yarn" ? registry.settings : others), PATH, [cache]: join(home, "cache"), CI: "true" };
}
