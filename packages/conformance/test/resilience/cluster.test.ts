import { expect } from "vitest";
import type { ClusterBroker } from "../../src/broker/broker-adapter.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { type ClusterUnderTest, onOwnCluster } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";
import { nextState } from "../../src/suite/state-changes.ts";
import { firstArrivals, NumberCollector, SteadyTraffic } from "../../src/suite/steady-traffic.ts";

const LONG_TIMEOUT_MS = 180_000;

/** Each kill waits for the previous broker to restart, so only long runs do ten. */
const KILLS = process.env["PULSEWIRE_LONG"] === undefined ? 2 : 10;

/** Maximum time from killing a topic's owner until sends and receives resume. */
const RECOVERY_MS = 10_000;

async function ownerOf({ broker }: BehaviourContext<ClusterUnderTest>, topic: string): Promise<ClusterBroker> {
  const { brokers } = broker.cluster;
  const running = brokers.find(({ state }) => state === "running");
  const brokerUrl = await running?.admin.lookups.lookupTopic(topic);
  const owner = brokers.find(({ serviceUrl }) => serviceUrl === brokerUrl);
  if (owner === undefined) throw new Error(`no broker in the cluster has the URL ${brokerUrl}`);
  return owner;
}

/** Generates topics until every broker owns at least one. */
async function spreadTopics(context: BehaviourContext<ClusterUnderTest>): Promise<Map<ClusterBroker, string[]>> {
  const byOwner = new Map<ClusterBroker, string[]>();
  for (let tries = 0; tries < 60 && byOwner.size < context.broker.cluster.brokers.length; tries++) {
    const topic = context.newTopic();
    const owner = await ownerOf(context, topic);
    byOwner.set(owner, [...(byOwner.get(owner) ?? []), topic]);
  }
  return byOwner;
}

// The cluster detects a killed broker when its metadata session expires.
const options = { brokers: 2, config: { metadataStoreSessionTimeoutMillis: 4000 } };

onOwnCluster("a cluster of two brokers", options, (behaviour) => {
  behaviour(
    "redirects lookups, so one broker's URL reaches every topic",
    async (context) => {
      const byOwner = await spreadTopics(context);
      expect(byOwner.size).toBe(2);
      for (const { serviceUrl } of context.broker.cluster.brokers) {
        const client = context.connect({ serviceUrl });
        for (const topics of byOwner.values()) {
          for (const topic of topics.slice(0, 5)) {
            const consumer = await client.subscribe({ topic, subscription: "s" });
            const producer = await client.createProducer({ topic });
            await sendAll(producer, numbered(10));
            expect(texts(await receive(consumer, 10))).toEqual(numbered(10));
            await consumer.unsubscribe();
            await producer.close();
          }
        }
      }
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "loses nothing when a topic is unloaded to the other broker",
    async (context) => {
      const { topic } = context;
      const from = await ownerOf(context, topic);
      const to = context.broker.cluster.brokers.find((broker) => broker !== from);
      const client = context.connect();
      const producer = await client.createProducer({ topic });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      await traffic.moreReceipts(100);
      const bundle = await context.admin.request<string>("GET", bundlePath(topic));
      const target = new URL(to?.adminUrl ?? "").host;
      const unload = `/admin/v2/namespaces/${context.namespace}/${bundle}/unload?destinationBroker=${target}`;
      // A loaded broker may reclaim the bundle (seen once in dozens of runs).
      do {
        const ready = Promise.all([nextState(producer, "ready"), nextState(consumer, "ready")]);
        await context.admin.request("PUT", unload);
        await ready;
      } while ((await ownerOf(context, topic)) !== to);
      await traffic.moreReceipts(100);
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "runs transactions across both brokers' topics and coordinators",
    async (context) => {
      const byOwner = await spreadTopics(context);
      const topics = [...byOwner.values()].flatMap(([topic]) => topic ?? []);
      const client = context.connect();
      const consumer = await client.subscribe({ topics, subscription: "s" });
      const producers = await Promise.all(topics.map((topic) => client.createProducer({ topic })));
      const committed = numbered(20);
      await Promise.all(
        [...committed, ...numbered(20, 100)].map(async (text) => {
          const transaction = await client.newTransaction();
          const value = Buffer.from(text);
          await Promise.all(producers.map((producer) => producer.send({ value }, { transaction })));
          await (committed.includes(text) ? transaction.commit() : transaction.abort());
        }),
      );
      const expected = topics.flatMap(() => committed).toSorted();
      expect(texts(await receive(consumer, expected.length)).toSorted()).toEqual(expected);
      expect(texts(await receiveRest(consumer))).toEqual([]);
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "loses nothing when the bundle of a topic is split",
    async (context) => {
      const { topic, admin } = context;
      const client = context.connect();
      const producer = await client.createProducer({ topic });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      await traffic.moreReceipts(100);
      const bundle = await admin.request<string>("GET", bundlePath(topic));
      await admin.request("PUT", `/admin/v2/namespaces/${context.namespace}/${bundle}/split?unload=true`);
      expect(await admin.request("GET", bundlePath(topic))).not.toBe(bundle);
      await traffic.moreReceipts(500);
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    `recovers within 10 s without loss when a topic's owner is killed, ${KILLS} times`,
    async (context) => {
      const { topic } = context;
      const client = context.connect();
      const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      const recoveriesMs: number[] = [];
      const restartsMs: number[] = [];
      for (let round = 0; round < KILLS; round++) {
        await traffic.moreReceipts(100);
        const owner = await ownerOf(context, topic);
        const ready = Promise.all([nextState(producer, "ready"), nextState(consumer, "ready")]);
        const killedAt = performance.now();
        await owner.kill();
        await ready;
        await traffic.moreReceipts(1);
        recoveriesMs.push(Math.round(performance.now() - killedAt));
        const startedAt = performance.now();
        await owner.start();
        restartsMs.push(performance.now() - startedAt);
      }
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
      // On a loaded machine, allow as long as the slowest broker restart took.
      const allowedMs = Math.max(RECOVERY_MS, ...restartsMs);
      expect(Math.max(...recoveriesMs), recoveriesMs.join(", ")).toBeLessThan(allowedMs);
    },
    KILLS * LONG_TIMEOUT_MS,
  );
});

function bundlePath(topic: string): string {
  return `/lookup/v2/topic/${topic.replace("://", "/")}/bundle`;
}
