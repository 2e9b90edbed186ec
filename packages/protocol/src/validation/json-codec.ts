// The JSON form of validated values, for every client.
import { OPAQUE, type Planner } from "./json-plan.ts";
import type { Validation } from "./standard-schema.ts";
import { validatedJson } from "./validated-json.ts";

/** The `encode` of a schema with a validator. */
export interface ValidatingEncode {
  (value: unknown): Uint8Array;
  /** Also returns the validator's output. It is on the function, so that a copy with another `encode` loses it. */
  readonly withOutput?: (value: unknown) => { readonly payload: Uint8Array; readonly output: unknown };
}

/**
 * @param parse reads JSON as a consumer does
 * @param planOf requires that `parse` keeps the digits of large integers
 */
export function validatingEncode(
  validation: Validation,
  parse: (json: string) => unknown,
  toBytes: (json: string) => Uint8Array,
  planOf?: Planner,
): ValidatingEncode {
  const withOutput: ValidatingEncode["withOutput"] = (value) => {
    const { json, output } = validatedJson(validation, value, parse, planOf?.(validation.validator) ?? OPAQUE);
    return { payload: toBytes(json), output };
  };
  return Object.assign((value: unknown) => withOutput(value).payload, { withOutput });
}
