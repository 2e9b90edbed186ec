// Finds the line of the user's code that caused an error.
import { existsSync, readFileSync } from "node:fs";
import type { SourceMap } from "node:module";
import { basename, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";

/** The maps of the files that we compiled, by path. */
export const sourceMaps: Map<string, SourceMap> = new Map();

/** Matches a stack frame, or the line before a syntax error. */
const POSITION = /^(?: +at (?:async |.*? \()??)?((?:file:|\/|[A-Za-z]:\\).*?):(\d+)(?::(\d+))?\)?$/gm;
/** Our own packages are outside node_modules if they are linked. */
const LIBRARY = /[\\/](node_modules|dist[\\/](esm|cjs))[\\/]/;

/** Returns `path:line`, relative to the current folder. */
export function locationOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const [, missing, importer] = /^Cannot find \w+ '(.*)' imported from (.*)/.exec(error.message) ?? [];
  if (missing && importer && existsSync(importer)) {
    const lines = readFileSync(importer, "utf8").split("\n");
    const isImport = (line: string): boolean =>
      /(?:from|import)\W+(.*)/.exec(line)?.[1]?.includes(basename(missing)) ?? false;
    return format(importer, lines.findIndex(isImport) + 1);
  }
  for (const [, place = "", line, column] of stackOf(error).matchAll(POSITION)) {
    const file = place.startsWith("file:") ? fileURLToPath(place) : place;
    if (LIBRARY.test(file) || file.endsWith("pulsewire.mjs")) continue;
    const entry = column ? sourceMaps.get(file)?.findEntry(Number(line) - 1, Number(column) - 1) : undefined;
    return format(file, entry && "originalLine" in entry ? Number(entry.originalLine) + 1 : Number(line));
  }
  return undefined;
}

function stackOf(error: Error): string {
  try {
    // Node adds the position of an ES module's syntax error to the stack only when a script throws it.
    if (error instanceof SyntaxError) runInNewContext("throw error", { error });
  } catch {
    // It is the same error.
  }
  return error.stack ?? "";
}

function format(file: string, line: number): string {
  return relative(".", file) + (line > 0 ? `:${line}` : "");
}
