// @module-tag quick
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { COMPRESSION_TYPES } from "../../src/compression/codec.ts";
import { CompressionRegistry } from "../../src/compression/registry.ts";
import { fuzzBudget } from "../fuzz-budget.ts";

const registry = new CompressionRegistry();
await registry.load("ZSTD");

const compressible = fc
  .array(fc.tuple(fc.uint8Array({ minLength: 1, maxLength: 30 }), fc.integer({ min: 1, max: 40 })), { maxLength: 20 })
  .map((pieces) => Buffer.concat(pieces.flatMap(([piece, times]) => Array<Uint8Array>(times).fill(piece))));

describe.each(COMPRESSION_TYPES)("%s", (type) => {
  const codec = registry.get(type);
  if (codec === undefined) throw new Error(`no codec ${type}`);

  it("round-trips any input", () => {
    fc.assert(
      fc.property(compressible, (input) => {
        expect(Buffer.compare(codec.decompress(codec.compress(input), input.length), input)).toBe(0);
      }),
      fuzzBudget(),
    );
  });

  it("round-trips long repetitions that end anywhere", () => {
    const pattern = fc.uint8Array({ minLength: 1, maxLength: 700, size: "max" });
    fc.assert(
      fc.property(pattern, fc.nat(20_000), fc.nat(20_000), (bytes, length, changed) => {
        const input = Buffer.alloc(length + 1, bytes).subarray(1);
        if (changed < length) input.writeUInt8(input.readUInt8(changed) ^ 1, changed);
        expect(Buffer.compare(codec.decompress(codec.compress(input), length), input)).toBe(0);
      }),
      fuzzBudget(),
    );
  });

  it("distinguishes bytes that read as 0 and -0", () => {
    for (let at = 20; at < 60; at++) {
      const input = Buffer.alloc(100).fill(0x80, at, at + 1);
      expect(Buffer.compare(codec.decompress(codec.compress(input), input.length), input)).toBe(0);
    }
  });

  it("returns the declared size or throws a ProtocolError for any input", () => {
    if (type === "NONE") return;
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), fc.nat(400), (input, size) => {
        try {
          expect(codec.decompress(input, size)).toHaveLength(size);
        } catch (error) {
          expect(error).toMatchObject({ name: "ProtocolError" });
        }
      }),
      fuzzBudget(),
    );
  });
});
