// Reads JSON with a validator, and repairs what JSON or another client could not write as the validator expects it.

import { type JsonBigints, parseJson } from "../internal/json.ts";
import { replaceInUnions } from "./arktype-unions.ts";
import { heldLimitOf, TooCostlyError } from "./cost/validation-limit.ts";
import type { ValidationIssue } from "./issues.ts";
import type { Planner } from "./json-plan.ts";
import { withMissingNulls } from "./missing-nulls.ts";
import { copyOf, hasCoercedNull, nullTrial, type RefusesNulls, withoutSuspects } from "./optional-nulls.ts";
import { nonNullFields, requiredFields } from "./required-field.ts";
import { isWrongType, type Replace, rejectedValue, replaceRejected, revive } from "./revive-values.ts";
import { outputOf, resultOf, type Validation, type ValidationResult } from "./standard-schema.ts";
import { fillMissing, type WhenMissing } from "./when-missing.ts";

/**
 * Limits the rounds of validating and repairing one value. A round repairs any number of fields, but can expose further
 * issues, such as a date inside a default.
 *
 * So it also limits the dates, bigints and nulls in one value if a round finds only one of them:
 * - with a validator that reports only its first issue, such as Valibot with `abortEarly`;
 * - in an ArkType union whose branches disagree on a field's type, and have no required field or literal that tells
 *   them apart.
 */
const MAX_ROUNDS = 12;

/** Rules for fields that the validator does not express, such as the defaults of an Avro definition. */
interface FieldRules {
  /** Changes the fields that a validator rejected, in place. Returns whether it changed any. */
  repair?(value: unknown, issues: readonly ValidationIssue[]): boolean;
  refusesNullsIn(value: unknown): RefusesNulls;
}

interface ParserOptions extends Validation {
  /** Set for a publisher's input, in which a missing field does not stand for null. */
  readonly requiresNulls?: boolean;
}

/**
 * Returns a function that parses and validates JSON. It restores dates and bigints. It reads null in an optional field
 * as a missing field, and a missing nullable field as null.
 */
export function validatingParser(
  { validator, maxValidationBytes, requiresNulls }: ParserOptions,
  integers: JsonBigints,
  rules?: FieldRules,
  planOf?: Planner,
): (json: string, whenMissing?: WhenMissing) => unknown {
  // The plan (see json-plan.ts) restores the dates and bigints that it knows. The issues reveal the others.
  const check = (value: unknown): ValidationResult =>
    resultOf(validator, planOf?.(validator).restore?.(value) ?? value, maxValidationBytes);

  /**
   * Validates a value in rounds. Between them, it revives rejected values and leaves out or puts back nulls, in place.
   *
   * @param known the validator's result for the value as it is stored, which saves the first validation
   */
  function repair(
    value: unknown,
    hasNull: boolean,
    whenMissing?: WhenMissing,
    known?: ValidationResult,
  ): ValidationResult {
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
    let accepted: { readonly value: unknown; readonly fieldCount: number } | undefined;
    try {
      for (let round = 0; ; round++) {
        const result = (round === 0 && known) || check(copyOf(fillMissing(root.value, whenMissing, true)));
        if (result.issues && round < MAX_ROUNDS && resolve(result.issues, round)) continue;
        if (result.issues || !hasNull) return accepted ?? result;
        const { fieldCount, isValid, hasChanged } = review(result.value);
        // Fewer fields mean that leaving out a coerced null made the value match another branch of a union.
        if (accepted && fieldCount < accepted.fieldCount) return accepted;
        if (!hasChanged || (isValid && round >= MAX_ROUNDS)) return result;
        if (isValid) accepted = { value: result.value, fieldCount };
      }
    } catch (error) {
      // The value was valid until a coerced null was left out, so the earlier result stands.
      if (accepted) return accepted;
      throw error;
    }
  }

  /** Reads a failed value again without some of its coerced nulls. Returns undefined if that does not make it valid. */
  function rescue(parse: () => unknown, whenMissing?: WhenMissing): ValidationResult | undefined {
    // A pure plan without a `check` means that the validator coerces nothing.
    const plan = planOf?.(validator);
    if (plan?.isPure && plan.check === undefined) return undefined;
    try {
      const value = parse();
      const output = (each: unknown): unknown => outputOf(() => repair(each, true, whenMissing));
      return withoutSuspects(value, check, output, rules?.refusesNullsIn(value));
    } catch {
      // The first failure describes the value as it is stored.
      return undefined;
    }
  }

  function resultFor(json: string, whenMissing?: WhenMissing): ValidationResult {
    const parse = (): unknown => fillMissing(parseJson(json, integers), whenMissing);
    const result = read(parse, whenMissing !== undefined || json.includes("null"), whenMissing);
    if (!result.issues || requiresNulls) return result;
    return withMissingNulls(result, {
      parse,
      check,
      read: (each, skipsRepair) => read(each, true, whenMissing, skipsRepair),
      refusesNull: nonNullFields(validator),
      limitBytes: heldLimitOf(json.length, maxValidationBytes),
    });
  }

  function read(
    parse: () => unknown,
    hasNull: boolean,
    whenMissing?: WhenMissing,
    skipsRepair?: (issues: readonly ValidationIssue[]) => boolean,
  ): ValidationResult {
    const input = parse();
    try {
      const stored = check(input);
      if (!stored.issues && !(hasNull && hasCoercedNull(input, stored.value))) return stored;
      const { issues = [] } = stored;
      if (skipsRepair?.(issues)) return stored;
      const isRequired = requiredFields(validator);
      const isRequiredNull = (issue: ValidationIssue): boolean =>
        hasNull && !whenMissing && rejectedValue(issue, input) === null && isRequired(issue);
      const first = issues[0];
      if (first && (isRequiredNull(first) || isWrongType(first, input)) && !rules?.repair?.(input, [first])) {
        // The value stays invalid, and a repair only removes false issues, such as those of dates. So the repair can
        // reuse `input`, even though the validator may have changed it.
        return issues.every(isRequiredNull) ? stored : repair(input, hasNull, whenMissing, stored);
      }
      const repaired = repair(parse(), hasNull, whenMissing, stored);
      return (repaired.issues && hasNull && rescue(parse, whenMissing)) || repaired;
    } catch (error) {
      const rescued = hasNull && !(error instanceof TooCostlyError) && rescue(parse, whenMissing);
      if (rescued) return rescued;
      throw error;
    }
  }

  return (json, whenMissing) => outputOf(() => resultFor(json, whenMissing));
}
