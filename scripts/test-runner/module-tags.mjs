// Reads a test file's `@module-tag` comments. Vitest's own filter would import the file to learn its tags.
import { readFileSync } from "node:fs";

/** @type {(file: string) => string[]} */
export function moduleTagsOf(file) {
  return [...readFileSync(file, "utf8").matchAll(/^\/\/ @module-tag (\S+)$/gm)].map(([, tag]) => tag);
}

/**
 * Whether a filter such as `!slow` rules out every test of the file.
 * @type {(file: string, filters: readonly string[]) => boolean}
 */
export function isFilteredOut(file, filters) {
  return moduleTagsOf(file).some((tag) => filters.includes(`!${tag}`));
}
