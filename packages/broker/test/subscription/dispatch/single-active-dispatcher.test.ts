import { AckType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { createDurableSubscription } from "../../../src/subscription/durable-subscription.ts";
import { FakeConnection } from "../../fixtures/fake-connection.ts";
import { subscribeRequest } from "../../fixtures/requests.ts";
import { openSubscription, settle, TopicFixture } from "../subscription-fixture.ts";

describe("an exclusive subscription", () => {
  it("sends whole entries while permits remain, using one permit per message", async () => {
    const topic = new TopicFixture();
    const subscription = topic.keep(createDurableSubscription(topic.core, topic.asTopic, "s", "earliest"));
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    for (const text of ["a", "b", "c"]) topic.publish(text, { numMessagesInBatch: 10 });
    consumer.flow(1);
    await settle();
    expect(client.texts).toEqual(["a"]);
    consumer.flow(9);
    await settle();
    expect(client.texts).toEqual(["a"]);
    consumer.flow(1);
    await settle();
    expect(client.texts).toEqual(["a", "b"]);
    const stats = consumer.consumerStats(6);
    expect(stats).toMatchObject({ availablePermits: -9, unackedMessages: 0, msgBacklog: 3, type: "Exclusive" });
    const { message } = client.messages[0] ?? { message: undefined };
    expect(message?.messageId).toEqual({ ledgerId: 1, entryId: 0, partition: -1 });
    expect([message?.redeliveryCount, message?.ackSet, message?.consumerEpoch]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });

  it("rejects a FLOW of zero permits", async () => {
    const { subscription } = openSubscription();
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    expect(() => consumer.flow(0)).toThrow("FLOW");
  });

  it("pings the current consumer before rejecting a second, and replaces a dead one", async () => {
    const { subscription } = openSubscription();
    const holder = new FakeConnection();
    await subscription.addConsumer(subscribeRequest(holder, { type: "Exclusive" }));
    const second = subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    await expect(second).rejects.toMatchObject({ serverError: 5, message: "Exclusive consumer is already connected" });
    expect(holder.pings).toBe(1);
    holder.isAlive = false;
    const third = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    expect(subscription.consumers).toEqual([third]);
  });

  it("accepts one of two concurrent consumers", async () => {
    const { subscription } = openSubscription();
    const outcomes = await Promise.allSettled(
      [1, 2].map(() => subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }))),
    );
    expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  });

  it("changes type only when no consumer is attached", async () => {
    const { subscription } = openSubscription();
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    await expect(
      subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" })),
    ).rejects.toMatchObject({
      serverError: 5,
      message:
        "Subscription is of different type. Active subscription type of 'Exclusive' is different than the connecting consumer's type 'Shared'.",
    });
    consumer.close();
    await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
    expect(subscription.type).toBe("Shared");
  });

  it("redelivers all unacknowledged messages regardless of ids, and never lowers the epoch", async () => {
    const { topic, subscription } = openSubscription();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive", consumerEpoch: 0 }));
    topic.publish("a");
    const b = topic.publish("b");
    consumer.flow(100);
    await settle();
    for (const epoch of [7, 3, undefined]) {
      consumer.redeliver([], epoch);
      await settle();
    }
    consumer.redeliver([b], 9);
    await settle();
    expect(client.texts.join("")).toBe("ababababab");
    expect(client.messages.map(({ message }) => message.consumerEpoch)).toEqual([0, 0, 7, 7, 7, 7, 7, 7, 9, 9]);
    expect(client.messages.every(({ message }) => message.redeliveryCount === undefined)).toBe(true);
  });

  it("does not send to a client whose socket is full", async () => {
    const { topic, subscription } = openSubscription();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    consumer.flow(10);
    client.onMessage = () => {
      client.isWritable = false;
    };
    for (const text of ["a", "b"]) topic.publish(text);
    await settle();
    expect(client.texts).toEqual(["a"]);
    client.drain();
    await settle();
    expect(client.texts).toEqual(["a", "b"]);
  });

  it("skips and acknowledges markers and aborted messages without using permits", async () => {
    const { topic, subscription } = openSubscription();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    const txn = { mostBits: 0, leastBits: 5 };
    const aborted = { txnidMostBits: 0, txnidLeastBits: 5 };
    topic.transactionBuffer.onAppended(txn, topic.publish("aborted", aborted));
    topic.transactionBuffer.onEnded(txn, "abort");
    topic.publish("", { markerType: 22 });
    topic.publish("a");
    consumer.flow(1);
    await settle();
    expect(client.texts).toEqual(["a"]);
    expect(consumer.consumerStats(1).availablePermits).toBe(0);
    expect(subscription.backlog).toBe(1);
  });

  it("never sends beyond the max read position", async () => {
    const { topic, subscription } = openSubscription();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    consumer.flow(10);
    topic.maxRead = topic.publish("a");
    topic.publish("b");
    await settle();
    expect(client.texts).toEqual(["a"]);
    topic.maxRead = undefined;
    subscription.onReadable();
    await settle();
    expect(client.texts).toEqual(["a", "b"]);
  });

  it("reports the end of the topic once everything is acknowledged", async () => {
    const { topic, subscription } = openSubscription();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    consumer.flow(10);
    const a = topic.publish("a");
    topic.terminate();
    await settle();
    expect(client.types).toEqual([]);
    await consumer.acknowledge({ consumerId: consumer.consumerId, ackType: AckType.Individual, messageId: [a] });
    expect(client.types).toEqual(["REACHED_END_OF_TOPIC"]);
  });
});

describe("a failover subscription", () => {
  it("notifies the first consumer after the delay and later ones immediately", async () => {
    const { topic, subscription } = openSubscription({ topic: "hm-failover" });
    const b = new FakeConnection();
    await subscription.addConsumer(subscribeRequest(b, { type: "Failover", consumerName: "b" }));
    expect(b.commands).toEqual([]);
    topic.clock.advance(1000);
    expect(b.commands).toMatchObject([{ type: "ACTIVE_CONSUMER_CHANGE", body: { isActive: true } }]);
    for (const name of ["a", "c"]) {
      const other = new FakeConnection();
      await subscription.addConsumer(subscribeRequest(other, { type: "Failover", consumerName: name }));
      expect(other.commands).toMatchObject([{ type: "ACTIVE_CONSUMER_CHANGE", body: { isActive: false } }]);
    }
    topic.clock.advance(5000);
    expect(b.commands).toHaveLength(1);
  });

  it("selects by partition index within the highest priority", async () => {
    const { topic, subscription } = openSubscription({
      topic: "t-partition-1",
      config: { activeConsumerFailoverDelayMs: 0 },
    });
    const clients = new Map<string, FakeConnection>();
    for (const [consumerName, priorityLevel] of [
      ["a", 1],
      ["c", 0],
      ["b", 0],
    ] as const) {
      const client = new FakeConnection();
      clients.set(consumerName, client);
      const consumer = await subscription.addConsumer(
        subscribeRequest(client, { type: "Failover", consumerName, priorityLevel }),
      );
      consumer.flow(10);
    }
    topic.publish("x");
    await settle();
    expect([...clients].filter(([, { texts }]) => texts.length > 0).map(([name]) => name)).toEqual(["c"]);
  });

  it("redelivers unacknowledged messages to the next active consumer", async () => {
    const { topic, subscription } = openSubscription({ topic: "t-partition-0" });
    const [first, second] = [new FakeConnection(), new FakeConnection()];
    const a = await subscription.addConsumer(subscribeRequest(first, { type: "Failover", consumerName: "a" }));
    const b = await subscription.addConsumer(subscribeRequest(second, { type: "Failover", consumerName: "b" }));
    a.flow(10);
    b.flow(10);
    topic.clock.advance(1000);
    const one = topic.publish("1");
    topic.publish("2");
    await settle();
    expect(first.texts).toEqual(["1", "2"]);
    await a.acknowledge({ consumerId: a.consumerId, ackType: AckType.Cumulative, messageId: [one] });
    a.close();
    await settle();
    expect(second.texts).toEqual([]);
    topic.clock.advance(1000);
    await settle();
    expect(second.texts).toEqual(["2"]);
  });
});
