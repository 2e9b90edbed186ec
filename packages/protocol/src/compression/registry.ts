import { ProtocolError } from "../errors.ts";
import { builtIn } from "./built-in.ts";
import type { CompressionCodec, CompressionType } from "./codec.ts";
import { decompressLz4Block } from "./lz4-block-decoder.ts";
import { compressLz4Block } from "./lz4-block-encoder.ts";
import { decompressSnappy } from "./snappy-decoder.ts";
import { compressSnappy } from "./snappy-encoder.ts";
import { compressInWasm, decompressInWasm } from "./wasm-blocks.ts";
import { zlibCodec } from "./zlib-codec.ts";
import { loadZstdCodec } from "./zstd-codec.ts";

const noneCodec: CompressionCodec = {
  type: "NONE",
  compress: (input) => input,
  decompress: (input) => input,
};

const lz4Codec: CompressionCodec = {
  type: "LZ4",
  compress: (input) => compressInWasm("lz4", input) ?? compressLz4Block(input),
  decompress: (input, size) => decompressInWasm("lz4", input, size) ?? decompressLz4Block(input, size),
};

const snappyCodec: CompressionCodec = {
  type: "SNAPPY",
  compress: (input) => compressInWasm("snappy", input) ?? compressSnappy(input),
  decompress: (input, size) => decompressInWasm("snappy", input, size) ?? decompressSnappy(input, size),
};

/** Holds the compression codecs. ZSTD loads lazily; the others are available immediately. Any can be replaced. */
export class CompressionRegistry {
  readonly #ready = new Map<CompressionType, CompressionCodec>([
    ["NONE", builtIn(noneCodec)],
    ["LZ4", builtIn(lz4Codec)],
    ["ZLIB", builtIn(zlibCodec)],
    ["SNAPPY", builtIn(snappyCodec)],
  ]);
  readonly #loaders = new Map<CompressionType, () => Promise<CompressionCodec>>([
    ["ZSTD", () => loadZstdCodec().then(builtIn)],
  ]);
  readonly #loading = new Map<CompressionType, Promise<CompressionCodec>>();

  /** Returns a codec if it is loaded. ZSTD requires {@link CompressionRegistry.load} first. */
  get(type: CompressionType): CompressionCodec | undefined {
    return this.#ready.get(type);
  }

  /**
   * Loads and returns a codec. Concurrent calls share one load, and a failed load is retried on the next call.
   *
   * @throws ProtocolError `UNSUPPORTED_COMPRESSION` if the codec cannot be loaded
   */
  async load(type: CompressionType): Promise<CompressionCodec> {
    const ready = this.#ready.get(type);
    if (ready !== undefined) return ready;
    const pending = this.#loading.get(type);
    if (pending !== undefined) return pending;
    const loading = this.#start(type);
    this.#loading.set(type, loading);
    try {
      return await loading;
    } finally {
      this.#loading.delete(type);
    }
  }

  /** Replaces the codec for `codec.type`. */
  register(codec: CompressionCodec): void {
    this.#ready.set(codec.type, codec);
  }

  /** Replaces a codec with one that is loaded on first use. */
  registerLoader(type: CompressionType, loader: () => Promise<CompressionCodec>): void {
    this.#ready.delete(type);
    this.#loading.delete(type);
    this.#loaders.set(type, loader);
  }

  async #start(type: CompressionType): Promise<CompressionCodec> {
    const loader = this.#loaders.get(type);
    if (loader === undefined) throw new ProtocolError("UNSUPPORTED_COMPRESSION", `no codec for ${type}`);
    const codec = await loader();
    // A codec registered during the load takes precedence.
    const newer = this.#ready.get(type);
    if (newer !== undefined) return newer;
    if (this.#loaders.get(type) === loader) this.#ready.set(type, codec);
    return codec;
  }
}

/** The default registry for clients and brokers. */
export const compressionRegistry: CompressionRegistry = new CompressionRegistry();
