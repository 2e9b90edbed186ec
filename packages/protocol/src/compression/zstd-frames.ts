import { corruptPayload, wrongSize } from "./codec.ts";

const FRAME_MAGIC = 0xfd2fb528;
/** The magic number of a skippable frame, without its last four bits. */
const SKIPPABLE_MAGIC = 0x184d2a5;
const RLE_BLOCK = 1;
const COMPRESSED_BLOCK = 2;
const MAX_BLOCK_BYTES = 128 * 1024;

/**
 * Checks from the frame and block headers (RFC 8878) that the input can produce `size` bytes.
 *
 * @throws ProtocolError `DECOMPRESSION_FAILED` or `UNCOMPRESSED_SIZE`
 */
export function checkZstdFrames(input: Uint8Array, size: number): void {
  const { min, max } = zstdSizeRange(input);
  if (size < min) throw wrongSize("ZSTD", size, "more");
  if (size > max) throw wrongSize("ZSTD", size, "fewer");
}

/** Returns the decompressed sizes that the headers allow. @throws ProtocolError `DECOMPRESSION_FAILED` */
export function zstdSizeRange(input: Uint8Array): { readonly min: number; readonly max: number } {
  let at = 0;
  const skip = (bytes: number): void => {
    if (bytes > input.length - at) throw corruptPayload("ZSTD", "truncated frame", at);
    at += bytes;
  };
  const read = (bytes: number): number => {
    skip(bytes);
    let value = 0;
    for (let i = 1; i <= bytes; i++) value = value * 256 + (input[at - i] as number);
    return value;
  };
  let min = 0;
  let max = 0;
  while (at < input.length) {
    const magic = read(4);
    if (magic >>> 4 === SKIPPABLE_MAGIC) {
      skip(read(4));
      continue;
    }
    if (magic !== FRAME_MAGIC) throw corruptPayload("ZSTD", "invalid magic number", at - 4);
    const descriptor = read(1);
    const singleSegment = (descriptor >>> 5) & 1;
    const dictionaryIdBytes = (1 << (descriptor & 3)) >>> 1;
    skip(1 - singleSegment + dictionaryIdBytes);
    const sizeBytes = descriptor >>> 6 === 0 ? singleSegment : 1 << (descriptor >>> 6);
    const declaredSize = read(sizeBytes) + (sizeBytes === 2 ? 256 : 0);
    let capacity = 0;
    for (let header = 0; (header & 1) === 0;) {
      header = read(3);
      const type = (header >>> 1) & 3;
      skip(type === RLE_BLOCK ? 1 : header >>> 3);
      capacity += type === COMPRESSED_BLOCK ? MAX_BLOCK_BYTES : header >>> 3;
    }
    const checksumBytes = descriptor & 4;
    skip(checksumBytes);
    min += declaredSize;
    max += sizeBytes === 0 ? capacity : Math.min(declaredSize, capacity);
  }
  return { min, max };
}
