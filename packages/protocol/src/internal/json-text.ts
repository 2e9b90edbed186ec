// Reads JSON as it was written, because parsing rounds decimals and reorders integer keys.
import { endOfJsonString } from "../limits/bounded-json.ts";

/** Returns a member of a valid JSON object, with its own digits but without spaces or needless escapes. */
export function memberText(object: string, name: string): string {
  let found = "";
  let member = "";
  const prefix = `${JSON.stringify(name)}:`;
  for (const { token, depth } of jsonTokens(object)) {
    if (depth > 1 || (depth === 1 && token !== ",")) {
      member += token.includes("\\") ? JSON.stringify(JSON.parse(token)) : token;
    } else {
      if (member.startsWith(prefix)) found = member.slice(prefix.length);
      member = "";
    }
  }
  return found;
}

/** Splits JSON into tokens. A bracket has the depth of what surrounds it. */
export function* jsonTokens(
  text: string,
): Generator<{ readonly token: string; readonly depth: number; readonly at: number }> {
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
