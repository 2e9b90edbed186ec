import { inflateSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { outcome } from "../test-kit.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

const CHUNKS_OF_4 = { chunkingEnabled: true, chunkMaxMessageSizeBytes: 4, batchingEnabled: false } as const;

describe("chunking", () => {
  it("splits a large message under one sequence id and returns an id that includes the first chunk", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const sent = send(producer, { value: "abcdefghij", key: "k", properties: { a: "1" }, eventTime: 5 });
    const chunks = broker.connection.sends();
    expect(chunks.map(({ payload }) => Buffer.from(payload).toString())).toEqual(["abcd", "efgh", "ij"]);
    for (const [chunkId, { sequenceId, metadata }] of chunks.entries()) {
      expect([sequenceId, metadata.sequenceId]).toEqual([0, 0]);
      expect(metadata).toMatchObject({
        uuid: `${producer.name}-0`,
        chunkId,
        numChunksFromMsg: 3,
        totalChunkMsgSize: 10,
        uncompressedSize: 10,
        partitionKey: "k",
        properties: [{ key: "a", value: "1" }],
        eventTime: 5,
      });
    }
    expect(producer.statistics()).toMatchObject({ pendingQueueSize: 1, totalMsgsSent: 0 });
    broker.connection.receipt(0, 7, 20);
    broker.connection.receipt(0, 7, 21);
    expect(await outcome(sent)).toBe("pending");
    expect(producer.lastSequenceId).toBe(-1n);
    broker.connection.receipt(0, 7, 23);
    const id = await sent;
    expect([id.entry, id.firstChunkMessageId?.entry]).toEqual([23, 20]);
    expect(producer.lastSequenceId).toBe(0n);
    expect(producer.statistics()).toMatchObject({ totalMsgsSent: 1, pendingQueueSize: 0, pendingQueueBytes: 0 });
    expect(broker.memory.used).toBe(0);
  });

  it("does not split a message that fits", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const sent = send(producer, { value: "abcd" });
    expect(broker.connection.sends()[0]?.metadata.uuid).toBeUndefined();
    broker.connection.receiptAll();
    expect((await sent).firstChunkMessageId).toBeUndefined();
  });

  it("splits after compression", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ ...CHUNKS_OF_4, compressionType: "ZLIB" });
    const value = "a".repeat(1000);
    void send(producer, { value });
    const chunks = broker.connection.sends();
    const whole = Buffer.concat(chunks.map(({ payload }) => payload));
    expect(inflateSync(whole).toString()).toBe(value);
    expect(chunks[0]?.metadata).toMatchObject({ uncompressedSize: 1000, totalChunkMsgSize: whole.length });
  });

  it("keeps each chunk within the broker's limit, including metadata", async () => {
    const broker = new FakeBroker();
    const limit = 1000;
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = limit;
    };
    const producer = await broker.create({ chunkingEnabled: true });
    const value = "x".repeat(5000);
    const sent = send(producer, { value, properties: { long: "p".repeat(300) } });
    const small = send(producer, { value: "small" });
    await broker.clock.advance(1);
    const chunks = broker.connection.sends();
    expect(
      chunks
        .slice(0, -1)
        .map(({ payload }) => Buffer.from(payload).toString())
        .join(""),
    ).toBe(value);
    for (const { frame } of chunks) {
      const commandBytes = Buffer.from(frame.buffer, frame.byteOffset, frame.length).readUInt32BE(4);
      expect(frame.length - 8 - commandBytes).toBeLessThanOrEqual(limit - 128);
    }
    broker.connection.receiptAll();
    expect(await outcomes([sent, small])).toEqual(["sent", "sent"]);
  });

  it("rejects a message whose metadata alone is too large, and continues", async () => {
    const broker = new FakeBroker();
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = 1000;
    };
    const producer = await broker.create({ chunkingEnabled: true, batchingEnabled: false });
    const refused = send(producer, { value: "x", properties: { long: "p".repeat(900) } });
    expect(await outcome(refused)).toBe("MESSAGE_TOO_BIG");
    const sent = send(producer, { value: "y" });
    broker.connection.receiptAll();
    expect(await outcomes([sent])).toEqual(["sent"]);
    expect(broker.memory.used).toBe(0);
  });

  it("restarts at the first chunk after a reconnect", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const sent = send(producer, { value: "abcdefghij" });
    broker.connection.receipt(0, 7, 20);
    broker.connection.close();
    const connection = await broker.reconnect();
    expect(connection.sends().map(({ metadata }) => metadata.chunkId)).toEqual([0, 1, 2]);
    connection.receipt(0, 8, 0);
    connection.receipt(0, 8, 1);
    connection.receipt(0, 8, 2);
    const id = await sent;
    expect([id.ledger, id.entry, id.firstChunkMessageId?.ledger, id.firstChunkMessageId?.entry]).toEqual([8, 2, 8, 0]);
  });

  it("fails the whole message when one chunk is rejected", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const failed = send(producer, { value: "abcdefghij" });
    const next = send(producer, { value: "next" });
    broker.connection.sendError(0, "NotAllowedError");
    expect(await outcome(failed)).toBe("NOT_ALLOWED");
    broker.connection.receipt(0, 7, 1);
    broker.connection.receipt(1, 7, 2);
    expect(await outcomes([next])).toEqual(["sent"]);
    expect(producer.statistics()).toMatchObject({ totalSendFailed: 1, totalMsgsSent: 1, pendingQueueBytes: 0 });
    expect(broker.memory.used).toBe(0);
  });

  it("confirms a resent message when the duplicate receipt of its last chunk comes first", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const sends = [send(producer, { value: "abcdefghij" }), send(producer, { value: "next" })];
    broker.connection.close();
    const connection = await broker.reconnect();
    for (const sequenceId of [0, 1]) connection.receipt(sequenceId, -1, -1);
    for (const entry of [0, 1]) connection.receipt(0, 7, entry);
    expect([await outcomes(sends), producer.state]).toEqual([["sent", "sent"], "ready"]);
  });

  it("resends chunks on a new connection, where no earlier receipt can arrive", async () => {
    const broker = new FakeBroker();
    void send(await broker.create(CHUNKS_OF_4), { value: "abcdefghij" });
    const first = broker.connection;
    first.sendError(0, "PersistenceError");
    first.sendError(0, "PersistenceError");
    await broker.clock.advance(500);
    expect([first.isOpen, first.texts()]).toEqual([false, ["abcd", "efgh", "ij"]]);
    expect((await broker.reconnect()).texts()).toEqual(["abcd", "efgh", "ij"]);
  });

  it("keeps the connection if the broker closes the producer after a send error", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create(CHUNKS_OF_4);
    const sent = send(producer, { value: "abcdef" });
    const { connection } = broker;
    connection.sendError(0, "PersistenceError");
    for (const entry of [0, 1]) connection.receipt(0, 7, entry);
    void send(producer, { value: "next" });
    connection.closeProducer();
    await broker.clock.advance(5000);
    expect([connection.isOpen, connection.texts()]).toEqual([true, ["abcd", "ef"]]);
    expect(broker.connection.texts()).toEqual(["abcd", "ef", "next"]);
    for (const entry of [0, 1]) broker.connection.receipt(0, 8, entry);
    expect((await sent).ledger).toBe(8);
  });

  it.each([false, true])("backs off while send errors repeat (late receipts: %s)", async (hasReceipts) => {
    const broker = new FakeBroker();
    void send(await broker.create(CHUNKS_OF_4), { value: "abcdef" });
    const delays: number[] = [];
    for (let round = 0; round < 5; round++) {
      broker.connection.sendError(0, "PersistenceError");
      if (hasReceipts) broker.connection.receipt(0, 7, round);
      await broker.clock.advance(500);
      const closedAtMs = broker.clock.monotonicNow();
      await broker.reconnect(2000);
      delays.push(broker.clock.monotonicNow() - closedAtMs);
    }
    expect(delays).toEqual([100, 200, 400, 800, 1600]);
  });

  it("times out the whole message", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ ...CHUNKS_OF_4, sendTimeoutMs: 1000 });
    const failed = send(producer, { value: "abcdefghij" });
    broker.connection.receipt(0, 7, 1);
    await broker.clock.advance(1000);
    expect(await outcome(failed)).toBe("TIMEOUT");
    expect(producer.statistics()).toMatchObject({ totalSendFailed: 1, pendingQueueSize: 0, pendingQueueBytes: 0 });
    expect(await outcome(producer.flush())).toBe("resolved");
  });
});
