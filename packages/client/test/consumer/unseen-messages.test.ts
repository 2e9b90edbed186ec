import { describe, expect, it, vi } from "vitest";
import { nth, outcome } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { single } from "./entries.ts";
import { TopicsFixture } from "./multi-topics/topics-fixture.ts";

describe("a pending batchReceive()", () => {
  const batchReceivePolicy = { maxNumMessages: 3, timeoutMs: 5000 };

  it("does not start the ack timeout", async () => {
    const fixture = new TopicsFixture();
    const consumer = await fixture.subscribeTopics(["a", "b"], { batchReceivePolicy, ackTimeoutMs: 1000 });
    const batch = consumer.batchReceive();
    fixture.of("a").deliver(single(0, "a"));
    await fixture.clock.advance(5000);
    expect([values(await batch), fixture.of("a").redeliveries]).toEqual([["a"], []]);
    await fixture.clock.advance(1000);
    expect(fixture.of("a").redeliveries).toHaveLength(1);
  });

  it("cannot lose its messages to the cumulative acknowledgement of a concurrent receive", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchReceivePolicy });
    void consumer.batchReceive();
    broker.connection.deliver(single(0, "a"));
    await reactions();
    const received = consumer.receive();
    broker.connection.deliver(single(1, "b"), single(2, "c"));
    await consumer.acknowledgeCumulative(await received);
    await consumer.close();
    expect(broker.connection.acked).toEqual(["<=1:0"]);
  });

  it("returns nothing from before a seek", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchReceivePolicy });
    const batch = consumer.batchReceive();
    broker.connection.deliver(single(7, "old"));
    await reactions();
    await consumer.seek("earliest");
    broker.connection.deliver(single(0, "new"));
    await broker.clock.advance(5000);
    expect(values(await batch)).toEqual(["new"]);
  });

  it.each([0, 1, 2])("grows beyond a receiver queue of %i and releases each permit once", async (receiverQueueSize) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize, batchReceivePolicy: { maxNumMessages: 5 } });
    const batch = consumer.batchReceive();
    for (let entry = 0; entry < 5; entry++) {
      expect(await outcome(batch)).toBe("pending");
      expect(broker.connection.permits).toBeGreaterThan(0);
      broker.connection.deliver(single(entry, "a"));
    }
    expect(await batch).toHaveLength(5);
    expect(broker.connection.permits).toBe(receiverQueueSize);
  });

  it("delivers an interceptor's incomplete replacement", async () => {
    const broker = new FakeConsumerBroker();
    const interceptors = [{ beforeConsume: () => ({ value: "replaced" }) as never }];
    const consumer = await broker.subscribe({ batchReceivePolicy: { maxNumMessages: 1 }, interceptors });
    broker.connection.deliver(single(0, "a"));
    expect(values(await consumer.batchReceive())).toEqual(["replaced"]);
  });
});

it("delivers a message whose final delivery was dropped from the queue", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ subscriptionType: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 } });
  for (const redeliveryCount of [0, 1, 2]) {
    consumer.redeliverUnacknowledgedMessages();
    broker.connection.deliver(single(0, "a", { redeliveryCount }));
  }
  expect(values(await takeAll(consumer))).toEqual(["a"]);
});

it("serves receives that share a signal in order, and loses no message to an abort", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  const aborts = [new AbortController(), new AbortController()];
  const receives = [0, 1, 0, 1, 0].map((index) => consumer.receive({ signal: nth(aborts, index).signal }));
  nth(aborts, 0).abort("enough");
  broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"));
  const outcomes = await Promise.all(receives.map((received) => outcome(received.then(({ value }) => value))));
  expect([outcomes, consumer.queuedMessages]).toEqual([["enough", "a", "enough", "b", "enough"], 1]);
});

it("does not dead-letter a queued message that the broker redelivers past the limit", async () => {
  const broker = new FakeConsumerBroker();
  // A dead letter starts with a schema lookup.
  const onDeadLetter = vi.fn(() => new Promise(() => {}));
  Object.assign(broker.context.lookup, { schema: onDeadLetter });
  const consumer = await broker.subscribe({ subscriptionType: "Shared", deadLetterPolicy: { maxRedeliverCount: 2 } });
  const metadata = { schemaVersion: new Uint8Array(8) };
  broker.connection.deliver(single(0, "a", { metadata }), single(0, "a", { metadata, redeliveryCount: 3 }));
  await reactions();
  expect(onDeadLetter).not.toHaveBeenCalled();
  expect(await takeAll(consumer)).toMatchObject([{ value: "a", redeliveryCount: 3 }]);
});
