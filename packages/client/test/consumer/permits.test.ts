import { describe, expect, it } from "vitest";
import { Permits } from "../../src/consumer/receiving/permits.ts";
import { PrefetchBudget } from "../../src/consumer/receiving/prefetch-budget.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, chunk, damaged, type Entry, single, texts } from "./entries.ts";

const roundTripMs = () => 0;

function flowControl(receiverQueueSize: number): Permits {
  return new Permits(
    {
      receiverQueueSize,
      receiverQueueSizeBytes: 1024,
      autoScaledReceiverQueueSizeEnabled: false,
    },
    { monotonicNow: () => 0 },
  );
}

describe("Permits", () => {
  it("gives its part of a shared limit back when it detaches, even if it resumes later", () => {
    const prefetchBudget = new PrefetchBudget(2 ** 26, () => 2);
    const limits = {
      receiverQueueSize: 1000,
      receiverQueueSizeBytes: 2 ** 26,
      autoScaledReceiverQueueSizeEnabled: false,
      prefetchBudget,
    };
    const permits = new Permits(limits, { monotonicNow: () => 0 }, () => 100);
    permits.restart();
    permits.onEntry(100, 1, false);
    permits.resize();
    expect(prefetchBudget.totals).toMatchObject({ queuedBytes: 100, reservations: 1 });
    permits.onDetached();
    permits.resume();
    expect(prefetchBudget.totals).toMatchObject({ queuedBytes: 0, reservedBytes: 0, reservations: 0 });
  });

  it("limits the permits of topics that come one by one", () => {
    const [limitBytes, messageBytes] = [2 ** 26, 10_000];
    let [topics, held] = [0, 0];
    const limits = {
      receiverQueueSize: 1000,
      receiverQueueSizeBytes: limitBytes,
      autoScaledReceiverQueueSizeEnabled: false,
      prefetchBudget: new PrefetchBudget(limitBytes, () => topics),
    };
    while (++topics <= 200) {
      const permits = new Permits(limits, { monotonicNow: () => 0 });
      permits.onAttached(5 * 2 ** 20);
      held += permits.restart();
      permits.onEntry(10_000 * messageBytes, 10_000, false);
      held += permits.resize();
    }
    expect(held * messageBytes).toBeLessThan(3 * limitBytes);
  });

  it.each([
    { grows: true, perSecond: 50_000, size: 8000 },
    { grows: true, perSecond: 2500, size: 1000 },
    { grows: true, perSecond: 1000, size: 64 },
    { grows: false, perSecond: 50_000, size: 1000 },
  ])("scales a worker's queue to $size at $perSecond messages a second", ({ grows, perSecond, size }) => {
    let nowMs = 0;
    const limits = {
      receiverQueueSize: 1000,
      receiverQueueSizeBytes: 2 ** 26,
      autoScaledReceiverQueueSizeEnabled: true,
    };
    const none = () => 0;
    const permits = new Permits(limits, { monotonicNow: () => nowMs }, none, { slots: 1, grows, roundTripMs });
    permits.restart();
    let largest = 0;
    for (let entry = 0; entry < 500; entry++) {
      nowMs += 100_000 / perSecond;
      permits.onEntry(10_000, 100, true);
      permits.release(100);
      permits.onWaiting(1);
      largest = Math.max(largest, permits.targetSize);
    }
    expect(largest).toBe(size);
  });

  it.each([
    { queues: "partitions", receiverQueueSizeBytes: 2 ** 24, sizes: [4096, 4096, 4096, 4096] },
    { queues: "topics", receiverQueueSizeBytes: 2 ** 26, sizes: [8000, 8000, 1365, 1024] },
  ])("shares the growth of a worker's queue among its $queues", ({ receiverQueueSizeBytes, sizes }) => {
    const limits = {
      receiverQueueSize: 1000,
      receiverQueueSizeBytes,
      autoScaledReceiverQueueSizeEnabled: true,
      prefetchBudget: new PrefetchBudget(2 ** 26, () => 4),
    };
    const none = () => 0;
    const grow = (): number => {
      const permits = new Permits(limits, { monotonicNow: none }, none, { slots: 1, grows: true, roundTripMs });
      permits.restart();
      for (let entry = 0; entry < 500; entry++) {
        permits.onEntry(1000, 100, true);
        permits.release(100);
        permits.onWaiting(1);
      }
      return permits.targetSize;
    };
    expect(sizes.map(grow)).toEqual(sizes);
  });

  it.each([
    [1, 1],
    [2, 1],
    [3, 1],
    [10, 5],
    [1000, 500],
  ])("with a queue of %i requests a FLOW after %i", (queueSize, threshold) => {
    const permits = flowControl(queueSize);
    expect(permits.restart()).toBe(queueSize);
    for (let count = 1; count < threshold; count++) expect(permits.release(1)).toBe(0);
    expect(permits.release(1)).toBe(threshold);
    expect(permits.release(0)).toBe(0);
  });

  it("grants all released permits together", () => {
    const permits = flowControl(10);
    expect(permits.release(4)).toBe(0);
    expect(permits.release(7)).toBe(11);
    expect(permits.returned).toBe(0);
  });

  it("discards released permits on a new SUBSCRIBE", () => {
    const permits = flowControl(10);
    permits.release(4);
    permits.restart();
    expect(permits.release(4)).toBe(0);
  });
});

describe("FLOW", () => {
  it("grants the whole queue after SUBSCRIBE, then half a queue at a time", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 10 });
    const { connection } = broker;
    expect(connection.log).toEqual(["SUBSCRIBE", "FLOW"]);
    connection.deliver(batch(0, texts("a", 10)));
    expect(connection.flows).toEqual([10]);
    for (let count = 0; count < 4; count++) await consumer.receive();
    expect(connection.flows).toEqual([10]);
    await consumer.receive();
    expect(connection.flows).toEqual([10, 5]);
  });

  it("drops nothing when batches exceed the permits", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 10 });
    const { connection } = broker;
    let received = 0;
    for (let entry = 0; entry < 20; entry++) {
      while (connection.permits <= 0) {
        await consumer.receive();
        received += 1;
      }
      connection.deliver(batch(entry, texts("m", 500)));
    }
    received += (await takeAll(consumer)).length;
    expect(received).toBe(10_000);
    expect(connection.permits).toBeGreaterThan(0);
  });

  // A dropped entry that kept its permits would eventually stall the consumer.
  const dropped: readonly (readonly [string, (entry: number) => Entry])[] = [
    ["a corrupt message", (entry) => damaged(single(entry, "x"))],
    ["a corrupt batch", (entry) => damaged(batch(entry, texts("x", 3)))],
    ["a marker", (entry) => single(entry, "x", { metadata: { markerType: 21 } })],
    [
      "an encrypted message",
      (entry) => single(entry, "x", { metadata: { encryptionKeys: [{ key: "k", value: Buffer.from("v") }] } }),
    ],
    ["an unknown codec", (entry) => batch(entry, ["x", "y"], { metadata: { compression: 9 } })],
    ["a malformed batch", (entry) => single(entry, "x", { metadata: { numMessagesInBatch: 4 }, charged: 4 })],
    [
      "a batch that claims far more than it holds",
      (entry) => single(entry, "x", { metadata: { numMessagesInBatch: 1000 }, charged: 1000 }),
    ],
    ["a compacted-out batch", (entry) => batch(entry, ["x"], { singles: [{ compactedOut: true }] })],
    ["an orphaned chunk", (entry) => chunk(entry, `u${entry}`, 1, ["x", "y"])],
    ["a message from an old epoch", (entry) => batch(entry + 50, ["x", "y"], { consumerEpoch: 0 })],
  ];
  it.each(dropped)("returns the permits of %s", async (_, entryOf) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 4 });
    const { connection } = broker;
    consumer.redeliverUnacknowledgedMessages();
    for (let entry = 0; entry < 50; entry++) connection.deliver(entryOf(entry));
    let received = 0;
    for (let entry = 50; entry < 150; entry++) {
      expect(connection.permits).toBeGreaterThan(0);
      connection.deliver(single(entry, "normal", { consumerEpoch: 1 }));
      received += (await takeAll(consumer)).length;
    }
    expect(received).toBe(100);
    expect(connection.permits).toBeLessThanOrEqual(4 + 2);
  });

  it("returns no permits for indexes excluded by the broker's ack_set", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 10, subscriptionType: "Shared" });
    const { connection } = broker;
    // 1022: index 0 of 10 is acknowledged.
    connection.deliver(batch(0, texts("a", 10), { ackSet: [1022], charged: 9 }));
    const messages = await takeAll(consumer);
    expect(messages.map((message) => message.value)).toEqual(texts("a", 10).slice(1));
    expect(connection.permits).toBe(10 - 9 + 5);
    await takeAll(consumer);
    connection.deliver(single(1, "b"));
    await consumer.receive();
    expect(connection.flows).toEqual([10, 5, 5]);
  });

  it("drops queued messages and grants the whole queue after a reconnect", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 10 });
    broker.connection.deliver(batch(0, texts("a", 10)));
    for (let count = 0; count < 4; count++) await consumer.receive();
    broker.connection.close();
    expect(consumer.queuedMessages).toBe(0);
    const connection = await broker.reconnect();
    expect(connection.flows).toEqual([10]);
    let received = 0;
    for (let entry = 0; entry < 1000; entry++) {
      expect(connection.permits).toBeGreaterThan(0);
      connection.deliver(single(entry, "b"));
      received += (await takeAll(consumer)).length;
    }
    expect(received).toBe(1000);
  });
});
