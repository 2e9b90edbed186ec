import { CRC32C_BASE64 } from "../gen/wasm-binaries.ts";
import { instantiate, type WasmMemory } from "../instantiate.ts";
import { CRC32C_TABLES } from "./crc32c-table.ts";

/** See the memory layout in `crc32c.wat`. */
const INPUT_AT = 16_896;
const INPUT_LIMIT = 65_536 - INPUT_AT;

interface Exports {
  readonly memory: WasmMemory;
  readonly update: (register: number, length: number) => number;
}

/** Computes the CRC-32C of a byte range, continuing from a previous checksum. */
export type Crc32cFunction = (buf: Uint8Array, start: number, end: number, previous: number) => number;

/** Returns undefined if WebAssembly is unavailable. */
export function createCrc32cWasm(): Crc32cFunction | undefined {
  const module = instantiate<Exports>(CRC32C_BASE64);
  if (module === undefined) return undefined;
  const { memory, update } = module;
  new Int32Array(memory.buffer, 0, CRC32C_TABLES.length).set(CRC32C_TABLES);
  const input = new Uint8Array(memory.buffer, INPUT_AT);
  return (buf, start, end, previous) => {
    let register = ~previous;
    for (let at = start; at < end; at += INPUT_LIMIT) {
      const stop = Math.min(end, at + INPUT_LIMIT);
      input.set(buf.subarray(at, stop));
      register = update(register, stop - at);
    }
    return ~register >>> 0;
  };
}
