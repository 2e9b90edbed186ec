import { type StandardValidator, unlessThrown, type WhenMissing } from "@pulsewire/protocol/internal";
import { describeLeniently } from "../json/describe-validator.ts";
import { PairMap } from "./pair-map.ts";
import { ANY, type Container, containersIn, distinctScalars, type Field, hasSameFields, type Shape } from "./shape.ts";
import { shapeOfJsonSchema } from "./shape-of-json-schema.ts";

/**
 * Finds a validator's shape without running the user's code. So these changes are refused even if they would work:
 * - a new field whose default comes from `z.preprocess()`;
 * - a change that relies on what a transform returns, because its input and output types are assumed to match;
 * - a change of type that only a coercion or a fallback absorbs;
 * - a change between a typed part and an untyped one, such as `z.custom()`, `z.unknown()` or `z.json()`;
 * - a change between a record and an object;
 * - splitting an object into a union of objects with one branch for each type of a field, or the reverse.
 *
 * @throws what the validator's library throws, or RangeError if the shape is too large
 */
export function shapeOfValidator(validator: StandardValidator, whenMissing: WhenMissing | undefined): Shape {
  const output = shapeOfJsonSchema(describeLeniently(validator, "output"));
  const shape = withFilledFields(
    combine(inputOf(validator) ?? output, output, new PairMap()),
    whenMissing,
    new PairMap(),
  );
  // An envelope that is joined to a union can be untyped. ArkType does not show that a union was built that way, and at
  // the top level it is the likely cause with any library.
  const mark = (part: Shape): Shape => (part.containers.length > 1 ? { ...part, mayBeUntyped: true } : part);
  for (const { fields } of validator["~standard"].vendor === "arktype" ? containersIn(shape) : []) {
    for (const [name, field] of fields) fields.set(name, { ...field, shape: mark(field.shape) });
  }
  return mark(shape);
}

/** A library may describe only its output, and Zod 4.4 fails on the prefault of a bigint. */
function inputOf(validator: StandardValidator): Shape | undefined {
  return unlessThrown(() => shapeOfJsonSchema(describeLeniently(validator, "input")));
}

/** A validator accepts its own output. So its input also describes an output that the library cannot, as of a transform. */
function combine(input: Shape, output: Shape, known: PairMap<Container, Container, Container>): Shape {
  if (input === ANY) return output === ANY ? ANY : combine(output, output, known);
  if (output === ANY) return { ...combine(input, input, known), mayBeUntyped: true, limits: undefined };
  const written = input.containers.filter(({ type }) => output.containers.some((other) => other.type === type));
  const results = written.map((accepted, index) => {
    const other = output.containers[index];
    // ArkType merges the branches of an output.
    return other && written.length === output.containers.length && hasSameFields(accepted, other) ? other : undefined;
  });
  const containers = written.map((accepted, index) => {
    const result = results[index] ?? accepted;
    return mapFields(accepted, result, known, (field, name) => {
      const { shape, presence } = result.fields.get(name) ?? field;
      const isFilled = field.presence === "optional" && presence !== "optional";
      return { shape: combine(field.shape, shape, known), presence: isFilled ? "default" : field.presence };
    });
  });
  const { scalars } = output;
  const converted = distinctScalars([...scalars, ...input.scalars, ...input.converted]).filter(
    (scalar) => !scalars.includes(scalar),
  );
  const isDescribed = results.length === output.containers.length && !results.includes(undefined);
  const limits = isDescribed ? output.limits : undefined;
  return { scalars, containers, converted, mayBeUntyped: input.mayBeUntyped || output.mayBeUntyped, limits };
}

/** A field that `whenMissing` fills counts as having a default. */
function withFilledFields(shape: Shape, fills: unknown, known: PairMap<Container, object, Container>): Shape {
  if (typeof fills !== "object" || fills === null) return shape;
  const byName = new Map(Object.entries(fills));
  const containers = shape.containers.map((container) =>
    mapFields(container, fills, known, (field, name) => {
      const fill: unknown = container.type === "array" ? fills : (byName.get(name) ?? byName.get("*"));
      if (typeof fill !== "function") return { ...field, shape: withFilledFields(field.shape, fill, known) };
      return { shape: field.shape, presence: field.presence === "optional" ? "optional" : "default", isFilled: true };
    }),
  );
  return { ...shape, containers };
}

/** Copies a container once for each key, which ends a recursion. */
function mapFields<Key>(
  container: Container,
  key: Key,
  known: PairMap<Container, Key, Container>,
  change: (field: Field, name: string) => Field,
): Container {
  const existing = known.get(container, key);
  if (existing !== undefined) return existing;
  const copy = known.set(container, key, { type: container.type, fields: new Map() });
  for (const [name, field] of container.fields) copy.fields.set(name, change(field, name));
  return copy;
}
