import { readFile } from "node:fs/promises";
import { addAbortSignal } from "node:stream";
import { buffer } from "node:stream/consumers";
import { encodingOf } from "@pulsewire/protocol/internal";

/** Reads all of a file, or of standard input for "-". */
export function readInput(file: string, signal: AbortSignal): Promise<Buffer> {
  return file === "-" ? buffer(addAbortSignal(signal, process.stdin)) : readFile(file, { signal });
}

/** Decodes a file without its byte order mark. Falls back to Latin-1, the traditional encoding of Java properties. */
export function decodeTextFile(bytes: Buffer): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString("latin1");
  }
}
