import { isDate } from "node:util/types";
import type { Schema } from "@pulsewire/client";
import {
  type DefinitionParts,
  fillMissing,
  formatJson,
  isOwnException,
  parseJson,
  partsOf,
  planOf,
  unregisteredSchema,
  validatingParser,
  type WhenMissing,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { isJsonSchema } from "../broker/route-topic.ts";
import { toJsonText } from "../http/json-text.ts";
import { applicationFaults } from "../http/route-log.ts";
import { withDroppedDates } from "./dropped-dates.ts";
import { findLeaf } from "./find-leaf.ts";
import { invalidJson } from "./lossless-json.ts";
import { encodeValue } from "./payload.ts";
import { errorsOf, schemaMismatch } from "./validation.ts";

const decoder = new TextDecoder();

export interface DefinedValue {
  /** The value that the producer sends. */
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
  const { validator, whenMissing, encodeWithKey, schema: ownSchema } = partsOf(topic);
  const schema = validator === undefined ? ownSchema : unregisteredSchema(validator, planOf, whenMissing);
  if (!isJsonSchema(schema)) {
    const payload = encodeValue(given, schema);
    return { value: given, payload, source: payload };
  }
  try {
    const source = given instanceof Uint8Array ? given : Buffer.from(toJsonText(given) ?? "");
    const body = given === source ? source : (encodeUnlessJson(given, schema, whenMissing) ?? source);
    const value = decodeBody(body, schema, partsOf(topic));
    return { value, source, payload: encodeWithKey?.(schema, value).payload ?? schema.encode(value) };
  } catch (cause) {
    const isOwn = isOwnException(cause);
    if (!isOwn && cause instanceof SyntaxError && given instanceof Uint8Array) throw invalidJson(cause);
    const problem = schemaMismatch(cause);
    // A validator reports a bad value as issues. Deep nesting overflows the stack.
    const isCallers = errorsOf(cause) !== undefined || cause instanceof RangeError || cause instanceof SyntaxError;
    if (isOwn || (validator !== undefined && !isCallers)) applicationFaults.add(problem);
    throw problem;
  }
}

/** Unlike a consumer, this does not take a rejected null for a missing field. In a body, it may have been NaN. */
function decodeBody(body: Uint8Array, schema: Schema<unknown>, { validator, whenMissing }: DefinitionParts): unknown {
  if (validator === undefined) return schema.decode(body);
  const json = decoder.decode(body);
  const value = validatingParser(validator, "unsafe", { refusesNullsIn: () => () => true }, planOf)(json, whenMissing);
  if (planOf(validator).isPure) return value;
  // A union may reject a date's string in one branch, and strip the field in the next. This throws if it did.
  const dated = withDroppedDates(parseJson(json, "unsafe"), value);
  if (dated !== value) encodeIfValid(dated, schema);
  return value;
}

/** Lets the validator see a value that JSON would change, such as NaN, a Map or a Date. */
function encodeUnlessJson(value: unknown, schema: Schema<unknown>, whenMissing?: WhenMissing): Uint8Array | undefined {
  if (value === undefined || findLeaf(value, lacksJsonForm) !== undefined) return schema.encode(value);
  // The application may have added a Date to a body whose own dates are still strings.
  const encoded = findLeaf(value, isDate) && encodeIfValid(value, schema);
  // Encoding has stripped the old fields that whenMissing reads.
  return encoded && whenMissing && lacksFields(formatJson(value), whenMissing) ? undefined : encoded;
}

function lacksFields(json: string, whenMissing: WhenMissing): boolean {
  return formatJson(fillMissing(parseJson(json), whenMissing)) !== json;
}

/** @throws TypeError for a valid value that consumers would read differently */
function encodeIfValid(value: unknown, schema: Schema<unknown>): Uint8Array | undefined {
  try {
    return schema.encode(value);
  } catch (error) {
    if (errorsOf(error) !== undefined) return undefined;
    throw error;
  }
}

function lacksJsonForm(leaf: unknown): boolean {
  if (typeof leaf === "number" || isDate(leaf)) return !Number.isFinite(Number(leaf));
  return leaf !== null && !["string", "boolean", "bigint", "undefined"].includes(typeof leaf);
}
