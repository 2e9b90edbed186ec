import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { PublishOptions } from "../../src/index.ts";
import { addCleanup, EXPRESS_VERSIONS, ONE_CALLER, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

/** Starts an application with one publish route. */
async function serveRoute(options: PublishOptions, producer = {}): Promise<string> {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, producer });
  const app = express();
  app.post("/", express.json(), pulsar.publish(options));
  app.use(((error, _request, response, _next) => {
    response.status(500).json({ passedOn: String(error) });
  }) satisfies express.ErrorRequestHandler);
  return (await serve(app)).url;
}

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  it("returns 202 with the stored message's id", async () => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    app.post("/", framework.json(), pulsar.publish({ topic, key: ({ body }) => body.customer }));
    const response = await post((await serve(app)).url, { customer: "c7", text: "é" });
    const [stored] = await broker.topics.get(topic).messages();
    expect(stored).toMatchObject({
      text: '{"customer":"c7","text":"é"}',
      key: "c7",
      properties: { "content-type": "application/json" },
    });
    expect(await read(response)).toEqual({ status: 202, body: { topic, messageId: stored?.messageId.toString() } });
  });

  it("returns 415 for an unparsed body and 400 for a missing one", async () => {
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    app.post("/bare", pulsar.publish({ topic: "t" }));
    app.post("/json", framework.json(), pulsar.publish({ topic: "t" }));
    const { url } = await serve(app);
    expect(await read(await post(`${url}/bare`, {}))).toMatchObject({ status: 415, body: { code: "BODY_NOT_READ" } });
    const text = await post(`${url}/json`, "text", { "Content-Type": "text/plain" });
    expect(await read(text)).toMatchObject({ status: 415 });
    expect(text.headers.get("content-type")).toMatch("application/problem+json");
    expect(await read(await fetch(`${url}/json`, { method: "POST" }))).toMatchObject({ status: 400 });
  });

  it("preserves the parser's errors for malformed and oversized bodies", async () => {
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    app.post("/", framework.json({ limit: 10 }), pulsar.publish({ topic: "t" }));
    app.use(pulsar.errorHandler());
    const { url } = await serve(app);
    vi.spyOn(console, "error").mockReturnValue();
    expect((await post(url, "{")).status).toBe(400);
    expect((await post(url, { text: "too long for it" })).status).toBe(413);
    vi.restoreAllMocks();
  });

  it("forwards unknown errors to the application's error handler", async () => {
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    const fault = new Error("a fault of the program");
    app.post("/", framework.json(), pulsar.publish({ topic: "t", key: () => Promise.reject(fault) }));
    app.use(((error, _request, response, _next) => {
      response.status(500).json({ isSame: error === fault });
    }) satisfies express.ErrorRequestHandler);
    expect(await read(await post((await serve(app)).url, {}))).toEqual({ status: 500, body: { isSame: true } });
  });
});

it("forwards rejections from respond and logs rejections from onError", async () => {
  const error = vi.fn<(text: string) => void>();
  const quiet = (): void => {};
  const logger = { debug: quiet, info: quiet, warn: quiet, error };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger });
  const fail = (): unknown => Promise.reject(new Error("a fault of the program"));
  const app = express();
  app.post("/respond", express.json(), pulsar.publish({ topic: broker.topic(), respond: fail }));
  app.post("/error", express.json(), pulsar.publish({ topic: "t", authorize: () => false, onError: fail }));
  app.use(((_error, _request, response, _next) => {
    response.sendStatus(500);
  }) satisfies express.ErrorRequestHandler);
  const { url } = await serve(app);
  expect((await post(`${url}/respond`, {})).status).toBe(500);
  expect((await post(`${url}/error`, {})).status).toBe(403);
  const printed = [expect.stringMatching(/^the publish route .* a fault/), "onError failed: a fault of the program"];
  await vi.waitFor(() => expect(error.mock.calls.map(([text]) => text)).toEqual(printed), 30_000);
});

it("returns 202 immediately with wait: none and reports failures to onError", async () => {
  const onError = vi.fn<(error: unknown) => void>();
  const url = await serveRoute({ topic: broker.topic(), wait: "none", onError });
  broker.faults.incoming("PRODUCER").refuse("AuthorizationError");
  const { status, body } = await read(await post(url, {}));
  expect({ status, body }).toEqual({ status: 202, body: { topic: expect.any(String) as string } });
  await vi.waitFor(() => expect(onError).toHaveBeenCalledOnce(), 30_000);
  expect(onError.mock.calls[0]?.[0]).toMatchObject({ status: 403, code: "AUTHORIZATION" });
});

it("returns 503 when timeoutMs expires during producer creation", async () => {
  const topic = broker.topic();
  const never = 2 ** 31 - 1;
  const clientOptions = { operationTimeoutMs: never };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, attachTimeoutMs: never, clientOptions });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic, timeoutMs: 50 }));
  const { url } = await serve(app);
  using _ = broker.faults.incoming("PRODUCER", { topic }).swallow();
  expect(await read(await post(url, {}))).toMatchObject({ status: 503, body: { code: "CONNECT" } });
});

it("rejects options that need a receipt when wait is none", () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const options = {
    topic: "t",
    wait: "none",
    idempotency: ONE_CALLER,
    location: () => "/",
    respond: () => {},
  } as const;
  const problems = ["idempotency", "location", "respond"].map(
    (option) => expect.objectContaining({ option }) as unknown,
  );
  expect(() => pulsar.publish(options)).toThrow(expect.objectContaining({ problems }));
});

it("returns validation issues with 422 or the configured invalidStatus", async () => {
  const validate = (value: unknown) => ({
    issues: [{ message: `no order: ${JSON.stringify(value)}`, path: ["a", 0] }],
  });
  const errors = [{ message: 'no order: {"b":1}', pointer: "/a/0" }];
  const unprocessable = await post(await serveRoute({ topic: "t", validate }), { b: 1 });
  expect(await read(unprocessable)).toMatchObject({ status: 422, body: { code: "INVALID_BODY", errors } });
  const bad = await post(await serveRoute({ topic: "t", validate, invalidStatus: 400 }), { b: 1 });
  expect(bad.status).toBe(400);
});

it("returns 403 or 401 unless authorize returns true", async () => {
  expect((await post(await serveRoute({ topic: "t", authorize: () => false }), {})).status).toBe(403);
  const denial = { status: 401, reason: "Who are you?" } as const;
  const denied = await post(await serveRoute({ topic: "t", authorize: () => denial }), {});
  expect(await read(denied)).toMatchObject({ status: 401, body: { detail: "Who are you?" } });
  const returnsNothing = (() => undefined) as unknown as () => boolean;
  expect((await post(await serveRoute({ topic: "t", authorize: returnsNothing }), {})).status).toBe(403);
});

it.each([
  { error: "AuthorizationError", status: 403 },
  { error: "TopicNotFound", status: 404 },
  { error: "ProducerFenced", status: 409 },
  { error: "ProducerBusy", status: 409 },
  { error: "IncompatibleSchema", status: 409 },
  { error: "TopicTerminatedError", status: 410 },
  { error: "AuthenticationError", status: 502 },
] as const)("returns $status for the broker error $error", async ({ error, status }) => {
  const topic = broker.topic();
  const url = await serveRoute({ topic });
  broker.faults.incoming("PRODUCER", { topic }).refuse(error);
  const response = await post(url, {});
  expect(response.headers.get("content-type")).toMatch("application/problem+json");
  expect(await read(response)).toMatchObject({ status, body: { status, detail: expect.any(String) as string } });
  expect((await post(url, {})).status, "the next request tries again").toBe(202);
});

it("returns 413 when a message exceeds the route's or broker's limit", async () => {
  expect((await post(await serveRoute({ topic: "t", maxBytes: 10 }), { text: "0123456789" })).status).toBe(413);
  const url = await serveRoute({ topic: broker.topic(), body: () => Buffer.alloc(6 * 1024 * 1024) });
  expect(await read(await post(url, {}))).toMatchObject({ status: 413, body: { code: "MESSAGE_TOO_BIG" } });
});

it("returns 429 with Retry-After when the queue is full", async () => {
  const topic = broker.topic();
  const url = await serveRoute({ topic }, { maxPendingMessages: 1 });
  expect((await post(url, {})).status).toBe(202);
  const late = broker.faults.incoming("SEND", { topic }).delay(500);
  const first = post(url, { n: 1 });
  await late.hit();
  const second = await post(url, { n: 2 });
  expect(second.headers.get("retry-after")).toBe("1");
  expect(await read(second)).toMatchObject({ status: 429, body: { code: "PRODUCER_QUEUE_IS_FULL" } });
  expect((await first).status).toBe(202);
});

it("returns 503 when the backlog quota stays exceeded past attachTimeoutMs", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, attachTimeoutMs: 200 });
  const app = express().post("/", express.json(), pulsar.publish({ topic }));
  const times = Number.POSITIVE_INFINITY;
  const full = broker.faults.incoming("PRODUCER", { topic, times }).refuse("ProducerBlockedQuotaExceededException");
  const response = await post((await serve(app)).url, {});
  full.remove();
  expect([response.status, response.headers.get("retry-after")]).toEqual([503, "1"]);
});

it("returns 503 at maxTopics when no producer is idle", async () => {
  const [one, two] = [broker.topic(), broker.topic()];
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, maxTopics: 1 });
  const app = express();
  app.post("/one", express.json(), pulsar.publish({ topic: one }));
  app.post("/two", express.json(), pulsar.publish({ topic: two }));
  const { url } = await serve(app);
  const late = broker.faults.incoming("SEND", { topic: one }).delay(500);
  const first = post(`${url}/one`, {});
  await late.hit();
  const second = await post(`${url}/two`, {});
  expect([second.status, second.headers.get("retry-after")]).toEqual([503, "1"]);
  expect((await first).status).toBe(202);
  expect((await post(`${url}/two`, {})).status).toBe(202);
});

it("returns 504 with mayHaveBeenStored when the receipt is lost", async () => {
  const topic = broker.topic();
  const url = await serveRoute({ topic, timeoutMs: 200 });
  // Under load, creating the producer may take several requests.
  await vi.waitFor(async () => expect((await post(url, {})).status).toBe(202), 30_000);
  const { length } = await broker.topics.get(topic).messages();
  const lost = broker.faults.outgoing("SEND_RECEIPT", { topic }).swallow();
  const response = await read(await post(url, {}));
  // Under load, the timeout may expire before the message is sent.
  expect(response).toMatchObject({ status: 504, body: { mayHaveBeenStored: true } });
  await lost.hit();
  expect(await broker.topics.get(topic).messages()).toHaveLength(length + 1);
});

it("returns 504 when the producer's send timeout expires", async () => {
  const topic = broker.topic();
  const url = await serveRoute({ topic }, { sendTimeoutMs: 300 });
  // The timeout also covers creating the producer.
  await vi.waitFor(async () => expect((await post(url, {})).status).toBe(202), 30_000);
  broker.faults.outgoing("SEND_RECEIPT", { topic, times: 100 }).swallow();
  expect(await read(await post(url, {}))).toMatchObject({ status: 504, body: { mayHaveBeenStored: true } });
});

it("returns 503 after the connect timeout, then fails fast", async () => {
  const closedServer = createServer().listen(0, "127.0.0.1");
  await once(closedServer, "listening");
  const { port } = closedServer.address() as AddressInfo;
  closedServer.close();
  await once(closedServer, "close");
  const pulsar = pulsarFor({ serviceUrl: `pulsar://127.0.0.1:${port}`, connectTimeoutMs: 900 });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic: "t" }));
  app.get("/readyz", pulsar.readiness());
  const { url } = await serve(app);
  const first = await post(url, {});
  expect(first.headers.get("retry-after")).toBe("1");
  expect(await read(first)).toMatchObject({ status: 503, body: { code: "CONNECT" } });
  const answers = await Promise.all(Array.from({ length: 20 }, () => post(url, {})));
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([503]));
  expect(pulsar.client.statistics()).toEqual([]);
  expect((await fetch(`${url}/readyz`)).status).toBe(503);
});

it("returns 503 during a broker outage and 202 after recovery", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic }));
  const { url } = await serve(app);
  expect((await post(url, {})).status).toBe(202);
  const gone = new Promise<void>((resolve) => pulsar.client.on("disconnected", () => resolve()));
  const refusing = broker.faults.refuseLookups({ times: Number.POSITIVE_INFINITY });
  const stalled = broker.faults.stall();
  broker.faults.dropConnections();
  await gone;
  await vi.waitFor(async () => expect((await post(url, {})).status).toBe(503), { timeout: 30_000 });
  stalled.remove();
  refusing.remove();
  await vi.waitFor(async () => expect((await post(url, {})).status).toBe(202), { timeout: 30_000 });
});

it("returns 503 with Connection: close after shutdown", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic: broker.topic() }));
  const { url } = await serve(app);
  expect((await post(url, {})).status).toBe(202);
  await pulsar.close();
  const response = await post(url, {});
  expect(response.status).toBe(503);
  expect(response.headers.get("connection")).toBe("close");
});

it("reports duplicates from request.pulsar.publish", async () => {
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  addCleanup(() => client.close());
  const pulsar = pulsarFor({ client });
  const app = express();
  app.use(pulsar.middleware());
  app.post("/", async (request, response) => {
    await request.pulsar.publish("persistent://public/deduplicated/t", "one", { sequenceId: 5 });
    response.json(await request.pulsar.publish("persistent://public/deduplicated/t", "two", { sequenceId: 5 }));
  });
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.namespaces.createNamespace("public/deduplicated", { policies: { deduplicationEnabled: true } });
  expect(await read(await fetch((await serve(app)).url, { method: "POST" }))).toMatchObject({
    body: { duplicate: true },
  });
});
