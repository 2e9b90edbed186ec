// Owns the rule for the bytes of a JSON or string value: they are UTF-8, or the value is invalid.
import { checkDecodedSize } from "../limits/decoded-size.ts";

// A string keeps its byte order mark, and the JSON parser skips one.
const decoder = /* @__PURE__ */ new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Returns the text of a payload.
 *
 * @param name the subject of an error
 * @throws SyntaxError if it is not UTF-8, or RangeError over a limit
 */
export function decodeUtf8(bytes: Uint8Array, name = "the string"): string {
  checkDecodedSize(name, 2 * bytes.length);
  try {
    return decoder.decode(bytes);
  } catch {
    throw new SyntaxError(`${name} is not valid UTF-8`);
  }
}

/** Returns the text of a JSON payload. Throws like {@link decodeUtf8}. */
export function decodeJsonText(bytes: Uint8Array): string {
  return decodeUtf8(bytes, "the JSON");
}
