import type { ProducerConfig, ProducerMessage } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import { connectClient, receiveTexts, sendTexts } from "../../../src/pulsar-client/connect-client.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";

onEachBroker("pulsar-client: Producer", (behaviour) => {
  behaviour("publishes every message field, with and without batching", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const message: ProducerMessage = {
      data: Buffer.from("payload"),
      properties: { schlüssel: "wert" },
      eventTimestamp: 1_234_567,
      sequenceId: 42,
      partitionKey: "key",
      orderingKey: "order",
      disableReplication: true,
    };
    for (const batchingEnabled of [true, false]) {
      const producer = await client.createProducer({ topic, batchingEnabled, producerName: `p-${batchingEnabled}` });
      expect([producer.getProducerName(), producer.getTopic()]).toEqual([`p-${batchingEnabled}`, topic]);
      const before = Date.now();
      const id = await producer.send(message);
      const received = await consumer.receive(20_000);
      expect(received.getMessageId().toString()).toBe(id.toString());
      expect(id.toString()).toMatch(/^\(\d+,\d+,-1,-?\d+\)$/u);
      expect(received.getData()).toEqual(Buffer.from("payload"));
      expect(received.getProperties()).toEqual({ schlüssel: "wert" });
      expect(received.getEventTimestamp()).toBe(1_234_567);
      expect(received.getPublishTimestamp()).toBeGreaterThanOrEqual(before);
      expect(received.getPartitionKey()).toBe("key");
      expect(received.getOrderingKey()).toBe("order");
      expect(received.getProducerName()).toBe(`p-${batchingEnabled}`);
      expect(received.getTopicName()).toBe(topic);
      expect(received.getRedeliveryCount()).toBe(0);
      expect([received.isReplicated(), received.getReplicatedFrom()]).toEqual([false, ""]);
      expect(received.getEncryptionContext()).toBeNull();
    }
  });

  behaviour("returns empty values for unset fields", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    await producer.send({} as ProducerMessage);
    const message = await consumer.receive(20_000);
    expect(message.getData()).toEqual(Buffer.alloc(0));
    expect(JSON.stringify(message.getProperties())).toBe("{}");
    expect([message.getPartitionKey(), message.getOrderingKey(), message.getEventTimestamp()]).toEqual(["", "", 0]);
    // The official client sends an empty payload when `data` is a string.
    await expect(producer.send({ data: "text" } as unknown as ProducerMessage)).rejects.toMatchObject({
      message: "Failed to send message: InvalidMessage",
      code: "INVALID_MESSAGE",
    });
  });

  behaviour("routes keys like the official client by default", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 7);
    const client = connectClient(context);
    const partitions = async (config: Partial<ProducerConfig>): Promise<string[]> => {
      const producer = await client.createProducer({ topic, ...config });
      const ids = await Promise.all(
        ["a", "key-1", "한국어"].map((partitionKey) => producer.send({ data: Buffer.from("x"), partitionKey })),
      );
      return ids.map((id) => id.toString().split(",")[2] ?? "");
    };
    // The partitions that the C++ client chose.
    expect(await partitions({})).toEqual(["4", "2", "6"]);
    expect(await partitions({ messageRoutingMode: "UseSinglePartition" })).toEqual(["4", "2", "6"]);
    expect(await partitions({ hashingScheme: "JavaStringHash" })).toEqual(["6", "4", "2"]);
    expect((await partitions({ hashingScheme: "Murmur3_32Hash" })).slice(0, 2)).toEqual(["4", "6"]);
  });

  behaviour("routes messages without a key by messageRoutingMode", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connectClient(context);
    const partitions = async (config: Partial<ProducerConfig>): Promise<string[]> => {
      const producer = await client.createProducer({ topic, batchingEnabled: false, ...config });
      const ids = await sendTexts(producer, numbered(6));
      return ids.map((id) => id.toString().split(",")[2] ?? "");
    };
    expect(new Set(await partitions({}))).toEqual(new Set(["0", "1", "2"]));
    expect(new Set(await partitions({ messageRoutingMode: "UseSinglePartition" })).size).toBe(1);
    const messageRouter: ProducerConfig["messageRouter"] = (message, { numPartitions }) =>
      numPartitions - Number(message.getData().toString().slice(2)) - 1;
    const custom = await client.createProducer({ topic, messageRoutingMode: "CustomPartition", messageRouter });
    const ids = await sendTexts(custom, numbered(3));
    expect(ids.map((id) => id.toString().split(",")[2])).toEqual(["2", "1", "0"]);
    await expect(custom.send({ data: Buffer.from("m-3") })).rejects.toThrow("Failed to send message: UnknownError");
    // A router is ignored unless the mode is CustomPartition.
    const ignored = await client.createProducer({ topic, messageRouter: () => 17 });
    await sendTexts(ignored, ["x"]);
  });

  behaviour("compresses, chunks and batches by key", async (context) => {
    const client = connectClient(context);
    const topic = context.newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    for (const compressionType of ["None", "Zlib", "LZ4", "ZSTD", "SNAPPY"] as const) {
      const producer = await client.createProducer({ topic, compressionType });
      await producer.send({ data: Buffer.from(compressionType.repeat(1000)) });
      expect(await receiveTexts(consumer, 1)).toEqual([compressionType.repeat(1000)]);
    }
    const chunking = await client.createProducer({ topic, batchingEnabled: false, chunkingEnabled: true });
    const large = Buffer.alloc(11 * 1024 * 1024, "large");
    const id = await chunking.send({ data: large });
    const message = await consumer.receive(20_000);
    expect(message.getData().equals(large)).toBe(true);
    expect(message.getMessageId().toString()).toBe(id.toString());
    expect(id.toString()).toMatch(/^\(\d+,\d+,-1,-1\);\(\d+,\d+,-1,-1\)$/u);
    await consumer.acknowledge(message);

    const config = { topic, batchingType: "KeyBasedBatching", batchingMaxPublishDelayMs: 3_600_000 } as const;
    const byKey = await client.createProducer(config);
    const sends = ["A", "B", "C", "B", "C", "A"].map((partitionKey, index) =>
      byKey.send({ data: Buffer.from(`${partitionKey}${index}`), partitionKey }),
    );
    await byKey.flush();
    await Promise.all(sends);
    expect(await receiveTexts(consumer, 6)).toEqual(["A0", "A5", "B1", "B3", "C2", "C4"]);
  });

  behaviour("loses no key-based batch to deduplication", async (context) => {
    const { namespace } = context;
    await context.admin.namespaces.setDeduplicationStatus(namespace, true);
    const topic = `persistent://${namespace}/orders`;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const config = { topic, batchingType: "KeyBasedBatching", batchingMaxPublishDelayMs: 3_600_000 } as const;
    const publish = async (producerName: string, keys: string, firstId?: number): Promise<void> => {
      const producer = await client.createProducer({ ...config, producerName });
      const sends = keys.split("").map((partitionKey, index) => {
        const id = firstId === undefined ? {} : { sequenceId: firstId + index };
        return producer.send({ data: Buffer.from(`${partitionKey}${index}`), partitionKey, ...id });
      });
      await producer.flush();
      await Promise.all(sends);
      await producer.close();
    };

    await publish("automatic", "ABBA");
    await publish("automatic", "CDC");
    expect(await receiveTexts(consumer, 7)).toEqual(["A0", "A3", "B1", "B2", "C0", "C2", "D1"]);

    // With its own ids, an application can publish everything again, and only the new message is stored.
    await publish("explicit", "ABBA", 1);
    await publish("explicit", "ABBAC", 1);
    expect(await receiveTexts(consumer, 5)).toEqual(["B1", "B2", "A0", "A3", "C4"]);
  });

  behaviour("supports deliverAfter and deliverAt", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
    const producer = await client.createProducer({ topic });
    const start = Date.now();
    const later = producer.send({ data: Buffer.from("later"), deliverAfter: 1500 });
    const latest = producer.send({ data: Buffer.from("latest"), deliverAfter: 1, deliverAt: start + 3000 });
    await Promise.all([later, latest, producer.send({ data: Buffer.from("now") })]);
    expect(await receiveTexts(consumer, 3)).toEqual(["now", "later", "latest"]);
    // Apache Pulsar may deliver up to one tick early.
    expect(Date.now() - start).toBeGreaterThanOrEqual(2000);
  });

  behaviour("honours initialSequenceId and maxPendingMessages", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const plain = await client.createProducer({ topic, initialSequenceId: 41, batchingMaxPublishDelayMs: 10_000 });
    const consumer = await context.connect().subscribe({ topic, subscription: "s" });
    const sent = sendTexts(plain, ["a", "b"]);
    await plain.flush();
    await sent;
    expect((await consumer.receive({ timeoutMs: 20_000 })).sequenceId).toBe(42n);

    const bounded = { topic, maxPendingMessages: 2, batchingMaxPublishDelayMs: 10_000 };
    const full = await client.createProducer(bounded);
    const [one, two] = [full.send({ data: Buffer.from("1") }), full.send({ data: Buffer.from("2") })];
    await expect(full.send({ data: Buffer.from("3") })).rejects.toThrow("Failed to send message: ProducerQueueIsFull");
    expect(await full.flush()).toBeNull();
    await Promise.all([one, two]);
    const blocking = await client.createProducer({ ...bounded, blockIfQueueFull: true, batchingMaxMessages: 2 });
    await sendTexts(blocking, numbered(20));
  });

  behaviour("enforces access modes and reports the official result names", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const first = await client.createProducer({ topic, accessMode: "Exclusive" });
    await expect(client.createProducer({ topic, accessMode: "Exclusive" })).rejects.toMatchObject({
      message: "Failed to create producer: ResultProducerFenced",
      result: "ResultProducerFenced",
      code: "PRODUCER_FENCED",
    });
    const fencing = await client.createProducer({ topic, accessMode: "ExclusiveWithFencing" });
    await expect(first.send({ data: Buffer.from("x") })).rejects.toThrow(
      "Failed to send message: ResultProducerFenced",
    );
    const waiting = client.createProducer({ topic, accessMode: "WaitForExclusive" });
    expect(await fencing.close()).toBeNull();
    const last = await waiting;
    expect(last.isConnected()).toBe(true);
    await last.close();
    expect(last.isConnected()).toBe(false);
    await expect(last.close()).rejects.toThrow("Failed to close producer: AlreadyClosed");
    await expect(last.send({ data: Buffer.from("x") })).rejects.toThrow("Failed to send message: AlreadyClosed");
    await expect(last.flush()).rejects.toThrow("Failed to flush producer: AlreadyClosed");
  });

  behaviour("uses the official client's error messages", async (context) => {
    const client = connectClient(context);
    const create = (config: object) => expect(client.createProducer(config as ProducerConfig)).rejects;
    await create({}).toThrow("Topic is required and must be specified as a string when creating producer");
    await create({ topic: 0 }).toThrow("Topic is required and must be specified as a string when creating producer");
    await create({ topic: "persistent://public/none/t" }).toThrow("Failed to create producer: TopicNotFound");
    await create({ topic: "persistent://a/b" }).toThrow("Failed to create producer: InvalidTopicName");
    await create({ topic: context.topic, schema: { schemaType: "Text" } }).toThrow(
      new TypeError("Unknown schemaType: Text"),
    );
    // The official client silently falls back to the default.
    await create({ topic: context.topic, hashingScheme: "murmur" }).toMatchObject({
      message: "Failed to create producer: InvalidConfiguration",
      cause: { problems: [{ option: "hashingScheme", given: '"murmur"' }] },
    });
    const producer = await client.createProducer({ topic: context.topic, producerName: "one" });
    await create({ topic: context.topic, producerName: "one" }).toThrow("Failed to create producer: ProducerBusy");
    const tooLarge = producer.send({ data: Buffer.alloc(6 * 1024 * 1024) });
    await expect(tooLarge).rejects.toThrow("Failed to send message: MessageTooBig");
    await context.admin.topics.terminateTopic(context.topic);
    await expect(producer.send({ data: Buffer.from("x") })).rejects.toThrow("Failed to send message: TopicTerminated");
  });

  behaviour("flushes pending messages when the producer or client closes", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await connectClient(context).subscribe({ topic, subscription: "s" });
    const config = { topic, batchingMaxPublishDelayMs: 10_000 };
    const producer = await client.createProducer(config);
    const first = sendTexts(producer, numbered(500));
    expect(await producer.close()).toBeNull();
    await first;
    const second = sendTexts(await client.createProducer(config), numbered(500, 500));
    expect(await client.close()).toBeNull();
    await second;
    expect(await receiveTexts(consumer, 1000)).toEqual(numbered(1000));
    // A second close must reject in a way that the caller can catch.
    await expect(client.close()).rejects.toThrow("Failed to close client: AlreadyClosed");
    await expect(client.createProducer(config)).rejects.toThrow("Failed to create producer: AlreadyClosed");
  });
});
