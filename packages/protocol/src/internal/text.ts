// Owns the rule for text that users save: UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it.
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { unlessThrown } from "./unless-thrown.ts";

export interface StrictDecoder {
  readonly encoding: string;
  /** Drops a byte order mark. @throws TypeError for bytes that are not text in this encoding */
  decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string;
}

export function encodingOf(start: Uint8Array): string {
  return getBOMEncoding(start) ?? "utf-8";
}

/**
 * @param start at least the first two bytes of the text
 * @param name the subject of an error
 */
export function strictDecoder(start: Uint8Array, name: string): StrictDecoder {
  const decoder = new TextDecoder(encodingOf(start), { fatal: true });
  return {
    encoding: decoder.encoding,
    decode(bytes, options) {
      const text = unlessThrown(() => decoder.decode(bytes, options));
      // UTF-32, and UTF-16 without a mark, can decode without an error, but then contain NUL.
      if (text === undefined || text.includes("\0")) throw new TypeError(`${name} is not UTF-8 text; save it as UTF-8`);
      return text;
    },
  };
}

/** Decodes a whole file. @throws TypeError, which starts with `name` */
export function decodeText(bytes: Uint8Array, name: string): string {
  return strictDecoder(bytes, name).decode(bytes);
}
