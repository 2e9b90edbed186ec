import type { SchemaInfo } from "@pulsewire/protocol";

export function schemaText({ schemaData }: SchemaInfo): string {
  return Buffer.from(schemaData.buffer, schemaData.byteOffset, schemaData.byteLength).toString("utf8");
}
