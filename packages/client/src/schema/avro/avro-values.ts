// The JavaScript values that represent Avro types.

import { type AvroSchema, type AvroUnion, avroTypeName } from "@pulsewire/protocol/internal";
import { isFloat, isLong } from "../primitive/primitive-schema.ts";
import { conversionOf, logicalTypeOf } from "./avro-logical-types.ts";

/** JSON has no logical types or wrapped unions, and has strings for bytes. */
export type Encoding = "binary" | "json";

export type Fields = Record<string, unknown>;

const OPAQUE = [Date, Map, Set, Promise, ArrayBuffer, URLSearchParams];

/** Matched by name, because reading these globals loads Node's HTTP client. */
const OPAQUE_TAGS = ["Headers", "FormData"];

/** Maps a type to another one whose values look the same. */
const LOOKS_LIKE: { readonly [type in AvroSchema["type"]]?: string } = {
  float: "int",
  double: "int",
  fixed: "bytes",
  enum: "string",
  record: "map",
};

/** Whether a union's values are `{ [branchName]: value }`, because the value alone would not identify the branch. */
export function isWrapped({ types }: AvroUnion): boolean {
  const kinds = types
    .filter((branch) => conversionOf(branch) === undefined)
    .map(({ type }) => LOOKS_LIKE[type] ?? type);
  return new Set(kinds).size < kinds.length;
}

export function branchName(branch: AvroSchema): string {
  return avroTypeName(branch).replaceAll("$", "_");
}

/**
 * Returns the index of a union's long if it holds a whole number that another branch would round, and otherwise -1.
 *
 * @param chosen the branch that the value would take
 */
export function indexOfExactLong(branches: readonly AvroSchema[], chosen: AvroSchema, value: unknown): number {
  if (chosen.type !== "float" && !(chosen.type === "double" && typeof value === "bigint")) return -1;
  if (typeof value !== "bigint" && !Number.isInteger(value)) return -1;
  const stored = chosen.type === "float" ? Math.fround(Number(value)) : Number(value);
  const whole = BigInt(value as bigint | number);
  if (Number.isFinite(stored) && BigInt(stored) === whole) return -1;
  return branches.findIndex(
    (branch) => branch.type === "long" && (hasType(branch, whole, "binary") || hasType(branch, value, "binary")),
  );
}

/** A value of a wrapped union. It has the `unwrap` method that users of avsc know. */
export class Branch {
  [name: string]: unknown;

  constructor(name: string, value: unknown) {
    this[name] = value;
  }

  unwrap(): unknown {
    return Object.values(this)[0];
  }
}

/** Returns the name of the branch that a wrapped union's value selects. */
export function selectedBranch(value: unknown): string | undefined {
  if (!isObject(value)) return value === null ? "null" : undefined;
  const names = Object.keys(value);
  return names.length === 1 ? names[0] : undefined;
}

export function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Whether a value keeps its contents in properties, unlike a Date, a Map or a promise that was not awaited. */
export function isRecord(value: unknown): value is Fields {
  if (!isObject(value)) return false;
  if (value.constructor === Object) return true;
  if (OPAQUE_TAGS.includes(Reflect.get(value, Symbol.toStringTag))) return false;
  return !ArrayBuffer.isView(value) && !OPAQUE.some((type) => value instanceof type);
}

/** Returns a field's value. A missing field named `constructor`, for example, is undefined. */
export function fieldOf(record: Fields, name: string): unknown {
  return name in Object.prototype && !Object.hasOwn(record, name) ? undefined : record[name];
}

/** Whether a value has the given type, without looking at its items or fields. */
export function hasType(schema: AvroSchema, value: unknown, encoding: Encoding): boolean {
  const conversion = encoding === "binary" ? conversionOf(schema) : undefined;
  if (conversion === undefined) return hasUnderlyingType(schema, value, encoding);
  try {
    return (
      (typeof value === "string" ||
        value instanceof Date ||
        (typeof value === "number" && logicalTypeOf(schema) === "timestamp-millis")) &&
      hasUnderlyingType(schema, conversion.fromValue(value), encoding)
    );
  } catch {
    return false;
  }
}

function hasUnderlyingType(schema: AvroSchema, value: unknown, encoding: Encoding): boolean {
  switch (schema.type) {
    case "null":
      return value === null;
    case "boolean":
    case "string":
      return typeof value === schema.type;
    case "int":
      return typeof value === "number" && (value | 0) === value;
    case "long":
      return isLong(value);
    case "float":
    case "double":
      if (encoding === "json") return typeof value === "number" || typeof value === "bigint";
      return schema.type === "float" ? isFloat(value) : typeof value === "number";
    case "bytes":
    case "fixed":
      if (encoding === "json") return typeof value === "string";
      return Buffer.isBuffer(value) && (schema.type !== "fixed" || value.length === schema.size);
    case "enum":
      return schema.symbols.includes(value as string);
    case "array":
      return Array.isArray(value);
    case "map":
      return value instanceof Map ? [...value.keys()].every((key) => Object(key) !== key) : isRecord(value);
    case "record":
      return isRecord(value);
    case "union":
      return schema.types.some((branch) => hasType(branch, value, encoding));
  }
}
