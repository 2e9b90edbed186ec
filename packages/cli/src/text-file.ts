import { readFile } from "node:fs/promises";
import { addAbortSignal } from "node:stream";
import { buffer } from "node:stream/consumers";

/** Reads all of a file, or of standard input for "-". */
export function readInput(file: string, signal: AbortSignal): Promise<Buffer> {
  return file === "-" ? buffer(addAbortSignal(signal, process.stdin)) : readFile(file, { signal });
}

/** Returns the encoding that a byte order mark announces. Windows PowerShell writes UTF-16. */
export function encodingOf(start: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (start[0] === 0xff && start[1] === 0xfe) return "utf-16le";
  return start[0] === 0xfe && start[1] === 0xff ? "utf-16be" : "utf-8";
}

/** Decodes a file without its byte order mark. Falls back to Latin-1, the traditional encoding of Java properties. */
export function decodeTextFile(bytes: Buffer): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString("latin1");
  }
}
