import { PulsarClient, Schema } from "@pulsewire/client";
import { expect, it, onTestFinished } from "vitest";
import { Address } from "../../src/receiving/address.ts";
import { startBrokerCommand } from "../../src/receiving/broker-command.ts";
import { receive, texts } from "../../src/suite/receiving.ts";
import { nextState } from "../../src/suite/state-changes.ts";

const orders = { topic: "persistent://public/default/orders", schema: Schema.string };

type Part = Parameters<typeof nextState>[0];

const reconnectOf = (part: Part) => nextState(part, "reconnecting").then(() => nextState(part, "ready"));

async function start(storage: "memory" | "disk" = "memory") {
  const broker = await startBrokerCommand(storage);
  onTestFinished(() => broker.close());
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, backoff: { initialMs: 20, maxMs: 100 } });
  onTestFinished(() => client.close());
  await broker.admin.topics.createPartitionedTopic(orders.topic, 3);
  const restartUnder = async (...parts: Part[]) => {
    const back = parts.map(reconnectOf);
    await broker.stop();
    await broker.start();
    await Promise.all(back);
  };
  return { broker, admin: broker.admin, client, restartUnder };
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

it("lets the user choose the partitions of a topic that running clients have brought back", async () => {
  const { admin, client, restartUnder } = await start();
  await restartUnder(await client.createProducer(orders));
  await admin.topics.createPartitionedTopic(orders.topic, 2);
  expect(await admin.topics.getPartitionedTopicMetadata(orders.topic)).toMatchObject({ partitions: 2 });
  await expect(admin.topics.createPartitionedTopic(orders.topic, 2)).rejects.toMatchObject({ status: 409 });
});

it.each(["memory", "disk"] as const)("does not bring back a topic that the user deletes (%s)", async (storage) => {
  const { admin, client, restartUnder } = await start(storage);
  const producer = await client.createProducer(orders);
  await restartUnder(producer);
  const back = reconnectOf(producer);
  await admin.topics.deletePartitionedTopic(orders.topic, { force: true });
  await back;
  if (storage === "disk") await restartUnder(producer);
  expect(await admin.topics.getPartitionedTopicList("public/default")).toEqual([]);
});

it("creates no partitioned topic for new clients that name partitions", async () => {
  const { admin, client } = await start();
  for (const index of [0, 1, 2]) await client.createProducer({ topic: `named-partition-${index}` });
  expect(await admin.topics.getPartitionedTopicList("public/default")).toEqual([orders.topic]);
});

it("brings back a later partition without the subscriptions of the first", async () => {
  const { admin, client, restartUnder } = await start();
  await restartUnder(await client.subscribe({ topic: `${orders.topic}-partition-0`, subscription: "s" }));
  const { topic } = await client.createProducer({ topic: `${orders.topic}-partition-2` });
  expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
});

it("brings back all partitions if a new client names one before a running client reconnects", async () => {
  const { broker, admin, client, restartUnder } = await start();
  const address = await Address.open(broker.serviceUrl);
  onTestFinished(() => address.close());
  await using running = new PulsarClient({ serviceUrl: address.url, backoff: { initialMs: 20, maxMs: 100 } });
  const back = reconnectOf(await running.subscribe({ ...orders, subscription: "s" }));
  await address.close();
  await restartUnder();
  await client.createProducer({ ...orders, topic: `${orders.topic}-partition-2` });
  await address.reopen(broker.serviceUrl);
  await back;
  expect(await admin.topics.getPartitionedTopicMetadata(orders.topic)).toMatchObject({ partitions: 3 });
});

it("keeps the count to which the user expands a topic that running clients have brought back", async () => {
  const { admin, client, restartUnder } = await start();
  await restartUnder(await client.createProducer(orders));
  await admin.topics.updatePartitionedTopic(orders.topic, 4);
  await expect(admin.topics.createPartitionedTopic(orders.topic, 2)).rejects.toMatchObject({ status: 409 });
});
