/** @throws Error with the official client's message if an authentication parameter is missing */
export function requireParams<P extends object>(params: P, names: readonly (keyof P)[] = []): P {
  if (typeof params !== "object" || params === null) throw new Error("Authentication parameter must be a object");
  if (names.some((name) => typeof params[name] !== "string")) throw new Error("Missing required parameter");
  return params;
}
