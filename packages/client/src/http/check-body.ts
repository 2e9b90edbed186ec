// Checks an HTTP body against a definition, for Express's routes and the NestJS pipe.

import { type DefinitionParts, InvalidValueError } from "@pulsewire/protocol/internal";
import type { EncodedValue } from "../hidden-options/sending.ts";
import { isJsonSchema } from "../schema/is-schema.ts";
import { encodePublisherInput } from "../schema/publishing/encode-input.ts";
import type { Schema } from "../schema/schema.ts";
import { findLeaf } from "../util/find-leaf.ts";
import { invalidJson, nestedTooDeeply, schemaMismatch } from "./body-problems.ts";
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

/** Validates a body without a broker, and restores the dates and bigints that came as JSON. The schema must be loaded. */
export function checkBody(definition: DefinitionParts, body: unknown): AcceptedBody | RefusedBody {
  if (!isJsonSchema(definition.schema)) return encodeBody(body, definition.schema);
  const result = encodePublisherInput(definition, body);
  if (result.refusal === undefined) {
    const { schema, value, payload, key, source } = result;
    return { value, payload, source, encoded: { schema, value, payload, key } };
  }
  if (result.refusal === "syntax" && body instanceof Uint8Array) return { problem: invalidJson(result.cause as Error) };
  return { problem: schemaMismatch(result.cause), isFault: result.refusal === "fault" };
}

/** Encodes a body as it is. The schema must be loaded. */
export function encodeBody(value: unknown, schema: Schema<unknown>): AcceptedBody | RefusedBody {
  try {
    const payload = schema.split === undefined ? schema.encode(value) : (schema.split(value).value ?? new Uint8Array());
    return { value, payload, source: payload };
  } catch (cause) {
    return { problem: schemaMismatch(cause) };
  }
}

/**
 * Returns a 422 if the value holds an integer from the body that `JSON.parse()` may have rounded.
 *
 * @param value the body, or what the application has made of it
 * @param remedy ends the message
 */
export function roundingProblemOf(body: unknown, value: unknown, remedy = ""): Problem | undefined {
  const rounded = new Set<unknown>();
  let path: ReturnType<typeof findLeaf>;
  try {
    findLeaf(body, (leaf) => {
      // From 1e21 on, JSON has an exponent, which is never read as a bigint.
      if (typeof leaf === "number" && Math.abs(leaf) > Number.MAX_SAFE_INTEGER && Math.abs(leaf) < 1e21) {
        rounded.add(leaf).add(BigInt(leaf));
      }
      return false;
    });
    if (rounded.size > 0) path = findLeaf(value, (leaf) => rounded.has(leaf));
  } catch (cause) {
    if (cause instanceof RangeError) return nestedTooDeeply(cause);
    throw cause;
  }
  if (path === undefined) return undefined;
  const message = `an integer beyond 2^53 may have been rounded${remedy}`;
  return schemaMismatch(new InvalidValueError(message, [{ message, path }]));
}
