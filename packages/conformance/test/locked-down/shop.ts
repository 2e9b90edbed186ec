// A system that uses every part, with one role for each.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  callerTopics,
  consumerTopics,
  producerTopics,
  readerTopics,
  transactionTopics,
  workerTopics,
} from "@pulsewire/admin";
import type { EmbeddedBroker } from "@pulsewire/broker";
import { type Logger, PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar, gatewayTopics, publishTopics, pullTopics, sseTopics } from "@pulsewire/express";
import { getProducerToken, PulsarClientProxy, PulsarEvent, PulsarModule, PulsarRequest } from "@pulsewire/nestjs";
import { moduleTopics } from "@pulsewire/nestjs/admin";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import express from "express";
import { finalize, interval, type Observable } from "rxjs";
import { z } from "zod";
import { readEvents } from "../../src/express/event-stream.ts";
import { post } from "../../src/express/serve.ts";

const bytes = Buffer.from("tea");

export function createShop(namespace: string) {
  const topic = (name: string) =>
    defineTopic({ name: `${namespace}/${name}`, validator: z.object({ id: z.string() }) });
  const [orders, invoices, shipments, audit] = [topic("orders"), topic("invoices"), topic("shipments"), topic("audit")];
  const [labels, chat, legacy, ledger] = [topic("labels"), topic("chat"), `${namespace}/legacy`, `${namespace}/ledger`];
  const ticks = defineRequest({ name: `${namespace}/ticks`, validator: z.object({}), reply: z.number() });
  const retry = { maxAttempts: 2, minDelayMs: 1, maxDelayMs: 1 };
  const cancelled = new Deferred<void>();

  @Controller()
  class Handlers {
    @PulsarEvent(shipments, { retry, transactional: true })
    ship(): void {
      throw new Error("unusable");
    }

    @PulsarRequest(ticks, { deadLetter: false })
    tick(): Observable<number> {
      return interval(20).pipe(finalize(() => cancelled.resolve()));
    }
  }

  const nest = { server: { subscription: "shipping", namespace }, proxy: { checkRoutes: [shipments] } };
  const moduleFor = (client: PulsarClient | { serviceUrl: string }) => {
    @Module({
      imports: [PulsarModule.forRoot({ client, ...nest }), PulsarModule.forFeature([{ producer: { topic: labels } }])],
      controllers: [Handlers],
    })
    class AppModule {}
    return AppModule;
  };
  const worker = { topic: orders, subscription: "billing", retry, maxCrashes: 3 };
  const caller = { replyTopic: `${namespace}/api-replies`, checkRoutes: [ticks], requestTimeoutMs: 600_000 };
  const pull = { allow: [{ topic: audit, subscription: "export" }] };
  const gateway = { allowTopics: [{ topic: chat, publish: true }] };
  const consumer = { topic: legacy, subscription: "old", deadLetterPolicy: { maxRedeliverCount: 1 } };
  const pattern = {
    topicsPattern: `persistent://${namespace}/legac.`,
    subscription: "any",
    subscriptionMode: "NonDurable",
  } as const;

  const cluster = {
    api: [
      publishTopics({ topic: orders }),
      { topic: orders, partitions: 2 },
      sseTopics({ topic: invoices }),
      pullTopics(pull),
      callerTopics(caller),
    ],
    billing: [workerTopics(worker), producerTopics({ topic: invoices }), producerTopics({ topic: audit })],
    shipping: moduleTopics(moduleFor({ serviceUrl: "pulsar://localhost" }), nest),
    pages: gatewayTopics(gateway),
    clerk: [consumerTopics(consumer), producerTopics({ topic: ledger }), transactionTopics()],
    analyst: readerTopics({ topic: ledger }),
    watcher: consumerTopics(pattern),
  };

  /** Resolves once every feature has worked. */
  async function run(broker: EmbeddedBroker, logger: Logger, onEnd: (close: () => unknown) => void): Promise<void> {
    const connect = (role: string): PulsarClient => {
      const authentication = new TokenAuthentication(broker.token(role));
      const client = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication, logger });
      onEnd(() => client.close({ drain: false }));
      return client;
    };
    const [api, billing, clerk] = [connect("api"), connect("billing"), connect("clerk")];

    const [pulsar, pages] = [createPulsar({ client: api, logger }), createPulsar({ client: connect("pages"), logger })];
    const app = express().use(express.json());
    app.post("/orders", pulsar.publish({ topic: orders }));
    app.get("/invoices", pulsar.sse({ topic: invoices }));
    app.use("/pull", pulsar.pull(pull));
    const server = app.listen(0, "127.0.0.1");
    pages.websocket(gateway).attach(server);
    onEnd(async () => {
      await Promise.all([pulsar, pages].map((each) => each.close({ timeoutMs: 1 })));
      server.close().closeAllConnections();
    });
    await once(server, "listening");
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const postOk = async (path: string, body: unknown): Promise<void> => {
      const response = await post(`http://${host}${path}`, body);
      const text = await response.text();
      if (!response.ok || text.includes('"messages":[]')) throw new Error(`${path}: ${text}`);
    };

    const failing = await billing.createWorker({ ...worker, handler: () => Promise.reject(new Error("unusable")) });
    const deadLetter = new Promise((resolve) => failing.on("deadLetter", resolve));
    await postOk("/orders", { id: "1" });
    await deadLetter;
    // If its copy is refused, a worker has the message redelivered instead.
    await broker.topics.get(`${orders.name}-billing-RETRY`).waitForMessages(1, { timeoutMs: 30_000 });
    await (await billing.createProducer({ topic: audit })).send({ value: { id: "1" } });
    await postOk("/pull/export?waitMs=20000&max=1", {});
    const invoicer = await billing.createProducer({ topic: invoices });
    const { data } = await readEvents(`http://${host}/invoices`, 1, "", () => invoicer.send({ value: { id: "1" } }));
    if (data.length !== 1) throw new Error("the stream was refused");

    const page = new PulsarWebSocketClient({ serviceUrl: `ws://${host}` });
    onEnd(() => page.close());
    const reader = await page.createReader({ topic: chat });
    await (await page.createProducer({ topic: chat })).send({ value: { id: "1" } });
    await reader.readNext();

    const options = { ...PulsarModule.microservice(), logger: false, abortOnError: false } as const;
    const service = await NestFactory.createMicroservice(moduleFor(connect("shipping")), options);
    onEnd(() => service.close());
    await service.listen();
    await service.get(getProducerToken(labels), { strict: false }).send({ value: { id: "1" } });
    await service.get(PulsarClientProxy).publishTo(shipments, { id: "1" });
    await broker.topics.get(`${shipments.name}-shipping-DLQ`).waitForMessages(1, { timeoutMs: 30_000 });
    for await (const _ of createCaller({ client: api, ...caller }).streamFrom(ticks, {})) break;
    await cancelled.promise;

    const [old, watcher] = [await clerk.subscribe(consumer), await connect("watcher").subscribe(pattern)];
    await (await connect("superuser").createProducer({ topic: legacy })).send({ value: bytes });
    await Promise.all([old.receive().then((message) => old.deadLetter(message)), watcher.receive()]);
    const analyst = await connect("analyst").createReader({ topic: ledger, startMessageId: "earliest" });
    const writer = await clerk.createProducer({ topic: ledger });
    await clerk.transaction((transaction) => writer.send({ value: bytes }, { transaction }));
    await analyst.readNext();
  }

  return { cluster, run };
}
