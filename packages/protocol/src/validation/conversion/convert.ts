// Converts a value to the form that its validator declares, in one walk before the validator runs. It restores dates
// and bigints, leaves out the nulls of optional fields, and adds those of missing nullable fields.
import { checkDecodedSize, HEAP_BYTES } from "../../limits/decoded-size.ts";
import type { SharedLimit } from "../cost/validation-limit.ts";
import { type Fields, isContainer } from "../fields.ts";
import { ADDED_NULL, addsNulls, DROPPED_NULL, branchesFor, choose, dropsField } from "./branches.ts";
import { CoercedNull, nullRuleOf, outputFor } from "./null-rule.ts";
import { MISSING_NULLS, mayLack, needsAt, OPTIONAL_NULLS, placeAt } from "./places.ts";
import { otherForm } from "./scalars.ts";
import type { Container, Part, Place } from "./structure.ts";

/** The rules and the state of one walk. */
export interface Walk extends SharedLimit {
  /** The kinds of work to do. See places.ts. */
  readonly needs: number;
  /** Whether to change containers, instead of copying them. */
  isInPlace: boolean;
  /** Whether an object keeps the nulls that its validator will reject. */
  readonly keepsNulls?: ((parent: object) => boolean) | undefined;
  /** Whether a missing field of this name stays missing, because it may get another value than null. */
  readonly staysMissing?: ((key: string) => boolean) | undefined;
  /** Returns the value for a field that cannot hold its null, if there is one. */
  readonly supply?: ((parent: object, key: string) => unknown) | undefined;
  addedNulls: number;
  /** The weight of the changes so far, by which a union ranks its branches. */
  cost: number;
  /** The results for unions, whose branches would otherwise walk a recursive value in exponential time. */
  chosen?: Map<Place, Map<unknown, Candidate>>;
}

/** One way to convert a value. */
export interface Candidate {
  readonly value: unknown;
  readonly cost: number;
}

/** Returns the converted value, or a {@link CoercedNull}. */
export function convert(place: Place, value: unknown, walk: Walk): unknown {
  if (value === null) return nullRuleOf(place) === "coerced" ? new CoercedNull() : value;
  if (!isContainer(value)) return typeof value === place.plainType ? value : convertScalar(place, value, walk);
  const { containers, isOpaque } = place;
  const [first] = containers;
  if (first === undefined || value instanceof Date) return value;
  if (containers.length === 1 && !isOpaque && !place.types.has("any")) return convertParts(first, value, walk);
  return convertUnion(place, value, walk);
}

function convertScalar(place: Place, value: unknown, walk: Walk): unknown {
  const other = otherForm(value, place.wants);
  if (other === value) return value;
  const { types, literals, isOpaque, coerces } = place;
  const mayStay = isOpaque || coerces || types.has(typeof value) || types.has("any") || literals.includes(value);
  return mayStay ? choose(place, value, [{ value: other, cost: 1 }], walk).value : other;
}

function convertUnion(place: Place, value: Fields, walk: Walk): unknown {
  const { tagged, fitting } = branchesFor(place, value);
  const isSure = !place.isOpaque && !place.types.has("any");
  if (isSure && tagged.length < 2) return tagged[0] ? convertParts(tagged[0], value, walk) : value;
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
      return addsNulls(candidate) && dropsField(branch, tagged, value) ? [] : candidate;
    });
    walk.isInPlace = isInPlace;
    chosen = (isSure && fitting.length === 1 && candidates[0]) || choose(place, value, candidates, walk);
    if (!isInPlace) known.set(value, chosen);
  }
  walk.cost = cost + chosen.cost;
  return chosen.value;
}

function convertParts(container: Container, value: Fields, walk: Walk): unknown {
  const { isArray, parts, rests, active } = container;
  if (isArray === undefined) {
    const addSide = (each: unknown, side: Part): unknown =>
      each instanceof CoercedNull ? each : convert(placeAt(side), each, walk);
    return rests.reduce(addSide, value);
  }
  if (isArray !== Array.isArray(value)) return value;
  let result = value;
  active[walk.needs] ??= [...parts, ...rests].filter((part) => needsAt(container, part) & walk.needs);
  for (const part of active[walk.needs] ?? []) {
    const place = placeAt(part);
    const keys = part.isRest && !isArray ? otherKeys(container, part, value) : undefined;
    const end = keys ? keys.length : part.isRest ? Number(value["length"]) : 1;
    for (let at = part.isRest && isArray ? parts.length : 0; at < end; at++) {
      const key = keys ? (keys[at] as string) : part.isRest ? at : part.key;
      const stored = result[key];
      if (typeof stored === place.plainType) continue;
      const isUnset = !isArray && (stored === null || stored === undefined);
      const field = isUnset ? convertUnset(part, value, `${key}`, walk) : convert(place, stored, walk);
      if (field === stored) continue;
      if (field instanceof CoercedNull) return new CoercedNull([isArray ? Number(key) : key, ...field.path]);
      walk.cost += stored === undefined ? ADDED_NULL : stored === null ? DROPPED_NULL : Number(!isContainer(stored));
      if (result === value && !walk.isInPlace) result = copyOf(value);
      if (field === undefined) delete result[key];
      else result[key] = field;
    }
  }
  return result;
}

function otherKeys({ parts }: Container, { hasKey }: Part, value: Fields): string[] {
  return Object.keys(value).filter((key) => !parts.some((part) => part.key === key) && (!hasKey || hasKey(key)));
}

/** Returns the value for a field that is null or missing. Undefined leaves it out. */
function convertUnset(part: Part, parent: Fields, key: string, walk: Walk): unknown {
  const place = placeAt(part);
  if (parent[key] === undefined) {
    if (!(walk.needs & MISSING_NULLS) || !readsMissingAsNull(part) || walk.staysMissing?.(key)) return undefined;
    // A long array of empty objects would multiply the fields.
    checkDecodedSize("the JSON value with its missing nulls", ++walk.addedNulls * HEAP_BYTES.mapEntry);
    return null;
  }
  const rule = nullRuleOf(place);
  if (rule === "kept") return null;
  const supplied = walk.supply?.(parent, key);
  if (supplied !== undefined) return convert(place, supplied, walk);
  const isOptional = part.isRest || part.isOptional || place.isOptional;
  const hasDefault = part.hasDefault || place.hasDefault;
  if (rule === "rejected")
    return isOptional && !hasDefault && walk.needs & OPTIONAL_NULLS && !walk.keepsNulls?.(parent) ? undefined : null;
  // String() and Boolean() accept a missing value too, so their fallback would not apply.
  const hasFallback = place.hasFallback && !/^\[(?:false|"undefined")/.test(`${outputFor(place, undefined)}`);
  return isOptional || hasDefault || hasFallback ? undefined : new CoercedNull();
}

function readsMissingAsNull(part: Part): boolean {
  const place = placeAt(part);
  if (mayLack(part) || nullRuleOf(place) !== "kept") return false;
  // A function may supply its own value for a missing field.
  return !place.isOpaque || outputFor(place, undefined) === undefined;
}

function copyOf(value: Fields): Fields {
  return Array.isArray(value) ? Object([...value]) : Object.setPrototypeOf({ ...value }, Object.getPrototypeOf(value));
}
