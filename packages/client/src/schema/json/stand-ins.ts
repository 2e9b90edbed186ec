// JSON Schemas for the parts of a validator that its library does not describe.
import type { JsonSchema } from "./avro-of-json-schema.ts";

/** Our own keywords, which only a shape reads. */
export const ACCEPTS_NULL = "x-accepts-null";
export const IS_INTERSECTION = "x-intersection";

export type Side = "input" | "output";

export const NEVER: JsonSchema = { not: {} };
/** A shape needs only the fact that there is a default. */
export const DEFAULT: JsonSchema = { default: true };
export const FALLBACK: JsonSchema = { ...DEFAULT, [ACCEPTS_NULL]: true };

/**
 * How the types that JSON Schema lacks are stored. Any other, such as the result of a transform, is untyped. In Avro,
 * that is a union of JSON's types, as are an unknown value and some intersections.
 */
export const STAND_INS: ReadonlyMap<unknown, JsonSchema> = new Map<unknown, JsonSchema>([
  ["date", { type: "string" }],
  ["bigint", { type: "integer" }],
  ["map", { unsupported: "a Map; use a record" }],
  ["set", { unsupported: "a Set; use an array" }],
  ["nan", { unsupported: "NaN; use null" }],
  ["symbol", { unsupported: "a symbol; use a string" }],
]);
