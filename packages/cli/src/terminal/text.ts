import { formatJson } from "@pulsewire/protocol/internal";
import stringWidth from "fast-string-width";
import { escapeControls } from "./escape.ts";

export type Row = Readonly<Record<string, unknown>>;

/** Returns the columns that a text takes on a terminal, once it is escaped. */
export function widthOf(text: string): number {
  return stringWidth(escapeControls(text));
}

/** Breaks a text into lines of at most this width. */
export function wrapped(text: string, width: number): string[] {
  if (widthOf(text) <= width) return [text];
  const lines: string[] = [];
  let line = "";
  for (const character of escapeControls(text)) {
    const isFull = widthOf(line + character) > width;
    if (isFull) lines.push(line);
    line = isFull ? character : line + character;
  }
  return [...lines, line];
}

/** Shortens a text that is too wide. */
export function fit(text: string, width: number): string {
  return widthOf(text) <= width ? text : `${wrapped(text, width - 1)[0]}…`;
}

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
  for (const row of cells)
    for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, widthOf(cell));
  return cells.map((row) =>
    row
      .map((cell, at) => (at < row.length - 1 ? cell + " ".repeat((widths[at] ?? 0) - widthOf(cell)) : cell))
      .join("  "),
  );
}
