// @module-tag quick
import type { ConsumerConfig, Message, Producer } from "@pulsewire/pulsar-client";
import { MessageId } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import { connectClient, receiveTexts, sendTexts, textsOf } from "../../../src/pulsar-client/connect-client.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";

async function sendBatch(producer: Producer, texts: readonly string[]): Promise<void> {
  const sent = sendTexts(producer, texts);
  await producer.flush();
  await sent;
}

onEachBroker("pulsar-client: Consumer", (behaviour) => {
  behaviour("receives with an optional timeout and rejects after close", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s", consumerName: "me", receiverQueueSize: 1 });
    expect(consumer.isConnected()).toBe(true);
    const start = performance.now();
    await expect(consumer.receive(200)).rejects.toMatchObject({
      message: "Failed to receive message: TimeOut",
      result: "TimeOut",
      code: "TIMEOUT",
      retryable: true,
    });
    expect(performance.now() - start).toBeGreaterThan(190);
    // A missing, zero or negative timeout waits indefinitely.
    const [first, second, third] = [consumer.receive(), consumer.receive(0), consumer.receive(-1)];
    await sendTexts(await client.createProducer({ topic }), ["a", "b"]);
    expect(textsOf([await first, await second])).toEqual(["a", "b"]);
    // Pending receives must settle on close.
    const closed = Promise.all([
      expect(third).rejects.toThrow("Failed to receive message: AlreadyClosed"),
      expect(consumer.batchReceive()).rejects.toThrow("Failed to batch receive message: AlreadyClosed"),
    ]);
    expect(await consumer.close()).toBeNull();
    await closed;
    expect(await consumer.close()).toBeNull();
    expect(consumer.isConnected()).toBe(false);
    await expect(consumer.receive()).rejects.toThrow("Failed to receive message: AlreadyClosed");
  });

  behaviour("acknowledges individually and cumulatively, by message and by id", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const config: ConsumerConfig = { topic, subscription: "s", subscriptionInitialPosition: "Earliest" };
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    await sendTexts(producer, numbered(10));
    const consumer = await client.subscribe(config);
    const messages: Message[] = [];
    for (let i = 0; i < 10; i++) messages.push(await consumer.receive(20_000));
    const [m0, m1, m2, m3, m4, m5, m6] = messages as [Message, Message, Message, Message, Message, Message, Message];
    expect(await consumer.acknowledgeCumulative(m1)).toBeNull();
    expect(await consumer.acknowledgeCumulativeId(m2.getMessageId())).toBeNull();
    expect(await consumer.acknowledge(m4)).toBeNull();
    expect(await consumer.acknowledgeId(MessageId.deserialize(m5.getMessageId().serialize()))).toBeNull();
    expect([m0, m3, m6]).toHaveLength(3);
    await consumer.close();
    const again = await client.subscribe(config);
    expect(await receiveTexts(again, 5)).toEqual(["m-3", "m-6", "m-7", "m-8", "m-9"]);
    await again.close();
    const shared = await client.subscribe({ ...config, subscription: "t", subscriptionType: "Shared" });
    const message = await shared.receive(20_000);
    const notAllowed = "ResultCumulativeAcknowledgementNotAllowedError";
    await expect(shared.acknowledgeCumulative(message)).rejects.toThrow(
      `Failed to acknowledge cumulatively: ${notAllowed}`,
    );
    await expect(shared.acknowledgeCumulativeId(message.getMessageId())).rejects.toThrow(
      `Failed to acknowledge cumulatively by id: ${notAllowed}`,
    );
  });

  behaviour("causes no unhandled rejection when acknowledging after close", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const config: ConsumerConfig = { topic, subscription: "s", subscriptionInitialPosition: "Earliest" };
    await sendTexts(await client.createProducer({ topic }), ["a"]);
    const consumer = await client.subscribe(config);
    const message = await consumer.receive(20_000);
    await consumer.close();
    // Not awaited: an unhandled rejection would fail the test.
    void consumer.acknowledge(message);
    void consumer.acknowledgeId(message.getMessageId());
    void consumer.acknowledgeCumulative(message);
    void consumer.acknowledgeCumulativeId(message.getMessageId());
    consumer.negativeAcknowledge(message);
    expect(await receiveTexts(await client.subscribe(config), 1)).toEqual(["a"]);
    // Callers that do await still see the error.
    await expect(consumer.acknowledge(message)).rejects.toThrow("Failed to acknowledge: AlreadyClosed");
    await expect(consumer.acknowledgeId(message.getMessageId())).rejects.toThrow(
      "Failed to acknowledge id: AlreadyClosed",
    );
  });

  behaviour("persists partial batch acknowledgements with batchIndexAckEnabled", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const producer = await client.createProducer({ topic, batchingMaxPublishDelayMs: 10_000 });
    const config: ConsumerConfig = { topic, subscription: "s", subscriptionInitialPosition: "Earliest" };
    await sendBatch(producer, numbered(5));
    for (const [batchIndexAckEnabled, rest] of [
      [false, 5],
      [true, 3],
    ] as const) {
      const consumer = await client.subscribe({ ...config, batchIndexAckEnabled });
      for (let i = 0; i < 2; i++) await consumer.acknowledge(await consumer.receive(20_000));
      await consumer.close();
      const again = await client.subscribe(config);
      expect(await receiveTexts(again, rest)).toEqual(numbered(rest, 5 - rest));
      await again.close();
    }
  });

  behaviour("redelivers negatively acknowledged messages, then dead-letters them", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const deadLetterPolicy = {
      deadLetterTopic: `${topic}-dead`,
      maxRedeliverCount: 2,
      initialSubscriptionName: "undertaker",
    };
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      nAckRedeliverTimeoutMs: 100,
      deadLetterPolicy,
    });
    await sendTexts(await client.createProducer({ topic }), ["bad"]);
    const counts: number[] = [];
    for (let i = 0; i < 3; i++) {
      const message = await consumer.receive(20_000);
      counts.push(message.getRedeliveryCount());
      if (i === 0) consumer.negativeAcknowledge(message);
      else consumer.negativeAcknowledgeId(message.getMessageId());
    }
    expect(counts).toEqual([0, 1, 2]);
    await eventually(async () => {
      expect(await context.admin.topics.getSubscriptions(deadLetterPolicy.deadLetterTopic)).toEqual(["undertaker"]);
    });
    const dead = await client.subscribe({ topic: deadLetterPolicy.deadLetterTopic, subscription: "undertaker" });
    expect(await receiveTexts(dead, 1)).toEqual(["bad"]);
  });

  behaviour("follows the batch receive policy", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const batchReceivePolicy = { maxNumMessages: 3, timeoutMs: 20_000 };
    const consumer = await client.subscribe({ topic, subscription: "s", batchReceivePolicy });
    const shortTimeout = await client.subscribe({ topic, subscription: "t", batchReceivePolicy: { timeoutMs: 50 } });
    expect(await shortTimeout.batchReceive()).toEqual([]);
    await sendTexts(await client.createProducer({ topic }), numbered(6));
    expect(textsOf(await consumer.batchReceive())).toEqual(numbered(3));
    expect(textsOf(await consumer.batchReceive())).toEqual(numbered(3, 3));
  });

  behaviour("seeks by message id and by timestamp", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const ids = await sendTexts(producer, numbered(10));
    expect(await consumer.seek(ids[5] ?? MessageId.latest())).toBeNull();
    expect(await receiveTexts(consumer, 1)).toEqual(["m-6"]);
    expect(await consumer.seekTimestamp(Date.now() - 100_000)).toBeNull();
    expect(await receiveTexts(consumer, 10)).toEqual(numbered(10));
    await consumer.seek(MessageId.latest());
    await expect(consumer.receive(200)).rejects.toThrow("TimeOut");
    await consumer.seek(MessageId.earliest());
    expect(await receiveTexts(consumer, 1)).toEqual(["m-0"]);
  });

  behaviour("consumes several topics, or all that match a pattern", async (context) => {
    const client = connectClient(context);
    const names = ["a", "b"].map((name) => `${context.topic}-${name}`);
    const producers = await Promise.all(names.map((topic) => client.createProducer({ topic })));
    const patterns: Partial<ConsumerConfig>[] = [
      { topics: [...names, names[0] ?? ""] },
      { topicsPattern: `${context.topic}-[a-z]`, regexSubscriptionMode: "AllTopics" },
      // `topicsPattern` takes precedence over `topics` and `topic`.
      { topicsPattern: `${context.topic}-.*`, topics: ["persistent://public/none/x"], topic: context.topic },
    ];
    for (const [index, topics] of patterns.entries()) {
      const consumer = await client.subscribe({ ...topics, subscription: `s${index}` });
      await Promise.all(producers.map((producer) => sendTexts(producer, numbered(5))));
      expect((await receiveTexts(consumer, 10)).sort()).toEqual([...numbered(5), ...numbered(5)].sort());
      await consumer.close();
    }
  });

  behaviour("supports sticky hash ranges", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const join = (start: number, end: number) =>
      client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "KeyShared",
        keySharedPolicy: { keyShareMode: "Sticky", stickyRanges: [{ start, end }] },
      });
    const [low, high] = [await join(0, 32_767), await join(32_768, 65_535)];
    await expect(join(0, 1)).rejects.toThrow("Failed to create consumer: ResultConsumerAssignError");
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    await Promise.all(numbered(40).map((key) => producer.send({ data: Buffer.from(key), partitionKey: key })));
    const received = { low: 0, high: 0 };
    const take = async (name: "low" | "high", consumer: typeof low): Promise<void> => {
      while (received.low + received.high < 40) {
        await consumer.receive(100).then(
          () => (received[name] += 1),
          () => {},
        );
      }
    };
    await Promise.all([take("low", low), take("high", high)]);
    expect([received.low > 0, received.high > 0]).toEqual([true, true]);
    const spread = { keyShareMode: "AutoSplit", allowOutOfOrderDelivery: true } as const;
    await client.subscribe({ topic, subscription: "t", subscriptionType: "KeyShared", keySharedPolicy: spread });
  });

  behaviour("retains no messages after unsubscribe", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const config: ConsumerConfig = { topic, subscription: "s", properties: { a: "b" } };
    const producer = await client.createProducer({ topic });
    expect(await (await client.subscribe(config)).unsubscribe()).toBeNull();
    await sendTexts(producer, ["lost"]);
    const consumer = await client.subscribe(config);
    await sendTexts(producer, ["found"]);
    expect(await receiveTexts(consumer, 1)).toEqual(["found"]);
  });

  behaviour("uses the official client's error messages", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const subscribe = (config: object) =>
      expect(client.subscribe({ topic, subscription: "s", ...config } as ConsumerConfig)).rejects;
    const none = "Topic, topics or topicsPattern is required and must be specified as a string when creating consumer";
    await subscribe({ topic: undefined }).toThrow(none);
    await subscribe({ topic: 0, topics: [0, true], topicsPattern: 7 }).toThrow(none);
    const missing = "Subscription is required and must be specified as a string when creating consumer";
    await subscribe({ subscription: 0 }).toThrow(missing);
    await subscribe({ ackTimeoutMs: 9999 }).toThrow("Ack timeout should be 0 or greater than or equal to 10000");
    await subscribe({ nAckRedeliverTimeoutMs: -12 }).toThrow("NAck timeout should be greater than or equal to zero");
    await subscribe({ batchReceivePolicy: { maxNumBytes: 0, timeoutMs: -1 } }).toThrow(
      "At least one of maxNumMessages, maxNumBytes and timeoutMs must be specified.",
    );
    await subscribe({
      keySharedPolicy: { stickyRanges: [{ start: 2, end: 1 }] },
      subscriptionType: "KeyShared",
    }).toThrow("Invalid sticky range at index 0: start (2) > end (1)");
    await subscribe({ topic: "persistent://public/none/t" }).toThrow("Failed to create consumer: TopicNotFound");
    await subscribe({ readCompacted: true, subscriptionType: "Shared" }).toThrow(
      "Failed to create consumer: InvalidConfiguration",
    );
    await subscribe({ readCompacted: true, topic: `non-${topic}` }).toThrow(
      "Failed to create consumer: InvalidConfiguration",
    );
    await subscribe({ subscriptionType: "Key_Shared" }).toThrow("Failed to create consumer: InvalidConfiguration");
    await client.subscribe({ topic, subscription: "s", ackTimeoutMs: 10_000 });
    await subscribe({}).toThrow("Failed to create consumer: ConsumerBusy");
  });
});
