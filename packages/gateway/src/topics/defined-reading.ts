import { Schema } from "@pulsewire/client";
import { acceptingAnySchema } from "@pulsewire/client/internal";
import type { AllowedTopics } from "./allowed-topics.ts";

const PAYLOADS = acceptingAnySchema(Schema.bytes);

/**
 * Returns the schema of a session's consumer or reader. A topic with a definition is meant to have a schema, and a page
 * that reads it first must not make the broker refuse the consumers that declare one.
 */
export function readingSchemaOf(
  topics: readonly string[],
  allowTopics: AllowedTopics | undefined,
): Schema<Uint8Array> | undefined {
  return topics.some((topic) => allowTopics?.definitionOf(topic) !== undefined) ? PAYLOADS : undefined;
}
