import { isDate } from "node:util/types";
import { type EncodedValue, schemaOfDefinition } from "@pulsewire/client/internal";
import {
  type DefinitionParts,
  formatJson,
  isOwnException,
  lacksFields,
  parseJson,
  partsOf,
  payloadOfOutput,
  planOf,
  type ValidatingEncode,
  validatingParser,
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
  /** Saves the producer from validating the value again. */
  readonly encoded?: EncodedValue<unknown> | undefined;
}

type Encoded = Pick<DefinedValue, "value" | "payload">;

/**
 * Validates a value without a broker, and restores the dates and bigints that came as JSON. The schema must be loaded.
 *
 * @throws HttpProblem 422 for an invalid value, or 400 for bytes that should be JSON.
 */
export function definedValue(topic: TopicDefinition, given: unknown): DefinedValue {
  const parts = partsOf(topic);
  const { validator } = parts;
  if (!isJsonSchema(parts.schema)) {
    const payload = encodeValue(given, parts.schema);
    return { value: given, payload, source: payload };
  }
  try {
    const source = given instanceof Uint8Array ? given : Buffer.from(toJsonText(given) ?? "");
    const { value, payload } = given === source ? encodeBody(source, parts) : encodeGiven(given, source, parts);
    const key = parts.encodeWithKey?.({ encode: () => payload }, value).key;
    return { value, source, payload, encoded: { schema: schemaOfDefinition(parts), value, payload, key } };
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

/** Lets the validator see a value that JSON would change, such as NaN, a Map or a Date. */
function encodeGiven(value: unknown, json: Uint8Array, parts: DefinitionParts): Encoded {
  const { validator, whenMissing } = parts;
  const needsValue = value === undefined || findLeaf(value, lacksJsonForm) !== undefined;
  // The application may have added a Date to a body whose own dates are still strings.
  const encoded = needsValue ? encode(value, parts) : findLeaf(value, isDate) && encodeIfValid(value, parts);
  if (encoded === undefined) return encodeBody(json, parts);
  // Encoding has stripped the old fields that whenMissing reads.
  if (whenMissing !== undefined && lacksFields(formatJson(value), whenMissing))
    return encodeBody(needsValue ? encoded.payload : json, parts);
  // The key comes from the value as consumers read it. They may read a Date as a string, unless the validator's
  // JSON plan is pure and so says where its Dates are.
  return validator !== undefined && planOf(validator).isPure ? encoded : encodeBody(encoded.payload, parts);
}

function encodeBody(body: Uint8Array, parts: DefinitionParts): Encoded {
  const { validator, maxValidationBytes, whenMissing, schema } = parts;
  if (validator === undefined) return encode(schema.decode(body), parts);
  const json = decoder.decode(body);
  // Unlike a consumer, this tells null from a missing field, as `send()` does. A null in a body may have been NaN.
  const rules = { refusesNullsIn: () => () => true, requiresNulls: true };
  const value = validatingParser({ validator, maxValidationBytes }, "unsafe", rules, planOf)(json, whenMissing);
  const plan = planOf(validator);
  if (!plan.isPure) {
    // A union may reject a date's string in one branch, and strip the field in the next. This throws if it did.
    const dated = withDroppedDates(parseJson(json, "unsafe"), value);
    if (dated !== value) encodeIfValid(dated, parts);
  }
  return encode(value, parts, payloadOfOutput(value, json, plan, schemaOfDefinition(parts)));
}

/** @param known the payload, if the value is already the validator's output */
function encode(given: unknown, parts: DefinitionParts, known?: Uint8Array): Encoded {
  const schema = schemaOfDefinition(parts);
  const validated = known === undefined ? (schema.encode as ValidatingEncode).withOutput?.(given) : undefined;
  if (validated !== undefined) return { value: validated.output, payload: validated.payload };
  return { value: given, payload: known ?? schema.encode(given) };
}

/** @throws TypeError for a valid value that consumers would read differently */
function encodeIfValid(value: unknown, parts: DefinitionParts): Encoded | undefined {
  try {
    return encode(value, parts);
  } catch (error) {
    if (errorsOf(error) !== undefined) return undefined;
    throw error;
  }
}

function lacksJsonForm(leaf: unknown): boolean {
  if (typeof leaf === "number" || isDate(leaf)) return !Number.isFinite(Number(leaf));
  return leaf !== null && !["string", "boolean", "bigint", "undefined"].includes(typeof leaf);
}
