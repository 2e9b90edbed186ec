// Describes values independently of a validation library.

/** Stands for a value that differs on every run, when it is the result of a default's function. */
export const GENERATED_ID = "00000000-0000-4000-8000-000000000000";

const DATES = [new Date("2024-02-29T12:00:00Z")];

/** Values of each type. If one type allows something that another does not, one of its values shows that. */
export const SCALARS = {
  string: ["text", ""],
  id: [GENERATED_ID, "text", ""],
  int: [7, -3],
  number: [1.5, 7],
  boolean: [true, false],
  literal: ["red"],
  enum: ["red", "green"],
  date: DATES,
  coercedDate: DATES,
  bigint: [5n, 2n ** 62n],
  stringOrInt: ["text", 7],
  trimmed: ["text", " text "],
  transformed: ["text", "TEXT"],
  unknown: ["text", 1.5, true, null, { any: 1 }, [1, "text"]],
} as const;

export type Scalar = keyof typeof SCALARS;

export const PRESENCES = ["required", "nullable", "optional", "nullish", "default", "catch", "orUndefined"] as const;

export type Presence = (typeof PRESENCES)[number];

export interface Field {
  readonly name: string;
  readonly shape: Shape;
  readonly presence: Presence;
  /** Chooses among a library's ways to express the presence. */
  readonly form: number;
}

export type Shape =
  | { readonly type: "scalar"; readonly name: Scalar }
  | { readonly type: "tag"; readonly name: string }
  | { readonly type: "array" | "record"; readonly of: Shape }
  | { readonly type: "shared"; readonly id: string; readonly of: Shape }
  | { readonly type: "tuple" | "union" | "intersection"; readonly parts: readonly Shape[] }
  | { readonly type: "object"; readonly fields: readonly Field[] }
  /** An object that also has an array of itself in `children`. */
  | { readonly type: "tree"; readonly id: string; readonly fields: readonly Field[] };

/**
 * Returns a complete value, and then values that differ from it in one place. Every field is also missing, undefined
 * and null, so that only the validator decides what is valid.
 */
export function candidatesOf(shape: Shape): readonly unknown[] {
  switch (shape.type) {
    case "scalar":
      return SCALARS[shape.name];
    case "tag":
      return [shape.name];
    case "array":
      return [...candidatesOf(shape.of).map((item) => [item]), []];
    case "record":
      return [...candidatesOf(shape.of).map((key) => ({ key })), {}];
    case "shared":
      return candidatesOf(shape.of);
    case "tuple":
      return variations(shape.parts.map(candidatesOf));
    case "union":
      return shape.parts.flatMap(candidatesOf);
    case "intersection":
      return variations(shape.parts.map(candidatesOf)).map(merge);
    case "object":
      return objectsOf(shape.fields);
    case "tree": {
      const leaves = objectsOf(shape.fields).map((fields) => ({ ...fields, children: [] }));
      return [...leaves, ...leaves.map((leaf) => ({ ...leaves[0], children: [leaf] }))];
    }
  }
}

function objectsOf(fields: readonly Field[]): object[] {
  const choices = fields.map(({ name, shape }) => [
    ...[...candidatesOf(shape), null, undefined].map((value) => ({ [name]: value })),
    {},
  ]);
  return variations(choices).map(merge);
}

function variations(choices: readonly (readonly unknown[])[]): unknown[][] {
  const first = choices.map(([choice]) => choice);
  return [first, ...choices.flatMap((each, index) => each.slice(1).map((choice) => first.with(index, choice)))];
}

function merge(parts: readonly unknown[]): object {
  return Object.assign({}, ...parts);
}
