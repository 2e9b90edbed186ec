import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import type { WebSocketOptions } from "../../src/index.ts";
import { addCleanup, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const Chat = z.object({ room: z.string().trim(), stars: z.int().default(1), extra: z.unknown().optional() });
const chat = defineTopic({ name: "chat", validator: Chat, key: ({ room }) => room });
const REFUSAL = /^[\w.]+\$IncompatibleSchemaException: the topic's definition refuses the message: /;

async function serveGateway(options: WebSocketOptions) {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const { server, url } = await serve(express());
  pulsar.websocket(options).attach(server);
  const open = (kind: string, target: string, origin?: string): Promise<WebSocket> => {
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws/v2/${kind}/persistent/public/default/${target}`, {
      origin,
    });
    addCleanup(() => socket.terminate());
    return new Promise((resolve, reject) => socket.on("open", () => resolve(socket)).on("error", reject));
  };
  return { client: pulsar.client, open };
}

/** Opens a producer that skips every check of our client, and a reader of what it stores. */
async function serveProducer(definition: TopicDefinition | undefined, query = "") {
  const name = randomUUID();
  const error = vi.fn();
  const allowTopics = [{ topic: definition?.named(name) ?? name, publish: true }];
  const { client, open } = await serveGateway({ allowTopics, logger: { ...silentLogger, error } });
  const socket = await open("producer", `${name}?${query}`);
  const reader = await client.createReader({ topic: name, startMessageId: "earliest" });
  const send = (payload: string | Uint8Array, fields = {}): void =>
    socket.send(JSON.stringify({ payload: Buffer.from(payload).toString("base64"), context: "1", ...fields }));
  const publish = async (payload: string | Uint8Array, fields = {}): Promise<Record<string, string>> => {
    send(payload, fields);
    return JSON.parse(String((await once(socket, "message"))[0]));
  };
  return { send, publish, reader, error };
}

it.each([
  ["a topic", 0, ""],
  ["a partition", 1, "-partition-0"],
])("hides a definition's other fields in the dead letters of %s", async (_, partitions, suffix) => {
  const name = randomUUID();
  if (partitions > 0) broker.broker.createPartitionedTopic(name, partitions);
  const topic = defineTopic({ name, validator: z.object({ id: z.string() }) });
  const deadLetters = `${name}${suffix}-s-DLQ`;
  const { client, open } = await serveGateway({
    allowTopics: [{ topic, subscriptions: ["s"] }, `${name}-s-DLQ`, deadLetters],
    logger: silentLogger,
  });
  const query = "subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=0";
  const consumer = await open("consumer", `${name}/s?${query}`);
  consumer.on("message", (data: Buffer) => {
    consumer.send(JSON.stringify({ type: "negativeAcknowledge", messageId: JSON.parse(String(data)).messageId }));
  });
  const read = once(await open("reader", deadLetters), "message");
  await (await client.createProducer({ topic: name })).send({ value: Buffer.from('{"id":"1","card":"4111"}') });
  const { payload } = JSON.parse(String((await read)[0]));
  expect(JSON.parse(atob(payload))).toEqual({ id: "1" });
});

it.each([
  ["an invalid value", '{"id":1}', false],
  ["malformed JSON", "{", false],
  ["a validator's exception", '{"id":"a"}', true],
])("warns of %s, with a stack only if the application has thrown", async (_, payload, hasStack) => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const name = randomUUID();
  const id = z.string().refine(() => JSON.parse("{"));
  const { client, open } = await serveGateway({ allowTopics: [defineTopic({ name, validator: z.object({ id }) })] });
  await open("reader", name);
  await (await client.createProducer({ topic: name })).send({ value: Buffer.from(payload) });
  const warning = () => emit.mock.calls.find(([text]) => String(text).includes("withheld an invalid message"))?.[1];
  await expect.poll(warning, { timeout: 10_000, interval: 5 }).toMatchObject({ code: "PULSEWIRE_SKIPPED_MESSAGE" });
  expect("detail" in Object(warning())).toBe(hasStack);
});

it.each([
  ["https://shop.example", 'origins needs "https://shop.example", or a proxy must pass on the Host header'],
  ["null", "the page has no origin: serve it over HTTP, without a sandbox"],
])("names a safe remedy for a page from %s", async (origin, reason) => {
  const { open } = await serveGateway({ allowTopics: ["news"] });
  const [code, text] = await once(await open("reader", "news?rejectWithCloseCode=true", origin), "close");
  expect([code, String(text)]).toEqual([4403, reason]);
});

it("checks the mapped name, and applies its definition", async () => {
  const mapTopic = (topic: string): string => topic.replace("default/", "default/acme-");
  const { open } = await serveGateway({
    allowTopics: ["acme-news", "payments", { topic: chat.named("acme-chat"), publish: true }],
    mapTopic,
  });
  await open("reader", "news");
  await expect(open("reader", "payments")).rejects.toThrow("403");
  await expect(open("reader", "news-partition-0")).rejects.toThrow("404");
  await expect(open("producer", "chat?hashingScheme=Murmur3_32Hash")).rejects.toThrow("400");
});

it("rejects a name that no request can have", () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  expect(() => pulsar.websocket({ allowTopics: ["news, sport"] })).toThrow("without whitespace");
  expect(() => pulsar.websocket({ allowTopics: [{ topic: "news, sport" }] })).toThrow("without whitespace");
});

it("stores the validator's output under the derived key, without reserved properties", async () => {
  const { publish, reader } = await serveProducer(chat, "producerName=billing");
  const reserved = { "pw-kind": "req", "pw-reply-to": "payments", RECONSUMETIMES: "9", PULSEWIRE_PUBLISHED: "1" };
  await publish('{"room":" lobby ","isAdmin":true}', {
    properties: { ...reserved, REAL_TOPIC: "payments", traceparent: "1", own: "1" },
    eventTime: "2030-01-31T12:00:00Z",
    orderingKey: "eA==",
    sequenceId: 99,
    batchSize: 2,
    schemaVersion: 5,
    nullValue: true,
    encryptionParam: "eA==",
    compressionType: "LZ4",
    uncompressedMessageSize: 9,
  });
  const message = await reader.readNext();
  expect(message.data.toString()).toBe('{"room":"lobby","stars":1}');
  expect(message.properties).toEqual({ own: "1" });
  expect([message.key, message.orderingKey, message.encryptionContext]).toEqual(["lobby", undefined, undefined]);
  expect([message.producerName, Number(message.sequenceId)]).toEqual(["websocket-billing", 0]);
  expect(message.eventTime).toBe(Date.parse("2030-01-31T12:00:00Z"));
});

it.each([
  ["an invalid value", '{"room":5}', {}, "room: "],
  ["malformed JSON", "{", {}, "not valid JSON"],
  ["an empty payload", "", { key: "lobby" }, "not valid JSON"],
  ["deep nesting", `{"room":"a","extra":${"[".repeat(64)}${"]".repeat(64)}}`, {}, "more than 64 levels"],
  ["a huge integer", `{"room":"a","extra":${"1".repeat(200_000)}}`, {}, "too large"],
  ["too many items", `{"room":"a","extra":[${"1,".repeat(9998)}1]}`, {}, "more than 10000 array items"],
  ["too many only children", `{"room":"a","extra":[${"[[1]],".repeat(4000)}1]}`, {}, "more than 10000 array items"],
  ["a delay", '{"room":"a"}', { deliverAfterMs: 1 }, "deliverAfterMs"],
  ["a delivery time", '{"room":"a"}', { deliverAt: 1 }, "deliverAt"],
  ["replication clusters", '{"room":"a"}', { replicationClusters: ["__local__"] }, "replicationClusters"],
])("refuses %s, logs nothing and continues", async (_, payload, fields, reason) => {
  const { publish, reader, error } = await serveProducer(chat);
  const reply = await publish(payload, fields);
  expect(reply).toMatchObject({ result: "send-error:8", context: "1", errorMsg: expect.stringMatching(REFUSAL) });
  expect(reply["errorMsg"]).toContain(reason);
  expect(await publish('{"room":"next"}', { key: "next" })).toMatchObject({ result: "ok" });
  expect((await reader.readNext()).key).toBe("next");
  expect(error).not.toHaveBeenCalled();
});

it.each([
  ["commas and brackets in a string", JSON.stringify(`"${",[".repeat(20_000)}`)],
  ["64 levels", `${"[".repeat(63)}${"]".repeat(63)}`],
  ["10,000 items and fields", `[${"{},".repeat(9997)}[]]`],
])("accepts %s", async (_, extra) => {
  const { publish } = await serveProducer(chat);
  expect(await publish(`{"room":"a","extra":${extra}}`)).toMatchObject({ result: "ok" });
});

it("replaces the caller's key, which differs if the validator generates its field", async () => {
  const validator = Chat.transform((value) => ({ ...value, id: randomUUID() }));
  const { publish, reader } = await serveProducer(defineTopic({ name: "t", validator, key: ({ id }) => id }));
  expect(await publish('{"room":"a","id":"mine"}', { key: "mine" })).toMatchObject({ result: "ok" });
  const { key, data } = await reader.readNext();
  expect(key).not.toBe("mine");
  expect(key).toBe(JSON.parse(data.toString()).id);
});

it("refuses null even if the validator accepts it", async () => {
  const { publish } = await serveProducer(defineTopic({ name: "t", validator: Chat.nullable() }));
  expect((await publish("null", { key: "lobby" }))["errorMsg"]).toContain("must not be null");
});

it("keeps a reason short, and free of exception names from the value", async () => {
  const { publish } = await serveProducer(defineTopic({ name: "t", validator: z.strictObject({}) }));
  const { errorMsg = "" } = await publish(`{"AlreadyClosedException QuotaExceeded${"x".repeat(5000)}":1}`);
  expect(errorMsg).toContain("AlreadyClosedexception quotaexceeded");
  expect(errorMsg.length).toBeLessThan(1200);
});

it.each([Error, RangeError, SyntaxError])("logs and hides a key function's error (%#)", async (Thrown) => {
  const key = (): string => {
    throw new Thrown("secret");
  };
  const { publish, error } = await serveProducer(defineTopic({ name: "t", validator: Chat, key }));
  expect((await publish('{"room":"a"}'))["errorMsg"]).toMatch(/derive its key$/);
  expect(error.mock.calls[0]?.[0]).toBe("a topic definition in allowTopics failed: secret");
});

it("hides the error of a custom schema", async () => {
  const decode = (): string => {
    throw new TypeError("secret");
  };
  const { publish } = await serveProducer(defineTopic({ name: "t", schema: { ...Schema.string, decode } }));
  expect((await publish("a"))["errorMsg"]).toMatch(/does not match the schema$/);
});

it("refuses a sequence id above the maximum, and continues", async () => {
  const { publish } = await serveProducer(chat, `producerName=tab&initialSequenceId=${2n ** 63n - 1n}`);
  for (const room of ["a", "b"]) expect((await publish(JSON.stringify({ room })))["result"]).toBe("send-error:8");
});

it("validates with an Avro schema", async () => {
  const schema = Schema.avro({ type: "record", name: "Chat", fields: [{ name: "room", type: "string" }] });
  const { publish, reader, error } = await serveProducer(defineTopic({ name: "t", schema, key: ({ room }) => room }));
  expect((await publish(Buffer.of(100, 1)))["errorMsg"]).toMatch(REFUSAL);
  await publish(schema.encode({ room: "lobby" }));
  expect((await reader.readNext()).key).toBe("lobby");
  expect(error).not.toHaveBeenCalled();
});

it.each([
  ["with", chat],
  ["without", defineTopic({ name: "t", validator: Chat })],
])("never batches two keys together for a definition %s a key", async (_, definition) => {
  const { send, reader } = await serveProducer(definition, "batchingEnabled=true&batchingMaxPublishDelay=100");
  for (const room of ["a", "b"]) send(JSON.stringify({ room }), { key: room });
  const [first, second] = [await reader.readNext(), await reader.readNext()];
  expect([first.key, second.key]).toEqual(["a", "b"]);
  expect(second.messageId.entryId).not.toBe(first.messageId.entryId);
});

it("stores any payload and key on a topic that is listed by name, but no reserved property", async () => {
  const { publish, reader } = await serveProducer(undefined, "producerName=billing");
  await publish("{", { key: "any", properties: { "pw-kind": "req", own: "1" } });
  const { key, properties, producerName } = await reader.readNext();
  expect([key, properties, producerName]).toEqual(["any", { own: "1" }, "websocket-billing"]);
});
