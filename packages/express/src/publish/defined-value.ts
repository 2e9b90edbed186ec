import { type EncodedValue, encodePublisherInput, isJsonSchema } from "@pulsewire/client/internal";
import { partsOf } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { applicationFaults } from "../http/route-log.ts";
import { invalidJson } from "./lossless-json.ts";
import { encodeValue } from "./payload.ts";
import { schemaMismatch } from "./validation.ts";

export interface DefinedValue {
  /** The value that the producer sends. */
  readonly value: unknown;
  readonly payload: Uint8Array;
  /** Identifies a retry. The payload cannot, because a default such as the current time changes it. */
  readonly source: Uint8Array;
  /** Saves the producer from validating the value again. */
  readonly encoded?: EncodedValue<unknown> | undefined;
}

/**
 * Validates a value without a broker, and restores the dates and bigints that came as JSON. The schema must be loaded.
 *
 * @throws HttpProblem 422 for an invalid value, or 400 for bytes that should be JSON.
 */
export function definedValue(topic: TopicDefinition, given: unknown): DefinedValue {
  const parts = partsOf(topic);
  if (!isJsonSchema(parts.schema)) {
    const payload = encodeValue(given, parts.schema);
    return { value: given, payload, source: payload };
  }
  const result = encodePublisherInput(parts, given);
  if (result.refusal === undefined) {
    const { schema, value, payload, key, source } = result;
    return { value, payload, source, encoded: { schema, value, payload, key } };
  }
  if (result.refusal === "syntax" && given instanceof Uint8Array) throw invalidJson(result.cause as Error);
  const problem = schemaMismatch(result.cause);
  if (result.refusal === "fault") applicationFaults.add(problem);
  throw problem;
}
