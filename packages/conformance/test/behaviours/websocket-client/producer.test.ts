// @module-tag quick
import { MessageId, Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { receiveWhenDue } from "../../../src/suite/delayed-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered, receive, texts } from "../../../src/suite/receiving.ts";
import { connectWebSocket } from "../../../src/suite/web-socket.ts";

const schema = Schema.string;

onEachBroker("a WebSocket producer", (behaviour) => {
  behaviour("publishes every message field and returns the id that consumers see", async (context) => {
    const { connect, topic } = context;
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    const producer = await connectWebSocket(context).createProducer({
      topic,
      schema,
      name: "p",
      initialSequenceId: 41,
    });
    const eventTime = Date.parse("2021-10-29T16:01:38.967Z");
    const ids = [
      await producer.send({ value: "all", key: "k", properties: { a: "1", ü: "ß" }, eventTime }),
      await producer.send({ value: "" }),
      await producer.send({ value: "local", replicationClusters: ["standalone"] }),
    ];
    const messages = await receive(consumer, 3);
    expect(messages.map(({ messageId }) => messageId.toBase64())).toEqual(ids);
    expect(messages[0]).toMatchObject({ key: "k", properties: { a: "1", ü: "ß" }, eventTime, producerName: "p" });
    expect(texts(messages)).toEqual(["all", "", "local"]);
    expect(messages.map(({ sequenceId }) => sequenceId)).toEqual([42n, 43n, 44n]);
  });

  behaviour("publishes 1,000 concurrent messages in order", async (context) => {
    const { connect, topic } = context;
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    const producer = await connectWebSocket(context).createProducer({ topic, schema, maxPendingMessages: 100 });
    await Promise.all(numbered(1000).map((value) => producer.send({ value })));
    expect(texts(await receive(consumer, 1000))).toEqual(numbered(1000));
    expect(producer.statistics()).toMatchObject({ totalMsgsSent: 1000, totalSendFailed: 0, pendingQueueSize: 0 });
  });

  behaviour("enables batching and compression without overflowing the service's queue", async (context) => {
    const { connect, topic } = context;
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    const client = connectWebSocket(context);
    for (const compressionType of ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const) {
      const producer = await client.createProducer({
        topic,
        schema,
        compressionType,
        batchingEnabled: true,
        batchingMaxMessages: 10,
        batchingMaxPublishDelayMs: 50,
        maxPendingMessages: 20,
      });
      await Promise.all(numbered(100).map((value) => producer.send({ value })));
      const messages = await receive(consumer, 100);
      expect(texts(messages)).toEqual(numbered(100));
      expect(messages.some(({ messageId }) => messageId.batchIndex > 0)).toBe(true);
      await producer.close();
    }
  });

  behaviour("routes keys as the binary client does, with either hash", async (context) => {
    const { admin, connect } = context;
    const client = connectWebSocket(context);
    for (const hashingScheme of ["JavaStringHash", "Murmur3_32Hash"] as const) {
      const topic = context.newTopic();
      await admin.topics.createPartitionedTopic(topic, 4);
      const binary = await connect().createProducer({ topic, hashingScheme });
      const messageRoutingMode = "RoundRobinPartition";
      const producer = await client.createProducer({ topic, schema, hashingScheme, messageRoutingMode });
      for (const key of numbered(12)) {
        const [one, other] = [await binary.send({ key, value: Buffer.of() }), await producer.send({ key, value: "" })];
        expect([key, MessageId.fromBase64(other).partitionIndex]).toEqual([key, one.partitionIndex]);
      }
    }
  });

  behaviour("delays messages for a shared subscription", async (context) => {
    const { connect, topic } = context;
    const consumer = await connect().subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
    const producer = await connectWebSocket(context).createProducer({ topic, schema });
    const startMs = Date.now();
    await producer.send({ value: "after", deliverAfterMs: 3000 });
    await producer.send({ value: "at", deliverAt: startMs + 1500 });
    await producer.send({ value: "now" });
    const due = { now: 0, at: startMs + 1500, after: startMs + 3000 };
    await receiveWhenDue(context.broker, due, async () => texts(await receive(consumer, 1)).join());
  });

  behaviour("supports special characters in names and non-persistent topics", async (context) => {
    const client = connectWebSocket(context);
    const odd = `${context.topic} b+ü%2F&?=#`;
    for (const topic of [odd, context.topic.replace("persistent", "non-persistent")]) {
      const consumer = await client.subscribe({ topic, subscription: "s 1+ü", schema });
      const producer = await client.createProducer({ topic, schema });
      await producer.send({ value: topic });
      expect((await consumer.receive({ timeoutMs: 20_000 })).value).toBe(topic);
    }
  });

  behaviour("rejects sends and new producers on a terminated topic", async (context) => {
    const { admin, topic } = context;
    const client = connectWebSocket(context);
    const producer = await client.createProducer({ topic, schema });
    await producer.send({ value: "a" });
    await admin.topics.terminateTopic(topic);
    const terminated = { code: "TOPIC_TERMINATED", retryable: false };
    await expect(producer.send({ value: "b" })).rejects.toMatchObject({ ...terminated, apiErrorCode: 8 });
    await expect(client.createProducer({ topic })).rejects.toMatchObject({ ...terminated, httpStatus: 503 });
  });

  behaviour("maps rejected handshakes to typed errors", async (context) => {
    const { admin, topic } = context;
    const client = connectWebSocket(context, { operationTimeoutMs: 5000 });
    await client.createProducer({ topic, name: "p" });
    await expect(client.createProducer({ topic, name: "p" })).rejects.toMatchObject({
      code: "PRODUCER_BUSY",
      httpStatus: 409,
      producerName: "p",
    });
    const missing = "persistent://public/no-such-namespace/t";
    await expect(client.createProducer({ topic: missing })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    await expect(client.subscribe({ topic: missing, subscription: "s" })).rejects.toMatchObject({
      code: "TOPIC_NOT_FOUND",
    });
    await expect(client.createReader({ topic: missing })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    await client.subscribe({ topic, subscription: "s" });
    await expect(client.subscribe({ topic, subscription: "s" })).rejects.toMatchObject({ code: "CONSUMER_BUSY" });
    expect(await admin.topics.getSubscriptions(topic)).toEqual(["s"]);
  });

  behaviour("rejects messages over the frame limit and publishes one just below it", async (context) => {
    const { topic } = context;
    const producer = await connectWebSocket(context).createProducer({ topic });
    for (const size of [790_000, 10_000_000]) {
      await expect(producer.send({ value: new Uint8Array(size) })).rejects.toMatchObject({ code: "MESSAGE_TOO_BIG" });
    }
    await producer.send({ value: new Uint8Array(786_000) });
    // With a client limit above the service's, only the oversized message fails.
    const unchecked = await connectWebSocket(context).createProducer({ topic, maxTextFrameSizeBytes: 20_000_000 });
    for (const size of [900_000, 10_000_000]) {
      const [small, large] = [
        unchecked.send({ value: new Uint8Array(1) }),
        unchecked.send({ value: new Uint8Array(size) }),
      ];
      await expect(large).rejects.toMatchObject({ code: "MESSAGE_TOO_BIG", closeCode: 1009 });
      await small;
    }
  });
});
