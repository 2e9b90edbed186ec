import type { ValueIssue } from "./invalid-value.ts";

export type Fields = Record<string, unknown>;

export function isContainer(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

/** Returns the part of parsed JSON at a path. It never reaches a prototype. */
export function valueAt(root: unknown, path: ValueIssue["path"]): unknown {
  return path.reduce((value, key) => (isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);
}
