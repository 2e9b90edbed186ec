// @module-tag each-pulsar
import type { PulsarAdmin } from "@pulsewire/admin";
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../../src/suite/receiving.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";

const schema = Schema.string;
const subscription = "s";

async function statsOf(admin: PulsarAdmin, topic: string): Promise<Readonly<Record<string, unknown>>> {
  const { subscriptions } = await admin.topics.getStats(topic);
  return subscriptions[subscription] ?? {};
}

onEachBroker("a WebSocket consumer", (behaviour) => {
  for (const pullMode of [false, true]) {
    behaviour(
      `receives and acknowledges many more messages than its queue holds, pullMode ${pullMode}`,
      async (context) => {
        const { admin, connect, topic } = context;
        const settings = { topic, subscription, schema, pullMode, receiverQueueSize: 10 };
        const consumer = await connectWebSocket(context).subscribe(settings);
        await sendAll(await connect().createProducer({ topic }), numbered(500));
        const received: string[] = [];
        for await (const message of consumer) {
          received.push(message.value);
          await consumer.acknowledge(message);
          if (received.length === 500) break;
        }
        expect(received).toEqual(numbered(500));
        await consumer.close();
        // The service confirms the close before it flushes its grouped acknowledgements.
        await expect.poll(async () => (await statsOf(admin, topic))["msgBacklog"], { timeout: 20_000 }).toBe(0);
      },
    );
  }

  behaviour("starts at Earliest and receives every message field", async (context) => {
    const { connect, topic } = context;
    const producer = await connect().createProducer({ topic });
    const eventTime = Date.parse("2021-10-29T16:01:38.967Z");
    const before = Date.now();
    const id = await producer.send({ value: Buffer.from([0, 255]), key: "k", properties: { a: "1" }, eventTime });
    const consumer = await connectWebSocket(context).subscribe({
      topic,
      subscription,
      subscriptionInitialPosition: "Earliest",
    });
    const [message] = await take(consumer, 1);
    expect(message).toMatchObject({ topic, key: "k", properties: { a: "1" }, eventTime, redeliveryCount: 0 });
    expect([...(message?.data ?? [])]).toEqual([0, 255]);
    expect(message?.messageId).toBe(id.toBase64());
    expect(message?.publishTime).toBeGreaterThanOrEqual(before);
  });

  behaviour("redelivers negatively acknowledged messages, then dead-letters them", async (context) => {
    const { topic } = context;
    const client = connectWebSocket(context);
    const deadLetterTopic = context.newTopic();
    const dead = await client.subscribe({ topic: deadLetterTopic, subscription, schema });
    const consumer = await client.subscribe({
      topic,
      subscription,
      schema,
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 2, deadLetterTopic },
    });
    const producer = await client.createProducer({ topic, schema });
    await producer.send({ value: "bad", key: "k" });
    for (const count of [0, 1, 2]) {
      const [message] = await take(consumer, 1);
      expect(message).toMatchObject({ value: "bad", redeliveryCount: count });
      if (message !== undefined) consumer.negativeAcknowledge(message);
    }
    expect((await take(dead, 1))[0]).toMatchObject({ value: "bad", key: "k", properties: { REAL_TOPIC: topic } });
  });

  behaviour("does not receive its own dead letters through its pattern", async (context) => {
    const { topic } = context;
    const client = connectWebSocket(context);
    const producer = await client.createProducer({ topic, schema });
    const name = topic.slice(topic.lastIndexOf("/") + 1);
    // The gateway uses the first topic, and Apache Pulsar the second.
    const topics = [`${topic}-${name}-DLQ`, topic.replace(name, `DLQ-${name}`)];
    const dead = await client.subscribe({ topics, subscription, schema });
    const consumer = await client.subscribe({
      topicsPattern: `${topic}.*`,
      subscription: name,
      schema,
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    await producer.send({ value: "bad" });
    for (let round = 0; round < 2; round++) consumer.negativeAcknowledge(await take(consumer, 1));
    expect(values(await take(dead, 1))).toEqual(["bad"]);
    await producer.send({ value: "next" });
    expect(values(await take(consumer, 1))).toEqual(["next"]);
  });

  behaviour("keeps receiving when ack timeouts fill a small receiver queue", async (context) => {
    const { topic } = context;
    const client = connectWebSocket(context);
    const consumer = await client.subscribe({
      topic,
      subscription,
      schema,
      subscriptionType: "Shared",
      ackTimeoutMs: 1000,
      receiverQueueSize: 2,
    });
    const producer = await client.createProducer({ topic, schema });
    for (const value of numbered(5)) await producer.send({ value });
    const missing = new Set(numbered(5));
    let repeated = 0;
    while (missing.size > 0 || repeated === 0) {
      for (const { value, redeliveryCount } of await take(consumer, 1)) {
        missing.delete(value);
        if (redeliveryCount > 0) repeated += 1;
      }
    }
  });

  behaviour("consumes a list of topics or a pattern", async (context) => {
    const client = connectWebSocket(context);
    const topics = [`${context.topic}-a`, `${context.topic}-b`];
    const producers = await Promise.all(topics.map((topic) => client.createProducer({ topic, schema })));
    const list = await client.subscribe({ topics, subscription: "list", schema });
    const pattern = await client.subscribe({ topicsPattern: `${context.topic}-.*`, subscription: "pattern", schema });
    for (const [index, producer] of producers.entries()) await producer.send({ value: `m-${index}` });
    for (const consumer of [list, pattern]) {
      const messages = await take(consumer, 2);
      expect(values(messages).sort()).toEqual(["m-0", "m-1"]);
      expect(messages[0]?.topic).toBeUndefined();
      await consumer.acknowledge(messages);
    }
  });

  behaviour("supports Key_Shared and Failover subscriptions", async (context) => {
    const { topic } = context;
    const client = connectWebSocket(context);
    const producer = await client.createProducer({ topic, schema });
    const settings = { topic, schema, subscriptionType: "Key_Shared", subscription: "keys" } as const;
    const pair = [await client.subscribe(settings), await client.subscribe(settings)];
    const standby = { topic, schema, subscriptionType: "Failover", subscription: "turns" } as const;
    const first = await client.subscribe({ ...standby, priorityLevel: 0, consumerName: "a" });
    const second = await client.subscribe({ ...standby, priorityLevel: 1, consumerName: "b" });
    for (let number = 0; number < 40; number++) await producer.send({ value: `m-${number}`, key: `k-${number % 10}` });
    const all = new AbortController();
    let received = 0;
    const seen = await Promise.all(
      pair.map(async (consumer) => {
        const keys: (string | undefined)[] = [];
        for await (const message of consumer.messages(all)) {
          keys.push(message.key);
          await consumer.acknowledge(message);
          received += 1;
          if (received === 40) all.abort();
        }
        return keys;
      }),
    );
    const [one = [], other = []] = seen;
    expect(one.filter((key) => other.includes(key))).toEqual([]);
    await first.acknowledge(await take(first, 40));
    await first.close();
    await producer.send({ value: "last" });
    // Apache Pulsar can miss an entry while it switches consumers, until the next one is published.
    const next = await second.receive({ timeoutMs: 3000 }).catch(async () => {
      await producer.send({ value: "later" });
      return second.receive({ timeoutMs: 20_000 });
    });
    expect(next.value).toBe("last");
  });

  behaviour("reports the end of a terminated topic once everything is acknowledged", async (context) => {
    const { admin, topic } = context;
    const client = connectWebSocket(context);
    const consumer = await client.subscribe({ topic, subscription, schema });
    const producer = await client.createProducer({ topic, schema });
    await producer.send({ value: "a" });
    const messages = await take(consumer, 1);
    expect(await consumer.isEndOfTopic()).toBe(false);
    await consumer.acknowledge(messages);
    await admin.topics.terminateTopic(topic);
    await expect.poll(() => consumer.isEndOfTopic(), { timeout: 20_000 }).toBe(true);
  });

  behaviour("sends its name to the broker and removes a NonDurable subscription on close", async (context) => {
    const { admin, topic } = context;
    const client = connectWebSocket(context);
    const settings = { topic, schema, subscriptionInitialPosition: "Earliest" } as const;
    await (await client.createProducer({ topic, schema })).send({ value: "a" });
    const nonDurable = { ...settings, subscription, subscriptionMode: "NonDurable", consumerName: "c" } as const;
    const consumer = await client.subscribe(nonDurable);
    expect(values(await take(consumer, 1))).toEqual(["a"]);
    expect(await statsOf(admin, topic)).toMatchObject({ isDurable: false, consumers: [{ consumerName: "c" }] });
    await consumer.close();
    await expect.poll(() => admin.topics.getSubscriptions(topic), { timeout: 20_000 }).toEqual([]);
  });

  behaviour("unsubscribes unless other consumers are connected", async (context) => {
    const { admin, topic } = context;
    const client = connectWebSocket(context);
    const settings = { topic, subscription, subscriptionType: "Shared" } as const;
    const [consumer, other] = [await client.subscribe(settings), await client.subscribe(settings)];
    // Since 4.2, Pulsar's WebSocket service does not report the refusal.
    if (context.since("4.2")) await consumer.unsubscribe();
    else await expect(consumer.unsubscribe()).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    expect(await admin.topics.getSubscriptions(topic)).toEqual([subscription]);
    await consumer.close();
    // The broker briefly keeps listing the closed consumer.
    await expect.poll(async () => (await statsOf(admin, topic))["consumers"], { timeout: 20_000 }).toHaveLength(1);
    await other.unsubscribe();
    expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
    expect(other.state).toBe("closed");
  });
});
