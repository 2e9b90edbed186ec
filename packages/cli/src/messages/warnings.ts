/** Reports that data did not pass through unchanged. The text names the cause, and no value. */
export type Warn = (cause: string) => void;

export const IGNORE: Warn = () => {};

/** A schema can have any number of fields. */
const MAX_CAUSES = 50;

/** Passes on each cause only the first time. */
export function oncePerCause(report: Warn): Warn {
  const seen = new Set<string>();
  return (cause) => {
    if (seen.size > MAX_CAUSES || seen.has(cause)) return;
    report(seen.add(cause).size > MAX_CAUSES ? "too many warnings; no more are printed" : cause);
  };
}
