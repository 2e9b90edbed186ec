// Checks an HTTP body against a definition or a schema, for Express's routes and the NestJS pipe.

import type { EncodedValue } from "../hidden-options/sending.ts";
import { isJsonSchema } from "../schema/is-schema.ts";
import {
  encodePublisherInput,
  type InputTarget,
  type RefusedInput,
  refusalOfTenant,
} from "../schema/publishing/encode-input.ts";
import type { Schema } from "../schema/schema.ts";
import { invalidJson, schemaMismatch } from "./body-problems.ts";
import { requireNoMisspeltField } from "./misspelt-field.ts";
import type { Problem } from "./problem.ts";

export interface AcceptedBody {
  readonly problem?: undefined;
  /** The value that the producer sends. */
  readonly value: unknown;
  readonly payload: Uint8Array;
  /** Identifies a retry. The payload cannot, because a default such as the current time changes it. */
  readonly source: Uint8Array;
  /** Saves the producer from validating the value again. */
  readonly encoded?: EncodedValue<unknown> | undefined;
}

interface RefusedBody {
  /** 422 for an invalid value, or 400 for bytes that should be JSON. */
  readonly problem: Problem;
  /** Whether the definition's own code is to blame. Log the problem's cause if so. */
  readonly isFault?: boolean;
}

/**
 * Validates a body without a broker, and restores the dates and bigints that came as JSON. The schema must be loaded.
 *
 * @param topic the name of the topic that the value goes to, for the check of its tenant
 */
export function checkBody(target: InputTarget, body: unknown, topic?: string): AcceptedBody | RefusedBody {
  if (!isJsonSchema(target.schema)) {
    const result = encodeBody(body, target.schema);
    const refused = result.problem === undefined ? refusalOfTenant(target, topic, body) : undefined;
    return refused === undefined ? result : refusedBody(refused);
  }
  const result = encodePublisherInput(target, body, { topic });
  if (result.refusal === undefined) {
    const { schema, value, payload, key, source } = result;
    return { value, payload, source, encoded: { schema, value, payload, key } };
  }
  if (result.refusal === "syntax" && body instanceof Uint8Array) return { problem: invalidJson(result.cause as Error) };
  return refusedBody(result);
}

function refusedBody({ refusal, cause }: RefusedInput): RefusedBody {
  return { problem: schemaMismatch(cause), isFault: refusal === "fault" };
}

/** Encodes a body as it is. The schema must be loaded. */
export function encodeBody(value: unknown, schema: Schema<unknown>): AcceptedBody | RefusedBody {
  try {
    const payload = schema.split === undefined ? schema.encode(value) : (schema.split(value).value ?? new Uint8Array());
    if (schema.info?.type === "AVRO") requireNoMisspeltField(value, schema.decode(payload));
    return { value, payload, source: payload };
  } catch (cause) {
    return { problem: schemaMismatch(cause) };
  }
}
