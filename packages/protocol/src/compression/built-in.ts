import type { CompressionCodec } from "./codec.ts";

const codecs = new WeakSet<CompressionCodec>();

/** Marks a codec as one of this package's, and returns it. */
export function builtIn(codec: CompressionCodec): CompressionCodec {
  codecs.add(codec);
  return codec;
}

/** Whether a codec is one of this package's, which a worker thread can also load. */
export function isBuiltInCodec(codec: CompressionCodec): boolean {
  return codecs.has(codec);
}
