// The JSON form of validated values, for every client.
import { type JsonBigints, parseJson } from "../internal/json.ts";
import type { ValueIssue } from "./invalid-value.ts";
import { OPAQUE, type Planner } from "./json-plan.ts";
import { reviveValues } from "./revive-values.ts";
import { type StandardValidator, toIssue, type ValidationIssue, validate } from "./standard-schema.ts";
import { validatedJson } from "./validated-json.ts";
import { fillMissing, type WhenMissing } from "./when-missing.ts";

/** A repair can expose the next issue, such as a date inside a default, or the next date in an ArkType union. */
const MAX_REPAIRS = 10;

/** Changes the fields that a validator rejected, in place. Returns whether it changed any. */
export type FieldRepair = (value: unknown, issues: readonly ValueIssue[]) => boolean;

/** The `encode` of a schema with a validator. */
export interface ValidatingEncode {
  (value: unknown): Uint8Array;
  /** Also returns the validator's output. It is on the function, so that a copy with another `encode` loses it. */
  readonly withOutput?: (value: unknown) => { readonly payload: Uint8Array; readonly output: unknown };
}

/** Returns a function that parses and validates JSON, and restores its dates and bigints. */
export function validatingParser(
  validator: StandardValidator,
  integers: JsonBigints,
  repairFields?: FieldRepair,
  planOf?: Planner,
): (json: string, whenMissing?: WhenMissing) => unknown {
  return (json, whenMissing) => {
    const parse = (): unknown => fillMissing(parseJson(json, integers), whenMissing);
    const repairs: (readonly ValidationIssue[])[] = [];
    // The issues reveal the dates and bigints that the plan does not know.
    const { restore = (value: unknown) => value } = planOf?.(validator) ?? OPAQUE;
    return validate(validator, restore(parse()), (issues) => {
      if (repairs.push(issues) > MAX_REPAIRS) return undefined;
      // Starts again, because each run may have transformed the value in place.
      const root = { value: parse() };
      let hasChanged = false;
      for (const found of repairs) {
        const isRepaired = repairFields?.(root.value, Array.from(found, toIssue)) === true;
        hasChanged = reviveValues(root, found) || isRepaired;
      }
      return hasChanged ? restore(root.value) : undefined;
    });
  };
}

/**
 * @param parse reads JSON as a consumer does
 * @param planOf requires that `parse` keeps the digits of large integers
 */
export function validatingEncode(
  validator: StandardValidator,
  parse: (json: string) => unknown,
  toBytes: (json: string) => Uint8Array,
  planOf?: Planner,
): ValidatingEncode {
  const withOutput: ValidatingEncode["withOutput"] = (value) => {
    const { json, output } = validatedJson(validator, value, parse, planOf?.(validator) ?? OPAQUE);
    return { payload: toBytes(json), output };
  };
  return Object.assign((value: unknown) => withOutput(value).payload, { withOutput });
}
