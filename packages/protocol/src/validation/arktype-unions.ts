// Inside a union, ArkType stops at the first issue. Its nodes reveal the others, without a validation for each.
import { type Fields, isContainer } from "./fields.ts";
import { isLeftOut } from "./optional-nulls.ts";
import type { Replace } from "./revive-values.ts";

interface ArkNode {
  readonly expression: string;
  readonly kind: string;
  readonly branches?: readonly ArkNode[];
  /** The target of a recursive reference. */
  readonly resolution?: ArkNode;
  /** The input of a morph. */
  readonly rawIn?: ArkNode;
  /** The same in older versions. */
  readonly in?: ArkNode;
  readonly structure?: Structure;
  allows(value: unknown): boolean;
}

interface Structure {
  readonly props: readonly Property[];
  readonly index?: readonly { readonly signature: ArkNode; readonly value: ArkNode }[];
  readonly sequence?: { readonly prefix?: readonly ArkNode[]; readonly element: ArkNode };
}

interface Property {
  readonly key: string;
  readonly value: ArkNode;
  readonly optional: boolean;
}

/** Replaces the values that no fitting branch accepts, in place. Returns whether it replaced any. */
export function replaceInUnions(validator: object, root: { value: unknown }, replace: Replace): boolean {
  try {
    return replaceWithin([validator as ArkNode], root, "value", replace);
  } catch {
    // Another version may have other nodes, and the predicate of a wrong branch may throw.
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

function branchesOf({ branches = [] }: ArkNode): ArkNode[] {
  return branches.flatMap((node) => {
    const inner = node.kind === "morph" ? (node.rawIn ?? node.in) : node.resolution;
    return inner ? branchesOf(inner) : node;
  });
}

/** Whether an object has a branch's required fields and its literals. */
function fits({ props }: Structure, fields: Fields): boolean {
  return props.every(
    ({ key, value, optional }) =>
      optional ||
      (key in fields && (branchesOf(value).some(({ kind }) => kind !== "unit") || value.allows(fields[key]))),
  );
}

function nodeAt({ props, index, sequence }: Structure, key: string): ArkNode | undefined {
  if (sequence) return sequence.prefix?.[Number(key)] ?? sequence.element;
  return (props.find((prop) => prop.key === key) ?? index?.find(({ signature }) => signature.allows(key)))?.value;
}
