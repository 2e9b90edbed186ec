// Converts a value to the form that its validator declares, in one walk before the validator runs. It restores dates
// and bigints, leaves out the nulls of optional fields, and adds those of missing nullable fields.
import { checkDecodedSize, HEAP_BYTES } from "../../limits/decoded-size.ts";
import type { SharedLimit } from "../cost/validation-limit.ts";
import { type Fields, isContainer } from "../fields.ts";
import { ADDED_NULL, type Candidate, choose, DROPPED_NULL } from "./choose.ts";
import { CoercedNull, nullRuleOf, outputFor } from "./null-rule.ts";
import { mayLack, placeAt } from "./places.ts";
import { otherForm } from "./scalars.ts";
import { branchesFor, dropsField, keysOf, mayAccept } from "./shapes.ts";
import type { Container, Part, Place } from "./structure.ts";

// The kinds of work, as bits.
export const SCALARS = 1;
/** Restoring a number that was parsed as a bigint. */
export const LONGS = 2;
export const COERCED_NULLS = 4;
export const OPTIONAL_NULLS = 8;
export const MISSING_NULLS = 16;

/** The rules and the state of one walk. */
export interface Walk extends SharedLimit {
  /** The kinds of work to do. */
  readonly needs: number;
  /** Whether to change containers, instead of copying them. */
  isInPlace: boolean;
  /** Whether a field stays null or missing, although its validator will reject that. */
  readonly keeps: ((parent: Fields, key: string) => unknown) | undefined;
  /** For some objects: returns the value for a field that cannot hold its null, if there is one. */
  readonly suppliers: ReadonlyMap<object, (key: string) => unknown> | undefined;
  /** The sum of the costs of the changes, by which a union ranks its branches. */
  cost: number;
  addedNulls: number;
  /** The number of places with a fallback that it has passed. */
  fallbacks: number;
  /** Whether it has passed an opaque place. */
  isOpaque?: unknown;
  /** The results for unions, whose branches would otherwise walk a recursive value in exponential time. */
  chosen?: Map<Place, Map<unknown, Candidate>>;
}

/** Returns the converted value, or a {@link CoercedNull}. */
export function convert(place: Place, value: unknown, walk: Walk): unknown {
  const { containers, isOpaque, hasFallback } = place;
  walk.isOpaque ||= isOpaque;
  const { fallbacks } = walk;
  if (hasFallback) walk.fallbacks++;
  if (value === null) return nullRuleOf(place) === "coerced" ? new CoercedNull() : value;
  if (!isContainer(value)) {
    const other =
      typeof value === place.plainType || (typeof value === "bigint" && !(walk.needs & LONGS))
        ? value
        : otherForm(value, place.wants);
    if (other === value || !mayAccept(place, value)) return other;
    return choose(place, value, [{ value: other, cost: 1 }], walk, hasFallback).value;
  }
  if (containers.length === 0 || value instanceof Date) return value;
  const isSure = !isOpaque && !place.types.has("any");
  const only = isSure && (containers.length === 1 ? containers[0] : place.branchOf?.(value));
  if (only) return convertParts(only, value, walk);
  const { tagged, fitting } = branchesFor(place, value);
  if (isSure && tagged.length === 1) return convertParts(tagged[0] as Container, value, walk);

  walk.chosen ??= new Map();
  const known = walk.chosen.get(place) ?? new Map<unknown, Candidate>();
  walk.chosen.set(place, known);
  const { isInPlace, cost } = walk;
  let chosen = known.get(value);
  if (chosen === undefined) {
    walk.isInPlace = false;
    const candidates = fitting.flatMap((branch) => {
      walk.cost = 0;
      const candidate = { value: convertParts(branch, value, walk), cost: walk.cost };
      // Added nulls must not let a branch win that drops the fields of another.
      return walk.cost >= ADDED_NULL && dropsField(branch, tagged, value) ? [] : candidate;
    });
    walk.isInPlace = isInPlace;
    chosen =
      (isSure && fitting.length === 1 && candidates[0]) ||
      choose(place, value, candidates, walk, walk.fallbacks > fallbacks);
    if (!isInPlace) known.set(value, chosen);
  }
  walk.cost = cost + chosen.cost;
  return chosen.value;
}

function convertParts(container: Container, value: Fields, walk: Walk): unknown {
  const { isArray, all, active } = container;
  if (isArray === undefined) {
    const addSide = (each: unknown, side: Part): unknown =>
      each instanceof CoercedNull ? each : convert(placeAt(side), each, walk);
    return all.reduce(addSide, value);
  }
  if (isArray !== Array.isArray(value)) return value;
  let result = value;
  active[walk.needs] ??= all.filter(({ needs = -1 }) => needs & walk.needs);
  for (const part of walk.suppliers?.size ? all : (active[walk.needs] as Part[])) {
    const place = placeAt(part);
    // Only a record needs a list of its keys.
    const keys = part.isRest && !isArray ? keysOf(container, part, value) : undefined;
    const end = part.isRest ? ((keys ?? value).length as number) : 1;
    for (let at = part.isRest && isArray ? container.parts.length : 0; at < end; at++) {
      const key = keys?.[at] ?? (part.isRest ? at : part.key);
      const stored = result[key];
      if (typeof stored === place.plainType) continue;
      const isUnset = !isArray && (stored === null || stored === undefined);
      const field = isUnset ? convertUnset(part, value, `${key}`, walk) : convert(place, stored, walk);
      if (field === stored) continue;
      if (field instanceof CoercedNull) {
        // A union may keep the same result for another branch, so it must not change.
        return CoercedNull.from([key, ...field]);
      }
      walk.cost += stored === undefined ? ADDED_NULL : stored === null ? DROPPED_NULL : Number(!isContainer(stored));
      if (result === value && !walk.isInPlace) result = copyOf(value);
      if (field === undefined) delete result[key];
      else result[key] = field;
    }
  }
  return result;
}

/** Returns the value for a field that is null or missing. Undefined leaves it out. */
function convertUnset(part: Part, parent: Fields, key: string, walk: Walk): unknown {
  const place = placeAt(part);
  walk.isOpaque ||= place.isOpaque;
  if (parent[key] === undefined) {
    if (!(walk.needs & MISSING_NULLS) || mayLack(part) || nullRuleOf(place) !== "kept") return undefined;
    // A function may supply its own value for a missing field.
    if ((place.isOpaque && outputFor(place)) || walk.keeps?.(parent, key)) return undefined;
    // A long array of empty objects would multiply the fields.
    checkDecodedSize("the JSON value", ++walk.addedNulls * HEAP_BYTES.mapEntry);
    return null;
  }
  const rule = nullRuleOf(place);
  if (rule === "kept") return null;
  const supplied = walk.suppliers?.get(parent)?.(key);
  if (supplied !== undefined) return convert(place, supplied, walk);
  const isOptional = part.isRest || part.isOptional || place.isOptional;
  const hasDefault = part.hasDefault || place.hasDefault;
  if (rule === "rejected")
    return isOptional && !hasDefault && walk.needs & OPTIONAL_NULLS && !walk.keeps?.(parent, key) ? undefined : null;
  // String() and Boolean() accept a missing value too, so their fallback would not apply.
  const hasFallback = place.hasFallback && !/^.(false|"undefined")/.test(`${outputFor(place)}`);
  return isOptional || hasDefault || hasFallback ? undefined : new CoercedNull();
}

function copyOf(value: Fields): Fields {
  return Array.isArray(value) ? Object([...value]) : Object.setPrototypeOf({ ...value }, Object.getPrototypeOf(value));
}
