import { type AvroSchema, isContainer } from "@pulsewire/protocol/internal";
import { parseOwnDefinition } from "../avro/avro-info.ts";
import type { Schema } from "../schema.ts";

/** The types allowed at one place in a value. JSON does not name a union's branch, so every branch counts. */
interface Place {
  readonly isAny: boolean;
  readonly takesString: boolean;
  readonly items: () => Place;
  readonly fields: ReadonlyMap<string, () => Place>;
  /** The place of any other field, if a branch is a map. */
  readonly entries: (() => Place) | undefined;
}

const roots = new WeakMap<object, () => Place>();

/**
 * Returns a copy of a JSON value with only the fields of its schema's Avro definition, if it has one.
 *
 * @throws TypeError for a string in place of a record
 */
export function declaredPart({ info }: Schema<unknown>, value: unknown): unknown {
  if (info === undefined) return value;
  const root = roots.get(info) ?? rootOf(parseOwnDefinition(info));
  roots.set(info, root);
  return partOf(root(), value);
}

function partOf(place: Place, value: unknown): unknown {
  if (place.isAny) return value;
  // JSON that was encoded twice would pass with all its fields.
  if (typeof value === "string" && !place.takesString)
    throw new TypeError("the value has a string where its definition has none");
  if (!isContainer(value)) return value;
  if (Array.isArray(value)) {
    const items = place.items();
    return value.map((item) => partOf(items, item));
  }
  const copy: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const field = place.fields.get(name) ?? place.entries;
    if (field === undefined) continue;
    const part = partOf(field(), value[name]);
    if (name === "__proto__") Object.defineProperty(copy, name, { value: part, enumerable: true });
    else copy[name] = part;
  }
  return copy;
}

/** Builds each place on its first use. Places with the same types are shared, so a recursive definition has few. */
function rootOf(definition: AvroSchema): () => Place {
  const ids = new Map<AvroSchema, number>();
  const places = new Map<string, Place>();

  function lazyPlace(declared: readonly AvroSchema[]): () => Place {
    let place: Place | undefined;
    return () => {
      place ??= sharedPlace([...new Set(declared.flatMap((type) => (type.type === "union" ? type.types : [type])))]);
      return place;
    };
  }

  function sharedPlace(types: readonly AvroSchema[]): Place {
    for (const type of types) if (!ids.has(type)) ids.set(type, ids.size);
    const key = String(types.map((type) => ids.get(type) ?? 0).sort((a, b) => a - b));
    const place = places.get(key) ?? newPlace(types);
    places.set(key, place);
    return place;
  }

  function newPlace(types: readonly AvroSchema[]): Place {
    const values = types.flatMap((type) => (type.type === "map" ? [type.values] : []));
    const fields = new Map<string, AvroSchema[]>();
    for (const { name, schema } of types.flatMap((type) => (type.type === "record" ? type.fields : [])))
      fields.set(name, [...(fields.get(name) ?? values), schema]);
    return {
      // Java describes a field of any type as this record, which has no fields.
      isAny: types.some((type) => type.type === "record" && type.fullName === "java.lang.Object"),
      takesString: types.some(({ type }) => !["record", "array", "map", "null"].includes(type)),
      items: lazyPlace(types.flatMap((type) => (type.type === "array" ? [type.items] : []))),
      fields: new Map(Array.from(fields, ([name, declared]) => [name, lazyPlace(declared)])),
      entries: values.length === 0 ? undefined : lazyPlace(values),
    };
  }

  return lazyPlace([definition]);
}
