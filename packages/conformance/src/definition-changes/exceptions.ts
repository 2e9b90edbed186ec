// The documented cases in which a compatible change may be refused.
import type { Change } from "./changes.ts";
import { reading } from "./oracle.ts";
import type { Field, Shape } from "./shape.ts";
import type { Version } from "./validators.ts";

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

/** Returns whether the change depends on something that an earlier release's schema of the first version lacks. */
export function isHiddenByRelease([first, second]: Change): boolean {
  const others = new Map(fieldsOf(second.shape).map((field) => [field.name, field]));
  return fieldsOf(first.shape).some((field) => {
    const other = others.get(field.name);
    if (other?.presence !== field.presence) {
      if (field.presence === "nullish" && other !== undefined) return true;
      if (!first.library.startsWith("zod") && ["default", "catch", "nullish"].includes(field.presence)) return true;
    }
    return hasTransform(field) && other !== undefined && (first.library !== second.library || !hasTransform(other));
  });
}

function hasTransform({ shape }: Field): boolean {
  return JSON.stringify(shape).includes('"transformed"');
}

function fieldsOf(shape: Shape): Field[] {
  if ("fields" in shape) return shape.fields.flatMap((field) => [field, ...fieldsOf(field.shape)]);
  if ("parts" in shape) return shape.parts.flatMap(fieldsOf);
  return "of" in shape ? fieldsOf(shape.of) : [];
}
