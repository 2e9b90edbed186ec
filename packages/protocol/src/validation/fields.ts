export type Fields = Record<string, unknown>;

export function isContainer(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

export type Path = readonly (string | number)[];

/** Returns the value at a path. It reads only own properties, so it never reaches a prototype. */
export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);
}

/** Copies the plain data in a value. @param onPart is called for each part */
export function deepCopy(value: unknown, onPart?: () => void): unknown {
  onPart?.();
  if (Array.isArray(value)) return value.map((item) => deepCopy(item, onPart));
  if (!isContainer(value) || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = deepCopy(copy[key], onPart);
  return copy;
}
