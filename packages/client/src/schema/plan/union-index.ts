// Finds the only branch of a union of objects that a value can match, if a quick test shows that.
import { type Container, type Fields, mayFit, type Part, placeAt } from "@pulsewire/protocol/internal";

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
  const requiredOf = ({ parts }: Container): string[] => keysOf(parts.filter((part) => !mayFit(part, undefined)));
  const allKeys = [...new Set(branches.flatMap(({ parts }) => keysOf(parts)))];
  const tests = branches.map((branch) => {
    const foreign = allKeys.filter((key) => !keysOf(branch.parts).includes(key));
    // Another branch cannot match as well if it requires a foreign field.
    const rivals = branches
      .filter((other) => other !== branch)
      .map(requiredOf)
      .filter((keys) => !keys.some((key) => foreign.includes(key)));
    return { branch, required: requiredOf(branch), foreign, rivals };
  });
  return (value) => {
    for (const { branch, required, foreign, rivals } of tests) {
      if (!hasAll(value, required)) continue;
      for (const key of foreign) if (value[key] !== undefined) return undefined;
      for (const keys of rivals) if (hasAll(value, keys)) return undefined;
      return branch;
    }
    return undefined;
  };
}

export function hasAll(value: Fields, keys: readonly string[]): boolean {
  for (let at = 0; at < keys.length; at++) if (value[keys[at] as string] === undefined) return false;
  return true;
}
