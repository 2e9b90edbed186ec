// Finds the line of the user's code that caused an error.
import { SourceMap } from "node:module";
import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { reasonOf } from "@pulsewire/protocol/internal";

/** Matches a stack frame, or the last line of jiti's message for a syntax error. */
const POSITION = /^ +(at (?:async |.*? \()??)?((?:file:|\/|[A-Za-z]:[\\/]).*?):(\d+):(\d+)\)?$/gm;
/** Our own packages are outside node_modules if they are linked. */
const LIBRARY = /[\\/](node_modules|dist[\\/](esm|cjs))[\\/]|pulsewire\.mjs$/;

const sourceMaps = new Map<string, SourceMap>();

/** Records the inline map of code that runs after one line of helpers. */
export function addSourceMap(file: string, code: string): void {
  const [, map] = /;base64,([\w+/=]+)$/.exec(code) ?? [];
  if (map) sourceMaps.set(resolve(file), new SourceMap(JSON.parse(Buffer.from(map, "base64").toString())));
}

/** Returns the reason on one line, after `path:line` if that is known. */
export function reasonWithLocation(error: unknown): string {
  const reason = reasonOf(error)
    .replace(POSITION, "")
    .replace(/\nRequire stack:.*/s, "")
    .trim()
    .replace(/\s*\n\s*/g, " ");
  const stack = (error instanceof Error && error.stack) || "";
  for (const [, isFrame, place = "", line, column] of stack.matchAll(POSITION)) {
    const file = place.startsWith("file:") ? fileURLToPath(place) : resolve(place);
    if (isFrame && LIBRARY.test(file)) continue;
    const entry = sourceMaps.get(file)?.findEntry(Number(line) - 2, Number(column) - 1);
    const number = entry && "originalLine" in entry ? Number(entry.originalLine) + 1 : Number(line);
    return `${relative(".", file)}${number > 0 ? `:${number}` : ""}: ${reason}`;
  }
  return reason;
}
