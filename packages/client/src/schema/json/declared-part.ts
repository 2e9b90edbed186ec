import { type AvroSchema, isContainer } from "@pulsewire/protocol/internal";
import { parseOwnDefinition } from "../avro/avro-info.ts";
import type { Schema } from "../schema.ts";

const definitions = new WeakMap<object, AvroSchema>();

/**
 * Returns a copy of a JSON value with only the fields of its schema's Avro definition, if it has one.
 *
 * @throws TypeError for a string in place of a record
 */
export function declaredPart({ info }: Schema<unknown>, value: unknown): unknown {
  if (info === undefined) return value;
  const definition = definitions.get(info) ?? parseOwnDefinition(info);
  definitions.set(info, definition);
  return partOf([definition], value);
}

/** JSON does not name a union's branch, so a field of any branch counts. */
function partOf(declared: readonly AvroSchema[], value: unknown): unknown {
  if (!isContainer(value) && typeof value !== "string") return value;
  const types = declared.flatMap((type) => (type.type === "union" ? type.types : [type]));
  // Java describes a field of any type as this record, which has no fields.
  if (types.some((type) => type.type === "record" && type.fullName === "java.lang.Object")) return value;
  if (typeof value === "string") {
    // JSON that was encoded twice would pass with all its fields.
    if (types.some(({ type }) => !["record", "array", "map", "null"].includes(type))) return value;
    throw new TypeError("the value has a string where its definition has none");
  }
  if (Array.isArray(value)) {
    const items = types.flatMap((type) => (type.type === "array" ? [type.items] : []));
    return value.map((item) => partOf(items, item));
  }
  const entries = Object.entries(value).flatMap(([name, field]) => {
    const fitting = types.flatMap((type) => typesOfField(type, name));
    return fitting.length === 0 ? [] : [[name, partOf(fitting, field)]];
  });
  return Object.fromEntries(entries);
}

function typesOfField(parent: AvroSchema, name: string): readonly AvroSchema[] {
  if (parent.type === "map") return [parent.values];
  return parent.type === "record" ? parent.fields.flatMap((field) => (field.name === name ? [field.schema] : [])) : [];
}
