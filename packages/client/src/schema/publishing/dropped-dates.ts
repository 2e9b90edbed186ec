import { isContainer, toDate } from "@pulsewire/protocol/internal";

/**
 * Returns a copy of a validator's output with the fields of the input that it lacks, if they hold an ISO 8601 time.
 * Those times become dates. Returns the output itself if it lacks none.
 */
export function withDroppedDates(input: unknown, output: unknown): unknown {
  if (output === undefined) {
    const restored = withDates(input);
    return restored === input ? undefined : restored;
  }
  if (!isContainer(input) || !isContainer(output)) return output;
  return withFields(output, Object.keys(input), (key) => withDroppedDates(input[key], output[key]));
}

function withDates(value: unknown): unknown {
  if (typeof value === "string") return toDate(value) ?? value;
  return isContainer(value) ? withFields(value, Object.keys(value), (key) => withDates(value[key])) : value;
}

/** Copies the container only if a field changes. */
function withFields(container: Record<string, unknown>, keys: string[], fieldOf: (key: string) => unknown): unknown {
  const changed = keys.map((key) => [key, fieldOf(key)] as const).filter(([key, field]) => field !== container[key]);
  if (changed.length === 0) return container;
  const fields = { ...container, ...Object.fromEntries(changed) };
  return Array.isArray(container) ? Object.values(fields) : fields;
}
