// Revives values: converts a JSON string or number back to the date, bigint or large number that it was written from.
// JSON has no dates and only one kind of number, so a validator's issues show where it expected another type.
import { type Fields, isContainer } from "./fields.ts";
import { keyOf, type ValidationIssue } from "./issues.ts";
import { isLeftOut } from "./optional-nulls.ts";

/** The fields that Zod, Valibot and ArkType add to an issue. The lists hold the issues of a union's branches. */
export interface DetailedIssue extends ValidationIssue {
  readonly code?: string;
  readonly kind?: string;
  readonly expected?: unknown;
  readonly errors?: readonly (DetailedIssue | readonly DetailedIssue[])[];
  readonly issues?: readonly DetailedIssue[];
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
}

const DATE_TIME = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** The location of an existing field or array item in parsed JSON. */
interface Place {
  readonly parent: Fields;
  readonly key: string | number;
}

/** The replacement that resolves an issue, or undefined if there is none. */
type Revival = (Place & { readonly value: unknown }) | undefined;

/**
 * Returns the replacement for a rejected field, or undefined if there is none.
 *
 * @param expected the validator's description of the type that it expected
 */
export type Replace = (parent: Fields, key: string, expected: string) => unknown;

/**
 * Replaces each value that an issue names with the result of `replace`, if it has one.
 *
 * @param root holds the parsed JSON, which is changed in place
 * @returns whether anything changed
 */
export function replaceRejected(root: { value: unknown }, issues: readonly DetailedIssue[], replace: Replace): boolean {
  const top: Place = { parent: root, key: "value" };
  // The branches of a recursive Zod union share their issues, so visiting each use would take exponential time.
  const unions = new Map<object, Revival[]>();

  function revivalsOf(list: readonly DetailedIssue[], base: Place): Revival[] {
    const found: Revival[] = [];
    for (const issue of list) {
      const place = placeOf(issue, base);
      const value = place && replace(place.parent, `${place.key}`, expectedBy(issue));
      const branches = place && (issue.errors ?? issue.issues ?? issue.unionErrors);
      if (place && value !== undefined) found.push({ ...place, value });
      else if (!place || !branches) found.push(undefined);
      else {
        const closest = unions.get(branches) ?? closestBranch(issue, place);
        unions.set(branches, closest);
        for (const revival of closest) found.push(revival);
      }
    }
    return found;
  }

  /**
   * Returns the replacements for the union branch that is closest to valid. Only one branch gets them, because one
   * branch's date may be another's string.
   */
  function closestBranch({ errors = [], issues = [], unionErrors = [] }: DetailedIssue, union: Place): Revival[] {
    // Valibot mixes the issues of all branches. Nulls are left out only if nothing else can be replaced, because the
    // right branch may only need its dates revived.
    const mixed = revivalsOf(issues, union);
    // The paths of Zod 4 and Valibot start at the union, and those of Zod 3 and ArkType at the root.
    const branches = [
      withoutNulls(mixed).some(Boolean) ? withoutNulls(mixed) : mixed,
      ...errors.map((branch) =>
        Array.isArray(branch) ? revivalsOf(branch, union) : revivalsOf([branch as DetailedIssue], top),
      ),
      ...unionErrors.map((branch) => revivalsOf(branch.issues, top)),
    ].filter((branch) => branch.some(Boolean));
    branches.sort((a, b) => unresolved(a) - unresolved(b) || nulls(a) - nulls(b) || a.length - b.length);
    return branches[0] ?? [undefined];
  }

  const revivals = revivalsOf(issues, top).filter((revival) => revival !== undefined);
  for (const { parent, key, value } of revivals) parent[key] = value;
  return revivals.length > 0;
}

/** Whether an issue comes from the library's own type check. A refinement may reject one field because of another. */
export function isTypeCheck({ kind, code = kind, issues, message }: DetailedIssue): boolean {
  if (issues) return false;
  return code === "invalid_type"
    ? /^(?:Invalid input: expected|Expected \w+, received|Required$)/.test(message)
    : /^(?:schema|domain|required)$/.test(`${code}`);
}

/** Whether a type check reports a missing field, or a wrong type that {@link revive} cannot convert. */
export function isWrongType(issue: DetailedIssue, root: unknown): boolean {
  // A rejected null does not count, because a preprocess step may have moved it from another field.
  if (!isTypeCheck(issue) || issue.message.endsWith("received null")) return false;
  const value = rejectedValue(issue, root);
  return typeof value !== "object" && revive(value, expectedBy(issue)) === undefined;
}

export function rejectedValue(issue: ValidationIssue, root: unknown): unknown {
  const place = placeOf(issue, { parent: { root }, key: "root" });
  return place?.parent[place.key];
}

/** Follows an issue's path through parsed JSON. It never reaches a prototype. */
function placeOf(issue: ValidationIssue, base: Place): Place | undefined {
  let { parent, key } = base;
  for (const part of issue.path ?? []) {
    const step = keyOf(part);
    const value = parent[key];
    if (!isContainer(value) || !Object.hasOwn(value, step)) return undefined;
    parent = value;
    key = step;
  }
  return { parent, key };
}

function expectedBy(issue: DetailedIssue): string {
  // Some libraries give only a message, so any ISO 8601 time that they reject is tried as a date.
  const { expected = "code" in issue ? "" : `date ${issue.message}`.toLowerCase() } = issue;
  return typeof expected === "string" ? expected : "";
}

function unresolved(revivals: readonly Revival[]): number {
  return revivals.filter((revival) => revival === undefined).length;
}

function withoutNulls(revivals: readonly Revival[]): Revival[] {
  return revivals.filter((revival) => !isLeftOut(revival?.value));
}

function nulls(revivals: readonly Revival[]): number {
  return revivals.length - withoutNulls(revivals).length;
}

/** Returns the date, bigint or large number that a JSON value stands for, if that is the expected type. */
export function revive(value: unknown, expected: string): unknown {
  // ArkType expects "an object or null" for a nullable Date.
  if (typeof value === "string") return /\bdate\b|an object(,| or)/i.test(expected) ? toDate(value) : undefined;
  if (Number.isSafeInteger(value)) return /\bbigint\b/.test(expected) ? BigInt(value as number) : undefined;
  // A bigint becomes a number only if the number prints the same digits, so that none are lost.
  const isNumber = typeof value === "bigint" && /\bnumber\b/.test(expected) && `${Number(value)}` === `${value}`;
  return isNumber ? Number(value) : undefined;
}

/** Parses an ISO 8601 time with seconds and a zone. Returns undefined for any other string. */
export function toDate(text: string): Date | undefined {
  if (!DATE_TIME.test(text)) return undefined;
  const date = new Date(text);
  // Date would turn February 30 into March 2. In UTC, the day of the month shows that without a second parse.
  if (text.endsWith("Z") && date.getUTCDate() === Number(text.slice(8, 10)) && text[10] === "T") return date;
  const day = text.slice(0, text.indexOf("T"));
  return new Date(`${day}T00:00:00Z`).toJSON()?.startsWith(day) ? date : undefined;
}
