import { isDate } from "node:util/types";
import type { Schema } from "@pulsewire/client";
import { partsOf } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { isJsonSchema } from "../broker/route-topic.ts";
import { toJsonText } from "../http/json-text.ts";
import { findLeaf } from "./find-leaf.ts";
import { invalidJson } from "./lossless-json.ts";
import { encodeValue } from "./payload.ts";
import { errorsOf, schemaMismatch } from "./validation.ts";

export interface DefinedValue {
  /** What the definition's producer sends. */
  readonly value: unknown;
  readonly payload: Uint8Array;
  /** Identifies a retry. The payload cannot, because a default such as the current time changes it. */
  readonly source: Uint8Array;
}

/**
 * Validates a value without a broker, and restores the dates and bigints that came as JSON. The schema must be loaded.
 *
 * @throws HttpProblem 422 for an invalid value, or 400 for bytes that should be JSON.
 */
export function definedValue(topic: TopicDefinition, given: unknown): DefinedValue {
  const { schema, encodeWithKey } = partsOf(topic);
  if (!isJsonSchema(schema)) {
    const payload = encodeValue(given, schema);
    return { value: given, payload, source: payload };
  }
  try {
    const source = given instanceof Uint8Array ? given : Buffer.from(toJsonText(given) ?? "");
    const value = schema.decode(given === source ? source : (encodeUnlessJson(given, schema) ?? source));
    return { value, source, payload: encodeWithKey?.(schema, value).payload ?? schema.encode(value) };
  } catch (cause) {
    throw cause instanceof SyntaxError && given instanceof Uint8Array ? invalidJson(cause) : schemaMismatch(cause);
  }
}

/** Lets the validator see a value that JSON would change, such as NaN, a Map or a Date. */
function encodeUnlessJson(value: unknown, schema: Schema<unknown>): Uint8Array | undefined {
  if (value === undefined || findLeaf(value, lacksJsonForm) !== undefined) return schema.encode(value);
  if (findLeaf(value, isDate) === undefined) return undefined;
  try {
    return schema.encode(value);
  } catch (error) {
    // The application may have added a Date to a body whose own dates are still strings.
    if (errorsOf(error) !== undefined) return undefined;
    throw error;
  }
}

function lacksJsonForm(leaf: unknown): boolean {
  if (typeof leaf === "number" || isDate(leaf)) return !Number.isFinite(Number(leaf));
  return leaf !== null && !["string", "boolean", "bigint", "undefined"].includes(typeof leaf);
}
