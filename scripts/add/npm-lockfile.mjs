// Removes packages from npm's lockfile, so that the next install resolves them again.
import { join } from "node:path";
import { packageManagers } from "./package-manager.mjs";
import { readIfExists, readJson } from "./project.mjs";

/**
 * Returns the new contents of each lockfile that has such a package.
 * @param {string} root
 * @param {(folder: string, entry: { name?: string, inBundle?: boolean }) => boolean} isRemoved
 * @returns {[string, string][]}
 */
export function withoutPackages(root, isRemoved) {
  return packageManagers.npm.files.flatMap((name) => {
    const file = join(root, name);
    const data = readJson(file);
    const packages = Object.entries(data?.packages ?? {});
    const removed = packages.filter(([path, entry]) => isRemoved(join(root, path), entry));
    if (removed.length === 0) return [];
    const isKept = ([path]) => !removed.some(([parent]) => `${path}/`.startsWith(`${parent}/`));
    data.packages = Object.fromEntries(packages.filter(isKept));
    // npm keeps the indentation and the line endings that it finds.
    const [, newline = "\n", indent = "  "] = /(\r?\n)([ \t]+)/.exec(readIfExists(file)) ?? [];
    return [[file, `${JSON.stringify(data, undefined, indent)}\n`.replaceAll("\n", newline)]];
  });
}
