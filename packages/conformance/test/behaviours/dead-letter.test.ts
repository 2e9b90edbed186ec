import type { SubscriptionType } from "@pulsewire/client";
import { MessageId } from "@pulsewire/protocol";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receiveRest, texts } from "../../src/suite/receiving.ts";

/** Negatively acknowledges a poison message until it is dead-lettered. Returns a summary with the delivery count. */
async function nackUntilDeadLettered(
  { connect, newTopic, admin }: BehaviourContext<BehaviourBroker>,
  subscriptionType: SubscriptionType,
  partitions: number,
  isBatched: boolean,
): Promise<string> {
  const client = connect();
  const topic = newTopic();
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const deadLetterTopic = `${topic}-dead`;
  const consumer = await client.subscribe({
    topic,
    subscription: "s",
    subscriptionType,
    negativeAckRedeliveryDelayMs: 100,
    deadLetterPolicy: { maxRedeliverCount: 3, deadLetterTopic },
  });
  const dead = await client.subscribe({ topic: deadLetterTopic, subscription: "s" });
  const producer = await client.createProducer({ topic, batchingMaxPublishDelayMs: 10_000 });
  // A common key puts the messages in one partition and, when batched, in one entry.
  const sent = (isBatched ? ["a", "bad", "c"] : ["bad"]).map((value) =>
    producer.send({ value: Buffer.from(value), key: "k" }),
  );
  await producer.flush();
  await Promise.all(sent);
  let deliveries = 0;
  const deadLettered = new AbortController();
  const deadLetter = dead.receive({ timeoutMs: 30_000 }).finally(() => deadLettered.abort());
  for (;;) {
    const message = await consumer.receive({ signal: deadLettered.signal }).catch(() => undefined);
    if (message === undefined) break;
    if (message.data.toString() !== "bad") await consumer.acknowledge(message);
    else {
      deliveries += 1;
      consumer.negativeAcknowledge(message);
    }
  }
  const deadLetters = texts([await deadLetter, ...(await receiveRest(dead))]);
  await client.close();
  return `${subscriptionType}, ${partitions} partitions, batched ${isBatched}: ${deliveries} deliveries, then ${deadLetters.join()}`;
}

onEachBroker("dead-lettering", (behaviour) => {
  behaviour("allows the same number of deliveries on every subscription type", async (context) => {
    const types = ["Exclusive", "Failover", "Shared", "Key_Shared"] as const;
    const cases = types.flatMap((type) =>
      [0, 2].flatMap((partitions) => [true, false].map((isBatched) => [type, partitions, isBatched] as const)),
    );
    const outcomes = await Promise.all(cases.map((one) => nackUntilDeadLettered(context, ...one)));
    expect(outcomes).toEqual(
      cases.map(
        ([type, partitions, isBatched]) =>
          `${type}, ${partitions} partitions, batched ${isBatched}: 4 deliveries, then bad`,
      ),
    );
  });

  behaviour("moves a message immediately on deadLetter(), or rejects without a policy", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const settings = { subscription: "s", subscriptionType: "Shared", negativeAckRedeliveryDelayMs: 100 } as const;
    const deadLetterPolicy = { maxRedeliverCount: 16, initialSubscriptionName: "s" };
    const consumer = await client.subscribe({ ...settings, topics: [topic, context.newTopic()], deadLetterPolicy });
    const producer = await client.createProducer({ topic });
    for (const value of ["good", "bad"]) await producer.send({ value: Buffer.from(value), key: value });
    const [good, bad] = [await consumer.receive({ timeoutMs: 10_000 }), await consumer.receive({ timeoutMs: 10_000 })];
    await consumer.deadLetter(bad, { properties: { reason: "no such customer" } });
    await consumer.acknowledge(good);
    await expect.poll(() => backlogOf(context, topic, "s"), { timeout: 10_000 }).toBe(0);
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    const deadLetter = await dead.receive({ timeoutMs: 10_000 });
    expect([deadLetter.data.toString(), deadLetter.key, deadLetter.properties["reason"]]).toEqual([
      "bad",
      "bad",
      "no such customer",
    ]);

    const without = await client.subscribe({
      ...settings,
      topic,
      subscription: "without",
      subscriptionInitialPosition: "Latest",
    });
    await producer.send({ value: Buffer.from("kept") });
    const kept = await without.receive({ timeoutMs: 10_000 });
    await expect(without.deadLetter(kept)).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    without.negativeAcknowledge(kept);
    expect((await without.receive({ timeoutMs: 10_000 })).data.toString()).toBe("kept");
  });

  behaviour("preserves metadata, adds origin properties and acknowledges the original", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 2, initialSubscriptionName: "undertaker" },
    });
    const producer = await client.createProducer({ topic });
    const id = await producer.send({
      value: Buffer.from("bad"),
      key: "k",
      orderingKey: Buffer.from("o"),
      eventTime: 1234,
      properties: { orig: "1" },
    });
    for (const count of [0, 1, 2]) {
      const message = await consumer.receive({ timeoutMs: 10_000 });
      expect(message.redeliveryCount).toBe(count);
      consumer.negativeAcknowledge(message);
    }
    // The initial subscription was created with the topic, so it missed nothing.
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "undertaker" });
    const deadLetter = await dead.receive({ timeoutMs: 10_000 });
    expect(deadLetter.data.toString()).toBe("bad");
    expect([deadLetter.key, deadLetter.orderingKey?.toString(), deadLetter.eventTime]).toEqual(["k", "o", 1234]);
    const origin = `${id.ledgerId}:${id.entryId}:-1`;
    expect(deadLetter.properties).toEqual({
      orig: "1",
      REAL_TOPIC: topic,
      REAL_SUBSCRIPTION: "s",
      ORIGIN_MESSAGE_ID: origin,
      ORIGIN_MESSAGE_IDY_TIME: origin,
      PULSEWIRE_ID: expect.any(String),
    });
    expect(deadLetter.producerName).toMatch(new RegExp(`^${topic}-s-[a-z]{5}-[a-z]{5}-DLQ$`));
    await expect(consumer.receive({ timeoutMs: 1000 })).rejects.toMatchObject({ code: "TIMEOUT" });
    await expect.poll(() => backlogOf(context, topic, "s")).toBe(0);
  });

  behaviour("moves only the unacknowledged messages of a batch", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Key_Shared",
      ackTimeoutMs: 1000,
      ackTimeoutTickMs: 100,
      acknowledgmentGroupTimeMs: 0,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: `${topic}-graveyard` },
    });
    const dead = await client.subscribe({ topic: `${topic}-graveyard`, subscription: "s" });
    const producer = await client.createProducer({ topic, batchingMaxPublishDelayMs: 100 });
    await Promise.all(["a", "b", "c"].map((value) => producer.send({ value: Buffer.from(value) })));
    for (let received = 0; received < 3; received++) {
      const message = await consumer.receive({ timeoutMs: 10_000 });
      if (message.data.toString() === "b") await consumer.acknowledge(message);
    }
    for (let received = 0; received < 2; received++) {
      const message = await consumer.receive({ timeoutMs: 10_000 });
      expect(message.redeliveryCount).toBe(1);
    }
    const deadLetters = [await dead.receive({ timeoutMs: 10_000 }), await dead.receive({ timeoutMs: 10_000 })];
    expect(deadLetters.map(({ data }) => data.toString()).toSorted()).toEqual(["a", "c"]);
    expect(deadLetters[0]?.properties["ORIGIN_MESSAGE_ID"]).toMatch(/^\d+:\d+:-1:[02]$/);
    await expect(dead.receive({ timeoutMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
    await expect(consumer.receive({ timeoutMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  behaviour("preserves chunked messages and null values", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    const producer = await client.createProducer({
      topic,
      batchingEnabled: false,
      chunkingEnabled: true,
      chunkMaxMessageSizeBytes: 1000,
    });
    const large = Buffer.from("0123456789".repeat(500));
    await producer.send({ value: large });
    await producer.send({ value: null, key: "k" });
    for (let received = 0; received < 4; received++) {
      consumer.negativeAcknowledge(await consumer.receive({ timeoutMs: 10_000 }));
    }
    const deadLetters = [await dead.receive({ timeoutMs: 10_000 }), await dead.receive({ timeoutMs: 10_000 })];
    expect(deadLetters.filter(({ isNull }) => isNull)).toHaveLength(1);
    expect(deadLetters.find(({ isNull }) => !isNull)?.data.equals(large)).toBe(true);
    await expect(consumer.receive({ timeoutMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  behaviour("leaves the message on the subscription if publishing fails", async ({ connect, topic }) => {
    const client = connect({ operationTimeoutMs: 1000 });
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "public/no-such-namespace/dead" },
    });
    const producer = await client.createProducer({ topic });
    const id = await producer.send({ value: Buffer.from("kept") });
    for (let received = 0; received < 2; received++) {
      consumer.negativeAcknowledge(await consumer.receive({ timeoutMs: 10_000 }));
    }
    await expect(consumer.receive({ timeoutMs: 1500 })).rejects.toMatchObject({ code: "TIMEOUT" });
    await consumer.close();
    const next = await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
    const message = await next.receive({ timeoutMs: 10_000 });
    expect(MessageId.isMessageId(message.messageId) && message.messageId.equals(id)).toBe(true);
  });
});

onEachBroker("reconsumeLater", (behaviour) => {
  behaviour("redelivers through the retry topic after the delay, then dead-letters at the limit", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 2 },
    });
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    const producer = await client.createProducer({ topic });
    const id = await producer.send({ value: Buffer.from("slow"), key: "k", properties: { orig: "1" } });
    const origin = `${id.ledgerId}:${id.entryId}:-1`;
    const expected = {
      orig: "1",
      REAL_TOPIC: topic,
      REAL_SUBSCRIPTION: "s",
      ORIGIN_MESSAGE_ID: origin,
      ORIGIN_MESSAGE_IDY_TIME: origin,
      DELAY_TIME: "2000",
      PULSEWIRE_ID: expect.any(String),
    };
    let message = await consumer.receive({ timeoutMs: 10_000 });
    for (const times of [1, 2]) {
      const before = Date.now();
      await consumer.reconsumeLater(message, 2000, { properties: { custom: `c${times}` } });
      message = await consumer.receive({ timeoutMs: 10_000 });
      // The broker may deliver up to one tick (1 s) early.
      expect(Date.now() - before).toBeGreaterThanOrEqual(900);
      expect(message.topic).toBe(`${topic}-s-RETRY`);
      expect([message.data.toString(), message.key]).toEqual(["slow", "k"]);
      expect(message.properties).toEqual({ ...expected, custom: `c${times}`, RECONSUMETIMES: String(times) });
    }
    await consumer.reconsumeLater(message, 2000);
    const deadLetter = await dead.receive({ timeoutMs: 10_000 });
    expect(deadLetter.properties).toEqual({ ...expected, custom: "c2", RECONSUMETIMES: "3" });
    await expect.poll(() => backlogOf(context, topic, "s")).toBe(0);
    await expect.poll(() => backlogOf(context, `${topic}-s-RETRY`, "s")).toBe(0);
  });

  behaviour("accepts a list and has a cumulative variant", async ({ connect, topic }) => {
    const client = connect();
    const options = { topic, subscription: "s", retryEnable: true, subscriptionType: "Failover" } as const;
    const consumer = await client.subscribe(options);
    const producer = await client.createProducer({ topic });
    await Promise.all(["a", "b", "c", "d"].map((value) => producer.send({ value: Buffer.from(value) })));
    const [a, b, c, d] = [
      await consumer.receive({ timeoutMs: 10_000 }),
      await consumer.receive({ timeoutMs: 10_000 }),
      await consumer.receive({ timeoutMs: 10_000 }),
      await consumer.receive({ timeoutMs: 10_000 }),
    ];
    await consumer.reconsumeLater([a, b], 0);
    await consumer.reconsumeLaterCumulative(d, 0);
    expect(c.topic).toBe(topic);
    const later = [
      await consumer.receive({ timeoutMs: 10_000 }),
      await consumer.receive({ timeoutMs: 10_000 }),
      await consumer.receive({ timeoutMs: 10_000 }),
    ];
    expect(later.map(({ data }) => data.toString()).toSorted()).toEqual(["a", "b", "d"]);
    await consumer.close();
    const next = await client.subscribe({ topic, subscription: "s", subscriptionType: "Failover" });
    await expect(next.receive({ timeoutMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  behaviour("delivers a message and its retry at once if their delays are negative", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      retryEnable: true,
    });
    const producer = await client.createProducer({ topic });
    await producer.send({ value: Buffer.from("x"), deliverAfterMs: -60_000 });
    await consumer.reconsumeLater(await consumer.receive({ timeoutMs: 10_000 }), -60_000);
    expect((await consumer.receive({ timeoutMs: 10_000 })).properties).toMatchObject({ DELAY_TIME: "0" });
  });

  behaviour("rejects without retryEnable, with an invalid delay or with a message id", async ({ connect, topic }) => {
    const client = connect();
    const plain = await client.subscribe({ topic, subscription: "plain" });
    const retrying = await client.subscribe({ topic, subscription: "retrying", retryEnable: true });
    const producer = await client.createProducer({ topic });
    await producer.send({ value: Buffer.from("x") });
    const message = await retrying.receive({ timeoutMs: 10_000 });
    await expect(plain.reconsumeLater(message, 0)).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    await expect(retrying.reconsumeLater(message, Number.NaN)).rejects.toMatchObject({ code: "INVALID_CONFIGURATION" });
    const id = message.messageId as unknown as typeof message;
    await expect(retrying.reconsumeLater(id, 0)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  });
});
