// Reads a test file's `@module-tag` comments. Vitest's own filter would import the file to learn its tags.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { workspacePackages } from "../lib/workspace.mjs";

/** @type {(file: string) => string[]} */
export function moduleTagsOf(file) {
  return [...readFileSync(file, "utf8").matchAll(/^\/\/ @module-tag (\S+)$/gm)].map(([, tag]) => tag);
}

/**
 * Whether a filter such as `!long` rules out every test of the file.
 * @type {(file: string, filters: readonly string[]) => boolean}
 */
export function isFilteredOut(file, filters) {
  return moduleTagsOf(file).some((tag) => filters.includes(`!${tag}`));
}

/** @type {(tag: string) => string[]} */
export function filesTagged(tag) {
  return workspacePackages()
    .map(({ folder }) => join(folder, "test"))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith(".test.ts") && moduleTagsOf(file).includes(tag));
}
