import { type AvroRecord, type AvroSchema, formatJson } from "@pulsewire/protocol/internal";
import { logicalTypeOf } from "../avro/avro-logical-types.ts";
import { isObject } from "../avro/avro-values.ts";
import { recordsOf } from "./json-defaults.ts";

export type SameShape = (one: AvroSchema, other: AvroSchema) => boolean;

/**
 * Returns a comparison for the types within some definitions. It ignores what JSON does not show: the names of records,
 * and the order of fields and branches.
 */
export function sameShapeIn(...roots: readonly AvroSchema[]): SameShape {
  const records = roots.flatMap(recordsOf);
  let groups = new Map<AvroRecord, number | undefined>();
  const shapeOf = (type: AvroSchema): string => {
    if (type.type === "record") return `#${groups.get(type)}`;
    if (type.type === "array") return `[${shapeOf(type.items)}]`;
    if (type.type === "map") return `{${shapeOf(type.values)}}`;
    // Branches of equal shape stay apart, because each may be another kind of event.
    if (type.type === "union") return `(${type.types.map(shapeOf).sort().join()})`;
    return `${type.type} ${logicalTypeOf(type)}`;
  };
  // Records can be recursive, so they start as one group, which is split until no group has differing members.
  for (let count = 0; ;) {
    const shapes = records.map(({ fields }) =>
      String(fields.map((field) => `${field.name}:${shapeOf(field.schema)}=${sortedText(field.default)}`).sort()),
    );
    const ids = new Map(shapes.map((shape, index) => [shape, index]));
    if (ids.size === count) return (one, other) => shapeOf(one) === shapeOf(other);
    count = ids.size;
    groups = new Map(records.map((record, index) => [record, ids.get(shapes[index] ?? "")]));
  }
}

function sortedText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(sortedText).join()}]`;
  if (!isObject(value)) return value === undefined ? "" : formatJson(value);
  const entries = Object.entries(value).map(([key, item]) => `${formatJson(key)}:${sortedText(item)}`);
  return `{${entries.sort().join()}}`;
}
