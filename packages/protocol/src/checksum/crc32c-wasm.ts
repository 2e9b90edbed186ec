import { CRC32C_TABLES } from "./crc32c-table.ts";

/** Assembled from `crc32c.wat`. A test checks that the two match. */
export const CRC32C_MODULE_BASE64 =
  "AGFzbQEAAAABFANgAn9/AX9gA39/fwBgA39/fwF/AwQDAAECBQMBAAEHEwIGbWVtb3J5AgAGdXBkYXRlAAAKuQQDgwEBA38gAUGAA0kEQCAAQYCEAUGAhAEgAWoQAg8LIAFB0QFrQXBxIQIgASACayEDQYCEASACaiEEQYCEAUGAhAEoAgAgAHM2AgBBgIQBQYCEASACEAFBgIABIAQgA/wKAAAgBEEAIAP8CwBBgIABIAQgAxABQQBBgIABQYCAASADahACC14BAX8gACACaiEDIAFB0QFrIQEDQCAAIAD9AAQAIAH9AAQA/VEgAf0ABA4gAf0ABCf9Uf1RIAH9AAQ2IAH9AASQAf1R/VH9CwQAIAFBEGohASAAQRBqIgAgA0kNAAsL0gIBBX8gAkEQayEDAkADQCABIANKDQEgACABKAIAcyEEIAEoAgQhBSABKAIIIQYgASgCDCEHIARBAnRB/AdxKAKAeCAEQQZ2QfwHcSgCgHBzIARBDnZB/AdxKAKAaCAEQRZ2QfwHcSgCgGBzcyAFQQJ0QfwHcSgCgFggBUEGdkH8B3EoAoBQcyAFQQ52QfwHcSgCgEggBUEWdkH8B3EoAoBAc3NzIAZBAnRB/AdxKAKAOCAGQQZ2QfwHcSgCgDBzIAZBDnZB/AdxKAKAKCAGQRZ2QfwHcSgCgCBzcyAHQQJ0QfwHcSgCgBggB0EGdkH8B3EoAoAQcyAHQQ52QfwHcSgCgAggB0EWdkH8B3EoAgBzc3NzIQAgAUEQaiEBDAALCwJAA0AgASACTg0BIABBCHYgACABLQAAc0H/AXFBAnQoAgBzIQAgAUEBaiEBDAALCyAACw==";

/** See the memory layout in `crc32c.wat`. */
const INPUT_AT = 16_896;
const INPUT_LIMIT = 65_536 - INPUT_AT;

/** The subset of the WebAssembly global used here. TypeScript's ES libs do not declare it. */
interface WebAssemblyHost {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (
    module: object,
  ) => {
    readonly exports: {
      readonly memory: { readonly buffer: ArrayBuffer };
      readonly update: (register: number, length: number) => number;
    };
  };
}

/** Computes the CRC-32C of a byte range, continuing from a previous checksum. */
export type Crc32cFunction = (buf: Uint8Array, start: number, end: number, previous: number) => number;

/**
 * Compiles the module, or returns undefined if WebAssembly is unavailable. Synchronous, because compiling it takes well
 * under a millisecond.
 */
export function createCrc32cWasm(): Crc32cFunction | undefined {
  const host = (globalThis as { readonly WebAssembly?: WebAssemblyHost }).WebAssembly;
  if (host === undefined) return undefined;
  try {
    const { memory, update } = new host.Instance(new host.Module(Buffer.from(CRC32C_MODULE_BASE64, "base64"))).exports;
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
  } catch {
    // A content security policy may block compilation. The caller falls back to the slower tables.
    return undefined;
  }
}
