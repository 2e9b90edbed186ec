import { deflateSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { type Entry, raw, single } from "./entries.ts";

const LARGE = "x".repeat(4 << 20);
const PACKED = deflateSync(LARGE);
const ZLIB = { compression: 2, uncompressedSize: LARGE.length };

function chunksOf(...entries: readonly [number, number]): Entry[] {
  const whole = { ...ZLIB, uuid: "u", numChunksFromMsg: 2, totalChunkMsgSize: PACKED.length };
  const parts = [PACKED.subarray(0, 100), PACKED.subarray(100)];
  return parts.map((part, chunkId) => raw(entries[chunkId] ?? 0, part, { ...whole, chunkId }));
}

describe("a large compressed message", () => {
  it.each([
    ["one entry", [raw(2, PACKED, ZLIB)]],
    ["chunks", chunksOf(1, 2)],
  ])("in %s is decompressed later, and keeps its place among the others", async (_, entries) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"), ...entries, single(3, "b"));
    expect(consumer.queuedMessages).toBe(1);
    for (const value of ["a", LARGE, "b"]) expect((await consumer.receive()).value === value).toBe(true);
  });

  it("is discarded if it is corrupt", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const unreadable: unknown[] = [];
    consumer.on("unreadableMessage", (event) => unreadable.push(event));
    broker.connection.deliver(raw(0, Buffer.from("not zlib"), ZLIB), single(1, "a"));
    expect((await consumer.receive()).value).toBe("a");
    expect(unreadable).toMatchObject([{ isAcknowledged: true, error: { cause: { code: "DECOMPRESSION_FAILED" } } }]);
  });

  it("is read again from its first chunk if a reader reconnects while decompressing it", async () => {
    const broker = new FakeConsumerBroker();
    const reader = await broker.read();
    broker.connection.deliver(...chunksOf(1, 4).toSpliced(1, 0, single(2, "a"), single(3, "b")));
    const read = [reader.readNext(), reader.readNext()];
    broker.connection.close();
    const connection = await broker.reconnect();
    expect((await Promise.all(read)).map(({ value }) => value)).toEqual(["a", "b"]);
    expect(connection.subscribes[0]?.startMessageId).toEqual({ ledgerId: 1, entryId: 1 });
    connection.deliver(...chunksOf(1, 4), single(5, "c"));
    for (const value of [LARGE, "c"]) expect((await reader.readNext()).value === value).toBe(true);
  });
});
