import { formatJson } from "@pulsewire/protocol/internal";
import { escapeControls } from "./escape.ts";

export type Row = Readonly<Record<string, unknown>>;

/** Returns a string as it is, and any other value as JSON. */
export function textOf(value: unknown): string {
  return typeof value === "string" ? value : formatJson(value);
}

/** Returns "1 message", "2,000 messages" and so on. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${count.toLocaleString("en-US")} ${count === 1 ? noun : plural}`;
}

/** Lays out rows under their field names. */
export function table(rows: readonly Row[]): string[] {
  const names = Object.keys(rows[0] ?? {});
  const titles = names.map((name) => name.replace(/[A-Z]/g, " $&").toUpperCase());
  return aligned([titles, ...rows.map((row) => names.map((name) => row[name]))]);
}

/** Pads all but the last column. */
export function aligned(rows: readonly (readonly unknown[])[]): string[] {
  // Escaping changes the width.
  const cells = rows.map((row) => row.map((cell) => escapeControls(textOf(cell ?? "-"))));
  const widths: number[] = [];
  for (const row of cells) for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, cell.length);
  return cells.map((row) =>
    row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell)).join("  "),
  );
}
