// JSON has no dates and only one kind of number, so a string or a number may stand for a value of another type.
const DATE_TIME = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** Returns the date, bigint or large number that a JSON value may stand for, if `isWanted` accepts that type. */
export function otherForm(value: unknown, isWanted: (type: string) => unknown): unknown {
  if (typeof value === "string") return (isWanted("date") && toDate(value)) || value;
  if (Number.isSafeInteger(value)) return isWanted("bigint") ? BigInt(value as number) : value;
  // A bigint becomes a number only if the number prints the same digits, so that none are lost.
  return typeof value === "bigint" && isWanted("number") && `${Number(value)}` === `${value}` ? Number(value) : value;
}

/** Parses an ISO 8601 time with seconds and a zone. Returns undefined for any other string. */
export function toDate(text: string): Date | undefined {
  if (!DATE_TIME.test(text)) return undefined;
  const date = new Date(text);
  // Date would turn February 30 into March 2. In UTC, the day of the month shows that without a second parse.
  if (text.endsWith("Z") && date.getUTCDate() === Number(text.slice(8, 10)) && text[10] === "T") return date;
  const day = text.slice(0, text.indexOf("T"));
  return new Date(`${day}T00:00:00Z`).toJSON()?.startsWith(day) ? date : undefined;
}
