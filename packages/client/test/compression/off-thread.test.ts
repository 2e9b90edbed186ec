// @module-tag quick
import { randomBytes } from "node:crypto";
import { createRequire } from "node:module";
import { describe, expect, it } from "vitest";

type Protocol = typeof import("@pulsewire/protocol");
type OffThread = typeof import("../../src/compression/off-thread.ts");

// A worker cannot load TypeScript, so these tests use the built package.
const require = createRequire(import.meta.url);
const esm = new URL("../../dist/esm/internal/index.js", import.meta.url).href;
const formats = [
  ["ES modules", await import("@pulsewire/protocol"), (await import(esm)) as OffThread],
  ["CommonJS", require("@pulsewire/protocol") as Protocol, require("../../dist/cjs/internal/index.js") as OffThread],
] as const;

const input = Buffer.alloc(5 << 20, randomBytes(1000)).subarray(3);

describe.each(formats)("compression in a worker thread, as %s", (_, { compressionRegistry }, { runOffThread }) => {
  it.each(["LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const)("is compatible with %s on the main thread", async (type) => {
    const codec = await compressionRegistry.load(type);
    const [packed, plain] = await Promise.all([
      runOffThread(codec, { input }),
      runOffThread(codec, { input: codec.compress(input), uncompressedSize: input.length }),
    ]);
    expect(packed && input.equals(codec.decompress(packed, input.length))).toBe(true);
    expect(plain && input.equals(plain)).toBe(true);
  });

  it("applies the compression level", async () => {
    const stored = await runOffThread(await compressionRegistry.load("ZLIB"), { input, level: 0 });
    expect(stored?.length).toBeGreaterThan(input.length);
  });

  it("leaves corrupt input to the caller, and runs the next job", async () => {
    const codec = await compressionRegistry.load("LZ4");
    expect(await runOffThread(codec, { input: Uint8Array.of(255), uncompressedSize: 100 })).toBeUndefined();
    expect(await runOffThread(codec, { input })).toBeDefined();
  });

  it("leaves a custom codec to the caller", async () => {
    expect(await runOffThread({ ...(await compressionRegistry.load("LZ4")) }, { input })).toBeUndefined();
  });
});
