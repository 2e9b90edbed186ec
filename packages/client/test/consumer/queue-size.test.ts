import { describe, expect, it } from "vitest";
import { Permits } from "../../src/consumer/receiving/permits.ts";
import { PrefetchBudget, PrefetchShare } from "../../src/consumer/receiving/prefetch-budget.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, single, texts } from "./entries.ts";

const MIB = 1024 * 1024;

describe("receiverQueueSizeBytes", () => {
  it("assumes the broker's maximum message size at first, then uses observed sizes", () => {
    const size = new Permits(
      {
        receiverQueueSize: 1000,
        receiverQueueSizeBytes: 10 * MIB,
        autoScaledReceiverQueueSizeEnabled: false,
      },
      { monotonicNow: () => 0 },
    );
    size.onAttached(5 * MIB);
    expect(size.targetSize).toBe(2);
    size.onEntry(100 * 1000, 1000, false);
    expect(size.targetSize).toBe(1000);
    size.onEntry(MIB, 1, false);
    expect(size.targetSize).toBe(10);
    // The estimate falls gradually.
    size.onEntry(0, 1, false);
    expect(size.targetSize).toBe(11);
    for (let entry = 0; entry < 100; entry++) size.onEntry(0, 1, false);
    expect(size.targetSize).toBe(1000);
    size.onEntry(100 * MIB, 1, false);
    expect(size.targetSize).toBe(1);
    size.onAttached(5 * MIB);
    expect(size.targetSize).toBe(1);
  });

  it("ramps up permits so that large messages cannot flood a new consumer", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 100, receiverQueueSizeBytes: 1000 });
    const { connection } = broker;
    expect(connection.flows).toEqual([1]);
    const large = "x".repeat(200);
    connection.deliver(single(0, large));
    expect(connection.permits).toBe(4);
    for (let entry = 1; entry < 5; entry++) connection.deliver(single(entry, large));
    expect(connection.permits).toBe(0);
    await takeAll(consumer);
    // The fifth permit is below the FLOW threshold.
    expect(connection.permits).toBe(4);
    // Larger messages use up the permits already granted, and then the queue shrinks.
    for (let entry = 5; entry < 9; entry++) connection.deliver(single(entry, "x".repeat(500)));
    await takeAll(consumer);
    expect(connection.permits).toBe(2);
  });

  it("grants no permits while the queued messages exceed it, even if the latest are small", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 200, receiverQueueSizeBytes: 1000 });
    const { connection } = broker;
    for (let entry = 0; entry < 200; entry++) connection.deliver(single(entry, "x".repeat(entry === 110 ? 2000 : 1)));
    for (let count = 0; count < 110; count++) await consumer.receive();
    expect(connection.permits).toBe(0);
    await consumer.receive();
    expect(connection.permits).toBe(111);
  });

  it("gives a queue what the others leave, and at least a quarter of an equal share", () => {
    const budget = new PrefetchBudget(800, () => 2);
    const [idle, busy] = [new PrefetchShare(budget), new PrefetchShare(budget)];
    busy.setReserved(10);
    const available = [50, 800, 0].map((bytes) => {
      idle.setReserved(bytes);
      return busy.onDemandBytes;
    });
    expect(available).toEqual([750, 100, 800]);
  });

  it("gives a busy queue the room of another's permits, but not that of its messages", () => {
    const budget = new PrefetchBudget(800, () => 2);
    const [other, busy] = [new PrefetchShare(budget), new PrefetchShare(budget)];
    other.setReserved(800);
    busy.setReserved(10);
    busy.onEntry(1_000_000, 1);
    const available = [0, 500, 800].map((bytes) => {
      other.setQueued(bytes);
      return [busy.fixedBytes, busy.onDemandBytes];
    });
    expect(available).toEqual([
      [400, 400],
      [300, 300],
      [100, 100],
    ]);
  });
});

describe("auto-scaled receiver queue", () => {
  it("shrinks when traffic slows down, and grows again", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 256, autoScaledReceiverQueueSizeEnabled: true });
    const { connection } = broker;
    let entry = 0;
    const permitsAfter = async (gapMs: number): Promise<number> => {
      for (let count = 0; count < 600; count++) {
        const waiting = consumer.receive();
        if (gapMs > 0) await broker.clock.advance(gapMs);
        expect(connection.permits).toBeGreaterThan(0);
        connection.deliver(single(entry++, "a"));
        await waiting;
      }
      return connection.permits;
    };
    expect(await permitsAfter(0)).toBeGreaterThan(128);
    expect(await permitsAfter(50)).toBeLessThanOrEqual(32);
    expect(await permitsAfter(0)).toBeGreaterThan(128);
  });

  it("doubles when the application waits after the broker has used all permits", () => {
    let nowMs = 0;
    const size = new Permits(
      {
        receiverQueueSize: 6,
        receiverQueueSizeBytes: 10 * MIB,
        autoScaledReceiverQueueSizeEnabled: true,
      },
      { monotonicNow: () => (nowMs += 1000) },
    );
    const sizes = [size.targetSize];
    for (const isLast of [false, true, true, true, true]) {
      size.onEntry(1, 1, isLast);
      size.onWaiting(1);
      size.onWaiting(1);
      sizes.push(size.targetSize);
    }
    expect(sizes).toEqual([1, 1, 2, 4, 6, 6]);
  });

  it("starts at 1 and grows for a fast consumer", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 100, autoScaledReceiverQueueSizeEnabled: true });
    const { connection } = broker;
    expect(connection.permits).toBe(1);
    let entry = 0;
    for (let round = 0; round < 10; round++) {
      while (connection.permits > 0) connection.deliver(single(entry++, "a"));
      await takeAll(consumer);
      const waiting = consumer.receive();
      connection.deliver(single(entry++, "a"));
      await waiting;
    }
    expect(connection.permits).toBeGreaterThan(50);
    expect(connection.permits).toBeLessThanOrEqual(100);
  });

  it("stays small if the application never waits", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 100, autoScaledReceiverQueueSizeEnabled: true });
    const { connection } = broker;
    for (let entry = 0; entry < 50; entry++) {
      connection.deliver(single(entry, "a"));
      await consumer.receive();
    }
    expect(connection.permits).toBe(1);
  });
});

describe("the default receiver queue", () => {
  /** Returns the most permits that the broker holds while the application keeps emptying the queue. */
  async function mostPermits(options: object, first = "a"): Promise<number> {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe(options);
    const { connection } = broker;
    connection.deliver(single(0, first));
    await consumer.receive();
    let most = 0;
    for (let entry = 1; entry < 60; entry++) {
      const waiting = consumer.receive();
      connection.deliver(batch(entry, texts("m", 500)));
      await waiting;
      await takeAll(consumer);
      most = Math.max(most, connection.permits);
    }
    return most;
  }

  it.each(["Exclusive", "Failover"])("grows to 8000 for a fast %s consumer", async (subscriptionType) => {
    expect(await mostPermits({ subscriptionType })).toBeCloseTo(8000, -1);
  });

  it.each([{ subscriptionType: "Shared" }, { subscriptionType: "Key_Shared" }, { receiverQueueSize: 1000 }])(
    "does not grow with %j",
    async (options) => {
      expect(await mostPermits(options)).toBeLessThanOrEqual(1000);
    },
  );

  it("does not grow for a consumer that needs 100 ms to empty it", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    for (let entry = 0; entry < 4; entry++) {
      const waiting = consumer.receive();
      connection.deliver(batch(entry, texts("m", connection.permits)));
      await waiting;
      await broker.clock.advance(100);
      await takeAll(consumer);
    }
    expect(connection.permits).toBeLessThanOrEqual(1000);
  });

  it("does not grow once it has seen a large message", async () => {
    expect(await mostPermits({}, "x".repeat(10_000))).toBeLessThanOrEqual(1000);
  });
});
