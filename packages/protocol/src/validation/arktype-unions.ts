// Inside a union, ArkType stops at the first issue. This finds the other rejected values by walking ArkType's type
// nodes (see arktype-nodes.ts), which saves a validation for each.
import { type ArkNode, branchesOf, fits, nodeAt } from "./arktype-nodes.ts";
import { type Fields, isContainer } from "./fields.ts";
import { isLeftOut } from "./optional-nulls.ts";
import type { Replace } from "./revive-values.ts";

/** Replaces, in place, the values that no matching union branch accepts. Returns whether it replaced any. */
export function replaceInUnions(validator: object, root: { value: unknown }, replace: Replace): boolean {
  try {
    return replaceWithin([validator as ArkNode], root, "value", replace);
  } catch {
    // Another ArkType version may have other internals, and the predicate of a wrong branch may throw.
    return false;
  }
}

function replaceWithin(nodes: readonly ArkNode[], parent: Fields, key: string, replace: Replace): boolean {
  const value = parent[key];
  const branches = [...new Set(nodes.flatMap(branchesOf))];
  if (branches.length === 0) return false;
  if (!isContainer(value)) {
    const replacement = replace(parent, key, branches.map((node) => (node.structure ? "" : node.expression)).join());
    if (replacement === undefined || (!isLeftOut(value) && branches.some((node) => node.allows(value)))) return false;
    parent[key] = replacement;
    return true;
  }
  const fitting = branches.flatMap(({ structure }) => (structure && fits(structure, value) ? structure : []));
  const replaced = Object.keys(value).filter((name) => {
    if (
      isLeftOut(value[name]) &&
      fitting.some(({ props }) => !props.some((prop) => prop.key === name && !prop.optional))
    )
      return false;
    return replaceWithin(
      fitting.flatMap((structure) => nodeAt(structure, name) ?? []),
      value,
      name,
      replace,
    );
  });
  return replaced.length > 0;
}
