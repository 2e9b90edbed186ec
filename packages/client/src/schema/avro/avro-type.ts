import type { Type } from "avsc";
import type { AvroDefinition } from "./avro-definition.ts";
import type { AvroLibrary } from "./avro-library.ts";
import { createLogicalTypes } from "./avro-logical-types.ts";

type LongMethods = Parameters<AvroLibrary["types"]["LongType"]["__with"]>[0];

// avsc compiles code for each type and field, and copies a namespace into every name in it.
const MAX_DECLARATIONS = 30_000;
const MAX_NAME_LENGTH = 1000;

/** Represents longs as bigints. */
const LONG: LongMethods = {
  fromBuffer: (buffer: Buffer) => buffer.readBigInt64LE(),
  toBuffer: (value: bigint) => {
    const buffer = Buffer.allocUnsafe(8);
    buffer.writeBigInt64LE(value);
    return buffer;
  },
  fromJSON: (value: number | string) => BigInt(value),
  toJSON: (value: bigint) => Number(value),
  isValid: (value: unknown) => typeof value === "bigint" && BigInt.asIntN(64, value) === value,
  compare: (a: bigint, b: bigint) => (a < b ? -1 : a > b ? 1 : 0),
};

/**
 * Compiles a definition. Defaults and aliases are stripped from a writer's schema: decoding never uses them, and nested
 * defaults can expand exponentially.
 *
 * @throws Error if the definition is invalid
 */
export function createAvroType(
  avro: AvroLibrary,
  definition: AvroDefinition,
  role: "reader" | "writer" = "reader",
): Type {
  const { Type, types } = avro;
  const long = types.LongType.__with(LONG);
  const logicalTypes = createLogicalTypes(avro);
  const named = new Map<string | symbol, unknown>([["long", long]]);
  const visited = new Set<unknown>();
  return Type.forSchema(normalize(definition, role) as Parameters<typeof Type.forSchema>[0], {
    // Otherwise avsc retries a failed type without its logical type, which doubles the work at each level.
    assertLogicalTypes: true,
    // For that retry it copies the registry at each logical type. Hiding the keys avoids quadratic time.
    registry: new Proxy(
      {},
      { get: (_, name) => named.get(name), set: (_, name, type) => Boolean(named.set(name, type)) },
    ),
    logicalTypes,
    omitRecordMethods: true,
    // The registry only applies to plain names. For a logical type, the hook runs again for the underlying type.
    typeHook: (schema) => {
      if (!isLong(schema)) return undefined;
      const { logicalType } = schema;
      const isLogical = typeof logicalType === "string" && Object.hasOwn(logicalTypes, logicalType);
      if (!isLogical || visited.has(schema)) return long;
      visited.add(schema);
      return undefined;
    },
  });
}

function isLong(schema: unknown): schema is { readonly type: "long"; readonly logicalType?: unknown } {
  return typeof schema === "object" && schema !== null && "type" in schema && schema.type === "long";
}

/** Returns a copy that avsc accepts. @throws RangeError for a definition over a limit */
function normalize(definition: AvroDefinition, role: "reader" | "writer"): unknown {
  let declarations = 0;
  const visit = (part: unknown): unknown => {
    if (typeof part === "string") {
      checkLimit(part.length, MAX_NAME_LENGTH, "characters in a name");
      // Older Java clients put a `$` into the names of inner classes, which Avro does not allow.
      return part.replaceAll("$", "_");
    }
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== "object" || part === null) return part;
    const copy: Record<string, unknown> = { ...part };
    checkLimit(++declarations, MAX_DECLARATIONS, "types and fields");
    for (const key of ["namespace", "name", "type", "items", "values", "fields"]) {
      if (key in copy) copy[key] = visit(copy[key]);
    }
    return role === "reader" ? copy : { ...copy, default: undefined, aliases: undefined };
  };
  return visit(definition);
}

function checkLimit(count: number, limit: number, what: string): void {
  if (count > limit) throw new RangeError(`the Avro definition has more than ${limit} ${what}`);
}

/** The avsc properties that hold names and nested types. Each kind of type has a subset. */
interface Parts {
  readonly name?: string | undefined;
  readonly aliases?: string[] | undefined;
  readonly fields?: readonly { readonly name: string; readonly aliases: readonly string[]; readonly type: Type }[];
  readonly itemsType?: Type;
  readonly valuesType?: Type;
  readonly types?: readonly Type[];
}

/**
 * Adds the writer's type names to the reader as aliases. Java and the broker match records by their fields at any
 * depth, and namespaces often differ between languages.
 */
export function aliasWriterNames(writer: Type, reader: Type, seen: Set<Type> = new Set()): void {
  const from: Parts = writer;
  const to: Parts = reader;
  if (from.types !== undefined || to.types !== undefined) {
    for (const part of from.types ?? [writer]) {
      const match = (to.types ?? [reader]).filter(({ typeName }) => typeName === part.typeName);
      // Several branches of the same kind can only be distinguished by name.
      if (match.length === 1 && match[0] !== undefined) aliasWriterNames(part, match[0], seen);
    }
    return;
  }
  if (writer.typeName !== reader.typeName || seen.has(reader)) return;
  seen.add(reader);
  if (from.name !== undefined && from.name !== to.name) to.aliases?.push(from.name);
  for (const field of to.fields ?? []) {
    const written = from.fields?.find(({ name }) => name === field.name || field.aliases.includes(name));
    if (written !== undefined) aliasWriterNames(written.type, field.type, seen);
  }
  if (from.itemsType !== undefined && to.itemsType !== undefined) aliasWriterNames(from.itemsType, to.itemsType, seen);
  if (from.valuesType !== undefined && to.valuesType !== undefined)
    aliasWriterNames(from.valuesType, to.valuesType, seen);
}
