// @module-tag proxy
import { randomBytes } from "node:crypto";
import type { Consumer } from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";
import { publish } from "../../src/suite/sending.ts";

const earliest = { subscription: "s", subscriptionInitialPosition: "Earliest" } as const;

// Longer than any test, so new topics can only be discovered through the broker's topic watcher.
const noPolling = { patternAutoDiscoveryPeriodMs: 600_000 } as const;

// The shortest allowed polling interval.
const fastPolling = { patternAutoDiscoveryPeriodMs: 1000 } as const;

async function untilTopics(consumer: Consumer<Uint8Array>, topics: readonly string[]): Promise<void> {
  await eventually(async () => {
    expect(new Map(consumer.topics)).toEqual(new Map(topics.map((topic) => [topic, "ready"])));
  });
}

onEachBroker("a pattern consumer", (behaviour) => {
  behaviour("receives only from matching topics, including partitioned ones", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect();
    await admin.topics.createPartitionedTopic(`${topic}-p`, 2);
    for (const name of ["a", "b"]) await publish(client, `${topic}-${name}`, [name]);
    await publish(client, `${topic}x`, ["x"]);
    await publish(client, `${topic}-p`, numbered(4));
    const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...earliest, ...noPolling });
    expect([...consumer.topics.keys()].sort()).toEqual([`${topic}-a`, `${topic}-b`, `${topic}-p`]);
    expect(texts(await receive(consumer, 6)).sort()).toEqual(["a", "b", ...numbered(4)].sort());
    expect(texts(await receiveRest(consumer))).toEqual([]);
  });

  behaviour("skips system topics, but not a user's topic that starts with two underscores", async (context) => {
    const { admin, broker, connect } = context;
    const namespace = `public/s-${randomBytes(4).toString("hex")}`;
    const [mine, later] = [`persistent://${namespace}/__mine`, `persistent://${namespace}/__later`];
    await admin.namespaces.createNamespace(namespace);
    await publish(connect(), mine, ["a"]);
    // Apache Pulsar has already created it.
    await connect().createReader({ topic: `${namespace}/__change_events`, startMessageId: "latest" });
    const topicsPattern = `persistent://${namespace}/.*`;
    const consumers = await Promise.all([
      connect().subscribe({ topicsPattern, subscription: "watch", ...noPolling }),
      connect({ serviceUrl: broker.adminUrl }).subscribe({ topicsPattern, subscription: "http", ...fastPolling }),
    ]);
    await publish(connect(), later, ["b"]);
    for (const consumer of consumers) await untilTopics(consumer, [mine, later]);
  });

  behaviour("watches a pattern in Java's syntax", async ({ connect, admin }) => {
    const client = connect();
    const prefix = `persistent://public/default/${randomBytes(4).toString("hex")}`;
    const topicsPattern = String.raw`\Q${prefix}.\E\p{Alpha}+\z`;
    const consumer = await client.subscribe({ topicsPattern, ...earliest, ...noPolling });
    for (const suffix of ["xeu", ".1", ".eu"]) await admin.topics.createNonPartitionedTopic(`${prefix}${suffix}`);
    await untilTopics(consumer, [`${prefix}.eu`]);
  });

  behaviour("starts with no matches and discovers new topics without polling", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topicsPattern: new RegExp(`${topic}-.*`), ...earliest, ...noPolling });
    expect(consumer).toMatchObject({ state: "ready", topics: new Map() });
    // The watcher may not be registered yet, but its first response includes earlier topics.
    await publish(client, `${topic}-a`, numbered(3));
    expect(texts(await receive(consumer, 3))).toEqual(numbered(3));
    await publish(client, `${topic}-b`, ["b"]);
    expect(texts(await receive(consumer, 1))).toEqual(["b"]);
  });

  behaviour("polls when the broker cannot watch the pattern", async ({ connect, newTopic }) => {
    // A pattern without a namespace matches in this one.
    const topic = newTopic("public/default");
    const client = connect();
    // Brokers support neither lookahead nor patterns this long.
    const patterns = [
      `(?!.*-no$)${topic.replace("persistent://public/default/", "")}-.*`,
      `${topic}-(?:${"z".repeat(50)}|.*)`,
    ];
    const consumers = await Promise.all(
      patterns.map((topicsPattern, index) =>
        client.subscribe({ topicsPattern, ...earliest, ...fastPolling, subscription: `s-${index}` }),
      ),
    );
    await publish(client, `${topic}-a`, ["a"]);
    await publish(client, `${topic}-no`, ["no"]);
    expect(texts(await receive(consumers[0] as Consumer<Uint8Array>, 1))).toEqual(["a"]);
    expect(texts(await receive(consumers[1] as Consumer<Uint8Array>, 2)).sort()).toEqual(["a", "no"]);
    expect([...(consumers[0]?.topics.keys() ?? [])]).toEqual([`${topic}-a`]);
  });

  behaviour("matches a count with a leading zero, which the broker reads as text", async ({ connect, newTopic }) => {
    const topic = newTopic("public/default");
    const client = connect();
    await publish(client, `${topic}-zero-xx`, ["a"]);
    // Short, because the broker ignores a long pattern.
    const consumer = await client.subscribe({ topicsPattern: ".*-zero-x{02}", ...earliest, ...noPolling });
    expect([...consumer.topics.keys()]).toContain(`${topic}-zero-xx`);
  });

  behaviour("discovers new partitions", async ({ connect, topic, admin }) => {
    const client = connect();
    await admin.topics.createPartitionedTopic(`${topic}-p`, 1);
    const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...earliest, ...fastPolling });
    await admin.topics.updatePartitionedTopic(`${topic}-p`, 3);
    await publish(client, `${topic}-p`, numbered(12));
    const messages = await receive(consumer, 12);
    expect(texts(messages).sort()).toEqual(numbered(12).sort());
    expect(new Set(messages.map(({ messageId }) => messageId.partitionIndex))).toEqual(new Set([0, 1, 2]));
    expect([...consumer.topics.keys()]).toEqual([`${topic}-p`]);
  });

  behaviour("drops a deleted topic without recreating it and keeps discovering others", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect();
    const names = [1, 2, 3].map((number) => `${topic}-${number}`);
    for (const name of names) await publish(client, name, [name]);
    const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...earliest, ...fastPolling });
    await consumer.acknowledge(await receive(consumer, 3));
    await admin.topics.delete(`${topic}-2`, { force: true });
    await untilTopics(consumer, [`${topic}-1`, `${topic}-3`]);
    for (const name of [`${topic}-1`, `${topic}-4`]) await publish(client, name, [name]);
    expect(texts(await receive(consumer, 2)).sort()).toEqual([`${topic}-1`, `${topic}-4`]);
    await expect(admin.topics.getStats(`${topic}-2`)).rejects.toMatchObject({ status: 404 });
    await publish(client, `${topic}-2`, ["again"]);
    expect(texts(await receive(consumer, 1))).toEqual(["again"]);
  });

  behaviour("waits for a namespace that does not exist yet", async ({ connect, topic, admin }) => {
    const namespace = `public/${topic.slice(topic.lastIndexOf("/") + 1)}`;
    const client = connect();
    const consumer = await client.subscribe({ topicsPattern: `${namespace}/.*`, ...earliest, ...fastPolling });
    expect(consumer.topics.size).toBe(0);
    await admin.namespaces.createNamespace(namespace);
    await publish(client, `persistent://${namespace}/t`, ["x"]);
    expect(texts(await receive(consumer, 1))).toEqual(["x"]);
  });

  behaviour("includes non-persistent topics on request", async ({ connect, topic }) => {
    const client = connect();
    const volatile = `${topic}-v`.replace("persistent://", "non-persistent://");
    await publish(client, `${topic}-p`, ["stored"]);
    const producer = await client.createProducer({ topic: volatile });
    const pattern = topic.replace("persistent://", "");
    const only = await client.subscribe({
      topicsPattern: `non-persistent://${pattern}-.*`,
      ...earliest,
      ...fastPolling,
      subscription: "only",
    });
    const all = await client.subscribe({
      topicsPattern: `${pattern}-.*`,
      regexSubscriptionMode: "AllTopics",
      ...earliest,
      ...fastPolling,
    });
    await untilTopics(only, [volatile]);
    await untilTopics(all, [volatile, `${topic}-p`]);
    await sendAll(producer, ["not stored"]);
    expect(texts(await receive(only, 1))).toEqual(["not stored"]);
    expect(texts(await receive(all, 2)).sort()).toEqual(["not stored", "stored"]);
  });

  behaviour("resumes watching topics after a reconnect", async (context) => {
    const { topic, connect } = context;
    const proxy = await context.startProxy();
    const client = connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...earliest, ...noPolling });
    await publish(connect(), `${topic}-a`, ["a"]);
    expect(texts(await receive(consumer, 1))).toEqual(["a"]);
    proxy.cutAll();
    await publish(connect(), `${topic}-b`, ["b"]);
    const again = await receive(consumer, 2);
    expect(texts(again).sort()).toEqual(["a", "b"]);
  });

  behaviour("keeps consuming other topics when one has an exclusive consumer", async ({ connect, topic }) => {
    const client = connect();
    for (const name of ["a", "b"]) await publish(client, `${topic}-${name}`, [name]);
    const holder = await client.subscribe({ topic: `${topic}-a`, ...earliest });
    const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...earliest, ...fastPolling });
    expect(new Map(consumer.topics)).toEqual(
      new Map([
        [`${topic}-a`, "failed"],
        [`${topic}-b`, "ready"],
      ]),
    );
    expect(texts(await receive(consumer, 1))).toEqual(["b"]);
    await holder.close();
    expect(texts(await receive(consumer, 1))).toEqual(["a"]);
  });
});
