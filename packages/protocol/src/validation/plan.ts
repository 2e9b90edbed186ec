import type { Source } from "./conversion/convert.ts";
import type { StandardValidator, Validation, ValidationResult } from "./standard-schema.ts";
import type { validatedJson } from "./validated-json.ts";

/** A validator's shortcuts, which affect only speed. */
export interface Plan {
  /** Converts parsed JSON in place and validates it. Returns undefined if it needs `convert()`. */
  readonly read: (
    validation: Validation,
    value: unknown,
    source: Source,
    json?: string,
    hasLong?: boolean,
  ) => ValidationResult | undefined;
  readonly write: typeof validatedJson;
}

/** The binary client passes one in. A page does without, to keep its bundle small. */
export type Planner = (validator: StandardValidator) => Plan;
