/** Parses a comma-separated list, defaulting to all known names. Throws on an unknown name. */
export function parseList(text: string | undefined, known: readonly string[], what: string): readonly string[] {
  if (text === undefined) return known;
  const names = text.split(",");
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0)
    throw new Error(`unknown ${what} "${unknown.join(", ")}"; expected one of ${known.join(", ")}`);
  return names;
}

export function parsePositive(name: string, text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new Error(`--${name} must be a positive number, got ${text}`);
  return value;
}
