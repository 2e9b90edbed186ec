import { parseDefinitionJson } from "@pulsewire/protocol";

const TYPES: ReadonlySet<unknown> = new Set([
  "any",
  "array",
  "boolean",
  "integer",
  "null",
  "number",
  "object",
  "string",
]);

/** The `id` of a JSON Schema, which clients before protocol version 13 sent for JSON; undefined where the text is none. */
export function legacyJsonSchemaId(schemaData: Uint8Array): { readonly id: string | undefined } | undefined {
  let json: unknown;
  try {
    json = parseDefinitionJson(Buffer.from(schemaData).toString("utf8"));
  } catch {
    return undefined;
  }
  // The Java library's reader takes it for a schema that says nothing.
  if (json === null) return { id: undefined };
  if (typeof json !== "object" || Array.isArray(json)) return undefined;
  const { type, $ref, id } = json as Record<string, unknown>;
  if (!TYPES.has(type) && typeof $ref !== "string") return undefined;
  return { id: typeof id === "string" ? id : undefined };
}
