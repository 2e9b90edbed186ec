import { inflateSync } from "node:zlib";
import { describe, expect, it, vi } from "vitest";
import { unfinishedCompressionJobs } from "../../src/compression/off-thread.ts";
import { Schema } from "../../src/schema/schema.ts";
import { FakeWorker } from "../compression/fake-worker.ts";
import { outcome } from "../test-kit.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

const MIB = 1 << 20;
const LARGE = "x".repeat(4 * MIB);
const ZLIB = { compressionType: "ZLIB", batchingEnabled: false } as const;

async function untilSent(broker: FakeBroker, entries: number): Promise<void> {
  await vi.waitFor(() => expect(broker.connection.sends()).toHaveLength(entries), { timeout: 30_000, interval: 5 });
}

/** Returns each entry's sequence id and uncompressed size. */
function sizes(broker: FakeBroker): unknown[] {
  return broker.connection.sends().map(({ sequenceId, payload }) => [sequenceId, inflateSync(payload).length]);
}

describe("a large message", () => {
  it("is compressed after send() returns, and keeps its place among the others", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(ZLIB);
    const sent = ["a", LARGE, "bb", `${LARGE}y`, "ccc"].map((value) => send(producer, { value }));
    const flushed = producer.flush();
    expect(sizes(broker)).toEqual([[0, 1]]);
    broker.connection.receipt(0);
    await untilSent(broker, 5);
    expect(sizes(broker)).toEqual([1, 4 * MIB, 2, 4 * MIB + 1, 3].map((size, id) => [id, size]));
    expect(await outcome(flushed)).toBe("pending");
    broker.connection.receiptAll(1);
    await Promise.all([...sent, flushed]);
    expect(broker.memory.used).toBe(0);
  });

  it("does not delay an earlier flush", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(ZLIB);
    void send(producer, { value: LARGE });
    const flushed = producer.flush();
    void send(producer, { value: LARGE });
    await untilSent(broker, 2);
    broker.connection.receipt(0);
    expect(await outcome(flushed)).not.toBe("pending");
  });

  it("is not affected by changes to the caller's buffer", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(ZLIB);
    const value = Buffer.from(LARGE);
    void producer.send({ value, schema: Schema.bytes });
    value.fill(0);
    await untilSent(broker, 1);
    expect(broker.connection.sends().map(({ payload }) => inflateSync(payload).toString() === LARGE)).toEqual([true]);
  });

  it("is sent once if the producer reconnects while encoding it", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(ZLIB);
    for (const value of [LARGE, "a"]) void send(producer, { value });
    broker.connection.close();
    await broker.reconnect();
    await untilSent(broker, 2);
    expect(sizes(broker)).toEqual([4 * MIB, 1].map((size, id) => [id, size]));
  });

  it("is not sent if it times out while being encoded", async () => {
    const worker = new FakeWorker();
    const broker = new FakeBroker();
    const producer = await broker.create({ ...ZLIB, sendTimeoutMs: 1000 });
    const large = send(producer, { value: LARGE });
    await worker.untilPosted(1);
    await broker.clock.advance(1000);
    await worker.finish(0);
    void send(producer, { value: "a" });
    await untilSent(broker, 1);
    expect(await outcomes([large])).toEqual(["TIMEOUT"]);
    expect(sizes(broker)).toEqual([[1, 1]]);
    broker.connection.receiptAll();
    expect(broker.memory.used).toBe(0);
  });

  it.each(["timeout", "abort", "close"] as const)("is no longer compressed after its %s", async (cause) => {
    const worker = new FakeWorker();
    const broker = new FakeBroker();
    const producer = await broker.create({ ...ZLIB, sendTimeoutMs: 1000 });
    const abort = new AbortController();
    const failed = expect(producer.send({ value: LARGE }, { signal: abort.signal })).rejects.toThrow();
    await worker.untilPosted(1);
    if (cause === "timeout") await broker.clock.advance(1000);
    else if (cause === "abort") abort.abort();
    else await producer.close({ drain: false });
    await failed;
    await broker.clock.advance(0);
    expect([worker.active, unfinishedCompressionJobs(), broker.memory.used]).toEqual([0, 0, 0]);
    expect(sizes(broker)).toEqual([]);
    if (cause === "close") return;
    void send(producer, { value: "a" });
    await untilSent(broker, 1);
  });

  it("is rejected if it does not fit, without blocking the next message", async () => {
    const broker = new FakeBroker();
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = 1000;
    };
    const producer = await broker.create(ZLIB);
    const [large] = [LARGE, "a"].map((value) => send(producer, { value }));
    await expect(large).rejects.toMatchObject({ code: "MESSAGE_TOO_BIG" });
    expect(sizes(broker)).toEqual([[1, 1]]);
  });

  it("is sent before close() finishes", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(ZLIB);
    const sent = send(producer, { value: LARGE });
    const closed = producer.close();
    await untilSent(broker, 1);
    broker.connection.receiptAll();
    await closed;
    expect(await outcomes([sent])).toEqual(["sent"]);
  });

  it("is split into chunks after send() returns with copy: false", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ chunkingEnabled: true, chunkMaxMessageSizeBytes: MIB });
    const value = Buffer.alloc(4 * MIB, "abc");
    const sent = producer.send({ value, schema: Schema.bytes }, { copy: false });
    expect(broker.connection.sends()).toEqual([]);
    await untilSent(broker, 4);
    expect(Buffer.concat(broker.connection.sends().map(({ payload }) => payload)).equals(value)).toBe(true);
    broker.connection.receiptAll();
    expect((await sent).firstChunkMessageId).toBeDefined();
  });
});
