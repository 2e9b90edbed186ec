// Chooses among the ways to convert a value whose place is a union, or is opaque.
import { charge, TooCostlyError } from "../cost/validation-limit.ts";
import { type Fields, isContainer, valueAt } from "../fields.ts";
import { resultOf } from "../standard-schema.ts";
import type { Candidate, Walk } from "./convert.ts";
import { CoercedNull, looksCoerced, nullRuleOf } from "./null-rule.ts";
import { FALLBACK, mayLack, needsOf, placeAt } from "./places.ts";
import { otherForm } from "./scalars.ts";
import type { Container, Part, Place } from "./structure.ts";

// The costs of changes, against 1 for a restored date or bigint.
export const DROPPED_NULL = 1e7;
export const ADDED_NULL = 1e14;
/** The loss of a value that was replaced, against 1 for a value that was dropped. */
const REPLACED = 1e-9;
/** The share of the validation limit that one part of a candidate takes. It limits the time for nested unions. */
const PART_BYTES = 4096;

/**
 * Returns the branches whose literal fields a value matches, and those of them that its other fields may fit. If it fits
 * none, the first stands in, so that the validator reports no date as a wrong type.
 */
export function branchesFor({ containers }: Place, value: Fields): Record<"tagged" | "fitting", readonly Container[]> {
  const isArray = Array.isArray(value);
  const tagged = containers.filter((branch) => {
    branch.tags ??= branch.parts.filter(isTag);
    return (branch.isArray ?? isArray) === isArray && branch.tags.every((tag) => mayFit(tag, value));
  });
  if (tagged.length < 2) return { tagged, fitting: tagged };
  const fitting = tagged.filter(({ parts }) => parts.every((part) => mayFit(part, value)));
  return { tagged, fitting: fitting.length > 0 ? fitting : tagged.slice(0, 1) };
}

function isTag(part: Part): boolean {
  const { types, literals, containers } = placeAt(part);
  return literals.length > 0 && types.size + containers.length === 0;
}

function mayFit(part: Part, parent: Fields): boolean {
  const place = placeAt(part);
  const { types, literals, containers } = place;
  const value = parent[part.key];
  if (place.isOpaque || place.coerces || place.hasFallback || types.has("any")) return true;
  if (value === undefined) return mayLack(part) || nullRuleOf(place) === "kept";
  if (value === null || literals.includes(value) || types.has(typeof value)) return true;
  if (isContainer(value)) return containers.length > 0 || place.wants("date");
  return otherForm(value, place.wants) !== value;
}

/** Whether a branch drops a field of the value that another branch has. */
export function dropsField(branch: Container, others: readonly Container[], value: Fields): boolean {
  const isDropped = ({ key }: Part): boolean => key in value && !branch.parts.some((part) => part.key === key);
  return branch.isArray === false && !branch.keepsRest && others.some(({ parts }) => parts.some(isDropped));
}

/**
 * Asks a place's own validator which candidate loses least of a value. The fewest changes win a tie, so a string stays a
 * string if the validator accepts both that and a date.
 */
export function choose(place: Place, stored: unknown, candidates: readonly Candidate[], walk: Walk): Candidate {
  const asStored = { value: stored, cost: 0 };
  if (candidates.every(({ value }) => value === stored)) return asStored;
  const refusal = candidates.find(({ value }) => value instanceof CoercedNull);
  const others = candidates.filter(({ value }) => value !== stored && !(value instanceof CoercedNull));
  others.sort((a, b) => a.cost - b.cost);
  const replaced = needsOf(place) & FALLBACK ? REPLACED : 0;
  let best: { candidate: Candidate; loss: number; output: unknown } | undefined;
  for (const candidate of [asStored, ...others]) {
    const result = attempt(place, candidate.value, walk);
    if (result === undefined) continue;
    const loss = lossOf(stored, result.value, replaced);
    // Added nulls must neither hide a wrong field, nor pick one of two branches that both lack fields.
    if (addsNulls(candidate) && loss >= 1 && candidates.length > 1) continue;
    if (best?.loss === loss && addsNulls(best.candidate) && addsNulls(candidate)) return asStored;
    if (best === undefined || loss < best.loss) best = { candidate, loss, output: result.value };
    if (loss === 0 && !addsNulls(candidate)) break;
  }
  if (refusal && (!best || looksCoerced(valueAt(best.output, Object(refusal.value).path)))) return refusal;
  // A function that makes its own dates need not be asked again.
  if (place.isOpaque && best?.candidate === asStored && !replaced && best.output instanceof Date)
    place.plainType ??= typeof stored;
  if (best) return best.candidate;
  // The value is invalid. With its dates restored, the validator reports only the real issues.
  return (isContainer(stored) && others.find((other) => !addsNulls(other))) || asStored;
}

export function addsNulls({ cost }: Candidate): boolean {
  return cost >= ADDED_NULL;
}

function attempt({ schema }: Place, value: unknown, walk: Walk): { readonly value: unknown } | undefined {
  // A validator may change its argument.
  const copy = deepCopy(value, walk);
  try {
    const result = resultOf(schema, copy, walk.maxValidationBytes, walk);
    return result.issues ? undefined : result;
  } catch (error) {
    if (error instanceof TooCostlyError) throw error;
    // A function may throw on a type that it does not expect.
    return undefined;
  }
}

export function deepCopy(value: unknown, walk?: Walk): unknown {
  if (walk) charge(walk, PART_BYTES);
  if (value instanceof Date) return new Date(value);
  if (Array.isArray(value)) return value.map((item) => deepCopy(item, walk));
  if (!isContainer(value) || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = deepCopy(copy[key], walk);
  return copy;
}

/** Counts the parts of a value that an output has dropped or replaced. */
function lossOf(stored: unknown, output: unknown, replaced: number): number {
  if (stored === null || stored === undefined) return looksCoerced(output) ? REPLACED : 0;
  if (isContainer(stored) && !(stored instanceof Date)) {
    let loss = output === undefined ? 1 : 0;
    for (const key of Object.keys(stored)) loss += lossOf(stored[key], Object(output)[key], replaced);
    return loss;
  }
  if (output === undefined) return 1;
  return replaced && output !== stored && output?.valueOf() !== otherForm(stored, Boolean)?.valueOf() ? replaced : 0;
}
