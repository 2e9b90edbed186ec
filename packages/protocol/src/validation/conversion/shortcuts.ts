// Marks the parts of a validator that a walk can skip, and indexes its unions. That affects only speed, so a browser
// bundle omits it.
import { mayHaveLong } from "../../internal/json.ts";
import type { Fields } from "../fields.ts";
import type { Plan } from "../json-plan.ts";
import { definitionOf } from "../schema-nodes.ts";
import { type PartFilter, STORED } from "./convert.ts";
import { mayLack, placeAt, placeOf, placesWithin } from "./places.ts";
import { mayFit } from "./shapes.ts";
import type { Container, Part, Place } from "./structure.ts";

// The kinds of work, as bits. Every walk restores dates and bigints, and counts fallbacks.
const ALWAYS = 1;
const LONGS = 2;
const COERCED_NULLS = 4;
const OPTIONAL_NULLS = 8;
const MISSING_NULLS = 16;

/** Returns a function that selects the parts which need work in one value. */
export function filtersOf(validator: object): Plan["filterFor"] {
  const root = placeOf(validator);
  const places = [...placesWithin(new Map([[root, 0]]))].reverse();
  const needs = new Map(places.map((place) => [place, ownNeeds(place)]));
  const needsAt = (container: Container, part: Part): number =>
    (needs.get(placeAt(part)) ?? ALWAYS) | fieldNeeds(container, part);
  const grows = (place: Place): boolean => {
    const before = needs.get(place) ?? 0;
    const within = place.containers.flatMap((container) => container.all.map((part) => needsAt(container, part)));
    return (
      needs
        .set(
          place,
          within.reduce((all, each) => all | each, before),
        )
        .get(place) !== before
    );
  };
  // Repeats until the needs have gone round each recursive type.
  while (places.filter(grows).length > 0);
  places.forEach(addIndexes);

  const all = needs.get(root) ?? ALWAYS;
  const filters: PartFilter[] = [];
  return (source, json) => {
    let work = source === STORED ? ALWAYS | MISSING_NULLS : ALWAYS;
    const nulls = source === STORED ? COERCED_NULLS | OPTIONAL_NULLS : COERCED_NULLS;
    if (all & nulls && (json?.includes("null") ?? true)) work |= nulls;
    if (all & LONGS && json !== undefined && mayHaveLong(json)) work |= LONGS;
    if (!(all & work)) return null;
    const kinds = work;
    filters[kinds] ??= (container) => {
      container.active ??= [];
      container.active[kinds] ??= container.all.filter((part) => needsAt(container, part) & kinds);
      return container.active[kinds];
    };
    return filters[kinds];
  };
}

function ownNeeds({ types, coerces, isOpaque, hasFallback }: Place): number {
  const isAlways = hasFallback || types.has("date") || types.has("bigint");
  return (isAlways ? ALWAYS : 0) | (types.has("number") ? LONGS : 0) | (coerces || isOpaque ? COERCED_NULLS : 0);
}

function addIndexes(place: Place): void {
  const { containers, schemas, types, isOpaque } = place;
  if (containers.length > 1 && containers.every(({ isArray }) => isArray === false))
    place.branchOf = byTag(containers) ?? byKeys(containers);
  const isChecked = (schema: Fields): unknown => {
    const { checks, check, pipe, effect, kind } = Object(definitionOf(schema));
    return checks?.length || check || pipe || effect || /^(?:intersection|morph)$/.test(kind);
  };
  if (!isOpaque && ![...schemas].some(isChecked))
    place.plainType ??= ["string", "number"].find((type) => types.has(type));
}

function fieldNeeds({ isArray }: Container, part: Part): number {
  if (isArray !== false) return 0;
  const { types, isOpaque } = placeAt(part);
  if (isOpaque) return OPTIONAL_NULLS | MISSING_NULLS;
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
