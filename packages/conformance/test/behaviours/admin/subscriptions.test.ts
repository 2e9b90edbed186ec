// @module-tag long-on-pulsar
import { setTimeout } from "node:timers/promises";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { rest } from "../../../src/suite/rest.ts";

onEachBroker("admin REST: subscriptions", (behaviour, { adminUrl }) => {
  const ask = (method: string, topic: string, tail: string, body?: unknown) =>
    rest(adminUrl, method, `/admin/v2/${topic.replace("://", "/")}${tail}`, body);
  const status = async (method: string, topic: string, tail: string, body?: unknown) =>
    (await ask(method, topic, tail, body)).status;
  const earliest = { ledgerId: -1, entryId: -1, partitionIndex: -1 };

  behaviour("creates a subscription and rejects a duplicate", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await status("PUT", topic, "/subscription/a", earliest)).toBe(204);
    expect(await status("PUT", topic, "/subscription/a", earliest)).toBe(409);
    expect((await ask("GET", topic, "/subscriptions")).body).toEqual(["a"]);
  });

  behaviour("changes the other partitions and returns 404 if one lacks the subscription", async (context) => {
    const { topic, admin, connectRaw } = context;
    const first = `${topic}-partition-0`;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.createSubscription(first, "a", "earliest");
    const producer = await createProducer(await connectRaw(), first);
    for (const route of ["skip_all", `resetcursor/${Date.now() + 3_600_000}`]) {
      await producer.sendAll(["a"]);
      expect(await status("POST", topic, `/subscription/a/${route}`)).toBe(404);
      await eventually(async () => {
        const { subscriptions } = await admin.topics.getStats(first, { getPreciseBacklog: true });
        expect(subscriptions["a"]?.msgBacklog).toBe(0);
      });
    }
    expect(await status("DELETE", topic, "/subscription/a")).toBe(404);
    await eventually(async () => expect(await admin.topics.getSubscriptions(first)).toEqual([]));
  });

  behaviour("creates a missing partition with a subscription, and when partitions are added", async (context) => {
    const { topic, admin } = context;
    const second = `${topic}-partition-1`;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.delete(second);
    await admin.topics.createSubscription(topic, "a", "latest");
    expect(await admin.topics.getSubscriptions(second)).toEqual(["a"]);
    await admin.topics.delete(second);
    await admin.topics.updatePartitionedTopic(topic, 3);
    expect(await admin.topics.getSubscriptions(second)).toEqual(["a"]);
  });

  behaviour("reports empty totals for a partitioned topic without partitions", async ({ topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 1);
    await admin.topics.delete(`${topic}-partition-0`);
    const empty = { msgRateIn: 0, storageSize: 0, publishers: [], subscriptions: {} };
    expect(await admin.topics.getPartitionedStats(topic)).toMatchObject(empty);
  });

  behaviour("returns 404 for a missing topic", async ({ topic }) => {
    expect(await status("GET", topic, "/subscriptions")).toBe(404);
  });

  behaviour("creates a subscription at the earliest position", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await status("PUT", topic, "/subscription/early", earliest);
    const consumer = await subscribe(client, topic, { subscription: "early" });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("deletes a subscription, then returns 404", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await status("PUT", topic, "/subscription/a", earliest);
    expect(await status("DELETE", topic, "/subscription/a")).toBe(204);
    expect(await status("DELETE", topic, "/subscription/a")).toBe(404);
  });

  behaviour("requires force to delete an active subscription", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    expect(await status("DELETE", topic, "/subscription/s")).toBe(412);
    expect(await status("DELETE", topic, "/subscription/s?force=true")).toBe(204);
    await client.expect("CLOSE_CONSUMER");
  });

  behaviour("skips messages", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    expect(await status("POST", topic, "/subscription/s/skip/2")).toBe(204);
    consumer.flow(10);
    expect((await consumer.receiveRest()).flatMap(({ texts }) => texts)).toEqual(["c"]);
  });

  behaviour("skips all messages", async ({ topic, connectRaw, admin }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    expect(await status("POST", topic, "/subscription/s/skip_all")).toBe(204);
    expect(await admin.topics.getStats(topic)).toMatchObject({ subscriptions: { s: { msgBacklog: 0 } } });
  });

  behaviour("returns 404 when skipping on a missing subscription", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await status("POST", topic, "/subscription/nobody/skip_all")).toBe(404);
  });

  behaviour("resets the cursor to a message id", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.ackCumulative(ids[2] ?? { ledgerId: 0, entryId: 0 });
    const target = { ledgerId: ids[1]?.ledgerId, entryId: ids[1]?.entryId, partitionIndex: -1 };
    expect(await status("POST", topic, "/subscription/s/resetcursor", target)).toBe(204);
    await client.expect("CLOSE_CONSUMER");
    const again = await subscribe(client, topic);
    again.flow(10);
    expect(await again.receiveTexts(2)).toEqual(["b", "c"]);
  });

  behaviour("resets the cursor to a timestamp", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.ackCumulative(ids[1] ?? { ledgerId: 0, entryId: 0 });
    expect(await status("POST", topic, "/subscription/s/resetcursor/1")).toBe(204);
    await client.expect("CLOSE_CONSUMER");
    const again = await subscribe(client, topic);
    again.flow(10);
    expect(await again.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("peeks at a message", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.ack(ids.slice(0, 1));
    expect(await ask("GET", topic, "/subscription/s/position/1")).toMatchObject({ status: 200, body: "b" });
  });

  behaviour("expires no further than a position that follows acknowledged messages", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c", "d", "e"]);
    await consumer.ack(ids.slice(1, 2));
    const target = { ledgerId: ids[2]?.ledgerId, entryId: ids[2]?.entryId };
    expect(await status("POST", topic, "/subscription/s/expireMessages", target)).toBe(204);
    await eventually(async () => expect((await ask("GET", topic, "/subscription/s/position/1")).body).toBe("d"));
  });

  behaviour("expires messages by age", async ({ topic, connectRaw, admin }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    await (await createProducer(client, topic)).send("a");
    await setTimeout(1100);
    expect(await status("POST", topic, "/subscription/s/expireMessages/1")).toBe(204);
    await eventually(async () => {
      expect(await admin.topics.getStats(topic)).toMatchObject({ subscriptions: { s: { msgBacklog: 0 } } });
    });
  });

  behaviour("creates a subscription at the latest position by default", async ({ topic, connectRaw, admin }) => {
    await (await createProducer(await connectRaw(), topic)).sendAll(["a", "b"]);
    await status("PUT", topic, "/subscription/late");
    expect(await admin.topics.getStats(topic)).toMatchObject({ subscriptions: { late: { msgBacklog: 0 } } });
  });
});
