import { crc32cByTables } from "./crc32c-table.ts";
import { type Crc32cFunction, createCrc32cWasm } from "./crc32c-wasm.ts";

/** Input length at which WebAssembly outweighs the cost of copying into its memory. */
const WASM_MIN_BYTES = 192;

let long: Crc32cFunction | undefined;

/**
 * Returns the unsigned CRC-32C (Castagnoli) of `buf[start, end)`, as used in Pulsar frames.
 *
 * Incremental: `crc32c(b2, 0, b2.length, crc32c(b1))` is the checksum of the concatenation.
 *
 * @param previous checksum of the preceding bytes; default 0
 */
export function crc32c(buf: Uint8Array, start = 0, end: number = buf.length, previous = 0): number {
  if (end - start < WASM_MIN_BYTES) return crc32cByTables(buf, start, end, previous);
  long ??= createCrc32cWasm() ?? crc32cByTables;
  return long(buf, start, end, previous);
}
