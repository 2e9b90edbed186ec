// Parses JSON that a user wrote, with errors that point to the right place.
import { formatJson, jsonTokens, parseJson } from "@pulsewire/protocol/internal";

const DECIMAL_MARK = "pulsewire:decimal:";
const MARKED_DECIMAL = new RegExp(`"${DECIMAL_MARK}([^"]+)"`, "g");

/** Parses one line of input. */
export function parseLine(text: string): unknown {
  try {
    return parseJson(text, "unsafe");
  } catch (error) {
    if (/^\s*[{[]\s*$/.test(text)) throw new SyntaxError("expected one JSON value per line, as from jq -c");
    // The caller reports the line number in the whole input.
    throw new SyntaxError((error as Error).message.replace(/line 1, /, ""));
  }
}

/** Parses decimals as marked strings, which {@link formatWithDecimals} prints with their own digits. */
export function parseWithDecimals(text: string): unknown {
  // Reports a syntax error at its own position.
  parseJson(text);
  const marked = Array.from(jsonTokens(text), ({ token }) => token.replace(/^-?\d+[.eE].*/, `"${DECIMAL_MARK}$&"`));
  return parseJson(marked.join(""));
}

/** Returns the digits of a decimal from {@link parseWithDecimals}, and undefined for any other value. */
export function decimalText(json: unknown): string | undefined {
  return typeof json === "string" && json.startsWith(DECIMAL_MARK) ? json.slice(DECIMAL_MARK.length) : undefined;
}

/** Parses JSON values that follow each other, with {@link parseWithDecimals}. A syntax error names its value's line. */
export function splitValues(text: string): unknown[] {
  const starts: number[] = [];
  for (const { token, depth, at } of jsonTokens(text)) if (depth === 0 && !"]}".includes(token)) starts.push(at);
  return starts.map((at, index) => {
    try {
      return parseWithDecimals(text.slice(at, starts[index + 1]));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new SyntaxError(`the value that starts in line ${text.slice(0, at).split(/\r\n?|\n/).length} is not JSON`);
    }
  });
}

export function formatWithDecimals(json: unknown): string {
  return formatJson(json).replace(MARKED_DECIMAL, "$1");
}

/** Splits objects that follow each other. Leading spaces keep the line and column of a syntax error. */
export function splitObjects(text: string): string[] {
  const starts: number[] = [];
  for (const { token, depth, at } of jsonTokens(text)) if (token === "{" && depth === 0) starts.push(at);
  starts[0] = 0;
  return starts.map((at, index) => {
    const before = text.slice(0, at);
    const padding = "\n".repeat(before.split("\n").length - 1) + " ".repeat(at - 1 - before.lastIndexOf("\n"));
    return padding + text.slice(at, starts[index + 1]);
  });
}
