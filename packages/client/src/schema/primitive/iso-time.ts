// Converts local dates and times between their numeric wire form and ISO 8601 strings.
import { shown } from "./primitive-schema.ts";

const MS_PER_DAY = 86_400_000;
const NANOS_PER_SECOND = 1_000_000_000n;
const NANOS_PER_DAY = 86_400n * NANOS_PER_SECOND;
const TIME = /^([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.(\d{1,9}))?)?$/;

/**
 * Formats an epoch day, e.g. `2024-02-29`. Years after 9999 get a sign and six digits.
 *
 * @throws RangeError if the day is out of range for a Date
 */
export function dayToText(epochDay: number): string {
  const date = new Date(epochDay * MS_PER_DAY);
  if (Number.isNaN(date.getTime())) throw new RangeError(`epoch day ${epochDay} is out of range for a Date`);
  return date.toISOString().slice(0, -"T00:00:00.000Z".length);
}

/** The inverse of {@link dayToText}. @throws RangeError for an invalid date */
export function textToDay(text: string): number {
  const ms = typeof text === "string" ? Date.parse(`${text}T00:00:00.000Z`) : Number.NaN;
  // Date.parse rolls invalid dates such as February 30 into the next month.
  if (!Number.isNaN(ms) && dayToText(ms / MS_PER_DAY) === text) return ms / MS_PER_DAY;
  throw new RangeError(`expected a date like 2024-02-29, got ${shown(text)}`);
}

/**
 * Formats a time of day with 0, 3, 6 or 9 fractional digits, e.g. `10:15:30` or `10:15:30.123456789`.
 *
 * @param nanos nanoseconds since midnight
 * @throws RangeError if out of range
 */
export function timeToText(nanos: bigint): string {
  if (nanos < 0n || nanos >= NANOS_PER_DAY) throw new RangeError(`${nanos} ns is out of range for a time of day`);
  const seconds = Number(nanos / NANOS_PER_SECOND);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const time = parts.map((part) => String(part).padStart(2, "0")).join(":");
  const fraction = String(nanos % NANOS_PER_SECOND)
    .padStart(9, "0")
    .replace(/(000)+$/, "");
  return fraction === "" ? time : `${time}.${fraction}`;
}

/** Parses `HH:mm[:ss[.fraction]]` into nanoseconds since midnight. @throws RangeError for an invalid time */
export function textToTime(text: string): bigint {
  const match = typeof text === "string" ? TIME.exec(text) : null;
  if (match === null) throw new RangeError(`expected a time like 10:15:30.123, got ${shown(text)}`);
  const [, hours, minutes, seconds = "0", fraction = ""] = match;
  const whole = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
  return BigInt(whole) * NANOS_PER_SECOND + BigInt(fraction.padEnd(9, "0"));
}

/** Splits a string like `2024-02-29T10:15:30`. @throws RangeError if it has no `T` */
export function splitDateTime(text: string): { readonly day: string; readonly time: string } {
  const at = typeof text === "string" ? text.indexOf("T") : -1;
  if (at < 0) throw new RangeError(`expected a date and time like 2024-02-29T10:15:30, got ${shown(text)}`);
  return { day: text.slice(0, at), time: text.slice(at + 1) };
}
