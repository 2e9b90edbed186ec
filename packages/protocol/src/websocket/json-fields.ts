import { isRecord } from "../internal/type-guards.ts";
import { unlessThrown } from "../internal/unless-thrown.ts";
import { endOfJsonString, parseBoundedJson } from "../limits/bounded-json.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

/** Parses a JSON object, or returns undefined. */
export function parseJsonObject(text: string): JsonObject | undefined {
  const value = unlessThrown(() => parseBoundedJson(text));
  return isRecord(value) ? value : undefined;
}

/** Parses a client's JSON object. Ignores trailing content, like Pulsar's WebSocket service. */
export function parseLeadingObject(text: string): JsonObject | undefined {
  return parseJsonObject(text) ?? parseJsonObject(text.slice(0, endOfObject(text)));
}

/** Wraps each number of a valid JSON text in quotes, so that parsing keeps it as it was written. */
export function quoteNumbers(text: string): string {
  const quoteOrNumber = /"|[\d-][\d.eE+-]*/g;
  let quoted = "";
  let copied = 0;
  for (let match = quoteOrNumber.exec(text); match !== null; match = quoteOrNumber.exec(text)) {
    if (match[0] === '"') quoteOrNumber.lastIndex = endOfJsonString(text, match.index);
    else {
      quoted += `${text.slice(copied, match.index)}"${match[0]}"`;
      copied = quoteOrNumber.lastIndex;
    }
  }
  return quoted + text.slice(copied);
}

/** Returns the index after the first object's closing brace, or 0 if there is none. */
function endOfObject(text: string): number {
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    else if (isInString) at += char === "\\" ? 1 : 0;
    else if (char === "{") depth += 1;
    else if (char === "}") depth -= 1;
    if (depth === 0 && char === "}" && !isInString) return at + 1;
  }
  return 0;
}

/** Coerces numbers and booleans to strings, like Pulsar's WebSocket service. Returns undefined for non-scalars. */
export function scalarText(value: unknown): string | undefined {
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : undefined;
}

/** Coerces an object's values to strings. Returns undefined if any is not a scalar. */
export function textMap(value: unknown): Readonly<Record<string, string>> | undefined {
  if (!isRecord(value)) return undefined;
  // Avoid a copy in the common case.
  if (Object.values(value).every((member) => typeof member === "string"))
    return value as Readonly<Record<string, string>>;
  const entries: [string, string][] = [];
  for (const [name, member] of Object.entries(value)) {
    const text = scalarText(member);
    if (text === undefined) return undefined;
    entries.push([name, text]);
  }
  return Object.fromEntries(entries);
}
