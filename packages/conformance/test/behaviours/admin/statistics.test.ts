// @module-tag long-on-pulsar
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { receive, sendAll } from "../../../src/suite/receiving.ts";
import { rest } from "../../../src/suite/rest.ts";

onEachBroker("admin REST: statistics", (behaviour, { adminUrl }) => {
  const ask = async (topic: string, tail: string): Promise<unknown> =>
    (await rest(adminUrl, "GET", `/admin/v2/${topic.replace("://", "/")}${tail}`)).body;

  behaviour("counts messages sent to closed consumers and readers", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subscription: "kept" });
    const reader = await subscribe(client, topic, { subscription: "gone", durable: false });
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    for (const each of [consumer, reader]) {
      each.flow(10);
      await each.receive(2);
    }
    await eventually(async () => expect(await ask(topic, "/stats")).toMatchObject({ msgOutCounter: 4 }));
    await consumer.close();
    await reader.close();
    expect(await ask(topic, "/stats")).toMatchObject({
      msgOutCounter: 4,
      subscriptions: { kept: { msgOutCounter: 2, consumers: [] } },
    });
  });

  behaviour("lists every acknowledged range, even more than a thousand", async ({ topic, admin, connect }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s", ackReceiptEnabled: true });
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const ids = await Promise.all(Array.from({ length: 2100 }, () => producer.send({ value: Buffer.alloc(1) })));
    await consumer.acknowledge(ids.filter((_, index) => index % 2 === 1));
    await eventually(async () => {
      const { cursors } = await admin.topics.getInternalStats(topic);
      expect(String(cursors["s"]?.["individuallyDeletedMessages"]).match(/\(/g)).toHaveLength(1050);
    });
  });

  behaviour(
    "counts a non-persistent topic's entries, and lists an empty cursor for each subscription",
    async (test) => {
      const topic = `non-${test.topic}`;
      const client = test.connect();
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const producer = await client.createProducer({
        topic,
        batchingMaxMessages: 3,
        batchingMaxPublishDelayMs: 60_000,
      });
      await sendAll(producer, ["a", "b", "c"]);
      await receive(consumer, 3);
      const cursor = {
        waitingReadOp: false,
        pendingReadOps: 0,
        messagesConsumedCounter: 0,
        cursorLedger: 0,
        cursorLedgerLastEntry: 0,
        active: false,
        numberOfEntriesSinceFirstNotAckedMessage: 0,
        totalNonContiguousDeletedMessagesRange: 0,
        subscriptionHavePendingRead: false,
        subscriptionHavePendingReplayRead: false,
      };
      expect(await ask(topic, "/internalStats")).toEqual({
        entriesAddedCounter: 1,
        numberOfEntries: 0,
        totalSize: 0,
        currentLedgerEntries: 0,
        currentLedgerSize: 0,
        waitingCursorsCount: 0,
        pendingAddEntriesCount: 0,
        cursors: { s: cursor },
      });
    },
  );

  behaviour("reports the hash ranges that each sticky consumer asked for", async ({ topic, connect }) => {
    const client = connect();
    const join = (consumerName: string, ...ranges: { start: number; end: number }[]) =>
      client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Key_Shared",
        consumerName,
        keySharedPolicy: { mode: "Sticky", ranges },
      });
    await join("outer", { start: 200, end: 299 }, { start: 0, end: 99 });
    await join("inner", { start: 100, end: 199 });
    const consumers = [
      {
        consumerName: "outer",
        keyHashRangeArrays: [
          [0, 99],
          [200, 299],
        ],
      },
      { consumerName: "inner", keyHashRangeArrays: [[100, 199]] },
    ];
    expect(await ask(topic, "/stats")).toMatchObject({ subscriptions: { s: { consumers } } });
  });

  behaviour("URL-encodes cursor names as Java does", async ({ topic, connectRaw }) => {
    await subscribe(await connectRaw(), topic, { subscription: "s/ü (x)" });
    expect(await ask(topic, "/internalStats")).toMatchObject({ cursors: { "s%2F%C3%BC+%28x%29": { active: true } } });
    expect(await ask(topic, "/stats")).toMatchObject({ subscriptions: { "s/ü (x)": { type: "Exclusive" } } });
  });

  behaviour("reports the earliest publish time in the backlog on request", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subscription: "s" });
    await (await createProducer(client, topic)).send("x");
    const timeOf = async (tail: string): Promise<unknown> => {
      const stats = (await ask(topic, tail)) as { readonly earliestMsgPublishTimeInBacklogs: number };
      return stats.earliestMsgPublishTimeInBacklogs;
    };
    expect(await timeOf("/stats")).toBe(0);
    expect(await timeOf("/stats?getEarliestTimeInBacklog=true")).toBeGreaterThan(0);
  });

  behaviour("merges a client's per-partition producers into one publisher", async ({ topic, connectRaw }) => {
    await rest(adminUrl, "PUT", `/admin/v2/${topic.replace("://", "/")}/partitions`, 2);
    const client = await connectRaw();
    for (const index of [0, 1])
      await createProducer(client, `${topic}-partition-${index}`, { producerName: `p${index}` });
    const stats = (await ask(topic, "/partitioned-stats")) as { readonly publishers: readonly object[] };
    expect(stats.publishers).toHaveLength(1);
    expect(stats.publishers[0]).not.toHaveProperty("producerName");
  });
});
