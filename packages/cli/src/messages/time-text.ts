const YEAR_10000_MS = Date.UTC(10_000);

/** Formatting a date is slow, and messages in a row usually share their second. */
let second = Number.NaN;
let secondText = "";

/** Returns a time in ISO 8601, or the number if it is too large, because a producer can set any time. */
export function timeOf(ms: number): string | number {
  if (!(ms < YEAR_10000_MS)) return ms;
  const current = Math.floor(ms / 1000);
  if (current !== second) {
    secondText = new Date(current * 1000).toISOString().slice(0, -"000Z".length);
    second = current;
  }
  return `${secondText}${String(Math.trunc(ms) - current * 1000).padStart(3, "0")}Z`;
}
