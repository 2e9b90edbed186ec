import * as zlib from "node:zlib";
import { ProtocolError } from "../errors.ts";
import { type CompressionCodec, corruptPayload, wrongSize } from "./codec.ts";
import { checkZstdFrames } from "./zstd-frames.ts";

const DEFAULT_LEVEL = 3;
/** Input and output share the WebAssembly module's 2 GiB of memory. */
const MAX_WASM_BYTES = 2000 * 1024 * 1024;
const ONE_BYTE_FRAME = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x20, 1, 9, 0, 0, 0);
const WASM_CORRUPT_DATA = "Error during decompression";
const NODE_CORRUPT_DATA = /^(Z_BUF_ERROR|ZSTD_error_(?!memory_allocation|frameParameter_windowTooLarge))/;

/** The module does not check its allocations: when one fails, it may overwrite its own state and trap. */
let wasmTrap: Error | undefined;

/** The WebAssembly build of the reference library. */
interface ZstdModule {
  readonly isLoaded: Promise<unknown>;
  readonly compress: (buffer: Uint8Array, level?: number) => Uint8Array;
  readonly decompress: (buffer: Uint8Array, size: number) => Uint8Array;
}

/** Available since Node 22.15. Declared here because this package uses the types of the oldest supported Node. */
interface NodeZstd {
  readonly zstdCompressSync?: (
    input: Uint8Array,
    options: { readonly params: Readonly<Record<number, number>> },
  ) => Uint8Array;
  readonly zstdDecompressSync?: (input: Uint8Array, options: { readonly maxOutputLength: number }) => Uint8Array;
  readonly constants: Readonly<Record<string, number>>;
}

/** Loads the WebAssembly build. Falls back to `node:zlib` if that fails, e.g. because a bundler omitted it. */
export async function loadZstdCodec(): Promise<CompressionCodec> {
  try {
    const loaded: ZstdModule & { readonly default?: ZstdModule } = await import("@foxglove/wasm-zstd");
    const module = loaded.default ?? loaded;
    await module.isLoaded;
    return createWasmZstdCodec(module);
  } catch (cause) {
    const codec = createNodeZstdCodec(zlib as unknown as NodeZstd);
    if (codec !== undefined) return codec;
    throw new ProtocolError("UNSUPPORTED_COMPRESSION", "the ZSTD codec cannot be loaded", { cause });
  }
}

function createWasmZstdCodec(module: ZstdModule): CompressionCodec {
  return {
    type: "ZSTD",
    compress: (input, level = DEFAULT_LEVEL) => callWasm(2 * input.length, () => module.compress(input, level)),
    decompress: (input, size) => {
      // The module allocates the claimed size up front and never releases memory.
      checkZstdFrames(input, size);
      return checked(input, size, () => callWasm(input.length + size, () => decompressWasm(module, input, size)));
    },
  };
}

function decompressWasm(module: ZstdModule, input: Uint8Array, size: number): Uint8Array {
  try {
    return module.decompress(input, size);
  } catch (error) {
    if ((error as Error).message !== WASM_CORRUPT_DATA) throw error;
    // A failed allocation throws the same error. To tell them apart, try a valid frame with the same allocation.
    try {
      module.decompress(ONE_BYTE_FRAME, input.length + size);
    } catch (cause) {
      throw new RangeError(`the ZSTD codec cannot allocate ${size} bytes`, { cause });
    }
    throw error;
  }
}

function callWasm(bytes: number, call: () => Uint8Array): Uint8Array {
  if (bytes > MAX_WASM_BYTES) throw new RangeError(`the ZSTD codec cannot allocate ${bytes} bytes`);
  if (wasmTrap === undefined) {
    try {
      return call();
    } catch (error) {
      if ((error as Error).name !== "RuntimeError") throw error;
      wasmTrap = error as Error;
    }
  }
  throw new RangeError("the ZSTD codec ran out of memory; restart the process", { cause: wasmTrap });
}

/** Returns a codec backed by `node:zlib`, or undefined if this Node version lacks ZSTD. */
export function createNodeZstdCodec(host: NodeZstd): CompressionCodec | undefined {
  const { zstdCompressSync: compress, zstdDecompressSync: decompress, constants } = host;
  const levelKey = constants["ZSTD_c_compressionLevel"];
  if (compress === undefined || decompress === undefined || levelKey === undefined) return undefined;
  return {
    type: "ZSTD",
    compress: (input, level = DEFAULT_LEVEL) => compress(input, { params: { [levelKey]: level } }),
    decompress: (input, uncompressedSize) =>
      checked(input, uncompressedSize, () => decompress(input, { maxOutputLength: Math.max(1, uncompressedSize) })),
  };
}

function checked(input: Uint8Array, uncompressedSize: number, decompress: () => Uint8Array): Uint8Array {
  // The reference library accepts empty input, but a valid frame is never empty.
  if (input.length === 0) throw corruptPayload("ZSTD", "empty input", 0);
  let output: Uint8Array;
  try {
    output = decompress();
  } catch (cause) {
    const { code = "", message } = cause as NodeJS.ErrnoException;
    const isCorrupt = message === WASM_CORRUPT_DATA || code === "ERR_BUFFER_TOO_LARGE" || NODE_CORRUPT_DATA.test(code);
    throw isCorrupt ? corruptPayload("ZSTD", message, undefined, cause) : cause;
  }
  if (output.length !== uncompressedSize) throw wrongSize("ZSTD", uncompressedSize, output.length);
  return output;
}
