import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { readinessOf } from "@pulsewire/client/internal";
import { createCaller } from "@pulsewire/client/requests";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import type { ExpressPulsarOptions, RequestPulsar } from "../src/index.ts";
import { addCleanup, EXPRESS_VERSIONS, post, pulsarFor, serve } from "./serve.ts";
import { EventClient } from "./sse/event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
/** Every timeout but the one under test has this value, so a missed deadline hangs the test. */
const NEVER = 2 ** 31 - 1;
const WAIT_OPTIONS = { timeout: 30_000, interval: 10 };

async function serveAll(options: Partial<ExpressPulsarOptions>, framework = express) {
  const topic = broker.topic();
  const pulsar = pulsarFor({
    ...(options.client === undefined && {
      serviceUrl: broker.serviceUrl,
      clientOptions: { operationTimeoutMs: NEVER, connectionTimeoutMs: NEVER },
    }),
    connectTimeoutMs: NEVER,
    attachTimeoutMs: NEVER,
    logger: { ...silentLogger },
    ...options,
  });
  const app = framework().use(framework.json(), pulsar.middleware());
  const call = (path: string, run: (own: RequestPulsar) => Promise<unknown>): void => {
    app.post(path, (request, response, next) => void run(request.pulsar).then(() => response.end(), next));
  };
  call("/request/publish", (own) => own.publish(topic, "m"));
  call("/request/timed", (own) => own.publish(topic, "m", {}, { timeoutMs: 20 }));
  call("/request/producer", (own) => own.producer(topic));
  call("/request/reader", (own) => own.reader({ topic, startMessageId: "latest" }));
  call("/request/invalid", (own) => own.reader({ topic: "a/b", startMessageId: "latest" }));
  const price = defineRequest({ name: topic, validator: z.int(), reply: z.int() });
  call("/requestFrom", async ({ client }) => {
    const caller = createCaller({ client, requestTimeoutMs: 20 });
    addCleanup(() => caller.close());
    await caller.requestFrom(price, 1);
  });
  app.post("/publish", pulsar.publish({ topic, status: 200 }));
  app.post("/timed", pulsar.publish({ topic, timeoutMs: 20 }));
  app.all("/sse", pulsar.sse({ topic }));
  app.all("/shared", pulsar.sse.shared({ topic, from: "earliest" }));
  app.post("/livez", pulsar.liveness());
  app.post("/readyz", pulsar.readiness({ showTopics: true }));
  app.use("/pull", pulsar.pull({ allow: [{ topic, subscription: "jobs" }] }));
  const { url, server } = await serve(app.use(pulsar.errorHandler()));
  pulsar.websocket({ allowTopics: "any" }).attach(server);

  /** A successful upgrade counts as 200. */
  const statusOf = async (path: string): Promise<number | undefined> => {
    if (!path.startsWith("/ws")) return (await post(url + path, {})).status;
    const socket = new WebSocket(url + path.replace("TOPIC", topic.replace("://", "/"))).on("error", () => {});
    addCleanup(() => socket.terminate());
    return new Promise((resolve) => {
      socket.on("open", () => resolve(200)).on("unexpected-response", (_, { statusCode }) => resolve(statusCode));
    });
  };
  return { pulsar, server, url, topic, statusOf };
}

const PATHS = [
  "/publish",
  "/request/publish",
  "/request/producer",
  "/request/reader",
  "/sse",
  "/shared",
  "/pull/jobs",
  "/ws/v2/producer/TOPIC",
  "/ws/v2/consumer/TOPIC/sub?subscriptionType=Shared",
  "/ws/v2/reader/TOPIC",
];

/** Serves an address that drops or ignores connections, and forwards them to the broker after `recover`. */
async function startOutage(kind: "down" | "silent") {
  const sockets: Socket[] = [];
  let isUp = false;
  const forward = (socket: Socket): void => {
    const upstream = connect(Number(new URL(broker.serviceUrl).port), "127.0.0.1").on("error", () => {});
    socket.on("close", () => upstream.destroy());
    socket.pipe(upstream).pipe(socket);
  };
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.push(socket.on("error", () => {}));
    if (isUp) forward(socket);
    else if (kind === "down") socket.resetAndDestroy();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  addCleanup(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const recover = (): void => {
    isUp = true;
    for (const socket of sockets) if (!socket.destroyed) forward(socket);
  };
  const fail = (): void => {
    isUp = false;
    for (const socket of sockets) socket.destroy();
  };
  return { serviceUrl: `pulsar://127.0.0.1:${(server.address() as AddressInfo).port}`, recover, fail };
}

it.each(EXPRESS_VERSIONS.flatMap((each) => (["down", "silent"] as const).map((kind) => ({ ...each, kind }))))(
  "responds with 503 while the broker is $kind, and recovers (Express $version)",
  async ({ kind, framework }) => {
    const { serviceUrl, recover } = await startOutage(kind);
    const { statusOf } = await serveAll({ serviceUrl, connectTimeoutMs: 50 }, framework);
    expect(await Promise.all(PATHS.map(statusOf))).toEqual(PATHS.map(() => 503));
    expect(await statusOf("/livez")).toBe(200);
    recover();
    for (const path of [...PATHS, "/readyz"]) {
      await vi.waitFor(async () => expect(await statusOf(path), path).toBe(200), WAIT_OPTIONS);
    }
  },
);

const SHORT_MS = 20;

/** Serves all routes while the broker is down. */
async function serveInOutage(owner: string) {
  const { serviceUrl, recover, fail } = await startOutage("down");
  const clientOptions = { backoff: { initialMs: 5, maxMs: 10 }, logger: { ...silentLogger } };
  const client = owner === "a given" ? new PulsarClient({ serviceUrl, ...clientOptions }) : undefined;
  addCleanup(() => client?.close({ timeoutMs: 1 }));
  const served = await serveAll({
    ...(client ? { client } : { serviceUrl, clientOptions }),
    connectTimeoutMs: SHORT_MS,
  });
  const expectUnreadyUntilRecovery = async (): Promise<void> => {
    // Requests fail fast for `connectTimeoutMs`, and the probe must outlast that.
    await sleep(SHORT_MS + 5);
    expect([await served.statusOf("/readyz"), await served.statusOf("/readyz")]).toEqual([503, 503]);
    recover();
    await expect.poll(() => served.statusOf("/readyz"), WAIT_OPTIONS).toBe(200);
    // A probe waits for the broker's answer in the background.
    const hasMissedBroker = () =>
      served.statusOf("/readyz").then(() => readinessOf(served.pulsar.client).hasMissedBroker);
    await expect.poll(hasMissedBroker, WAIT_OPTIONS).toBe(false);
  };
  const disconnect = async (): Promise<void> => {
    const disconnected = new Promise((resolve) => served.pulsar.client.on("disconnected", resolve));
    fail();
    await disconnected;
  };
  return { ...served, recover, disconnect, expectUnreadyUntilRecovery };
}

it.each([...PATHS, "/requestFrom"].flatMap((path) => ["its own", "a given"].map((owner) => [path, owner] as const)))(
  "is unready from when %s has found no broker until one answers, with %s client",
  async (path, owner) => {
    const { statusOf, disconnect, expectUnreadyUntilRecovery } = await serveInOutage(owner);
    expect(await statusOf("/readyz")).toBe(200);
    expect(await statusOf(path)).toBe(path === "/requestFrom" ? 504 : 503);
    await expectUnreadyUntilRecovery();
    await disconnect();
    // No route has needed a broker in this outage.
    expect(await statusOf("/readyz")).toBe(200);
  },
);

it.each(PATHS)("is unready once %s, which has worked before, finds no broker", async (path) => {
  const { statusOf, recover, disconnect, expectUnreadyUntilRecovery } = await serveInOutage("its own");
  recover();
  await expect.poll(() => statusOf(path), WAIT_OPTIONS).toBe(200);
  await expect.poll(() => statusOf("/readyz"), WAIT_OPTIONS).toBe(200);
  await disconnect();
  expect(await statusOf(path)).toBe(503);
  await expectUnreadyUntilRecovery();
});

it("remembers that a route has found a frozen broker, and is unready once that connection has closed", async () => {
  const { pulsar, statusOf } = await serveAll({ connectTimeoutMs: SHORT_MS, attachTimeoutMs: 200 });
  await (await pulsar.client.createProducer({ topic: broker.topic() })).close();
  using stall = broker.faults.stall();
  expect(await statusOf("/sse")).toBe(503);
  await sleep(SHORT_MS + 5);
  // With an open connection, another broker may still be serving.
  expect([await statusOf("/readyz"), await statusOf("/readyz")]).toEqual([200, 200]);
  const disconnected = new Promise((resolve) => pulsar.client.on("disconnected", resolve));
  broker.faults.dropConnections();
  await disconnected;
  expect(await statusOf("/readyz")).toBe(503);
  stall.remove();
  await expect.poll(() => statusOf("/readyz"), WAIT_OPTIONS).toBe(200);
});

it("stays ready in an outage if only earlier requests have failed, for another reason", async () => {
  const { pulsar, recover, disconnect, statusOf } = await serveInOutage("its own");
  recover();
  await (await pulsar.client.createProducer({ topic: broker.topic() })).close();
  expect([await statusOf("/requestFrom"), await statusOf("/request/invalid")]).toEqual([504, 400]);
  await disconnect();
  expect(await statusOf("/readyz")).toBe(200);
});

it.each(["/publish", "/request/producer"])("stays unready after the producer of %s has given up", async (path) => {
  const { serviceUrl, recover, fail } = await startOutage("down");
  recover();
  const clientOptions = { backoff: { initialMs: 200, maxReconnects: 1 } };
  const { pulsar, url, topic, statusOf } = await serveAll({ serviceUrl, clientOptions, connectTimeoutMs: SHORT_MS });
  await expect.poll(() => statusOf(path), WAIT_OPTIONS).toBe(200);
  await expect.poll(() => statusOf("/readyz"), WAIT_OPTIONS).toBe(200);
  const disconnected = new Promise((resolve) => pulsar.client.on("disconnected", resolve));
  fail();
  await disconnected;
  expect(await statusOf(path)).toBe(503);
  const probe = async (): Promise<unknown> => (await post(`${url}/readyz`, {})).json();
  await expect.poll(probe, WAIT_OPTIONS).toMatchObject({ producers: { [topic]: "failed" } });
  expect(await statusOf("/readyz")).toBe(503);
});

it.each(["down", "silent"] as const)("starts publish timeouts at the call while the broker is %s", async (kind) => {
  const { serviceUrl } = await startOutage(kind);
  const timed = await serveAll({ serviceUrl });
  const { statusOf } = await serveAll({ serviceUrl, producer: { sendTimeoutMs: 20 } });
  const statuses = [...["/timed", "/request/timed"].map(timed.statusOf), ...PATHS.slice(0, 2).map(statusOf)];
  expect(await Promise.all(statuses)).toEqual([503, 503, 503, 503]);
});

it.each(["down", "silent"] as const)("keeps streams and sessions open while the broker is %s", async (kind) => {
  const { serviceUrl, recover, fail } = await startOutage(kind);
  recover();
  const { pulsar, url, topic } = await serveAll({ serviceUrl });
  await using other = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const producer = await other.createProducer({ topic });
  const streams = await Promise.all(["/sse", "/shared"].map((path) => EventClient.connect(url + path)));
  const socket = new WebSocket(`${url}/ws/v2/reader/${topic.replace("://", "/")}?messageId=earliest`);
  addCleanup(() => socket.terminate());
  const payloads: string[] = [];
  socket.on("message", (text: Buffer) =>
    payloads.push(atob((JSON.parse(String(text)) as { payload: string }).payload)),
  );
  await once(socket, "open");
  await producer.send({ value: Buffer.from("before") });
  const disconnected = new Promise((resolve) => pulsar.client.on("disconnected", resolve));
  fail();
  await disconnected;
  await producer.send({ value: Buffer.from("during") });
  recover();
  await producer.send({ value: Buffer.from("after") });
  const expected = ["before", "during", "after"];
  for (const stream of streams) expect((await stream.take(3)).map(({ data }) => data)).toEqual(expected);
  await vi.waitFor(() => expect(payloads).toEqual(expected), WAIT_OPTIONS);
});

it("responds with 503 after attachTimeoutMs when a connected broker falls silent", async () => {
  const { pulsar, topic, statusOf } = await serveAll({ attachTimeoutMs: 20 });
  await pulsar.client.createProducer({ topic });
  using _ = broker.faults.stall();
  expect(await Promise.all(PATHS.map(statusOf))).toEqual(PATHS.map(() => 503));
});

it.each([
  ["GET_LAST_MESSAGE_ID", "/shared"],
  ["CLOSE_CONSUMER", "/sse"],
  ["SEEK", "/sse?from=2020-01-01"],
] as const)("applies attachTimeoutMs to a stream whose %s gets no response", async (command, path) => {
  const { pulsar, statusOf } = await serveAll({ attachTimeoutMs: 50 });
  using lost = broker.faults.incoming(command, { times: Number.POSITIVE_INFINITY }).swallow();
  // Under load, the timeout may expire before the command is sent.
  while (lost.hits === 0) expect(await statusOf(path)).toBe(503);
  await pulsar.close({ timeoutMs: 1 });
});

it("counts subscribing toward a pull's waitMs", async () => {
  const { pulsar, topic, statusOf } = await serveAll({ connectTimeoutMs: 10 });
  await pulsar.client.createProducer({ topic });
  using _ = broker.faults.stall();
  expect(await statusOf("/pull/jobs?waitMs=20")).toBe(503);
});

it("reports an outage to pulls, accepts acknowledgements during it, and recovers", async () => {
  const { pulsar, url, topic, statusOf } = await serveAll({});
  await statusOf("/pull/jobs");
  await statusOf("/publish");
  const pulled = await post(`${url}/pull/jobs?waitMs=30000`, {});
  const ackIds = ((await pulled.json()) as { messages: { ackId: string }[] }).messages.map(({ ackId }) => ackId);
  const disconnected = new Promise((resolve) => pulsar.client.on("disconnected", resolve));
  using stall = broker.faults.stall();
  broker.faults.dropConnections();
  await disconnected;
  expect(await Promise.all(["/pull/jobs", "/readyz", "/livez"].map(statusOf))).toEqual([503, 503, 200]);
  for (const path of ["modifyAckDeadline", "ack", "nack"]) {
    expect((await post(`${url}/pull/${path}`, { ackIds, ackDeadlineMs: 60_000 })).status).toBe(200);
  }
  stall.remove();
  await vi.waitFor(async () => expect(await statusOf("/pull/jobs")).toBe(200), WAIT_OPTIONS);
  await broker.topics.get(topic).waitForBacklog("jobs", 0);
});

it.each(["gracefulShutdown", "a second close"])("ends %s at its timeout while the broker is silent", async (kind) => {
  const { pulsar, server, statusOf } = await serveAll({});
  const shutdown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 20 });
  expect(await Promise.all(PATHS.map(statusOf))).toEqual(PATHS.map(() => 200));
  using _ = broker.faults.stall();
  if (kind === "gracefulShutdown") await shutdown();
  else await Promise.all([pulsar.close({ timeoutMs: NEVER }), pulsar.close({ timeoutMs: 20 })]);
  expect(pulsar.client.state).toBe("closed");
});
