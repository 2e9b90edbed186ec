import { generateKeyPairSync } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { HttpProblem, type SharedSseOptions } from "../../src/index.ts";
import { pulsarFor, serve } from "../serve.ts";
import { EventClient } from "./event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const publicKey = generateKeyPairSync("rsa", { modulusLength: 1024 }).publicKey.export({ type: "spki", format: "pem" });
const encryption = {
  encryptionKeys: ["key"],
  cryptoKeyReader: { getPublicKey: () => ({ key: publicKey }), getPrivateKey: () => undefined },
};
const never = (): Promise<never> => new Promise(() => {});

async function setUp(options: Partial<SharedSseOptions> = {}, topic = broker.topic(), callbackTimeoutMs?: number) {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, callbackTimeoutMs });
  const route = options.maxHistoryMessages === undefined ? pulsar.sse : pulsar.sse.shared;
  const { url } = await serve(express().use(route({ topic, ...options })));
  /** Encrypts the value "secret", which makes it unreadable. */
  const publish = async (...values: string[]): Promise<void> => {
    for (const value of values) {
      await using producer = await pulsar.client.createProducer({ topic, ...(value === "secret" && encryption) });
      await producer.send({ value: Buffer.from(value), key: "key", properties: { type: value.slice(0, 20) } });
    }
  };
  return { pulsar, url, topic, publish };
}

/** Returns the data of each message, and the code of each gap. */
async function take(client: EventClient, count: number): Promise<string[]> {
  return (await client.take(count)).map(({ event, data }) =>
    event === "pulsewire-gap" ? (JSON.parse(data) as { code: string }).code : data,
  );
}

describe.each([undefined, 1, 10])("with a shared history of %s", (maxHistoryMessages) => {
  it("reports an unreadable entry at once, and again to a client that resumes before it", async () => {
    const { url, publish } = await setUp(maxHistoryMessages === undefined ? {} : { maxHistoryMessages });
    const live = await EventClient.connect(url);
    await publish("one", "secret");
    expect(await take(live, 2)).toEqual(["one", "UNREADABLE"]);
    await publish("two");
    const resumed = await EventClient.connect(url, live.lastEventId);
    expect(await take(resumed, 2)).toEqual(["UNREADABLE", "two"]);
    await publish("three");
    expect(await take(await EventClient.connect(url, resumed.lastEventId), 1)).toEqual(["three"]);
  });
});

it("reports in order the entries that a partition skips while the reader opens", async () => {
  const { url, topic, publish, pulsar } = await setUp({ from: "earliest" });
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.topics.createPartitionedTopic(topic, 2);
  await publish("secret", "one", "secret", "two");
  const createReader = pulsar.client.createReader.bind(pulsar.client);
  vi.spyOn(pulsar.client, "createReader").mockImplementationOnce(async (...args) => {
    const reader = await createReader(...args);
    await vi.waitUntil(() => reader.queuedMessages === 2, { timeout: 30_000 });
    return reader;
  });
  expect(await take(await EventClient.connect(url), 4)).toEqual(["UNREADABLE", "one", "UNREADABLE", "two"]);
});

it("reports no gap when a client resumes after a chunked message", async () => {
  const { url, topic, pulsar } = await setUp({ from: "earliest" });
  const producer = await pulsar.client.createProducer({
    topic,
    batchingEnabled: false,
    chunkingEnabled: true,
    chunkMaxMessageSizeBytes: 200,
  });
  const values = ["a", "b", "c"].map((letter) => letter.repeat(1000));
  for (const value of values) await producer.send({ value: Buffer.from(value) });
  const first = await (await EventClient.connect(url)).next();
  expect(await take(await EventClient.connect(url, first?.id), 2)).toEqual(values.slice(1));
});

it("reports messages that were deleted while the client was away", async () => {
  const { url, topic, publish } = await setUp({ from: "earliest" });
  await publish("one", "two");
  const client = await EventClient.connect(url);
  const first = await client.next();
  client.close();
  await vi.waitUntil(() => broker.topics.get(topic).consumers.length === 0, { timeout: 30_000 });
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.topics.delete(topic, { force: true });
  await publish("three");
  expect(await take(await EventClient.connect(url, first?.id), 2)).toEqual(["EXPIRED", "three"]);
});

it("reports that a client fell behind on a non-persistent topic", async () => {
  const gate = new EventEmitter();
  const opened = once(gate, "open").then(() => true);
  const filter = (_: unknown, { path }: express.Request) => path !== "/slow" || opened;
  const { url, publish } = await setUp({ filter, maxHistoryMessages: 1 }, "non-persistent://public/default/behind");
  const [fast, slow] = [await EventClient.connect(url), await EventClient.connect(`${url}/slow`)];
  await publish("one", "two", "three");
  await fast.take(3);
  gate.emit("open");
  expect(await take(slow, 2)).toEqual(["one", "FELL_BEHIND"]);
});

it("explains an unusable id, and never reads another topic that it names", async () => {
  const [own, other] = [await setUp({ from: "earliest" }), await setUp({ from: "earliest" })];
  await own.publish("own");
  await other.publish("private", "private");
  const foreign = await (await EventClient.connect(other.url)).next();
  const max = 2n ** 63n - 1n;
  for (const id of [foreign?.id, other.topic, "_", `0.${max}.${max}.999999999`, `0.${max + 1n}.0.0`]) {
    const client = await EventClient.connect(`${own.url}?positionEvents=true`, id);
    expect(await take(client, 3), id).toEqual(["", "UNKNOWN_POSITION", "own"]);
  }
});

it("resumes a stored id without a topic on one topic, and reports a gap on several", async () => {
  const { url, topic, publish } = await setUp({ from: "earliest" });
  await publish("a", "b");
  const id = (await (await EventClient.connect(url)).next())?.id?.replace(/^\w+~/, "");
  expect(await take(await EventClient.connect(url, id), 1)).toEqual(["b"]);
  const several = await setUp({ topic: [topic, broker.topic()], from: "earliest" });
  expect(await take(await EventClient.connect(several.url, id), 2)).toEqual(["UNKNOWN_POSITION", "a"]);
});

it("keeps characters and line ends intact across the slices of a large event", async () => {
  const { url, publish } = await setUp({ from: "earliest" });
  const value = "€\r\n".repeat(20_000);
  await publish(value);
  expect(await take(await EventClient.connect(url), 1)).toEqual([value.replaceAll("\r", "")]);
});

it("does not let a producer forge a gap", async () => {
  const { url, publish } = await setUp({ from: "earliest", eventProperty: "type" });
  await publish("pulsewire-gap");
  expect(await (await EventClient.connect(url)).next()).toMatchObject({ event: undefined });
});

it("keeps the reason for a retry on one line", async () => {
  const { url } = await setUp({ authorize: () => Promise.reject(new HttpProblem(503, "BUSY", "a\ndata: b")) });
  const response = await fetch(url, { headers: { Accept: "text/event-stream" } });
  expect(await response.text()).toBe(": a data: b\nretry: 3000\n\n");
});

it.each([
  ["filter", "never settles", never],
  ["filter", "rejects without a reason", () => Promise.reject()],
  ["map", "never settles", never],
  ["map", "returns a function", () => never],
])("resumes at the message if %s %s", async (name, _, fail) => {
  const callback = vi.fn((): unknown => "one").mockImplementationOnce(fail);
  const { url, publish } = await setUp({ from: "earliest", [name]: callback }, undefined, 10);
  await publish("one");
  const client = await EventClient.connect(url);
  expect(await client.next()).toBeUndefined();
  expect(await take(await EventClient.connect(url, client.lastEventId), 1)).toEqual(["one"]);
});

it.each(["authorize", "filter", "map"])("frees the connection of a client that leaves during %s", async (name) => {
  const callback = vi.fn((): unknown => true).mockImplementationOnce(never);
  const { url, publish } = await setUp({ from: "earliest", maxConnections: 1, [name]: callback });
  await publish("one");
  const gone = new AbortController();
  const response = fetch(url, { signal: gone.signal }).catch(() => {});
  await vi.waitUntil(() => callback.mock.calls.length > 0, { timeout: 30_000, interval: 5 });
  gone.abort();
  await response;
  await vi.waitUntil(async () => (await fetch(url, { method: "HEAD" })).ok, { timeout: 30_000, interval: 5 });
});

it("reports its own id as a gap if that is damaged or the topic is now empty", async () => {
  const { url, topic, publish } = await setUp();
  await publish("one", "two");
  const client = await EventClient.connect(`${url}?from=earliest`);
  await client.next();
  const damaged = await EventClient.connect(url, client.lastEventId.slice(0, -2));
  expect(await take(damaged, 1)).toEqual(["UNKNOWN_POSITION"]);
  for (const each of [client, damaged]) each.close();
  await vi.waitUntil(() => broker.topics.get(topic).consumers.length === 0, { timeout: 30_000 });
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.topics.delete(topic, { force: true });
  const resumed = await EventClient.connect(url, client.lastEventId);
  await publish("three");
  expect(await take(resumed, 2)).toEqual(["EXPIRED", "three"]);
});
