// Encodes validated values as JSON. Every client shares this code.
import type { Planner } from "./plan.ts";
import type { Validation } from "./standard-schema.ts";
import { validatedJson } from "./validated-json.ts";

/** The `encode` of a schema with a validator. */
export interface ValidatingEncode {
  (value: unknown): Uint8Array;
  /**
   * Encodes a value, and also returns the validator's output. It is a property of `encode`, so that a copy of the
   * schema with another `encode` does not keep it.
   */
  readonly withOutput?: (value: unknown) => { readonly payload: Uint8Array; readonly output: unknown };
}

/**
 * Returns an `encode` that validates a value and writes the validator's output as JSON.
 *
 * @param parse reads JSON as a consumer does
 * @param planOf pass it only if `parse` keeps the digits of large integers
 */
export function validatingEncode(
  validation: Validation,
  parse: (json: string) => unknown,
  toBytes: (json: string) => Uint8Array,
  planOf?: Planner,
): ValidatingEncode {
  let write: typeof validatedJson | undefined;
  const withOutput: ValidatingEncode["withOutput"] = (value) => {
    write ??= planOf?.(validation.validator).write ?? validatedJson;
    const [json, output] = write(validation, value, parse);
    return { payload: toBytes(json), output };
  };
  return Object.assign((value: unknown) => withOutput(value).payload, { withOutput });
}
