// Works on JSON as it was written, because parsing rounds decimals and reorders integer keys.
import { endOfJsonString } from "@pulsewire/protocol";
import { formatJson, parseJson } from "@pulsewire/protocol/internal";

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

/** Returns a member of a valid JSON object, with its own digits but without spaces or needless escapes. */
export function memberText(object: string, name: string): string {
  let found = "";
  let member = "";
  const prefix = `${JSON.stringify(name)}:`;
  for (const { token, depth } of tokensOf(object)) {
    if (depth > 1 || (depth === 1 && token !== ",")) {
      member += token.includes("\\") ? JSON.stringify(JSON.parse(token)) : token;
    } else {
      if (member.startsWith(prefix)) found = member.slice(prefix.length);
      member = "";
    }
  }
  return found;
}

/** Parses decimals as marked strings, which {@link formatWithDecimals} prints with their own digits. */
export function parseWithDecimals(text: string): unknown {
  // Reports a syntax error at its own position.
  parseJson(text);
  const marked = Array.from(tokensOf(text), ({ token }) => token.replace(/^-?\d+[.eE].*/, `"${DECIMAL_MARK}$&"`));
  return parseJson(marked.join(""));
}

export function formatWithDecimals(json: unknown): string {
  return formatJson(json).replace(MARKED_DECIMAL, "$1");
}

/** Splits objects that follow each other. Leading spaces keep the line and column of a syntax error. */
export function splitObjects(text: string): string[] {
  const starts: number[] = [];
  for (const { token, depth, at } of tokensOf(text)) if (token === "{" && depth === 0) starts.push(at);
  starts[0] = 0;
  return starts.map((at, index) => {
    const before = text.slice(0, at);
    const padding = "\n".repeat(before.split("\n").length - 1) + " ".repeat(at - 1 - before.lastIndexOf("\n"));
    return padding + text.slice(at, starts[index + 1]);
  });
}

/** A bracket has the depth of what surrounds it. */
function* tokensOf(text: string): Generator<{ readonly token: string; readonly depth: number; readonly at: number }> {
  const next = /["{}[\],:]|[^"{}[\],:\s]+/g;
  let depth = 0;
  for (let match = next.exec(text); match !== null; match = next.exec(text)) {
    if (match[0] === '"') next.lastIndex = endOfJsonString(text, match.index);
    const token = text.slice(match.index, next.lastIndex);
    if (token === "}" || token === "]") depth--;
    yield { token, depth, at: match.index };
    if (token === "{" || token === "[") depth++;
  }
}
