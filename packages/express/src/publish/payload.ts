import type { Schema } from "@pulsewire/client";
import { encodeBody, nestedTooDeeply, toJsonText } from "@pulsewire/client/internal";
import { HttpProblem } from "../http/http-problem.ts";
import { toHttpProblem } from "../http/problem-of.ts";

/** Passes bytes and strings through, and encodes the rest as JSON. @throws HttpProblem 422 if not serializable */
export function toPayload(value: unknown): Uint8Array | null {
  if (value === null || value instanceof Uint8Array) return value;
  const text = typeof value === "string" ? value : stringify(value);
  if (text === undefined) throw new HttpProblem(422, "INVALID_MESSAGE", "There is nothing to publish.");
  return Buffer.from(text);
}

function stringify(value: unknown): string | undefined {
  try {
    return toJsonText(value);
  } catch (cause) {
    throw cause instanceof RangeError ? toHttpProblem(nestedTooDeeply(cause)) : cause;
  }
}

/** @throws HttpProblem 422 if the schema, which must be loaded, cannot encode the value */
export function encodeValue(value: unknown, schema: Schema<unknown>): Uint8Array {
  const result = encodeBody(value, schema);
  if (result.problem !== undefined) throw toHttpProblem(result.problem);
  return result.payload;
}
