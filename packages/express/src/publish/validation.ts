import { findLeaf, invalidJson, mayBeRounded, nestedTooDeeply, toFieldErrors } from "@pulsewire/client/internal";
import {
  convertInput,
  decodeJsonText,
  firstIssuesOf,
  hasExactDecimals,
  jsonFor,
  PARSED_BODY,
  parseJson,
  placeOf,
  type StandardValidator,
  TooCostlyError,
  validateWithinLimit,
} from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { type Callbacks, wrongResult } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { toHttpProblem } from "../http/problem-of.ts";
import { withBigints } from "./long-integers.ts";
import { checkJsonBytes } from "./raw-body.ts";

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
      "~standard" in validator ? convertAndValidate(validator as StandardValidator, value, maxBytes) : validator(value),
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

/** A definition's parser cannot serve here, because this validator may be asynchronous. */
function convertAndValidate(
  validator: StandardValidator,
  value: unknown,
  maxValidationBytes: number | undefined,
): unknown {
  let input: unknown;
  // Without a structure, nothing would turn a bigint back into the number that the validator expects.
  const hasLong = findLeaf(value, mayBeRounded) !== undefined && placeOf(validator).containers.length > 0;
  const exact = hasLong ? withBigints(value) : value;
  try {
    input = convertInput({ validator, maxValidationBytes }, exact, PARSED_BODY);
  } catch (error) {
    const issues = firstIssuesOf(error);
    if (issues === undefined) throw error;
    return { issues };
  }
  return validateWithinLimit(validator, input, maxValidationBytes);
}

/**
 * Parses bytes as JSON if the validator describes an object or an array. It would otherwise take the Buffer for an object
 * without fields, and return its defaults.
 *
 * @param next the validator that gets the output
 * @throws HttpProblem 400 or 415 if the bytes are not JSON in UTF-8
 */
export function inputFor(validator: Validator, value: unknown, request: Request, next: object | undefined): unknown {
  if (!(value instanceof Uint8Array && "~standard" in validator)) return value;
  const { containers, isOpaque } = placeOf(validator);
  // A function that sees the value first may parse it by itself.
  if (containers.length === 0 || isOpaque) return value;
  checkJsonBytes(request, value);
  try {
    return parseJson(jsonFor(hasExactDecimals(next) ? next : validator, decodeJsonText(value)));
  } catch (cause) {
    throw toHttpProblem(invalidJson(cause as Error));
  }
}
