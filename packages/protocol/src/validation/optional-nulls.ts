// Reads null in an optional field as a missing field, because other clients write null for a field that is not set.
// Standard Schema does not say which fields are optional, so a null is "left out on trial": a symbol marks the field,
// the validator gets a copy without it, and the null is put back if that does not help.
import { type Fields, isContainer } from "./fields.ts";

/** Marks a null that is left out because the validator rejected it. */
const REJECTED = Symbol();
/** Marks a null that is left out because the validator coerced it, e.g. to 0. */
const COERCED = Symbol();
/** The most field names that {@link withoutSuspects} tries. Each name costs at least one more validation. */
const MAX_SUSPECTS = 32;

/** Whether the rejected nulls of an object are invalid, even if the validator does not require their fields. */
export type RefusesNulls = (parent: object) => boolean;

interface NullTrial {
  /** Returns the marker that leaves out a rejected null, or undefined if the field has no null that may be tried. */
  readonly leaveOut: (parent: Fields, key: string) => symbol | undefined;
  /** Ends a field's trial for good, and returns the null to put back. Returns undefined if it is not on trial. */
  readonly putBack: (parent: Fields, key: string) => null | undefined;
  /** Leaves out each null whose {@link probe} the validator has not rejected. Returns whether there were any. */
  readonly endProbes: () => boolean;
  /**
   * Compares the output of a successful validation with its input. Probes the nulls that look coerced, leaves out those
   * that are, and puts back those whose fields are not optional.
   */
  readonly review: (output: unknown) => Review;
}

interface Review {
  /** The number of stored fields in the output, apart from nulls. */
  fieldCount: number;
  /** Whether the output may be used. False if a default replaced a rejected null, or if the input held a probe. */
  isValid: boolean;
  /** Whether the review changed the input, which then needs another validation. */
  hasChanged: boolean;
}

/**
 * Tracks the nulls of one value that are left out, probed or put back.
 *
 * @param root holds the parsed JSON, which is changed in place
 */
export function nullTrial(root: { value: unknown }, refusesNulls?: RefusesNulls): NullTrial {
  const kept = new Map<Fields, Set<string>>();
  const probed: [Fields, string][] = [];
  const isUntried = (parent: Fields, key: string): boolean =>
    parent[key] === null && parent !== root && !Array.isArray(parent) && !kept.get(parent)?.has(key);
  const leaveOut: NullTrial["leaveOut"] = (parent, key) =>
    isUntried(parent, key) && !refusesNulls?.(parent) ? REJECTED : undefined;
  const putBack: NullTrial["putBack"] = (parent, key) => {
    if (!isLeftOut(parent[key]) && !isProbe(parent[key])) return undefined;
    kept.set(parent, (kept.get(parent) ?? new Set<string>()).add(key));
    return null;
  };
  const takeProbes = (): typeof probed => probed.splice(0).filter(([parent, key]) => isProbe(parent[key]));
  const endProbes: NullTrial["endProbes"] = () => {
    const probes = takeProbes();
    for (const [parent, key] of probes) parent[key] = COERCED;
    return probes.length > 0;
  };
  const review: NullTrial["review"] = (output) => {
    const probes = takeProbes();
    const found: Review = { fieldCount: 0, isValid: probes.length === 0, hasChanged: probes.length > 0 };
    eachField(root.value, output, (parent, key, { [key]: field }) => {
      const stored = parent[key];
      if (field === undefined) return;
      if (isProbe(stored)) {
        // A coercion turns the probe into a truthy value. A fallback gives 0 or false, as it did for null.
        if (field && field !== stored) parent[key] = COERCED;
      } else if (stored !== null && !isLeftOut(stored)) {
        found.fieldCount++;
        return;
      } else if (stored === REJECTED || (stored === COERCED && looksCoerced(field))) {
        parent[key] = putBack(parent, key);
      } else if (looksCoerced(field) && isUntried(parent, key)) {
        parent[key] = probe();
        probed.push([parent, key]);
      }
      found.isValid &&= stored !== REJECTED;
      found.hasChanged ||= parent[key] !== stored;
    });
    for (const [parent, key] of probes) if (isProbe(parent[key])) parent[key] = putBack(parent, key);
    return found;
  };
  return { leaveOut, putBack, endProbes, review };
}

/**
 * Reads a value without its suspects, which are the nulls in coerced fields. No issue names such a null if its coercion
 * throws, or fails a refinement of the whole object. So this leaves out all suspects, then puts back those of each
 * field name that the validator accepts, since a field may be nullable too. The search does not cover booleans, and is
 * unreliable with ArkType.
 *
 * @returns undefined if there are no suspects, or too many
 * @throws what `read` throws if the value stays invalid
 */
export function withoutSuspects(
  value: unknown,
  validate: (value: unknown) => unknown,
  read: (value: unknown) => unknown,
  refusesNulls?: RefusesNulls,
): { value: unknown } | undefined {
  const suspects = new Map<string, Set<Fields>>();
  const withNulls = (replace: (parent: Fields, key: string) => unknown): unknown => {
    const copy = copyOf(value);
    eachField(value, copy, (parent, key, fields) => {
      if (parent[key] === null && !refusesNulls?.(parent)) fields[key] = replace(parent, key);
    });
    return copy;
  };
  let hasProbe = false;
  const probed = withNulls((parent, key) => {
    hasProbe = true;
    return probe(() => suspects.set(key, (suspects.get(key) ?? new Set<Fields>()).add(parent)));
  });
  if (hasProbe) validate(probed);
  if (suspects.size === 0 || suspects.size > MAX_SUSPECTS) return undefined;
  const attempt = (cleared?: string): unknown =>
    read(withNulls((parent, key) => (key !== cleared && suspects.get(key)?.has(parent) ? COERCED : null)));
  const found = { value: attempt() };
  for (const name of suspects.keys()) {
    try {
      found.value = attempt(name);
      suspects.delete(name);
    } catch {
      // The nulls of this name stay out.
    }
  }
  return found;
}

/**
 * Returns a probe: a stand-in for null that only a coercion accepts. It tells a coercion from a transform such as
 * `value ?? 0`, which handles null on purpose. A probe is a function, so that no JSON value is mistaken for one.
 */
export function probe(onCoerce?: () => void): unknown {
  return Object.assign(() => {}, {
    [Symbol.toPrimitive]: () => {
      onCoerce?.();
      return true;
    },
  });
}

function isProbe(value: unknown): boolean {
  return typeof value === "function";
}

/** Whether a value is the marker of a null that is left out on trial. */
export function isLeftOut(value: unknown): boolean {
  return typeof value === "symbol";
}

/**
 * Whether an output looks like the result of Number(), Boolean(), String() or new Date() for null or undefined. A field
 * counts as coerced if it also converts a {@link probe}. Finding that out costs at least two more validations.
 */
export function looksCoerced(output: unknown): boolean {
  if (typeof output === "string") return /^(?:null|undefined|1970-01-01.*)$/i.test(output);
  return output === false || (output instanceof Date ? +output : output) === 0;
}

/** Returns a deep copy without the nulls that are left out. A validator may change its argument. */
export function copyOf(value: unknown): unknown {
  if (!isContainer(value)) return value;
  if (value instanceof Date) return new Date(value);
  if (Array.isArray(value)) return value.map(copyOf);
  const copy = { ...value };
  for (const key of Object.keys(copy)) {
    if (isLeftOut(copy[key])) delete copy[key];
    else copy[key] = copyOf(copy[key]);
  }
  return copy;
}

/** Visits the fields of each object in a validator's input, with the object that it became in the output. */
export function eachField(
  input: unknown,
  output: unknown,
  visit: (input: Fields, key: string, output: Fields) => void,
): void {
  if (input === output || !isContainer(input) || !isContainer(output)) return;
  for (const key of Object.keys(input)) {
    if (!Array.isArray(input)) visit(input, key, output);
    eachField(input[key], output[key], visit);
  }
}

/**
 * Whether a null in a field of the input looks coerced in the output. It runs for every value with a null, so it avoids
 * the callbacks and the key lists of {@link eachField}.
 */
export function hasCoercedNull(input: unknown, output: unknown): boolean {
  if (input === output || !isContainer(input) || !isContainer(output)) return false;
  if (Array.isArray(input)) return input.some((item, index) => hasCoercedNull(item, output[index]));
  for (const key in input) {
    const field = input[key];
    if (typeof field !== "object" || !Object.hasOwn(input, key)) continue;
    if (field === null ? looksCoerced(output[key]) : hasCoercedNull(field, output[key])) return true;
  }
  return false;
}
