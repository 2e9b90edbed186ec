import type { MessageId } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { ChunksDiscarded } from "../../src/consumer/consumer.ts";
import { nth } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { chunk, single } from "./entries.ts";

const PARTS = ["ab", "cd", "e"];
const OLD = { metadata: { publishTime: 1 } };

function setPositions(broker: FakeConsumerBroker, lastEntry: number, lastAcknowledged = -1): void {
  broker.connection.answers.set("GET_LAST_MESSAGE_ID", () => ({
    lastMessageId: { ledgerId: 1, entryId: lastEntry },
    consumerMarkDeletePosition: { ledgerId: 1, entryId: lastAcknowledged },
  }));
}

describe("chunked messages", () => {
  it("are reassembled when two producers interleave, and hold one permit each", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 2 });
    const { connection } = broker;
    for (const id of [0, 1, 2]) {
      connection.deliver(chunk(2 * id, "u", id, PARTS), chunk(2 * id + 1, "v", id, ["1", "2", "3"]));
    }
    expect(connection.permits).toBe(0);
    const messages = await takeAll(consumer);
    expect(values(messages)).toEqual(["abcde", "123"]);
    expect(connection.permits).toBe(2);
    const { messageId } = nth(messages, 0);
    expect([messageId.entryId, messageId.firstChunkMessageId?.entryId]).toEqual([4n, 0n]);
    await consumer.acknowledge(messages);
    await broker.clock.advance(100);
    expect(connection.acked.sort()).toEqual(["1:0", "1:1", "1:2", "1:3", "1:4", "1:5"]);
    expect(broker.clock.pendingTimers).toBeLessThanOrEqual(1);
  });

  it("are delivered once after a resend, and the first attempt is acknowledged", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "u", 0, PARTS));
    connection.deliver(chunk(2, "u", 1, PARTS), chunk(3, "u", 1, PARTS), chunk(4, "u", 2, PARTS));
    const messages = await takeAll(consumer);
    expect(values(messages)).toEqual(["abcde"]);
    await consumer.acknowledge(messages);
    await broker.clock.advance(100);
    expect(connection.acked.sort()).toEqual(["1:0", "1:1", "1:2", "1:3", "1:4"]);
  });

  it.each(["L0 L1 R0 L2", "R0 L0 R1 L1 L2", "L0 R2 L1 L2", "R0 L1 L2", "L0 L1 R1 R2"])(
    "are reassembled when local and replicated chunks arrive as %s",
    async (order) => {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe();
      for (const [entry, [origin, id]] of order.split(" ").entries()) {
        const metadata = origin === "L" ? {} : { replicatedFrom: "east" };
        broker.connection.deliver(chunk(entry, "u", Number(id), PARTS, { metadata }));
      }
      expect(values(await takeAll(consumer))).toEqual(["abcde"]);
    },
  );

  it("are delivered once after a disconnect between chunks", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "u", 1, PARTS));
    broker.connection.close();
    const connection = await broker.reconnect();
    PARTS.forEach((_, id) => {
      connection.deliver(chunk(id, "u", id, PARTS));
    });
    expect(values(await takeAll(consumer))).toEqual(["abcde"]);
  });

  it("expire when the topic has no further chunk", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ expireTimeOfIncompleteChunkedMessageMs: 1000 });
    const events: ChunksDiscarded[] = [];
    consumer.on("chunksDiscarded", (event) => events.push(event));
    setPositions(broker, 1);
    broker.connection.deliver(chunk(0, "u", 0, PARTS));
    await broker.clock.advance(500);
    broker.connection.deliver(chunk(1, "v", 0, PARTS));
    await broker.clock.advance(1500);
    expect(events.map((event) => [event.reason, event.messageIds.length, event.isAcknowledged])).toEqual([
      ["expired", 1, true],
    ]);
    await broker.clock.advance(1000);
    expect(events).toHaveLength(2);
    await broker.clock.advance(1000);
    expect(broker.connection.acked.sort()).toEqual(["1:0", "1:1"]);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it.each([true, false])("evict the oldest at the count limit (auto-ack: %s)", async (auto) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({
      maxPendingChunkedMessages: 2,
      autoAckOldestChunkedMessageOnQueueFull: auto,
    });
    const events: ChunksDiscarded[] = [];
    consumer.on("chunksDiscarded", (event) => events.push(event));
    for (let entry = 0; entry < 5; entry++) broker.connection.deliver(chunk(entry, `u${entry}`, 0, PARTS));
    await reactions();
    expect(events.map((event) => [event.reason, event.isAcknowledged])).toEqual(Array(3).fill(["evicted", auto]));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(auto ? ["1:0", "1:1", "1:2"] : []);
  });

  it("evict the oldest at the byte limit, and redeliver it on Shared", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 1000,
      maxPendingChunkedMessagesBytes: 5,
    });
    const parts = ["abcd", "efgh"];
    broker.connection.deliver(chunk(0, "u", 0, parts), chunk(1, "v", 0, parts), chunk(2, "v", 1, parts));
    expect(values(await takeAll(consumer))).toEqual(["abcdefgh"]);
    await broker.clock.advance(1200);
    const redelivered = broker.connection.redeliveries.flatMap(({ messageIds = [] }) => messageIds);
    expect(redelivered.map(({ entryId }) => entryId)).toEqual([0]);
    broker.connection.deliver(chunk(0, "u", 0, parts), chunk(3, "u", 1, parts));
    expect(values(await takeAll(consumer))).toEqual(["abcdefgh"]);
  });

  it.each(["Exclusive", "Shared"] as const)(
    "do not expire while the broker holds entries back: %s",
    async (subscriptionType) => {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ subscriptionType });
      setPositions(broker, 2);
      broker.connection.deliver(chunk(0, "u", 0, PARTS));
      await broker.clock.advance(600_000);
      broker.connection.deliver(chunk(1, "u", 1, PARTS), chunk(2, "u", 2, PARTS));
      expect(values(await takeAll(consumer))).toEqual(["abcde"]);
      expect(broker.connection.acked).toEqual([]);
    },
  );

  it("are offered to the key's next consumer before they expire on Key_Shared", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Key_Shared" });
    setPositions(broker, 0);
    for (const round of [0, 1, 2]) {
      expect([broker.connection.redeliveries.length, broker.connection.acked]).toEqual([round, []]);
      broker.connection.deliver(chunk(0, "u", 0, PARTS));
      await broker.clock.advance(600_000);
    }
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("have orphans acknowledged on an ordered subscription", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe();
    broker.connection.deliver(chunk(0, "u", 1, PARTS));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("have orphans acknowledged on Shared only once all earlier entries are", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Shared" });
    setPositions(broker, 9, 3);
    broker.connection.deliver(chunk(4, "u", 1, PARTS, OLD), chunk(7, "v", 1, PARTS, OLD));
    await broker.clock.advance(200);
    expect(broker.connection.acked).toEqual(["1:4"]);
  });

  it.each(["Exclusive", "Shared"] as const)(
    "are redelivered after an eviction, however old: %s",
    async (subscriptionType) => {
      const broker = new FakeConsumerBroker();
      await broker.subscribe({ subscriptionType, maxPendingChunkedMessages: 1 });
      setPositions(broker, 9);
      broker.connection.deliver(chunk(0, "u", 0, PARTS, OLD), chunk(1, "v", 0, PARTS, OLD));
      await broker.clock.advance(5000);
      broker.connection.deliver(chunk(2, "u", 1, PARTS, OLD), chunk(3, "v", 1, PARTS), chunk(4, "v", 2, PARTS));
      await broker.clock.advance(61_000);
      expect(broker.connection.acked).toEqual([]);
      expect(broker.connection.redeliveries).toHaveLength(1);
    },
  );

  it("stay released however many other messages complete", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ maxPendingChunkedMessages: 1 });
    const { connection } = broker;
    connection.deliver(chunk(0, "u", 0, PARTS));
    for (let entry = 1; entry < 20_100; entry += 2) {
      connection.deliver(...[0, 1].map((id) => chunk(entry + id, `v${entry}`, id, ["a", "b"])));
    }
    connection.deliver(chunk(30_000, "u", 1, PARTS));
    await broker.clock.advance(100);
    expect([consumer.queuedMessages, connection.acked]).toEqual([10_050, []]);
  });

  it("wait for a released chunk however many other messages are released and then complete", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({
      subscriptionType: "Shared",
      maxPendingChunkedMessages: 1,
      negativeAckRedeliveryDelayMs: 600_000,
    });
    const { connection } = broker;
    const half = (entry: number, uuid: string, id: number) => chunk(entry, uuid, id, ["a", "b"]);
    setPositions(broker, 1);
    connection.deliver(half(1, "u", 1));
    for (let entry = 2; entry < 40_100; entry += 4) {
      // The second message evicts the first, which is then redelivered.
      const [v, w] = [`v${entry}`, `w${entry}`];
      connection.deliver(half(entry, v, 0), half(entry + 1, w, 0), half(entry + 2, w, 1));
      connection.deliver(half(entry, v, 0), half(entry + 3, v, 1));
    }
    connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 2 }));
    connection.deliver(half(0, "u", 0), single(50_000, "a"));
    await broker.clock.advance(180_000);
    expect(connection.acked).toEqual([]);
  });

  it("forget the oldest of more than 10,000 released messages", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ maxPendingChunkedMessages: 1 });
    for (let entry = 0; entry < 10_010; entry++) broker.connection.deliver(chunk(entry, `u${entry}`, 0, PARTS));
    broker.connection.deliver(chunk(20_000, "u0", 1, PARTS), chunk(20_001, "u20", 1, PARTS));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:20000"]);
  });

  it("keep chunks that were in flight when a redelivery was requested", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(chunk(0, "u", 0, PARTS, OLD));
    consumer.redeliverUnacknowledgedMessages();
    broker.connection.deliver(chunk(1, "u", 1, PARTS, OLD));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("keep a chunk that the broker delivers twice", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe();
    broker.connection.deliver(...[0, 1, 2, 1].map((id) => chunk(id, "u", id, PARTS)));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("do not rewind an ordered subscription before the evicting message is complete", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ maxPendingChunkedMessages: 1, negativeAckRedeliveryDelayMs: 100 });
    broker.connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "v", 0, PARTS));
    await broker.clock.advance(5000);
    expect(broker.connection.redeliveries).toEqual([]);
  });

  it("rewind an ordered subscription if the rest of the evicting message never arrives", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ maxPendingChunkedMessages: 1 });
    setPositions(broker, 2);
    broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 2 }));
    // The application has acknowledged "v" during its redelivery, so the broker leaves out its other chunks.
    broker.connection.deliver(chunk(0, "u", 0, ["a", "b"]), chunk(1, "v", 0, PARTS), chunk(2, "u", 1, ["a", "b"]));
    await broker.clock.advance(600_000);
    expect([broker.connection.redeliveries.length, broker.connection.acked]).toEqual([1, []]);
  });

  it("rewind an ordered subscription if the evicting message turns out to be unreadable", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ maxPendingChunkedMessages: 1, negativeAckRedeliveryDelayMs: 100 });
    const metadata = { encryptionKeys: [{ key: "k", value: new Uint8Array(1) }] };
    broker.connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "v", 0, PARTS), chunk(2, "v", 1, PARTS, { metadata }));
    await broker.clock.advance(1000);
    expect([broker.connection.redeliveries.length, broker.connection.acked]).toEqual([1, []]);
  });

  it("keep their progress when a shared subscription delivers a chunk too early", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Key_Shared" });
    broker.connection.deliver(...[0, 2, 1].map((id) => chunk(id, "u", id, PARTS)));
    await broker.clock.advance(400);
    expect(broker.connection.redeliveries).toMatchObject([{ messageIds: [{ entryId: 2 }] }]);
    broker.connection.deliver(chunk(2, "u", 2, PARTS));
    expect(values(await takeAll(consumer))).toEqual(["abcde"]);
  });

  it("survive a resend whose chunks arrive out of order", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Key_Shared" });
    const stored = [0, 1, 0, 1, 2].map((id, entry) => chunk(entry, "u", id, PARTS));
    broker.connection.deliver(...[0, 1, 3, 2, 4].map((entry) => nth(stored, entry)));
    expect(values(await takeAll(consumer))).toEqual(["abcde"]);
  });

  it("do not evict a message that is redelivered after an eviction", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", maxPendingChunkedMessages: 1 });
    const firstChunks = [chunk(0, "u", 0, PARTS), chunk(1, "v", 0, PARTS)];
    broker.connection.deliver(...firstChunks, ...firstChunks, chunk(2, "u", 1, PARTS), chunk(4, "u", 2, PARTS));
    expect(values(await takeAll(consumer))).toEqual(["abcde"]);
  });

  it("expire on a busy topic once the consumer has passed everything that a transaction could hide", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe();
    setPositions(broker, 0);
    broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 3 }));
    for (const entry of [chunk(0, "u", 0, PARTS), single(1, "a"), single(2, "b")]) {
      expect(broker.connection.acked).toEqual([]);
      broker.connection.deliver(entry);
      await broker.clock.advance(600_000);
    }
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it.each([-1, 7])("do not expire while the broker reports the outdated last entry %i", async (lastEntry) => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe();
    const { connection, clock } = broker;
    setPositions(broker, lastEntry);
    connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 4 }));
    connection.deliver(chunk(5, "u", 0, PARTS), chunk(6, "u", 1, PARTS), single(20, "a"));
    await clock.advance(600_000);
    expect(connection.acked).toEqual([]);
    setPositions(broker, 20);
    await clock.advance(600_000);
    connection.deliver(single(21, "b"), single(22, "c"));
    await clock.advance(600_000);
    expect(connection.acked).toEqual(["1:5", "1:6"]);
  });

  it.each([
    ["a later entry", 7, 1],
    ["an outdated entry", -1, 1],
    ["the last chunk received", 6, 0],
  ])("restart a stalled Shared subscription unless they end the topic: %s", async (_, lastEntry, redeliveries) => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Shared" });
    const { connection, clock } = broker;
    setPositions(broker, lastEntry);
    connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 3 }));
    connection.deliver(chunk(5, "u", 0, PARTS), chunk(6, "u", 1, PARTS));
    await clock.advance(10_000);
    expect([connection.redeliveries.length, connection.acked]).toEqual([redeliveries, []]);
  });

  it("are released whenever Key_Shared withholds their remaining chunks", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Key_Shared" });
    setPositions(broker, 2);
    for (let round = 1; round <= 4; round++) {
      broker.connection.deliver(chunk(0, "u", 0, PARTS));
      await broker.clock.advance(600_000);
      expect([broker.connection.redeliveries.length, broker.connection.acked]).toEqual([round, []]);
    }
  });

  it("expire when they are the whole backlog, although later entries went to other consumers", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Shared" });
    setPositions(broker, 9);
    broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 1 }));
    broker.connection.deliver(chunk(0, "u", 0, PARTS));
    await broker.clock.advance(600_000);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("expire when only a first and a last chunk are left of a resend", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Shared" });
    setPositions(broker, 9);
    broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 2 }));
    const { connection, clock } = broker;
    connection.deliver(...[2, 0, 2].map((id) => chunk(id, "u", id, PARTS)));
    for (let round = 0; round < 60; round++) {
      await clock.advance(10_000);
      const requested = connection.redeliveries.splice(0).flatMap(({ messageIds = [] }) => messageIds);
      const ids = [0, 2].filter((id) => requested.some(({ entryId }) => entryId === id));
      for (const id of ids) connection.deliver(chunk(id, "u", id, PARTS));
    }
    expect(broker.connection.acked).toEqual(["1:0", "1:2"]);
  });

  it.each([
    ["expire when the rest of the backlog is evicted chunks", -1, ["1:1"]],
    ["do not count evicted chunks that have left the backlog", 0, []],
  ])("%s", async (_, lastAcknowledged, expected) => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ maxPendingChunkedMessages: 1 });
    setPositions(broker, 9, lastAcknowledged);
    broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 2 }));
    broker.connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "v", 0, PARTS));
    await broker.clock.advance(600_000);
    expect(broker.connection.acked).toEqual(expected);
  });

  it("keep a later attempt when an earlier one is redelivered", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType: "Shared" });
    broker.connection.deliver(chunk(5, "u", 0, PARTS), chunk(0, "u", 0, PARTS));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("keep all chunks when one cannot be decrypted", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe();
    setPositions(broker, 2);
    const metadata = { encryptionKeys: [{ key: "k", value: new Uint8Array(1) }] };
    broker.connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "u", 1, PARTS, { metadata }), chunk(2, "u", 2, PARTS));
    await broker.clock.advance(600_000);
    expect(broker.connection.acked).toEqual([]);
  });

  it.each(["Exclusive", "Shared"] as const)("have a repeated last chunk acknowledged: %s", async (subscriptionType) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType });
    broker.connection.deliver(...[0, 1, 2, 2].map((id, entry) => chunk(entry, "u", id, PARTS)));
    await broker.clock.advance(100);
    expect(values(await takeAll(consumer))).toEqual(["abcde"]);
    expect(broker.connection.acked).toEqual(["1:3"]);
  });

  it("stay on the subscription if their metadata is inconsistent", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 2 });
    const { connection } = broker;
    connection.deliver(chunk(0, "u", 0, PARTS), chunk(1, "u", 1, ["ab", "cdefghij", "k"]), single(2, "next"));
    expect(values(await takeAll(consumer))).toEqual(["next"]);
    await broker.clock.advance(100);
    expect(connection.acked).toEqual([]);
  });

  it("stay if decompression fails, until the reported id is acknowledged", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 2 });
    const reported: MessageId[] = [];
    consumer.on("unreadableMessage", ({ messageId }) => reported.push(messageId));
    const metadata = { metadata: { compression: 4, uncompressedSize: 100 } };
    PARTS.forEach((_, id) => {
      broker.connection.deliver(chunk(id, "u", id, PARTS, { metadata: { ...metadataOf(id), ...metadata.metadata } }));
    });
    await broker.clock.advance(100);
    expect(consumer.queuedMessages).toBe(0);
    expect(broker.connection.acked).toEqual([]);
    await consumer.acknowledge(reported);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0", "1:1", "1:2"]);
    expect(broker.connection.permits).toBe(2);
  });
});

function metadataOf(chunkId: number): object {
  return { uuid: "u", chunkId, numChunksFromMsg: PARTS.length, totalChunkMsgSize: PARTS.join("").length };
}

describe.each(["Shared", "Key_Shared"] as const)("a partly redelivered message on %s", (subscriptionType) => {
  const part = (id: number) => chunk(id, "u", id, PARTS);

  /** Delivers other messages for many expiry periods, and returns the requested chunks. */
  async function runBusyTopic(broker: FakeConsumerBroker): Promise<void> {
    const { connection, clock } = broker;
    setPositions(broker, 2);
    connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 3 }));
    for (let entry = 3; entry < 15; entry++) {
      const answered = connection.redeliveries.length;
      connection.deliver(single(entry, "a"));
      await clock.advance(60_000);
      const requested = connection.redeliveries.slice(answered).flatMap(({ messageIds = [] }) => messageIds);
      for (const { entryId } of requested) connection.deliver(part(Number(entryId)));
    }
  }

  it("keeps its ack timeout when its last chunk is repeated", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType, ackTimeoutMs: 120_000 });
    broker.connection.deliver(...[0, 1, 2, 2].map(part));
    await consumer.receive();
    await broker.clock.advance(180_000);
    const requested = broker.connection.redeliveries.map(({ messageIds }) => messageIds?.map((id) => id.entryId));
    expect(requested).toEqual([[2], [0, 1, 2]]);
  });

  it("keeps a repeated first chunk from expiring", async () => {
    const broker = new FakeConsumerBroker();
    await broker.subscribe({ subscriptionType });
    broker.connection.deliver(...[0, 1, 2, 0].map(part));
    await runBusyTopic(broker);
    expect(broker.connection.acked).toEqual([]);
  });

  it("keeps the chunks before an unreadable one until that is acknowledged", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType });
    const unreadable: MessageId[] = [];
    consumer.on("unreadableMessage", ({ messageId }) => unreadable.push(messageId));
    const metadata = { encryptionKeys: [{ key: "k", value: new Uint8Array(1) }] };
    broker.connection.deliver(part(0), chunk(1, "u", 1, PARTS, { metadata }), part(2));
    await runBusyTopic(broker);
    expect(broker.connection.acked).toEqual([]);
    await consumer.acknowledge(unreadable);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0", "1:1"]);
  });
});

describe("a missing first chunk after a rewind", () => {
  it.each([
    ["is requested again, since the broker may have skipped it", 1, [0, 1, 2], ["abcde"], []],
    ["is found by resubscribing if the broker skips it twice", 2, [0, 1, 2], ["abcde"], []],
    ["orphans the others if it is still missing after resubscribing", 2, [1, 2], [], ["1:1", "1:2"]],
  ])("%s", async (_, skips, redelivered, received, acked) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const first = broker.connection;
    consumer.redeliverUnacknowledgedMessages();
    for (let skip = 0; skip < skips; skip++) {
      broker.connection.deliver(chunk(1, "u", 1, PARTS), chunk(2, "u", 2, PARTS));
      await broker.clock.advance(1000);
    }
    expect(first.acked).toEqual([]);
    expect(first.redeliveries).toHaveLength(2);
    expect(first.log.includes("CLOSE_CONSUMER")).toBe(skips === 2);
    expect(broker.connections).toHaveLength(skips);
    broker.connection.deliver(...redelivered.map((id) => chunk(id, "u", id, PARTS)));
    await broker.clock.advance(1000);
    expect(values(await takeAll(consumer))).toEqual(received);
    expect(broker.connection.acked).toEqual(acked);
  });

  it("is requested again if the rewind interrupted its message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(chunk(0, "u", 0, PARTS));
    consumer.redeliverUnacknowledgedMessages();
    broker.connection.deliver(chunk(1, "u", 1, PARTS), chunk(2, "u", 2, PARTS));
    await broker.clock.advance(1000);
    expect(broker.connection.redeliveries).toHaveLength(2);
    expect(broker.connection.acked).toEqual([]);
  });
});
