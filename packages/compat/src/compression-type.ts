/** Payload compression algorithm. */
export type CompressionType = "None" | "Zlib" | "LZ4" | "ZSTD" | "SNAPPY";

/** Maps the official client's names to those of @pulsewire/client. */
export const COMPRESSION_TYPES: Readonly<Record<CompressionType, "NONE" | "ZLIB" | "LZ4" | "ZSTD" | "SNAPPY">> = {
  None: "NONE",
  Zlib: "ZLIB",
  LZ4: "LZ4",
  ZSTD: "ZSTD",
  SNAPPY: "SNAPPY",
};

/** Returns the official client's name for a compression type, or None if it is unknown. */
export function compressionNameOf(type: string | undefined): CompressionType {
  const names = Object.keys(COMPRESSION_TYPES) as CompressionType[];
  return names.find((name) => COMPRESSION_TYPES[name] === type) ?? "None";
}
