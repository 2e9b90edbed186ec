import { describe, expect, it } from "vitest";
import { nth } from "../test-kit.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { batch, chunk, single, texts } from "./entries.ts";

describe("negative acknowledgement", () => {
  it("requests redelivery in one command, only after the delay", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", negativeAckRedeliveryDelayMs: 1000 });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    consumer.negativeAcknowledge(await takeAll(consumer));
    await broker.clock.advance(999);
    expect(broker.connection.redeliveries).toEqual([]);
    await broker.clock.advance(1 + 256);
    expect(broker.connection.redeliveries).toHaveLength(1);
    expect(broker.connection.redeliveries[0]?.messageIds?.map((id) => id.entryId)).toEqual([0, 1]);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("honours the configured precision and is never late by more than an eighth", async () => {
    const late = async (delayMs: number, bits: number): Promise<number> => {
      const broker = new FakeConsumerBroker();
      const options = { negativeAckRedeliveryDelayMs: delayMs, negativeAckPrecisionBitCnt: bits };
      const consumer = await broker.subscribe({ subscriptionType: "Shared", ...options });
      broker.connection.deliver(single(0, "a"));
      await broker.clock.advance(1);
      consumer.negativeAcknowledge(await takeAll(consumer));
      await broker.clock.advance(delayMs - 1);
      let lateMs = 0;
      for (; broker.connection.redeliveries.length === 0; lateMs++) await broker.clock.advance(1);
      return lateMs;
    };
    expect(await late(10_000, 0)).toBe(1);
    expect(await late(10_000, 8)).toBeLessThanOrEqual(256);
    expect(await late(10_000, 30)).toBeLessThanOrEqual(1250);
    expect(await late(10_000, 30)).toBeGreaterThan(256);
  });

  it("accepts a per-call delay and rejects an invalid one", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", negativeAckRedeliveryDelayMs: 1000 });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    const [a, b] = await takeAll(consumer);
    if (a === undefined || b === undefined) throw new Error("nothing received");
    consumer.negativeAcknowledge(a, { delayMs: 5000 });
    consumer.negativeAcknowledge(b, { delayMs: 200 });
    const named = (): unknown[] =>
      broker.connection.redeliveries.flatMap(({ messageIds = [] }) => messageIds.map(({ entryId }) => entryId));
    await broker.clock.advance(500);
    expect(named()).toEqual([1]);
    await broker.clock.advance(4400);
    expect(named()).toEqual([1]);
    await broker.clock.advance(500);
    expect(named()).toEqual([1, 0]);
    consumer.negativeAcknowledge(a, { delayMs: -1 });
    await broker.clock.advance(500);
    expect(named()).toEqual([1, 0, 0]);
    expect(() => consumer.negativeAcknowledge(a, { delayMs: Number.NaN })).toThrow("delayMs must be an integer");
  });

  it("uses one timer for all messages, and none when idle", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    for (let entry = 0; entry < 500; entry++) broker.connection.deliver(single(entry, "a"));
    expect(broker.clock.pendingTimers).toBe(0);
    for (const message of await takeAll(consumer)) {
      consumer.negativeAcknowledge(message);
      await broker.clock.advance(1);
    }
    await broker.clock.advance(1000);
    expect(broker.clock.pendingTimers).toBe(1);
    await broker.clock.advance(60_000);
    expect(broker.connection.redeliveries.flatMap((command) => command.messageIds ?? [])).toHaveLength(500);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("splits more than 1000 entries across several commands", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", receiverQueueSize: 3000 });
    for (let entry = 0; entry < 2500; entry++) broker.connection.deliver(single(entry, "a"));
    consumer.negativeAcknowledge(await takeAll(consumer));
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries.map((command) => command.messageIds?.length)).toEqual([1000, 1000, 500]);
  });

  it("is cancelled by an acknowledgement", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    const messages = await takeAll(consumer);
    consumer.negativeAcknowledge(messages);
    await consumer.acknowledge(nth(messages, 0));
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries.flatMap((command) => command.messageIds ?? [])).toEqual([
      expect.objectContaining({ entryId: 1 }),
    ]);
  });

  it("is cancelled for a batch once all of its messages are acknowledged", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    broker.connection.deliver(batch(0, ["a", "b"]), batch(1, ["c", "d"]));
    const messages = await takeAll(consumer);
    consumer.negativeAcknowledge(messages);
    await consumer.acknowledge(messages.slice(0, 3));
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries).toMatchObject([{ messageIds: [{ entryId: 1 }] }]);
  });

  it("is cancelled by a cumulative acknowledgement only if that covers it", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"), batch(1, ["b", "c"]), single(2, "d"));
    const messages = await takeAll(consumer);
    consumer.negativeAcknowledge(messages.slice(0, 2));
    await consumer.acknowledgeCumulative(nth(messages, 2));
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries).toEqual([]);
    consumer.negativeAcknowledge(nth(messages, 3));
    await consumer.acknowledgeCumulative(nth(messages, 2));
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries).toHaveLength(1);
  });

  it("redelivers only the given message of a batch, even without batch index acknowledgement", async () => {
    for (const batchIndexAckEnabled of [true, false]) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({
        subscriptionType: "Shared",
        batchIndexAckEnabled,
        receiverQueueSize: 10,
      });
      const { connection } = broker;
      connection.deliver(batch(0, texts("a", 10)));
      const messages = await takeAll(consumer);
      await consumer.acknowledge(messages.filter((_, index) => index !== 7));
      consumer.negativeAcknowledge(nth(messages, 7));
      await broker.clock.advance(61_000);
      connection.deliver(batch(0, texts("a", 10), { redeliveryCount: 1 }));
      const again = await takeAll(consumer);
      expect(values(again)).toEqual(["a7"]);
      expect(again[0]?.redeliveryCount).toBe(1);
      // The tenth permit is below the FLOW threshold.
      expect(connection.permits).toBe(9);
      await consumer.acknowledge(again);
      await broker.clock.advance(100);
      expect(connection.acked.at(-1)).toBe("1:0");
    }
  });

  it("flushes acknowledgements first and drops the entry's queued messages", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({
      subscriptionType: "Shared",
      receiverQueueSize: 10,
      negativeAckRedeliveryDelayMs: 100,
      acknowledgmentGroupTimeMs: 10_000,
    });
    const { connection } = broker;
    connection.deliver(batch(0, texts("a", 4)), single(1, "b"));
    await consumer.acknowledge(await consumer.receive());
    consumer.negativeAcknowledge(await consumer.receive());
    await broker.clock.advance(200);
    expect(connection.log).toEqual(["SUBSCRIBE", "FLOW", "ACK", "REDELIVER_UNACKNOWLEDGED_MESSAGES"]);
    expect(values(await takeAll(consumer))).toEqual(["b"]);
    expect(connection.permits).toBe(5 + 5);
  });

  it("redelivers every chunk of a chunked message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    const parts = ["ab", "c"];
    broker.connection.deliver(chunk(0, "u", 0, parts), chunk(1, "u", 1, parts));
    consumer.negativeAcknowledge(await consumer.receive());
    await broker.clock.advance(61_000);
    expect(broker.connection.redeliveries[0]?.messageIds?.map((id) => id.entryId)).toEqual([0, 1]);
  });

  it("redelivers everything in a new epoch on Exclusive and Failover", async () => {
    for (const subscriptionType of ["Exclusive", "Failover"] as const) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ subscriptionType });
      broker.connection.deliver(single(0, "a", { consumerEpoch: 0 }), single(1, "b", { consumerEpoch: 0 }));
      consumer.negativeAcknowledge(await consumer.receive());
      await broker.clock.advance(61_000);
      expect(broker.connection.redeliveries).toMatchObject([{ consumerEpoch: 1 }]);
      expect(broker.connection.redeliveries[0]?.messageIds ?? []).toEqual([]);
      expect(consumer.queuedMessages).toBe(0);
    }
  });

  it("is cancelled by a disconnect", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    broker.connection.deliver(single(0, "a"));
    consumer.negativeAcknowledge(await consumer.receive());
    broker.connection.close();
    const connection = await broker.reconnect();
    await broker.clock.advance(120_000);
    expect(connection.redeliveries).toEqual([]);
  });
});

describe("redeliverUnacknowledgedMessages", () => {
  it("drops messages from the old epoch and releases their permits", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 4 });
    const { connection } = broker;
    expect(connection.subscribes[0]?.consumerEpoch).toBe(0);
    connection.deliver(single(0, "a", { consumerEpoch: 0 }), single(1, "b", { consumerEpoch: 0 }));
    await consumer.receive();
    consumer.redeliverUnacknowledgedMessages();
    expect(connection.redeliveries).toMatchObject([{ consumerEpoch: 1 }]);
    connection.deliver(single(2, "c", { consumerEpoch: 0 }));
    connection.deliver(single(0, "a", { consumerEpoch: 1 }), single(1, "b", { consumerEpoch: 1 }));
    expect(values(await takeAll(consumer))).toEqual(["a", "b"]);
    expect(connection.permits).toBeGreaterThanOrEqual(3);
    connection.close();
    expect((await broker.reconnect()).subscribes[0]?.consumerEpoch).toBe(1);
  });

  it("does not use epochs on Shared", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    const { connection } = broker;
    expect(connection.subscribes[0]?.consumerEpoch).toBeUndefined();
    consumer.redeliverUnacknowledgedMessages();
    expect(connection.redeliveries[0]?.consumerEpoch).toBeUndefined();
    connection.deliver(single(0, "a"));
    expect(consumer.queuedMessages).toBe(1);
  });

  it("accepts messages from a broker without epoch support", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    consumer.redeliverUnacknowledgedMessages();
    broker.connection.deliver(single(0, "a"));
    expect(consumer.queuedMessages).toBe(1);
  });
});
