import type { ValueIssue } from "./invalid-value.ts";

export type Fields = Record<string, unknown>;

export function isContainer(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

/** Returns the part of parsed JSON at a path. It never reaches a prototype. */
export function valueAt(root: unknown, path: ValueIssue["path"]): unknown {
  return path.reduce((value, key) => (isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);
}

/** Removes the null fields that a validator rejected. Other clients write null for an optional field. */
export function removeNulls(root: unknown, issues: readonly ValueIssue[]): boolean {
  const nulls = issues.filter(({ path }) => typeof path.at(-1) === "string" && valueAt(root, path) === null);
  for (const { path } of nulls) delete (valueAt(root, path.slice(0, -1)) as Fields)[`${path.at(-1)}`];
  return nulls.length > 0;
}
