// @module-tag long-on-pulsar
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { Schema } from "@pulsewire/client";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import express from "express";
import protobuf from "protobufjs";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import { post, serve } from "../../src/express/serve.ts";
import { startReverseProxy } from "../../src/network-proxies/reverse-proxy.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;
// biome-ignore lint/suspicious/noExplicitAny: the table's definitions have different types
type Definition = TopicDefinition<any, any>;

const WAIT = { timeout: 30_000, interval: 5 };
const CARD = "4111 1111 1111 1111";
const SHOWN = { id: 7, owner: { name: "ada" } };
const STORED = { card: CARD, id: 7, owner: { name: "ada", card: CARD } };
const silent = { debug() {}, info() {}, warn() {}, error() {} };

const Order = z.object({ id: z.int(), owner: z.object({ name: z.string() }) });

function recordOf(hasCard: boolean) {
  const card = hasCard ? [{ name: "card", type: "string", default: "" }] : [];
  const owner = { type: "record", name: "Owner", fields: [{ name: "name", type: "string" }, ...card] };
  return {
    type: "record",
    name: "Order",
    fields: [...card, { name: "id", type: "int" }, { name: "owner", type: owner }],
  };
}

function protobufOf(hasCard: boolean) {
  const card = hasCard ? "string card = 3;" : "";
  const source = `syntax = "proto3";
    message Owner { string name = 1; ${card} }
    message Order { int32 id = 1; Owner owner = 2; ${card} }`;
  const type = protobuf.parse(source).root.lookupType("Order");
  const decode = (data: Uint8Array) =>
    type.decode(Object.assign(protobuf.Reader.create(data), { discardUnknown: false }));
  return Schema.protobuf({ encode: (value) => type.encode(value), decode }, { definition: recordOf(hasCard) });
}

/** Serves a topic in every way, and returns the pages. */
async function serveTopic(context: Context, topic: Definition, rows: unknown[] = []) {
  const url = await serve(
    context,
    (app, pulsar, server) => {
      app.get("/own", pulsar.sse({ topic, from: "earliest" }));
      app.get("/shared", pulsar.sse.shared({ topic, from: "earliest", snapshot: () => rows }));
      app.use("/pull", express.json(), pulsar.pull({ allow: [{ topic, subscription: "pull" }] }));
      pulsar.websocket({ allowTopics: [{ topic, subscriptions: ["page"] }] }).attach(server);
    },
    { logger: silent },
  );
  const client = new PulsarWebSocketClient({ serviceUrl: url });
  context.onEnd(() => client.close());
  const pull = async () => {
    const response = await post(`${url}/pull/pull?max=1&waitMs=20000`, {});
    return JSON.parse(await response.text()).messages[0];
  };
  const follow = (path: string, page?: Definition) => {
    const seen: unknown[] = [];
    const closing = new AbortController();
    context.onEnd(async () => closing.abort());
    void followEvents(url + path.replace("/snapshot", "/shared"), {
      topic: page as Definition,
      signal: closing.signal,
      onMessage: ({ value }) => seen.push(value),
      onGap: ({ code }) => seen.push(code),
      onSnapshot: path === "/snapshot" ? (values) => seen.push(...values) : undefined,
    });
    return seen;
  };
  return { url, client, pull, follow };
}

onEachBroker("a server with a definition", (behaviour) => {
  const formats: Record<string, () => [shown: object, stored: Schema<unknown>]> = {
    "a validator": () => [{ validator: Order, avroDefinition: false }, Schema.json()],
    "a JSON schema with a validator": () => [{ schema: Schema.json({ validator: Order }) }, Schema.json()],
    "a JSON schema with an Avro definition": () => [
      { schema: Schema.json({ definition: recordOf(false) }) },
      Schema.json({ definition: recordOf(true) }),
    ],
    Avro: () => [{ schema: Schema.avro(recordOf(false)) }, Schema.avro(recordOf(true))],
    Protobuf: () => [{ schema: protobufOf(false) }, protobufOf(true)],
  };
  for (const [format, create] of Object.entries(formats)) {
    behaviour(`sends only the fields of ${format}, in every way to receive`, async (context) => {
      const [options, schema] = create();
      const topic: Definition = defineTopic({ name: context.topic, ...options } as never);
      const { client, pull, follow } = await serveTopic(context, topic, [STORED]);
      const readers = [await client.createReader({ topic, startMessageId: "earliest" })];
      readers.push(await client.createReader({ topic, startMessageId: "earliest" }));
      const consumer = await client.subscribe({ topic, subscription: "page" });
      const streams = ["/own", "/shared"].map((path) => follow(path));
      const producer = await context.connect().createProducer({ topic: topic.name, schema });
      // The readers share a feed once they have caught up.
      for (let round = 0; round < 3; round++) {
        await producer.send({ value: STORED });
        const messages = await Promise.all([...readers.map((reader) => reader.readNext()), consumer.receive()]);
        for (const { value, data } of messages) {
          expect(JSON.parse(JSON.stringify(value))).toEqual(SHOWN);
          expect(Buffer.from(data).toString()).not.toMatch(/4111|card/);
        }
      }
      const { text, data } = await pull();
      expect(Buffer.from(data, "base64")).toEqual(Buffer.from(await readAgain(client, topic)));
      for (const seen of [[text], ...streams, follow("/snapshot")]) {
        await expect.poll(() => seen.length, WAIT).toBeGreaterThan(0);
        expect(JSON.parse(String(seen[0]))).toEqual(SHOWN);
      }
    });
  }

  behaviour("follows each topic's own definition in a consumer of several topics", async (context) => {
    const avro = defineTopic({ name: `${context.topic}-avro`, schema: Schema.avro(recordOf(false)) });
    const json = defineTopic({ name: `${context.topic}-json`, validator: Order, avroDefinition: false });
    const topics = [avro.name, json.name, context.topic];
    await context.admin.topics.createPartitionedTopic(json.name, 2);
    const url = await serve(context, (_, pulsar, server) => {
      const allowTopics = [avro, json, context.topic].map((topic) => ({ topic, subscriptions: ["page"] }));
      pulsar.websocket({ allowTopics }).attach(server);
    });
    const client = new PulsarWebSocketClient({ serviceUrl: url });
    context.onEnd(() => client.close());
    const consumer = await client.subscribe({ topics, subscription: "page" });
    const payloads: string[] = [];
    for (const topic of topics) {
      const schema: Schema<unknown> = topic === avro.name ? Schema.avro(recordOf(true)) : Schema.json();
      await (await context.connect().createProducer({ topic, schema })).send({ value: STORED });
      payloads.push(
        Buffer.from((await consumer.receive()).data)
          .toString()
          .trimEnd(),
      );
    }
    expect(payloads).toEqual(["\x0e\x06ada", JSON.stringify(SHOWN), JSON.stringify(STORED)]);
  });

  const newerFields = {
    default: z.string().default("EUR"),
    fallback: z.string().catch("EUR"),
    "coerced value": z.coerce.boolean().optional().transform(Boolean),
    null: z.string().nullable(),
  };
  for (const [kind, currency] of Object.entries(newerFields)) {
    behaviour(`keeps a newer page from showing its ${kind} for a hidden field`, async (context) => {
      const define = (validator: z.ZodType): Definition =>
        defineTopic({ name: context.topic, validator, avroDefinition: false });
      const topic = define(z.object({ lines: z.array(z.object({ id: z.int() })) }));
      const newer = define(z.object({ lines: z.array(z.object({ id: z.int(), currency })) }));
      const values = [{ lines: [{ id: 1, currency: "JPY" }] }, { lines: [{ id: 2, card: CARD }] }];
      // The second value lacks the field, so the page may fill it in.
      const filled = newer.parse('{"lines":[{"id":2}]}');
      const { client, pull, follow } = await serveTopic(context, topic, values);
      const consumer = await client.subscribe({ topic: newer, subscription: "page" });
      const producer = await context.connect().createProducer({ topic: topic.name, schema: Schema.json() });
      for (const value of values) await producer.send({ value });

      for (const path of ["/own", "/shared"]) {
        const seen = follow(path, newer);
        await expect.poll(() => seen, WAIT).toEqual(["INVALID_VALUE", filled]);
      }
      const rows = follow("/snapshot", newer);
      await expect.poll(() => rows, WAIT).toEqual([filled, "INVALID_VALUE"]);
      const reader = await client.createReader({ topic: newer, startMessageId: "earliest" });
      const read = (message: { readonly value: unknown }) => () => message.value;
      const parse =
        ({ text }: { readonly text: string }) =>
        () =>
          newer.parse(text);
      const ways = [() => reader.readNext().then(read), () => consumer.receive().then(read), () => pull().then(parse)];
      for (const next of ways) {
        expect(await next()).toThrow(`the server's definition hides all or part of "currency"`);
        expect((await next())()).toEqual(filled);
      }
    });
  }

  for (const format of ["Avro", "Protobuf"]) {
    behaviour(`keeps a page with a newer ${format} schema from misreading a changed payload`, async (context) => {
      const [options, schema] = formats[format]?.() ?? [];
      const topic: Definition = defineTopic({ name: context.topic, ...options } as never);
      const { client } = await serveTopic(context, topic);
      await schema?.load?.();
      const reader = await client.createReader({ topic: topic.name, schema, startMessageId: "earliest" });
      await (await context.connect().createProducer({ topic: topic.name, schema })).send({ value: STORED });
      const message = await reader.readNext();
      expect(() => message.value).toThrow("the server's definition has another schema");
    });
  }

  for (const encoding of ["INLINE", "SEPARATED"] as const) {
    behaviour(`hides the fields of a key/value schema's JSON half (${encoding})`, async (context) => {
      const schema = Schema.keyValue(Schema.string, Schema.json({ definition: recordOf(false) }), encoding);
      const topic: Definition = defineTopic({ name: context.topic, schema });
      const { client, pull, follow } = await serveTopic(context, topic);
      const consumer = await client.subscribe({ topic: topic.name, subscription: "page" });
      await (await context.connect().createProducer({ topic })).send({ value: { key: "k", value: STORED } });
      const [seen, { text, data }] = [follow("/own"), await pull()];
      await expect.poll(() => seen, WAIT).toEqual([text]);
      expect(JSON.parse(text)).toEqual({ key: "k", value: SHOWN });
      for (const payload of [Buffer.from(data, "base64"), Buffer.from((await consumer.receive()).data)]) {
        expect(payload.toString().endsWith(JSON.stringify(SHOWN))).toBe(true);
      }
    });
  }

  behaviour("lets a reader resume after an invalid value, without another gap", async (context) => {
    const topic = defineTopic({ name: context.topic, validator: Order, avroDefinition: false });
    const proxy = await startReverseProxy(context, (await serveTopic(context, topic)).url);
    const client = new PulsarWebSocketClient({ serviceUrl: proxy.url });
    context.onEnd(() => client.close());
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const events: string[] = [];
    reader.on("gap", ({ code }) => void events.push(code));
    reader.on("stateChange", ({ state }) => void (state === "ready" && events.push(state)));
    const producer = await context.connect().createProducer({ topic: topic.name, schema: Schema.json() });
    await producer.send({ value: { card: CARD } });
    await expect.poll(() => events, WAIT).toEqual(["INVALID_VALUE"]);
    proxy.restart();
    await expect.poll(() => events, WAIT).toContain("ready");
    await producer.sendMany([{ value: STORED }, { value: STORED }]);
    for (const _ of [1, 2]) await reader.readNext();
    expect(events).toEqual(["INVALID_VALUE", "ready"]);
  });

  behaviour("withholds an invalid value, which is a gap or can be settled", async (context) => {
    const topic = defineTopic({ name: context.topic, validator: Order, avroDefinition: false });
    const { url, client, pull } = await serveTopic(context, topic);
    const consumer = await client.subscribe({ topic: topic.name, subscription: "page" });
    const pages = await Promise.all(
      [1, 2].map(async () => {
        const reader = await client.createReader({ topic, startMessageId: "earliest", receiverQueueSize: 1 });
        const seen: unknown[] = [];
        reader.on("gap", ({ code }) => void seen.push(code));
        void (async () => {
          for await (const message of reader) seen.push(message.isNull ? null : message.value.id);
        })().catch(() => {});
        return seen;
      }),
    );
    const producer = await context.connect().createProducer({ topic: topic.name, schema: Schema.json() });
    const expected: unknown[] = [];
    for (let round = 0; round < 3; round++) {
      await producer.sendMany([{ value: { ...STORED, id: CARD } }, { value: STORED }, { value: null }]);
      expected.push("INVALID_VALUE", 7, null);
      for (const seen of pages) await expect.poll(() => seen, WAIT).toEqual(expected);
    }

    const message = await consumer.receive();
    expect(message.data).toHaveLength(0);
    expect(() => message.value).toThrow("the server's definition rejects it");
    await consumer.acknowledge(message);
    const pulled = await pull();
    expect(pulled).toMatchObject({ data: null, errors: [{ pointer: "/id" }] });
    expect(JSON.stringify(pulled.errors)).not.toContain("string");
    expect(await (await post(`${url}/pull/ack`, { ackIds: [pulled.ackId] })).json()).toEqual({ expired: [] });

    const path = `/ws/v2/reader/${topic.name.replace("://", "/")}?messageId=earliest`;
    const socket = new WebSocket(url.replace("http", "ws") + path);
    const [frame] = await once(socket, "message");
    socket.terminate();
    expect(JSON.parse(String(frame))).toMatchObject({ payload: "", isInvalid: true });
  });

  behaviour("passes on a payload that it cannot decrypt", async (context) => {
    const topic = defineTopic({ name: context.topic, validator: Order, avroDefinition: false });
    const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const key = Buffer.from(publicKey.export({ type: "spki", format: "pem" }));
    const cryptoKeyReader = { getPublicKey: () => ({ key }), getPrivateKey: () => ({ key }) };
    const { client } = await serveTopic(context, topic);
    const options = { topic: topic.name, cryptoFailureAction: "CONSUME" } as const;
    const consumer = await client.subscribe({ ...options, subscription: "page" });
    const service = await context.connect().subscribe({ ...options, subscription: "service" });
    const producer = await context.connect().createProducer({ topic, encryptionKeys: ["k"], cryptoKeyReader });
    await producer.send({ value: SHOWN });
    expect(Buffer.from((await consumer.receive()).data)).toEqual((await service.receive()).data);
  });
});

/** Returns the payload that a reader gets for the first message. */
async function readAgain(client: PulsarWebSocketClient, { name }: Definition): Promise<Uint8Array> {
  return (await (await client.createReader({ topic: name, startMessageId: "earliest" })).readNext()).data;
}
