import type { Schema as WireSchema } from "../gen/pulsar-api.js";
import type { SchemaInfo } from "./schema-info.ts";
import { schemaTypeFromWire, schemaTypeToWire } from "./schema-type.ts";

/** Converts a schema for use in PRODUCER, SUBSCRIBE and GET_OR_CREATE_SCHEMA. */
export function schemaInfoToWire({ name, type, schemaData, properties }: SchemaInfo): WireSchema {
  const pairs = Object.entries(properties).map(([key, value]) => ({ key, value }));
  return { name, schemaData, type: schemaTypeToWire(type), properties: pairs.length === 0 ? undefined : pairs };
}

/**
 * Converts a schema from GET_SCHEMA_RESPONSE, copying its data.
 *
 * @throws ProtocolError `INVALID_SCHEMA` for an unknown type
 */
export function schemaInfoFromWire({ name, type, schemaData, properties = [] }: WireSchema): SchemaInfo {
  return {
    name,
    type: schemaTypeFromWire(type),
    schemaData: Uint8Array.from(schemaData),
    properties: Object.fromEntries(properties.map(({ key, value }) => [key, value])),
  };
}
