export type Fields = Record<string, unknown>;

export function isContainer(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

export type Path = readonly (string | number)[];

/** Returns the value at a path. It reads only own properties, so it never reaches a prototype. */
export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);
}
