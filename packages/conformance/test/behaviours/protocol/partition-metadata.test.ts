// @module-tag long-on-pulsar
import { type CommandPartitionedTopicMetadata, serverErrorName } from "@pulsewire/protocol";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import type { RawClient } from "../../../src/raw/raw-client.ts";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

async function partitions(
  client: RawClient,
  topic: string,
  fields: Partial<CommandPartitionedTopicMetadata> = {},
): Promise<number | string | undefined> {
  const answer = await client.ask("PARTITIONED_METADATA", { topic, ...fields }, "PARTITIONED_METADATA_RESPONSE");
  return answer.response === 1 ? serverErrorName(answer.error ?? -1) : answer.partitions;
}

onEachBroker("protocol: partition metadata", (behaviour) => {
  behaviour("returns 0 for a missing topic", async ({ connectRaw, topic }) => {
    expect(await partitions(await connectRaw(), topic)).toBe(0);
  });

  behaviour("returns 0 for a non-partitioned topic", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await partitions(await connectRaw(), topic)).toBe(0);
  });

  behaviour("returns the partition count of a partitioned topic", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    expect(await partitions(await connectRaw(), topic)).toBe(3);
  });

  behaviour("reflects added partitions", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.updatePartitionedTopic(topic, 5);
    expect(await partitions(await connectRaw(), topic)).toBe(5);
  });

  behaviour("returns 0 for a single partition", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    expect(await partitions(await connectRaw(), `${topic}-partition-0`)).toBe(0);
  });

  behaviour("returns TopicNotFound for an out-of-range partition", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    expect(await partitions(await connectRaw(), `${topic}-partition-3`)).toBe("TopicNotFound");
  });

  behaviour("returns TopicNotFound when auto-creation is off", async ({ connectRaw, topic }) => {
    const fields = { metadataAutoCreationEnabled: false };
    expect(await partitions(await connectRaw(), topic, fields)).toBe("TopicNotFound");
  });

  behaviour("returns TopicNotFound for a missing namespace", async ({ connectRaw, newTopic }) => {
    expect(await partitions(await connectRaw(), newTopic("public/missing"))).toBe("TopicNotFound");
  });

  behaviour("returns InvalidTopicName for an invalid name", async ({ connectRaw }) => {
    expect(await partitions(await connectRaw(), "carrier-pigeon://a/b/c")).toBe("InvalidTopicName");
  });

  behaviour("allows a partitioned topic's base name to be used directly, before 4.2", async (context) => {
    const { connectRaw, topic, admin, since } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = await connectRaw();
    if (since("4.2")) {
      await expect(subscribe(client, topic)).rejects.toThrow("Found partitioned metadata for non-partitioned topic");
      expect(await errorName(client.request("PRODUCER", { topic, producerId: 9 }))).toBe("NotAllowedError");
      return;
    }
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    const producer = await createProducer(client, topic);
    await producer.send("plain");
    expect((await consumer.next()).texts).toEqual(["plain"]);
  });

  behaviour("sets the partition in delivered message ids but not in receipts", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = await connectRaw();
    const consumer = await subscribe(client, `${topic}-partition-1`);
    consumer.flow(1);
    const receipt = await (await createProducer(client, `${topic}-partition-1`)).send("x");
    expect(receipt.messageId?.partition).toBeUndefined();
    expect((await consumer.next()).id.partition).toBe(1);
  });

  behaviour("sets partition -1 on a non-partitioned topic", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    await (await createProducer(client, topic)).send("x");
    expect((await consumer.next()).id.partition).toBe(-1);
  });
});
