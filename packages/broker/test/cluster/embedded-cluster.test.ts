import { PulsarClient, Schema } from "@pulsewire/client";
import { expect, it, onTestFinished } from "vitest";
import { EmbeddedCluster } from "../../src/cluster/embedded-cluster.ts";

async function startCluster(brokers: number): Promise<{ cluster: EmbeddedCluster; client: PulsarClient }> {
  const cluster = await EmbeddedCluster.start({ brokers });
  onTestFinished(() => cluster.close());
  const client = new PulsarClient({ serviceUrl: cluster.brokers[0]?.serviceUrl ?? "" });
  onTestFinished(() => client.close());
  return { cluster, client };
}

it("spreads topics over brokers and routes clients to the owner", async () => {
  const { cluster, client } = await startCluster(3);
  const topics = Array.from({ length: 6 }, (_, index) => `t${index}`);
  for (const topic of topics) {
    const producer = await client.createProducer({ topic, schema: Schema.string });
    await producer.send({ value: topic });
  }
  const owners = new Set(topics.map((topic) => cluster.ownerOf(topic)?.brokerId));
  expect(owners.size).toBeGreaterThan(1);
  for (const topic of topics) {
    expect((await cluster.topics.get(topic).messages()).map(({ text }) => text)).toEqual([topic]);
  }
});

it("moves a topic and its clients to the given broker", async () => {
  const { cluster, client } = await startCluster(2);
  await client.subscribe({ topic: "t", subscription: "s" });
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  await producer.send({ value: "here" });
  const to = cluster.ownerOf("t")?.brokerId === 0 ? 1 : 0;
  await cluster.unload("t", { to });
  await producer.send({ value: "there" });
  expect(cluster.ownerOf("t")?.brokerId).toBe(to);
  expect((await cluster.topics.get("t").messages()).map(({ text }) => text)).toEqual(["here", "there"]);
});

it("fails over when a broker stops, and refuses to stop the last one", async () => {
  const { cluster } = await startCluster(2);
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  onTestFinished(() => client.close());
  await client.subscribe({ topic: "t", subscription: "s" });
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  await producer.send({ value: "one" });
  const owner = cluster.ownerOf("t")?.brokerId ?? 0;
  await cluster.stopBroker(owner);
  await producer.send({ value: "two" });
  expect(cluster.brokers.map(({ brokerId }) => brokerId)).toEqual([1 - owner]);
  expect((await cluster.topics.get("t").messages()).map(({ text }) => text)).toEqual(["one", "two"]);
  await expect(cluster.stopBroker(owner)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await expect(cluster.stopBroker(1 - owner)).rejects.toMatchObject({ code: "NOT_ALLOWED" });
});

it("restarts a killed broker at the same address", async () => {
  const { cluster } = await startCluster(2);
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  onTestFinished(() => client.close());
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  await client.subscribe({ topic: "t", subscription: "keeps them" });
  await producer.send({ value: "one" });
  const before = cluster.brokers;
  for (let round = 0; round < 3; round++) {
    const owner = cluster.ownerOf("t")?.brokerId ?? 0;
    await cluster.stopBroker(owner, { kill: true });
    await producer.send({ value: "more" });
    await cluster.startBroker(owner);
    await cluster.startBroker(owner);
    expect(cluster.brokers).toEqual(before);
  }
  expect(await cluster.topics.get("t").messages()).toHaveLength(4);
  await expect(cluster.startBroker(2)).rejects.toMatchObject({ code: "NOT_FOUND" });
});

it("redirects lookups with an injected fault", async () => {
  const { cluster, client } = await startCluster(2);
  cluster.createTopic("t");
  const other = cluster.brokers[1];
  if (other === undefined) throw new Error("expected two brokers");
  const redirect = cluster.faults.redirectLookups(other);
  await client.createProducer({ topic: "t" });
  expect(redirect.hits).toBe(1);
});

it("rejects an invalid broker count", async () => {
  await expect(EmbeddedCluster.start({ brokers: 0 })).rejects.toMatchObject({ code: "INVALID_OPTIONS" });
});
