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

/**
 * Returns the `id` of a JSON Schema, the format clients used before protocol version 13. Returns undefined if the data
 * is not a JSON Schema.
 */
export function legacyJsonSchemaId(schemaData: Uint8Array): { readonly id: string | undefined } | undefined {
  let json: unknown;
  try {
    json = parseDefinitionJson(Buffer.from(schemaData).toString("utf8"));
  } catch {
    return undefined;
  }
  // Java treats null as an empty schema.
  if (json === null) return { id: undefined };
  if (typeof json !== "object" || Array.isArray(json)) return undefined;
  const { type, $ref, id } = json as Record<string, unknown>;
  if (!TYPES.has(type) && typeof $ref !== "string") return undefined;
  return { id: typeof id === "string" ? id : undefined };
}
