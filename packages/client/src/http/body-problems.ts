// The HTTP responses to a body that cannot be published.
import { firstIssuesOf, MAX_ISSUES_LENGTH, type ValidationIssue } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import type { Problem } from "./problem.ts";

/**
 * Returns the 422 for a value that a schema could not encode. Only the schema's issues are shown, because an arbitrary
 * error message may reveal internals.
 *
 * @param cause the schema's error, or the client's error that wraps it
 */
export function schemaMismatch(cause: unknown): Problem {
  const errors = fieldErrorsOf(cause);
  const detail = "The body does not match the schema.";
  return { status: 422, code: "SCHEMA_SERIALIZATION", detail, members: errors && { errors }, cause };
}

/** Body parsers accept deeper nesting than recursive code can handle. */
export function nestedTooDeeply(cause: RangeError): Problem {
  return { status: 422, code: "INVALID_MESSAGE", detail: "The body is nested too deeply.", cause };
}

export function invalidJson(cause: Error): Problem {
  return { status: 400, code: "INVALID_JSON", detail: `The body could not be parsed: ${cause.message}.`, cause };
}

/** Returns the issues in a schema's error, or in the client's error that wraps it. */
export function fieldErrorsOf(cause: unknown): readonly object[] | undefined {
  const issues = firstIssuesOf(PulsarError.isPulsarError(cause) ? cause.cause : cause);
  return issues && toFieldErrors(issues);
}

export function toFieldErrors(issues: readonly ValidationIssue[]): readonly object[] {
  const errors: object[] = [];
  let length = 0;
  for (const issue of issues) {
    const error = toFieldError(issue);
    errors.push(error);
    length += JSON.stringify(error).length;
    if (length >= MAX_ISSUES_LENGTH) break;
  }
  return errors;
}

function toFieldError({ message, path = [] }: ValidationIssue): object {
  const keys = path.map((part) => String(typeof part === "object" ? part.key : part));
  // A JSON Pointer (RFC 6901).
  return { message, pointer: keys.map((key) => `/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`).join("") };
}
