import { PulsarError } from "@pulsewire/client";
import { firstIssuesOf, MAX_ISSUES_LENGTH, TooCostlyError, validateWithinLimit } from "@pulsewire/protocol/internal";
import { type Callbacks, wrongResult } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";

/** A single validation error. */
export interface ValidationIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** The validated value, or a list of issues. */
export type ValidationResult =
  | { readonly value: unknown; readonly issues?: undefined }
  | { readonly issues: readonly ValidationIssue[] };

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
    if (cause instanceof RangeError && cause.message.includes("call stack")) throw nestedTooDeeply(cause);
    if (!(cause instanceof TooCostlyError)) throw cause;
    result = { issues: cause.issues };
  }
  const fields: { readonly value?: unknown; readonly issues?: unknown } = Object(result);
  if (fields.issues === undefined && "value" in fields) return fields.value;
  if (!Array.isArray(fields.issues)) {
    const remedy = "with a library such as Zod, pass the whole schema: validate: Order, not Order.safeParse";
    throw new TypeError(`${wrongResult("validate", "{ value } or { issues }", result)}; ${remedy}`);
  }
  const members = { errors: toErrors(fields.issues) };
  throw new HttpProblem(status, "INVALID_BODY", "The body failed validation.", { members });
}

/**
 * Returns the 422 for a value that a schema could not encode. Only the schema's issues are shown, because an arbitrary
 * error message may reveal internals.
 *
 * @param cause the schema's error, or the client's error that wraps it
 */
export function schemaMismatch(cause: unknown): HttpProblem {
  const errors = errorsOf(cause);
  const members = errors && { errors };
  return new HttpProblem(422, "SCHEMA_SERIALIZATION", "The body does not match the schema.", { members, cause });
}

/** Returns the issues in a schema's error, or in the client's error that wraps it. */
export function errorsOf(cause: unknown): readonly object[] | undefined {
  const issues = firstIssuesOf(PulsarError.isPulsarError(cause) ? cause.cause : cause);
  return issues && toErrors(issues);
}

/** Body parsers accept deeper nesting than recursive code can handle. */
export function nestedTooDeeply(cause: RangeError): HttpProblem {
  return new HttpProblem(422, "INVALID_MESSAGE", "The body is nested too deeply.", { cause });
}

function toErrors(issues: readonly ValidationIssue[]): readonly object[] {
  const errors: object[] = [];
  let length = 0;
  for (const issue of issues) {
    const error = toError(issue);
    errors.push(error);
    length += JSON.stringify(error).length;
    if (length >= MAX_ISSUES_LENGTH) break;
  }
  return errors;
}

function toError({ message, path = [] }: ValidationIssue): object {
  const keys = path.map((part) => String(typeof part === "object" ? part.key : part));
  // A JSON Pointer (RFC 6901).
  return { message, pointer: keys.map((key) => `/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`).join("") };
}
