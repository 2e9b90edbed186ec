import { describe, expect, it } from "vitest";
import { BatchReader } from "../../src/batch/batch-reader.ts";
import { BatchWriter } from "../../src/batch/batch-writer.ts";
import { catchProtocolError } from "../protocol-errors.ts";

function pack(count: number): Buffer {
  const writer = new BatchWriter(16);
  for (let i = 0; i < count; i++) {
    writer.add({ sequenceId: i, partitionKey: `key-${i}`, properties: [{ key: "k", value: "v" }] }, Buffer.alloc(i, i));
  }
  return Buffer.from(writer.bytes());
}

function unpack(container: Uint8Array, numMessages: number): number[] {
  const reader = new BatchReader(container, numMessages);
  const sizes: number[] = [];
  while (reader.next() !== undefined) sizes.push(reader.payload().length);
  return sizes;
}

function bytes(hex: string): Buffer {
  return Buffer.from(hex.replaceAll(" ", ""), "hex");
}

describe("a batch", () => {
  it("reports its count and size as it grows", () => {
    const writer = new BatchWriter();
    expect([writer.count, writer.sizeBytes]).toEqual([0, 0]);
    writer.add({}, Buffer.alloc(10));
    expect([writer.count, writer.sizeBytes]).toEqual([1, 16]);
    writer.add({}, Buffer.alloc(100_000));
    expect([writer.count, writer.sizeBytes]).toEqual([2, 16 + 4 + 4 + 100_000]);
  });

  it("may be empty", () => {
    expect(unpack(new BatchWriter().bytes(), 0)).toEqual([]);
  });

  it("may contain empty payloads", () => {
    expect(unpack(bytes("00000002 1800 00000002 1800"), 2)).toEqual([0, 0]);
  });

  it("indexes messages from 0", () => {
    const reader = new BatchReader(pack(2), 2);
    const indexes = [reader.index];
    while (reader.next() !== undefined) indexes.push(reader.index);
    expect(indexes).toEqual([-1, 0, 1]);
  });
});

describe("a malformed batch", () => {
  it("is rejected when truncated at any byte", () => {
    const container = pack(5);
    expect(unpack(container, 5)).toEqual([0, 1, 2, 3, 4]);
    for (let length = 0; length < container.length; length++) {
      // Copy, so that an out-of-bounds read cannot see the removed bytes.
      const cut = Buffer.from(Uint8Array.prototype.slice.call(container, 0, length));
      expect(catchProtocolError(() => unpack(cut, 5)).code).toBe("INVALID_BATCH");
    }
  });

  it.each([
    ["a count higher than its contents", 6],
    ["a huge count", 2 ** 31 - 1],
    ["a negative count", -1],
    ["a fractional count", 1.5],
    ["a count of NaN", Number.NaN],
    ["an infinite count", Number.POSITIVE_INFINITY],
  ])("is rejected with %s", (_, count) => {
    expect(catchProtocolError(() => unpack(pack(5), count)).code).toBe("INVALID_BATCH");
  });

  it.each([
    ["a metadata size past the end", "00000003 1800"],
    ["a negative metadata size", "ffffffff 1800"],
    ["a payload size past the end", "00000002 1805 01020304"],
    ["a negative payload size", "0000000b 18ffffffffffffffffff01"],
    ["a payload size beyond 32 bits whose low bits are negative", "00000006 18ffffffff0f 00"],
    ["no payload size", "00000002 4001"],
    ["empty metadata", "00000000 0000"],
    ["a last field that overruns the metadata", "00000002 1880 00000000"],
    ["a property that overruns the metadata", "00000006 0a0f 0a01 1800"],
    ["a property without a value", "00000007 0a03 0a0161 1800"],
  ])("is rejected with %s", (_, hex) => {
    const protocolError = catchProtocolError(() => unpack(bytes(hex), 1));
    expect(protocolError.code).toBe("INVALID_BATCH");
    expect(protocolError.offset).toBeGreaterThanOrEqual(0);
  });

  it("yields the messages before the corrupt one", () => {
    const container = pack(3);
    const reader = new BatchReader(container.subarray(0, container.length - 1), 3);
    expect(reader.next()).toBeDefined();
    expect(reader.next()).toBeDefined();
    expect(catchProtocolError(() => reader.next()).code).toBe("INVALID_BATCH");
    expect(reader.index).toBe(1);
  });
});
