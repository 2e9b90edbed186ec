import { expect, it } from "vitest";
import { splitBatch } from "../../src/crypto/split-batch.ts";

it("keeps a null value and any property name", () => {
  const property = [0x0a, 14, 0x0a, 9, ...Buffer.from("__proto__"), 0x12, 1, 0x61];
  const metadata = [...property, 0x18, 0, 0x48, 1];
  const [message] = splitBatch(Uint8Array.of(0, 0, 0, metadata.length, ...metadata), 1);
  expect([message?.isNull, Object.entries(message?.properties ?? {})]).toEqual([true, [["__proto__", "a"]]]);
});
