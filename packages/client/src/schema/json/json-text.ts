// JSON with lossless integers. Java longs are common in payloads, and JSON.parse silently rounds them above 2^53.
import { randomBytes } from "node:crypto";
import { checkDecodedSize, endOfJsonString, HEAP_BYTES, parseBoundedJson } from "@pulsewire/protocol";

/** A quick check for unsafe integers. It may also match inside a string. */
const MAYBE_LONG = /(?<![\d.])\d{16}/;
/** The start of a string, or an integer of at least 16 digits. */
const QUOTE_OR_LONG = /"|(?<![\d.eE+-])-?[1-9]\d{15}\d*(?![\d.eE]|\s*:)/g;
/** Converting to a bigint takes more than linear time. */
const MAX_DIGITS = 150_000;
/** An unguessable prefix for strings that stand in for bigints. */
const MARK = `pulsewire-${randomBytes(12).toString("hex")}:`;
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, "g");

/** Parses JSON; an integer beyond 2^53 - 1 becomes a bigint. @throws SyntaxError, or RangeError over a limit */
export function parseJson(text: string): unknown {
  const marked = MAYBE_LONG.test(text) ? markLongs(text) : text;
  const value = parseBoundedJson(marked);
  return marked === text ? value : restoreLongs(value);
}

function markLongs(text: string): string {
  let marked = "";
  let copied = 0;
  let count = 0;
  QUOTE_OR_LONG.lastIndex = 0;
  for (let match = QUOTE_OR_LONG.exec(text); match !== null; match = QUOTE_OR_LONG.exec(text)) {
    const part = match[0];
    if (part === '"') QUOTE_OR_LONG.lastIndex = endOfJsonString(text, match.index);
    else if (!Number.isSafeInteger(Number(part))) {
      if (part.length > MAX_DIGITS) throw new RangeError(`a JSON integer has more than ${MAX_DIGITS} digits`);
      // Each mark adds several pieces to the string.
      checkDecodedSize("the JSON value", 2 * text.length + ++count * 4 * HEAP_BYTES.object);
      marked += `${text.slice(copied, match.index)}"${MARK}${part}"`;
      copied = match.index + part.length;
    }
  }
  return marked + text.slice(copied);
}

/** A reviver would recurse, and overflow the stack on deeply nested input. */
function restoreLongs(value: unknown): unknown {
  const root = { value };
  const pending: Record<string, unknown>[] = [root];
  for (let parent = pending.pop(); parent !== undefined; parent = pending.pop()) {
    for (const key of Array.isArray(parent) ? parent.keys() : Object.keys(parent)) {
      const child = parent[key];
      if (typeof child === "object" && child !== null) pending.push(child as Record<string, unknown>);
      else if (typeof child === "string" && child.startsWith(MARK)) parent[key] = BigInt(child.slice(MARK.length));
    }
  }
  return root.value;
}

/** Serialises a value, writing bigints as integers. @throws TypeError if it is not serialisable */
export function formatJson(value: unknown): string {
  let text: string | undefined;
  try {
    text = JSON.stringify(value);
  } catch (error) {
    text = JSON.stringify(value, (_, part: unknown) => (typeof part === "bigint" ? `${MARK}${part}` : part));
    if (text?.includes(MARK) !== true) throw error;
    text = text.replace(MARKED, "$1");
  }
  if (text === undefined) throw new TypeError(`cannot serialise ${typeof value} as JSON`);
  return text;
}
