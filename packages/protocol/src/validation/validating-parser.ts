// Reads JSON with a validator, and repairs what JSON or another client could not write as the validator expects it.
import { type JsonBigints, parseJson } from "../internal/json.ts";
import { replaceInUnions } from "./arktype-unions.ts";
import { TooCostlyError } from "./cost/validation-limit.ts";
import { invalidValue, type ValidationIssue } from "./issues.ts";
import type { Planner } from "./json-plan.ts";
import { copyOf, hasCoercedNull, nullTrial, type RefusesNulls, withoutSuspects } from "./optional-nulls.ts";
import { isWrongType, type Replace, replaceRejected, revive } from "./revive-values.ts";
import type { Validation } from "./standard-schema.ts";
import { resultOf, type ValidationResult } from "./standard-schema.ts";
import { fillMissing, type WhenMissing } from "./when-missing.ts";

/** A round repairs any number of values, but can expose further issues, such as a date inside a default. */
const MAX_ROUNDS = 12;

/** What the caller knows about the fields, beyond the validator. */
interface FieldRules {
  /** Changes the fields that a validator rejected, in place. Returns whether it changed any. */
  repair?(value: unknown, issues: readonly ValidationIssue[]): boolean;
  refusesNullsIn(value: unknown): RefusesNulls;
}

/**
 * Returns a function that parses and validates JSON. It restores dates and bigints, and takes null in an optional field
 * for a missing field.
 */
export function validatingParser(
  { validator, maxValidationBytes }: Validation,
  integers: JsonBigints,
  rules?: FieldRules,
  planOf?: Planner,
): (json: string, whenMissing?: WhenMissing) => unknown {
  // The issues reveal the dates and bigints that the plan does not know.
  const check = (value: unknown): ValidationResult =>
    resultOf(validator, planOf?.(validator).restore?.(value) ?? value, maxValidationBytes);

  /** @param known the result for the value as it is stored */
  function repair(value: unknown, hasNull: boolean, whenMissing?: WhenMissing, known?: ValidationResult): unknown {
    const root = { value };
    const { leaveOut, putBack, endProbes, review } = nullTrial(root, rules?.refusesNullsIn(value));
    const convert: Replace = (parent, key, expected) => leaveOut(parent, key) ?? revive(parent[key], expected);
    const resolve = (issues: readonly ValidationIssue[], round: number): boolean => {
      const isAsStored = round === 0 && known !== undefined;
      const mayHideIssues =
        validator["~standard"].vendor === "arktype" && (round > 0 || issues.some((issue) => "errors" in issue));
      const apply = (replace: Replace): boolean =>
        (mayHideIssues && replaceInUnions(validator, root, replace)) || replaceRejected(root, issues, replace);
      return apply(convert) || rules?.repair?.(root.value, issues) || (!isAsStored && apply(putBack)) || endProbes();
    };
    const recheck = (): ValidationResult => check(copyOf(fillMissing(root.value, whenMissing, true)));
    const findIssues = (): ValidationResult["issues"] => recheck().issues;
    let accepted: { readonly value: unknown; readonly fieldCount: number } | undefined;
    try {
      for (let round = 0; ; round++) {
        const result = (round === 0 && known) || recheck();
        if (result.issues && round < MAX_ROUNDS && resolve(result.issues, round)) continue;
        if (result.issues) throw invalidValue(result.issues, findIssues);
        const output = result.value;
        if (!hasNull) return output;
        const { fieldCount, isValid, hasChanged } = review(output);
        // Without a coerced field, the value matched another branch of a union.
        if (accepted && fieldCount < accepted.fieldCount) return accepted.value;
        if (!hasChanged || (isValid && round >= MAX_ROUNDS)) return output;
        if (isValid) accepted = { value: output, fieldCount };
      }
    } catch (error) {
      // Only leaving out a coerced null caused this error.
      if (accepted) return accepted.value;
      throw error;
    }
  }

  return (json, whenMissing) => {
    const parse = (): unknown => fillMissing(parseJson(json, integers), whenMissing);
    const input = parse();
    const hasNull = whenMissing !== undefined || json.includes("null");
    let isHopeless = false;
    try {
      const result = check(input);
      if (!result.issues && !(hasNull && hasCoercedNull(input, result.value))) return result.value;
      const first = result.issues?.[0];
      isHopeless = first !== undefined && isWrongType(first, input) && !rules?.repair?.(input, [first]);
      // The validator may have changed its input. That does no harm if the repair only removes false issues.
      return repair(isHopeless ? input : parse(), hasNull, whenMissing, result);
    } catch (error) {
      // A pure validator names every null that it rejects.
      if (!hasNull || isHopeless || error instanceof TooCostlyError || planOf?.(validator).isPure) throw error;
      try {
        const value = parse();
        const read = (each: unknown): unknown => repair(each, true, whenMissing);
        const found = withoutSuspects(value, check, read, rules?.refusesNullsIn(value));
        if (found) return found.value;
      } catch {
        // The first error describes the value as it is stored.
      }
      throw error;
    }
  };
}
