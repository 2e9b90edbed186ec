// Stores a shape in a property of an Avro definition, which brokers keep and other clients ignore. Topics store this
// format, so a change to it needs another property.
//
// The property is a string of JSON with three members. `value` is a union: a list of JSON types, and of indexes into
// `containers`. A type with a `+` is accepted but never written. Each container is `[type, fields]`, where a field is
// `[presence, ...union]` and the name `*` stands for the items of an array or a map. `checksum` covers the Avro
// definition, so that the shape of an edited copy is ignored.

import { type AvroSchema, avroIdentity, parseBoundedJson } from "@pulsewire/protocol/internal";
import { crypto } from "../../util/on-demand.cjs";
import { type Container, isSameShape, numberContainers, PRESENCES, SCALARS, type Shape } from "./shape.ts";
import { branchesOf, shapeOfAvro } from "./shape-of-avro.ts";

const PROPERTY = "pw-shape";

/** Scalars, converted scalars with a `+`, and the indexes of containers. */
type Union = readonly unknown[];

interface Stored {
  readonly checksum: string;
  readonly value: Union;
  readonly containers: readonly (readonly [
    type: unknown,
    fields: Readonly<Record<string, readonly [presence: unknown, ...Union]>>,
  ])[];
}

/**
 * Adds the property to a newly parsed definition, in place, unless its Avro types already show the shape. The first
 * record holds it. A definition above 512 KiB gets none, so only its Avro types are compared.
 */
export function storeShape(root: AvroSchema, shape: Shape): void {
  if (isSameShape(shape, shapeOfAvro(root))) return;
  const numbers = numberContainers(shape);
  const unionOf = ({ scalars, converted, containers }: Shape): Union => [
    ...scalars,
    ...converted.map((scalar) => `+${scalar}`),
    ...containers.map((container) => numbers.get(container)),
  ];
  const containers: Stored["containers"][number][] = [];
  for (const [{ type, fields }, number] of numbers) {
    containers[number] ??= [
      type,
      Object.fromEntries(Array.from(fields, ([name, field]) => [name, [field.presence, ...unionOf(field.shape)]])),
    ];
  }
  const stored: Stored = { checksum: checksumOf(root), value: unionOf(shape), containers };
  Object.assign(holderOf(root), { props: { [PROPERTY]: JSON.stringify(stored) } });
}

/** Removes the property from a newly parsed definition, and returns its shape. Ignores an invalid or outdated one. */
export function takeShape(root: AvroSchema): Shape | undefined {
  const { [PROPERTY]: text, ...props } = Object(holderOf(root)).props ?? {};
  if (typeof text !== "string") return undefined;
  Object.assign(holderOf(root), { props });
  try {
    const stored: Stored = Object(parseBoundedJson(text));
    // A user may have copied the definition and edited its fields.
    return stored.checksum === checksumOf(root) ? parseShape(stored) : undefined;
  } catch {
    return undefined;
  }
}

function parseShape(stored: Stored): Shape {
  const containers = stored.containers.map(
    ([type]): Container => ({ type: oneOf(["object", "array", "map"], type), fields: new Map() }),
  );
  const shapeOf = (union: Union): Shape => ({
    scalars: SCALARS.filter((scalar) => union.includes(scalar)),
    converted: SCALARS.filter((scalar) => union.includes(`+${scalar}`)),
    containers: union.flatMap((index) => (typeof index === "number" ? (containers[index] ?? []) : [])),
  });
  for (const [index, [, fields]] of stored.containers.entries()) {
    for (const [name, [presence, ...union]] of Object.entries(fields)) {
      containers[index]?.fields.set(name, { presence: oneOf(PRESENCES, presence), shape: shapeOf(union) });
    }
  }
  return shapeOf(stored.value);
}

function oneOf<const T>(values: readonly T[], given: unknown): T {
  if (!values.includes(given as T)) throw new TypeError("invalid shape");
  return given as T;
}

/** A union cannot have properties, and some Avro libraries drop those of a primitive. */
function holderOf(root: AvroSchema): AvroSchema {
  return branchesOf(root).find(({ type }) => type === "record") ?? branchesOf(root)[0] ?? root;
}

function checksumOf(root: AvroSchema): string {
  return crypto().createHash("sha256").update(avroIdentity(root)).digest("hex").slice(0, 8);
}
