import { parseBoundedJson } from "../limits/bounded-json.ts";

/** A JSON object as parsed, nothing known about its members. */
export type JsonObject = Readonly<Record<string, unknown>>;

/**
 * The object that a text begins with, or undefined when it begins with no JSON or something else. What follows the object is
 * passed over, as the service does.
 */
export function parseJsonObject(text: string): JsonObject | undefined {
  try {
    const value = parseBoundedJson(text);
    return isJsonObject(value) ? value : undefined;
  } catch {
    const end = endOfObject(text);
    return end === text.length ? undefined : parseJsonObject(text.slice(0, end));
  }
}

/** Where the brace stands that closes the first one, plus one; the length of the text when there is none. */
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
  return text.length;
}

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Text of a scalar, as the service takes numbers and booleans for texts; undefined for anything else. */
export function scalarText(value: unknown): string | undefined {
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : undefined;
}

/** The members of an object as texts, or undefined when one is no scalar. */
export function textMap(value: unknown): Readonly<Record<string, string>> | undefined {
  if (!isJsonObject(value)) return undefined;
  // As they nearly always are: then nothing needs to be made.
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
