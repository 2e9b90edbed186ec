// @module-tag proxy
import { randomUUID } from "node:crypto";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive, sendAll, texts } from "../../src/suite/receiving.ts";
import { nextState } from "../../src/suite/state-changes.ts";

onEachBroker("a consumer that starts at Latest", (behaviour) => {
  for (const subscriptionMode of ["Durable", "NonDurable"] as const) {
    const options = { subscription: "s", subscriptionMode, subscriptionInitialPosition: "Latest" } as const;

    behaviour(`receives the first message of a new topic (${subscriptionMode})`, async (context) => {
      const { connect, topic, broker } = context;
      const client = connect();
      await sendAll(await client.createProducer({ topic: `${topic}-old` }), ["old"]);
      // An HTTP service URL has no topic watcher, so the message is there before the topic is discovered.
      const polling = { topicsPattern: `${topic}-.*`, patternAutoDiscoveryPeriodMs: 1000 };
      const consumer = await connect({ serviceUrl: broker.adminUrl }).subscribe({ ...options, ...polling });
      await sendAll(await client.createProducer({ topic: `${topic}-new` }), ["new"]);
      expect(texts(await receive(consumer, 1))).toEqual(["new"]);
    });

    behaviour(`receives the first message of a new partition (${subscriptionMode})`, async (context) => {
      const { connect, topic, admin } = context;
      const client = connect();
      await admin.topics.createPartitionedTopic(topic, 1);
      const consumer = await client.subscribe({ ...options, topic, autoUpdatePartitionsIntervalMs: 1000 });
      await admin.topics.updatePartitionedTopic(topic, 2);
      await sendAll(await client.createProducer({ topic: `${topic}-partition-1` }), ["new"]);
      expect(texts(await receive(consumer, 1))).toEqual(["new"]);
    });
  }

  behaviour("applies Latest to a topic added with addTopic()", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic: `${topic}-added` });
    await sendAll(producer, ["old"]);
    const consumer = await client.subscribe({
      topics: [topic],
      subscription: "s",
      subscriptionInitialPosition: "Latest",
    });
    await consumer.addTopic(producer.topic);
    await sendAll(producer, ["new"]);
    expect(texts(await receive(consumer, 1))).toEqual(["new"]);
  });
});

onEachBroker("reconnecting", (behaviour) => {
  behaviour("waits for a hash range that another consumer took meanwhile", async (context) => {
    const { connect, topic } = context;
    const keySharedPolicy = { mode: "Sticky", ranges: [{ start: 0, end: 65_535 }] } as const;
    const options = { topic, subscription: "s", subscriptionType: "Key_Shared", keySharedPolicy } as const;
    const warnings: unknown[] = [];
    const logger = { debug() {}, info() {}, error() {}, warn: (_: string, fields: unknown) => warnings.push(fields) };
    const proxy = await context.startProxy();
    const [client, other] = [connect({ serviceUrl: proxy.serviceUrl, logger }), connect()];
    const consumer = await client.subscribe(options);
    proxy.refuse(true);
    proxy.cutAll();
    await eventually(async () => void (await other.subscribe(options)));
    proxy.refuse(false);
    await eventually(async () => expect(warnings).toContainEqual(expect.objectContaining({ code: "CONSUMER_ASSIGN" })));
    await Promise.all([nextState(consumer, "ready"), other.close()]);
  });

  behaviour("fails pending messages over a producer_exception quota, then recovers", async (context) => {
    const { connect, newTopic, admin } = context;
    const namespace = `public/quota-${randomUUID()}`;
    const setQuota = (limitSize: number): Promise<void> =>
      admin.namespaces.setBacklogQuota(namespace, { limitSize, limitTime: -1, policy: "producer_exception" });
    await admin.namespaces.createNamespace(namespace);
    await setQuota(2000);
    const topic = newTopic(namespace);
    const proxy = await context.startProxy();
    await connect().subscribe({ topic, subscription: "s" });
    const producer = await connect({ serviceUrl: proxy.serviceUrl }).createProducer({ topic, sendTimeoutMs: 0 });
    const message = { value: Buffer.alloc(5000) };
    await producer.send(message);
    proxy.cutAll();
    await expect(producer.send(message)).rejects.toMatchObject({ code: "PRODUCER_BLOCKED_QUOTA_EXCEEDED" });
    await Promise.all([nextState(producer, "ready"), setQuota(1_000_000)]);
    await producer.send(message);
  });
});
