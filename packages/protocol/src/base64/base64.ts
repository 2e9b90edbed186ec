/**
 * Standard padded base64. Imports no Node module, so it runs in browsers, but uses the global Buffer when available
 * because that is much faster for large payloads.
 */

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const VALID = /^[A-Za-z0-9+/]*={0,2}$/;
// Buffer reads only the low byte of each character, so it would decode "Ł" (U+0141) as "A".
const WIDE_CHARACTER = /[\u0100-\uffff]/;

interface BufferHost {
  readonly Buffer?: {
    from(bytes: ArrayBufferLike, offset: number, length: number): { toString(encoding: "base64"): string };
    from(text: string, encoding: "base64"): Uint8Array;
  };
}

const host = globalThis as unknown as BufferHost;

/** Encodes bytes as padded base64. */
export function toBase64(bytes: Uint8Array): string {
  if (host.Buffer !== undefined) {
    return host.Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
  }
  return encodeBase64(bytes);
}

/**
 * Decodes base64, or returns undefined if it is invalid. Rejects URL-safe characters and whitespace. Padding is
 * optional.
 */
export function fromBase64(text: string): Uint8Array | undefined {
  const unpadded = text.endsWith("==") ? text.length - 2 : text.endsWith("=") ? text.length - 1 : text.length;
  if (unpadded % 4 === 1) return undefined;
  // Padding, if present, must complete a group of four.
  if (unpadded !== text.length && text.length % 4 !== 0) return undefined;
  if (host.Buffer !== undefined) {
    if (WIDE_CHARACTER.test(text)) return undefined;
    const bytes = host.Buffer.from(text, "base64");
    // Buffer skips invalid characters, so checking the length detects them faster than scanning the input.
    if (bytes.length !== Math.floor((unpadded * 3) / 4)) return undefined;
    if (text.includes("-") || text.includes("_") || ![-1, unpadded].includes(text.indexOf("="))) return undefined;
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }
  return VALID.test(text) ? decodeBase64(text, unpadded) : undefined;
}

/** Fallback for {@link toBase64} when Buffer is unavailable. */
export function encodeBase64(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const left = bytes.length - at;
    const group =
      ((bytes[at] as number) << 16) |
      (left > 1 ? (bytes[at + 1] as number) << 8 : 0) |
      (left > 2 ? (bytes[at + 2] as number) : 0);
    text += ALPHABET.charAt(group >> 18) + ALPHABET.charAt((group >> 12) & 63);
    text += left > 1 ? ALPHABET.charAt((group >> 6) & 63) : "=";
    text += left > 2 ? ALPHABET.charAt(group & 63) : "=";
  }
  return text;
}

/** Fallback for {@link fromBase64}. The first `length` characters must already be validated. */
export function decodeBase64(text: string, length: number): Uint8Array {
  const bytes = new Uint8Array(Math.floor((length * 3) / 4));
  let group = 0;
  let at = 0;
  for (let i = 0; i < length; i++) {
    group = (group << 6) | ALPHABET.indexOf(text.charAt(i));
    if (i % 4 === 3) {
      bytes[at++] = (group >> 16) & 255;
      bytes[at++] = (group >> 8) & 255;
      bytes[at++] = group & 255;
      group = 0;
    }
  }
  if (length % 4 === 2) bytes[at] = (group >> 4) & 255;
  if (length % 4 === 3) {
    bytes[at++] = (group >> 10) & 255;
    bytes[at] = (group >> 2) & 255;
  }
  return bytes;
}
