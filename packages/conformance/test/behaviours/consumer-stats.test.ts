import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../src/suite/receiving.ts";

onEachBroker("the broker's consumer statistics", (behaviour) => {
  behaviour("cover each partition", async ({ admin, connect, topic }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      consumerName: "c",
      receiverQueueSize: 2,
    });
    const producer = await client.createProducer({
      topic: `${topic}-partition-1`,
      batchingMaxMessages: 3,
      batchingMaxPublishDelayMs: 10_000,
    });
    await sendAll(producer, numbered(3));
    await eventually(async () => {
      const stats = await consumer.getBrokerConsumerStats();
      expect(stats?.toSorted((a, b) => a.topic.localeCompare(b.topic))).toMatchObject([
        { topic: `${topic}-partition-0`, consumerName: "c", type: "Shared", msgBacklog: 0, availablePermits: 2 },
        { topic: `${topic}-partition-1`, msgBacklog: 1, unackedMessages: 3, availablePermits: -1 },
      ]);
    });
    await consumer.close();
    await expect(consumer.getBrokerConsumerStats()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });
});
