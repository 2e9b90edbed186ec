import { checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "./decoded-size.ts";
import { jsonSyntaxError } from "./json-syntax.ts";

/** Matches the limit of Java's JSON parser. */
const MAX_DEFINITION_DEPTH = 1000;
const MAX_DEFINITION_BYTES = 64 * 1024 * 1024;
/** V8 stores an object with more properties as a hash table. */
const MAX_INLINE_PROPERTIES = 128;

/**
 * `JSON.parse` for untrusted input. Skips a byte order mark.
 *
 * @throws SyntaxError, or RangeError if the value would exceed {@link maxDecodedBytes}
 */
export function parseBoundedJson(text: string): unknown {
  const limit = maxDecodedBytes();
  // Valid JSON takes at least two characters per object, so ordinary messages skip the scan.
  if (text.length * HEAP_BYTES.object > limit) scan(text, limit);
  return parse(text);
}

/**
 * Parses a schema definition, or another document that recursive code will walk.
 *
 * @throws SyntaxError, or RangeError if it is too large or too deeply nested
 */
export function parseDefinitionJson(text: string): unknown {
  checkDefinitionLimits(text);
  return parse(text);
}

/** @throws RangeError if the JSON is too large or too deeply nested for a definition */
export function checkDefinitionLimits(text: string): void {
  scan(text, MAX_DEFINITION_BYTES, (depth) => {
    if (depth > MAX_DEFINITION_DEPTH)
      throw new RangeError(`JSON is nested more than ${MAX_DEFINITION_DEPTH} levels deep`);
  });
}

/** Returns the index after the JSON string that opens at `start`, or the text's length if it is never closed. */
export function endOfJsonString(text: string, start: number): number {
  for (let quote = text.indexOf('"', start + 1); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let escapes = 0;
    while (text[quote - escapes - 1] === "\\") escapes++;
    if (escapes % 2 === 0) return quote + 1;
  }
  return text.length;
}

function parse(text: string): unknown {
  const json = text.charCodeAt(0) === 0xfeff ? text.slice(1) : text;
  try {
    return JSON.parse(json);
  } catch {
    throw jsonSyntaxError(json);
  }
}

function scan(text: string, maxBytes: number, checkDepth?: (depth: number) => void): void {
  const outerCounts: number[] = [];
  let properties = 0;
  // The text, and the strings copied from it.
  let bytes = 3 * text.length;
  for (let at = 0; at < text.length && bytes <= maxBytes; at++) {
    switch (text.charAt(at)) {
      case '"':
        at = endOfJsonString(text, at) - 1;
        break;
      case ",":
        bytes += HEAP_BYTES.slot;
        break;
      case ":":
        bytes += ++properties > MAX_INLINE_PROPERTIES ? HEAP_BYTES.mapEntry : HEAP_BYTES.slot;
        break;
      case "[":
      case "{":
        outerCounts.push(properties);
        checkDepth?.(outerCounts.length);
        properties = 0;
        bytes += HEAP_BYTES.object;
        break;
      case "]":
      case "}":
        properties = outerCounts.pop() ?? 0;
        break;
    }
  }
  checkDecodedSize("the JSON value", bytes, maxBytes);
}
