// One service for each column of the probe table in docs/deploys.md. Each consumes one topic and publishes to another.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import {
  PulsarClientProxy,
  PulsarEvent,
  PulsarHandlers,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarRequest,
} from "@pulsewire/nestjs";
import { withoutDomain } from "@pulsewire/protocol/internal";
import express from "express";
import { WebSocket } from "ws";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";
import { collectLog } from "../readiness-kit.ts";
import type { Stage } from "./stage.ts";

export interface Instance {
  isReady(): Promise<boolean>;
  /** Attaches what the service otherwise attaches on first use. */
  use?(): Promise<unknown>;
  pause?(): void;
  shutDown(): Promise<unknown>;
}

type Start = (stage: Stage, client: PulsarClient) => Promise<Instance>;

const { logger } = collectLog();

function startCaller({ context, price, replyTopic }: Stage, client: PulsarClient): void {
  const caller = createCaller({ client, replyTopic, checkRoutes: [price] });
  context.onEnd(() => caller.close());
}

const startExpress: Start = async (stage, client) => {
  const pulsar = createPulsar({ client, logger, producer: { accessMode: stage.producer.accessMode } });
  const server = express()
    .get("/readyz", pulsar.readiness({ checkRoutes: true }))
    .post("/invoices", express.json(), pulsar.publish({ topic: stage.invoices, producerName: stage.producer.name }))
    .use("/pull", express.json(), pulsar.pull({ allow: [{ topic: stage.orders, subscription: "s" }] }))
    .listen(0, "127.0.0.1");
  stage.context.onEnd(() => pulsar.close({ timeoutMs: 1 }).then(() => server.close().closeAllConnections()));
  startCaller(stage, client);
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const post = (path: string, body: object) =>
    fetch(url + path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
  return {
    isReady: async () => (await fetch(`${url}/readyz`)).ok,
    use: () => Promise.all([post("/invoices", { id: 1 }), post("/pull/s", {})]),
    shutDown: () => pulsar.close(),
  };
};

const startNest: Start = async (stage, client) => {
  const { invoices, price, replyTopic, producer, controlTopic } = stage;
  @Controller()
  class Orders {
    @PulsarEvent(stage.orders, stage.handling)
    bill(): void {
      stage.handler();
    }

    @PulsarRequest(stage.quotes, { retry: stage.handling.retry })
    quote(): number {
      return 1;
    }
  }
  const server = { subscription: "s", controlTopic, drainTimeoutMs: 0 };
  const proxy = { checkRoutes: [invoices, price], replyTopic, producer };
  @Module({ imports: [PulsarModule.forRoot({ client, server, proxy })], controllers: [Orders] })
  class AppModule {}
  const app = await NestFactory.createMicroservice(AppModule, { ...PulsarModule.microservice(), logger: false });
  stage.context.onEnd(() => app.close());
  await app.listen();
  const health = app.get(PulsarHealthIndicator);
  return {
    isReady: async () => (await health.isReady())["pulsar"]?.status === "up",
    use: () => app.get(PulsarClientProxy).publishTo(invoices, { id: 1 }),
    pause: () => app.get(PulsarHandlers).get("Orders.bill").pause(),
    shutDown: () => app.close(),
  };
};

const startWorker: Start = async (stage, client) => {
  const { orders, invoices, handling, handler } = stage;
  await client.createProducer({ topic: invoices });
  const worker = await client.createWorker({ topic: orders, subscription: "s", ...handling, handler });
  startCaller(stage, client);
  return {
    isReady: async () => (await client.checkReadiness()).isReady,
    pause: () => worker.pause(),
    shutDown: () => client.close(),
  };
};

const startGateway: Start = async ({ context, orders, invoices }, client) => {
  const { gateway, url, close } = await serveGateway({ client, logger });
  context.onEnd(close);
  const open = (kind: string, path: string) => {
    const webSocket = new WebSocket(`${url.replace("http", "ws")}/ws/v2/${kind}/persistent/${withoutDomain(path)}`);
    context.onEnd(async () => webSocket.terminate());
    return once(webSocket, "open");
  };
  return {
    isReady: async () => (await gateway.checkReadiness()).isReady,
    use: () => Promise.all([open("consumer", `${orders}/s`), open("producer", invoices.name)]),
    shutDown: () => gateway.close(),
  };
};

/** By the first word of the column's heading. */
export const INSTANCES: Readonly<Record<string, Start>> = {
  Express: startExpress,
  NestJS: startNest,
  Worker: startWorker,
  Gateway: startGateway,
};
