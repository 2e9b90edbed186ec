// Parsers for the values of flags. They load with the help, so they import nothing heavy.
import { InvalidArgumentError } from "commander";

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const MAX_TIMER_MS = 2 ** 31 - 1;
const ISO_TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/i;

/** The flag of every command that discards messages. */
export const DRY_RUN = ["--dry-run", "only report how much it would discard"] as const;

export type Properties = Readonly<Record<string, string>>;

/** A place in a topic. A number is a publish time. */
export type Position = "earliest" | "latest" | number | { readonly id: string };

export function positiveInteger(text: string): number {
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Expected a positive integer.");
}

export function wholeNumber(text: string): number {
  return text === "0" ? 0 : positiveInteger(text);
}

function toMs(text: string): number | undefined {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)(ms|[smhd])$/.exec(text) ?? [];
  return amount === undefined ? undefined : Math.round(Number(amount) * (UNIT_MS[unit] ?? 0));
}

/** Returns milliseconds. */
export function duration(text: string): number {
  const ms = toMs(text) ?? 0;
  if (ms > 0 && ms <= MAX_TIMER_MS) return ms;
  throw new InvalidArgumentError("Expected a duration such as 500ms, 30s or 5m, of at most 24d.");
}

/** Parses an ISO 8601 time, which is local unless it has a zone. */
export function parseTime(text: string): number | undefined {
  const [, day, time = "00:00", zone = ""] = ISO_TIME.exec(text) ?? [];
  const ms = Date.parse(`${day}T${time}${zone.toUpperCase()}`);
  // Date.parse turns February 30 into a day in March.
  return day === undefined || Number.isNaN(ms) || !new Date(day).toISOString().startsWith(day) ? undefined : ms;
}

export function position(text: string): Position {
  const word = text.toLowerCase();
  if (word === "earliest" || word === "latest") return word;
  if (/^\d+:-?\d+[-:;\d]*$|^\(.*\)$/.test(text)) return { id: text };
  const agoMs = toMs(text);
  const time = agoMs === undefined ? (/^\d{13}$/.test(text) ? Number(text) : parseTime(text)) : Date.now() - agoMs;
  if (time !== undefined) return Math.max(0, time);
  throw new InvalidArgumentError(
    "Expected earliest, latest, a time such as 2025-03-01T09:30Z, an age such as 15m, or a message id such as 12:7:-1.",
  );
}

export function property(text: string, previous: Properties = {}): Properties {
  const at = text.indexOf("=");
  if (at < 1) throw new InvalidArgumentError("Expected NAME=VALUE.");
  return { ...previous, [text.slice(0, at)]: text.slice(at + 1) };
}

export function repeated(text: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, text];
}

/** Returns a parser that accepts the choices in any case. */
export function oneOf(...choices: readonly string[]): (text: string) => string {
  return (text) => {
    const found = choices.find((choice) => choice.toLowerCase() === text.toLowerCase().replace("-", "_"));
    if (found === undefined) throw new InvalidArgumentError(`Expected one of ${choices.join(", ")}.`);
    return found;
  };
}
