type Path = readonly (string | number)[];

/** Tracking the visited objects costs more than the search, so it starts only at this depth. */
const TRACKED_DEPTH = 32;

/**
 * Returns the path of the first part of a value that passes `test`. It searches arrays, and objects that JSON writes
 * field by field. The name of a field counts as a part too.
 *
 * @throws RangeError if the value is nested too deeply
 */
export function findLeaf(value: unknown, test: (leaf: unknown) => boolean): Path | undefined {
  let seen: Set<object> | undefined;
  const search = (part: unknown, depth: number): Path | undefined => {
    if (!isContainer(part)) return test(part) ? [] : undefined;
    // Middleware may have made the body circular.
    if (depth === TRACKED_DEPTH) seen ??= new Set();
    if (seen?.has(part)) return undefined;
    seen?.add(part);
    if (Array.isArray(part)) {
      for (let index = 0; index < part.length; index++) {
        const path = search(part[index], depth + 1);
        if (path !== undefined) return [index, ...path];
      }
      return undefined;
    }
    for (const key of Object.keys(part)) {
      const path = test(key) ? [] : search(part[key], depth + 1);
      if (path !== undefined) return [key, ...path];
    }
    return undefined;
  };
  return search(value, 0);
}

function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || typeof (value as Date).toJSON === "function") return false;
  return Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]";
}
