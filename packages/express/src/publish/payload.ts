import type { Schema } from "@pulsewire/client";
import { encodeBody, nestedTooDeeply } from "@pulsewire/client/internal";
import { formatValue } from "@pulsewire/protocol/internal";
import { HttpProblem } from "../http/http-problem.ts";
import { toHttpProblem } from "../http/problem-of.ts";
import { applicationFaults } from "../http/route-log.ts";

/** Passes bytes and strings through, and encodes the rest as JSON. @throws HttpProblem 422 if JSON cannot store it */
export function toPayload(value: unknown): Uint8Array | null {
  if (value === null || value instanceof Uint8Array) return value;
  if (value === undefined) throw new HttpProblem(422, "INVALID_MESSAGE", "There is nothing to publish.");
  try {
    return Buffer.from(typeof value === "string" ? value : formatValue(value));
  } catch (cause) {
    if (cause instanceof RangeError) throw toHttpProblem(nestedTooDeeply(cause));
    const problem = new HttpProblem(422, "INVALID_MESSAGE", "The value cannot be stored as JSON.", { cause });
    applicationFaults.add(problem);
    throw problem;
  }
}

/** @throws HttpProblem 422 if the schema, which must be loaded, cannot encode the value */
export function encodeValue(value: unknown, schema: Schema<unknown>): Uint8Array {
  const result = encodeBody(value, schema);
  if (result.problem !== undefined) throw toHttpProblem(result.problem);
  return result.payload;
}
