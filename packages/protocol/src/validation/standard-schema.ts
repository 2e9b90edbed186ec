// The subset of https://standardschema.dev used here. Zod, Valibot, ArkType and others implement it.
import { isPromise } from "../internal/is-promise.ts";
import { InvalidValueError, type ValueIssue } from "./invalid-value.ts";

/** A Standard Schema validator. */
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

type ValidationResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly ValidationIssue[] };

export interface ValidationIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** ArkType's validators are functions. */
export function isValidator(value: unknown): boolean {
  return typeof Object(value)["~standard"]?.validate === "function";
}

/** A validator's output type. */
export type OutputOf<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["output"];

/** A validator's input type. */
export type InputOf<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["input"];

/**
 * Validates a value and returns the validator's output, e.g. with defaults applied.
 *
 * @param repair returns a value without some of these issues, or undefined if it cannot
 * @throws TypeError listing every issue, or if the validator is asynchronous (`message.value` is a getter)
 */
export function validate<Output>(
  validator: StandardValidator<unknown, Output>,
  value: unknown,
  repair?: (issues: readonly ValidationIssue[]) => unknown,
): Output {
  const { vendor, validate: check } = validator["~standard"];
  const result = check(value);
  if (isPromise(result)) {
    result.catch(() => {});
    // Zod answers an exception in a refinement by running again asynchronously.
    const thrown = vendor === "zod" ? ". Or one of its refinements or transforms has thrown" : "";
    throw new TypeError(`the ${vendor} validator is asynchronous, but schemas require a synchronous one${thrown}`);
  }
  if (result.issues === undefined) return result.value;
  const repaired = repair?.(result.issues);
  if (repaired !== undefined) return validate(validator, repaired, repair);
  const issues = Array.from(result.issues, toIssue);
  throw new InvalidValueError(issues.map(textOf).join("; "), issues);
}

export function toIssue(issue: ValidationIssue): ValueIssue {
  return { message: issue.message, path: pathOf(issue) };
}

export function pathOf({ path = [] }: ValidationIssue): ValueIssue["path"] {
  const keys = Array.from(path, (part) => (typeof part === "object" ? part.key : part));
  return keys.map((key) => (typeof key === "number" ? key : String(key)));
}

function textOf({ message, path }: ValueIssue): string {
  return path.length === 0 ? message : `${path.join(".")}: ${message}`;
}
