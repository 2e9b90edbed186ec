import { describe, expect, it } from "vitest";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";

describe("memory storage", () => {
  it("does not retain the large buffer behind a small slice", () => {
    const { ledgers } = new MemoryStorage();
    const id = ledgers.newLedgerId();
    const chunk = Buffer.allocUnsafeSlow(1024 * 1024).fill(1);
    ledgers.append(id, 0, { bytes: chunk.subarray(10, 20), brokerEntryMetadata: chunk.subarray(0, 4) }, () => {});
    chunk.fill(2);
    const entry = ledgers.read(id, 0);
    expect(entry?.bytes).toEqual(Buffer.alloc(10, 1));
    expect(entry?.brokerEntryMetadata).toEqual(Buffer.alloc(4, 1));
    expect(entry?.bytes.buffer.byteLength).toBeLessThan(chunk.length);
  });

  it("calls onPressure before rejecting an entry", () => {
    const storage = new MemoryStorage(1000);
    const { ledgers } = storage;
    const first = ledgers.newLedgerId();
    const second = ledgers.newLedgerId();
    const entry = { bytes: Buffer.alloc(600), brokerEntryMetadata: undefined };
    const answers: (string | undefined)[] = [];
    ledgers.append(first, 0, entry, (error) => answers.push(error?.message));
    ledgers.append(second, 0, entry, (error) => answers.push(error?.message));
    storage.onPressure = () => ledgers.deleteLedger(first);
    ledgers.append(second, 0, entry, (error) => answers.push(error?.message));
    expect(answers).toEqual([undefined, expect.stringContaining("of the 1000 bytes of maxMemoryBytes"), undefined]);
  });

  it("lists documents below a path at any depth, sorted, and forgets deleted ones", () => {
    const { metadata } = new MemoryStorage();
    for (const path of ["/a/c", "/a/b/d", "/a", "/ab/c", "/a/b"]) metadata.put(path, path);
    expect(metadata.list("/a")).toEqual(["/a/b", "/a/b/d", "/a/c"]);
    metadata.delete("/a/b");
    expect(metadata.list("/a/")).toEqual(["/a/b/d", "/a/c"]);
    expect(metadata.get("/a/b")).toBeUndefined();
    expect(metadata.get("/a/b/d")).toBe("/a/b/d");
    expect(metadata.list("")).toEqual(["/a", "/a/b/d", "/a/c", "/ab/c"]);
  });
});
