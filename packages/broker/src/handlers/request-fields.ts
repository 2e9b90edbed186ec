import type { KeyValue, SchemaInfo, WireSchema } from "@pulsewire/protocol";
import { schemaTypeFromWire } from "@pulsewire/protocol/internal";
import { unpooledCopy } from "../storage/owned-bytes.ts";

/** Converts key-value pairs to a record. The last duplicate key wins. */
export function propertiesOf(pairs: readonly KeyValue[] | undefined): Readonly<Record<string, string>> {
  // Use a null prototype because keys are arbitrary.
  const properties = Object.create(null) as Record<string, string>;
  for (const { key, value } of pairs ?? []) properties[key] = value;
  return properties;
}

/**
 * Returns a copy of the client's schema, if any. Like Pulsar, treats an explicit NONE (bytes) schema as a regular
 * schema.
 *
 * @throws ProtocolError INVALID_SCHEMA for an unknown type
 */
export function schemaOf(schema: WireSchema | undefined): SchemaInfo | undefined {
  if (schema === undefined) return undefined;
  const type = schemaTypeFromWire(schema.type);
  return {
    name: schema.name,
    type,
    schemaData: unpooledCopy(schema.schemaData),
    properties: propertiesOf(schema.properties),
  };
}
