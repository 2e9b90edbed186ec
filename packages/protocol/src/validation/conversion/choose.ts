// Asks a union, or an opaque place, which of the ways to convert a value it reads best.
import { charge, type SharedLimit } from "../cost/validation-limit.ts";
import { deepCopy, isContainer, valueAt } from "../fields.ts";
import { ask, CoercedNull, looksCoerced } from "./null-rule.ts";
import { comparable, otherForm } from "./scalars.ts";
import type { Place } from "./structure.ts";

/** One way to convert a value, with the sum of the costs of its changes. */
export type Candidate = readonly [value: unknown, cost: number];

// The costs of changes, against 1 for a restored date or bigint.
export const DROPPED_NULL = 1e7;
export const ADDED_NULL = 1e14;
/** The loss of a value that was replaced, against 1 for a value that was dropped. */
const REPLACED = 1e-9;
/** The share of the validation limit that one part of a candidate takes. It limits the time for nested unions. */
const PART_BYTES = 4096;

/**
 * Returns the candidate of which the place's validator loses least. The fewest changes win a tie, so a string stays a
 * string if the validator accepts both that and a date.
 *
 * @param hasFallback whether a value may be replaced by mistake. A transform does so on purpose.
 */
export function choose(
  place: Place,
  stored: unknown,
  candidates: readonly Candidate[],
  limit: SharedLimit,
  hasFallback: unknown,
): Candidate {
  const asStored: Candidate = [stored, 0];
  // Valibot's stored values have the dates and bigints of all branches restored, so there the most conversions win.
  const isMost = place.schema["~standard"].vendor === "valibot";
  const changed = candidates
    .filter(([value]) => value !== stored)
    .sort(([, a], [, b]) => (isMost && Math.abs(a - b) < DROPPED_NULL / 2 ? b - a : a - b));
  const refusal = changed.find(([value]) => value instanceof CoercedNull);
  // If none is valid, restored dates let the validator report only the real issues. A function may throw on them, though.
  let best = (!place.isOpaque && isContainer(stored) && changed.find(([, cost]) => cost < ADDED_NULL)) || asStored;
  let least = Number.POSITIVE_INFINITY;
  for (const candidate of changed.length > 0 ? [asStored, ...changed] : []) {
    const [value, cost] = candidate;
    // A validator may change its argument.
    const result =
      !(value instanceof CoercedNull) &&
      ask(
        place,
        deepCopy(value, () => charge(limit, PART_BYTES)),
        limit,
      );
    if (!result) continue;
    const [output] = result;
    if (refusal && looksCoerced(valueAt(output, refusal[0] as CoercedNull))) {
      // Only a candidate that loses nothing can still win.
      [best, least] = [refusal, -1];
      continue;
    }
    const loss = lossOf(stored, output, hasFallback ? REPLACED : 0);
    if (cost >= ADDED_NULL) {
      // Added nulls must neither hide a wrong field, nor pick one of two branches that both lack fields.
      if (loss >= 1 && candidates.length > 1) continue;
      if (loss === least && best[1] >= ADDED_NULL) return asStored;
    } else if (loss === 0) return candidate;
    if (loss < least) [best, least] = [candidate, loss];
  }
  return best;
}

/** Counts the parts of a value that an output has dropped or replaced. */
export function lossOf(stored: unknown, output: unknown, replaced: number): number {
  if (stored === null || stored === undefined) return looksCoerced(output) ? REPLACED : 0;
  let loss = output === undefined ? 1 : 0;
  if (isContainer(stored)) for (const key in stored) loss += lossOf(stored[key], Object(output)[key], replaced);
  else if (output !== stored && comparable(output) !== comparable(otherForm(stored, { has: Boolean })))
    loss += replaced;
  return loss;
}
