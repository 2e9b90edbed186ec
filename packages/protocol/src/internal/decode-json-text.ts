// Owns the rule for the bytes of a JSON value: they are UTF-8 (RFC 8259), or the value is invalid.
import { checkDecodedSize } from "../limits/decoded-size.ts";

// The parser skips a byte order mark.
const decoder = /* @__PURE__ */ new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Returns the text of a JSON payload. @throws SyntaxError if it is not UTF-8, or RangeError over a limit */
export function decodeJsonText(bytes: Uint8Array): string {
  checkDecodedSize("the JSON value", 2 * bytes.length);
  try {
    return decoder.decode(bytes);
  } catch {
    throw new SyntaxError("the JSON is not valid UTF-8");
  }
}
