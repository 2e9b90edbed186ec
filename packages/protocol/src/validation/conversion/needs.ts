// Marks the parts of a validator that a walk can skip. It affects only speed, so a browser bundle omits it.
import { COERCED_NULLS, LONGS, MISSING_NULLS, OPTIONAL_NULLS } from "./convert.ts";
import { mayLack, placeAt, placeOf, placesWithin } from "./places.ts";
import type { Container, Part, Place } from "./structure.ts";

/** Every walk restores dates and bigints, and notes opaque places and fallbacks. */
const EVERY_WALK = -1;

/** Gives each part the kinds of work that it needs, itself or within it. */
export function markNeeds(validator: object): void {
  const searched = [...placesWithin(new Map([[placeOf(validator), 0]]))].reverse();
  const needs = new Map(searched.map((place) => [place, ownNeeds(place)]));
  // Repeats until the needs have gone round each recursive type.
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const place of searched) {
      const before = needs.get(place) ?? 0;
      let after = before;
      for (const container of place.containers) {
        container.active.length = 0;
        for (const part of container.all) {
          part.needs = (needs.get(placeAt(part)) ?? EVERY_WALK) | fieldNeeds(container, part);
          after |= part.needs;
        }
      }
      needs.set(place, after);
      hasChanged ||= after !== before;
    }
  }
}

function ownNeeds({ wants, coerces, isOpaque, hasFallback }: Place): number {
  if (isOpaque || hasFallback || wants("date") || wants("bigint")) return EVERY_WALK;
  return (wants("number") ? LONGS : 0) | (coerces ? COERCED_NULLS : 0);
}

function fieldNeeds({ isArray }: Container, part: Part): number {
  if (isArray !== false) return 0;
  const { types } = placeAt(part);
  const isOptional = part.isRest || mayLack(part);
  if (types.has("null") || types.has("any")) return isOptional ? 0 : MISSING_NULLS;
  return isOptional ? OPTIONAL_NULLS : 0;
}
