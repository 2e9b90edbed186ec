import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Module, Logger as NestLogger } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type Logger, PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { WebSocketGateway } from "@pulsewire/gateway";
import { PulsarHealthIndicator, PulsarModule } from "@pulsewire/nestjs";
import express from "express";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { collectLog, QUICK_BACKOFF, WAIT } from "../behaviours/readiness-kit.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const times = Number.POSITIVE_INFINITY;

/** Returns a function that gives the probe's whole answer. */
type Probe = (client: PulsarClient, logger: Logger) => Promise<() => Promise<unknown>>;

const worker: Probe = async (client) => () => client.checkReadiness();

const route: Probe = async (client, logger) => {
  const pulsar = createPulsar({ client, logger });
  const server = express()
    .get("/", pulsar.readiness({ checkRoutes: true }))
    .listen(0, "127.0.0.1");
  onTestFinished(pulsar.gracefulShutdown(server, { signals: [] }));
  await once(server, "listening");
  return async () => (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)).json();
};

const gateway: Probe = async (client, logger) => {
  const server = new WebSocketGateway({ client, logger, allowTopics: ["news"] });
  onTestFinished(() => server.close());
  return () => server.checkReadiness();
};

const nest =
  (check: "isReady" | "isHealthy"): Probe =>
  async (client, logger) => {
    @Module({ imports: [PulsarModule.forRoot({ client })] })
    class AppModule {}
    const print = (text: string): void => logger.warn(text);
    const app = await NestFactory.createApplicationContext(AppModule, {
      logger: { log() {}, warn: print, error: print },
    });
    onTestFinished(() => app.close().then(() => NestLogger.overrideLogger(false)));
    return () => app.get(PulsarHealthIndicator)[check]();
  };

/** Each fault returns the name that only the log may have, and the code of the answer. */
const FAULTS = {
  "a refused subscription": async (client: PulsarClient) => {
    const topic = broker.topic();
    await client.createWorker({ topic, subscription: "s", handler: () => {} });
    broker.faults.incoming("SUBSCRIBE", { topic, times }).refuse("AuthorizationError");
    broker.faults.closeConsumers(topic);
    return [topic, "CANNOT_CONSUME"];
  },
  "a refused reply topic": async (client: PulsarClient) => {
    const replyTopic = broker.topic();
    broker.faults.incoming("SUBSCRIBE", { topic: replyTopic, times }).refuse("AuthorizationError");
    const caller = createCaller({ client, replyTopic });
    onTestFinished(() => caller.close());
    return [replyTopic, "AUTHORIZATION"];
  },
  "refused credentials": async () => {
    const fault = broker.faults.incoming("CONNECT", { times }).refuse("AuthenticationError", "ask broker-1.internal");
    onTestFinished(() => fault.remove());
    return ["broker-1.internal", "AUTHENTICATION"];
  },
};

it.each<[string, keyof typeof FAULTS, Probe]>([
  ["checkReadiness()", "a refused subscription", worker],
  ["checkReadiness()", "a refused reply topic", worker],
  ["checkReadiness()", "refused credentials", worker],
  ["Express", "a refused reply topic", route],
  ["Express", "refused credentials", route],
  ["the gateway", "refused credentials", gateway],
  ["isReady()", "a refused subscription", nest("isReady")],
  ["isReady()", "refused credentials", nest("isReady")],
  ["isHealthy()", "a refused subscription", nest("isHealthy")],
  ["isHealthy()", "refused credentials", nest("isHealthy")],
])("%s answers with a code for %s, and logs the name", async (_, fault, start) => {
  const { logger, lines } = collectLog();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger, backoff: QUICK_BACKOFF });
  onTestFinished(() => client.close());
  const [name = "", code = ""] = await FAULTS[fault](client);
  const probe = await start(client, logger);
  const answers: string[] = [];
  await expect.poll(async () => answers[answers.push(JSON.stringify(await probe())) - 1], WAIT).toContain(code);
  expect(answers.join()).not.toMatch(/persistent:|127\.0\.0\.1|internal/u);
  expect(lines.filter((line) => line.includes("PULSEWIRE_NOT_READY")).join()).toContain(name);
});
