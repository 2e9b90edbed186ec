import { isOwnException } from "./own-exceptions.ts";

/** One reason why a value does not match its schema, in the format of Standard Schema. */
export interface ValueIssue {
  readonly message: string;
  /** Field names, map keys and array indexes. Empty for the value itself. */
  readonly path: readonly (string | number)[];
}

/** Limits the characters of the issues that an error keeps in memory, and that a publish route returns. */
export const MAX_ISSUES_LENGTH: number = 64 * 1024;

export function issueLength({ message, path }: ValueIssue): number {
  let length = `${message}`.length + 1;
  for (const key of path) length += typeof key === "string" ? key.length + 1 : 2;
  return length;
}

export class InvalidValueError extends TypeError {
  declare readonly issues: readonly ValueIssue[];
  readonly #firstIssues: readonly ValueIssue[];

  /** @param findAll returns all issues. It is only called if `firstIssues` reach {@link MAX_ISSUES_LENGTH}. */
  constructor(
    message: string,
    firstIssues: readonly ValueIssue[],
    findAll: () => readonly ValueIssue[] = () => firstIssues,
  ) {
    super(message);
    this.#firstIssues = firstIssues;
    let all: readonly ValueIssue[] | undefined;
    const length = firstIssues.reduce((sum, issue) => sum + issueLength(issue), 0);
    // A long list is not enumerable, so that a logger does not print it.
    if (length < MAX_ISSUES_LENGTH) this.issues = firstIssues;
    else Object.defineProperty(this, "issues", { get: () => (all ??= findAll()) });
  }

  /** The issues up to about {@link MAX_ISSUES_LENGTH}. Unlike `issues`, reading them never validates again. */
  get firstIssues(): readonly ValueIssue[] {
    return this.#firstIssues;
  }
}

/**
 * Returns an error's first issues, or undefined unless a schema has rejected a value. The error may come from a custom
 * schema, or from another copy of this package. An exception from inside a validator does not count, because its issues
 * may describe another value.
 */
export function firstIssuesOf(error: unknown): readonly ValueIssue[] | undefined {
  const issues: unknown = Object(error).firstIssues ?? Object(error).issues;
  return Array.isArray(issues) && !isOwnException(error) ? issues : undefined;
}
