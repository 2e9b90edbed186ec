import { zlib } from "../on-demand.cjs";
import { type CompressionCodec, corruptPayload, wrongSize } from "./codec.ts";

const CORRUPT_DATA = /^Z_(DATA_ERROR|BUF_ERROR|NEED_DICT)$/;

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
  decompress(input, uncompressedSize) {
    let output: Uint8Array;
    try {
      output = zlib().inflateSync(input, {
        finishFlush: zlib().constants.Z_SYNC_FLUSH,
        maxOutputLength: Math.max(1, uncompressedSize),
        // One spare byte lets zlib reach the end of the stream without allocating another chunk.
        chunkSize: Math.min(Math.max(64, uncompressedSize + 1), 1 << 20),
      });
    } catch (cause) {
      const { code = "", message } = cause as NodeJS.ErrnoException;
      if (code === "ERR_BUFFER_TOO_LARGE") throw wrongSize("ZLIB", uncompressedSize, "more");
      throw CORRUPT_DATA.test(code) ? corruptPayload("ZLIB", message, undefined, cause) : cause;
    }
    if (output.length !== uncompressedSize) throw wrongSize("ZLIB", uncompressedSize, output.length);
    return output;
  },
};
