import { type SchemaInfo, schemaVersionToBytes } from "@pulsewire/protocol";
import { isSchemaType, memberText, packKeyValue, parseJson } from "@pulsewire/protocol/internal";
import { LookupError } from "../errors.ts";
import type { TopicSchema } from "./lookup-service.ts";

/** Parses a schema from the admin REST API. @throws LookupError if it is invalid */
export function topicSchemaOfJson(json: Readonly<Record<string, unknown>>, topic: string): TopicSchema {
  const { type, data, properties = {}, version } = json;
  if (typeof type !== "string" || !isSchemaType(type) || typeof data !== "string") {
    throw new LookupError("the broker returned an invalid or unsupported schema", { topic });
  }
  const schemaData = type === "KEY_VALUE" ? pairOf(data) : Buffer.from(data, "utf8");
  const info: SchemaInfo = { name: topic, type, schemaData, properties: properties as SchemaInfo["properties"] };
  return { info, version: Number.isSafeInteger(version) ? schemaVersionToBytes(BigInt(version as number)) : undefined };
}

/** The key and value schemas are nested JSON, or an empty string if they have no definition. */
function pairOf(data: string): Uint8Array {
  parseJson(data);
  // For Apache Pulsar, a default of 0 instead of 0.0 makes another schema, so the digits must stay.
  return packKeyValue({ key: definitionOf(memberText(data, "key")), value: definitionOf(memberText(data, "value")) });
}

function definitionOf(half: string): Uint8Array {
  return Buffer.from(half === '""' ? "" : half, "utf8");
}
