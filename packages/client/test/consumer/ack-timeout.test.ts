import { describe, expect, it } from "vitest";
import { nth } from "../test-kit.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, chunk, single, texts } from "./entries.ts";

function redelivered(broker: FakeConsumerBroker): (number | bigint)[] {
  return broker.connection.redeliveries.flatMap(({ messageIds = [] }) => messageIds.map((id) => id.entryId));
}

describe("ack timeout", () => {
  it("starts when a message is received and fires once, within one tick", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", ackTimeoutMs: 10_000 });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    await broker.clock.advance(20_000);
    await consumer.receive();
    await broker.clock.advance(9_999);
    expect(redelivered(broker)).toEqual([]);
    await broker.clock.advance(1_001);
    expect(redelivered(broker)).toEqual([0]);
    await broker.clock.advance(60_000);
    expect(redelivered(broker)).toEqual([0]);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("is cancelled by an individual or cumulative acknowledgement and leaves no timer", async () => {
    for (const isCumulative of [true, false]) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ ackTimeoutMs: 1000 });
      broker.connection.deliver(single(0, "a"), batch(1, texts("b", 3)));
      const messages = await takeAll(consumer);
      await (isCumulative ? consumer.acknowledgeCumulative(nth(messages, 3)) : consumer.acknowledge(messages));
      await broker.clock.advance(100);
      expect(broker.clock.pendingTimers).toBe(0);
      await broker.clock.advance(10_000);
      expect(broker.connection.redeliveries).toEqual([]);
    }
  });

  it("redelivers a batch that has one unacknowledged message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", ackTimeoutMs: 1000 });
    broker.connection.deliver(batch(0, texts("a", 3)));
    const messages = await takeAll(consumer);
    await consumer.acknowledge([nth(messages, 0), nth(messages, 2)]);
    await broker.clock.advance(2000);
    expect(redelivered(broker)).toEqual([0]);
  });

  it("redelivers every chunk of a chunked message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", ackTimeoutMs: 1000 });
    broker.connection.deliver(chunk(0, "u", 0, ["a", "b"]), chunk(1, "u", 1, ["a", "b"]));
    await consumer.receive();
    await broker.clock.advance(2000);
    expect(redelivered(broker)).toEqual([0, 1]);
  });

  it.each([
    ["of the message", single(0, "a")],
    ["of another message in its batch", batch(0, texts("a", 2))],
  ])("is cancelled by a negative acknowledgement %s", async (_, entry) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({
      subscriptionType: "Shared",
      ackTimeoutMs: 1000,
      negativeAckRedeliveryDelayMs: 5000,
    });
    broker.connection.deliver(entry);
    consumer.negativeAcknowledge(nth(await takeAll(consumer), 0));
    await broker.clock.advance(4000);
    expect(redelivered(broker)).toEqual([]);
    await broker.clock.advance(10_000);
    expect(redelivered(broker)).toEqual([0]);
  });

  it("redelivers everything on Exclusive to preserve order", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ ackTimeoutMs: 1000 });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    await consumer.receive();
    await broker.clock.advance(2000);
    expect(broker.connection.redeliveries).toEqual([expect.objectContaining({ consumerEpoch: 1 })]);
    expect(consumer.queuedMessages).toBe(0);
  });

  it("is cancelled by a disconnect", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", ackTimeoutMs: 1000 });
    broker.connection.deliver(single(0, "a"));
    await consumer.receive();
    broker.connection.close();
    await broker.reconnect();
    await broker.clock.advance(10_000);
    expect(redelivered(broker)).toEqual([]);
  });
});

describe("redelivery backoff", () => {
  const backoff = { minDelayMs: 1000, maxDelayMs: 3000, multiplier: 2 };

  it("increases the ack timeout with each redelivery, up to the maximum", async () => {
    for (const [redeliveryCount, delayMs] of [
      [0, 1000],
      [1, 2000],
      [7, 3000],
    ] as const) {
      const broker = new FakeConsumerBroker();
      const options = { ackTimeoutMs: 1000, ackTimeoutTickMs: 100, ackTimeoutRedeliveryBackoff: backoff };
      const consumer = await broker.subscribe({ subscriptionType: "Shared", ...options });
      broker.connection.deliver(single(0, "a", { redeliveryCount }));
      await consumer.receive();
      await broker.clock.advance(delayMs - 1);
      expect(redelivered(broker)).toEqual([]);
      await broker.clock.advance(101);
      expect(redelivered(broker)).toEqual([0]);
    }
  });

  it("increases the negative acknowledgement delay and redelivers in due order", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared", negativeAckRedeliveryBackoff: backoff });
    broker.connection.deliver(single(0, "a", { redeliveryCount: 5 }), single(1, "b"));
    for (const message of await takeAll(consumer)) consumer.negativeAcknowledge(message);
    await broker.clock.advance(1300);
    expect(redelivered(broker)).toEqual([1]);
    await broker.clock.advance(1600);
    expect(redelivered(broker)).toEqual([1]);
    await broker.clock.advance(400);
    expect(redelivered(broker)).toEqual([1, 0]);
    expect(broker.clock.pendingTimers).toBe(0);
  });
});
