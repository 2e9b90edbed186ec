import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendBatch } from "../../src/suite/sending.ts";

const shared = {
  subscription: "s",
  subscriptionInitialPosition: "Earliest",
  subscriptionType: "Shared",
} as const;

onEachBroker("consumer redelivery and flow control", (behaviour) => {
  behaviour("redelivers only the unacknowledged message after the ack timeout", async ({ connect, topic }) => {
    const client = connect();
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(3));
    const consumer = await client.subscribe({ topic, ...shared, ackTimeoutMs: 1000, ackTimeoutTickMs: 200 });
    const messages = await receive(consumer, 3);
    const [unacknowledged, ...acknowledged] = messages;
    await consumer.acknowledge(acknowledged);
    const [again] = await receive(consumer, 1);
    expect(again?.messageId.toString()).toBe(unacknowledged?.messageId.toString());
    expect(again?.redeliveryCount).toBe(1);
    await consumer.acknowledge(again ?? []);
    expect(texts(await receiveRest(consumer, 1500))).toEqual([]);
  });

  behaviour("backs off between redeliveries of a negatively acknowledged message", async ({ connect, topic }) => {
    const client = connect();
    await sendAll(await client.createProducer({ topic }), ["a"]);
    const negativeAckRedeliveryBackoff = { minDelayMs: 200, maxDelayMs: 1000, multiplier: 4 };
    const consumer = await client.subscribe({ topic, ...shared, negativeAckRedeliveryBackoff });
    const pauses: number[] = [];
    for (let delivery = 0; delivery < 3; delivery++) {
      const [message] = await receive(consumer, 1);
      expect(message?.redeliveryCount).toBe(delivery);
      consumer.negativeAcknowledge(message ?? []);
      pauses.push(performance.now());
    }
    const [first = 0, second = 0, third = 0] = pauses;
    expect(second - first).toBeGreaterThanOrEqual(199);
    expect(third - second).toBeGreaterThanOrEqual(799);
  });

  behaviour("does not prefetch with a zero receiver queue", async ({ connect, topic }) => {
    const client = connect();
    const slow = await client.subscribe({ topic, ...shared, receiverQueueSize: 0 });
    const fast = await client.subscribe({ topic, ...shared });
    const first = slow.receive({ timeoutMs: 20_000 });
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(10));
    expect(texts([await first, ...(await receive(fast, 9))]).sort()).toEqual(numbered(10));
  });

  behaviour("delivers a batch one message at a time with a zero receiver queue", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, ...shared, receiverQueueSize: 0 });
    const producer = await createBatchProducer(client, topic);
    await sendBatch(producer, numbered(10));
    await sendBatch(producer, numbered(10, 10));
    expect(texts(await receive(consumer, 20))).toEqual(numbered(20));
  });

  behaviour(
    "uses only outstanding permits while paused and delivers the rest on resume",
    async ({ connect, topic }) => {
      const client = connect();
      const consumer = await client.subscribe({ topic, ...shared, receiverQueueSize: 4 });
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      consumer.pause();
      await sendAll(producer, numbered(10));
      expect(texts(await receive(consumer, 4))).toEqual(numbered(4));
      expect(texts(await receiveRest(consumer))).toEqual([]);
      consumer.resume();
      expect(texts(await receive(consumer, 6))).toEqual(numbered(6, 4));
    },
  );
});
