// Other clients write null for an optional field that is not set. Standard Schema does not say which fields are
// optional, so a null is left out on trial: a symbol takes its place until the validator has judged the result.
import { type Fields, isContainer } from "./fields.ts";

/** Stands for a null that the validator rejected. */
const REJECTED = Symbol();
/** Stands for a null that the validator coerced. */
const COERCED = Symbol();
/** Each of these names costs another reading. */
const MAX_SUSPECTS = 32;

interface NullTrial {
  /** Returns the replacement for a rejected field, if it is a null that was not tried yet. */
  readonly leaveOut: (parent: Fields, key: string) => symbol | undefined;
  /** Returns null if the field is left out. It is not left out again. */
  readonly putBack: (parent: Fields, key: string) => null | undefined;
  /** Leaves out the nulls that an output has coerced, and puts back those whose fields are not optional. */
  readonly review: (output: unknown) => Review;
}

interface Review {
  /** The number of stored fields in the output, apart from nulls. */
  fieldCount: number;
  /** False if a default replaced a rejected null. */
  isValid: boolean;
  hasChanged: boolean;
}

/** @param root holds the parsed JSON, which is changed in place */
export function nullTrial(root: { value: unknown }): NullTrial {
  const kept = new Map<Fields, Set<string>>();
  const leaveOut: NullTrial["leaveOut"] = (parent, key) =>
    parent[key] === null && parent !== root && !Array.isArray(parent) && !kept.get(parent)?.has(key)
      ? REJECTED
      : undefined;
  const putBack: NullTrial["putBack"] = (parent, key) => {
    if (!isLeftOut(parent[key])) return undefined;
    kept.set(parent, (kept.get(parent) ?? new Set<string>()).add(key));
    return null;
  };
  const review: NullTrial["review"] = (output) => {
    const found: Review = { fieldCount: 0, isValid: true, hasChanged: false };
    eachField(root.value, output, (parent, key, { [key]: field }) => {
      const stored = parent[key];
      if (field === undefined) return;
      if (stored !== null && !isLeftOut(stored)) {
        found.fieldCount++;
        return;
      }
      if (stored === REJECTED || (stored === COERCED && looksCoerced(field))) parent[key] = putBack(parent, key);
      else if (looksCoerced(field) && leaveOut(parent, key)) parent[key] = COERCED;
      found.isValid &&= stored !== REJECTED;
      found.hasChanged ||= parent[key] !== stored;
    });
    return found;
  };
  return { leaveOut, putBack, review };
}

/**
 * No issue names a null whose coercion throws, or fails a refinement of the whole object. This leaves out all nulls,
 * and then puts back those of each name that the validator accepts. Returns undefined if the value stays invalid.
 */
export function withoutSuspects(
  parse: () => unknown,
  read: (value: unknown) => unknown,
): { value: unknown } | undefined {
  const suspects = new Set<string>();
  const cleared = new Set<string>();
  const attempt = (): { value: unknown } | undefined => {
    try {
      const value = parse();
      eachField(value, copyOf(value), (parent, key) => {
        if (parent[key] !== null || cleared.has(key)) return;
        parent[key] = REJECTED;
        suspects.add(key);
      });
      return suspects.size > 0 && suspects.size <= MAX_SUSPECTS ? { value: read(value) } : undefined;
    } catch {
      return undefined;
    }
  };
  let found = attempt();
  for (const name of found ? suspects : []) {
    cleared.add(name);
    const result = attempt();
    if (result) found = result;
    else cleared.delete(name);
  }
  return found;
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

export function hasCoercedNull(input: unknown, output: unknown): boolean {
  let isFound = false;
  eachField(input, output, (parent, key, result) => {
    isFound ||= parent[key] === null && looksCoerced(result[key]);
  });
  return isFound;
}
