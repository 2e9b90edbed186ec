// The conversions that a generated file declares if it needs them. Each accepts its own output, which Jackson reads too.

export type HelperName =
  | "digits"
  | "isoDay"
  | "isoTime"
  | "instant"
  | "epochMillis"
  | "localDate"
  | "localTime"
  | "localDateTime";

interface Helper {
  readonly needs?: readonly HelperName[];
  readonly source: string;
}

/** In the order in which a file declares them. */
export const HELPERS: Readonly<Record<HelperName, Helper>> = {
  instant: {
    source: `/** Reads seconds since 1970 or ISO 8601, to the millisecond. Sends ISO 8601. */
const instant = z.union([
  z.date(),
  z.number().min(-1e12).max(1e12).transform((seconds) => new Date(Math.round(seconds * 1e6) / 1e3)),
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
};

/** Returns the source of some helpers and of those that they need. */
export function helperSources(used: ReadonlySet<HelperName>): string[][] {
  const needed = new Set(used);
  for (const name of needed) for (const other of HELPERS[name].needs ?? []) needed.add(other);
  return Object.entries(HELPERS).flatMap(([name, { source }]) =>
    needed.has(name as HelperName) ? [source.split("\n")] : [],
  );
}
