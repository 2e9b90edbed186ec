// Where the result may differ from what the validators do. See docs/reference/schemas.md.
import { Schema } from "@pulsewire/client";
import type { Change } from "./changes.ts";
import { accepts, type Reading, reading } from "./oracle.ts";
import type { Field, Scalar, Shape } from "./shape.ts";
import { type Version, validatorOf, versionOf } from "./validators.ts";

/** Types that differ only in their literals, range or format. */
const STORED_AS: Partial<Record<Scalar, Scalar>> = {
  literal: "string",
  enum: "string",
  date: "string",
  coercedDate: "string",
  bigint: "int",
};

/** Returns the writer's values that the reader rejects for a reason that schemas are meant to check. */
export function checkedConflicts(writer: Version, reader: Version): Reading["rejected"] {
  // Libraries disagree on whether the key of such a field may be missing.
  const allowsUndefined = ({ fields }: Version, name: string): boolean =>
    fields.some((field) => field.name === name && (field.presence === "orUndefined" || isUnknown(field.shape)));
  const blurField = (field: Field): Field => ({
    ...field,
    shape: blur(field.shape),
    presence: allowsUndefined(writer, field.name) && allowsUndefined(reader, field.name) ? "optional" : field.presence,
  });
  const blur = (shape: Shape): Shape => {
    if ("fields" in shape) return { ...shape, fields: shape.fields.map(blurField) };
    if ("parts" in shape) return { ...shape, parts: shape.parts.map(blur) };
    if ("of" in shape) return { ...shape, of: blur(shape.of) };
    return shape.type === "scalar" ? { ...shape, name: STORED_AS[shape.name] ?? shape.name } : shape;
  };
  const lenient = versionOf(reader.library, blur(reader.shape));
  const fitsAnotherKind = (value: unknown): boolean =>
    ["placed", "cancelled"].some((kind) =>
      accepts(lenient, JSON.parse(JSON.stringify(value).replaceAll("refunded", kind))),
    );
  const { rejected } = reading(versionOf(writer.library, blur(writer.shape)), lenient);
  return rejected.filter(({ written }) => !fitsAnotherKind(written));
}

/** Returns whether a version reads a value only because it coerces it, or replaces it with a fallback. */
export function isAbsorbed([first, second]: Change): boolean {
  const absorbs = (reader: Version, writer: Version): boolean => {
    // A default still fills in a missing field.
    const source = reader.source
      .replaceAll(".catch(", ".default(")
      .replaceAll("v.fallback(", "v.optional(")
      .replaceAll("z.coerce.", "z.");
    return source !== reader.source && reading(writer, { ...reader, source }).rejected.length > 0;
  };
  return absorbs(first, second) || absorbs(second, first);
}

/** Returns the fields whose default, presence or type is not in the schema that an earlier release registered. */
export function hiddenByRelease({ library, fields }: Version): string[] {
  const hidden = fields.filter(
    ({ shape, presence, template }) =>
      isTransformed(shape) ||
      presence === "orUndefined" ||
      /prefault|nonOptional|default\(\$V\)\.optional/.test(template) ||
      (!library.startsWith("zod") && (presence === "default" || presence === "catch" || template.endsWith("null)"))),
  );
  return hidden.map(({ name }) => name);
}

/** An earlier release registered some intersections as untyped, so its schema lacks their fields. */
export function areUntyped({ fields }: Version, definition: string, names: readonly string[]): boolean {
  const isAbsent = (name: string): boolean => !definition.includes(`"${name}"`);
  return fields.some(({ name }) => isAbsent(name)) && names.every(isAbsent);
}

/** An earlier release registered a nullish field as it did an optional one. */
export function areNullish({ fields }: Version, written: unknown, names: readonly string[]): boolean {
  const isNullish = (name: string) => fields.some((field) => field.name === name && field.presence === "nullish");
  return names.every((name) => isNullish(name) && JSON.stringify(written).includes(`"${name}":null`));
}

/** Zod 4.2 and 4.4 cannot describe a default that holds a bigint, so such a validator registers no schema. */
export function isUndescribed(version: Version): boolean {
  const isOlderZod = version.library.startsWith("zod-") && /\b5n\b/.test(version.source);
  return isOlderZod && Schema.json({ validator: validatorOf(version) }).info === undefined;
}

/** The last release tried a second form for an intersection with a shared part, which let some conflicts through. */
export function hasSharedEnvelope({ source }: Version): boolean {
  return source.includes("z.intersection(Envelope");
}

function isUnknown(shape: Shape): boolean {
  return shape.type === "shared" ? isUnknown(shape.of) : shape.type === "scalar" && shape.name === "unknown";
}

function isTransformed(shape: Shape): boolean {
  if (shape.type === "tuple") return shape.parts.some(isTransformed);
  return "of" in shape ? isTransformed(shape.of) : shape.type === "scalar" && shape.name === "transformed";
}
