import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar, type ExpressPulsar, publishTopics, pullTopics, sseTopics } from "@pulsewire/express";
import { gatewayTopics, WebSocketGateway } from "@pulsewire/gateway";
import { PulsarBodyPipe, PulsarModule } from "@pulsewire/nestjs";
import { silentLogger as logger } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import express, { type ErrorRequestHandler, type Request, type RequestHandler } from "express";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { z } from "zod";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const subscription = "convert";
const validator = z.object({ tenant: z.string() });
const topic = defineTopic({ name: "jobs", validator, topicPer: { of: (job) => job.tenant, subscription } });
const member = topic.for("acme");
const [topics, allowTopics] = [[member, topic], [topic]];
const startMessageId = "earliest";

interface Parts {
  readonly client: PulsarClient;
  readonly page: PulsarWebSocketClient;
  readonly routes: ExpressPulsar;
}

/** Rejects with the error that a request passes to the application's error handler. */
async function call(...handlers: RequestHandler[]): Promise<void> {
  let thrown: unknown;
  const onError: ErrorRequestHandler = (error, _request, response, _next) => {
    thrown = error;
    response.status(500).end();
  };
  const server = express()
    .use(express.json(), ...handlers)
    .use(onError)
    .listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: '{"tenant":"acme"}' };
  await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, request);
  if (thrown !== undefined) throw thrown;
}

function inHandler(use: (pulsar: Request["pulsar"]) => Promise<unknown>): (parts: Parts) => Promise<void> {
  return ({ routes }) =>
    call(routes.middleware(), async (request, response) => void response.json(Boolean(await use(request.pulsar))));
}

function injected(feature: Parameters<typeof PulsarModule.forFeature>[0][number]): (parts: Parts) => Promise<void> {
  return async ({ client }) => {
    class AppModule {}
    Module({ imports: [PulsarModule.forRoot({ client }), PulsarModule.forFeature([feature])] })(AppModule);
    await (await NestFactory.createApplicationContext(AppModule, { logger: false, abortOnError: false })).close();
  };
}

const subscribed = (client: PulsarClient) => client.subscribe({ topics: [member], subscription });

it.each<[string, (parts: Parts) => unknown, RegExp?]>([
  ["a reader", ({ client }) => client.createReader({ topic, startMessageId })],
  ["a reader of several topics", ({ client }) => client.createReader({ topics, startMessageId })],
  ["a table view", ({ client }) => client.createTableView({ topic })],
  ["a consumer", ({ client }) => client.subscribe({ topic, subscription })],
  ["a consumer of several topics", ({ client }) => client.subscribe({ topics, subscription })],
  ["a worker of several topics", ({ client }) => client.createWorker({ topics, subscription, handler: () => {} })],
  ["addTopic()", async ({ client }) => (await subscribed(client)).addTopic(topic)],
  ["removeTopic()", async ({ client }) => (await subscribed(client)).removeTopic(topic)],
  ["a caller", ({ client }) => createCaller({ client }).requestFrom(topic as never, undefined), /defineRequest\(\)/u],
  ["a publish route", ({ routes }) => routes.publish({ topic })],
  ["a publish route's allowTopics", ({ routes }) => routes.publish({ topic: () => member, allowTopics })],
  ["a publish route's function", ({ routes }) => call(routes.publish({ topic: () => topic }))],
  ["a stream", ({ routes }) => routes.sse({ topic })],
  ["a shared stream of several topics", ({ routes }) => routes.sse.shared({ topic: topics })],
  ["a stream's allowTopics", ({ routes }) => routes.sse({ topic: () => member, allowTopics })],
  ["a stream's function", ({ routes }) => call(routes.sse({ topic: () => topics }))],
  ["a pull route", ({ routes }) => routes.pull({ allow: [{ topic, subscription }] })],
  ["request.pulsar.publish()", inHandler((pulsar) => pulsar.publish(topic, { tenant: "acme" }))],
  ["request.pulsar.producer()", inHandler((pulsar) => pulsar.producer(topic))],
  ["request.pulsar.reader()", inHandler((pulsar) => pulsar.reader({ topic, startMessageId }))],
  ["publishTopics()", () => publishTopics({ topic })],
  ["sseTopics()", () => sseTopics({ topic: () => member, allowTopics })],
  ["pullTopics()", () => pullTopics({ allow: [{ topic, subscription }] })],
  ["the gateway", ({ client }) => new WebSocketGateway({ client, allowTopics })],
  ["Express's gateway", ({ routes }) => routes.websocket({ allowTopics: [{ topic, publish: true }] })],
  ["gatewayTopics()", () => gatewayTopics({ allowTopics })],
  ["a WebSocket producer", ({ page }) => page.createProducer({ topic })],
  ["a WebSocket consumer", ({ page }) => page.subscribe({ topic, subscription })],
  ["a WebSocket consumer of several topics", ({ page }) => page.subscribe({ topics, subscription })],
  ["a WebSocket reader", ({ page }) => page.createReader({ topic })],
  ["followEvents()", () => followEvents(broker.serviceUrl.replace("pulsar", "http"), { topic, onMessage: () => {} })],
  ["an injected reader", injected({ reader: { topic, startMessageId } })],
  ["an injected table view", injected({ tableView: { topic } })],
  ["PulsarBodyPipe", () => new PulsarBodyPipe(topic)],
])("refuses a whole family in %s, and names the remedy", async (_, use, remedy = /for\(id\).*got a family/u) => {
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger });
  await using page = new PulsarWebSocketClient({ serviceUrl: broker.serviceUrl.replace("pulsar", "ws") });
  const routes = createPulsar({ client, logger });
  onTestFinished(() => routes.close());
  await expect(async () => use({ client, page, routes })).rejects.toThrow(remedy);
});
