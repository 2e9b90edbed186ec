// Converts JSON to scalars. Each function leaves a mismatch as it is, so that the encoder reports it.
import { parseTime } from "../arguments.ts";
import type { Warn } from "./warnings.ts";

/** Whether a value is how this command and Java print a number that JSON lacks. */
export function isNonFinite(json: unknown): boolean {
  return json === "NaN" || json === "Infinity" || json === "-Infinity";
}

export function longFromJson(json: unknown): unknown {
  return Number.isSafeInteger(json) ? BigInt(json as number) : json;
}

export function doubleFromJson(json: unknown, name = "the value"): unknown {
  if (typeof json !== "bigint" && typeof json !== "number") return isNonFinite(json) ? Number(json) : json;
  const number = Number(json);
  if (!Number.isFinite(number)) throw new TypeError(`${name} is too large for a double`);
  const isExact = typeof json === "number" || BigInt(number) === json || `${number}` === `${json}`;
  if (!isExact) throw new TypeError(`${name} has more digits than a double keeps; to round it, append ".0"`);
  return number;
}

export function floatFromJson(json: unknown, warn: Warn, name = "the value"): unknown {
  if (typeof json !== "bigint" && typeof json !== "number") return isNonFinite(json) ? Number(json) : json;
  const number = Number(json);
  if (!Number.isFinite(Math.fround(number))) throw new TypeError(`${name} is too large for a float`);
  // 0.1 has no exact float either, but comes back with the digits that were given.
  const digits = number.toExponential().replace(/e.*|\D/g, "").length;
  if (Number(Math.fround(number).toPrecision(digits)) !== number) {
    warn(`${name} is rounded to fit a float`);
  }
  return number;
}

export function dateFromJson(json: unknown, warn: Warn, name = "the value"): unknown {
  if (typeof json !== "string") {
    if (typeof json !== "number") return json;
    if (!Number.isInteger(json)) warn(`${name} is cut to whole milliseconds`);
    return new Date(json);
  }
  // Years outside 0 to 9999 are printed with a sign.
  const ms = /^[+-]\d{6}-.*Z$/.test(json) ? Date.parse(json) : parseTime(json);
  if (ms === undefined) return json;
  if (/\.\d{3}0*[1-9]/.test(json)) warn(`${name} is cut to whole milliseconds`);
  return new Date(ms);
}

export function stringFromJson(text: string, warn: Warn, name = "the value"): string {
  if (/\p{Surrogate}/u.test(text)) warn(`${name} has half of a surrogate pair, which is stored as U+FFFD`);
  return text;
}
