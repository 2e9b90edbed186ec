// @module-tag quick
import { describe, expect, it } from "vitest";
import type { CompressionCodec } from "../../src/compression/codec.ts";
import { CompressionRegistry } from "../../src/compression/registry.ts";
import { createNodeZstdCodec } from "../../src/compression/zstd-codec.ts";

const fakeCodec = (): CompressionCodec => ({ type: "ZSTD", compress: (input) => input, decompress: (input) => input });

describe("CompressionRegistry", () => {
  it("loads only ZSTD lazily", async () => {
    const registry = new CompressionRegistry();
    expect((["NONE", "LZ4", "ZLIB", "SNAPPY"] as const).map((type) => registry.get(type)?.type)).toEqual([
      "NONE",
      "LZ4",
      "ZLIB",
      "SNAPPY",
    ]);
    expect(registry.get("ZSTD")).toBeUndefined();
    const codec = await registry.load("ZSTD");
    expect(registry.get("ZSTD")).toBe(codec);
    expect(await registry.load("ZSTD")).toBe(codec);
  });

  it("shares one load between concurrent calls", async () => {
    const registry = new CompressionRegistry();
    let loads = 0;
    registry.registerLoader("ZSTD", async () => {
      loads++;
      return fakeCodec();
    });
    const [a, b] = await Promise.all([registry.load("ZSTD"), registry.load("ZSTD")]);
    expect(a).toBe(b);
    expect(loads).toBe(1);
  });

  it("retries after a failed load", async () => {
    const registry = new CompressionRegistry();
    const codec = fakeCodec();
    const outcomes = [Promise.reject(new Error("no file")), Promise.resolve(codec)];
    registry.registerLoader("ZSTD", async () => outcomes.shift() ?? codec);
    await expect(registry.load("ZSTD")).rejects.toThrow("no file");
    expect(registry.get("ZSTD")).toBeUndefined();
    await expect(registry.load("ZSTD")).resolves.toBe(codec);
  });

  it("keeps a codec that was registered during a load", async () => {
    const registry = new CompressionRegistry();
    const newer = fakeCodec();
    let finish: (codec: CompressionCodec) => void = () => undefined;
    registry.registerLoader("ZSTD", () => new Promise((resolve) => (finish = resolve)));
    const loading = registry.load("ZSTD");
    registry.register(newer);
    finish(fakeCodec());
    expect(await loading).toBe(newer);
    expect(registry.get("ZSTD")).toBe(newer);
  });

  it("uses a registered codec immediately", () => {
    const registry = new CompressionRegistry();
    const custom: CompressionCodec = { ...fakeCodec(), type: "LZ4" };
    registry.register(custom);
    expect(registry.get("LZ4")).toBe(custom);
  });
});

describe("the node:zlib ZSTD codec", () => {
  it("is undefined when Node lacks ZSTD", () => {
    expect(createNodeZstdCodec({ constants: {} })).toBeUndefined();
  });

  it("forwards the level and size limit and converts failures to ProtocolError", () => {
    const codec = createNodeZstdCodec({
      constants: { ZSTD_c_compressionLevel: 100 },
      zstdCompressSync: (input, options) => Uint8Array.of(...input, options.params[100] ?? 0),
      zstdDecompressSync: (input, options) => {
        if (input.length > options.maxOutputLength)
          throw Object.assign(new RangeError("too large"), { code: "ERR_BUFFER_TOO_LARGE" });
        return input;
      },
    });
    expect(codec?.compress(Uint8Array.of(1), 9)).toEqual(Uint8Array.of(1, 9));
    expect(codec?.compress(Uint8Array.of(1))).toEqual(Uint8Array.of(1, 3));
    expect(codec?.decompress(Uint8Array.of(1, 2), 2)).toEqual(Uint8Array.of(1, 2));
    expect(() => codec?.decompress(Uint8Array.of(1, 2), 1)).toThrow(
      expect.objectContaining({ code: "DECOMPRESSION_FAILED" }),
    );
    expect(() => codec?.decompress(Uint8Array.of(1, 2), 3)).toThrow(
      expect.objectContaining({ code: "UNCOMPRESSED_SIZE" }),
    );
  });
});
