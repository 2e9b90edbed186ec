// Tells whether a place keeps, rejects or coerces null.
import { isPromise } from "../../internal/is-promise.ts";
import { formatJson } from "../../internal/json.ts";
import { type SharedLimit, TooCostlyError, validateWithinLimit } from "../cost/validation-limit.ts";
import type { ValidationResult } from "../standard-schema.ts";
import { comparable } from "./scalars.ts";
import type { NullRule, Place } from "./structure.ts";

/** Stands for a value that has null where only a coercion would accept it. It holds the path of that null. */
export class CoercedNull extends Array<string | number> {}

export function refusalOf(path: CoercedNull): ValidationResult {
  return { issues: [{ message: "null is not allowed, because it would be coerced", path }] };
}

/** A place with a function is asked once, on its first null. */
export function nullRuleOf(place: Place): NullRule {
  const { types } = place;
  if (types.has("null")) return "kept";
  const isAny = types.has("any");
  if (!place.isOpaque && !(isAny && place.coerces))
    return place.coerces ? "coerced" : isAny || place.hasFallback ? "kept" : "rejected";
  place.nullRule ??= askAboutNull(place);
  return place.nullRule;
}

function askAboutNull(place: Place): NullRule {
  const ofNull = outputFor(place, null);
  if (!ofNull) return "rejected";
  if (ofNull === "[null]") return "kept";
  let isConverted = false;
  const ofProbe = outputFor(
    place,
    nullProbe(() => (isConverted = true)),
  );
  const isCoerced =
    ofNull === "[false]"
      ? ofProbe === "[true]" && outputFor(place, 0) === ofNull
      : isConverted && ofProbe === ofNull && outputFor(place) !== ofNull;
  return isCoerced ? "coerced" : "kept";
}

/** Converts as null does. So only a coercion gives it null's output, and a test such as `value ?? 0` does not. */
export function nullProbe(onConvert: () => unknown): object {
  return {
    [Symbol.toPrimitive]() {
      onConvert();
      return null;
    },
  };
}

/** Returns the JSON of a list with the place's output, or undefined if it does not accept the value. */
export function outputFor(place: Place, value?: unknown): string | undefined {
  const result = ask(place, value);
  return result && formatJson(result);
}

/** Whether an output is the result of Number(), Boolean(), String() or new Date() for null. A date may be formatted. */
export function looksCoerced(output: unknown): boolean {
  if (typeof output === "string") return /^(null$|1970-01-01)/.test(output);
  return output === false || comparable(output) === 0;
}

/**
 * Validates a value that the place's functions may not expect. Returns a list with the output, or undefined if they
 * reject the value or throw.
 */
export function ask({ schema }: Place, value: unknown, limit?: SharedLimit): [output: unknown] | undefined {
  // Zod's standard method answers an exception by running again asynchronously, which can leave an unhandled rejection.
  const run = (): unknown => Object(schema).safeParse?.(value) ?? schema["~standard"].validate(value);
  try {
    const result = Object(validateWithinLimit(schema, value, limit?.maxValidationBytes, limit, run));
    if (!isPromise(result))
      return (result.success ?? !result.issues) ? [result.success ? result.data : result.value] : undefined;
    result.catch(() => {});
  } catch (error) {
    if (error instanceof TooCostlyError) throw error;
    if (!/synchronous parse/i.test(Object(error).message)) return undefined;
  }
  // A route's validator may be asynchronous. It cannot be asked, so it gets the value as it is.
  return [value];
}
