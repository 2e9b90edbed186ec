// Converts a value to the form that its validator declares, in one walk before the validator runs. It restores dates
// and bigints, leaves out the nulls of optional fields, and adds those of missing nullable fields.
import { checkDecodedSize, HEAP_BYTES } from "../../limits/decoded-size.ts";
import { type Fields, isContainer } from "../fields.ts";
import type { Validation } from "../standard-schema.ts";
import type { NullSuppliers } from "../when-missing.ts";
import { ADDED_NULL, type Candidate, choose, DROPPED_NULL } from "./choose.ts";
import { CoercedNull, nullRuleOf, outputFor } from "./null-rule.ts";
import { mayLack, placeAt, placeOf } from "./places.ts";
import { isArkType } from "./read-arktype.ts";
import { otherForm } from "./scalars.ts";
import { branchesFor, dropsField, keysOf, mayAccept } from "./shapes.ts";
import type { Container, Part, Place } from "./structure.ts";

/** An application's own value, which must not change. */
export const VALUE = 0;
/** A parsed body, which must not change either. Its bigints may stand for large numbers. */
export const BODY = 1;
/** A publisher's JSON, in which a missing field may be misspelt, and a null may have been NaN. */
export const INPUT = 2;
/** A message's JSON, whose writer may have omitted a null, or written one for a field that is not set. */
export const STORED = 3;
export type Source = typeof VALUE | typeof BODY | typeof INPUT | typeof STORED;

/** Bits for the places around a value. */
type Scope = number;
/** A function that sees the value first. */
const GUESSED = 1;
/** A union or a fallback, or a caller that makes no repairs. */
const UNREPAIRED = 2;

/** Whether a field stays null or missing, although its validator will reject that. */
export type Keeps = (parent: Fields, key: string) => unknown;

/**
 * Returns the converted value, or a {@link CoercedNull}.
 *
 * A function may expect a value as it is stored, and may supply or rename fields. So the walk leaves an opaque place to
 * the repair of rejected values, unless a union or a fallback could hide the rejection.
 */
export function convert(
  { validator, maxValidationBytes }: Validation,
  root: unknown,
  source: Source,
  keeps?: Keeps,
  suppliers?: NullSuppliers,
): unknown {
  const limit = { value: root, maxValidationBytes, spentBytes: 0 };
  // A supplier gets its object as it is stored.
  let isInPlace = source >= INPUT && !suppliers?.size;
  /** The sum of the costs of the changes, by which a union ranks its branches. */
  let cost = 0;
  let fallbacks = 0;
  /** The results for unions, whose branches would otherwise walk a recursive value in exponential time. */
  let chosen: Map<Place, Map<unknown, Candidate>> | undefined;

  function visit(place: Place, value: unknown, outer: Scope): unknown {
    const { containers, hasFallback, isOpaque } = place;
    const scope = outer | (hasFallback || containers[1] || place.isPlainUnion ? UNREPAIRED : 0);
    const before = fallbacks;
    if (hasFallback) fallbacks++;
    if (value === null) return nullRuleOf(place) === "coerced" ? new CoercedNull() : value;
    if (!isContainer(value)) {
      // Only the parser turns a number into a bigint.
      const other =
        (isOpaque ? scope | GUESSED : scope) === GUESSED || (source === VALUE && typeof value === "bigint")
          ? value
          : otherForm(value, place.types);
      if (other === value || !mayAccept(place, value)) return other;
      return choose(place, value, [[other, 1]], limit, hasFallback)[0];
    }
    if (!containers[0] || value instanceof Date) return value;
    // The outermost opaque place is asked for all, which keeps the time linear.
    const isSure = !mayAccept(place, value) || (isOpaque && outer & GUESSED);
    if (isSure && !containers[1]) return visitParts(containers[0], value, scope);

    chosen ??= new Map();
    const known = chosen.get(place) ?? new Map<unknown, Candidate>();
    chosen.set(place, known);
    const [wasInPlace, outerCost] = [isInPlace, cost];
    let best = known.get(value);
    if (!best) {
      const [tagged, fitting] = branchesFor(place, value);
      isInPlace = false;
      const candidates = fitting.flatMap((branch): Candidate[] => {
        cost = 0;
        const converted = visitParts(branch, value, scope);
        // Added nulls must not let a branch win that drops the fields of another.
        return cost >= ADDED_NULL && dropsField(branch, tagged, value) ? [] : [[converted, cost]];
      });
      isInPlace = wasInPlace;
      best = (isSure && !fitting[1] && candidates[0]) || choose(place, value, candidates, limit, fallbacks > before);
      known.set(value, best);
    }
    cost = outerCost + best[1];
    return best[0];
  }

  function visitParts(container: Container, value: Fields, outer: Scope): unknown {
    const { isArray, all, isGuess } = container;
    const scope = isGuess ? outer | GUESSED : outer;
    if (isArray === undefined)
      return all.reduce(
        (each: unknown, side) => (each instanceof CoercedNull ? each : visit(placeAt(side), each, scope)),
        value,
      );
    if (isArray !== Array.isArray(value)) return value;
    let result = value;
    for (const part of all) {
      // Most fields end here, which is several times as fast as a visit.
      if (!part.isRest && typeof value[part.key] === placeAt(part).keptType) continue;
      for (const key of keysOf(container, part, value)) {
        const stored = value[key];
        const isUnset = !isArray && (stored === null || stored === undefined);
        const field = isUnset ? visitUnset(part, value, key as string, scope) : visit(placeAt(part), stored, scope);
        if (field === stored) continue;
        if (field instanceof CoercedNull) return CoercedNull.from([key, ...field]);
        cost += stored === undefined ? ADDED_NULL : stored === null ? DROPPED_NULL : Number(!isContainer(stored));
        if (result === value && !isInPlace) {
          result = isArray ? Object([...Object(value)]) : { ...value };
          // A class may have getters for its fields.
          for (const { key } of container.parts) if (key in value) result[key] = value[key];
          // The other side of an intersection gets the copy.
          suppliers?.set(result, suppliers.get(value));
        }
        if (field === undefined) delete result[key];
        else result[key] = field;
      }
    }
    return result;
  }

  /** Returns the value for a field that is null or missing. Undefined leaves it out. */
  function visitUnset(part: Part, parent: Fields, key: string, scope: Scope): unknown {
    const place = placeAt(part);
    const mayChange = (): boolean => source === STORED && scope !== GUESSED && !keeps?.(parent, key);
    if (parent[key] === undefined) {
      // A function may supply its own value for a missing field.
      if (
        scope & GUESSED ||
        mayLack(part) ||
        !mayChange() ||
        nullRuleOf(place) !== "kept" ||
        (place.isOpaque && outputFor(place))
      )
        return undefined;
      // A long array of empty objects would multiply the fields.
      checkDecodedSize("the JSON value", (cost / ADDED_NULL) * HEAP_BYTES.mapEntry);
      return null;
    }
    const rule = nullRuleOf(place);
    if (rule === "kept") return null;
    const supplied = suppliers?.get(parent)?.(key);
    if (supplied !== undefined) return visit(place, supplied, scope);
    const isOptional = part.isRest || part.isOptional || place.isOptional;
    const hasDefault = part.hasDefault || place.hasDefault;
    if (rule === "rejected") return isOptional && !hasDefault && mayChange() ? undefined : null;
    // String() and Boolean() accept a missing value too, so their fallback would not apply.
    const hasFallback = place.hasFallback && !/^.(false|"undefined")/.test(`${outputFor(place)}`);
    return isOptional || hasDefault || hasFallback ? undefined : new CoercedNull();
  }

  // ArkType's issues stop at the first in a union, and a description replaces the expected type.
  return visit(placeOf(validator), root, source < INPUT || isArkType(validator) ? UNREPAIRED : 0);
}

/** Restores the dates and bigints in parsed JSON, without validating it. */
export function restoreScalars(validation: Validation, json: unknown): unknown {
  const value = convert(validation, json, BODY);
  return value instanceof CoercedNull ? json : value;
}
