// JSON has no dates and only one kind of number. A validator's issues show where it expected something else.
import { type Fields, fieldOf } from "../avro/avro-values.ts";
import { pathOf, type ValidationIssue } from "./standard-schema.ts";

/** The fields that Zod, Valibot and ArkType add to an issue. All but `expected` hold the issues of a union's branches. */
interface DetailedIssue extends ValidationIssue {
  readonly expected?: unknown;
  readonly errors?: readonly (DetailedIssue | readonly DetailedIssue[])[];
  readonly issues?: readonly DetailedIssue[];
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
}

const DATE_TIME = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/**
 * Restores the dates, bigints and large numbers that a validator rejected in their JSON form.
 *
 * @param root holds the parsed JSON, which is changed in place
 * @returns whether anything changed
 */
export function reviveValues(
  root: { value: unknown },
  issues: readonly DetailedIssue[],
  base: readonly (string | number)[] = [],
): boolean {
  let hasChanged = false;
  for (const issue of issues) {
    const path = [...base, ...pathOf(issue)];
    const { expected, errors = [], issues: relative = [], unionErrors = [] } = issue;
    // The paths of Zod 4 and Valibot start at the union, and those of Zod 3 and ArkType at the root.
    const changes = [
      typeof expected === "string" && reviveAt(root, path, expected),
      reviveValues(root, relative, path),
      ...errors.map((own) =>
        Array.isArray(own) ? reviveValues(root, own, path) : reviveValues(root, [own as DetailedIssue]),
      ),
      ...unionErrors.map((branch) => reviveValues(root, branch.issues)),
    ];
    hasChanged ||= changes.includes(true);
  }
  return hasChanged;
}

function reviveAt(root: Fields, path: readonly (string | number)[], expected: string): boolean {
  let parent = root;
  let key = "value";
  for (const next of path) {
    const child = fieldOf(parent, key);
    if (typeof child !== "object" || child === null) return false;
    parent = child as Fields;
    key = String(next);
  }
  const revived = revive(fieldOf(parent, key), expected);
  if (revived !== undefined) parent[key] = revived;
  return revived !== undefined;
}

function revive(value: unknown, expected: string): unknown {
  // ArkType expects "an object or null" for a nullable Date.
  if (typeof value === "string") return /\bdate\b|an object or/i.test(expected) ? toDate(value) : undefined;
  if (Number.isSafeInteger(value)) return /\bbigint\b/.test(expected) ? BigInt(value as number) : undefined;
  // Only an integer that was written from a number, so that no digits are lost.
  const isNumber = typeof value === "bigint" && /\bnumber\b/.test(expected) && `${Number(value)}` === `${value}`;
  return isNumber ? Number(value) : undefined;
}

function toDate(text: string): Date | undefined {
  if (!DATE_TIME.test(text)) return undefined;
  // Date would turn February 30 into March 2.
  const day = text.slice(0, text.indexOf("T"));
  return new Date(`${day}T00:00:00Z`).toJSON()?.startsWith(day) ? new Date(text) : undefined;
}
