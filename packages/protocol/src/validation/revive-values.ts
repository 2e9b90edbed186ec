// JSON has no dates and only one kind of number. A validator's issues show where it expected something else.
import { type Fields, valueAt } from "./fields.ts";
import { pathOf, type ValidationIssue } from "./standard-schema.ts";

/** The fields that Zod, Valibot and ArkType add to an issue. All but `expected` hold the issues of a union's branches. */
interface DetailedIssue extends ValidationIssue {
  readonly expected?: unknown;
  readonly errors?: readonly (DetailedIssue | readonly DetailedIssue[])[];
  readonly issues?: readonly DetailedIssue[];
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
}

const DATE_TIME = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

type Path = readonly (string | number)[];

/** The replacement that resolves an issue, or undefined if there is none. */
type Revival = { readonly parent: Fields; readonly key: string; readonly value: unknown } | undefined;

/**
 * Restores the dates, bigints and large numbers that a validator rejected in their JSON form.
 *
 * @param root holds the parsed JSON, which is changed in place
 * @returns whether anything changed
 */
export function reviveValues(root: { value: unknown }, issues: readonly DetailedIssue[]): boolean {
  const revivals = revivalsOf(root, issues, []).filter((revival) => revival !== undefined);
  for (const { parent, key, value } of revivals) parent[key] = value;
  return revivals.length > 0;
}

function revivalsOf(root: Fields, issues: readonly DetailedIssue[], base: Path): Revival[] {
  return Array.from(issues).flatMap((issue) => {
    const path = [...base, ...pathOf(issue)];
    // Other libraries give only a message, so any ISO 8601 time that they reject is tried as a date.
    const guess = "code" in issue ? undefined : `date ${issue.message}`.toLowerCase();
    const { expected = guess, errors = [], issues: relative = [], unionErrors = [] } = issue;
    const own = typeof expected === "string" ? revivalAt(root, path, expected) : undefined;
    if (own !== undefined) return [own];
    // The paths of Zod 4 and Valibot start at the union, and those of Zod 3 and ArkType at the root.
    const branches = [
      revivalsOf(root, relative, path),
      ...errors.map((branch) =>
        Array.isArray(branch) ? revivalsOf(root, branch, path) : revivalsOf(root, [branch as DetailedIssue], []),
      ),
      ...unionErrors.map((branch) => revivalsOf(root, branch.issues, [])),
    ].filter((branch) => branch.some((revival) => revival !== undefined));
    // One branch's date may be another's string, so only the closest branch is revived.
    return branches.sort((a, b) => unresolved(a) - unresolved(b) || a.length - b.length)[0] ?? [undefined];
  });
}

function unresolved(revivals: readonly Revival[]): number {
  return revivals.filter((revival) => revival === undefined).length;
}

function revivalAt(root: Fields, path: Path, expected: string): Revival {
  const keys = ["value", ...path];
  const value = revive(valueAt(root, keys), expected);
  return value === undefined ? undefined : { key: `${keys.pop()}`, parent: valueAt(root, keys) as Fields, value };
}

function revive(value: unknown, expected: string): unknown {
  // ArkType expects "an object or null" for a nullable Date.
  if (typeof value === "string") return /\bdate\b|an object or/i.test(expected) ? toDate(value) : undefined;
  if (Number.isSafeInteger(value)) return /\bbigint\b/.test(expected) ? BigInt(value as number) : undefined;
  // Only an integer that was written from a number, so that no digits are lost.
  const isNumber = typeof value === "bigint" && /\bnumber\b/.test(expected) && `${Number(value)}` === `${value}`;
  return isNumber ? Number(value) : undefined;
}

/** Returns undefined unless the text is an ISO 8601 time with seconds and a zone. */
export function toDate(text: string): Date | undefined {
  if (!DATE_TIME.test(text)) return undefined;
  const date = new Date(text);
  // Date would turn February 30 into March 2. In UTC, the day of the month shows that without a second parse.
  if (text.endsWith("Z") && date.getUTCDate() === Number(text.slice(8, 10)) && text[10] === "T") return date;
  const day = text.slice(0, text.indexOf("T"));
  return new Date(`${day}T00:00:00Z`).toJSON()?.startsWith(day) ? date : undefined;
}
