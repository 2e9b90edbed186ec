// Reads ArkType's internal form of a validator: a tree of nodes, each of which describes one type.
import type { Fields } from "./fields.ts";

export interface ArkNode {
  readonly expression: string;
  readonly kind: string;
  readonly branches?: readonly ArkNode[];
  /** The target of a recursive reference. */
  readonly resolution?: ArkNode;
  /** The input type of a morph, which is ArkType's term for a transform. */
  readonly rawIn?: ArkNode;
  /** The name of `rawIn` in older ArkType versions. */
  readonly in?: ArkNode;
  readonly structure?: Structure;
  allows(value: unknown): boolean;
}

/** The fields, index signatures and array items of an object or array type. */
export interface Structure {
  readonly props: readonly Property[];
  readonly undeclared?: string;
  readonly index?: readonly { readonly signature: ArkNode; readonly value: ArkNode }[];
  readonly sequence?: { readonly prefix?: readonly ArkNode[]; readonly element: ArkNode };
}

interface Property {
  readonly key: string;
  readonly value: ArkNode;
  readonly optional: boolean;
}

/** Returns a union's branches, or the one branch of any other type. Follows morphs and recursive references. */
export function branchesOf({ branches = [] }: ArkNode): ArkNode[] {
  return branches.flatMap((node) => {
    const inner = node.kind === "morph" ? (node.rawIn ?? node.in) : node.resolution;
    return inner ? branchesOf(inner) : node;
  });
}

/** Whether an object has all required fields of a union's branch, and passes {@link hasLiterals}. */
export function fits(structure: Structure, fields: Fields): boolean {
  return structure.props.every(({ key, optional }) => optional || key in fields) && hasLiterals(structure, fields);
}

/** Whether an object matches each required field whose type has only literals (ArkType's "unit" nodes). */
export function hasLiterals({ props }: Structure, fields: Fields): boolean {
  return props.every(
    ({ key, value, optional }) =>
      optional || branchesOf(value).some(({ kind }) => kind !== "unit") || value.allows(fields[key]),
  );
}

export function nodeAt({ props, index, sequence }: Structure, key: string | number): ArkNode | undefined {
  if (sequence) return sequence.prefix?.[Number(key)] ?? sequence.element;
  return (props.find((prop) => prop.key === key) ?? index?.find(({ signature }) => signature.allows(key)))?.value;
}
