// Reads one level of a Zod 3, Zod 4 or Valibot validator. Their schemas have much the same fields.
import type { Fields } from "../fields.ts";
import { definitionOf, isSchema, shapeOf } from "../schema-nodes.ts";
import { addLiteral, addPipe, addType, container, listParts, NEVER, type Place } from "./structure.ts";

/** Zod 3 has "ZodDiscriminatedUnion" where Zod 4 has "union", and Valibot has "loose_object" for "object". */
const AFFIX = /^(?:Zod)?(?:Discriminated|Native|loose_|strict_|exact_)?|_with_rest$/g;

export function addZodOrValibot(place: Place, schema: Fields, seen: Set<Fields> = new Set()): void {
  if (seen.has(schema)) return;
  seen.add(schema);
  const zod = Object(schema["_zod"]);
  const def = Object(definitionOf(schema));
  const name = `${def.typeName ?? def.type}`;
  const type = name.replace(AFFIX, "").toLowerCase();
  const add = (inner: Fields): void => addZodOrValibot(place, inner, seen);
  const isChecked = def.checks?.length || def.check;
  const inner = def.innerType ?? def.wrapped;
  const isOptional = /^(?:optional|nullish|undefined|undefinedable|void)$/.test(type);
  place.hasFallback ||= type === "catch" || "fallback" in def;
  const isStep = (step: unknown): step is Fields => isSchema(step) && nameOf(step) !== "transform";

  if (def.pipe) addPipe(place, def.pipe, isStep, add);
  else if (def.coerce) place.coerces = true;
  else if (inner || isOptional || type === "null") {
    place.isOptional ||= isOptional;
    place.hasDefault ||= /fault$/.test(type) || (isOptional && def.default !== undefined);
    if (/^null/.test(type)) addLiteral(place, null);
    if (inner) add(inner);
    if (isChecked) place.plainType = undefined;
    if (/^non_?(?:optional|nullish)/.test(type)) place.isOptional = false;
    if (/^non_null/.test(type)) place.types.delete("null");
  } else if (/^(?:string|number|boolean|bigint|date|never)$/.test(type)) addType(place, type, isChecked);
  else if (/^(?:any|unknown)$/.test(type)) {
    // Before Zod 4.4, such a field is optional.
    place.isOptional ||= !!def.typeName || zod.version?.minor < 4;
    addType(place, "any", isChecked);
  } else if (/^(?:literal|enum|picklist)$/.test(type)) {
    const values = zod.values ?? def.values ?? def.options ?? [def.typeName ? def.value : def.literal];
    for (const value of Symbol.iterator in values ? values : Object.values(values)) addLiteral(place, value);
  } else if (type === "object") {
    // Zod 3 has a catchall of never, even if it strips or keeps other keys.
    const given = def.catchall ?? def.rest;
    const mode = name + def.unknownKeys;
    const rest = /strict/.test(mode) ? NEVER : given?._def?.typeName !== "ZodNever" && given;
    const keepsRest = !!rest || /loose|passthrough/.test(mode);
    place.containers.push(container(false, listParts(shapeOf(schema)), listParts([rest]), keepsRest));
  } else if (type === "record") {
    const { keyType, valueType = def.value, mode, partial } = def;
    // Zod 4 requires each key of an enum.
    const keys: unknown[] = [...((!partial && keyType?._zod?.values) || [])];
    const hasKey = (key: string): unknown => mode !== "loose" || !keyType["~standard"].validate(key).issues;
    const parts = keys.map((key) => ({ key: `${key}`, schema: valueType }));
    place.containers.push(container(false, parts, [{ key: "", schema: valueType, hasKey }], true));
  } else if (/^(?:array|tuple)$/.test(type)) {
    const rest = def.element ?? def.item ?? def.rest ?? def.type;
    place.containers.push(container(true, listParts(def.items), listParts([isSchema(rest) && rest])));
  } else if (/^intersect/.test(type)) {
    const sides: Fields[] = def.options ?? [def.left, def.right];
    place.containers.push(container(undefined, [], listParts(sides)));
    // The sides may also share a scalar or null, which only the validator can tell.
    if (!sides.some((side) => /object/i.test(nameOf(side)))) addType(place, "any", true);
  } else if (def.options) {
    place.isPlainUnion ||= type === "union" && !def.discriminator;
    for (const option of def.options) add(option);
  } else if (type === "lazy" && !def.async) {
    // Valibot passes the value to a getter, which may return another schema for each.
    if (def.getter.length > 0) addType(place, "any", true);
    add(zod.innerType ?? def.getter());
  } else if (type === "branded") add(def.type);
  else if (def.in ?? def.effect) {
    const steps = def.in ? [def.in, def.out] : def.effect.type === "preprocess" ? [0, def.schema] : [def.schema, 0];
    addPipe(place, steps, isStep, add);
  } else if ((zod.bag?.Class ?? def.class) === Date) addType(place, "date", true);
  else addType(place, "any", true);
}

function nameOf(schema: Fields): string {
  const { type, typeName = type } = definitionOf(schema);
  return `${typeName}`;
}

/** `toStandardJsonSchema()` hides its schema, but passes it to a hook. The root is the last schema that the hook gets. */
export function unwrapValibot(validator: unknown): Fields | undefined {
  let root: Fields | undefined;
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
