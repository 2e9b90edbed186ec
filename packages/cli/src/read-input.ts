import { readFile } from "node:fs/promises";
import { addAbortSignal } from "node:stream";
import { buffer } from "node:stream/consumers";

/** Reads all of a file, or of standard input for "-". */
export function readInput(file: string, signal: AbortSignal): Promise<Buffer> {
  return file === "-" ? buffer(addAbortSignal(signal, process.stdin)) : readFile(file, { signal });
}
