// Marks the parts of a validator that a walk can skip, and indexes its unions. That affects only speed, so a browser
// bundle omits it.
import { COERCED_NULLS, LONGS, MISSING_NULLS, OPTIONAL_NULLS } from "./convert.ts";
import { mayLack, placeAt, placeOf, placesWithin } from "./places.ts";
import { mayFit } from "./shapes.ts";
import type { Container, Part, Place } from "./structure.ts";

/** Every walk restores dates and bigints, and notes opaque places and fallbacks. */
const EVERY_WALK = -1;

export function addShortcuts(validator: object): void {
  const places = [...placesWithin(new Map([[placeOf(validator), 0]]))].filter(({ needs }) => needs === undefined);
  for (const place of places.reverse()) {
    place.needs = ownNeeds(place);
    const { containers } = place;
    if (containers.length > 1 && containers.every(({ isArray }) => isArray === false))
      place.branchOf = byTag(containers) ?? byKeys(containers);
  }
  // Repeats until the needs have gone round each recursive type.
  while (places.filter(passNeedsUp).length > 0);
}

/** Adds the needs of a place's parts to its own, and returns whether those have grown. */
function passNeedsUp(place: Place): boolean {
  const { needs: before = 0 } = place;
  let needs = before;
  for (const container of place.containers) {
    container.active.length = 0;
    for (const part of container.all) {
      part.needs = (placeAt(part).needs ?? EVERY_WALK) | fieldNeeds(container, part);
      needs |= part.needs;
    }
  }
  place.needs = needs;
  return needs !== before;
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

/** Indexes a union in which one field has other literals in each branch. */
function byTag(branches: readonly Container[]): Place["branchOf"] {
  for (const { key } of branches[0]?.parts ?? []) {
    const tags = branches.map(({ parts }) =>
      parts.filter((part) => part.key === key && isTag(part)).flatMap(literalsOf),
    );
    const index = new Map(tags.flatMap((values, at) => values.map((value) => [value, branches[at]])));
    if (tags.every(({ length }) => length > 0) && index.size === tags.flat().length)
      return (value) => index.get(value[key]);
  }
  return undefined;
}

function isTag(part: Part): boolean {
  return (
    placeAt(part).types.size === 0 && !mayFit(part, {}) && literalsOf(part).every((each) => typeof each === "string")
  );
}

function literalsOf(part: Part): unknown[] {
  return placeAt(part).literals;
}

/** Finds the only branch whose required fields a value has, unless the value also has a field of another branch. */
function byKeys(branches: readonly Container[]): Place["branchOf"] {
  const keysOf = (parts: readonly Part[]): string[] => parts.map(({ key }) => key);
  const allKeys = [...new Set(branches.flatMap(({ parts }) => keysOf(parts)))];
  const tests = branches.map((branch) => ({
    branch,
    required: keysOf(branch.parts.filter((part) => !mayFit(part, undefined))),
    foreign: allKeys.filter((key) => !branch.parts.some((part) => part.key === key)),
  }));
  return (value) => {
    const isStored = (key: string): boolean => value[key] !== undefined;
    const found = tests.filter(({ required }) => required.every(isStored));
    return found.length === 1 && !found[0]?.foreign.some(isStored) ? found[0]?.branch : undefined;
  };
}
