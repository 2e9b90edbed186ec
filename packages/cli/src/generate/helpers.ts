// The conversions that a generated file declares if it needs them. Each validator accepts its own output, which Jackson
// reads too. A connector's values need functions instead, because "1990" is both a decimal and Base64.

export type HelperName =
  | "digits"
  | "isoDay"
  | "isoTime"
  | "decimal"
  | "double"
  | "instant"
  | "epochMillis"
  | "localDate"
  | "localTime"
  | "localDateTime"
  | "nanosPer"
  | "decimalText"
  | "scaledDecimalText"
  | "dateText"
  | "timeText"
  | "timestampText";

interface Helper {
  readonly needs?: readonly HelperName[];
  readonly source: string;
}

/** In the order in which a file declares them. */
export const HELPERS: Readonly<Record<HelperName, Helper>> = {
  decimal: {
    source: `/** A decimal as a string, such as "19.9", because a number would round it. Sends that string. */
const decimal = z.union([
  z.string().regex(/^-?\\d+(\\.\\d+)?(e[+-]?\\d+)?$/i),
  z.number().transform(String),
  z.bigint().transform(String),
]);`,
  },
  double: {
    source: `/** A floating-point number. Some writers print more digits than it has, which exactDecimals() passes as a string. */
const double = z.union([z.number(), z.string().regex(/^-?\\d[\\d.e+-]*$/i).transform(Number).pipe(z.number())]);`,
  },
  instant: {
    source: `/** Reads seconds since 1970 or ISO 8601, to the millisecond. Sends ISO 8601. */
const instant = z.union([
  z.date(),
  z.number().min(-1e12).max(1e12).transform((seconds) => new Date(Math.round(seconds * 1e6) / 1e3)),
  z.string().regex(/^-?\\d{1,12}\\.\\d+$/).transform((seconds) => new Date(Math.round(Number(seconds) * 1e6) / 1e3)),
  z.iso.datetime({ offset: true }).transform((text) => new Date(text)),
]);`,
  },
  epochMillis: {
    source: `/** Reads milliseconds since 1970 or ISO 8601. Sends ISO 8601. */
const epochMillis = z.union([
  z.date(),
  z.int().min(-1e15).max(1e15).transform((millis) => new Date(millis)),
  z.iso.datetime({ offset: true }).transform((text) => new Date(text)),
]);`,
  },
  digits: { source: 'const digits = (part = 0, length = 2) => String(part).padStart(length, "0");' },
  isoDay: {
    needs: ["digits"],
    source: 'const isoDay = ([year, month, day]: number[]) => [digits(year, 4), digits(month), digits(day)].join("-");',
  },
  isoTime: {
    needs: ["digits"],
    source: `const isoTime = ([hour, minute, second, nanos]: number[]) =>
  \`\${digits(hour)}:\${digits(minute)}:\${digits(second)}.\${digits(nanos, 9)}\`.replace(/\\.?0*$/, "");`,
  },
  localDate: {
    needs: ["isoDay"],
    source: `/** A day such as "2000-12-31". Also reads [2000, 12, 31]. */
const localDate = z.union([z.iso.date(), z.array(z.int()).length(3).transform(isoDay)]);`,
  },
  localTime: {
    needs: ["isoTime"],
    source: `/** A time such as "23:59:00". Also reads [23, 59]. */
const localTime = z.union([z.iso.time(), z.array(z.int()).min(2).max(4).transform(isoTime)]);`,
  },
  localDateTime: {
    needs: ["isoDay", "isoTime"],
    source: `/** A time without a zone, such as "2000-12-31T23:59:00". Also reads [2000, 12, 31, 23, 59]. */
const localDateTime = z.union([
  z.iso.datetime({ local: true }),
  z.array(z.int()).min(5).max(7).transform((parts) => \`\${isoDay(parts)}T\${isoTime(parts.slice(3))}\`),
]);`,
  },
  decimalText: {
    source: `/** Returns a decimal such as "19.90". The value is an integer in two's complement, as Base64 or bytes. */
export function decimalText(value: string | Uint8Array | null | undefined, scale: number): string | null {
  if (value === null || value === undefined) return null;
  const bytes = typeof value === "string" ? Uint8Array.from(atob(value), (byte) => byte.charCodeAt(0)) : value;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  const integer = BigInt.asIntN(bytes.length * 8, BigInt(\`0x0\${hex}\`));
  if (scale <= 0) return String(integer * 10n ** BigInt(-scale));
  const text = String(integer < 0n ? -integer : integer).padStart(scale + 1, "0");
  return \`\${integer < 0n ? "-" : ""}\${text.slice(0, -scale)}.\${text.slice(-scale)}\`;
}`,
  },
  scaledDecimalText: {
    needs: ["decimalText"],
    source: `/** Returns a decimal that has its own scale, such as "19.9". */
export function scaledDecimalText(decimal?: { value: string | Uint8Array; scale: number } | null): string | null {
  return decimal ? decimalText(decimal.value, decimal.scale) : null;
}`,
  },
  // ISO 8601 writes 1 BC as the year 0, and PostgreSQL rejects such text for that year and earlier ones. After the year
  // 275760, this and `timestampText` throw a RangeError.
  dateText: {
    source: `/** Returns a day such as "2000-12-31", or PostgreSQL's "infinity" or "-infinity". */
export function dateText(days: number | null | undefined): string | null {
  if (days === null || days === undefined) return null;
  if (days === 2146033979 || days === -2147472691) return days > 0 ? "infinity" : "-infinity";
  return new Date(days * 86_400_000).toISOString().replace(/^\\+0*|T.*/g, "");
}`,
  },
  nanosPer: { source: "const nanosPer = { ms: 1_000_000n, us: 1000n, ns: 1n };" },
  timeText: {
    needs: ["isoTime", "nanosPer"],
    source: `/** Returns a time such as "23:59:00.123456". */
export function timeText(count: bigint | number | null | undefined, unit: "ms" | "us" | "ns"): string | null {
  if (count === null || count === undefined) return null;
  if (count < 0) return \`-\${timeText(-count, unit)}\`;
  const nanos = BigInt(count) * nanosPer[unit];
  const seconds = nanos / 1_000_000_000n;
  return isoTime([seconds / 3600n, (seconds / 60n) % 60n, seconds % 60n, nanos % 1_000_000_000n].map(Number));
}`,
  },
  timestampText: {
    needs: ["dateText", "timeText"],
    source: `/** Returns a time without a zone, such as "2000-12-31T23:59:00.123456", or PostgreSQL's "infinity" or "-infinity". */
export function timestampText(count: bigint | null | undefined, unit: "ms" | "us" | "ns"): string | null {
  if (count === null || count === undefined) return null;
  if (count >= 9223372036825200000n || count <= -9223372036832400000n) return count > 0 ? "infinity" : "-infinity";
  const perDay = 86_400_000_000_000n / nanosPer[unit];
  const time = ((count % perDay) + perDay) % perDay;
  return \`\${dateText(Number((count - time) / perDay))}T\${timeText(time, unit)}\`;
}`,
  },
};

/** Returns the source of some helpers and of those that they need. */
export function helperSources(used: ReadonlySet<HelperName>): string[][] {
  const needed = new Set(used);
  for (const name of needed) for (const other of HELPERS[name].needs ?? []) needed.add(other);
  return Object.entries(HELPERS).flatMap(([name, { source }]) =>
    needed.has(name as HelperName) ? [source.split("\n")] : [],
  );
}
