// @module-tag quick
import { expect, it } from "vitest";
import { EntryBlocks } from "../../src/storage/entry-blocks.ts";

it("packs small slices into shared blocks without overlap", () => {
  const blocks = new EntryBlocks();
  const chunk = Buffer.allocUnsafeSlow(256 * 1024);
  const kept: { readonly value: number; readonly bytes: Buffer; readonly extra: Buffer | undefined }[] = [];
  const memory = new Set<ArrayBufferLike>();
  for (let value = 0; value < 200; value++) {
    chunk.fill(value);
    const size = 1 + ((value * 37) % 3000);
    const extra = value % 2 === 0 ? chunk.subarray(0, 9) : undefined;
    const { bytes, brokerEntryMetadata } = blocks.own({
      bytes: chunk.subarray(9, 9 + size),
      brokerEntryMetadata: extra,
    });
    expect(bytes).toHaveLength(size);
    kept.push({ value, bytes, extra: brokerEntryMetadata });
    memory.add(bytes.buffer);
  }
  chunk.fill(255);
  for (const { value, bytes, extra } of kept) {
    expect(bytes.every((byte) => byte === value)).toBe(true);
    expect(extra).toEqual(value % 2 === 0 ? Buffer.alloc(9, value) : undefined);
  }
  expect(memory.size).toBeLessThan(50);
  for (const { byteLength } of memory) expect(byteLength).toBeLessThanOrEqual(16 * 1024);
});

it("keeps a whole buffer and copies a large slice", () => {
  const blocks = new EntryBlocks();
  const whole = { bytes: Buffer.allocUnsafeSlow(100_000), brokerEntryMetadata: undefined };
  expect(blocks.own(whole)).toBe(whole);
  const part = Buffer.allocUnsafeSlow(100_000).fill(3).subarray(0, 10_000);
  const { bytes } = blocks.own({ bytes: part, brokerEntryMetadata: undefined });
  expect(bytes).toEqual(part);
  expect(bytes.buffer.byteLength).toBeLessThan(20_000);
});
