// @module-tag slow
import { PulsarClient, Schema } from "@pulsewire/client";
import { expect, it, onTestFinished } from "vitest";
import { startBrokerCommand } from "../../src/receiving/broker-command.ts";
import { receive, texts } from "../../src/suite/receiving.ts";
import { nextState } from "../../src/suite/state-changes.ts";

const orders = { topic: "persistent://public/default/orders", schema: Schema.string };

async function start() {
  const broker = await startBrokerCommand("memory");
  onTestFinished(() => broker.close());
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, backoff: { initialMs: 20, maxMs: 100 } });
  onTestFinished(() => client.close());
  await broker.admin.topics.createPartitionedTopic(orders.topic, 3);
  const restartUnder = async (...parts: Parameters<typeof nextState>[0][]) => {
    const back = parts.map((part) => nextState(part, "reconnecting").then(() => nextState(part, "ready")));
    await broker.stop();
    await broker.start();
    await Promise.all(back);
  };
  return { admin: broker.admin, client, restartUnder };
}

it("joins running and new clients of a partitioned topic after a restart without data", async () => {
  const { client, restartUnder } = await start();
  const consumer = await client.subscribe({ ...orders, subscription: "s" });
  const running = await client.createProducer(orders);
  await restartUnder(consumer, running);
  expect(await client.getPartitionsForTopic(orders.topic)).toHaveLength(3);
  // The broker must not generate the name that the running producer has kept.
  const added = await client.createProducer(orders);
  await running.send({ value: "running" });
  await added.send({ value: "added" });
  expect(texts(await receive(consumer, 2)).sort()).toEqual(["added", "running"]);
});

it("lets the user create and delete a partitioned topic that running clients have brought back", async () => {
  const { admin, client, restartUnder } = await start();
  await restartUnder(await client.subscribe({ ...orders, subscription: "s" }));
  await admin.topics.createPartitionedTopic(orders.topic, 3);
  await admin.topics.deletePartitionedTopic(orders.topic, { force: true });
  await client.createProducer({ ...orders, topic: `${orders.topic}-partition-0` });
  expect(await admin.topics.getPartitionedTopicList("public/default")).toEqual([]);
});
