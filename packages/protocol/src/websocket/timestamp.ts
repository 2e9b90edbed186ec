const ISO_WITH_OFFSET = /^([+-]?\d{4,9})(-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:\d\d))$/;

/** The calendar repeats every 400 years. Shifting by whole cycles supports times beyond Date's last year, 275760. */
const CYCLE_YEARS = 400;
const CYCLE_MS = 146_097 * 86_400_000;
const YEAR_0_MS = -62_167_219_200_000;
const YEAR_10000_MS = 253_402_300_800_000;

/**
 * Formats a UTC ISO date-time like Pulsar's WebSocket service, trimming trailing fractional zeros (`05.22Z`, `38Z`).
 */
export function formatTimestamp(ms: number): string {
  const text = ms >= YEAR_0_MS && ms < YEAR_10000_MS ? new Date(ms).toISOString() : formatExtendedYear(ms);
  return text.replace(/\.?0*Z$/, "Z");
}

/** Parses an ISO date-time with an offset or Z, truncated to epoch milliseconds. Returns undefined if it is invalid. */
export function parseTimestamp(text: string): number | undefined {
  const [, year = "", rest = ""] = ISO_WITH_OFFSET.exec(text) ?? [];
  if (rest === "") return undefined;
  const cycles = Math.floor((Number(year) - 1970) / CYCLE_YEARS);
  const near = `${Number(year) - cycles * CYCLE_YEARS}${rest}`;
  const ms = Date.parse(near.replace(/(\.\d{3})\d+/, "$1")) + cycles * CYCLE_MS;
  return Number.isNaN(ms) ? undefined : ms;
}

/** Years with more than four digits have a sign and no leading zeros. */
function formatExtendedYear(ms: number): string {
  const cycles = Math.floor(ms / CYCLE_MS);
  const near = new Date(ms - cycles * CYCLE_MS);
  const year = near.getUTCFullYear() + cycles * CYCLE_YEARS;
  const sign = year < 0 ? "-" : "+";
  return `${sign}${String(Math.abs(year)).padStart(4, "0")}${near.toISOString().slice(4)}`;
}
