import { CRC32C_TABLES } from "./crc32c-table.ts";

/** Assembled from `crc32c.wat`. A test checks that the two match. */
export const CRC32C_MODULE_BASE64 =
  "AGFzbQEAAAABCAFgA39/fwF/AwIBAAUDAQACBxMCBm1lbW9yeQIABnVwZGF0ZQAACtUCAdICAQV/IAJBEGshAwJAA0AgASADSg0BIAAgASgCAHMhBCABKAIEIQUgASgCCCEGIAEoAgwhByAEQQJ0QfwHcSgCgHggBEEGdkH8B3EoAoBwcyAEQQ52QfwHcSgCgGggBEEWdkH8B3EoAoBgc3MgBUECdEH8B3EoAoBYIAVBBnZB/AdxKAKAUHMgBUEOdkH8B3EoAoBIIAVBFnZB/AdxKAKAQHNzcyAGQQJ0QfwHcSgCgDggBkEGdkH8B3EoAoAwcyAGQQ52QfwHcSgCgCggBkEWdkH8B3EoAoAgc3MgB0ECdEH8B3EoAoAYIAdBBnZB/AdxKAKAEHMgB0EOdkH8B3EoAoAIIAdBFnZB/AdxKAIAc3NzcyEAIAFBEGohAQwACwsCQANAIAEgAk4NASAAQQh2IAAgAS0AAHNB/wFxQQJ0KAIAcyEAIAFBAWohAQwACwsgAAs=";

/** The input follows the tables in the module's two memory pages. */
const INPUT_AT = 16 * 1024;
const INPUT_LIMIT = 2 * 65536 - INPUT_AT;

/** The subset of the WebAssembly global used here. TypeScript's ES libs do not declare it. */
interface WebAssemblyHost {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (
    module: object,
  ) => {
    readonly exports: {
      readonly memory: { readonly buffer: ArrayBuffer };
      readonly update: (register: number, start: number, end: number) => number;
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
        register = update(register, INPUT_AT, INPUT_AT + stop - at);
      }
      return ~register >>> 0;
    };
  } catch {
    // A content security policy may block compilation. The caller falls back to the slower tables.
    return undefined;
  }
}
