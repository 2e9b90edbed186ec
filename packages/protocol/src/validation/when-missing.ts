// Supplies the fields that a message from another version of a definition lacks.
import { formatJson, parseJson } from "../internal/json.ts";
import { isContainer } from "./fields.ts";
import { isLeftOut } from "./optional-nulls.ts";
import { ownException } from "./own-exceptions.ts";

/**
 * Returns the value of a missing field, or undefined to leave it missing. It receives the object that lacks the field,
 * as parsed from JSON and not yet validated.
 */
// biome-ignore lint/suspicious/noExplicitAny: the stored object has the type of another version of the definition
export type FieldSupplier = (stored: any) => unknown;

/**
 * The `whenMissing` option for a value of type `T`. It nests like the value and passes through arrays. The key `"*"`
 * stands for every value of a record. For a recursive type, it may contain itself.
 */
export type WhenMissing<T = unknown> = unknown extends T
  ? { readonly [field: string]: FieldSupplier | WhenMissing | undefined }
  : FieldSuppliers<ObjectsIn<T>>;

/** @inline */
type FieldSuppliers<T> = [T] extends [never]
  ? never
  : {
      readonly [K in T extends unknown ? keyof T : never]?:
        | FieldSupplier
        | WhenMissing<T extends unknown ? T[K & keyof T] : never>
        | undefined;
    } & { readonly "*"?: WhenMissing<T extends unknown ? T[keyof T] : never> | undefined };

/**
 * The object types in `T`, looking through arrays. `Depth` ends the recursion for a type that is an array of itself.
 *
 * @inline
 */
type ObjectsIn<T, Depth extends unknown[] = []> = T extends string | number | bigint | boolean | Date | null | undefined
  ? never
  : T extends readonly (infer Item)[]
    ? Depth["length"] extends 5
      ? never
      : ObjectsIn<Item, [...Depth, 0]>
    : T;

/**
 * Adds the missing fields to parsed JSON, in place.
 *
 * @param forNulls fills only the fields whose null is left out on trial (see optional-nulls.ts)
 */
export function fillMissing(stored: unknown, whenMissing: WhenMissing | undefined, forNulls = false): unknown {
  if (whenMissing === undefined || !isContainer(stored)) return stored;
  if (Array.isArray(stored)) {
    for (const item of stored) fillMissing(item, whenMissing, forNulls);
    return stored;
  }
  const entries = Object.entries(whenMissing);
  // All suppliers run before any field is set, so that none sees the result of another.
  const values = entries.map(([key, rule]) => {
    if (typeof rule !== "function" || (forNulls ? !isLeftOut(stored[key]) : Object.hasOwn(stored, key)))
      return undefined;
    try {
      return asStored(forNulls ? (rule(asStored(stored)) ?? undefined) : rule(stored));
    } catch (error) {
      throw ownException(error);
    }
  });
  entries.forEach(([key, rule], index) => {
    if (values[index] !== undefined) stored[key] = values[index];
    if (typeof rule !== "object") return;
    fillMissing(key === "*" ? Object.values(stored) : Object.hasOwn(stored, key) && stored[key], rule, forNulls);
  });
  return stored;
}

/** Whether {@link fillMissing} would add a field. */
export function lacksFields(json: string, whenMissing: WhenMissing): boolean {
  const stored = parseJson(json, "unsafe");
  const before = formatJson(stored);
  return formatJson(fillMissing(stored, whenMissing)) !== before;
}

/**
 * Copies an object through JSON, because the parser changes it in place. Returns any other value as it is, so that NaN
 * does not become null.
 */
function asStored(value: unknown): unknown {
  return isContainer(value) ? parseJson(formatJson(value), "unsafe") : value;
}
