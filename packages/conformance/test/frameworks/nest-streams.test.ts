import { once } from "node:events";
import { connect } from "node:net";
import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ExpressAdapter } from "@nestjs/platform-express";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { PulsarClient } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { WebSocketGateway } from "@pulsewire/gateway";
import { getPulsarClientToken, PulsarModule } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { afterAll, beforeAll, expect, it, type TestContext, vi } from "vitest";
import { WebSocket } from "ws";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const READER = "/ws/v2/reader/persistent/public/default/news";
const PAGE = { headers: { accept: "text/event-stream" } };

async function start(test: TestContext, { isOwnClient = false, isHybrid = false, onShutdown = async () => {} } = {}) {
  // Half of the drain timeout is the time to wait for HTTP requests.
  const server = isHybrid ? { subscription: "s", drainTimeoutMs: 3_600_000 } : undefined;
  const hook = { provide: "hook", useValue: { beforeApplicationShutdown: onShutdown } };
  @Module({ imports: [PulsarModule.forRoot({ client: { serviceUrl: broker.serviceUrl }, server })], providers: [hook] })
  class AppModule {}
  const app = await NestFactory.create(AppModule, new ExpressAdapter(), { logger: false });
  const client = app.get<PulsarClient>(getPulsarClientToken());
  const logger = { debug() {}, info() {}, warn: vi.fn(), error: vi.fn() };
  const pulsar = createPulsar({ ...(isOwnClient ? { serviceUrl: broker.serviceUrl } : { client }), logger });
  test.onTestFinished(() => pulsar.close());
  const topic = broker.topic();
  app.use("/own", pulsar.sse({ topic }));
  app.use("/shared", pulsar.sse.shared({ topic }));
  app.use("/pull", pulsar.pull({ allow: [{ topic, subscription: "s" }] }));
  if (isHybrid) app.connectMicroservice(PulsarModule.microservice());
  await app.startAllMicroservices();
  await app.listen(0, "127.0.0.1");
  return { app, client, pulsar, logger, topic, url: await app.getUrl() };
}

it.for([{}, { isOwnClient: true }, { isHybrid: true }])(
  "ends event streams and long polls: %j",
  { timeout: 20_000 },
  async (options, test) => {
    const { app, url, topic, logger } = await start(test, options);
    const pages = await Promise.all(["own", "shared"].map((path) => fetch(`${url}/${path}`, PAGE)));
    const poll = fetch(`${url}/pull/s?waitMs=30000`, { method: "POST" });
    await expect.poll(() => broker.topics.get(topic).subscription("s").backlog).toBe(0);
    await app.close();
    // A destroyed connection would reject.
    for (const page of pages) expect(await page.text()).toMatch(/^retry: /u);
    expect(await (await poll).json()).toMatchObject({ messages: [] });
    expect([...logger.warn.mock.calls, ...logger.error.mock.calls]).toEqual([]);
  },
);

it.for(["express", "gateway"])("closes the sessions of the %s package with code 1001", async (name, test) => {
  const { app, url, client, pulsar } = await start(test);
  if (name === "express") pulsar.websocket({ allowTopics: "any" }).attach(app.getHttpServer());
  else {
    const gateway = new WebSocketGateway({ client, allowTopics: "any" });
    app.getHttpServer().on("upgrade", gateway.handleUpgrade.bind(gateway));
  }
  const page = new WebSocket(`${url}${READER}`);
  await once(page, "open");
  const closed = once(page, "close");
  await app.close();
  expect((await closed)[0]).toBe(1001);
});

it("streams what a shutdown hook publishes", async (test) => {
  const read = new Deferred<void>();
  const onShutdown = async (): Promise<void> => {
    await (await client.createProducer({ topic })).send({ value: Buffer.from("goodbye") });
    await read.promise;
  };
  const { app, url, client, topic } = await start(test, { onShutdown });
  const page = await fetch(`${url}/own`, PAGE);
  const closed = app.close();
  for await (const chunk of page.body ?? []) if (Buffer.from(chunk).includes("goodbye")) read.resolve();
  await closed;
  expect(read.isSettled).toBe(true);
});

it("drops a page that does not confirm the close, and sends later pages away", async (test) => {
  const { app, url, pulsar } = await start(test);
  pulsar.websocket({ allowTopics: "any" }).attach(app.getHttpServer());
  const stalled = connect(Number(new URL(url).port), "127.0.0.1");
  test.onTestFinished(() => void stalled.destroy());
  const key = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13";
  stalled.write(`GET ${READER} HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n${key}\r\n\r\n`);
  await once(stalled, "data");
  const closed = app.close();
  await once(stalled, "data");
  const [late, session] = [await fetch(`${url}/own`, PAGE), new WebSocket(`${url}${READER}`)];
  expect((await once(session, "close"))[0]).toBe(1001);
  expect([late.status, await late.text()]).toEqual([200, expect.stringContaining("shutting down")]);
  await closed;
});
