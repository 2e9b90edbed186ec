const CONTROL = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;
const PRINTABLE_ASCII = /^[ -~]*$/;
const SHORT: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

/**
 * Replaces the characters that control a terminal or reorder text with JSON escapes, so compact JSON stays valid. An
 * example is `\u001b`. Only `--raw` into a pipe or file bypasses this.
 */
export function escapeControls(text: string): string {
  if (PRINTABLE_ASCII.test(text)) return text;
  return text.replace(CONTROL, (each) => SHORT[each] ?? `\\u${each.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Escapes each line of a text whose line breaks are ours. */
export function escapeLines(text: string): string {
  return text.split("\n").map(escapeControls).join("\n");
}
