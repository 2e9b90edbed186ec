import { gunzipSync } from "node:zlib";
import { ZSTD_GZIP_BASE64 } from "../gen/zstd-binary.ts";

const PAGE_BYTES = 65_536;
/** Input and output share the module's 2 GiB of memory. */
const MAX_BYTES = 2000 * 1024 * 1024;
const FAILED = -1;

/** The WebAssembly build of the reference library. Both methods throw a RangeError if memory runs out. */
export interface ZstdModule {
  compress(input: Uint8Array, level: number): Uint8Array;
  /** Returns undefined if the input is corrupt or holds more than `size` bytes. */
  decompress(input: Uint8Array, size: number): Uint8Array | undefined;
}

type Transform = (to: number, capacity: number, from: number, length: number, level: number) => number;

/** The names are minified, and belong to the pinned version of the binary. */
interface Exports {
  readonly c: { readonly buffer: ArrayBuffer; grow(pages: number): number };
  readonly d: () => void;
  readonly f: (bytes: number) => number;
  readonly g: (pointer: number) => void;
  readonly h: (bytes: number) => number;
  readonly i: Transform;
  readonly j: Transform;
}

/** TypeScript's ES libs do not declare it. */
declare const WebAssembly: {
  instantiate(binary: Uint8Array, imports: object): Promise<{ readonly instance: { readonly exports: Exports } }>;
};

/** Compiles the embedded module. Rejects if WebAssembly is unavailable. */
export async function loadZstdModule(): Promise<ZstdModule> {
  const binary = gunzipSync(Buffer.from(ZSTD_GZIP_BASE64, "base64"));
  const { instance } = await WebAssembly.instantiate(binary, { a: { a: growTo, b: copyWithin } });
  const {
    c: memory,
    d: initialize,
    f: malloc,
    g: free,
    h: compressBound,
    i: compress,
    j: decompress,
  } = instance.exports;
  let heap = Buffer.from(memory.buffer);
  // The library returns the same result for corrupt input and for a failed allocation of its own.
  let isOutOfMemory = false;
  initialize();

  function growTo(bytes: number): boolean {
    try {
      memory.grow(Math.ceil(((bytes >>> 0) - heap.length) / PAGE_BYTES));
      heap = Buffer.from(memory.buffer);
      return true;
    } catch {
      isOutOfMemory = true;
      return false;
    }
  }

  function copyWithin(to: number, from: number, length: number): void {
    heap.copyWithin(to, from, from + length);
  }

  function run(transform: Transform, input: Uint8Array, capacity: number, level: number): Uint8Array | undefined {
    const bytes = input.length + capacity;
    const from = bytes > MAX_BYTES ? 0 : malloc(bytes);
    if (from === 0) throw outOfMemory(bytes);
    try {
      const to = from + input.length;
      heap.set(input, from);
      isOutOfMemory = false;
      const length = transform(to, capacity, from, input.length, level);
      if (length === FAILED && isOutOfMemory) throw outOfMemory(bytes);
      if (length === FAILED) return undefined;
      const output = Buffer.allocUnsafe(length);
      heap.copy(output, 0, to, to + length);
      return output;
    } finally {
      free(from);
    }
  }

  return {
    compress(input, level) {
      const output = run(compress, input, compressBound(input.length) >>> 0, level);
      if (output === undefined) throw new Error(`the ZSTD codec cannot compress ${input.length} bytes`);
      return output;
    },
    decompress: (input, size) => run(decompress, input, size, 0),
  };
}

function outOfMemory(bytes: number): RangeError {
  return new RangeError(`the ZSTD codec cannot allocate ${bytes} bytes`);
}
