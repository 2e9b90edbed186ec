/** Returns undefined if `work` throws. For parsers and probes whose error is of no use to the caller. */
export function unlessThrown<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
