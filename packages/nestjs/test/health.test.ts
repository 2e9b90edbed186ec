// Workers and NestJS handlers share the code that derives their state.
import { Catch, Controller, Logger, Module, UseFilters } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { BaseRpcExceptionFilter } from "@nestjs/microservices";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import {
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarServer,
} from "../src/index.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });
const WAIT = { timeout: 20_000, interval: 10 };
const idle = { subscription: "w", handler() {} };

function connect(): PulsarClient {
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, logger });
  onTestFinished(() => client.close());
  return client;
}

function loseTopic(topic: string) {
  const refusal = pulsar.faults.incoming("SUBSCRIBE", { topic, times: Infinity }).refuse("TopicNotFound");
  pulsar.faults.dropConnections();
  return refusal;
}

async function terminate(topic: string): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await admin.topics.terminateTopic(topic);
}

/** Starts a service whose handler always fails. */
async function start(topics: string[], options: PulsarHandlerOptions, ...filters: BaseRpcExceptionFilter[]) {
  @Controller()
  class Orders {
    @PulsarEvent(topics, options)
    @UseFilters(...filters)
    handle(): void {
      throw new Error("the bank is offline");
    }
  }
  const client = connect();
  @Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Orders] })
  class AppModule {}
  const lines: string[] = [];
  const log = (line: unknown): void => void lines.push(String(line));
  const server = new PulsarServer({ client, subscription: "s" });
  const logger = { log() {}, warn: log, error: log };
  const app = await NestFactory.createMicroservice(AppModule, { strategy: server, logger });
  onTestFinished(() => app.close().then(() => Logger.overrideLogger(false)));
  await app.listen();
  return { client, server, lines, health: app.get(PulsarHealthIndicator) };
}

it.each([
  ["TOPIC_NOT_FOUND", loseTopic, "down"],
  ["TOPIC_TERMINATED", terminate, "up"],
])("fails a handler with %s although it still has its retry topic", async (code, end, liveness) => {
  const topic = pulsar.topic();
  const { server, health } = await start([topic], { retry: { mode: "retryTopic" } });
  const failed = new Promise((resolve) => server.on("consumerFailed", resolve));
  await end(topic);
  expect(await failed).toMatchObject({ error: { code } });
  expect(server.consumers).toMatchObject([{ state: "failed" }]);
  expect(await health.isHealthy()).toMatchObject({ pulsar: { status: "down" } });
  expect(await health.isAlive()).toMatchObject({ pulsar: { status: liveness } });
});

it.each(["retryTopic", "nack"] as const)("reports a failed %s worker until it is closed or replaced", async (mode) => {
  const client = connect();
  const options = { ...idle, topic: pulsar.topic(), retry: { mode } };
  const unhealthy = async () => (await client.checkHealth()).attachments.filter(({ isHealthy }) => !isHealthy);
  const first = await client.createWorker(options);
  const second = await client.createWorker({ ...options, subscription: "other" });
  const refusal = loseTopic(options.topic);
  await expect.poll(() => [first.state, second.state], WAIT).toEqual(["failed", "failed"]);
  expect(await unhealthy()).toHaveLength(2);
  await second.close();
  expect(await unhealthy()).toMatchObject([{ subscription: "w", state: "failed" }]);
  refusal.remove();
  await client.createWorker(options);
  expect(await unhealthy()).toEqual([]);
});

it("is not ready without its retry topic, and then gets the retries that it has missed", async () => {
  const topic = pulsar.topic();
  const retryTopic = `${topic}-s-RETRY`;
  const { client, server, health } = await start([topic], {
    retry: { mode: "retryTopic", maxAttempts: 2, minDelayMs: 1 },
  });
  const lost = new Promise((resolve) => server.on("consumerFailed", resolve));
  const refusal = loseTopic(retryTopic);
  await lost;
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await admin.topics.deleteSubscription(retryTopic, "s");
  await (await client.createProducer({ topic })).send({ value: Buffer.from("1") });
  await expect.poll(() => pulsar.broker.topics.get(retryTopic).messages(), WAIT).toHaveLength(1);
  expect(server.consumers).toMatchObject([{ state: "reconnecting" }]);
  expect(await health.isHealthy()).toMatchObject({ pulsar: { status: "down" } });
  refusal.remove();
  await expect.poll(() => pulsar.broker.deadLetters(topic, "s"), WAIT).toHaveLength(1);
  expect(await health.isHealthy()).toMatchObject({ pulsar: { status: "up" } });
});

it("keeps a worker ready until its last topic ends", async () => {
  const topics = [pulsar.topic(), pulsar.topic()] as const;
  const worker = await connect().createWorker({ ...idle, topics });
  const states: string[] = [];
  worker.on("stateChange", ({ state }) => states.push(state));
  loseTopic(topics[0]);
  await expect.poll(() => states, WAIT).toEqual(["reconnecting", "ready"]);
  await terminate(topics[1]);
  await expect.poll(() => states, WAIT).toEqual(["reconnecting", "ready", "failed"]);
});

it.each(["SUBSCRIBE", "GET_TOPICS_OF_NAMESPACE"] as const)(
  "is not ready while a pattern's %s fails",
  { tags: "long" },
  async (command) => {
    const [client, topic] = [connect(), pulsar.topic()];
    const pattern = { topicsPattern: `${topic}-.*`, patternAutoDiscoveryPeriodMs: 1000 };
    const worker = await client.createWorker({ ...idle, ...pattern });
    expect(worker.state).toBe("ready");
    const refusal = pulsar.faults.incoming(command, { times: Infinity }).refuse("AuthorizationError");
    if (command === "SUBSCRIBE") await client.createProducer({ topic: `${topic}-a` });
    await expect.poll(() => worker.state, WAIT).toBe("reconnecting");
    refusal.remove();
    await expect.poll(() => worker.state, WAIT).toBe("ready");
  },
);

@Catch()
class OwnFilter extends BaseRpcExceptionFilter {}

it.each([
  ["the default filter", {}, []],
  ["a filter that extends it", { retry: { maxAttempts: 1, mode: "retryTopic" as const } }, [new OwnFilter()]],
  ["batches", { batch: { maxMessages: 1 } }, []],
])("summarizes a storm with %s, and still logs another topic's failure", async (_, options, filters) => {
  const topics = [pulsar.topic(), pulsar.topic()];
  const { client, server, lines } = await start(topics, { retry: { maxAttempts: 1 }, ...options }, ...filters);
  const [onFailed, onDeadLetter] = [vi.fn(), vi.fn()];
  server.on("failed", onFailed);
  server.on("deadLetter", onDeadLetter);
  for (const [index, topic] of topics.entries()) {
    const producer = await client.createProducer({ topic });
    await producer.sendMany(Array.from({ length: index === 0 ? 15 : 1 }, () => ({ value: Buffer.from("1") })));
    await expect.poll(() => onDeadLetter, WAIT).toHaveBeenCalledTimes(15 + index);
  }
  await server.close();
  const count = (text: string): number => lines.filter((line) => line.includes(text)).length;
  expect(["Error: the bank", "attempt 1 of 1", "[PULSEWIRE_DEAD_LETTER]", "had 5 more"].map(count)).toEqual([
    11, 11, 11, 3,
  ]);
  expect(onFailed).toHaveBeenCalledTimes(16);
});
