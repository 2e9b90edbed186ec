import { describe, expect, it } from "vitest";
import { BatchMemory } from "../../src/producer/batch-memory.ts";
import { FakeBroker, send } from "./producer-fixture.ts";

describe("BatchMemory", () => {
  it("reuses the newest buffer if it is large enough", () => {
    const memory = new BatchMemory(200_000);
    expect(memory.take(20_000)).toBe(32_768);
    const first = Buffer.alloc(32_768);
    const second = Buffer.alloc(32_768);
    memory.release(first);
    memory.release(second);
    expect(memory.take(40_000)).toBe(49_152);
    expect(memory.take(20_000)).toBe(second);
    expect(memory.take(20_000)).toBe(first);
    expect(memory.freeBytes).toBe(0);
  });

  it("pools the small batches of key groups, but gives them no much larger buffer", () => {
    const memory = new BatchMemory(1_000_000);
    memory.release(Buffer.alloc(500_000));
    expect(memory.take(5000)).toBe(8192);
    const small = Buffer.alloc(8192);
    memory.release(small);
    expect(memory.take(5000)).toBe(small);
  });

  it("stays within its limit and does not pool very small or large buffers", () => {
    const memory = new BatchMemory(100_000);
    for (let count = 0; count < 10; count++) memory.release(Buffer.alloc(32_768));
    expect(memory.freeBytes).toBe(98_304);
    memory.release(Buffer.alloc(1000));
    memory.release(Buffer.alloc(600_000));
    expect(memory.freeBytes).toBe(98_304);
    expect([memory.take(1000), memory.take(600_000)]).toEqual([1000, 600_000]);
  });
});

describe("a batch buffer", () => {
  const value = "x".repeat(20_000);

  async function twoBatches(afterFirst: (broker: FakeBroker) => Promise<void>): Promise<readonly Uint8Array[]> {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxMessages: 2 });
    // The first batch only establishes the expected batch size.
    for (let batch = 0; batch < 3; batch++) {
      for (let count = 0; count < 2; count++) void send(producer, { value });
      if (batch === 0) broker.connection.receiptAll();
      if (batch === 1) await afterFirst(broker);
    }
    return broker.connections.flatMap((connection) => connection.originals);
  }

  it("is reused after its receipt", async () => {
    const frames = await twoBatches(async (broker) => broker.connection.receipt(2));
    expect(frames[2]?.buffer).toBe(frames[1]?.buffer);
  });

  it("is not reused while queued on the socket, even after a receipt", async () => {
    const frames = await twoBatches(async (broker) => {
      broker.connection.queuedBytes = 1;
      broker.connection.receipt(2);
    });
    expect(frames[2]?.buffer).not.toBe(frames[1]?.buffer);
  });

  it("is not reused before its receipt", async () => {
    const frames = await twoBatches(async () => {});
    expect(frames[2]?.buffer).not.toBe(frames[1]?.buffer);
  });

  it("is not reused after a resend, which may still be queued", async () => {
    const frames = await twoBatches(async (broker) => {
      broker.connection.close();
      (await broker.reconnect()).receipt(2);
    });
    expect(frames).toHaveLength(4);
    expect(frames[2]?.buffer).toBe(frames[1]?.buffer);
    expect(frames[3]?.buffer).not.toBe(frames[1]?.buffer);
  });

  it("is not reused after a timeout, because it may still be queued", async () => {
    const frames = await twoBatches(async (broker) => {
      await broker.clock.advance(30_000);
      broker.connection.receipt(2);
    });
    expect(frames[2]?.buffer).not.toBe(frames[1]?.buffer);
  });
});
