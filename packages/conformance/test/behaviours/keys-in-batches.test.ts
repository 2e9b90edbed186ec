// @module-tag long-on-pulsar
import { MemoryCryptoKeyReader, Schema } from "@pulsewire/client";
import { PulsarRecord } from "@pulsewire/nestjs";
import { defineTopic } from "@pulsewire/protocol/topics";
import Pulsar from "@pulsewire/pulsar-client";
import express from "express";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { z } from "zod";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { post, serve } from "../../src/express/serve.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { compact } from "../../src/suite/compact.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { connectNestClient } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BrokerUnderTest>;
type Publish = (context: Context) => Promise<unknown>;

const KEYS = ["a", "a", "b", "a", undefined, undefined, "b", "b"];
const messages = KEYS.map((key, at) => ({ key, value: { key, at } }));
const schema = Schema.json();
/** A batch that is not full leaves after this time, so only a key can split the messages. */
const WAITS = { batchingMaxPublishDelayMs: 300 };

const producerWith =
  (options: object, fields: (key: string | undefined) => object = (key) => ({ key })): Publish =>
  async ({ connect, topic }) => {
    const producer = await connect().createProducer({ topic, schema, ...WAITS, ...options });
    await Promise.all(messages.map(({ key, value }) => producer.send({ value, ...fields(key) })));
  };

const bytesOf = (key: string | undefined) => (key === undefined ? undefined : Buffer.from(key));

const KEEP_KEYS_APART: Readonly<Record<string, Publish>> = {
  "a producer": producerWith({}),
  'a producer with batchingType "Default"': producerWith({ batchingType: "Default" }),
  "a producer of binary keys": producerWith({}, (key) => ({ key: bytesOf(key) })),
  "a producer of ordering keys": producerWith({}, (key) => ({ key: "same", orderingKey: bytesOf(key) })),
  "a producer of keys with one ordering key": producerWith({}, (key) => ({ key, orderingKey: bytesOf("same") })),
  "sendMany()": async ({ connect, topic }) =>
    (await connect().createProducer({ topic, schema, ...WAITS })).sendMany(messages),
  "a definition": async ({ connect, topic: name }) => {
    const validator = z.object({ key: z.string().optional(), at: z.number() });
    const topic = defineTopic({ name, validator, key: ({ key }) => key });
    const producer = await connect().createProducer({ topic, batchingType: "Default", ...WAITS });
    await producer.sendMany(messages.map(({ value }) => ({ value })));
  },
  "the NestJS proxy": async (context) => {
    const records = messages.map(({ key, value }) => new PulsarRecord(value, { key }));
    await lastValueFrom(connectNestClient(context, { producer: WAITS }).emitBatch(context.topic, records));
  },
  "an Express route": async (context) => {
    const url = await serve(
      context,
      (app, pulsar) =>
        app.post("/", express.json(), pulsar.middleware(), async (request, response) => {
          await Promise.all(messages.map(({ key, value }) => request.pulsar.publish(context.topic, value, { key })));
          response.end();
        }),
      { producer: WAITS },
    );
    expect((await post(url, {})).status).toBe(200);
  },
  "a WebSocket producer behind the gateway": async (context) => {
    const { url, close } = await serveGateway({ client: context.connect() });
    context.onEnd(close);
    const page = connectWebSocket(context, { serviceUrl: url });
    const producer = await page.createProducer({ topic: context.topic, batchingEnabled: true, ...WAITS });
    await Promise.all(messages.map(({ key, value }) => producer.send({ key, value: schema.encode(value) })));
  },
};

const MIX_KEYS: Readonly<Record<string, Publish>> = {
  'a producer with batchingType "MixedKeys"': producerWith({ batchingType: "MixedKeys" }),
  "the replacement for pulsar-client": async (context) => {
    const client = new Pulsar.Client({ serviceUrl: context.broker.serviceUrl });
    context.onEnd(() => client.close());
    const producer = await client.createProducer({ topic: context.topic, ...WAITS });
    const toData = (value: object) => Buffer.from(JSON.stringify(value));
    await Promise.all(messages.map(({ key, value }) => producer.send({ partitionKey: key, data: toData(value) })));
  },
};

/** Returns the numbers of the messages in each entry. */
async function entriesOf({ connect, topic }: Context): Promise<number[][]> {
  const reader = await connect().createReader({ topic, startMessageId: "earliest" });
  const entries = new Map<string, number[]>();
  for (const _ of messages) {
    const { messageId, data } = await reader.readNext();
    const entry = `${messageId.ledgerId}:${messageId.entryId}`;
    entries.set(entry, [...(entries.get(entry) ?? []), JSON.parse(Buffer.from(data).toString()).at]);
  }
  return [...entries.values()];
}

onEachBroker("keys in batches", (behaviour) => {
  for (const [name, publish] of Object.entries(KEEP_KEYS_APART)) {
    behaviour(`${name} starts a new batch with each new key`, async (context) => {
      await publish(context);
      expect(await entriesOf(context)).toEqual([[0, 1], [2], [3], [4, 5], [6, 7]]);
    });
  }

  for (const [name, publish] of Object.entries(MIX_KEYS)) {
    behaviour(`${name} mixes keys`, async (context) => {
      await publish(context);
      expect(await entriesOf(context)).toEqual([[0, 1, 2, 3, 4, 5, 6, 7]]);
    });
  }

  behaviour("a binary key shares no batch with its base64 form", async ({ connect, topic }) => {
    const producer = await connect().createProducer({ topic, schema, ...WAITS });
    const ids = await producer.sendMany([Buffer.from("a"), btoa("a")].map((key) => ({ key, value: 1 })));
    expect(ids.map(({ batchIndex }) => batchIndex)).toEqual([-1, -1]);
  });

  behaviour("compaction keeps every encrypted key", async ({ admin, connect, topic }) => {
    const { publicKey, privateKey } = createRsaKeyPair();
    const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { k: publicKey }, privateKeys: { k: privateKey } });
    const client = connect();
    const producer = await client.createProducer({ topic, schema, cryptoKeyReader, encryptionKeys: ["k"] });
    await producer.sendMany(["a", "b", "c"].map((key) => ({ key, value: 1 })));
    await producer.send({ key: "a", value: 2 });
    await compact(admin, topic);
    const view = await client.createTableView({ topic, schema, cryptoKeyReader });
    expect(Object.fromEntries(view)).toEqual({ a: 2, b: 1, c: 1 });
  });

  behaviour("a message with only an ordering key stays on that key's partition", async ({ admin, connect, topic }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const partitionsWith = async (options: object): Promise<number> => {
      const producer = await connect().createProducer({ topic, schema, batchingEnabled: false, ...options });
      const ids = await producer.sendMany([1, 2, 3].map((value) => ({ value, orderingKey: Buffer.from("a") })));
      return new Set(ids.map((id) => id.partitionIndex)).size;
    };
    expect(await partitionsWith({})).toBe(1);
    expect(await partitionsWith({ messageRoutingMode: "RoundRobinPartition" })).toBe(3);
  });

  behaviour("an ordering key chooses no partition in the replacement for pulsar-client", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = new Pulsar.Client({ serviceUrl: broker.serviceUrl });
    context.onEnd(() => client.close());
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const ids = await Promise.all([1, 2, 3].map(() => producer.send({ data: Buffer.from("1"), orderingKey: "a" })));
    // The third field of "(ledger,entry,partition,batch index)".
    expect(new Set(ids.map((id) => id.toString().split(",")[2])).size).toBe(3);
  });
});
