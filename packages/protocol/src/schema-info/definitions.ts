import type { SchemaInfo } from "./schema-info.ts";

/** Compares the type and the definition's bytes. */
export function isSameDefinition(a: SchemaInfo, b: SchemaInfo): boolean {
  return a.type === b.type && Buffer.compare(a.schemaData, b.schemaData) === 0;
}

/** Types whose definition is an Avro schema. */
export function hasAvroDefinition({ type }: SchemaInfo): boolean {
  return type === "AVRO" || type === "JSON" || type === "PROTOBUF";
}
