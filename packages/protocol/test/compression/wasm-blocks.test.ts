// @module-tag quick
import { spawnSync } from "node:child_process";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decompressLz4Block } from "../../src/compression/lz4-block-decoder.ts";
import { compressLz4Block } from "../../src/compression/lz4-block-encoder.ts";
import { decompressSnappy } from "../../src/compression/snappy-decoder.ts";
import { compressSnappy } from "../../src/compression/snappy-encoder.ts";
import { compressInWasm, decompressInWasm } from "../../src/compression/wasm-blocks.ts";
import { fuzzBudget } from "../fuzz-budget.ts";
import { noise, samples } from "./samples.ts";

const hex = (bytes: Uint8Array | undefined) => bytes && Buffer.from(bytes).toString("hex");

const compressible = fc
  .array(fc.tuple(fc.uint8Array({ minLength: 1, maxLength: 80, size: "max" }), fc.integer({ min: 1, max: 20 })))
  .map((pieces) => Buffer.concat(pieces.flatMap(([piece, times]) => Array<Uint8Array>(times).fill(piece))));

describe.each([
  ["lz4", compressLz4Block, decompressLz4Block],
  ["snappy", compressSnappy, decompressSnappy],
] as const)("%s in WebAssembly and in JavaScript", (format, compress, decompress) => {
  function expectEachReadsBoth(input: Uint8Array): void {
    for (const block of [compress(input), compressInWasm(format, input)]) {
      if (block === undefined) throw new Error("WebAssembly did not compress the input");
      expect(hex(decompress(block, input.length))).toBe(hex(input));
      expect(hex(decompressInWasm(format, block, input.length))).toBe(hex(input));
    }
  }

  it.each([...samples()].filter(([, input]) => input.length < 1_000_000))(
    "read each other's blocks of %s",
    (_, input) => expectEachReadsBoth(input),
  );

  it("read each other's blocks of any input", () => {
    fc.assert(fc.property(compressible, expectEachReadsBoth), fuzzBudget());
  });

  it("read each other's blocks at every length where the encoding changes", () => {
    for (let length = 0; length < 560; length++) {
      expectEachReadsBoth(noise(length));
      expectEachReadsBoth(Buffer.concat([Buffer.alloc(length, noise(1 + (length % 19))), noise(length % 23)]));
    }
  });

  it("accept and reject the same damaged blocks", () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(0, 0xfc, 255))), {
      maxLength: 3,
    });
    const mostlyZero = fc.constantFrom(0, 0, 0, 0, 1, 3);
    fc.assert(
      fc.property(compressible, changes, mostlyZero, mostlyZero, (input, changed, cut, missing) => {
        const whole = compress(input);
        for (const [at, byte] of changed) whole[at % whole.length] = byte;
        const block = whole.subarray(0, whole.length - cut);
        const size = Math.max(0, input.length - missing);
        let expected: Uint8Array | undefined;
        try {
          expected = decompress(block, size);
        } catch (error) {
          expect(error).toMatchObject({ name: "ProtocolError" });
        }
        expect(hex(decompressInWasm(format, block, size))).toBe(hex(expected));
      }),
      fuzzBudget(2),
    );
  });

  it("leave a large payload to JavaScript", () => {
    const input = Buffer.alloc(3 * 1024 * 1024);
    expect(compressInWasm(format, input)).toBeUndefined();
    expect(decompressInWasm(format, compress(input), input.length)).toBeUndefined();
  });
});

// Other clients' decoders enforce these rules, but ours do not.
it.each([
  ["JavaScript", compressLz4Block],
  ["WebAssembly", (input: Uint8Array) => compressInWasm("lz4", input) ?? []],
])("an LZ4 block from %s ends with five literals, and starts no match in its last eleven bytes", (_, compress) => {
  const start = noise(14);
  const endsWithLiterals = (input: Buffer, count: number): boolean =>
    Buffer.from(compress(input)).subarray(-count).equals(input.subarray(-count));
  for (let repeated = 4; repeated < 60; repeated++) {
    const input = Buffer.alloc(start.length + repeated, start);
    expect(endsWithLiterals(input, repeated < 12 ? input.length : 5), `${repeated} repeated bytes`).toBe(true);
  }
});

it("LZ4 and Snappy work without WebAssembly", () => {
  const script = `
    const { compressionRegistry } = await import("@pulsewire/protocol");
    for (const codec of [compressionRegistry.get("LZ4"), compressionRegistry.get("SNAPPY")]) {
      console.log(typeof WebAssembly, codec.decompress(codec.compress(Buffer.alloc(20, "ab")), 20).toString());
    }`;
  const args = ["--jitless", "--input-type=module", "--eval", script];
  expect(spawnSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" }).stdout).toBe(
    "undefined abababababababababab\n".repeat(2),
  );
});
