// @module-tag quick
import { spawnSync } from "node:child_process";
import { afterEach, expect, it, vi } from "vitest";
import { compressionRegistry } from "../../src/compression/registry.ts";
import { checkZstdFrames } from "../../src/compression/zstd-frames.ts";

afterEach(() => vi.restoreAllMocks());

const TYPES = ["LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const;

it.each(TYPES)("%s does not report a failed allocation as corrupt data", async (type) => {
  const codec = await compressionRegistry.load(type);
  const compressed = codec.compress(Buffer.alloc(1000));
  const failure = new RangeError("Array buffer allocation failed");
  vi.spyOn(Buffer, "allocUnsafe").mockImplementationOnce(() => {
    throw failure;
  });
  expect(() => codec.decompress(compressed, 1000)).toThrow(failure);
});

it.each(TYPES)("%s round-trips a large payload at its highest ratio", async (type) => {
  const codec = await compressionRegistry.load(type);
  const input = Buffer.alloc(10 * 1024 * 1024);
  expect(input.equals(codec.decompress(codec.compress(input), input.length))).toBe(true);
});

it("ZSTD does not report exhausted WebAssembly memory as corrupt data", { timeout: 30_000 }, () => {
  // 800 run-length blocks of 128 KiB each, for a module that cannot grow beyond 32 MiB.
  const script = `
    const codec = await (await import("@pulsewire/protocol")).compressionRegistry.load("ZSTD");
    const frame = Buffer.from("28b52ffd0058" + "02001061".repeat(799) + "03001061", "hex");
    for (const _ of [1, 2]) try { codec.decompress(frame, 800 * 131072); } catch ({ name }) { console.log(name); }`;
  const args = ["--wasm-max-mem-pages=512", "--input-type=module", "--eval", script];
  expect(spawnSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" }).stdout).toBe(
    "RangeError\nRangeError\n",
  );
});

it.each([
  ["declares no size", "28b52ffd0058" + "09000061"],
  ["declares the same size", "28b52ffda000000010" + "09000061"],
])("rejects a size that the blocks cannot produce when the ZSTD frame %s", (_, hex) => {
  expect(() => checkZstdFrames(Buffer.from(hex, "hex"), 2 ** 28)).toThrow("contains fewer");
});

it("reads concatenated, skippable and streamed ZSTD frames", async () => {
  const codec = await compressionRegistry.load("ZSTD");
  const rest = Buffer.from("532a4d180100000000" + "28b52ffd0058" + "1b000062", "hex");
  expect(codec.decompress(Buffer.concat([codec.compress(Buffer.from("a")), rest]), 4).toString()).toBe("abbb");
});
