import { CryptoError } from "../errors.ts";

/** Deflate cannot compress better than this. */
const MAX_RATIO = 1032;
/** Java ends a stream with an empty block (a sync flush) instead of a final block and a checksum. */
const EMPTY_BLOCK = [0, 0, 0, 0xff, 0xff];

/** The subset of DecompressionStream used here. */
interface InflateStream {
  readonly readable: {
    getReader(): { read(): Promise<{ readonly done: boolean; readonly value?: Uint8Array }>; cancel(): Promise<void> };
  };
  readonly writable: { getWriter(): { write(data: Uint8Array): Promise<void>; close(): Promise<void> } };
}

interface StreamHost {
  readonly DecompressionStream: new (format: "deflate") => InflateStream;
}

/** Decompresses ZLIB with the runtime's decoder, limited to the declared size. */
export async function inflate(data: Uint8Array, uncompressedSize: number): Promise<Uint8Array> {
  if (uncompressedSize > data.length * MAX_RATIO)
    throw new CryptoError(`${data.length} bytes cannot decompress to ${uncompressedSize}`);
  const { readable, writable } = new (globalThis as unknown as StreamHost).DecompressionStream("deflate");
  const writer = writable.getWriter();
  const isUnterminated = data.subarray(-4).join() === EMPTY_BLOCK.slice(1).join();
  // Closing an unterminated stream fails and drops unread output. A second write waits until that has been read.
  const chunks = isUnterminated ? [data, Uint8Array.from(EMPTY_BLOCK)] : [data];
  // The reader reports any error as well.
  Promise.all([...chunks.map((chunk) => writer.write(chunk)), writer.close()]).catch(() => {});
  const reader = readable.getReader();
  const result = new Uint8Array(uncompressedSize);
  let size = 0;
  while (!isUnterminated || size < uncompressedSize) {
    const { done, value } = await reader.read();
    if (done || value === undefined) break;
    if (size + value.length > uncompressedSize) {
      await reader.cancel();
      throw new CryptoError(`the decompressed message exceeds its declared size of ${uncompressedSize} bytes`);
    }
    result.set(value, size);
    size += value.length;
  }
  if (size === uncompressedSize) return result;
  throw new CryptoError(`expected ${uncompressedSize} decompressed bytes, got ${size}`);
}
