import { endOfJsonString, parseDefinitionJson } from "@pulsewire/protocol";
import type { JsonValue } from "../../storage/storage.ts";
import { AvroSchemaError } from "./avro-schema.ts";

/** Parses JSON with comments, as Avro does. @throws AvroSchemaError */
export function parseLenientJson(text: string): JsonValue {
  let value: JsonValue;
  try {
    value = parseDefinitionJson(withoutComments(text)) as JsonValue;
  } catch (error) {
    throw new AvroSchemaError(error instanceof Error ? error.message : String(error));
  }
  // Inherited properties such as `constructor` must not be mistaken for schema attributes.
  return withoutPrototypes(value);
}

/** Avoids a regular expression, which would take quadratic time on unterminated strings and comments. */
function withoutComments(text: string): string {
  const parts: string[] = [];
  let copied = 0;
  for (let at = 0; at < text.length; ) {
    if (text[at] === '"') at = endOfJsonString(text, at);
    else if (text.startsWith("/*", at) || text.startsWith("//", at)) {
      const terminator = text[at + 1] === "*" ? "*/" : "\n";
      const end = text.indexOf(terminator, at + 2);
      if (end < 0 && terminator === "*/") break;
      parts.push(text.slice(copied, at));
      at = end < 0 ? text.length : end + terminator.length;
      copied = at;
    } else at++;
  }
  return [...parts, text.slice(copied)].join(" ");
}

/** Mutates in place, because null-prototype copies would use V8's slower, larger dictionary mode. */
function withoutPrototypes(value: JsonValue): JsonValue {
  if (typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value)) Object.setPrototypeOf(value, null);
  for (const child of Object.values(value) as JsonValue[]) withoutPrototypes(child);
  return value;
}
