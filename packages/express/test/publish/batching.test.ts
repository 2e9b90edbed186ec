import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type Message, type PulsarClient, Schema } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { post, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

async function readMessages(client: PulsarClient, topic: string, count: number): Promise<Message<Uint8Array>[]> {
  const consumer = await client.subscribe({ topic, subscription: "all", subscriptionInitialPosition: "Earliest" });
  const messages = [];
  while (messages.length < count) messages.push(await consumer.receive());
  return messages;
}

const entryOf = ({ topic, messageId }: Message<Uint8Array>): string => `${topic} ${messageId.entryId}`;

it.each([0, 4])("batches by key, and keeps the order and sequence ids, with %i partitions", async (partitions) => {
  const topic = broker.topic();
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const keys = [
    { key: "a" },
    {},
    { key: "b" },
    { key: "a" },
    { key: "a", orderingKey: Buffer.from("x") },
    { key: "e" },
  ];
  const sent = [...keys, ...keys].flatMap((key) => [key, key]);
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().post("/", pulsar.middleware(), async (request, response) => {
    await Promise.all(sent.map((key, n) => request.pulsar.publish(topic, n, { ...key, sequenceId: n })));
    response.end();
  });
  await post((await serve(app)).url, {});

  const messages = await readMessages(pulsar.client, topic, sent.length);
  const keyByEntry = new Map<string, unknown>();
  const lastByPartition = new Map<string, number>();
  for (const message of messages) {
    const n = Number(message.data.toString());
    expect(Number(message.sequenceId)).toBe(n);
    expect(n).toBeGreaterThan(lastByPartition.get(message.topic) ?? -1);
    expect(keyByEntry.get(entryOf(message)) ?? sent[n]).toEqual(sent[n]);
    lastByPartition.set(message.topic, n);
    keyByEntry.set(entryOf(message), sent[n]);
  }
  expect(keyByEntry.size).toBeLessThan(sent.length);
});

it.each([
  { name: "by default", entries: 2 },
  { name: "with a schema", route: { schema: Schema.json() }, entries: 2 },
  { name: "with a batchingType", producer: { batchingType: "MixedKeys" as const }, entries: 1 },
  { name: "with a batcher", producer: { batcher: () => "" }, entries: 1 },
])("stores two keys of a route in $entries entries $name", async ({ route, producer, entries }) => {
  const topic = broker.topic();
  const pulsar = pulsarFor({
    serviceUrl: broker.serviceUrl,
    producer: { batchingMaxMessages: 2, batchingMaxPublishDelayMs: 9000, ...producer },
  });
  const { url } = await serve(
    express().post("/", express.json(), pulsar.publish({ topic, key: ({ body }) => body.key, ...route })),
  );
  await Promise.all(["a", "b"].map((key) => post(url, { key })));
  expect(new Set((await readMessages(pulsar.client, topic, 2)).map(entryOf)).size).toBe(entries);
});

it("stores each message by itself on a route without batching, beside a route that batches", async () => {
  const topic = broker.topic();
  const producer = { batchingMaxMessages: 2, batchingMaxPublishDelayMs: 600_000 };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, producer });
  const app = express().use(express.json());
  app.post("/alone", pulsar.publish({ topic, batchingEnabled: false })).post("/batched", pulsar.publish({ topic }));
  const { url } = await serve(app);
  for (const path of ["alone", "batched"]) await Promise.all([post(`${url}/${path}`, {}), post(`${url}/${path}`, {})]);
  const messages = await readMessages(pulsar.client, topic, 4);
  expect(messages.map(({ messageId }) => messageId.batchIndex)).toEqual([-1, -1, 0, 1]);
});
