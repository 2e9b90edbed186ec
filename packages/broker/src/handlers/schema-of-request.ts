import { type SchemaInfo, schemaTypeFromWire, type WireSchema } from "@pulsewire/protocol";
import { propertiesOf } from "./properties.ts";

/**
 * Returns a copy of the client's schema, if any. Like Pulsar, treats an explicit NONE (bytes) schema as a regular
 * schema.
 *
 * @throws ProtocolError INVALID_SCHEMA for an unknown type
 */
export function schemaOf(schema: WireSchema | undefined): SchemaInfo | undefined {
  if (schema === undefined) return undefined;
  const type = schemaTypeFromWire(schema.type);
  // AUTO_CONSUME accepts any schema, so there is nothing to check.
  if (type === "AUTO_CONSUME") return undefined;
  return {
    name: schema.name,
    type,
    schemaData: Buffer.from(schema.schemaData),
    properties: propertiesOf(schema.properties),
  };
}
