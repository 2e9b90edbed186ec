import { isOwnException } from "./own-exceptions.ts";

/** One reason why a value does not match its schema, in the format of Standard Schema. */
export interface ValueIssue {
  readonly message: string;
  /** Field names, map keys and array indexes. Empty for the value itself. */
  readonly path: readonly (string | number)[];
}

export class InvalidValueError extends TypeError {
  declare readonly issues: readonly ValueIssue[];
  readonly #firstIssues: readonly ValueIssue[];

  /** @param findAll is given if there are more issues than an error should hold in memory, or a logger should print */
  constructor(message: string, firstIssues: readonly ValueIssue[], findAll?: () => readonly ValueIssue[]) {
    super(message);
    this.#firstIssues = firstIssues;
    let all: readonly ValueIssue[] | undefined;
    if (findAll === undefined) this.issues = firstIssues;
    else Object.defineProperty(this, "issues", { get: () => (all ??= findAll()) });
  }

  /** Unlike `issues`, this is always cheap. */
  get firstIssues(): readonly ValueIssue[] {
    return this.#firstIssues;
  }
}

/**
 * Returns undefined unless a schema has rejected a value. The error may come from a custom schema, or from another copy
 * of this package. An exception from inside a validator does not count, because its issues may describe another value.
 */
export function firstIssuesOf(error: unknown): readonly ValueIssue[] | undefined {
  const issues: unknown = Object(error).firstIssues ?? Object(error).issues;
  return Array.isArray(issues) && !isOwnException(error) ? issues : undefined;
}
