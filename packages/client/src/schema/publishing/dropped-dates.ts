// A union may reject a date's string in one branch, and strip the field in the next. No issue shows that, so the value is
// validated again with a Date in place of each time that was stripped.
import { isDate } from "node:util/types";
import { firstIssuesOf, isContainer, isOwnException, toDate } from "@pulsewire/protocol/internal";
import { findLeaf } from "../../util/find-leaf.ts";
import type { Schema } from "../schema.ts";

/**
 * @param input the parsed JSON that the validator has turned into `output`
 * @param parseWith validates that JSON again, and passes the value through `restore` first
 * @throws TypeError if the validator would have kept one of those dates
 */
export function requireNoLostDate(
  input: unknown,
  output: unknown,
  schema: Schema<unknown>,
  parseWith: (restore: (value: unknown) => unknown) => unknown,
): void {
  const dated = withDroppedDates(input, output);
  // `encode` throws for a valid value that consumers would read differently.
  if (dated === output || unlessRejected(() => schema.encode(dated)) !== undefined) return;
  // The validator may refuse its own output, so try its input.
  const other = unlessRejected(() => parseWith((value) => withDatesWhereDropped(value, output)));
  if (!hasExtraDate(other, output)) return;
  throw new TypeError("the validator would drop a date; coerce it from JSON, as z.coerce.date() does");
}

/** A transform that reads a time as a string may throw on a Date. */
function unlessRejected(validate: () => unknown): unknown {
  try {
    return validate();
  } catch (error) {
    if (isOwnException(error) || firstIssuesOf(error) !== undefined) return undefined;
    throw error;
  }
}

/**
 * Returns a copy of a validator's output with the fields of the input that it lacks, if they hold an ISO 8601 time.
 * Those times become dates. Returns the output itself if it lacks none.
 */
function withDroppedDates(input: unknown, output: unknown): unknown {
  if (output === undefined) {
    const restored = withDates(input);
    return restored === input ? undefined : restored;
  }
  if (!isContainer(input) || !isContainer(output)) return output;
  return withFields(output, Object.keys(input), (key) => withDroppedDates(input[key], output[key]));
}

function withDatesWhereDropped(input: unknown, output: unknown): unknown {
  if (output === undefined) return withDates(input);
  if (!isContainer(input) || !isContainer(output)) return input;
  return withFields(input, Object.keys(input), (key) => withDatesWhereDropped(input[key], output[key]));
}

/** Whether `other` has a Date in a field that `output` lacks. */
function hasExtraDate(other: unknown, output: unknown): boolean {
  if (output === undefined) return findLeaf(other, isDate) !== undefined;
  if (!isContainer(other) || !isContainer(output)) return false;
  return Object.keys(other).some((key) => hasExtraDate(other[key], output[key]));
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
