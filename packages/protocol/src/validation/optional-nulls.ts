// Other clients write null for an optional field that is not set. Standard Schema does not say which fields are
// optional, so a null is left out on trial: a symbol takes its place until the validator has judged the result.
import { type Fields, isContainer } from "./fields.ts";

/** Stands for a null that the validator rejected. */
const REJECTED = Symbol();
/** Stands for a null that the validator coerced. */
const COERCED = Symbol();
/** Each of these names costs another reading. */
const MAX_SUSPECTS = 32;

/** Whether the rejected nulls of an object are invalid, even if the validator does not require their fields. */
export type RefusesNulls = (parent: object) => boolean;

interface NullTrial {
  /** Returns the replacement for a rejected field, if it is a null that was not tried yet. */
  readonly leaveOut: (parent: Fields, key: string) => symbol | undefined;
  /** Returns null if the field is on trial. It is not tried again. */
  readonly putBack: (parent: Fields, key: string) => null | undefined;
  /** Leaves out the nulls whose probes no issue has named. Returns whether there were any. */
  readonly endProbes: () => boolean;
  /** Leaves out the nulls that an output has coerced, and puts back those whose fields are not optional. */
  readonly review: (output: unknown) => Review;
}

interface Review {
  /** The number of stored fields in the output, apart from nulls. */
  fieldCount: number;
  /** False if a default replaced a rejected null, or if the output comes from a probe. */
  isValid: boolean;
  hasChanged: boolean;
}

/** @param root holds the parsed JSON, which is changed in place */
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
        // A fallback gives 0 or false again.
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
 * No issue names a null whose coercion throws, or fails a refinement of the whole object. This leaves out the nulls of
 * all coerced fields, and then puts back those of each name that the validator accepts, since a field may be nullable too.
 *
 * @returns undefined if there is nothing to try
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
 * Returns a value that only a coercion accepts. That tells a coercion from a transform such as `value ?? 0`, which
 * handles null on purpose. It is a function, because JSON has none.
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

export function isLeftOut(value: unknown): boolean {
  return typeof value === "symbol";
}

/** Whether an output is what Number(), Boolean(), String() or new Date() makes of no value. */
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

/** Runs for every value with a null, so it avoids the callbacks and the key lists of {@link eachField}. */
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
