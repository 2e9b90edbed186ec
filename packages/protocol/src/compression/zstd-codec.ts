import { ProtocolError } from "../errors.ts";
import { zlib } from "../on-demand.ts";
import { type CompressionCodec, corruptPayload, wrongSize } from "./codec.ts";
import { checkZstdFrames, zstdSizeRange } from "./zstd-frames.ts";
import type { ZstdModule } from "./zstd-wasm.ts";

const DEFAULT_LEVEL = 3;
const NODE_CORRUPT_DATA = /^(Z_BUF_ERROR|ZSTD_error_(?!memory_allocation|frameParameter_windowTooLarge))/;

/** Available since Node 22.15. Declared here because this package uses the types of the oldest supported Node. */
interface NodeZstd {
  readonly zstdCompressSync?: (
    input: Uint8Array,
    options: { readonly params: Readonly<Record<number, number>> },
  ) => Uint8Array;
  readonly zstdDecompressSync?: (input: Uint8Array, options: { readonly maxOutputLength: number }) => Uint8Array;
  readonly constants: Readonly<Record<string, number>>;
}

/**
 * Loads the WebAssembly build, which is faster than `node:zlib` for small payloads. Falls back to `node:zlib` where
 * WebAssembly is unavailable.
 */
export async function loadZstdCodec(): Promise<CompressionCodec> {
  try {
    const { loadZstdModule } = await import("./zstd-wasm.ts");
    return createWasmZstdCodec(await loadZstdModule());
  } catch (cause) {
    const codec = createNodeZstdCodec(zlib() as unknown as NodeZstd);
    if (codec !== undefined) return codec;
    throw new ProtocolError("UNSUPPORTED_COMPRESSION", "the ZSTD codec cannot be loaded", { cause });
  }
}

function createWasmZstdCodec(module: ZstdModule): CompressionCodec {
  return {
    type: "ZSTD",
    compress: (input, level = DEFAULT_LEVEL) => module.compress(input, level),
    decompress: (input, size) => {
      // The module allocates the claimed size up front and never releases memory.
      checkZstdFrames(input, size);
      return checked(input, size, () => module.decompress(input, size));
    },
    decompressUpTo: (input, maxSize) => upTo(input, maxSize, (capacity) => module.decompress(input, capacity)),
  };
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
    decompressUpTo: (input, maxSize) =>
      upTo(input, maxSize, (capacity) => decompress(input, { maxOutputLength: Math.max(1, capacity) })),
  };
}

function upTo(
  input: Uint8Array,
  maxSize: number,
  decompress: (capacity: number) => Uint8Array | undefined,
): Uint8Array | undefined {
  const { min, max } = zstdSizeRange(input);
  if (min > maxSize) return undefined;
  try {
    return checked(input, undefined, () => decompress(Math.min(max, maxSize)));
  } catch (error) {
    // The library reports a full buffer in the same way as corrupt input.
    if (max > maxSize && ProtocolError.isProtocolError(error)) return undefined;
    throw error;
  }
}

function checked(input: Uint8Array, size: number | undefined, decompress: () => Uint8Array | undefined): Uint8Array {
  // The reference library accepts empty input, but a valid frame is never empty.
  if (input.length === 0) throw corruptPayload("ZSTD", "empty input", 0);
  let output: Uint8Array | undefined;
  try {
    output = decompress();
  } catch (cause) {
    const { code = "", message } = cause as NodeJS.ErrnoException;
    const isCorrupt = code === "ERR_BUFFER_TOO_LARGE" || NODE_CORRUPT_DATA.test(code);
    throw isCorrupt ? corruptPayload("ZSTD", message, undefined, cause) : cause;
  }
  if (output === undefined) throw corruptPayload("ZSTD", "invalid block data");
  if (size !== undefined && output.length !== size) throw wrongSize("ZSTD", size, output.length);
  return output;
}
