import type { SchemaInfo } from "@pulsewire/protocol";
import { PulsarError } from "../../errors.ts";
import type { LookupService } from "../../lookup/lookup-service.ts";
import type { Schema } from "../../schema/schema.ts";

/** Returns a schema that declares `info` but passes payloads through unchanged. */
export function passthroughSchema(info: SchemaInfo | undefined): Schema<Uint8Array> {
  return { info, encode: (payload) => payload, decode: (payload) => payload };
}

/**
 * Returns a version of a topic's schema, by default the latest, or undefined if it cannot be found. Rejects only with
 * retryable errors.
 */
export async function findSchema(
  lookup: Pick<LookupService, "schema">,
  topic: string,
  version?: Uint8Array,
): Promise<SchemaInfo | undefined> {
  try {
    return (await lookup.schema(topic, version))?.info;
  } catch (error) {
    if (PulsarError.isPulsarError(error) && error.retryable) throw error;
    return undefined;
  }
}
