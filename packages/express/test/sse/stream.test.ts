import { EventEmitter, once } from "node:events";
import type { Server } from "node:http";
import { connect, type Socket } from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import compression from "compression";
import express from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { ExpressPulsar, SseOptions } from "../../src/index.ts";
import { addCleanup, EXPRESS_VERSIONS, pulsarFor, type Served, serve } from "../serve.ts";
import { EventClient } from "./event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const WAIT_OPTIONS = { timeout: 30_000 };

interface ServedStream extends Served {
  readonly pulsar: ExpressPulsar;
}

async function serveStream(options: SseOptions, framework = express, compress = false): Promise<ServedStream> {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = framework();
  if (compress) app.use(compression({ threshold: 0 }));
  app.get("/", pulsar.sse(options));
  return { pulsar, ...(await serve(app)) };
}

async function publish(topic: string, ...values: string[]): Promise<void> {
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const producer = await client.createProducer({ topic });
  await Promise.all(values.map((value) => producer.send({ value: Buffer.from(value), properties: { type: value } })));
}

/** Requests the stream and never reads the response. */
async function connectStalledClient(server: Server): Promise<Socket> {
  const address = server.address();
  if (typeof address !== "object" || address === null) throw new Error("the server is not listening");
  const socket = connect(address.port, "127.0.0.1");
  addCleanup(() => socket.destroy());
  socket.on("error", () => {});
  await once(socket, "connect");
  socket.pause();
  socket.write("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
  return socket;
}

const noReaders = (topic: string): Promise<void> =>
  vi.waitFor(() => expect(broker.topics.get(topic).consumers).toEqual([]), WAIT_OPTIONS);

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  it.each([false, true])("streams published messages (compression: %s)", async (compress) => {
    const topic = broker.topic();
    const { url } = await serveStream({ topic, eventProperty: "type" }, framework, compress);
    const client = await EventClient.connect(url);
    expect(client.response.headers.get("content-type")).toMatch("text/event-stream");
    await publish(topic, "one", "two\nlines");
    expect(await client.take(2)).toEqual([
      { id: expect.any(String) as string, event: "one", data: "one" },
      { id: expect.any(String) as string, event: undefined, data: "two\nlines" },
    ]);
    client.close();
    await noReaders(topic);
  });
});

it("resumes every partition without gaps or duplicates", async () => {
  const topic = broker.topic();
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.topics.createPartitionedTopic(topic, 3);
  await publish(topic, "before");
  const { url } = await serveStream({ topic });
  const seen: string[] = [];
  let client = await EventClient.connect(url);
  // No event has arrived yet, so the client resumes from the initial id.
  const first = client.next();
  await vi.waitFor(() => expect(client.lastEventId).not.toBe(""), WAIT_OPTIONS);
  client.close();
  await expect(first).rejects.toThrow();
  const values = Array.from({ length: 60 }, (_, index) => `m${index}`);
  for (let sent = 0; sent < 60; sent += 20) {
    await publish(topic, ...values.slice(sent, sent + 20));
    // Disconnects mid-batch and at different points in each partition.
    for (const count of [1, 7, 5]) {
      client = await EventClient.connect(url, client.lastEventId);
      seen.push(...(await client.take(count)).map(({ data }) => data));
      const { lastEventId } = client;
      client.close();
      client.lastEventId = lastEventId;
    }
  }
  client = await EventClient.connect(url, client.lastEventId);
  seen.push(...(await client.take(60 - seen.length)).map(({ data }) => data));
  expect(seen.toSorted()).toEqual(values.toSorted());
});

it("starts at the requested position", async () => {
  const topic = broker.topic();
  await publish(topic, "old");
  const { url } = await serveStream({ topic, from: "earliest" });
  expect(await (await EventClient.connect(url)).next()).toMatchObject({ data: "old" });
  const since = new Date(Date.now() - 3_600_000).toISOString();
  expect(await (await EventClient.connect(`${url}/?from=${since}`)).next()).toMatchObject({ data: "old" });
  const latest = await EventClient.connect(`${url}/?from=latest`);
  await publish(topic, "new");
  expect(await latest.next()).toMatchObject({ data: "new" });
  expect((await fetch(`${url}/?from=yesterday`)).status).toBe(400);
});

it("uses the start position for an id from another library", async () => {
  const topic = broker.topic();
  await publish(topic, "old");
  const { url } = await serveStream({ topic, from: "earliest" });
  for (const id of ["42", "1700000000000-0", "urn:uuid:5e94c686", '[{"offset":3}]', "12:0:-1"]) {
    expect(await (await EventClient.connect(url, id)).next(), id).toMatchObject({ data: "old" });
  }
  const old = await (await EventClient.connect(url)).next();
  const latest = await EventClient.connect(`${url}/?from=latest`, "42");
  const polyfill = await EventClient.connect(`${url}/?lastEventId=42&lastEventId=${old?.id}`);
  await publish(topic, "new");
  for (const client of [latest, polyfill]) expect(await client.next()).toMatchObject({ data: "new" });
});

it("uses the start position for an id beyond the end of the topic, as from another cluster", async () => {
  const topic = broker.topic();
  await publish(topic, "old");
  const { url } = await serveStream({ topic, from: "earliest" });
  const earliest = await EventClient.connect(url, "0.99999999.5.-1");
  const latest = await EventClient.connect(`${url}/?from=latest`, "0.99999999.5.-1");
  await publish(topic, "new");
  expect(await earliest.take(2)).toMatchObject([{ event: "pulsewire-gap" }, { data: "old" }]);
  expect(await latest.take(2)).toMatchObject([{ event: "pulsewire-gap" }, { data: "new" }]);
});

it("ends when the topic is terminated and returns 204 on reconnect", async () => {
  const topic = broker.topic();
  await publish(topic, "last");
  const { url } = await serveStream({ topic, from: "earliest" });
  const client = await EventClient.connect(url);
  expect(await client.next()).toMatchObject({ data: "last" });
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  const startedAtMs = performance.now();
  await admin.topics.terminateTopic(topic);
  expect(await client.next()).toBeUndefined();
  expect(performance.now() - startedAtMs, "it waits for the last writes").toBeGreaterThan(900);
  expect((await EventClient.connect(url, client.lastEventId)).response.status).toBe(204);
  expect(await (await EventClient.connect(url)).next(), "a new client still gets earlier messages").toBeDefined();
  const late = await serveStream({ topic });
  const another = await EventClient.connect(late.url, client.lastEventId);
  expect(await another.next(), "another process detects the end independently").toBeUndefined();
  expect((await EventClient.connect(late.url, another.lastEventId)).response.status).toBe(204);
  await noReaders(topic);
});

it("applies filter and map, and prevents field injection through the event type", async () => {
  const topic = broker.topic();
  const { url } = await serveStream({
    topic,
    from: "earliest",
    eventProperty: "type",
    filter: ({ data }) => data.toString() !== "hidden",
    map: ({ data }) => ({ text: data.toString() }),
  });
  await publish(topic, "hidden", "x\ndata: forged");
  const event = await (await EventClient.connect(url)).next();
  expect(event).toMatchObject({ event: undefined, data: '{"text":"x\\ndata: forged"}' });
});

it("applies backpressure and disconnects a stalled client", async () => {
  const topic = broker.topic();
  const large = "x".repeat(100_000);
  const map = vi.fn(() => large);
  const { server } = await serveStream({ topic, from: "earliest", map, maxStalledMs: 500 });
  await publish(topic, ...Array.from({ length: 900 }, () => "m"));
  await connectStalledClient(server);
  await vi.waitFor(() => expect(map).toHaveBeenCalled(), WAIT_OPTIONS);
  await noReaders(topic);
  // Only as much of the 90 MB as fits in the socket buffers.
  expect(map.mock.calls.length).toBeLessThan(300);
});

it("bounds memory for a stalled client regardless of the backlog", async () => {
  const topic = broker.topic();
  const { server, pulsar } = await serveStream({ topic, from: "earliest", maxStalledMs: 1000 });
  const producer = await pulsar.client.createProducer({ topic });
  for (let sent = 0; sent < 60; sent++) await producer.send({ value: Buffer.alloc(1_000_000, "x") });
  await producer.close();
  const fetched = (): number =>
    pulsar.client
      .statistics()
      .map(({ statistics: of }) => ("totalMsgsReceived" in of ? of.totalMsgsReceived + of.msgNumInReceiverQueue : 0))
      .reduce((sum, each) => sum + each, 0);
  await connectStalledClient(server);
  await vi.waitFor(() => expect(fetched()).toBeGreaterThan(0), { ...WAIT_OPTIONS, interval: 5 });
  let max = 0;
  await vi.waitFor(() => {
    max = Math.max(max, fetched());
    expect(pulsar.client.statistics()).toEqual([]);
  }, WAIT_OPTIONS);
  expect(max).toBeLessThan(30);
});

it("closes readers when clients disconnect, even during setup", async () => {
  const topic = broker.topic();
  await publish(topic, "m");
  const { url, pulsar } = await serveStream({ topic, from: "earliest" });
  const clients = Array.from({ length: 40 }, async (_, index) => {
    const gone = new AbortController();
    const response = fetch(url, { signal: gone.signal });
    if (index % 2 === 0) await response;
    else setTimeout(() => gone.abort(), index);
    gone.abort();
    await response.catch(() => undefined);
  });
  await Promise.all(clients);
  await noReaders(topic);
  await vi.waitFor(() => expect(pulsar.client.statistics()).toEqual([]), WAIT_OPTIONS);
});

it("shares one reader and replays missed messages on reconnect", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.get("/", pulsar.sse.shared({ topic, maxHistoryMessages: 3 }));
  const { url } = await serve(app);
  const clients = await Promise.all(Array.from({ length: 30 }, () => EventClient.connect(url)));
  expect(broker.topics.get(topic).consumers).toHaveLength(1);
  await publish(topic, "m1", "m2");
  for (const client of clients) expect((await client.take(2)).map(({ data }) => data)).toEqual(["m1", "m2"]);
  const [first] = clients;
  const lastEventId = first?.lastEventId;
  for (const client of clients) client.close();
  await publish(topic, "m3");
  const near = await EventClient.connect(url, lastEventId);
  expect(await near.next()).toMatchObject({ data: "m3" });
  expect(broker.topics.get(topic).consumers).toHaveLength(1);
  for (const value of ["m4", "m5", "m6", "m7"]) {
    await publish(topic, value);
    expect(await near.next()).toMatchObject({ data: value });
  }
  // A client that is behind the history has its own reader until it catches up.
  const far = await EventClient.connect(url, lastEventId);
  expect((await far.take(5)).map(({ data }) => data)).toEqual(["m3", "m4", "m5", "m6", "m7"]);
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toHaveLength(1), WAIT_OPTIONS);
  await pulsar.close();
  await noReaders(topic);
});

it("returns 503 above maxConnections and ends streams on shutdown", async () => {
  const topic = broker.topic();
  const { url, server, pulsar } = await serveStream({ topic, maxConnections: 1 });
  const client = await EventClient.connect(url);
  expect((await fetch(url)).status).toBe(503);
  // Browsers would stop reconnecting after a 503.
  const browser = await fetch(url, { headers: { Accept: "text/event-stream" } });
  expect([browser.status, await browser.text()]).toEqual([200, ": Too many open streams.\nretry: 3000\n\n"]);
  const done = pulsar.gracefulShutdown(server, { timeoutMs: 60_000 })();
  expect(await client.next()).toBeUndefined();
  await done;
});

it("closes pipelined streams when their connection closes", async () => {
  const topic = broker.topic();
  const { server, pulsar } = await serveStream({ topic, from: "earliest" });
  const socket = await connectStalledClient(server);
  socket.write("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
  await vi.waitUntil(() => pulsar.client.statistics().length === 2, WAIT_OPTIONS);
  socket.destroy();
  await vi.waitUntil(() => pulsar.client.statistics().length === 0, WAIT_OPTIONS);
});

it("resumes at the failed message when map throws", async () => {
  const topic = broker.topic();
  const map = vi.fn(({ data }: { readonly data: Buffer }) => data.toString());
  const { url } = await serveStream({ topic, from: "earliest", map });
  await publish(topic, "one", "two");
  map.mockImplementationOnce(() => "one").mockRejectedValueOnce(new Error("the database is away"));
  const client = await EventClient.connect(url);
  expect(await client.next()).toMatchObject({ data: "one" });
  expect(await client.next()).toBeUndefined();
  const again = await EventClient.connect(url, client.lastEventId);
  expect(await again.next()).toMatchObject({ data: "two" });
});

it("keeps the stream of a client that falls behind the shared history", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const gate = new EventEmitter();
  const opened = once(gate, "open").then(() => true);
  const filter = (_: unknown, { path }: express.Request) => path !== "/slow" || opened;
  const { url } = await serve(express().use(pulsar.sse.shared({ topic, filter, maxHistoryMessages: 2 })));
  const clients = [await EventClient.connect(url), await EventClient.connect(`${url}/slow`)];
  const values = Array.from({ length: 20 }, (_, index) => `m${index}`);
  await publish(topic, ...values);
  for (const client of clients) {
    expect((await client.take(20)).map(({ data }) => data)).toEqual(values);
    gate.emit("open");
  }
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toHaveLength(1), WAIT_OPTIONS);
});
