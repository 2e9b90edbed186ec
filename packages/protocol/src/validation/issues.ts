// Turns a validator's issues into an error of bounded size.
import { InvalidValueError, issueLength, MAX_ISSUES_LENGTH, type ValueIssue } from "./invalid-value.ts";

export interface ValidationIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type Step = NonNullable<ValidationIssue["path"]>[number];

/**
 * The maximum length of the issues in an error message. With "and N more issues", they must fit into a dead letter's
 * reason, which has 1000 characters.
 */
const MAX_TEXT_LENGTH = 800;
const MAX_PART_LENGTH = 380;
const MAX_LISTED = 10;

/**
 * Returns the error for a validator's issues. It holds only the first of them if they are long.
 *
 * @param findAgain returns the same issues again, for a caller that reads them all
 */
export function invalidValue(
  issues: readonly ValidationIssue[],
  findAgain: () => readonly ValidationIssue[] | undefined,
): InvalidValueError {
  const first: ValueIssue[] = [];
  for (let length = 0; first.length < issues.length && length < MAX_ISSUES_LENGTH;) {
    const issue = toIssue(issues[first.length] as ValidationIssue);
    first.push(issue);
    length += issueLength(issue);
  }
  const findAll = first.length < issues.length ? () => Array.from(findAgain() ?? first, toIssue) : undefined;
  return new InvalidValueError(summaryOf(first, issues.length), first, findAll);
}

function toIssue(issue: ValidationIssue): ValueIssue {
  return { message: issue.message, path: pathOf(issue) };
}

export function pathOf({ path = [] }: ValidationIssue): ValueIssue["path"] {
  // ArkType's paths are a subclass of Array.
  return [...path].map(keyOf);
}

export function keyOf(step: Step): string | number {
  const key = typeof step === "object" ? step.key : step;
  return typeof key === "number" || typeof key === "string" ? key : String(key);
}

function summaryOf(first: readonly ValueIssue[], count: number): string {
  const texts = first.slice(0, MAX_LISTED).map(textOf);
  while (texts.join("; ").length > MAX_TEXT_LENGTH) texts.pop();
  const rest = count - texts.length;
  if (rest > 0) texts.push(`and ${rest} more ${rest === 1 ? "issue" : "issues"}`);
  return texts.join("; ");
}

function textOf({ message, path }: ValueIssue): string {
  return (path.length === 0 ? [`${message}`] : [path.join("."), `${message}`]).map(shortened).join(": ");
}

/** Cuts the middle out of a long path or message, which may quote the value. The end of a path names the field. */
export function shortened(text: string): string {
  const half = MAX_PART_LENGTH / 2;
  return text.length > MAX_PART_LENGTH ? `${text.slice(0, half)}…${text.slice(-half)}` : text;
}
