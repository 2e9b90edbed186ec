import { nestedTooDeeply, toFieldErrors } from "@pulsewire/client/internal";
import { TooCostlyError, validateWithinLimit } from "@pulsewire/protocol/internal";
import { type Callbacks, wrongResult } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { toHttpProblem } from "../http/problem-of.ts";

/** A single validation error. */
export interface ValidationIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** The validated value, or a list of issues. */
export type ValidationResult =
  { readonly value: unknown; readonly issues?: undefined } | { readonly issues: readonly ValidationIssue[] };

/** Validates a request body. */
export type Validate = (value: unknown) => ValidationResult | Promise<ValidationResult>;

/** A schema that implements https://standardschema.dev, or a function. */
export type Validator = Validate | { readonly "~standard": { readonly validate: Validate } };

/** Returns the validator's output. @throws HttpProblem with the given status and the issues in `errors` */
export async function validated(
  validator: Validator,
  value: unknown,
  status: 400 | 422,
  callbacks: Callbacks,
  maxBytes: number | undefined,
): Promise<unknown> {
  let result: unknown;
  try {
    result = await callbacks.wait(
      "validate",
      "~standard" in validator ? validateWithinLimit(validator, value, maxBytes) : validator(value),
    );
  } catch (cause) {
    if (cause instanceof RangeError && cause.message.includes("call stack"))
      throw toHttpProblem(nestedTooDeeply(cause));
    if (!(cause instanceof TooCostlyError)) throw cause;
    result = { issues: cause.issues };
  }
  const fields: { readonly value?: unknown; readonly issues?: unknown } = Object(result);
  if (fields.issues === undefined && "value" in fields) return fields.value;
  if (!Array.isArray(fields.issues)) {
    const remedy = "with a library such as Zod, pass the whole schema: validate: Order, not Order.safeParse";
    throw new TypeError(`${wrongResult("validate", "{ value } or { issues }", result)}; ${remedy}`);
  }
  const members = { errors: toFieldErrors(fields.issues) };
  throw new HttpProblem(status, "INVALID_BODY", "The body failed validation.", { members });
}
