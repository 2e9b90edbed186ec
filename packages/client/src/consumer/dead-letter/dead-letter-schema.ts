import type { SchemaInfo } from "@pulsewire/protocol";
import { PulsarError } from "../../errors.ts";
import type { LookupService } from "../../lookup/lookup-service.ts";
import type { Message } from "../../message.ts";
import type { Schema } from "../../schema/schema.ts";

/** Returns a schema that declares `info` but passes payloads through unchanged. */
export function passthroughSchema(info: SchemaInfo | undefined): Schema<Uint8Array> {
  return {
    // AUTO_CONSUME is not a writer schema.
    info: info?.type === "AUTO_CONSUME" ? undefined : info,
    encode: (payload) => payload,
    decode: (payload) => payload,
  };
}

/**
 * Returns the message's writer schema, which may differ from the consumer's, or undefined if it has none or it cannot
 * be found. Rejects only with retryable errors.
 */
export async function writerSchemaOf<T>(
  { topic, schemaVersion }: Message<T>,
  lookup: Pick<LookupService, "schema">,
): Promise<Schema<Uint8Array> | undefined> {
  if (schemaVersion === undefined || schemaVersion.length === 0) return undefined;
  try {
    const written = await lookup.schema(topic, schemaVersion);
    return written === undefined ? undefined : passthroughSchema(written.info);
  } catch (error) {
    if (PulsarError.isPulsarError(error) && error.retryable) throw error;
    return undefined;
  }
}
