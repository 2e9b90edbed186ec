/** One reason why a value does not match its schema, in the format of Standard Schema. */
export interface ValueIssue {
  readonly message: string;
  /** Field names, map keys and array indexes. Empty for the value itself. */
  readonly path: readonly (string | number)[];
}

export class InvalidValueError extends TypeError {
  readonly issues: readonly ValueIssue[];

  constructor(message: string, issues: readonly ValueIssue[]) {
    super(message);
    this.issues = issues;
  }
}
