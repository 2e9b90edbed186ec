// The shortcuts that the client takes for a validator.
import {
  formatJson,
  OWN_VALUE,
  type Plan,
  resultOf,
  type StandardValidator,
  smallLengthOf,
  toJson,
  type Validation,
  validate,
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
  const smallLength = smallLengthOf(validator);
  const quickWalk = quickWalkOf(validator);
  const plan: ValidatorPlan = {
    survives: survivalOf(validator),
    read({ maxValidationBytes }, value, source, json, hasLong) {
      if (!quickWalk(value, source, json, hasLong)) return undefined;
      // Short JSON cannot reach the validation limit.
      const isSmall = json && json.length <= smallLength;
      return resultOf(validator, value, isSmall ? Number.POSITIVE_INFINITY : maxValidationBytes);
    },
    write(validation, value, read) {
      const jsonOf = quickWalk(value, OWN_VALUE) ? convertedToJson : toJson;
      const result = plan.survives && jsonOf(validation, value);
      if (result && result[0].length <= MAX_UNPROVEN_LENGTH && plan.survives?.(result[1], result[2])) return result;
      return validatedJson(validation, value, read, result ? () => result : jsonOf);
    },
  };
  plans.set(validator, plan);
  return plan;
}

/** Does the work of `toJson()` for a value that needs no conversion. */
function convertedToJson({ validator, maxValidationBytes }: Validation, value: unknown): ReturnType<typeof toJson> {
  const output = validate(validator, value, maxValidationBytes);
  return [formatJson(output), output, value];
}
