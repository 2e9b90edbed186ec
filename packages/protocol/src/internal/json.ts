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
/**
 * Skips punctuation, strings without escapes and short numbers, up to a limit that bounds the engine's stack. Then
 * captures the start of a string, or a number. The colon keeps an unquoted property name from being quoted.
 */
const NEXT_TOKEN = /(?:[^"\d-]+|"[^"\\]*"|[\d-][\d.eE+-]{0,14}(?![\d.eE+-])){0,99}("|[\d-][\d.eE+-]*(?:\s*:)?|)/y;
const LONG = /^-?[1-9]\d{15}\d*$/;
/** Converting to a bigint takes more than linear time. */
const MAX_DIGITS = 150_000;
/** The prefix of strings that stand in for bigints. It never leaves this module. */
const MARK = `bigint${Math.random().toString(36).slice(2)}${Math.random().toString(36).slice(2)}:`;
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, "g");
/** An exception takes about as long as a replacer adds to this many characters. */
const THROW_COST = 500;
const MAX_CREDIT = 20_000;

/**
 * The characters of JSON without a bigint that may still go through the replacer. `JSON.stringify` throws on a bigint,
 * a replacer doubles its time, and a search for bigints would call getters again. So recent values decide which attempt
 * comes first: one with a bigint earns what the replacer saves, and one without spends what it wastes.
 */
let replacerCredit = 0;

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
  for (let at = 0; at < text.length;) {
    NEXT_TOKEN.lastIndex = at;
    const part = NEXT_TOKEN.exec(text)?.[1] ?? "";
    at = NEXT_TOKEN.lastIndex;
    if (part === '"') at = endOfJsonString(text, at - 1);
    else if (
      LONG.test(part) &&
      (bigints === "lossy" ? String(Number(part)) !== part : !Number.isSafeInteger(Number(part)))
    ) {
      checkDigits(part);
      // Each mark adds several pieces to the string.
      checkDecodedSize("the JSON value", 2 * text.length + ++count * 4 * HEAP_BYTES.object);
      marked += `${text.slice(copied, at - part.length)}"${MARK}${part}"`;
      copied = at;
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
  const text = toJsonText(value);
  if (text === undefined) throw new TypeError(`cannot serialise ${typeof value} as JSON`);
  return text;
}

/** Like {@link formatJson}, but returns undefined where `JSON.stringify` does. */
export function toJsonText(value: unknown): string | undefined {
  const expectsBigint = replacerCredit > 0;
  let marked: string | undefined;
  try {
    if (!expectsBigint) return JSON.stringify(value);
    marked = JSON.stringify(value, markBigint);
  } catch (error) {
    if (!expectsBigint) marked = JSON.stringify(value, markBigint);
    else if (error instanceof RangeError && error.message.includes("stack")) {
      // Newer engines serialise any depth, but only without a replacer.
      replacerCredit = 0;
      return toJsonText(value);
    }
    if (!marked?.includes(MARK)) throw error;
  }
  if (!marked) return marked;
  const text = marked.replace(MARKED, "$1");
  replacerCredit = Math.min(replacerCredit + (text === marked ? -text.length : text.length + THROW_COST), MAX_CREDIT);
  return text;
}

const markBigint = (_key: string, part: unknown): unknown =>
  typeof part === "bigint" ? MARK + checkDigits(`${part}`) : part;
