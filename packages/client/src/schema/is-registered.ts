import type { SchemaInfo } from "@pulsewire/protocol";
import { avroIdentity, hasAvroDefinition, isSameDefinition } from "@pulsewire/protocol/internal";
import { parseWriterDefinition } from "./avro/avro-info.ts";
import { findVersion, type SchemaTarget, versionsFrom } from "./topic-versions.ts";

/** Whether a topic has a version that the broker takes for the same schema. */
export async function isRegistered(info: SchemaInfo, target: SchemaTarget): Promise<boolean> {
  const latest = await findVersion(target);
  if (latest === undefined) return false;
  for await (const registered of versionsFrom(latest, target)) if (isSameSchema(info, registered)) return true;
  return false;
}

/** Brokers compare Avro definitions by their meaning, and others byte for byte. */
export function isSameSchema(one: SchemaInfo, other: SchemaInfo): boolean {
  if (isSameDefinition(one, other)) return true;
  if (one.type !== other.type || !hasAvroDefinition(one)) return false;
  try {
    return avroIdentity(parseWriterDefinition(one)) === avroIdentity(parseWriterDefinition(other));
  } catch {
    return false;
  }
}
