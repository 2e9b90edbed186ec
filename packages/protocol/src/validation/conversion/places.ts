// Finds the place of a schema, and the kinds of work that it needs, so that a walk can skip the others.
import { isSchema } from "../schema-nodes.ts";
import type { StandardValidator } from "../standard-schema.ts";
import { addArkType, isArkType } from "./read-arktype.ts";
import { addZodOrValibot, unwrapValibot } from "./read-zod.ts";
import { addType, type Container, type Part, type Place } from "./structure.ts";

// The kinds of work, as bits.
/** Restoring a date or a bigint. */
export const SCALARS = 1;
/** Restoring a number that was parsed as a bigint. */
export const LONGS = 2;
export const COERCED_NULLS = 4;
export const OPTIONAL_NULLS = 8;
export const MISSING_NULLS = 16;
/** Asking the validator. */
export const OPAQUE = 32;
/** Only marks that a rejected value is replaced. */
export const FALLBACK = 64;
/** Visiting every part. */
export const ALL = 128;

/** Limits one search, because a lazy schema may build new schemas without end. */
const MAX_PLACES = 2000;
/** Zod walks the schemas that its getters have built recursively, so a long chain would overflow the stack. */
const MAX_DEPTH = 32;

const places: WeakMap<object, Place> = /* @__PURE__ */ new WeakMap();

/** Call it no earlier than the first value, because a getter in a schema may refer to a later declaration. */
export function placeOf(given: unknown): Place {
  const schema = given as StandardValidator;
  const known = places.get(schema);
  if (known) return known;
  const types = new Set<string>();
  const wants = (type: string): boolean =>
    types.has(type) || place.literals.some((each) => (each instanceof Date ? "date" : typeof each) === type);
  const wanted: Record<string, boolean> = {};
  const place: Place = {
    schema: askable(schema),
    types,
    literals: [],
    containers: [],
    wants: (type) => (wanted[type] ??= wants(type) || (!!place.isOpaque && types.has("any"))),
  };
  places.set(schema, place);
  try {
    if (isArkType(schema)) addArkType(place, schema);
    else addZodOrValibot(place, isSchema(schema) ? schema : Object(unwrapValibot(schema)));
  } catch {
    // It is another library, or another version with other internals.
    addType(place, "any", true);
  }
  return place;
}

/**
 * Returns a schema to ask about values that its functions may not expect. Zod's standard method answers an exception
 * by running again asynchronously, which can leave an unhandled rejection.
 */
function askable(schema: StandardValidator): StandardValidator {
  if (!Object(schema).safeParse) return schema;
  const validate = (value: unknown): unknown => {
    const { success, data } = Object(schema).safeParse(value);
    return success ? { value: data } : { issues: [] };
  };
  return Object.create(schema, { "~standard": { value: { validate } } });
}

export function placeAt(part: Part): Place {
  part.place ??= placeOf(part.schema);
  return part.place;
}

/** Whether a field may be missing, so that the validator leaves it out or supplies a value. */
export function mayLack(part: Part): boolean {
  const { isOptional, hasDefault, hasFallback } = placeAt(part);
  return !!(part.isOptional || isOptional || hasDefault || hasFallback);
}

/** Returns the kinds of work that a place and the places within it need. */
export function needsOf(root: Place): number {
  if (root.needs !== undefined) return root.needs;
  const found = new Map([[root, 0]]);
  for (const [place, depth] of found) {
    place.needs = ownNeeds(place);
    for (const part of place.containers.flatMap(({ parts, rests }) => [...parts, ...rests])) {
      if (depth > MAX_DEPTH || found.size > MAX_PLACES) place.needs = ~(OPAQUE | FALLBACK);
      else if (placeAt(part).needs === undefined && !found.has(placeAt(part))) found.set(placeAt(part), depth + 1);
    }
  }
  // Repeats until the needs have gone round each recursive type.
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const place of [...found.keys()].reverse()) {
      const before = place.needs ?? 0;
      if (before < 0) continue;
      let needs = before;
      for (const each of place.containers)
        for (const part of [...each.parts, ...each.rests]) needs |= needsAt(each, part);
      place.needs = needs;
      hasChanged ||= needs !== before;
    }
  }
  return root.needs ?? 0;
}

/** Returns the kinds of work that a part needs. */
export function needsAt({ isArray }: Container, part: Part): number {
  const place = placeAt(part);
  if (isArray !== false) return needsOf(place);
  const takesNull = place.types.has("null") || place.types.has("any");
  const isOptional = part.isRest || mayLack(part);
  return needsOf(place) | (takesNull ? (isOptional ? 0 : MISSING_NULLS) : isOptional ? OPTIONAL_NULLS : 0);
}

function ownNeeds({ wants, coerces, isOpaque, hasFallback }: Place): number {
  return (
    ALL |
    (wants("date") || wants("bigint") ? SCALARS : 0) |
    (wants("number") ? LONGS : 0) |
    (coerces ? COERCED_NULLS : 0) |
    (isOpaque ? OPAQUE : 0) |
    (hasFallback ? FALLBACK : 0)
  );
}
