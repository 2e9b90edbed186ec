import { describe, expect, it, vi } from "vitest";
import { nextTurn } from "../../src/util/sleep.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

describe("batching", () => {
  it("sends a full batch immediately and the rest after the publish delay", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxMessages: 3, batchingMaxPublishDelayMs: 10 });
    const sends = ["a", "b", "c", "d", "e"].map((value) => send(producer, { value }));
    expect(broker.connection.texts()).toEqual(["a", "b", "c"]);
    await broker.clock.advance(9);
    expect(broker.connection.frames).toHaveLength(1);
    await broker.clock.advance(1);
    expect(broker.connection.texts()).toEqual(["a", "b", "c", "d", "e"]);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent", "sent", "sent", "sent"]);
  });

  it("batches the sends of one event loop turn when the publish delay is 0", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxPublishDelayMs: 0 });
    for (const turn of [
      ["a", "b", "c"],
      ["d", "e"],
    ]) {
      for (const value of turn) void send(producer, { value });
      await nextTurn();
    }
    expect(broker.connection.sends().map(({ numMessages }) => numMessages)).toEqual([3, 2]);
  });

  it("sends one turn's messages as one batch, without a delay, when nothing is pending", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    void send(producer, { value: "a" });
    await Promise.resolve();
    void send(producer, { value: "b" });
    await nextTurn();
    expect(broker.connection.sends().map(({ numMessages }) => numMessages)).toEqual([2]);
  });

  it.each([
    ["1 ms has passed", async (broker: FakeBroker) => await broker.clock.advance(1)],
    ["the receipt arrives", async (broker: FakeBroker) => broker.connection.receiptAll()],
  ])("batches across turns while a receipt is outstanding, until %s", async (_, endWait) => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    for (const value of ["a", "b", "c"]) {
      void send(producer, { value });
      await nextTurn();
    }
    expect(broker.connection.texts()).toEqual(["a"]);
    await endWait(broker);
    await nextTurn();
    expect(broker.connection.sends().map(({ messages }) => messages.length)).toEqual([1, 2]);
  });

  it("waits for the delay while another producer on the connection has a receipt outstanding", async () => {
    const broker = new FakeBroker();
    const busy = await broker.create();
    const { connection } = broker;
    broker.context.connector.connect = async () => connection;
    void send(busy, { value: "a" });
    await nextTurn();
    void send(await broker.create(), { value: "b" });
    await nextTurn();
    expect(connection.texts()).toEqual(["a"]);
    await broker.clock.advance(1);
    expect(connection.texts()).toEqual(["a", "b"]);
  });

  it("does not wait for a producer that has left the connection", async () => {
    const broker = new FakeBroker();
    const gone = await broker.create();
    const { connection } = broker;
    void send(gone, { value: "a" });
    await nextTurn();
    connection.closeProducer();
    broker.context.connector.connect = async () => connection;
    void send(await broker.create(), { value: "b" });
    await nextTurn();
    expect(connection.texts()).toEqual(["a", "b"]);
  });

  it.each([
    [{}, [32]],
    [{ batchingMaxPublishDelayMs: 1 }, []],
  ])("sends an overdue batch during a long turn, unless the delay is explicit: %j", async (options, sizes) => {
    const broker = new FakeBroker();
    const producer = await broker.create(options);
    void send(producer, { value: "first" });
    vi.spyOn(broker.clock, "now").mockReturnValue(broker.clock.now() + 2);
    for (let n = 0; n < 70; n++) void send(producer, { value: `${n}` });
    expect(broker.connection.sends().map(({ numMessages }) => numMessages)).toEqual(sizes);
  });

  describe("after 16 new keys in a row", () => {
    const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);

    it("sends each message at once and in order, until a key repeats", async () => {
      const broker = new FakeBroker();
      const producer = await broker.create({ batchingMaxPublishDelayMs: 10 });
      const sends = keys.map((key) => send(producer, { key, value: key }));
      expect(broker.connection.texts()).toEqual(keys);
      for (const key of ["a", "a", "a", "b", "b"]) sends.push(send(producer, { key, value: key }));
      await broker.clock.advance(10);
      const entries = broker.connection.sends().map(({ messages }) => messages.map(({ text }) => text).join(""));
      expect(entries).toEqual([...keys, "a", "aa", "bb"]);
      broker.connection.receiptAll();
      expect(await outcomes(sends)).toEqual(sends.map(() => "sent"));
    });

    it.each([
      ["MixedKeys", { batchingType: "MixedKeys" }, 1],
      ["KeyBased", { batchingType: "KeyBased" }, 20],
      ["a small chunk size", { chunkingEnabled: true, chunkMaxMessageSizeBytes: 2 }, 20],
    ] as const)("still batches with %s", async (_, options, entries) => {
      const broker = new FakeBroker();
      const producer = await broker.create({ ...options, batchingMaxPublishDelayMs: 10 });
      for (const key of keys) void send(producer, { key, value: key });
      expect(broker.connection.frames.length).toBeLessThan(entries);
      await broker.clock.advance(10);
      expect(broker.connection.frames).toHaveLength(entries);
    });
  });

  it("waits for an explicit publish delay even when nothing is pending", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxPublishDelayMs: 1 });
    void send(producer, { value: "a" });
    await nextTurn();
    expect(broker.connection.texts()).toEqual([]);
    await broker.clock.advance(1);
    void send(producer, { value: "b" });
    broker.connection.receiptAll();
    await nextTurn();
    expect(broker.connection.texts()).toEqual(["a"]);
  });

  it("sets the first and last sequence id and the count in SEND and the metadata", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxMessages: 3, batchingType: "MixedKeys" });
    for (const value of ["a", "b", "c"]) void send(producer, { value, key: `key-${value}` });
    const [entry] = broker.connection.sends();
    expect(entry).toMatchObject({ sequenceId: 0, highestSequenceId: 2, numMessages: 3 });
    expect(entry?.metadata).toMatchObject({
      producerName: producer.name,
      sequenceId: 0,
      highestSequenceId: 2,
      numMessagesInBatch: 3,
      publishTime: broker.clock.now(),
      partitionKey: "key-a",
    });
    expect(entry?.metadata.uncompressedSize).toBe(entry?.payload.length);
    expect(entry?.messages.map(({ single }) => [single?.sequenceId, single?.partitionKey])).toEqual([
      [0, "key-a"],
      [1, "key-b"],
      [2, "key-c"],
    ]);
  });

  it("gives each message of a batch its own id", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxMessages: 2 });
    const sends = [send(producer, { value: "a" }), send(producer, { value: "b" })];
    broker.connection.receipt(0, 5, 9);
    const ids = await Promise.all(sends);
    expect(ids.map((id) => [id.ledgerId, id.entryId, id.batchIndex, id.batchSize])).toEqual([
      [5n, 9n, 0, 2],
      [5n, 9n, 1, 2],
    ]);
  });

  it("sends a batch of one as a plain message, with its fields as of send()", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    const orderingKey = Buffer.from("o");
    const sent = send(producer, { value: "alone", key: "k", orderingKey, properties: { p: "1" }, eventTime: 5 });
    orderingKey.fill(0);
    await broker.clock.advance(1);
    const [entry] = broker.connection.sends();
    expect(entry?.metadata.numMessagesInBatch).toBeUndefined();
    expect(entry?.numMessages).toBeUndefined();
    expect(entry?.messages).toEqual([{ text: "alone", single: undefined }]);
    expect(entry?.metadata).toMatchObject({ partitionKey: "k", eventTime: 5, properties: [{ key: "p", value: "1" }] });
    expect(Buffer.from(entry?.metadata.orderingKey ?? []).toString()).toBe("o");
    broker.connection.receiptAll();
    expect((await sent).batchIndex).toBe(-1);
  });

  it("starts a new batch before exceeding batchingMaxBytes", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxBytes: 10 });
    for (const value of ["aaaa", "bbbb", "cccc"]) void send(producer, { value });
    await broker.clock.advance(1);
    expect(broker.connection.sends().map((entry) => entry.messages.length)).toEqual([2, 1]);
  });

  it("counts metadata towards the broker's size limit", async () => {
    const broker = new FakeBroker();
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = 50_000;
    };
    const producer = await broker.create();
    const properties = { p: "x".repeat(10_000) };
    const sends = Array.from({ length: 12 }, () => send(producer, { value: null, properties }));
    await broker.clock.advance(1);
    const written = broker.connection.sends();
    expect(written.length).toBeGreaterThan(2);
    expect(written.every((entry) => entry.frame.length < 50_000)).toBe(true);
    broker.connection.receiptAll();
    expect(new Set(await outcomes(sends))).toEqual(new Set(["sent"]));
  });

  it("reserves room for the first message's key in the entry metadata", async () => {
    const broker = new FakeBroker();
    broker.prepare = (connection) => {
      connection.maxMessageSizeBytes = 10_000;
    };
    const producer = await broker.create();
    const sends = ["a", "b"].map((value) =>
      send(producer, { value, key: value.repeat(3500), properties: { p: value.repeat(1000) } }),
    );
    await broker.clock.advance(1);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "sent"]);
  });

  it("leaves no timer behind when batches fill up", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingMaxMessages: 2, sendTimeoutMs: 0 });
    for (let index = 0; index < 10; index++) void send(producer, { value: "x" });
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("sends a delayed message unbatched and in order", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    void send(producer, { value: "a" });
    void send(producer, { value: "b", deliverAfterMs: 3000 });
    void send(producer, { value: "c" });
    await broker.clock.advance(1);
    const sends = broker.connection.sends();
    expect(sends.map((entry) => entry.messages.map(({ text }) => text))).toEqual([["a"], ["b"], ["c"]]);
    expect(sends.map((entry) => entry.metadata.deliverAtTime)).toEqual([undefined, expect.any(Number), undefined]);
  });

  it("does not batch a message with its own replication settings", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    void send(producer, { value: "a" });
    void send(producer, { value: "b", replicationClusters: ["west"] });
    void send(producer, { value: "c", disableReplication: true });
    await broker.clock.advance(1);
    expect(broker.connection.sends().map((entry) => entry.metadata.replicateTo)).toEqual([
      undefined,
      ["west"],
      ["__local__"],
    ]);
  });

  it("never puts a repeated sequence id into a batch with new ones", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    for (const sequenceId of [1, 2, 3, 4, 5, 3, 6, 7, 8]) void send(producer, { value: `${sequenceId}`, sequenceId });
    await broker.clock.advance(1);
    const sends = broker.connection.sends();
    expect(sends.map((entry) => [entry.sequenceId, entry.highestSequenceId])).toEqual([
      [1, 5],
      [3, undefined],
      [6, 8],
    ]);
  });

  it("rejects an oversized message without affecting its neighbours", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create();
    const sends = ["x".repeat(100), "x".repeat(6 * 1024 * 1024), "x".repeat(100)].map((value) =>
      send(producer, { value }),
    );
    await broker.clock.advance(1);
    broker.connection.receiptAll();
    expect(await outcomes(sends)).toEqual(["sent", "MESSAGE_TOO_BIG", "sent"]);
    const more = Array.from({ length: 1000 }, () => send(producer, { value: "x" }));
    broker.connection.receiptAll(2);
    expect(new Set(await outcomes(more))).toEqual(new Set(["sent"]));
    expect(producer.statistics()).toMatchObject({
      pendingQueueSize: 0,
      pendingQueueBytes: 0,
      totalSendFailed: 1,
      totalMsgsSent: 1002,
    });
  });

  it("sends each message separately when batching is off", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    void send(producer, { value: "a" });
    void send(producer, { value: "b" });
    expect(broker.connection.sends().map((entry) => [entry.sequenceId, entry.metadata.numMessagesInBatch])).toEqual([
      [0, undefined],
      [1, undefined],
    ]);
  });
});
