import { parseJson } from "../internal/json.ts";
import { reasonOf } from "../internal/reason-of.ts";
import { checkDefinitionLimits, endOfJsonString } from "../limits/bounded-json.ts";
import { type AvroJson, AvroSchemaError } from "./avro-schema.ts";

/** Parses JSON with comments, as Avro does. @throws AvroSchemaError */
export function parseLenientJson(text: string): AvroJson {
  if (text.startsWith("\uFEFF")) throw new AvroSchemaError("Unexpected byte order mark");
  let value: AvroJson;
  try {
    // Java ignores trailing control characters, such as the terminator of a C string.
    let end = text.length;
    while (text.charCodeAt(end - 1) <= 0x20) end--;
    const json = withoutComments(text.slice(0, end));
    checkDefinitionLimits(json);
    value = parseJson(json, "unsafe") as AvroJson;
  } catch (error) {
    throw new AvroSchemaError(reasonOf(error));
  }
  // Inherited properties such as `constructor` must not be mistaken for schema attributes.
  return withoutPrototypes(value);
}

/** Avoids a regular expression, which would take quadratic time on unterminated strings and comments. */
function withoutComments(text: string): string {
  const parts: string[] = [];
  let copied = 0;
  for (let at = 0; at < text.length;) {
    if (text[at] === '"') at = endOfJsonString(text, at);
    else if (text.startsWith("/*", at) || text.startsWith("//", at)) {
      const terminator = text[at + 1] === "*" ? "*/" : "\n";
      const end = text.indexOf(terminator, at + 2);
      if (end < 0 && terminator === "*/") break;
      const start = at;
      at = end < 0 ? text.length : end + terminator.length;
      // Blanks keep the line and column of a syntax error.
      parts.push(text.slice(copied, start), text.slice(start, at).replace(/[^\r\n]/g, " "));
      copied = at;
    } else at++;
  }
  return [...parts, text.slice(copied)].join("");
}

/** Mutates in place, because null-prototype copies would use V8's slower, larger dictionary mode. */
function withoutPrototypes(value: AvroJson): AvroJson {
  if (typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value)) Object.setPrototypeOf(value, null);
  for (const child of Object.values(value) as AvroJson[]) withoutPrototypes(child);
  return value;
}
