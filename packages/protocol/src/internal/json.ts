// JSON with lossless integers. Java longs are common in payloads, and JSON.parse silently rounds them above 2^53.
import { endOfJsonString, parseBoundedJson } from "../limits/bounded-json.ts";
import { checkDecodedSize, HEAP_BYTES } from "../limits/decoded-size.ts";

/**
 * Selects the integers that are parsed as bigints:
 * - `lossy`: those that would print with other digits as numbers. Every number from `JSON.stringify` stays a number.
 * - `unsafe`: all beyond 2^53 - 1.
 */
export type JsonBigints = "lossy" | "unsafe" | "none";

const MIN_UNSAFE_DIGITS = 16;
/** The start of a string, or a number. The colon keeps an unquoted property name from being quoted. */
const QUOTE_OR_NUMBER = /"|[\d-][\d.eE+-]*(?:\s*:)?/g;
const LONG = /^-?[1-9]\d{15}\d*$/;
/** Converting to a bigint takes more than linear time. */
const MAX_DIGITS = 150_000;
/** The prefix of strings that stand in for bigints. It never leaves this module. */
const MARK = `bigint${Math.random().toString(36).slice(2)}${Math.random().toString(36).slice(2)}:`;
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, "g");

/**
 * Parses untrusted JSON without rounding integers. Skips a byte order mark.
 *
 * It adds about 3 KiB gzipped to a page that has a topic definition but no WebSocket client, in a Vite production
 * build.
 *
 * @throws SyntaxError with the line and column but none of the text, or RangeError over a limit
 */
export function parseJson(text: string, bigints: JsonBigints = "lossy"): unknown {
  const marked = bigints !== "none" && mayHaveLong(text) ? markLongs(text, bigints) : text;
  if (marked === text) return parseBoundedJson(text);
  try {
    return restoreLongs(parseBoundedJson(marked));
  } catch (error) {
    // Marks shift the columns, so throw the original text's error.
    if (error instanceof SyntaxError) parseBoundedJson(text);
    throw error;
  }
}

/** Looks for 16 digits in a row that start neither a fraction nor a string. Reads about one character in 16. */
export function mayHaveLong(text: string): boolean {
  for (let at = MIN_UNSAFE_DIGITS - 1; at < text.length; at += MIN_UNSAFE_DIGITS) {
    if (!isDigit(text.charCodeAt(at))) continue;
    // Such a run reaches half its length to one side. Most numbers are shorter.
    if (!isDigit(text.charCodeAt(at - 8)) && !(at + 8 < text.length && isDigit(text.charCodeAt(at + 8)))) continue;
    let start = at;
    while (start > 0 && isDigit(text.charCodeAt(start - 1))) start--;
    while (at < text.length && isDigit(text.charCodeAt(at))) at++;
    if (at - start >= MIN_UNSAFE_DIGITS && text[start - 1] !== "." && text[start - 1] !== '"') return true;
  }
  return false;
}

function isDigit(code: number): boolean {
  return code >= 0x30 && code <= 0x39;
}

function markLongs(text: string, bigints: JsonBigints): string {
  let marked = "";
  let copied = 0;
  let count = 0;
  QUOTE_OR_NUMBER.lastIndex = 0;
  for (let match = QUOTE_OR_NUMBER.exec(text); match !== null; match = QUOTE_OR_NUMBER.exec(text)) {
    const part = match[0];
    if (part === '"') QUOTE_OR_NUMBER.lastIndex = endOfJsonString(text, match.index);
    else if (
      LONG.test(part) &&
      (bigints === "lossy" ? String(Number(part)) !== part : !Number.isSafeInteger(Number(part)))
    ) {
      checkDigits(part);
      // Each mark adds several pieces to the string.
      checkDecodedSize("the JSON value", 2 * text.length + ++count * 4 * HEAP_BYTES.object);
      marked += `${text.slice(copied, match.index)}"${MARK}${part}"`;
      copied = match.index + part.length;
    }
  }
  return marked + text.slice(copied);
}

function checkDigits(integer: string): string {
  if (integer.length > MAX_DIGITS) throw new RangeError(`a JSON integer has more than ${MAX_DIGITS} digits`);
  return integer;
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

/** Serialises a value, writing bigints as integers. @throws if it is not serialisable, or over a limit */
export function formatJson(value: unknown): string {
  let text: string | undefined;
  try {
    text = JSON.stringify(value);
  } catch (error) {
    text = JSON.stringify(value, (_, part: unknown) => (typeof part === "bigint" ? `${MARK}${part}` : part));
    if (text?.includes(MARK) !== true) throw error;
    text = text.replace(MARKED, (_, digits: string) => checkDigits(digits));
  }
  if (text === undefined) throw new TypeError(`cannot serialise ${typeof value} as JSON`);
  return text;
}
