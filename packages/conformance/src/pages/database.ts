import { z } from "zod";

const fields = { key: z.string(), version: z.coerce.number(), at: z.date(), padding: z.string() };
/** The deploy allows longer notes. */
export const oldValidator: z.ZodType<Row> = z.object({ ...fields, note: z.string().min(1).max(5).optional() });
export const newValidator: z.ZodType<Row> = z.object({ ...fields, note: z.string().min(1).max(50).optional() });

export interface Row {
  /** Starts with the row's channels, as in `c1+c4/17`. */
  readonly key: string;
  /** Counts the changes of the whole database. */
  readonly version: number;
  readonly at: Date;
  readonly padding: string;
  /** Set only in a row that the old definition rejects. */
  readonly note?: string | undefined;
}

/** A message on the topic. A deletion is its key's last change, and an invalid message its key's only one. */
export interface Change {
  /** Only the new definition accepts a `newer` row. An `invalid` value names its channels, and a `corrupt` one does not. */
  readonly kind: "row" | "newer" | "deletion" | "invalid" | "corrupt";
  readonly key: string;
  readonly version: number;
}

/** The key of an extra row in each snapshot, whose version says when it was read. */
export const CLOCK = "clock";
/** The key of a row that no definition accepts, and that never changes. */
export const INVALID_ROW = "c0/imported";

export function channelsOf(key: string): string[] {
  return key.split("/")[0]?.match(/[^+]+/g) ?? [];
}

export function isVisible(key: string, channels: readonly string[]): boolean {
  return channelsOf(key).some((channel) => channels.includes(channel));
}

/** The application's rows, and every change that it has committed. */
export class Database {
  version = 0;
  readonly rows: Map<string, Row> = new Map();
  /** Each key's changes, in order. */
  readonly changes: Map<string, Change[]> = new Map();

  write(key: string, padding = "", note?: string): Row {
    const version = this.record(note === undefined ? "row" : "newer", key);
    const row = { key, version, at: new Date(version), padding, note };
    this.rows.set(key, row);
    return row;
  }

  delete(key: string): void {
    this.record("deletion", key);
    this.rows.delete(key);
  }

  /** Returns the change's version. */
  record(kind: Change["kind"], key: string): number {
    this.version += 1;
    this.changes.set(key, [...(this.changes.get(key) ?? []), { kind, key, version: this.version }]);
    return this.version;
  }

  rowsOf(channels: readonly string[]): Row[] {
    return [...this.rows.values()].filter(({ key }) => isVisible(key, channels));
  }

  snapshot(channels: readonly string[]): Row[] {
    const clock = { key: CLOCK, version: this.version, at: new Date(0), padding: "" };
    const invalid = isVisible(INVALID_ROW, channels) ? [{ ...clock, key: INVALID_ROW, note: "" }] : [];
    return [clock, ...invalid, ...this.rowsOf(channels)].map(asFromDriver);
  }
}

/** pg and postgres.js return NULL as null, int8 as a string and bytea as a Buffer, whatever type the query claims. */
function asFromDriver(row: Row): Row {
  return { ...row, version: String(row.version), note: row.note ?? null, hash: Buffer.from(row.key) } as unknown as Row;
}
