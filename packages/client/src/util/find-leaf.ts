type Path = readonly (string | number)[];

/**
 * Returns the path of the first part of a value that passes `test`. It searches arrays, and objects that JSON writes
 * field by field. The name of a field counts as a part too.
 *
 * @throws RangeError if the value is nested too deeply
 */
export function findLeaf(
  value: unknown,
  test: (leaf: unknown) => boolean,
  seen: Set<object> = new Set(),
): Path | undefined {
  if (!isContainer(value)) return test(value) ? [] : undefined;
  // Middleware may have made the body circular.
  if (seen.has(value)) return undefined;
  seen.add(value);
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    if (typeof key === "string" && test(key)) return [key];
    const path = findLeaf(Reflect.get(value, key), test, seen);
    if (path !== undefined) return [key, ...path];
  }
  return undefined;
}

function isContainer(value: unknown): value is object {
  if (typeof value !== "object" || value === null || typeof Reflect.get(value, "toJSON") === "function") return false;
  return Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]";
}
