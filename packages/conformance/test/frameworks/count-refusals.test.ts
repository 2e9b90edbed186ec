import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { DeadLetterError, PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { PulsarEvent, PulsarHealthIndicator, PulsarModule } from "@pulsewire/nestjs";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { familyOf } from "../behaviours/family-instances.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });
const logger = { debug() {}, info() {}, warn() {}, error() {} };

interface Service {
  readonly client: PulsarClient;
  readonly health: PulsarHealthIndicator;
}

function checkExpressRoutes({ client }: Service): void {
  const routes = createPulsar({ client });
  onTestFinished(() => routes.close());
  routes.readiness({ checkRoutes: true });
}

it.each<[string, (service: Service) => unknown, object?]>([
  ["nothing else", () => {}],
  ["checkReadiness()", ({ client }) => client.checkReadiness()],
  ["createCaller()", ({ client }) => createCaller({ client }).close()],
  ["Express's checkRoutes", checkExpressRoutes],
  ["isReady()", ({ health }) => health.isReady()],
  ["a proxy's checkRoutes", () => {}, { proxy: { checkRoutes: ["orders"] } }],
  ["the module's server", () => {}, { server: { subscription: "s" } }],
])("counts a refused dead letter only with countRefusals, in a service that uses %s", async (_, use, options) => {
  const [topic, subscription] = [pulsar.topic(), "billing"];
  const refused = { topic: `${topic}-${subscription}-DLQ`, times: Number.POSITIVE_INFINITY };
  pulsar.faults.incoming("PRODUCER", refused).refuse("AuthorizationError");
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, logger });
  onTestFinished(() => client.close());
  @Module({ imports: [PulsarModule.forRoot({ client, ...options })] })
  class AppModule {}
  const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
  onTestFinished(() => app.close());
  const health = app.get(PulsarHealthIndicator);
  await use({ client, health });

  const handler = () => Promise.reject(new DeadLetterError("a bad order"));
  const worker = await client.createWorker({ topic, subscription, ordering: "key", handler });
  onTestFinished(() => worker.close({ timeoutMs: 1 }).catch(() => {}));
  await (await client.createProducer({ topic })).send({ key: "ada", value: Buffer.from("1") });

  const counted = async (countRefusals?: boolean) => [
    !(await client.checkHealth({ countRefusals })).isHealthy,
    JSON.stringify(await health.isHealthy("pulsar", { countRefusals })).includes("CANNOT_CONSUME"),
  ];
  await expect.poll(() => counted(true), { timeout: 20_000, interval: 10 }).toEqual([true, true]);
  expect(await counted()).toEqual([false, false]);
  expect(await counted(false)).toEqual([false, false]);
});

it("counts a tenant's refused dead letter in a Nest handler's health, but not in its readiness", async () => {
  const family = familyOf({ topic: pulsar.topic() });
  const refused = { topic: `${family.for("a").name}-s-DLQ`, times: Number.POSITIVE_INFINITY };
  pulsar.faults.incoming("PRODUCER", refused).refuse("AuthorizationError");
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, logger });
  onTestFinished(() => client.close());
  @Controller()
  class Jobs {
    @PulsarEvent(family)
    run(): void {
      throw new DeadLetterError("a bad job");
    }
  }
  @Module({ imports: [PulsarModule.forRoot({ client, server: { subscription: "s" } })], controllers: [Jobs] })
  class AppModule {}
  const app = await NestFactory.create(AppModule, { logger: false });
  onTestFinished(() => app.close());
  app.connectMicroservice(PulsarModule.microservice());
  await app.startAllMicroservices();
  await app.init();
  await (await client.createProducer({ topic: family })).send({ value: { tenant: "a", id: 0 } });

  const health = app.get(PulsarHealthIndicator);
  const counted = async () => JSON.stringify(await health.isHealthy("pulsar", { countRefusals: true }));
  await expect.poll(counted, { timeout: 20_000 }).toContain("CANNOT_CONSUME");
  await expect.poll(() => health.isReady(), { timeout: 20_000 }).toMatchObject({ pulsar: { status: "up" } });
});
