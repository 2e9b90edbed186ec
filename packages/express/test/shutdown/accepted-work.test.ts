// @module-tag quick
import { EventEmitter, once } from "node:events";
import type { Server } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import express, { type RequestHandler } from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { addCleanup, EXPRESS_VERSIONS, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const OPTIONS = { signals: [], timeoutMs: 2 ** 31 - 1 };
const POST = "POST / HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}";
const HELD_POST = POST.replace("/", "/?hold");

const until = (isDone: () => boolean): Promise<unknown> => vi.waitUntil(isDone, { timeout: 30_000, interval: 2 });
const summaryOf = async (socket: Socket): Promise<string | undefined> =>
  (await text(socket)).match(/(?<=HTTP\/1.1 )\d+|(?<=Connection: )\S+/gi)?.join(" ");

/** Serves each kind of route. A request with `?hold` waits in a middleware until `release()`. */
async function start(framework = express) {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const held: (() => void)[] = [];
  const hold: RequestHandler = ({ query }, _, next) => void ("hold" in query ? held.push(next) : next());
  const app = framework().use(framework.json(), hold, pulsar.middleware());
  app.post("/", pulsar.publish({ topic }));
  app.post("/none", pulsar.publish({ topic, wait: "none" }));
  app.post("/own", async (request, response) => void response.json(await request.pulsar.publish(topic, {})));
  app.get("/events", pulsar.sse({ topic }));
  app.use("/pull", pulsar.pull({ allow: [{ topic, subscription: "jobs", subscriptionInitialPosition: "Earliest" }] }));
  const { url, server } = await serve(app);
  pulsar.websocket({ allowTopics: "any" }).attach(server);
  const release = (): void => {
    for (const next of held.splice(0)) next();
  };
  return { topic, pulsar, app, url, server, held, release, shutdown: pulsar.gracefulShutdown(server, OPTIONS) };
}

/** Opens a connection, and waits until the server has read the text. */
async function send(server: Server, sent: string): Promise<Socket> {
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  addCleanup(() => socket.destroy());
  socket.write(sent);
  const [accepted] = (await once(server, "connection")) as [Socket];
  await until(() => accepted.bytesRead === sent.length);
  return socket;
}

/** Stops the clock by which a connection becomes idle. */
function freezeTime(): (byMs: number) => void {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  addCleanup(() => now.mockRestore());
  return (byMs) => void now.mockReturnValue(byMs);
}

it.each(EXPRESS_VERSIONS)(
  "finishes requests that reach their route late on Express $version",
  async ({ framework }) => {
    const { topic, server, release, shutdown } = await start(framework);
    const inHeaders = await send(server, POST.slice(0, 20));
    const inBody = await send(server, POST.slice(0, -1));
    const own = await send(server, POST.replace("/", "/own?hold"));
    const pipelined = await send(server, HELD_POST + HELD_POST);
    const done = shutdown();
    await until(() => !server.listening);
    pipelined.write(POST);
    await once(server, "request");
    inHeaders.write(POST.slice(20));
    inBody.write(POST.slice(-1));
    release();
    expect(await Promise.all([inHeaders, inBody, own, pipelined].map(summaryOf))).toEqual([
      "202 close",
      "202 close",
      "200 close",
      "202 keep-alive 202 keep-alive 202 close",
    ]);
    await done;
    expect(await broker.topics.get(topic).messages()).toHaveLength(6);
  },
);

it("does not wait for streams, pulls and upgrades that reach their route late", async () => {
  const { server, release, shutdown } = await start();
  const stream = await send(server, "GET /events?hold HTTP/1.1\r\nHost: a\r\nAccept: text/event-stream\r\n\r\n");
  const pull = await send(server, POST.replace("/", "/pull/jobs?hold&waitMs=30000"));
  const upgrade = await send(server, "GET /ws/v2/reader/persistent/public/default/a HTTP/1.1\r\nHost: a\r\n");
  const done = shutdown();
  await until(() => !server.listening);
  release();
  upgrade.write("Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
  expect(await text(stream)).toContain("retry: 3000");
  expect(await text(pull)).toContain('{"messages":[]}');
  expect(await summaryOf(upgrade)).toBe("503 close");
  await done;
});

it("answers the next request of a connection that was just used", async () => {
  freezeTime();
  const { server, shutdown } = await start();
  const socket = await send(server, POST);
  await once(socket, "readable");
  const done = shutdown();
  await until(() => !server.listening);
  socket.write(POST);
  expect(await summaryOf(socket)).toBe("202 keep-alive 202 close");
  await done;
});

it("finishes a response that the caller is still downloading", { tags: "long" }, async () => {
  const advance = freezeTime();
  const { app, server, shutdown } = await start();
  const body = Buffer.alloc(16 * 1024 * 1024);
  app.get("/large", (_, response) => void response.end(body));
  const socket = await send(server, "GET /large HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
  const unused = await send(server, "");
  advance(1000);
  const done = shutdown();
  await once(unused, "close");
  expect((await text(socket)).length).toBeGreaterThan(body.length);
  await done;
});

it("stores a message that was accepted before its producer existed", async () => {
  const { topic, server, shutdown } = await start();
  broker.faults.incoming("PRODUCER", { topic }).delay(100);
  const socket = await send(server, POST.replace("/", "/none").replace("Host", "Connection: close\r\nHost"));
  expect(await summaryOf(socket)).toBe("202 close");
  await shutdown();
  expect(await broker.topics.get(topic).messages()).toHaveLength(1);
});

it("keeps the client open for the requests of a second server", async () => {
  const { pulsar, server, release, shutdown } = await start();
  const probes = await serve(express());
  const socket = await send(server, HELD_POST);
  const done = Promise.all([pulsar.gracefulShutdown(probes.server, OPTIONS)(), shutdown()]);
  await until(() => !probes.server.listening);
  release();
  expect(await summaryOf(socket)).toBe("202 close");
  await done;
});

it("accepts a late acknowledgement, and then leaves the subscription while a request still runs", async () => {
  const { topic, url, server, held, release, shutdown } = await start();
  const close = { Connection: "close" };
  for (const n of [1, 2]) await post(url, { n }, close);
  const pulled = await post(`${url}/pull/jobs?max=1&waitMs=30000`, {}, close);
  const { messages } = (await pulled.json()) as { messages: { ackId: string }[] };
  const slow = await send(server, POST.slice(0, -1));
  const ack = post(`${url}/pull/ack?hold`, { ackIds: messages.map(({ ackId }) => ackId) });
  const pull = post(`${url}/pull/jobs?hold`, {});
  await until(() => held.length === 2);
  const done = shutdown();
  await until(() => !server.listening);
  release();
  expect(await read(await ack)).toEqual({ status: 200, body: { expired: [] } });
  expect(await read(await pull)).toEqual({ status: 200, body: { messages: [] } });
  await until(() => broker.topics.get(topic).consumers.length === 0);
  await broker.topics.get(topic).waitForBacklog("jobs", 1);
  slow.destroy();
  await done;
});

it("closes each worker while a request is still arriving, and lets both publish", async () => {
  const { topic, pulsar, server, shutdown } = await start();
  const { client } = pulsar;
  const jobs = broker.topic();
  const steps = new EventEmitter();
  const handler = vi.fn(async () => {
    await once(steps, "finish");
    await (await client.createProducer({ topic })).send({ value: Buffer.from("done") });
  });
  await client.createWorker({ topic: jobs, subscription: "busy", handler });
  await client.createWorker({ topic: jobs, subscription: "idle", handler: () => {} });
  const producer = await client.createProducer({ topic: jobs });
  await producer.send({ value: Buffer.from("1") });
  await until(() => handler.mock.calls.length === 1);
  const socket = await send(server, POST.slice(0, 10));
  const done = shutdown();
  await producer.send({ value: Buffer.from("2") });
  await until(() => broker.topics.get(jobs).consumers.length === 1);
  steps.emit("finish");
  await until(() => broker.topics.get(jobs).consumers.length === 0);
  socket.write(POST.slice(10));
  expect(await summaryOf(socket)).toBe("202 close");
  await done;
  expect(handler).toHaveBeenCalledOnce();
  expect(await broker.topics.get(topic).messages()).toHaveLength(2);
});

it.each(["hangs", "awaits the shutdown"])("ends although a handler %s", async (kind) => {
  const { topic, pulsar, server } = await start();
  const shutdown = pulsar.gracefulShutdown(server, kind === "hangs" ? { signals: [], timeoutMs: 20 } : OPTIONS);
  const handler = vi.fn(() => (kind === "hangs" ? new Promise<void>(() => {}) : shutdown()));
  await pulsar.client.createWorker({ topic, subscription: "jobs", handler });
  await (await pulsar.client.createProducer({ topic })).send({ value: Buffer.from("1") });
  await until(() => handler.mock.calls.length === 1);
  await shutdown();
  expect(pulsar.client.state).toBe("closed");
});

it("leaves the workers of a supplied client running", async () => {
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const worker = await client.createWorker({ topic: broker.topic(), subscription: "jobs", handler: () => {} });
  await pulsarFor({ client }).gracefulShutdown((await serve(express())).server, OPTIONS)();
  expect(worker.state).toBe("ready");
});
