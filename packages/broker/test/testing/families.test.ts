import { checkRole } from "@pulsewire/admin";
import { DeadLetterError, PulsarClient, Schema, TokenAuthentication } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { afterEach, beforeEach, expect, it } from "vitest";
import { EmbeddedBroker } from "../../src/index.ts";
import { useEmbeddedBroker } from "../../src/testing/index.ts";

const BRIEFLY = { timeoutMs: 50 };
const topicPer = { of: (tenant: string) => tenant, subscription: "s" };
const jobs = defineTopic({ name: "jobs", schema: Schema.string, topicPer });
const logger = { debug() {}, info() {}, warn() {}, error() {} };

const pulsar = useEmbeddedBroker({ beforeEach, afterEach });
let client: PulsarClient;
beforeEach(() => {
  client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, logger });
});
afterEach(() => client.close({ drain: false }));

async function send(topic: string, value: string): Promise<void> {
  await using producer = await client.createProducer({ topic, schema: Schema.string, initialSubscriptionName: "s" });
  await producer.send({ value });
}

it.for(["jobs=acme=", "jobs=acme=-s-RETRY"])("waits for %s, which no worker has found", async (topic) => {
  await send(topic, "acme");
  await send("jobs2=acme=", "acme");
  await client.subscribe({ topic: "jobs", subscription: "s" });
  await expect(pulsar.broker.waitUntilHandled(jobs, undefined, BRIEFLY)).rejects.toThrow("has a backlog of 1)");
});

it("skips every tenant's retry delays, and returns their dead letters", async () => {
  const handler = (tenant: string): void => {
    if (tenant !== "fine") throw tenant === "a/b" ? new DeadLetterError("invalid") : new Error("offline");
  };
  await client.createWorker({ topic: jobs, handler });
  const producer = await client.createProducer({ topic: jobs });
  const deadLetters = async (topic: Parameters<EmbeddedBroker["deadLetters"]>[0]) =>
    (await pulsar.broker.deadLetters(topic, "s")).map(({ text }) => text).sort();
  await producer.send({ value: "acme" });
  await pulsar.broker.waitUntilHandled(jobs.for("acme"));
  expect(await deadLetters(jobs)).toEqual(["acme"]);
  for (const value of ["fine", "a/b", "acme2"]) await producer.send({ value });
  await send("jobs", "old");
  await pulsar.broker.waitUntilHandled(jobs);
  expect(await deadLetters(jobs)).toEqual(["a/b", "acme", "acme2", "old"]);
  expect(await deadLetters(jobs.for("acme"))).toEqual(["acme"]);
});

it("inspects the members together, and refuses a family where one topic is meant", async () => {
  for (const topic of ["jobs=a=", "jobs=b=", "jobs=a=-s-DLQ"]) await send(topic, topic);
  const messages = await pulsar.topics.get(jobs).messages();
  expect(messages.map(({ text }) => text)).toEqual(["jobs=a=", "jobs=b="]);
  expect(() => pulsar.broker.deleteTopic(jobs)).toThrow("from for(id)");
  await expect(pulsar.broker.faults.unload(jobs)).rejects.toThrow("from for(id)");
});

it("lets a locked-down broker create the topics of a listed family, and no others", async () => {
  const listed = jobs.named("shop/jobs/jobs");
  await using broker = await EmbeddedBroker.start({
    lockedDown: {
      api: [
        { topic: listed, actions: ["produce"] },
        { namespace: "public/default", actions: ["produce"] },
      ],
    },
  });
  const authentication = new TokenAuthentication(broker.token("api"));
  await using own = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication, logger });
  await (await own.createProducer({ topic: listed })).send({ value: "acme" });
  expect(broker.topics.get(listed.for("acme")).subscription("s").backlog).toBe(1);
  await expect(own.createProducer({ topic: "other" })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
});

it("reports a role that has grants only on the plain topic", async () => {
  const actions = ["produce", "consume"] as const;
  await using broker = await EmbeddedBroker.start({ lockedDown: { api: { topic: jobs.name, actions } } });
  const authentication = new TokenAuthentication(broker.token("api"));
  await using own = new PulsarClient({ serviceUrl: broker.serviceUrl, authentication, logger });
  expect(await checkRole(own, { api: { topic: jobs, actions: ["produce"] } }, "api")).toEqual(
    actions.map((action) => `the cluster lacks the grant "${action}" on the namespace public/default`),
  );
});

it("says when it waits for scheduled messages", async () => {
  await client.createWorker({ topic: "orders", subscription: "s", handler() {} });
  const producer = await client.createProducer({ topic: "orders" });
  await producer.send({ value: Buffer.from("later"), deliverAfterMs: 3_600_000 });
  await expect(pulsar.broker.waitUntilHandled("orders", "s", BRIEFLY)).rejects.toThrow(
    "has a backlog of 1, of which 1 is scheduled for later",
  );
});
