import { zlib } from "../on-demand.ts";
import { type CompressionCodec, corruptPayload, wrongSize } from "./codec.ts";

const CORRUPT_DATA = /^Z_(DATA_ERROR|BUF_ERROR|NEED_DICT)$/;
const FLUSH_MARKER = Uint8Array.of(0, 0, 0xff, 0xff);
/** Node 20 rejects a higher limit. */
const MAX_OUTPUT_BYTES = 2 ** 32;

/**
 * ZLIB codec backed by `node:zlib`.
 *
 * The Java client flushes its streams but omits the final block and checksum. Z_SYNC_FLUSH accepts those, but also
 * truncated streams, which the length check then catches.
 */
export const zlibCodec: CompressionCodec = {
  type: "ZLIB",
  compress(input, level = zlib().constants.Z_DEFAULT_COMPRESSION) {
    // Fit the worst case in one chunk. By default zlib concatenates 16 KiB chunks.
    return zlib().deflateSync(input, { level, chunkSize: Math.max(64, input.length + (input.length >>> 10) + 64) });
  },
  decompress(input, size) {
    // One spare byte lets zlib reach the end of the stream without allocating another chunk.
    const output = inflate(input, size, size + 1, zlib().constants.Z_SYNC_FLUSH);
    if (output?.length !== size) throw wrongSize("ZLIB", size, output?.length ?? "more");
    return output;
  },
  decompressUpTo(input, maxSize) {
    // With no length to check, only the end of the stream shows that it is complete.
    const { Z_SYNC_FLUSH, Z_FINISH } = zlib().constants;
    const isFlushed = Buffer.compare(input.subarray(-FLUSH_MARKER.length), FLUSH_MARKER) === 0;
    return inflate(input, maxSize, 4 * input.length, isFlushed ? Z_SYNC_FLUSH : Z_FINISH);
  },
};

/** Returns undefined if the output exceeds `maxSize`. */
function inflate(input: Uint8Array, maxSize: number, chunkSize: number, finishFlush: number): Uint8Array | undefined {
  try {
    return zlib().inflateSync(input, {
      finishFlush,
      maxOutputLength: Math.min(Math.max(1, maxSize), MAX_OUTPUT_BYTES),
      chunkSize: Math.min(Math.max(64, chunkSize), 1 << 20),
    });
  } catch (cause) {
    const { code = "", message } = cause as NodeJS.ErrnoException;
    if (code === "ERR_BUFFER_TOO_LARGE") return undefined;
    throw CORRUPT_DATA.test(code) ? corruptPayload("ZLIB", message, undefined, cause) : cause;
  }
}
