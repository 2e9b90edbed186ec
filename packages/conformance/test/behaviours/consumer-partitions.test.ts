// @module-tag proxy
import { MessageId } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";

const earliest = { subscription: "s", subscriptionInitialPosition: "Earliest" } as const;

onEachBroker("a partitioned consumer", (behaviour) => {
  behaviour("receives from every partition and reports the partition index", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const consumer = await client.subscribe({ topic, ...earliest });
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    await sendAll(producer, numbered(30));
    const messages = await receive(consumer, 30);
    expect(texts(messages).sort()).toEqual(numbered(30).sort());
    expect(new Set(messages.map(({ messageId }) => messageId.partitionIndex))).toEqual(new Set([0, 1, 2]));
  });

  behaviour(
    "routes acknowledgements to the right partition, even for deserialized ids",
    async ({ connect, topic, admin }) => {
      await admin.topics.createPartitionedTopic(topic, 3);
      const client = connect();
      const first = await client.subscribe({ topic, ...earliest });
      await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(12));
      const messages = await receive(first, 12);
      await first.acknowledge(messages.slice(0, 3));
      for (const { messageId } of messages.slice(3, 6)) {
        await first.acknowledge(MessageId.fromBytes(messageId.toBytes()));
      }
      await first.close();
      const again = await client.subscribe({ topic, ...earliest });
      expect(texts(await receive(again, 6)).sort()).toEqual(texts(messages.slice(6)).sort());
      expect(texts(await receiveRest(again))).toEqual([]);
    },
  );

  behaviour("seeks every partition to the earliest position", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const consumer = await client.subscribe({ topic, ...earliest });
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(10));
    await consumer.acknowledge(await receive(consumer, 10));
    await consumer.seek(MessageId.earliest);
    expect(texts(await receive(consumer, 10)).sort()).toEqual(numbered(10));
    await consumer.unsubscribe();
  });

  behaviour("discovers new partitions", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 1);
    const client = connect();
    const consumer = await client.subscribe({ topic, ...earliest, autoUpdatePartitionsIntervalMs: 100 });
    await admin.topics.updatePartitionedTopic(topic, 3);
    await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(12));
    expect(texts(await receive(consumer, 12)).sort()).toEqual(numbered(12).sort());
  });
});
