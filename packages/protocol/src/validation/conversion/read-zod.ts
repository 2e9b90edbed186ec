// Reads one level of a Zod 3, Zod 4 or Valibot validator. Their schemas have much the same fields.
import type { Fields } from "../fields.ts";
import { definitionOf, isSchema, shapeOf } from "../schema-nodes.ts";
import { addAny, addContainer, addLiteral, addPipe, listParts, NEVER, type Place } from "./structure.ts";

/** Zod 3 has "ZodDiscriminatedUnion" where Zod 4 has "union", and Valibot has "loose_object" for "object". */
const AFFIX = /^(?:Zod)?(?:Discriminated|Native|loose_|strict_|exact_)?|_with_rest$/g;

export function addZodOrValibot(place: Place, schema: Fields): void {
  if (place.schemas.has(schema)) return;
  place.schemas.add(schema);
  const zod = Object(schema["_zod"]);
  const def = Object(definitionOf(schema));
  const name = `${def.typeName ?? def.type}`;
  const type = name.replace(AFFIX, "").toLowerCase();
  const add = (inner: Fields): void => addZodOrValibot(place, inner);
  const inner = def.innerType ?? def.wrapped ?? (type === "branded" && def.type);
  const isOptional = /^(?:optional|nullish|undefined|undefinedable|void)$/.test(type);
  place.hasFallback ||= type === "catch" || "fallback" in def;
  const isStep = (step: unknown): step is Fields => isSchema(step) && definitionOf(step)["type"] !== "transform";

  if (def.pipe) addPipe(place, def.pipe, isStep, add);
  else if (def.coerce) place.coerces = true;
  else if (inner || isOptional || type === "null") {
    place.isOptional ||= isOptional;
    place.hasDefault ||= type.endsWith("fault") || (isOptional && def.default !== undefined);
    // A wrapper such as nonNullable() takes back a part of what its inner schema accepts.
    place.isOpaque ||= type.startsWith("non");
    if (type.startsWith("null")) addLiteral(place, null);
    if (inner) add(inner);
  } else if (/^(?:string|number|boolean|bigint|date|never)$/.test(type)) place.types.add(type);
  else if (/^(?:any|unknown)$/.test(type)) {
    // Before Zod 4.4, such a field is optional.
    place.isOptional ||= !!def.typeName || zod.version?.minor < 4;
    addAny(place, def.checks?.length ?? 0);
  } else if (/^(?:literal|enum|picklist)$/.test(type)) {
    const values = zod.values ?? def.values ?? def.options ?? [def.typeName ? def.value : def.literal];
    for (const value of Symbol.iterator in values ? values : Object.values(values)) addLiteral(place, value);
  } else if (type === "object") {
    // Zod 3 has a catchall of never, even if it strips or keeps other keys.
    const given = def.catchall ?? def.rest;
    const mode = name + def.unknownKeys;
    const other = /strict/.test(mode) ? NEVER : /loose|passthrough/.test(mode) && { ...NEVER, type: "any" };
    const rest = given && given._def?.typeName !== "ZodNever" ? given : other;
    addContainer(place, false, listParts(shapeOf(schema)), listParts([rest]), !!rest);
  } else if (type === "record") {
    const schema = def.valueType ?? def.value;
    // A loose record passes some keys on unchecked.
    const isGuess = place.isGuess || def.mode === "loose";
    place.isOpaque ||= isGuess;
    // Zod 4 requires each key of an enum.
    const parts = [...((!def.partial && def.keyType?._zod?.values) || [])].map((key) => ({ key: `${key}`, schema }));
    addContainer({ ...place, isGuess }, false, parts, listParts([schema]), true);
  } else if (/^(?:array|tuple)$/.test(type)) {
    const rest = def.element ?? def.item ?? def.rest ?? def.type;
    addContainer(place, true, listParts(def.items), listParts([isSchema(rest) && rest]));
  } else if (type.startsWith("intersect")) {
    const sides: Fields[] = def.options ?? [def.left, def.right];
    addContainer(place, undefined, [], listParts(sides));
    // The sides may also share a scalar or null, which only the validator can tell.
    if (!sides.some((side) => "shape" in side || "entries" in side)) addAny(place);
  } else if (def.options) {
    place.isPlainUnion ||= type === "union" && !def.discriminator;
    for (const option of def.options) add(option);
  } else if (type === "lazy" && !def.async) {
    // Valibot passes the value to a getter, which may return another schema for each.
    const isFixed = def.getter.length === 0;
    if (!isFixed) addAny(place);
    const target = zod.innerType ?? def.getter();
    addPipe(place, isFixed ? [target] : [0, target], isStep, add);
  } else if (def.in ?? def.effect) {
    const steps = def.in ? [def.in, def.out] : def.effect.type === "preprocess" ? [0, def.schema] : [def.schema, 0];
    addPipe(place, steps, isStep, add);
  } else addAny(place);
}

/** `toStandardJsonSchema()` hides its schema, but passes it to a hook. The root is the last schema that the hook gets. */
export function unwrapValibot(validator: unknown): Fields {
  // Another library ignores the hook.
  let root: Fields = { type: "custom" };
  let count = 0;
  const overrideSchema = ({ valibotSchema }: { valibotSchema: Fields }): void => {
    root = valibotSchema;
    // A lazy schema may build new schemas without end.
    if (++count > 100_000) throw new RangeError();
  };
  const libraryOptions = { errorMode: "ignore", overrideSchema };
  Object(validator)["~standard"].jsonSchema.input({ target: "draft-2020-12", libraryOptions });
  return root;
}
