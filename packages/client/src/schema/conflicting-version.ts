import { schemaVersionFromBytes } from "@pulsewire/protocol";
import { IncompatibleSchemaError, PulsarError } from "../errors.ts";
import type { LookupService } from "../lookup/lookup-service.ts";

/**
 * Adds the topic's latest schema version to an IncompatibleSchemaError, since brokers omit it. Returns the error
 * unchanged if it has another type or the lookup fails.
 */
export async function withConflictingVersion(error: unknown, lookup: Pick<LookupService, "schema">): Promise<unknown> {
  if (!PulsarError.isPulsarError(error) || error.code !== "INCOMPATIBLE_SCHEMA" || error.topic === undefined) {
    return error;
  }
  const { topic, message, producerName, consumerName, serverError } = error;
  const newest = await lookup.schema(topic).catch(() => undefined);
  const schemaVersion = newest?.version === undefined ? undefined : schemaVersionFromBytes(newest.version);
  if (newest === undefined || schemaVersion === undefined) return error;
  return new IncompatibleSchemaError(
    `the schema is incompatible with the topic's ${newest.info.type} schema, version ${schemaVersion}: ${message}`,
    { topic, producerName, consumerName, serverError, cause: error, schemaVersion },
  );
}
