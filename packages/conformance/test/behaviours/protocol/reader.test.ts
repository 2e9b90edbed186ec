// @module-tag long-on-pulsar
import type { PulsarAdmin } from "@pulsewire/admin";
import type { CommandGetLastMessageIdResponse } from "@pulsewire/protocol";
import { INT64_MAX } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import { type RawConsumer, subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const earliest = { ledgerId: -1, entryId: -1 };
const latest = { ledgerId: INT64_MAX, entryId: INT64_MAX };

/** Apache Pulsar removes a reader's subscription and cursor after confirming the close. Until then it is fenced. */
async function untilRemoved({ topics }: PulsarAdmin, topic: string): Promise<void> {
  const remaining = async (): Promise<string[]> => [
    ...(await topics.getSubscriptions(topic)),
    ...Object.keys((await topics.getInternalStats(topic)).cursors),
  ];
  await expect.poll(remaining, { timeout: 20_000 }).toEqual([]);
}

onEachBroker("protocol: readers", (behaviour) => {
  behaviour("includes the entry at the start id", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    const reader = await subscribe(client, topic, { durable: false, startMessageId: ids[1] });
    reader.flow(10);
    expect(await reader.receiveTexts(2)).toEqual(["b", "c"]);
  });

  behaviour("delivers everything when starting at earliest", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const reader = await subscribe(client, topic, { durable: false, startMessageId: earliest });
    reader.flow(10);
    expect(await reader.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("delivers only new messages when starting at latest", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    await producer.send("a");
    const reader = await subscribe(client, topic, { durable: false, startMessageId: latest });
    reader.flow(10);
    await producer.send("b");
    expect(await reader.receiveTexts(1)).toEqual(["b"]);
  });

  behaviour("delivers the whole entry when starting inside a batch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    await producer.send("before");
    const id = await producer.sendBatch(["a", "b", "c"]);
    await producer.send("after");
    const startMessageId = { ...id, batchIndex: 1 };
    const reader = await subscribe(client, topic, { durable: false, startMessageId });
    reader.flow(10);
    expect((await reader.receive(2)).map(({ texts }) => texts)).toEqual([["a", "b", "c"], ["after"]]);
  });

  behaviour("leaves no subscription behind", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const startMessageId = earliest;
    const reader = await subscribe(client, topic, { durable: false, startMessageId, subscription: "reader-x" });
    expect(await admin.topics.getSubscriptions(topic)).toEqual(["reader-x"]);
    await reader.close();
    await untilRemoved(admin, topic);
  });

  behaviour("restarts at the start id regardless of acknowledgements", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const reader = await subscribe(client, topic, { durable: false, startMessageId: earliest });
    await reader.ackCumulative(ids[1] ?? earliest);
    await reader.close();
    await untilRemoved(admin, topic);
    await reader.resubscribe();
    reader.flow(10);
    expect(await reader.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("seeks", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    const reader = await subscribe(client, topic, { durable: false, startMessageId: latest, subscription: "r" });
    await client.ask("SEEK", { consumerId: reader.consumerId, messageId: ids[2] }, "SUCCESS");
    await client.expect("CLOSE_CONSUMER");
    const again = await subscribe(client, topic, { durable: false, startMessageId: ids[2], subscription: "r" });
    again.flow(10);
    expect(await again.receiveTexts(1)).toEqual(["c"]);
  });
});

async function lastId(consumer: RawConsumer): Promise<CommandGetLastMessageIdResponse> {
  const { client, consumerId } = consumer;
  return await client.ask("GET_LAST_MESSAGE_ID", { consumerId }, "GET_LAST_MESSAGE_ID_RESPONSE");
}

onEachBroker("protocol: last message id", (behaviour) => {
  behaviour("returns entry -1 for an empty topic", async ({ connectRaw, topic }) => {
    const { lastMessageId } = await lastId(await subscribe(await connectRaw(), topic));
    expect(lastMessageId.entryId).toBe(-1);
  });

  behaviour("returns batch index -1 for an unbatched message", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    expect((await lastId(consumer)).lastMessageId).toMatchObject({ ...ids[1], partition: -1, batchIndex: -1 });
  });

  behaviour("returns the last index of a batch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const id = await (await createProducer(client, topic)).sendBatch(["a", "b", "c"]);
    expect((await lastId(consumer)).lastMessageId).toMatchObject({ ...id, batchIndex: 2 });
  });

  behaviour("includes the partition index", async ({ connectRaw, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const consumer = await subscribe(await connectRaw(), `${topic}-partition-2`);
    expect((await lastId(consumer)).lastMessageId.partition).toBe(2);
  });

  behaviour("includes the mark-delete position", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.ackCumulative(ids[1] ?? earliest);
    expect((await lastId(consumer)).consumerMarkDeletePosition).toMatchObject({ ...ids[1] });
  });

  behaviour("rejects a non-persistent topic", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic.replace("persistent", "non-persistent"));
    expect((await client.request("GET_LAST_MESSAGE_ID", { consumerId })).type).toBe("ERROR");
  });

  behaviour("rejects an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    expect(await errorName(client.request("GET_LAST_MESSAGE_ID", { consumerId: 4711 }))).toBe("MetadataError");
  });
});
