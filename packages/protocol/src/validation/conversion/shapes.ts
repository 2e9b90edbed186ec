// Matches an object or an array to the containers of its place, by the structure alone.
import { type Fields, isContainer } from "../fields.ts";
import { mayLack, placeAt } from "./places.ts";
import { otherForm } from "./scalars.ts";
import type { Container, Part, Place } from "./structure.ts";

/** Returns the keys of a value that a part applies to. */
export function keysOf({ isArray, parts, keys }: Container, part: Part, value: Fields): readonly (string | number)[] {
  if (!part.isRest) return [part.key];
  if (!isArray) return Object.keys(value).filter((key) => !keys.has(key) && (part.hasKey?.(key) ?? true));
  const indexes = [];
  for (let index = parts.length; index < Object(value).length; index++) indexes.push(index);
  return indexes;
}

/**
 * Returns the branches whose literal fields a value matches, and those of them that its other fields may fit. If it fits
 * none, the first stands in, so that the validator reports no date as a wrong type.
 */
export function branchesFor({ containers }: Place, value: Fields): [tagged: Container[], fitting: Container[]] {
  const isArray = Array.isArray(value);
  const fits = (part: Part): unknown => mayFit(part, value[part.key]);
  const hasTag = (part: Part): unknown => placeAt(part).literals.length === 0 || fits(part);
  const alike = containers.filter((branch) => (branch.isArray ?? isArray) === isArray);
  if (alike.length < 2) return [alike, alike];
  const tagged = alike.filter(({ parts }) => parts.every(hasTag));
  const fitting = tagged.filter(({ parts }) => parts.every(fits));
  return [tagged, fitting.length > 0 ? fitting : tagged.slice(0, 1)];
}

export function mayFit(part: Part, value: unknown): unknown {
  const place = placeAt(part);
  if (value === null || mayAccept(place, value) || place.hasFallback) return true;
  if (value === undefined) return mayLack(part) || place.types.has("null");
  return isContainer(value)
    ? place.containers.length > 0 || place.types.has("date")
    : otherForm(value, place.types) !== value;
}

/** Whether a place may accept a value as it is, apart from its containers. */
export function mayAccept({ types, literals, isOpaque, coerces }: Place, value: unknown): unknown {
  return literals.includes(value) || types.has(typeof value) || isOpaque || coerces || types.has("any");
}

/** Whether a branch drops a field of the value that another branch has. */
export function dropsField(branch: Container, others: readonly Container[], value: Fields): boolean {
  const isDropped = ({ key }: Part): boolean => key in value && !branch.keys.has(key);
  return branch.isArray === false && !branch.keepsRest && others.some(({ parts }) => parts.some(isDropped));
}
