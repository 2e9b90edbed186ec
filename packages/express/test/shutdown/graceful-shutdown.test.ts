// @module-tag quick
import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import type { Readiness } from "../../src/index.ts";
import { addCleanup, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

it("finishes in-flight requests, rejects new ones and closes everything", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic }));
  app.get("/readyz", pulsar.readiness());
  app.get("/livez", pulsar.liveness());
  const { url, server } = await serve(app);
  expect(await read(await fetch(`${url}/readyz`))).toMatchObject({ status: 200, body: { status: "ready" } });
  const shutdown = pulsar.gracefulShutdown(server, { timeoutMs: 60_000, lameDuckMs: 300 });
  const late = broker.faults.incoming("PRODUCER", { topic }).delay(600);
  const inFlight = post(url, { n: 1 });
  await late.hit();
  const done = shutdown();
  expect(shutdown()).toBe(done);
  expect(await read(await fetch(`${url}/readyz`))).toMatchObject({ status: 503, body: { phase: "leaving" } });
  const live = await fetch(`${url}/livez`);
  expect([live.status, live.headers.get("connection")]).toEqual([200, "close"]);
  expect((await inFlight).status).toBe(202);
  await done;
  expect(pulsar.client.state).toBe("closed");
  expect(server.listening).toBe(false);
  await expect(fetch(url)).rejects.toThrow();
  expect(await broker.topics.get(topic).messages()).toHaveLength(1);
});

it("does not wait for connections that never sent a request", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const { server } = await serve(express());
  const shutdown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 2 ** 31 - 1 });
  const accepted = once(server, "connection");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const closed = once(socket, "close");
  await accepted;
  await shutdown();
  await closed;
});

it("destroys other listeners' upgraded connections after the timeout", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const { server, url } = await serve(express());
  const chats = new WebSocketServer({ noServer: true });
  server.on("upgrade", (request, socket, head) => chats.handleUpgrade(request, socket, head, () => {}));
  const shutdown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 300 });
  const chat = new WebSocket(url.replace("http", "ws"));
  await once(chat, "open");
  const closed = once(chat, "close");
  await shutdown();
  await closed;
  expect(pulsar.client.state).toBe("closed");
});

it("closes within the timeout when producer creation hangs", async () => {
  const topic = broker.topic();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  addCleanup(() => client.close({ timeoutMs: 100 }));
  const pulsar = pulsarFor({ client });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic }));
  const { url } = await serve(app);
  const late = broker.faults.incoming("PRODUCER", { topic }).delay(3_600_000);
  const publishing = post(url, {}).catch(() => {});
  await late.hit();
  await pulsar.close({ timeoutMs: 100 });
  expect(client.state).toBe("open");
  late.remove();
  await client.close({ timeoutMs: 100 });
  await publishing;
});

it("stays ready when a topic is terminated", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic }));
  app.get("/readyz", pulsar.readiness({ showTopics: true }));
  const { url } = await serve(app);
  expect((await post(url, {})).status).toBe(202);
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  await admin.topics.terminateTopic(topic);
  expect((await post(url, {})).status).toBe(410);
  const { status, body } = await read(await fetch(`${url}/readyz`));
  expect({ status, states: Object.values((body as Readiness).producers) }).toEqual({ status: 200, states: ["failed"] });
});

// Windows has no SIGUSR2.
it.skipIf(process.platform === "win32")("shuts down on a signal and removes its signal listeners", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const { server } = await serve(express());
  const before = process.listenerCount("SIGUSR2");
  pulsar.gracefulShutdown(server, { signals: ["SIGUSR2"] });
  process.kill(process.pid, "SIGUSR2");
  await vi.waitFor(() => expect(pulsar.client.state).toBe("closed"), { timeout: 30_000 });
  expect(process.listenerCount("SIGUSR2")).toBe(before);
});

it("finishes in-flight requests after a second signal", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const { server, url } = await serve(express().get("/", () => {}));
  const before = process.listenerCount("SIGUSR2");
  const shutdown = pulsar.gracefulShutdown(server, { signals: ["SIGUSR2"] });
  const inFlight = fetch(url);
  const [, response] = (await once(server, "request")) as [unknown, express.Response];
  for (const _ of ["first", "second"]) {
    process.emit("SIGUSR2", "SIGUSR2");
    await vi.waitUntil(() => !server.listening, { timeout: 30_000, interval: 5 });
    // Without a listener, the next signal would kill the process.
    expect(process.listenerCount("SIGUSR2")).toBe(before + 1);
  }
  response.end("done");
  expect(await (await inFlight).text()).toBe("done");
  await shutdown();
});
