/**
 * Standard padded base64. Imports no Node module, so it runs in browsers, but uses the global Buffer when available
 * because that is much faster for large payloads.
 */
import { NodeBuffer } from "../host/node.ts";

const MAX_ON_HEAP_BYTES = 64;
const VALID = /^[A-Za-z0-9+/]*={0,2}$/;
// Buffer reads only the low byte of each character, so it would decode "Ł" (U+0141) as "A".
const WIDE_CHARACTER = /[\u0100-\uffff]/;

/** Encodes bytes as padded base64. */
export function toBase64(bytes: Uint8Array): string {
  if (NodeBuffer !== undefined) {
    // V8 keeps a short array on its heap, and reading `buffer` would move it off the heap.
    if (bytes.length <= MAX_ON_HEAP_BYTES) return NodeBuffer.from(bytes).toString("base64");
    return NodeBuffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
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
  if (NodeBuffer !== undefined) {
    if (WIDE_CHARACTER.test(text)) return undefined;
    const bytes = NodeBuffer.from(text, "base64");
    // Buffer skips invalid characters, so checking the length detects them faster than scanning the input.
    if (bytes.length !== Math.floor((unpadded * 3) / 4)) return undefined;
    if (text.includes("-") || text.includes("_") || ![-1, unpadded].includes(text.indexOf("="))) return undefined;
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }
  return VALID.test(text) ? decodeBase64(text) : undefined;
}

/** Fallback for {@link toBase64} when Buffer is unavailable. */
export function encodeBase64(bytes: Uint8Array): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary);
}

/** Fallback for {@link fromBase64}. The text must be valid. */
export function decodeBase64(text: string): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}
