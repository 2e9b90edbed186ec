// The documented cases in which the result may differ from what the validators do.
import type { Change } from "./changes.ts";
import { reading } from "./oracle.ts";
import type { Shape } from "./shape.ts";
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

/** An earlier release registered a nullish field as it did an optional one. */
export function areNullish({ fields }: Version, names: readonly string[]): boolean {
  return names.every((name) => fields.some((field) => field.name === name && field.presence === "nullish"));
}

function isTransformed(shape: Shape): boolean {
  if (shape.type === "tuple") return shape.parts.some(isTransformed);
  return "of" in shape ? isTransformed(shape.of) : shape.type === "scalar" && shape.name === "transformed";
}
