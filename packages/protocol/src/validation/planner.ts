// The shortcuts that Node takes for a validator.
import { formatJson } from "../internal/json.ts";
import { unlessThrown } from "../internal/unless-thrown.ts";
import { VALUE } from "./conversion/convert.ts";
import { quickWalkOf } from "./conversion/quick-walk.ts";
import { isContainer } from "./fields.ts";
import { MAX_UNPROVEN_LENGTH, type Plan, survives } from "./json-plan.ts";
import type { StandardValidator } from "./standard-schema.ts";
import { toJson, validatedJson } from "./validated-json.ts";
import { zodPlan } from "./zod-plan.ts";

const plans = new WeakMap<StandardValidator, Plan>();

/** Call it no earlier than the first message, because a getter in the schema may refer to a later declaration. */
export function planOf(validator: StandardValidator): Plan {
  const known = plans.get(validator);
  if (known) return known;
  const plan: Plan = {
    ...zodPlan(validator),
    quickWalk: quickWalkOf(validator),
    write(validation, value, read) {
      const isConverted = plan.quickWalk(value, VALUE);
      let result = plan.isPure ? toJson(validation, value, isConverted) : undefined;
      if (result && result[0].length <= MAX_UNPROVEN_LENGTH && survives(plan, result[1], result[2])) return result;
      const input = unlessThrown(() => formatJson(value));
      const isPlain = input !== undefined && isPlainJson(value);
      result ??= toJson(validation, value, isConverted);
      // If the JSON is unchanged, a consumer would parse exactly what was just validated.
      return isPlain && result[0] === input ? result : validatedJson(validation, value, read, input, result);
    },
  };
  plans.set(validator, plan);
  return plan;
}

/** Whether parsing a value's JSON certainly gives the same value. */
function isPlainJson(value: unknown): boolean {
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  if (!isContainer(value)) return value === null || typeof value === "string" || typeof value === "boolean";
  if (value["toJSON"] !== undefined) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainJson(item)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const key in value) if (!isPlainJson(value[key])) return false;
  return true;
}
