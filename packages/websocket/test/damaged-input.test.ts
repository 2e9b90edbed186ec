import { constants, deflateSync } from "node:zlib";
import { expect, it } from "vitest";
import { inflate } from "../src/crypto/inflate.ts";
import { splitBatch } from "../src/crypto/split-batch.ts";

it("rejects a batch whose payload size is an overlong varint", () => {
  // Without a length limit it decodes to NaN, which passes every bounds check.
  const batch = Buffer.from(`000000ca18${"80".repeat(200)}00`, "hex");
  expect(() => splitBatch(batch, 1000)).toThrow("malformed");
});

it("rejects a decompressed size that the input cannot produce", async () => {
  await expect(inflate(deflateSync("a"), 2 ** 28)).rejects.toThrow("cannot decompress");
});

it.each([1, 16_384, 100_000, 3_000_001])(
  "inflates %i bytes from an unterminated stream, as Java writes it",
  async (size) => {
    const plain = Buffer.alloc(size, "abc");
    const compressed = deflateSync(plain, { finishFlush: constants.Z_SYNC_FLUSH });
    expect(plain.equals(await inflate(compressed, size))).toBe(true);
    await expect(inflate(compressed, size + 1)).rejects.toThrow();
  },
);
