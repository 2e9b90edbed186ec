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
export async function validated(validator: Validator, value: unknown, status: 400 | 422): Promise<unknown> {
  const result = await ("~standard" in validator ? validator["~standard"].validate(value) : validator(value));
  if (result.issues === undefined) return result.value;
  const errors = result.issues.map(({ message, path = [] }) => ({
    message,
    pointer: path.map((part) => `/${String(typeof part === "object" ? part.key : part)}`).join(""),
  }));
  throw new HttpProblem(status, "INVALID_BODY", "The body failed validation.", { members: { errors } });
}
