// JSON has no dates and only one kind of number, so a string or a number may stand for a value of another type.
const DATE_TIME = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** Returns the date, bigint or large number that a JSON value may stand for, if that is one of the types. */
export function otherForm(value: unknown, types: Pick<Set<string>, "has">): unknown {
  if (typeof value === "string") return (types.has("date") && toDate(value)) || value;
  if (Number.isSafeInteger(value)) return types.has("bigint") ? BigInt(value as number) : value;
  // A bigint becomes a number only if the number prints the same digits, so that none are lost.
  return typeof value === "bigint" && types.has("number") && `${Number(value)}` === `${value}` ? Number(value) : value;
}

/** Returns a date's time, and any other value as it is. `valueOf()` would throw for a Temporal object. */
export function comparable(value: unknown): unknown {
  return value instanceof Date ? +value : value;
}

/** Parses an ISO 8601 time with seconds and a zone. Returns undefined for any other string. */
export function toDate(text: string): Date | undefined {
  if (!DATE_TIME.test(text)) return undefined;
  const date = new Date(text);
  const end = text.indexOf("T");
  const day = Number(text[end - 2]) * 10 + Number(text[end - 1]);
  // Date would turn February 30 into March 2.
  const exists = day < 29 || new Date(text.slice(0, end)).getUTCDate() === day;
  return exists && !Number.isNaN(date.getTime()) ? date : undefined;
}
