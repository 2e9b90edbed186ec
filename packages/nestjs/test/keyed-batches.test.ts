import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type MessageId, Schema } from "@pulsewire/client";
import type { ProducerSettings } from "@pulsewire/client/internal";
import { lastValueFrom } from "rxjs";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { PulsarRecord } from "../src/index.ts";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

const orderingKey = Buffer.from("o");
const RECORDS = [
  { key: "a" },
  { key: "a" },
  { key: "b" },
  { key: "a" },
  {},
  {},
  { key: "" },
  { key: "", orderingKey },
].map((options, n) => new PulsarRecord(n, options));
const ENTRIES = [0, 0, 1, 2, 3, 3, 4, 5];

const entriesOf = (ids: readonly MessageId[]): number[] => ids.map(({ entry }) => Number(entry));

const proxyWith = (test: TestContext, producer: ProducerSettings) =>
  createProxy(test, { client: { serviceUrl: pulsar.serviceUrl }, producer });

async function emitBatch(test: TestContext, producer: ProducerSettings, events: unknown[], topic = pulsar.topic()) {
  return (await lastValueFrom(proxyWith(test, producer).emitBatch(topic, events))).map(({ messageId }) => messageId);
}

describe.for<ProducerSettings>([{}, { batchingEnabled: true }, { batchingMaxMessages: 50 }])("with %j", (producer) => {
  it("batches only consecutive events with one key", async (test) => {
    expect(entriesOf(await emitBatch(test, producer, RECORDS))).toEqual(ENTRIES);
    const proxy = proxyWith(test, producer);
    const topic = pulsar.topic();
    const receipts = await Promise.all(RECORDS.map((record) => lastValueFrom(proxy.emit(topic, record))));
    expect(entriesOf(receipts.map(({ messageId }) => messageId))).toEqual(ENTRIES);
  });

  it("separates keys that the schema derives", async (test) => {
    const schema = Schema.keyValue(Schema.string, Schema.string, "SEPARATED") as Schema<unknown>;
    const events = ["a", "b"].map((key) => ({ key, value: "" }));
    expect(entriesOf(await emitBatch(test, { ...producer, schema }, events))).toEqual([0, 1]);
  });

  it("mixes keys on a non-persistent topic, which would drop a burst of small entries", async (test) => {
    const ids = await emitBatch(test, producer, RECORDS, "non-persistent://public/default/readings");
    expect(ids.map(({ batchIndex }) => batchIndex)).toEqual([...RECORDS.keys()]);
  });
});

it("separates the keys of batched requests", async (test) => {
  const topic = pulsar.topic();
  const client = { serviceUrl: pulsar.serviceUrl };
  await listen(createServer(test, { client }, topic, (_, context) => Number(context.getMessageId().entry)));
  const proxy = proxyWith(test, { batchingEnabled: true });
  expect(await Promise.all(RECORDS.map((record) => lastValueFrom(proxy.send(topic, record))))).toEqual(ENTRIES);
});

it("leaves the grouping to the application's batchingType or batcher", async (test) => {
  for (const producer of [{ batchingType: "MixedKeys" }, { batcher: () => "" }] as const) {
    expect(entriesOf(await emitBatch(test, producer, RECORDS))).toEqual(RECORDS.map(() => 0));
  }
});

it("keeps an ordering key on one partition, unless a routing mode is set", async (test) => {
  const topic = pulsar.topic();
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await admin.topics.createPartitionedTopic(topic, 3);
  const events = [1, 2, 3].map((n) => new PulsarRecord(n, { orderingKey }));
  const countPartitions = async (producer: ProducerSettings): Promise<number> =>
    new Set((await emitBatch(test, producer, events, topic)).map(({ partitionIndex }) => partitionIndex)).size;
  expect(await countPartitions({})).toBe(1);
  expect(await countPartitions({ messageRoutingMode: "RoundRobinPartition" })).toBe(3);
});
