// Reads the nodes of an ArkType validator.
import type { Fields } from "./fields.ts";

export interface ArkNode {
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

export function branchesOf({ branches = [] }: ArkNode): ArkNode[] {
  return branches.flatMap((node) => {
    const inner = node.kind === "morph" ? (node.rawIn ?? node.in) : node.resolution;
    return inner ? branchesOf(inner) : node;
  });
}

/** Whether an object has a branch's required fields and its literals. */
export function fits(structure: Structure, fields: Fields): boolean {
  return structure.props.every(({ key, optional }) => optional || key in fields) && hasLiterals(structure, fields);
}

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
