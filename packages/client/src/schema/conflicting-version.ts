import { schemaVersionFromBytes } from "@pulsewire/protocol";
import { RESET_HINT } from "@pulsewire/protocol/internal";
import { describeTarget } from "../connection/server-errors.ts";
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
  const { topic, message, producerName, consumerName, subscription, serverError } = error;
  const newest = await lookup.schema(topic).catch(() => undefined);
  const schemaVersion = newest?.version === undefined ? undefined : schemaVersionFromBytes(newest.version);
  if (newest === undefined || schemaVersion === undefined) return error;
  const hasDefinitions = error.serverMessage?.includes("Unable to read schema") === true;
  const reason = hasDefinitions ? message.replace(describeTarget(error), "") : message.replace(RESET_HINT, "");
  const hint = error.serverMessage?.includes(RESET_HINT) === true ? RESET_HINT : "";
  // Node prints an error with its cause, and the two definitions in the broker's text would bury the conflict.
  const cause = hasDefinitions ? undefined : error;
  const serverMessage = cause?.serverMessage;
  return new IncompatibleSchemaError(
    `the schema is incompatible with the ${newest.info.type} schema of ${topic}, version ${schemaVersion}: ${reason}${hint}`,
    { topic, producerName, consumerName, subscription, serverError, serverMessage, cause, schemaVersion },
  );
}
