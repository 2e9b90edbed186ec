// Finds the only branch of a union of objects that a value can match, if a quick test shows that.
import type { Fields } from "../fields.ts";
import { placeAt } from "./places.ts";
import { mayFit } from "./shapes.ts";
import type { Container, Part } from "./structure.ts";

type BranchOf = (value: Fields) => Container | undefined;

export function indexOf(branches: readonly Container[]): BranchOf {
  if (branches.every(({ isArray }) => isArray === false)) return byTag(branches) ?? byKeys(branches);
  const [arrays, objects] = [true, false].map((kind) => branches.filter(({ isArray }) => isArray !== !kind));
  return (value) => {
    const alike = Array.isArray(value) ? arrays : objects;
    return alike?.length === 1 ? alike[0] : undefined;
  };
}

/** Indexes a union in which one field has other literals in each branch. */
function byTag(branches: readonly Container[]): BranchOf | undefined {
  for (const { key } of branches[0]?.parts ?? []) {
    const tags = branches.map(({ parts }) =>
      parts.filter((part) => part.key === key && isTag(part)).flatMap(literalsOf),
    );
    const index = new Map(tags.flatMap((values, at) => values.map((value) => [value, branches[at]])));
    if (tags.every(({ length }) => length > 0) && index.size === tags.flat().length)
      return (value) => index.get(value[key]);
  }
  return undefined;
}

function isTag(part: Part): boolean {
  return (
    placeAt(part).types.size === 0 && !mayFit(part, {}) && literalsOf(part).every((each) => typeof each === "string")
  );
}

function literalsOf(part: Part): unknown[] {
  return placeAt(part).literals;
}

/** Finds the only branch whose required fields a value has, unless the value also has a field of another branch. */
function byKeys(branches: readonly Container[]): BranchOf {
  const keysOf = (parts: readonly Part[]): string[] => parts.map(({ key }) => key);
  const allKeys = [...new Set(branches.flatMap(({ parts }) => keysOf(parts)))];
  const tests = branches.map((branch) => ({
    branch,
    required: keysOf(branch.parts.filter((part) => !mayFit(part, undefined))),
    foreign: allKeys.filter((key) => !branch.parts.some((part) => part.key === key)),
  }));
  return (value) => {
    let found: Container | undefined;
    for (const { branch, required, foreign } of tests) {
      if (countIn(value, required) < required.length) continue;
      if (found || countIn(value, foreign) > 0) return undefined;
      found = branch;
    }
    return found;
  };
}

function countIn(value: Fields, keys: readonly string[]): number {
  let count = 0;
  for (const key of keys) if (value[key] !== undefined) count++;
  return count;
}
