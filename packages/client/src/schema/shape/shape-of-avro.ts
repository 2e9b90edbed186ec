import type { AvroField, AvroSchema } from "@pulsewire/protocol/internal";
import { type Container, distinctScalars, type Field, ITEMS, type Scalar, type Shape } from "./shape.ts";

const SCALAR_OF: { readonly [type in AvroSchema["type"]]?: Scalar } = {
  null: "null",
  boolean: "boolean",
  int: "integer",
  long: "integer",
  float: "number",
  double: "number",
  string: "string",
  bytes: "string",
  fixed: "string",
  enum: "string",
};

/** Returns what an Avro definition shows of its JSON. */
export function shapeOfAvro(root: AvroSchema): Shape {
  const known = new Map<AvroSchema, Container>();
  const hasUnsureNulls = isFromPython(root) || (isForeign(root) && allowsNullEverywhere(root));
  const fieldOf = (field: Part): Field => {
    const shape = shapeOf(field.schema);
    const unsure = {
      ...shape,
      scalars: distinctScalars(shape.scalars.map((scalar) => (scalar === "null" ? "unsure null" : scalar))),
    };
    const presence = field.default === undefined ? "required" : "default";
    if (hasUnsureNulls && field.name !== ITEMS) return { shape: unsure, presence };
    if (field.default === null) return { shape: unsure, presence: "optional" };
    return { shape, presence };
  };
  const containerOf = (type: AvroSchema): Container => {
    const existing = known.get(type);
    if (existing !== undefined) return existing;
    const container: Container = { type: containerTypeOf(type), fields: new Map() };
    known.set(type, container);
    for (const part of partsOf(type)) container.fields.set(part.name, fieldOf(part));
    return container;
  };
  const shapeOf = (type: AvroSchema): Shape => {
    if (isUntyped(type)) {
      // A union may have typed branches beside the untyped one.
      const typed = branchesOf(type).filter((branch) => branch.type !== "array" && partsOf(branch).length > 0);
      return { scalars: ["untyped"], containers: typed.map(containerOf), converted: [] };
    }
    const scalars = distinctScalars(branchesOf(type).flatMap((branch) => SCALAR_OF[branch.type] ?? []));
    return {
      scalars,
      containers: branchesOf(type)
        .filter((branch) => !(branch.type in SCALAR_OF))
        .map(containerOf),
      converted: [],
    };
  };
  return shapeOf(root);
}

type Part = Pick<AvroField, "name" | "schema" | "default">;

/** Returns the fields of a record, or the items of an array or a map. */
export function partsOf(type: AvroSchema): readonly Part[] {
  if (type.type === "record") return type.fields;
  if (type.type !== "array" && type.type !== "map") return [];
  return [{ name: ITEMS, schema: type.type === "array" ? type.items : type.values, default: undefined }];
}

export function containerTypeOf({ type }: AvroSchema): Container["type"] {
  return type === "array" || type === "map" ? type : "object";
}

export function branchesOf(type: AvroSchema): readonly AvroSchema[] {
  return type.type === "union" ? type.types : [type];
}

/** Recognises the union that a derived definition has for any value. */
export function isUntyped(type: AvroSchema): boolean {
  const names = branchesOf(type).map((branch) =>
    branch.type === "record" && branch.fields.length === 0 ? "empty" : branch.type,
  );
  return (["null", "boolean", "double", "string", "empty", "array"] as const).every((name) => names.includes(name));
}

/** Whether a definition has something that shows that it was not derived from a validator. */
export function isForeign(root: AvroSchema): boolean {
  return hasForeignType(root) || isFromPython(root);
}

/** Whether a definition has a type or a namespace that no validator gives it. */
export function hasForeignType(root: AvroSchema): boolean {
  const types = new Set(branchesOf(root));
  for (const type of types) {
    if (["int", "float", "bytes", "fixed", "enum"].includes(type.type)) return true;
    if (type.type === "record" ? type.name !== type.fullName : "props" in type && "logicalType" in type.props)
      return true;
    for (const { schema } of partsOf(type)) for (const branch of branchesOf(schema)) types.add(branch);
  }
  return false;
}

/**
 * The Python client makes a field nullable unless it is marked as required, and gives it no default. A derived record is
 * named Value, unless the validator has a title or an id.
 */
export function isFromPython(root: AvroSchema): boolean {
  if (root.type !== "record" || root.name === "Value" || root.name.startsWith("__schema")) return false;
  return root.fields.some((field) => startsWithNull(field) && field.default === undefined);
}

/** The Java client declares that for all but primitives, whatever it writes. */
function allowsNullEverywhere(root: AvroSchema): boolean {
  const isJava = root.type === "record" && root.name !== root.fullName;
  return partsOf(root).every(
    (part) =>
      part.default !== undefined ||
      (isJava && ["boolean", "int", "long", "float", "double"].includes(part.schema.type)),
  );
}

function startsWithNull({ schema }: Part): boolean {
  return schema.type === "union" && schema.types[0]?.type === "null" && !isUntyped(schema);
}
