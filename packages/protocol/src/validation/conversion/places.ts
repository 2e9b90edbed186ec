// Finds the place of a schema, in any library.
import { isSchema } from "../schema-nodes.ts";
import type { StandardValidator } from "../standard-schema.ts";
import { addArkType, isArkType } from "./read-arktype.ts";
import { addZodOrValibot, unwrapValibot } from "./read-zod.ts";
import { addAny, type Part, type Place } from "./structure.ts";

/** Limits a search, because a lazy schema may build new schemas without end. */
const MAX_PLACES = 4096;
/** Zod keeps the schemas that a getter has built, and walks them recursively, so a long chain would overflow the stack. */
const MAX_DEPTH = 64;

const places: WeakMap<object, Place> = /* @__PURE__ */ new WeakMap();

/** Call it no earlier than the first value, because a getter in a schema may refer to a later declaration. */
export function placeOf(given: unknown): Place {
  const schema = given as StandardValidator;
  const known = places.get(schema);
  if (known) return known;
  const types = new Set<string>();
  const place: Place = {
    schema,
    schemas: new Set(),
    types,
    literals: [],
    containers: [],
  };
  places.set(schema, place);
  try {
    if (isArkType(schema)) addArkType(place, schema);
    else if (isSchema(schema)) addZodOrValibot(place, schema);
    else {
      addZodOrValibot(place, unwrapValibot(schema));
      // The hook shows only the first step of a pipe.
      place.isOpaque ||= types.has("any");
    }
  } catch {
    // It is another library, or another version with other internals.
    addAny(place);
  }
  // An unknown check may want any of these.
  if (place.isOpaque && types.has("any")) types.add("date").add("bigint").add("number");
  if (!(place.hasFallback || types.has("date") || types.has("bigint")))
    place.keptType = ["string", "number", "boolean"].find((type) => types.has(type));
  return place;
}

export function placeAt(part: Part): Place {
  part.place ??= placeOf(part.schema);
  return part.place;
}

/** Whether a field may be missing, so that the validator leaves it out or supplies a value. */
export function mayLack(part: Part): unknown {
  const { isOptional, hasDefault, hasFallback } = placeAt(part);
  return part.isOptional || isOptional || hasDefault || hasFallback;
}

/**
 * Yields the given places and those within them, up to a limit.
 *
 * @param found holds each place with its depth, and grows
 * @param stopsAt whether to leave out the places within one
 */
export function* placesWithin(found: Map<Place, number>, stopsAt?: (place: Place) => unknown): Iterable<Place> {
  for (const [place, depth] of found) {
    if (depth > MAX_DEPTH || found.size > MAX_PLACES) return;
    yield place;
    if (!stopsAt?.(place)) for (const part of partsIn(place)) found.set(part, found.get(part) ?? depth + 1);
  }
}

export function partsIn({ containers }: Place): Place[] {
  return containers.flatMap(({ all }) => all.map(placeAt));
}

/** Whether nothing is known about the fields that a place accepts, as for another library. */
export function isUnknown({ isOpaque, containers }: Place): unknown {
  return isOpaque && !containers[0];
}

/** Whether a validator may reject values that its structure does not show, such as by a check of an untyped field. */
export function hasUnknownParts(validator: object): boolean {
  const root = placeOf(validator);
  const isUntyped = ({ isOpaque, types }: Place): unknown => isOpaque || types.has("any");
  root.hasUnknownParts ??= [...placesWithin(new Map([[root, 0]]))].some(isUntyped);
  return root.hasUnknownParts;
}
