import { ProtocolError } from "../errors.ts";

const WIRE_NUMBERS = { NONE: 0, LZ4: 1, ZLIB: 2, ZSTD: 3, SNAPPY: 4 } as const;

/** The compression algorithm of a message payload or batch container. */
export type CompressionType = keyof typeof WIRE_NUMBERS;

/** All compression types in the order of their wire numbers. */
export const COMPRESSION_TYPES: readonly CompressionType[] = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];

/** A Pulsar compression codec. Both methods are synchronous, accept any input and do not modify it. */
export interface CompressionCodec {
  readonly type: CompressionType;
  /**
   * Compresses a payload into a new buffer.
   *
   * @param level format-specific compression level, if supported; defaults to the format's default
   */
  compress(input: Uint8Array, level?: number): Uint8Array;
  /**
   * Decompresses exactly `uncompressedSize` bytes and never writes more. The caller must check that size against its
   * limit first; see {@link decompressPayload}.
   *
   * @throws ProtocolError `DECOMPRESSION_FAILED` for corrupt input, `UNCOMPRESSED_SIZE` for a size mismatch. Other
   * errors, such as a failed allocation, do not mean that the input is corrupt.
   */
  decompress(input: Uint8Array, uncompressedSize: number): Uint8Array;
}

/** Returns the wire value of a compression type. */
export function compressionTypeToWire(type: CompressionType): number {
  return WIRE_NUMBERS[type];
}

/**
 * Returns the compression type for a wire value.
 *
 * @throws ProtocolError `UNSUPPORTED_COMPRESSION` if the value is unknown
 */
export function compressionTypeFromWire(number: number): CompressionType {
  const type = COMPRESSION_TYPES[number];
  if (type === undefined) throw new ProtocolError("UNSUPPORTED_COMPRESSION", `unknown compression type ${number}`);
  return type;
}

/**
 * Decompresses a received payload. Checks the declared size against `maxUncompressedSize` before allocating and against
 * the actual size afterwards, including for custom codecs.
 *
 * @throws ProtocolError `UNCOMPRESSED_SIZE` if the size is too large or wrong, `DECOMPRESSION_FAILED` for corrupt input
 */
export function decompressPayload(
  codec: CompressionCodec,
  input: Uint8Array,
  uncompressedSize: number,
  maxUncompressedSize: number,
): Uint8Array {
  if (codec.type === "NONE") return input;
  if (!Number.isInteger(uncompressedSize) || uncompressedSize < 0) {
    throw new ProtocolError("UNCOMPRESSED_SIZE", `invalid uncompressed size ${uncompressedSize}`);
  }
  if (uncompressedSize > maxUncompressedSize) {
    throw new ProtocolError(
      "UNCOMPRESSED_SIZE",
      `uncompressed size ${uncompressedSize} exceeds the maximum of ${maxUncompressedSize}`,
    );
  }
  // Java's zlib codec writes no bytes for an empty payload. Accepting that for the other formats too is harmless.
  if (uncompressedSize === 0 && input.length === 0) return input;
  const output = codec.decompress(input, uncompressedSize);
  if (output.length !== uncompressedSize) throw wrongSize(codec.type, uncompressedSize, output.length);
  return output;
}

export function wrongSize(type: CompressionType, claimed: number, found: number | "more" | "fewer"): ProtocolError {
  return new ProtocolError("UNCOMPRESSED_SIZE", `${type} payload declares ${claimed} bytes but contains ${found}`);
}

export function corruptPayload(type: CompressionType, reason: string, offset?: number, cause?: unknown): ProtocolError {
  return new ProtocolError("DECOMPRESSION_FAILED", `${type} payload is corrupt: ${reason}`, {
    ...(offset === undefined ? {} : { offset }),
    cause,
  });
}
