// The shortcuts that the client takes for a validator.
import {
  formatJson,
  isContainer,
  OWN_VALUE,
  type Plan,
  type StandardValidator,
  smallLengthOf,
  toJson,
  unlessThrown,
  validatedJson,
} from "@pulsewire/protocol/internal";
import { quickWalkOf } from "./quick-walk.ts";
import { type Survives, survivalOf } from "./zod-plan.ts";

export interface ValidatorPlan extends Plan {
  /** Undefined unless the validator is pure. */
  readonly survives: Survives | undefined;
}

/** The longest JSON that a plan alone can prove readable. Only reading back shows that longer JSON is within a limit. */
export const MAX_UNPROVEN_LENGTH = 1_000_000;

const plans = new WeakMap<StandardValidator, ValidatorPlan>();

/** Call it no earlier than the first message, because a getter in the schema may refer to a later declaration. */
export function planOf(validator: StandardValidator): ValidatorPlan {
  const known = plans.get(validator);
  if (known) return known;
  const plan: ValidatorPlan = {
    survives: survivalOf(validator),
    smallLength: smallLengthOf(validator),
    quickWalk: quickWalkOf(validator),
    write(validation, value, read) {
      const isConverted = plan.quickWalk(value, OWN_VALUE);
      let result = plan.survives && toJson(validation, value, isConverted);
      if (result && result[0].length <= MAX_UNPROVEN_LENGTH && plan.survives?.(result[1], result[2])) return result;
      const input = unlessThrown(() => formatJson(value));
      const isPlain = input !== undefined && isPlainJson(value);
      result ??= toJson(validation, value, isConverted);
      // If the JSON is unchanged, a consumer would parse exactly what was just validated.
      return isPlain && result[2] === value && result[0] === input
        ? result
        : validatedJson(validation, value, read, input, result);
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
