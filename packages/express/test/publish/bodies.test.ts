import { once } from "node:events";
import { createServer, type IncomingMessage, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addCleanup, ONE_CALLER, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

it("opens no producer when the request body times out", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().post("/", express.json(), pulsar.publish({ topic: broker.topic() }));
  app.use(pulsar.errorHandler());
  const server = createServer({ requestTimeout: 200, headersTimeout: 200, connectionsCheckingInterval: 20 }, app);
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  addCleanup(() => server.close());
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  socket.write('POST / HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{"slow":');
  const [answer] = (await once(socket, "data")) as [Buffer];
  expect(answer.toString()).toMatch(/^HTTP\/1.1 408 /);
  await once(socket, "close");
  expect(pulsar.client.statistics()).toEqual([]);
});

it("opens no producer for an oversized body, with or without Content-Length", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().post("/", express.json({ limit: 1000 }), pulsar.publish({ topic: broker.topic() }));
  app.use(((error, _request, response, _next) => {
    response.status(error.status).end();
  }) satisfies express.ErrorRequestHandler);
  const { url } = await serve(app);
  const large = JSON.stringify("x".repeat(100_000));
  expect((await post(url, large)).status).toBe(413);
  const chunked = request(url, { method: "POST", headers: { "Content-Type": "application/json" } });
  for (let from = 0; from < large.length; from += 500) chunked.write(large.slice(from, from + 500));
  chunked.end();
  const [response] = (await once(chunked, "response")) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(413);
  expect(pulsar.client.statistics()).toEqual([]);
});

it("sends no CORS headers and rejects form content types", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  app.post("/", pulsar.publish({ topic }));
  app.get("/", pulsar.sse({ topic }));
  const { url } = await serve(app);
  const origin = { Origin: "https://evil.test" };
  const gone = new AbortController();
  const stream = await fetch(url, { headers: origin, signal: gone.signal });
  gone.abort();
  const preflight = await fetch(url, {
    method: "OPTIONS",
    headers: { ...origin, "Access-Control-Request-Method": "POST", "Access-Control-Request-Headers": "content-type" },
  });
  for (const { headers } of [stream, preflight]) expect(headers.get("access-control-allow-origin")).toBeNull();
  // These content types need no CORS preflight.
  for (const type of ["text/plain", "application/x-www-form-urlencoded"]) {
    const { status } = await read(await post(url, '{"n":1}', { ...origin, "Content-Type": type }));
    expect(status, type).toBe(415);
  }
});

it("copies each header verbatim into a single property", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  app.post("/", pulsar.publish({ topic, propagate: ["X-Trace"], idempotency: { ...ONE_CALLER, header: "X-Key" } }));
  const { url } = await serve(app);
  const headers = { "X-Trace": 'a, key=b; "c" \\n', "X-Key": "k" };
  expect((await post(url, {}, headers)).status).toBe(202);
  const [stored] = await broker.topics.get(topic).messages();
  expect(stored?.properties).toEqual({
    "content-type": "application/json",
    "x-trace": 'a, key=b; "c" \\n',
    "x-key": "k",
    PULSEWIRE_ID: expect.any(String),
  });
});
