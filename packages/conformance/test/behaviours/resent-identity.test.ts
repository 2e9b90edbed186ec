// @module-tag long-on-pulsar
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { identityOf, type Message, type ProducerOptions } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { passCredentials } from "@pulsewire/gateway";
import { systemClock } from "@pulsewire/protocol/internal";
import Pulsar from "@pulsewire/pulsar-client";
import express from "express";
import { firstValueFrom } from "rxjs";
import { beforeAll, expect, vi } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { compact } from "../../src/suite/compact.ts";
import { createCurveKeyPair } from "../../src/suite/key-pairs.ts";
import { connectNestClient } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";
import { JsonSession } from "../../src/websocket/json-session.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BehaviourBroker>;

interface Path {
  /** Returns a function that publishes the same content at each call. */
  readonly open: (context: Context, serviceUrl: string) => Promise<() => Promise<unknown>>;
  /** The number of messages and of entries in each call. */
  readonly messages?: number;
  readonly entries?: number;
}

const value = Buffer.from("an order in three chunks");

// Stops the time, so that no message gets another id only because of its publish time.
beforeAll(() => {
  const now = vi.spyOn(systemClock, "now").mockReturnValue(Date.now());
  return () => now.mockRestore();
});

function producerWith(options: Partial<ProducerOptions>, messages = 1): Path["open"] {
  return async (context, serviceUrl) => {
    const producer = await context.connect({ serviceUrl }).createProducer({ topic: context.topic, ...options });
    return () => producer.sendMany(Array.from({ length: messages }, () => ({ value, key: "k" })));
  };
}

const PATHS: Record<string, Path> = {
  "a producer": { open: producerWith({}) },
  "a batch": { open: producerWith({}, 3), messages: 3 },
  "a key-based batch": { open: producerWith({ batchingType: "KeyBased" }, 3), messages: 3 },
  "an exclusive producer": { open: producerWith({ accessMode: "WaitForExclusive" }) },
  chunks: {
    open: producerWith({ batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes: 10 }),
    entries: 3,
  },
  "a repeated sequence id": {
    async open(context, serviceUrl) {
      const producer = await context.connect({ serviceUrl }).createProducer({ topic: context.topic });
      return () => producer.send({ value, sequenceId: 7 });
    },
  },
  "the replacement for pulsar-client": {
    async open(context, serviceUrl) {
      const client = new Pulsar.Client({ serviceUrl, log() {} });
      context.onEnd(() => client.close());
      const producer = await client.createProducer({ topic: context.topic });
      return () => producer.send({ data: value });
    },
  },
  "NestJS's emit()": {
    async open(context, serviceUrl) {
      const proxy = connectNestClient(context, { client: { serviceUrl } });
      return () => firstValueFrom(proxy.emit(context.topic, 1));
    },
  },
  "an Express route": {
    async open(context, serviceUrl) {
      const client = context.connect({ serviceUrl });
      const pulsar = createPulsar({ client, connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 });
      context.onEnd(() => pulsar.close());
      const route = pulsar.publish({ topic: context.topic });
      const server = express().post("/", express.json(), route).listen(0, "127.0.0.1");
      context.onEnd(async () => server.close().closeAllConnections());
      await once(server, "listening");
      const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: "[1]" };
      return () => fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, request);
    },
  },
  "the gateway": {
    async open(context, serviceUrl) {
      const { url, close } = await serveGateway({ client: context.connect({ serviceUrl }) });
      context.onEnd(close);
      const session = await JsonSession.open(url, `producer/${context.topic.replace("://", "/")}`);
      return () => session.publish("a");
    },
  },
};

/** Returns the URL of a proxy that cuts the connection in place of the `nth` send receipt. */
async function loseReceipt(context: Context, nth = 1): Promise<string> {
  const proxy = await context.startProxy();
  let seen = 0;
  proxy.onFrame(({ type }) => (type === "SEND_RECEIPT" && ++seen === nth ? { kind: "cut", bytes: 0 } : pass));
  return proxy.serviceUrl;
}

onEachBroker("a resend keeps its id, and an equal message gets another", (behaviour) => {
  for (const [name, { open, messages = 1, entries = 1 }] of Object.entries(PATHS)) {
    behaviour(`with ${name}`, async (context) => {
      const consumer = await context.connect().subscribe({ topic: context.topic, subscription: "s" });
      const publish = await open(context, await loseReceipt(context, entries));
      await publish();
      await publish();
      const ids = (await receive(consumer, 3 * messages)).map(identityOf);
      expect(ids.slice(messages, 2 * messages)).toEqual(ids.slice(0, messages));
      expect(new Set(ids).size).toBe(2 * messages);
    });
  }

  behaviour("on each partition", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const consumer = await context.connect().subscribe({ topic, subscription: "s" });
    const client = context.connect({ serviceUrl: await loseReceipt(context) });
    let partition = 0;
    const producer = await client.createProducer({ topic, messageRouter: () => partition++ });
    for (let count = 0; count < 2; count++) await producer.send({ value });
    const messages = await receive(consumer, 3);
    expect(new Set(messages.map((message) => message.topic)).size).toBe(2);
    expect(new Set(messages.map(identityOf)).size).toBe(2);
  });
});

onEachBroker("a generated producer name", (behaviour) => {
  behaviour("lets deduplication drop a resend", async (context) => {
    const { admin, namespace, topic } = context;
    await admin.namespaces.setDeduplicationStatus(namespace, true);
    const consumer = await context.connect().subscribe({ topic, subscription: "s" });
    const producer = await context.connect({ serviceUrl: await loseReceipt(context) }).createProducer({ topic });
    for (let count = 0; count < 2; count++) await producer.send({ value });
    const stored = (await receive(consumer, 2)).map(({ producerName, sequenceId }) => [producerName, sequenceId]);
    expect(stored).toEqual([0n, 1n].map((sequenceId) => [producer.name, sequenceId]));
  });

  behaviour("gives no id to a producer or a page that takes it", async (context) => {
    const { topic } = context;
    const client = context.connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const sendOnce = async (name?: string): Promise<string> => {
      await using producer = await client.createProducer({ topic, name });
      await producer.send({ value });
      return producer.name;
    };
    const name = await sendOnce(await sendOnce());
    // With the server's credentials, the name would get a prefix.
    const { url, close } = await serveGateway({ client: passCredentials({ serviceUrl: context.broker.serviceUrl }) });
    context.onEnd(close);
    const path = `producer/${topic.replace("://", "/")}?producerName=${name}&initialSequenceId=-1`;
    await (await JsonSession.open(url, path)).publish(value.toString());
    const messages = await receive(consumer, 3);
    const sends = messages.map((each) => `${each.producerName} ${each.sequenceId} ${each.publishTime}`);
    expect(new Set(sends).size).toBe(1);
    expect(new Set(messages.map(identityOf)).size).toBe(3);
  });

  behaviour("keeps apart the messages of forwarded encrypted batches", async (context) => {
    const { topic } = context;
    const source = context.newTopic();
    const client = context.connect();
    const { publicKey, privateKey } = createCurveKeyPair();
    const cryptoKeyReader = { getPublicKey: () => ({ key: publicKey }), getPrivateKey: () => ({ key: privateKey }) };
    const relay = await client.subscribe({ topic: source, subscription: "s", cryptoFailureAction: "CONSUME" });
    const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader });
    const sender = await client.createProducer({ topic: source, encryptionKeys: ["alice"], cryptoKeyReader });
    await sender.sendMany([{ value }, { value }]);
    const { data, encryptionContext } = await relay.receive();
    const forwarder = await client.createProducer({ topic });
    for (const sequenceId of [0, 1, 1]) await forwarder.send({ value: data, encryptionContext, sequenceId });
    expect(new Set((await receive(consumer, 6)).map(identityOf)).size).toBe(6);
  });
});

onEachBroker("a batched message keeps its id", (behaviour) => {
  behaviour("when compaction removes the others", async ({ admin, connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, batchingType: "MixedKeys" });
    await producer.sendMany(["a", "a", "b", "b"].map((key) => ({ key, value })));
    const ids = (await receive(consumer, 4)).map(identityOf);
    await compact(admin, topic);
    const compacted = await client.subscribe({ topic, subscription: "compacted", readCompacted: true });
    expect((await receive(compacted, 2)).map(identityOf)).toEqual([ids[1], ids[3]]);
  });

  behaviour("when an interceptor replaces it", async ({ connect, topic }) => {
    const client = connect();
    const beforeConsume = (_: unknown, message: Message<unknown>): Message<unknown> => {
      const { messageId, properties, producerName, sequenceId, publishTime } = message;
      return { topic, messageId, properties, producerName, sequenceId, publishTime } as Message<unknown>;
    };
    const plain = await client.subscribe({ topic, subscription: "plain" });
    const intercepted = await client.subscribe({ topic, subscription: "s", interceptors: [{ beforeConsume }] });
    await (await client.createProducer({ topic })).sendMany([{ value }, { value }]);
    expect((await receive(intercepted, 2)).map(identityOf)).toEqual((await receive(plain, 2)).map(identityOf));
  });
});
