import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { type ClusterDeclaration, checkRole, PulsarAdmin, producerTopics, workerTopics } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema, TokenAuthentication } from "@pulsewire/client";
import { internalsOf } from "@pulsewire/client/internal";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { PulsarEvent, PulsarHealthIndicator, PulsarModule } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { expect, it, onTestFinished } from "vitest";
import { z } from "zod";

const NS = "persistent://public/default";
const WAIT = { timeout: 20_000, interval: 20 };
const billing = { topic: "orders", subscription: "billing" };
const handler = (): void => {};

function connect(broker: EmbeddedBroker, role?: string) {
  const warnings: string[] = [];
  const warn = (text: string, fields?: Record<string, unknown>): void => {
    if (fields?.["code"] === "PULSEWIRE_CLUSTER_NOT_PREPARED") warnings.push(text);
  };
  const authentication = role === undefined ? undefined : new TokenAuthentication(broker.token(role));
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication, logger: { ...silentLogger, warn } });
  onTestFinished(() => client.close());
  /** The items of each warning. */
  const named = () => warnings.map((text) => text.replace(/^.*? needs: |\. Run .*$/gu, "").split("; "));
  return { client, named };
}

async function start(lockedDown: ClusterDeclaration) {
  const broker = await EmbeddedBroker.start({ lockedDown });
  const authentication = new TokenAuthentication(broker.token("superuser"));
  const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl, authentication });
  onTestFinished(() => admin.close().then(() => broker.close()));
  return { broker, admin, ...connect(broker, "billing") };
}

async function listen(client: PulsarClient, startup: "fail" | "background"): Promise<void> {
  @Controller()
  class Orders {
    @PulsarEvent("orders")
    store(): void {}
  }
  @Module({
    imports: [PulsarModule.forRoot({ client, server: { subscription: "billing", startup } })],
    controllers: [Orders],
  })
  class AppModule {}
  const app = await NestFactory.createMicroservice(AppModule, { ...PulsarModule.microservice(), logger: false });
  onTestFinished(() => app.close());
  await app.listen();
}

it("names in one warning what two workers need only later, and is ready once the cluster has it", async () => {
  const refunds = { topic: "refunds", subscription: "billing" };
  const { admin, client, named } = await start({ billing: [workerTopics(billing), workerTopics(refunds)] });
  await admin.topics.grantPermission("orders-billing-RETRY", "billing", ["consume"]);
  await admin.topics.deleteSubscription("refunds-billing-DLQ", "billing");
  await client.createWorker({ ...billing, handler });
  await client.createWorker({ ...refunds, handler });
  const missing = [
    `the grant "produce" on ${NS}/orders-billing-RETRY`,
    `the subscription "billing" on ${NS}/refunds-billing-DLQ`,
  ];
  await expect.poll(named, WAIT).toEqual([missing]);
  expect((await client.checkReadiness()).problems).toEqual(["AUTHORIZATION", "SUBSCRIPTION_NOT_FOUND"]);

  await admin.topics.grantPermission("orders-billing-RETRY", "billing", ["produce", "consume"]);
  await admin.topics.createSubscription("refunds-billing-DLQ", "billing", "earliest");
  await expect.poll(async () => (await client.checkReadiness()).isReady, WAIT).toBe(true);
  // Every instance would leave at once.
  await admin.topics.revokePermissions("orders-billing-DLQ", "billing");
  expect((await client.checkReadiness()).isReady).toBe(true);
  expect(named()).toHaveLength(1);
});

it("names everything before a start fails, and then forgets that worker", async () => {
  const { admin, client, named } = await start({ billing: { namespace: "public/default", actions: ["consume"] } });
  await admin.declareTopics([
    { topic: "orders", partitions: 2 },
    { topic: "orders-billing-RETRY", subscriptions: ["billing"] },
  ]);
  const options = { ...billing, schema: Schema.string, handler };
  await expect(client.createWorker(options)).rejects.toThrow(/public\/default\/orders/u);
  expect(named()).toEqual([
    [
      `the subscription "billing" on ${NS}/orders`,
      `the schema of ${NS}/orders`,
      `the grant "produce" on ${NS}/orders-billing-RETRY`,
      `the topic ${NS}/orders-billing-DLQ`,
      `the subscription "billing" on ${NS}/orders-billing-DLQ`,
      `the grant "produce" on ${NS}/orders-billing-DLQ`,
    ],
  ]);
  expect((await client.checkReadiness()).problems).toEqual([]);
});

it("is ready again once a worker that lacks something is closed", async () => {
  const { admin, client } = await start({ billing: workerTopics(billing) });
  await admin.topics.revokePermissions("orders-billing-DLQ", "billing");
  const worker = await client.createWorker({ ...billing, handler });
  expect((await client.checkReadiness()).isReady).toBe(false);
  await worker.close();
  expect((await client.checkReadiness()).isReady).toBe(true);
});

it("is not ready while the broker gives no answer, and checks again by itself", async () => {
  const { broker, admin, client, named } = await start({ billing: workerTopics(billing) });
  await admin.topics.grantPermission("orders-billing-DLQ", "billing", ["consume"]);
  const fault = broker.faults.refuseLookups({ topic: "orders-billing-DLQ", times: Number.POSITIVE_INFINITY });
  await client.createWorker({ ...billing, handler });
  expect((await client.checkReadiness()).problems).toEqual(["UNCHECKED"]);
  // Another probe would start the next check.
  await expect.poll(() => internalsOf(client)?.startCheck.problems()[0]?.text, WAIT).toContain("not checked yet: ");
  fault.remove();
  await expect.poll(named, WAIT).toEqual([[`the grant "produce" on ${NS}/orders-billing-DLQ`]]);
}, 40_000);

it("finds a missing dead letter topic on a cluster without credentials", async () => {
  await using broker = await EmbeddedBroker.start({ config: { allowAutoTopicCreation: false } });
  for (const topic of ["orders", "orders-billing-RETRY"]) broker.createTopic(topic);
  const { client, named } = connect(broker);
  await client.createWorker({ ...billing, handler });
  await expect.poll(() => named()[0]?.[0], WAIT).toBe(`the topic ${NS}/orders-billing-DLQ`);
  await client.close();
});

it("attaches nothing on an open broker", async () => {
  await using broker = await EmbeddedBroker.start();
  const { client, named } = connect(broker);
  await client.createWorker({ ...billing, handler });
  const faults = (["PRODUCER", "SUBSCRIBE"] as const).map((type) => broker.faults.incoming(type).delay(1));
  expect((await client.checkReadiness()).problems).toEqual([]);
  expect([named(), faults.map(({ hits }) => hits)]).toEqual([[], [0, 0]]);
  await client.close();
});

it("checks a NestJS server's dead letter topic and its proxy's topics", async () => {
  const { client, named } = await start({ billing: workerTopics({ ...billing, deadLetter: false }) });
  @Controller()
  class Orders {
    @PulsarEvent("orders")
    store(): void {}
  }
  const options = { client, server: { subscription: "billing" }, proxy: { checkRoutes: ["invoices"] } };
  @Module({ imports: [PulsarModule.forRoot(options)], controllers: [Orders] })
  class AppModule {}
  const app = await NestFactory.createMicroservice(AppModule, { ...PulsarModule.microservice(), logger: false });
  onTestFinished(() => app.close());
  await app.listen();
  await expect
    .poll(() => named().map((items) => items.toSorted()), WAIT)
    .toEqual([
      [`the grant "produce" on ${NS}/invoices`, `the grants "produce" and "consume" on ${NS}/orders-billing-DLQ`],
    ]);
  expect((await app.get(PulsarHealthIndicator).isReady())["pulsar"]?.problems).toContain("AUTHORIZATION");
});

it.for(["a worker", "a NestJS server"])("sends no probe while %s is still subscribing", async (part) => {
  const { broker, client } = await start({ billing: workerTopics(billing) });
  const subscribes = broker.faults.incoming("SUBSCRIBE", { topic: "orders", times: 1 }).swallow();
  const probes = broker.faults.incoming("PARTITIONED_METADATA", { topic: "orders-billing-DLQ" }).delay(1);
  const starting = part === "a worker" ? client.createWorker({ ...billing, handler }) : listen(client, "fail");
  starting.catch(() => {});
  await subscribes.hit(1);
  expect([(await client.checkReadiness()).isReady, probes.hits]).toEqual([false, 0]);
});

it("names what is missing while a NestJS server retries its start in the background", async () => {
  const { broker, client, named } = await start({ billing: workerTopics({ ...billing, deadLetter: false }) });
  const times = Number.POSITIVE_INFINITY;
  const unanswered = broker.faults.incoming("SUBSCRIBE", { topic: "orders", times }).refuse("ServiceNotReady");
  await listen(client, "background");
  unanswered.remove();
  broker.faults.incoming("SUBSCRIBE", { topic: "orders", times }).refuse("AuthorizationError");
  await expect.poll(() => named().join(), WAIT).toContain("orders-billing-DLQ");
}, 40_000);

it("asks about each subscription of a topic separately", async () => {
  const needing = (...subscriptions: string[]): ClusterDeclaration => ({
    billing: { topic: "orders", actions: ["consume"], subscriptions },
  });
  const { client } = await start(needing("one"));
  const missing = await checkRole(client, needing("one", "two"), "billing");
  expect(missing.map((each) => JSON.stringify(each))).toEqual([expect.stringContaining("two")]);
});

it("checks a caller's requests and reply topic", async () => {
  const { client, named } = await start({ other: { topic: "replies" } });
  const price = defineRequest({ name: "price", validator: z.string(), reply: z.number() });
  await using _ = createCaller({ client, replyTopic: "replies", checkRoutes: [price] });
  await expect
    .poll(named, WAIT)
    .toEqual([[`the grant "produce" on ${NS}/price`, `the grant "consume" on ${NS}/replies`]]);
});

it("counts in Express's readiness only with checkRoutes", async () => {
  const { admin, client, named } = await start({ billing: workerTopics(billing) });
  await admin.topics.grantPermission("orders-billing-DLQ", "billing", ["consume"]);
  await client.createWorker({ ...billing, handler });
  await using pulsar = createPulsar({ client });
  const app = express();
  app.post("/:kind", pulsar.publish({ topic: ({ params }) => String(params["kind"]), allowTopics: ["returns"] }));
  app.get("/released", pulsar.readiness()).get("/strict", pulsar.readiness({ checkRoutes: true, showTopics: true }));
  const server = app.listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await new Promise((resolve) => server.once("listening", resolve));
  const get = async (path: string) =>
    (await fetch(`http://127.0.0.1:${(server.address() as { port: number }).port}${path}`)).json();
  await expect
    .poll(() => get("/strict"), WAIT)
    .toMatchObject({
      problems: [`AUTHORIZATION ${NS}/orders-billing-DLQ`, `AUTHORIZATION ${NS}/returns`],
    });
  expect(await get("/released")).toMatchObject({ status: "ready" });
  expect(named()).toHaveLength(1);
});

it("names a version that is not registered, and leaves no producer behind", async () => {
  const listOf = (fields: object) =>
    producerTopics({ topic: defineTopic({ name: "orders", validator: z.object({ id: z.string(), ...fields }) }) });
  const { broker, client } = await start({ billing: listOf({}) });
  expect(await checkRole(client, { billing: listOf({}) }, "billing")).toEqual([]);
  expect(broker.topics.get("orders").producers).toEqual([]);
  expect(await checkRole(client, { billing: listOf({ note: z.string().optional() }) }, "billing")).toEqual([
    `the cluster lacks the schema of ${NS}/orders`,
  ]);
});

it.for([{ accessMode: "Exclusive" }, { schema: Schema.string }] as const)(
  "never attaches a producer for %o",
  async (options) => {
    const { broker, client } = await start({ billing: producerTopics({ topic: "orders" }) });
    const attached = broker.faults.outgoing("PRODUCER_SUCCESS").delay(1);
    await checkRole(client, { billing: producerTopics<never>({ topic: "orders", ...(options as object) }) }, "billing");
    expect(attached.hits).toBe(0);
  },
);

it("leaves a test's fault for the test", async () => {
  await using broker = await EmbeddedBroker.start();
  const { client } = connect(broker);
  await client.createWorker({ ...billing, handler });
  const fault = broker.faults.incoming("PARTITIONED_METADATA").refuse("AuthorizationError");
  expect([(await client.checkReadiness()).problems, fault.hits]).toEqual([[], 0]);
  await client.close();
});

it("rejects an unknown role and a closed client", async () => {
  const cluster = { billing: producerTopics({ topic: "orders" }) };
  const { client } = await start(cluster);
  await expect(checkRole(client, cluster, "biling")).rejects.toThrow(/one of billing/u);
  await client.close();
  await expect(checkRole(client, cluster, "billing")).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
});
