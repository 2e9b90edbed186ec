// The subset of https://standardschema.dev used here. Zod, Valibot, ArkType and others implement it.
import { isPromise } from "../internal/is-promise.ts";
import { TooCostlyError, validateWithinLimit } from "./cost/validation-limit.ts";
import { invalidValue, type ValidationIssue } from "./issues.ts";
import { ownException } from "./own-exceptions.ts";

/**
 * A Standard Schema validator.
 *
 * If a refinement or a transform throws, its exception is the `cause` of the client's error. A definition's `parse()` and
 * `stringify()` throw the exception itself. An Express route and the gateway log it, and do not show it to their caller.
 *
 * A function such as that of `z.preprocess()` gets its value as it is stored. If the validator then rejects a date, a
 * bigint or a null, that is converted and validated again. Inside a union or a fallback, both forms are tried. A field
 * counts as coerced if its validator converts null as it does any other value, as `Number()` does.
 *
 * Pulsewire reads the structure of Zod, Valibot and ArkType. For another library, or a wrapper around a validator, it
 * converts only the values that the validator rejects, with these limits:
 *
 * - A bigint is restored only if the error contains "bigint".
 * - If the validator reports one issue at a time, a value can have at most 32 dates, bigints and nulls. Otherwise, a flat
 *   list can have about 100,000 nulls to convert.
 * - A send rejects a date or a bigint that a fallback or a union would lose. Routes and the gateway cannot see that loss.
 * - A null or a missing field inside a plain union reaches the validator as it is. So does a missing field in a plain
 *   union behind `z.preprocess()`.
 * - A coerced null is found only if the output has `0`, `false`, `"null"` or the date of 1970 in the same field, which
 *   usually takes two or three more validations. A route's `validate` does not look for one.
 * - A null may stay coerced in a required boolean. It also does if the validator returns its own argument, or reports one
 *   issue at a time and gives more than 8 other nulls a value.
 * - A field that converts other values counts as coerced even if it allows null first, as
 *   `z.coerce.number().nullable().transform((n) => n ?? 0)` does. Use `.nullish()` there.
 */
export interface StandardValidator<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => ValidationResult<Output> | Promise<ValidationResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
    /** Present if the validator can export a JSON Schema. */
    readonly jsonSchema?:
      | { readonly output: (options: { readonly target: string }) => Readonly<Record<string, unknown>> }
      | undefined;
  };
}

/** A validator, and the limit on the memory that its issues may take. */
export interface Validation {
  readonly validator: StandardValidator;
  readonly maxValidationBytes?: number | undefined;
}

export type ValidationResult<Output = unknown> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly ValidationIssue[] };

/** Whether a value implements Standard Schema. It may be a function, as ArkType's validators are. */
export function isValidator(value: unknown): value is StandardValidator {
  return typeof Object(value)["~standard"]?.validate === "function";
}

/** A validator's output type. */
export type OutputOf<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["output"];

/** A validator's input type. */
export type InputOf<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["input"];

/**
 * Validates a value and returns the validator's output, e.g. with defaults applied.
 *
 * @throws TypeError with the issues, or what {@link resultOf} throws
 */
export function validate<Output>(
  validator: StandardValidator<unknown, Output>,
  value: unknown,
  maxBytes?: number,
): Output {
  return outputOf(() => resultOf(validator, value, maxBytes));
}

/**
 * Runs a validation and returns its output.
 *
 * @param run is called again if a caller reads more issues than the error holds
 * @throws TypeError with the issues
 */
export function outputOf<Output>(run: () => ValidationResult<Output>): Output {
  const result = run();
  if (result.issues === undefined) return result.value;
  throw invalidValue(result.issues, () => run().issues);
}

/**
 * Validates a value within the memory limit, and returns the output or the issues.
 *
 * @throws TooCostlyError, or the validator's own exception
 * @throws TypeError if the validator is asynchronous, because `message.value` is a getter and cannot wait
 */
export function resultOf<Output>(
  validator: StandardValidator<unknown, Output>,
  value: unknown,
  maxBytes?: number,
): ValidationResult<Output> {
  const standard = validator["~standard"];
  const { vendor } = standard;
  let hint = "";
  try {
    const result = validateWithinLimit(validator, value, maxBytes, undefined, () => standard.validate(value));
    if (!isPromise(result)) return result;
    result.catch(() => {});
    if (vendor === "zod") {
      // Zod answers an exception by running again asynchronously. Zod 3 may then stay asynchronous.
      delete Object(standard).async;
      Object(validator).safeParse?.(value);
      hint = ". Or one of its refinements or transforms has thrown";
    }
  } catch (error) {
    if (error instanceof TooCostlyError) throw error;
    if (!/synchronous parse/i.test(Object(error).message)) throw ownException(error);
  }
  throw new TypeError(`the ${vendor} validator is asynchronous, but schemas require a synchronous one${hint}`);
}
