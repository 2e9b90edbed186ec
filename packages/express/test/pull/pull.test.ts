import type { Server } from "node:http";
import { connect } from "node:net";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { ExpressPulsarOptions, PullOptions } from "../../src/index.ts";
import { addCleanup, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

interface Pulled {
  readonly messages: readonly { readonly ackId: string; readonly data: string }[];
}

interface ServedPull {
  readonly server: Server;
  readonly url: string;
  readonly topic: string;
  readonly pull: (parameters?: string) => Promise<readonly { readonly ackId: string; readonly text: string }[]>;
}

async function servePull(
  options: Partial<PullOptions> = {},
  others: Partial<ExpressPulsarOptions> = {},
): Promise<ServedPull> {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, ...others });
  const allow = [{ topic, subscription: "jobs" }];
  const app = express();
  app.use(express.json(), pulsar.middleware());
  app.use("/pull", pulsar.pull({ allow, ...options }));
  app.post("/publish", pulsar.publish({ topic }));
  const { server, url } = await serve(app);
  const pull: ServedPull["pull"] = async (parameters = "waitMs=30000") => {
    const response = await fetch(`${url}/pull/jobs?${parameters}`, { method: "POST" });
    expect(response.status).toBe(200);
    const { messages } = (await response.json()) as Pulled;
    return messages.map(({ ackId, data }) => ({ ackId, text: Buffer.from(data, "base64").toString() }));
  };
  return { server, url, topic, pull };
}

it("redelivers after each ack deadline until the message is acknowledged", async () => {
  const { url, topic, pull } = await servePull({ ackDeadlineMs: 500 });
  await post(`${url}/publish`, ["work"]);
  const [first] = await pull();
  // Retries until a deadline is extended before it expires.
  const held = await vi.waitFor(async () => {
    const [again] = await pull();
    const longer = await post(`${url}/pull/modifyAckDeadline`, { ackIds: [again?.ackId], ackDeadlineMs: 60_000 });
    expect(await read(longer)).toEqual({ status: 200, body: { expired: [] } });
    return again;
  }, 30_000);
  expect([first?.text, held?.text]).toEqual(['["work"]', '["work"]']);
  const late = await post(`${url}/pull/ack`, { ackIds: [first?.ackId] });
  expect(await read(late)).toEqual({ status: 200, body: { expired: [first?.ackId] } });
  expect(await read(await post(`${url}/pull/ack`, { ackIds: [held?.ackId] }))).toMatchObject({ body: { expired: [] } });
  await broker.topics.get(topic).waitForBacklog("jobs", 0);
  expect(await pull("waitMs=0")).toEqual([]);
});

it("redelivers after a nack and loses nothing to an aborted pull", async () => {
  const { url, pull } = await servePull();
  await pull("waitMs=0");
  const gone = new AbortController();
  const waiting = fetch(`${url}/pull/jobs?waitMs=30000`, { method: "POST", signal: gone.signal });
  gone.abort();
  await expect(waiting).rejects.toThrow();
  await post(`${url}/publish`, ["work"]);
  const [first] = await pull();
  await post(`${url}/pull/nack`, { ackIds: [first?.ackId] });
  expect(await pull()).toHaveLength(1);
});

it("rejects invalid, unauthorized and over-limit requests", async () => {
  const { url, pull } = await servePull({ maxUnacknowledged: 1 });
  expect((await post(`${url}/pull/other`, {})).status).toBe(404);
  expect((await post(`${url}/pull/jobs?max=1000`, {})).status).toBe(400);
  const unprintable = { ackIds: [], ackDeadlineMs: { toString: 1 } };
  expect((await post(`${url}/pull/modifyAckDeadline`, unprintable)).status).toBe(400);
  expect((await post(`${url}/pull/ack`, { ackIds: "x" })).status).toBe(400);
  expect((await post(`${url}/pull/ack`, { ackIds: ["other.1"] })).status).toBe(410);
  await post(`${url}/publish`, ["work"]);
  await pull();
  expect((await post(`${url}/pull/jobs`, {})).status).toBe(429);
  const { url: closed } = await servePull({ authorize: () => false });
  expect((await post(`${closed}/pull/jobs`, {})).status).toBe(403);
});

it("tolerates a nack after the consumer has failed", async () => {
  const { url, topic, pull } = await servePull({}, { attachTimeoutMs: 1000 });
  await post(`${url}/publish`, ["work"]);
  const [held] = await pull();
  const refused = broker.faults.incoming("SUBSCRIBE", { topic }).refuse("TopicNotFound");
  broker.faults.closeConsumers(topic);
  await refused.hit();
  const stuck = broker.faults.incoming("SUBSCRIBE", { topic }).swallow();
  // Requests use the old consumer until its failure is detected.
  const answers: Promise<Response>[] = [];
  await vi.waitUntil(() => {
    if (stuck.hits === 0) answers.push(post(`${url}/pull/jobs`, {}));
    return stuck.hits > 0;
  }, 30_000);
  expect((await post(`${url}/pull/nack`, { ackIds: [held?.ackId] })).status).toBe(200);
  // An unhandled rejection here would fail the test run.
  expect((await answers.at(-1))?.status).toBe(503);
  expect(await pull()).toHaveLength(1);
});

it.each(["ack", "nack", "modifyAckDeadline"])("denies %s unless every id's subscription is allowed", async (path) => {
  const topic = broker.topic();
  const allow = ["a", "b"].map((subscription) => ({
    topic,
    subscription,
    subscriptionInitialPosition: "Earliest" as const,
  }));
  const { url } = await servePull({
    allow,
    authorize: (request, { subscription }) => request.get("denied") !== subscription,
  });
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await (await client.createProducer({ topic })).send({ value: Buffer.from("work") });
  const ackIds: string[] = [];
  for (const name of ["a", "b"]) {
    const { messages } = (await (await post(`${url}/pull/${name}?waitMs=30000`, {})).json()) as Pulled;
    ackIds.push(...messages.map(({ ackId }) => ackId));
  }
  expect((await post(`${url}/pull/${path}`, { ackIds, ackDeadlineMs: 1 }, { denied: "b" })).status).toBe(403);
  expect(await read(await post(`${url}/pull/ack`, { ackIds }))).toEqual({ status: 200, body: { expired: [] } });
});

it("applies maxUnacknowledged to long polls that are already waiting", async () => {
  const authorize = vi.fn(() => true);
  const { url, pull } = await servePull({ maxUnacknowledged: 1, authorize });
  const polls = [pull(), pull()];
  await vi.waitUntil(() => authorize.mock.calls.length === 2, { timeout: 30_000, interval: 5 });
  for (const job of [1, 2]) await post(`${url}/publish`, [job]);
  const [first] = await Promise.race(polls);
  const both = Promise.all(polls);
  expect(await Promise.race([both, post(`${url}/pull/jobs`, {})])).toMatchObject({ status: 429 });
  await post(`${url}/pull/ack`, { ackIds: [first?.ackId] });
  expect((await both).flat()).toHaveLength(2);
});

it("writes a large response in pieces without changing it, and acknowledges its batch", async () => {
  const { url, topic } = await servePull();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const producer = await client.createProducer({ topic, batchingMaxBytes: 4_000_000 });
  const value = Buffer.alloc(1_000_001, "abcde");
  const properties = { '"\n': `\u0000${"😀".repeat(30_000)}` };
  await Promise.all([producer.send({ value, properties, key: "k" }), producer.send({ value: null })]);
  const response = await post(`${url}/pull/jobs?waitMs=30000`, {});
  expect(response.headers.get("transfer-encoding")).toBe("chunked");
  const { messages } = (await response.json()) as Pulled;
  expect(messages).toMatchObject([{ data: value.toString("base64"), properties, key: "k" }, { data: null }]);
  await post(`${url}/pull/ack`, { ackIds: messages.map(({ ackId }) => ackId) });
  await broker.topics.get(topic).waitForBacklog("jobs", 0);
});

it("closes the consumer after idleMs", async () => {
  const { topic, pull } = await servePull({ idleMs: 50 });
  await pull("waitMs=0");
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toEqual([]), { timeout: 30_000 });
});

it("reports an acknowledgement as expired if its consumer has failed", async () => {
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  addCleanup(() => client.close({ drain: false }));
  const subscribe = vi.spyOn(client, "subscribe");
  const { url, topic, pull } = await servePull({}, { serviceUrl: undefined, client });
  await post(`${url}/publish`, ["work"]);
  const ackIds = (await pull()).map(({ ackId }) => ackId);
  const consumer = await subscribe.mock.results.at(-1)?.value;
  const failed = new Promise((resolve) => {
    consumer.on("stateChange", ({ state }: { state: string }) => state === "failed" && resolve(state));
  });
  broker.faults.incoming("SUBSCRIBE", { topic }).refuse("TopicNotFound");
  broker.faults.dropConnections();
  await failed;
  expect(await read(await post(`${url}/pull/ack`, { ackIds }))).toEqual({ status: 200, body: { expired: ackIds } });
});

it("authorizes an acknowledgement with the pull's query and body, but not its headers", async () => {
  const tokens = new Set<unknown>(["ada"]);
  const { url } = await servePull({
    authorize: (request) => request.body.worker.id === 7 && tokens.has(request.query["token"]) && !!request.get("key"),
  });
  await post(`${url}/publish`, ["work"]);
  const headers = { key: "k" };
  const pulled = await post(`${url}/pull/jobs?waitMs=30000&token=ada`, { worker: { id: 7 } }, headers);
  const body = { ackIds: ((await pulled.json()) as Pulled).messages.map(({ ackId }) => ackId) };
  expect((await post(`${url}/pull/ack`, body)).status).toBe(403);
  expect((await post(`${url}/pull/ack?token=bob`, body, headers)).status).toBe(403);
  tokens.clear();
  expect((await post(`${url}/pull/ack`, body, headers)).status).toBe(403);
  tokens.add("ada");
  expect(await read(await post(`${url}/pull/ack`, body, headers))).toEqual({ status: 200, body: { expired: [] } });
});

it.for(["ack", "nack", "modifyAckDeadline"])("denies /%s to a caller who may only pull", async (path) => {
  const { url, pull } = await servePull({
    authorize: (request) => request.path === "/jobs" || request.get("role") === "worker",
  });
  await post(`${url}/publish`, ["work"]);
  const body = { ackIds: (await pull()).map(({ ackId }) => ackId), ackDeadlineMs: 60_000 };
  expect((await post(`${url}/pull/${path}`, body)).status).toBe(403);
  const allowed = await post(`${url}/pull/${path}`, body, { role: "worker" });
  expect(await read(allowed)).toEqual({ status: 200, body: { expired: [] } });
});

it("accepts acknowledgements while long polls are at maxPendingRequestBytes", async () => {
  const { url } = await servePull({}, { maxPendingRequestBytes: 20_000 });
  const polls = [1, 2].map(() => post(`${url}/pull/jobs?waitMs=30000`, {}));
  expect((await Promise.race(polls)).status).toBe(429);
  expect((await post(`${url}/pull/ack`, { ackIds: [] })).status).toBe(200);
});

it("limits acknowledgements in progress to a quarter of maxPendingRequestBytes", async () => {
  const authorize = vi.fn(async () => true);
  const { url, pull } = await servePull({ authorize }, { maxPendingRequestBytes: 1_000_000 });
  await post(`${url}/publish`, {});
  // Counts as more than 100,000 bytes, and a request must leave as much room as it takes.
  const body = { ackIds: (await pull()).map(({ ackId }) => ackId), padding: "x".repeat(50_000) };
  const allowed = new Deferred<boolean>();
  authorize.mockReturnValueOnce(allowed.promise);
  const acknowledgements = [1, 2].map(async () => (await post(`${url}/pull/ack`, body)).status);
  const first = await Promise.race(acknowledgements);
  allowed.resolve(true);
  expect(first).toBe(429);
  expect(await Promise.all(acknowledgements)).toContain(200);
});

/** Collects Node's warnings about too many listeners until the test ends. */
function listenerWarnings(): string[] {
  const messages: string[] = [];
  const collect = ({ name, message }: Error): void => {
    if (name === "MaxListenersExceededWarning") messages.push(message);
  };
  process.on("warning", collect);
  addCleanup(() => process.off("warning", collect));
  return messages;
}

it("streams a large response without a warning about listeners", async () => {
  const warnings = listenerWarnings();
  const { server, topic, pull } = await servePull();
  // Loggers, tracers and other middleware add their own.
  server.on("request", (_, response) => {
    for (let count = 0; count < 6; count++) response.on("close", () => {});
  });
  const text = "x".repeat(1024 * 1024);
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await pull("waitMs=0");
  await (await client.createProducer({ topic })).send({ value: Buffer.from(text) });
  expect((await pull()).map((message) => message.text === text)).toEqual([true]);
  expect(warnings).toEqual([]);
});

it("answers pipelined pulls without a warning about listeners", async () => {
  const warnings = listenerWarnings();
  const { url } = await servePull();
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  socket.write("POST /pull/jobs HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n".repeat(20));
  let received = "";
  for await (const chunk of socket) {
    received += String(chunk);
    if (received.match(/"messages"/g)?.length === 20) break;
  }
  expect(warnings).toEqual([]);
});
