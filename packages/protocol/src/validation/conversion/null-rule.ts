// Tells whether a place keeps, rejects or coerces null.
import { formatJson } from "../../internal/json.ts";
import { resultOf } from "../standard-schema.ts";
import type { NullRule, Place } from "./structure.ts";

/** A place that coerces or has a function is asked once, on its first null. */
export function nullRuleOf(place: Place): NullRule {
  const { types, coerces, isOpaque, hasFallback } = place;
  if (types.has("null")) return "kept";
  if (!coerces && !isOpaque) return types.has("any") || hasFallback ? "kept" : "rejected";
  place.nullRule ??= askAboutNull(place);
  return place.nullRule;
}

function askAboutNull(place: Place): NullRule {
  const ofNull = outputFor(place, null);
  if (ofNull === undefined) return "rejected";
  let isConverted = false;
  // Converts as null does. So only a coercion gives it null's output, and a test such as `value ?? 0` does not.
  const toPrimitive = (): null => {
    isConverted = true;
    return null;
  };
  const ofProbe = outputFor(place, { [Symbol.toPrimitive]: toPrimitive });
  if (ofNull === "[false]") return ofProbe === "[true]" ? "coerced" : "kept";
  return isConverted && ofProbe === ofNull && outputFor(place, undefined) !== ofNull ? "coerced" : "kept";
}

/** Returns the JSON of a list with the place's output, or undefined if it does not accept the value. */
export function outputFor({ schema }: Place, value: unknown): string | undefined {
  try {
    const result = resultOf(schema, value);
    return result.issues ? undefined : formatJson([result.value]);
  } catch {
    return undefined;
  }
}

/** Whether an output is the result of Number(), Boolean(), String() or new Date() for null. */
export function looksCoerced(output: unknown): boolean {
  return output === false || output === "null" || (output instanceof Date ? +output : output) === 0;
}

/** Stands for a value that has null where only a coercion would accept it. */
export class CoercedNull {
  readonly path: readonly (string | number)[];

  constructor(path: readonly (string | number)[] = []) {
    this.path = path;
  }
}
