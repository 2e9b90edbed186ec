import type { SchemaInfo } from "@pulsewire/protocol";

export function schemaText({ schemaData }: SchemaInfo): string {
  return Buffer.from(schemaData.buffer, schemaData.byteOffset, schemaData.byteLength).toString("utf8");
}

/** Compares the type and the definition's bytes. */
export function isSameDefinition(a: SchemaInfo, b: SchemaInfo): boolean {
  return a.type === b.type && Buffer.compare(a.schemaData, b.schemaData) === 0;
}

/** Types whose definition is an Avro schema. */
export function hasAvroDefinition({ type }: SchemaInfo): boolean {
  return type === "AVRO" || type === "JSON" || type === "PROTOBUF";
}
