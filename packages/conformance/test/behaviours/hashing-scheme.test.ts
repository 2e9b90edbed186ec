// ways-to-publish.test.ts checks that every publisher follows a definition's `hashingScheme`.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { type HashingScheme, type PulsarClient, Schema } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { boostHash, javaStringHash, murmur3Hash32 } from "@pulsewire/protocol";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { expect } from "vitest";
import { z } from "zod";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";
import { SOON, untilHandled } from "./worker-instances.ts";

const PARTITIONS = 4;
const KEYS = Array.from({ length: 40 }, (_, n) => `c${n}`);
const define = (name: string, hashingScheme?: HashingScheme, keyGroups?: number) =>
  defineTopic({ name, validator: z.string(), avroDefinition: false, key: (text) => text, hashingScheme, keyGroups });
const partitionsBy = (hash: (key: string) => number) =>
  Object.fromEntries(KEYS.map((key) => [key, hash(key) % PARTITIONS]));

/** Reads one message for each key. */
async function storedPartitions(client: PulsarClient, topic: string): Promise<object> {
  await using reader = await client.createReader({ topic, startMessageId: "earliest" });
  const partitions: Record<string, number> = {};
  for (const _ of KEYS) {
    const { key = "", messageId } = await reader.readNext({ timeoutMs: SOON.timeout });
    partitions[key] = messageId.partitionIndex;
  }
  return partitions;
}

onEachBroker("a definition's hashingScheme", (behaviour) => {
  behaviour("keeps each key group in one batch with Murmur3_32Hash", async ({ admin, connect, topic: name }) => {
    const topic = define(name, "Murmur3_32Hash", 8);
    await admin.topics.createPartitionedTopic(name, PARTITIONS);
    const producer = await connect().createProducer({ topic, batchingMaxPublishDelayMs: 0 });
    const ids = await producer.sendMany(KEYS.map((value) => ({ value })));
    expect(ids.map(({ partitionIndex }) => partitionIndex)).toEqual(Object.values(partitionsBy(murmur3Hash32)));
    expect(new Set(ids.map(({ partitionIndex, entryId }) => `${partitionIndex}:${entryId}`)).size).toBe(8);
  });

  behaviour("routes the keys that are set on each message, also under another name", async (context) => {
    const client = context.connect();
    const topic = defineTopic({ name: "notes", schema: Schema.string, hashingScheme: "BoostHash" }).named(
      context.topic,
    );
    await context.admin.topics.createPartitionedTopic(topic.name, PARTITIONS);
    await keepMessages(client, topic.name);
    const gateway = await serveGateway({ client, allowTopics: [{ topic, publish: true }] });
    context.onEnd(gateway.close);
    const page = await connectWebSocket(context, { serviceUrl: gateway.url }).createProducer({ topic });
    const producer = await client.createProducer({ topic });
    await Promise.all(KEYS.map((key, n) => (n % 2 === 0 ? page : producer).send({ key, value: "" })));
    expect(await storedPartitions(client, topic.name)).toEqual(partitionsBy(boostHash));
  });

  behaviour("replaces a service's router, which other topics keep", async (context) => {
    const [client, topic] = [context.connect(), define(context.topic, "BoostHash")];
    await context.admin.topics.createPartitionedTopic(topic.name, PARTITIONS);
    await keepMessages(client, topic.name);
    const producer = { messageRoutingMode: "CustomPartition", messageRouter: () => 3 } as const;
    const [proxy, pulsar] = [new PulsarClientProxy({ client, producer }), createPulsar({ client, producer })];
    context.onEnd(async () => void (await Promise.all([proxy.close(), pulsar.close()])));
    const server = express()
      .post("/", express.json({ strict: false }), pulsar.publish({ topic }))
      .listen(0, "127.0.0.1");
    context.onEnd(async () => void server.close());
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const headers = { "content-type": "application/json" };
    const post = (key: string) => fetch(url, { method: "POST", headers, body: JSON.stringify(key) });
    await Promise.all(KEYS.map((key, n) => (n % 2 === 0 ? post(key) : proxy.publishTo(topic, key))));
    expect(await storedPartitions(client, topic.name)).toEqual(partitionsBy(boostHash));
    const plain = define(topic.name);
    const routed = await Promise.all(KEYS.map((key) => proxy.publishTo(plain, key)));
    expect(routed).toMatchObject(KEYS.map(() => ({ messageId: { partitionIndex: 3 } })));
  });

  behaviour("refuses another scheme for its own topic", async (context) => {
    const [client, topic] = [context.connect(), define(context.topic, "Murmur3_32Hash")];
    const other = { hashingScheme: "JavaStringHash" } as const;
    const refusal = { code: "INVALID_CONFIGURATION", message: expect.stringMatching(/hashingScheme.*definition/) };
    const proxy = new PulsarClientProxy({ client, producers: { [topic.name]: other } });
    context.onEnd(() => proxy.close());
    await expect(client.createProducer({ topic, ...other })).rejects.toMatchObject(refusal);
    await expect(proxy.publishTo(topic, "c0")).rejects.toMatchObject(refusal);
    await expect(connectWebSocket(context).createProducer({ topic, ...other })).rejects.toMatchObject(refusal);
  });

  behaviour("is refused at once by a WebSocket service that would not follow it", async (context) => {
    const [client, name] = [context.connect(), context.topic];
    const outcomeOf = async (options: object, topic: ReturnType<typeof define>): Promise<string> =>
      connectWebSocket(context, { ...options, operationTimeoutMs: 600_000 })
        .createProducer({ topic })
        .then(
          () => "open",
          ({ code }) => code,
        );
    const pages = [define(name), define(name, undefined, 8), define(name, "BoostHash"), define(name, "BoostHash", 8)];
    const no = "NOT_SUPPORTED";
    for (const [listed, expected] of [
      [undefined, ["open", no, no, no]],
      [name, ["open", no, no, no]],
      [define(name, undefined, 8), ["open", "open", no, no]],
      [define(name, "Murmur3_32Hash", 8), ["open", "open", no, no]],
      [define(name, "BoostHash"), ["open", no, "open", no]],
      [define(name, "BoostHash", 8), ["open", "open", "open", "open"]],
    ] as const) {
      const gateway =
        listed === undefined
          ? undefined
          : await serveGateway({ client, allowTopics: [{ topic: listed, publish: true }] });
      if (gateway !== undefined) context.onEnd(gateway.close);
      const options = gateway === undefined ? {} : { serviceUrl: gateway.url };
      expect(await Promise.all(pages.map((topic) => outcomeOf(options, topic)))).toEqual(expected);
    }
  });

  behaviour("does not move dead letters", async (context) => {
    const client = context.connect({ logger: { debug() {}, info() {}, warn() {}, error() {} } });
    const [topic, deadLetters] = [define(context.topic, "BoostHash"), `${context.topic}-s-DLQ`];
    await context.admin.topics.createPartitionedTopic(deadLetters, PARTITIONS);
    const handler = (): never => expect.fail("the account is locked");
    await client.createWorker({ topic, subscription: "s", retry: { maxAttempts: 1 }, handler });
    await (await client.createProducer({ topic })).sendMany(KEYS.map((value) => ({ value })));
    await untilHandled(context);
    expect(await storedPartitions(client, deadLetters)).toEqual(partitionsBy(javaStringHash));
  });
});
