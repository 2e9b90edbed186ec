// @module-tag long-on-pulsar
// Pulsar 5.0.1 answers many requests about scalable topics with success although it did less, or did harm.
import { randomUUID } from "node:crypto";
import { type PulsarAdmin, topicPath } from "@pulsewire/admin";
import { expect } from "vitest";
import { type CliContext, cliJson, runCli } from "../../src/cli/run-cli.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";
import { byKey, createScalable, numbersOf, range, sendDuring, sendNumbers } from "../../src/suite/scalable-traffic.ts";

const scalable = (topic: string): string => topic.replace("persistent:", "topic:");
const restPath = (topic: string): string => topic.replace(/^\w+:\//, "/admin/v2/scalable");
const refusal = (code: string, text: string) => ({ code, message: expect.stringContaining(text) });

async function send({ connect }: CliContext, topic: string, from: number, to: number): Promise<void> {
  const producer = await connect().createProducer({ topic, batchingEnabled: false });
  await sendNumbers(producer, from, to);
  await producer.close();
}

async function backlogs(admin: PulsarAdmin, topic: string): Promise<Record<string, number>> {
  const { subscriptions } = await admin.scalableTopics.getStats(topic);
  return Object.fromEntries(Object.entries(subscriptions).map(([name, { msgBacklog }]) => [name, msgBacklog]));
}

/** Returns a topic with five messages in a sealed segment and five in active ones, all in the backlog of `keep`. */
async function splitTopic(context: CliContext): Promise<string> {
  const topic = await createScalable(context.admin, context.topic);
  await context.admin.scalableTopics.createSubscription(topic, "keep", "STREAM");
  await send(context, topic, 0, 5);
  await context.admin.scalableTopics.splitSegment(topic, 0);
  await send(context, topic, 5, 10);
  return topic;
}

onEachBroker(
  "migrating a topic with its subscriptions",
  (behaviour) => {
    behaviour("loses nothing when the guide's steps are followed", async (context) => {
      const { admin, connect, topic: classic } = context;
      const topic = scalable(classic);
      await admin.topics.createPartitionedTopic(classic, 2);
      for (const name of ["running", "stopped"]) await admin.topics.createSubscription(classic, name, "earliest");
      await send(context, classic, 0, 20);

      await admin.declareTopics([{ topic, subscriptions: ["running"] }]);
      const producer = await connect().createProducer({ topic });
      const running = await connect().subscribe({ topic, subscription: "running", subscriptionType: "Shared" });
      await sendNumbers(producer, 20, 40);
      const count = (await sendDuring(producer, 40, cliJson(context, "topics", "migrate", classic, "--yes"))) + 20;
      await sendNumbers(producer, count - 20, count);
      const listed = await cliJson(context, "subscriptions", "list", topic);
      expect(listed.map(({ subscription }) => String(subscription)).sort()).toEqual(["running", "stopped"]);

      // The broker deletes drained partitions after a minute, and with them the only trace of a forgotten subscription.
      const { subscriptions } = await admin.scalableTopics.getStats(topic);
      expect(subscriptions["stopped"]).toMatchObject({ type: "STREAM", uncoveredSegmentIds: [] });
      const stopped = await connect().subscribe({ topic, subscription: "stopped", subscriptionType: "Shared" });
      for (const consumer of [running, stopped]) {
        const missing = new Set(range(0, count));
        while (missing.size > 0) missing.delete(Number((await consumer.receive({ timeoutMs: 20_000 })).data));
      }
    });

    behaviour("keeps each backlog, and adds a subscription to a partition that lacks it", async (context) => {
      const { admin, connect, topic } = context;
      await admin.topics.createPartitionedTopic(topic, 2);
      await admin.topics.createSubscription(topic, "all", "earliest");
      await admin.topics.createSubscription(`${topic}-partition-0`, "on one", "earliest");
      await send(context, topic, 0, 10);
      await admin.topics.createSubscription(topic, "late", "latest");
      await admin.topics.createSubscription(topic, "__compaction", "earliest");
      const reader = await connect().createReader({ topic: scalable(topic), startMessageId: "earliest" });
      await admin.scalableTopics.migrateToScalable(topic);
      await reader.close();
      await admin.scalableTopics.splitSegment(topic, 2);
      await send(context, scalable(topic), 10, 20);
      await eventually(async () => {
        expect(await backlogs(admin, topic)).toEqual({ all: 20, "on one": 20, late: 10, __compaction: 0 });
      });
    });

    behaviour("completes a migration that left the subscriptions behind", async (context) => {
      const { admin, topic: classic } = context;
      const topic = scalable(classic);
      for (const name of ["created", "declared", "migrated"]) {
        await admin.topics.createSubscription(classic, name, "earliest");
      }
      await send(context, classic, 0, 5);
      await admin.request("POST", `${restPath(topic)}/migrate`);
      await send(context, topic, 5, 10);
      await cliJson(context, "subscriptions", "create", topic, "created");
      expect(await admin.declareTopics([{ topic, subscriptions: ["declared"] }])).toHaveLength(1);
      expect(await backlogs(admin, topic)).toEqual({ created: 10, declared: 10, migrated: 5 });
      await admin.scalableTopics.splitSegment(topic, 1);
      await admin.scalableTopics.migrateToScalable(topic);
      expect(await backlogs(admin, topic)).toEqual({ created: 10, declared: 10, migrated: 10 });
    });

    behaviour("terminates the partitions when the broker fails to", async (context) => {
      const { admin, connect, topic } = context;
      await admin.topics.createPartitionedTopic(topic, 2);
      await admin.topics.createSubscription(topic, "s", "earliest");
      await admin.topics.delete(`${topic}-partition-0`);
      await admin.scalableTopics.migrateToScalable(topic);
      await expect(connect().createProducer({ topic: `${topic}-partition-1` })).rejects.toMatchObject({
        code: "TOPIC_TERMINATED",
      });
      expect((await admin.scalableTopics.getStats(topic)).subscriptions["s"]?.uncoveredSegmentIds).toEqual([]);
    });

    behaviour("refuses a subscription name that a scalable topic cannot have", async ({ admin, topic }) => {
      await admin.topics.createSubscription(topic, "shop/billing", "earliest");
      await expect(admin.scalableTopics.migrateToScalable(topic)).rejects.toMatchObject(
        refusal("PRECONDITION_FAILED", "shop/billing"),
      );
      await expect(admin.scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    });

    behaviour("seeks, clears and deletes in the former partitions too", async (context) => {
      const { admin, topic } = context;
      const { scalableTopics } = admin;
      await admin.topics.createPartitionedTopic(topic, 2);
      await admin.topics.createSubscription(topic, "keep", "earliest");
      await send(context, `${topic}-partition-0`, 0, 5);
      await scalableTopics.migrateToScalable(topic);
      await send(context, scalable(topic), 5, 10);
      await scalableTopics.createSubscription(topic, "s", "STREAM");
      expect(await backlogs(admin, topic)).toEqual({ keep: 10, s: 10 });
      await scalableTopics.clearBacklog(topic, "s");
      expect(await backlogs(admin, topic)).toEqual({ keep: 10, s: 0 });
      await scalableTopics.seekSubscription(topic, "s", 0);
      expect(await backlogs(admin, topic)).toEqual({ keep: 10, s: 10 });
      await scalableTopics.deleteSubscription(topic, "s");
      expect(await backlogs(admin, topic)).toEqual({ keep: 10 });
      await scalableTopics.deleteScalableTopic(topic);
      await expect(admin.topics.getPartitionedTopicMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    });
  },
  { minVersion: "5.0" },
);

onEachBroker(
  "checks on scalable topics",
  (behaviour) => {
    behaviour("deletes a topic that is in use only with force", async ({ admin, connect, topic: classic }) => {
      const { scalableTopics } = admin;
      const topic = await createScalable(admin, classic);
      const client = connect();
      const producer = await client.createProducer({ topic });
      await sendNumbers(producer, 0, 1);
      const inUse = refusal("PRECONDITION_FAILED", "has producers or consumers");
      await expect(scalableTopics.deleteScalableTopic(topic)).rejects.toMatchObject(inUse);
      await producer.close();
      await client.subscribe({ topic, subscription: "s" });
      await expect(scalableTopics.deleteScalableTopic(topic)).rejects.toMatchObject(inUse);
      expect(await backlogs(admin, topic)).toHaveProperty("s");
      await scalableTopics.deleteScalableTopic(topic, { force: true });
    });

    behaviour("deletes a subscription once its consumers have closed", async (context) => {
      const { admin, connect } = context;
      const topic = await splitTopic(context);
      for (const subscriptionType of ["Exclusive", "Shared"] as const) {
        const consumer = await connect().subscribe({ topic, subscription: subscriptionType, subscriptionType });
        await expect(admin.scalableTopics.deleteSubscription(topic, subscriptionType)).rejects.toMatchObject(
          refusal("PRECONDITION_FAILED", "has consumers"),
        );
        const forced = await runCli(context, ["subscriptions", "delete", topic, subscriptionType, "--force", "--yes"]);
        expect(forced).toMatchObject({ code: 1, stderr: expect.stringContaining("stop them first") });
        await consumer.close();
        await admin.scalableTopics.deleteSubscription(topic, subscriptionType);
      }
      expect(await backlogs(admin, topic)).toEqual({ keep: 10 });
    });

    behaviour("does not create a scalable topic over a classic one", async ({ admin, topic: classic }) => {
      const topic = scalable(classic);
      await admin.topics.createPartitionedTopic(classic, 2);
      await expect(admin.scalableTopics.createScalableTopic(topic, 1)).rejects.toMatchObject(
        refusal("CONFLICT", "migrate it instead"),
      );
      await admin.declareTopics([{ topic, segments: 4, subscriptions: ["s"] }]);
      expect(await admin.topics.getSubscriptions(classic)).toEqual(["s"]);
      await expect(admin.scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    });

    behaviour("does not create a classic topic or partition under a scalable one", async (context) => {
      const { admin, newTopic, topic } = context;
      const migrated = newTopic();
      await createScalable(admin, topic);
      await admin.topics.createPartitionedTopic(migrated, 1);
      await admin.scalableTopics.migrateToScalable(migrated);
      await admin.topics.delete(`${migrated}-partition-0`);
      const calls = [
        admin.topics.createNonPartitionedTopic(topic),
        admin.topics.createPartitionedTopic(topic, 2),
        admin.topics.updatePartitionedTopic(migrated, 2),
        admin.declareTopics([{ topic }]),
        admin.declareTopics([{ topic: migrated }]),
      ];
      await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject(refusal("CONFLICT", "use that name"))));
    });

    behaviour("keeps a classic topic that a deleted scalable one was hiding", async ({ admin, topic }) => {
      await createScalable(admin, topic);
      await admin.request("PUT", `${topicPath(topic)}/partitions`, { body: 2 });
      await expect(admin.scalableTopics.migrateToScalable(topic)).rejects.toMatchObject({ code: "CONFLICT" });
      await admin.scalableTopics.deleteScalableTopic(topic);
      expect(await admin.topics.getPartitionedTopicMetadata(topic)).toMatchObject({ partitions: 2 });
    });

    behaviour("includes sealed segments in a new subscription and in a seek", async (context) => {
      const { admin } = context;
      const topic = await splitTopic(context);
      await cliJson(context, "subscriptions", "create", topic, "earliest", "--from", "earliest");
      await cliJson(context, "subscriptions", "create", topic, "latest");
      await admin.request("PUT", `${restPath(topic)}/subscriptions/older`);
      await admin.scalableTopics.createSubscription(topic, "older", "STREAM");
      expect(await backlogs(admin, topic)).toEqual({ keep: 10, earliest: 10, latest: 0, older: 5 });
      expect(await cliJson(context, "subscriptions", "seek", topic, "older", "earliest")).toMatchObject([
        { backlog: 10 },
      ]);
    });

    behaviour("seeks into a sealed segment only without consumers", async (context) => {
      const { admin, connect } = context;
      const topic = await splitTopic(context);
      const options = { topic, subscription: "s", ackReceiptEnabled: true };
      await admin.scalableTopics.createSubscription(topic, "s", "STREAM");
      await admin.scalableTopics.clearBacklog(topic, "s");
      const first = await connect().subscribe(options);
      await send(context, topic, 10, 11);
      const [last] = await receive(first, 1);
      await expect(admin.scalableTopics.seekSubscription(topic, "s", 0)).rejects.toMatchObject(
        refusal("PRECONDITION_FAILED", "close them all first"),
      );
      await admin.scalableTopics.seekSubscription(topic, "s", Number(last?.publishTime));
      expect(numbersOf(await receive(first, 1))).toEqual([10]);
      await first.close();

      await admin.scalableTopics.seekSubscription(topic, "s", 0);
      const second = await connect().subscribe(options);
      const sealed = await receive(second, 5);
      await second.acknowledge(sealed);
      expect(byKey(numbersOf([...sealed, ...(await receive(second, 6))]))).toEqual(byKey(range(0, 11)));
    });

    behaviour("seeks into a sealed segment that a Shared consumer is attached to", async (context) => {
      const { scalableTopics } = context.admin;
      const topic = await splitTopic(context);
      const options = { topic, subscription: "s", subscriptionType: "Shared" } as const;
      const consumer = await context.connect().subscribe({ ...options, subscriptionInitialPosition: "Latest" });
      await eventually(async () => {
        const { subscriptions } = await scalableTopics.getStats(topic);
        expect(subscriptions["s"]?.consumers.map(({ consumerName }) => consumerName)).toContain("shared-subscription");
      });
      await scalableTopics.seekSubscription(topic, "s", 0);
      const missing = new Set(range(0, 10));
      while (missing.size > 0) missing.delete(Number((await consumer.receive({ timeoutMs: 20_000 })).data));
    });

    behaviour("keeps a declared subscription that a consumer created through a split", async (context) => {
      const topic = await createScalable(context.admin, context.topic);
      await (await context.connect().subscribe({ topic, subscription: "s", subscriptionType: "Shared" })).close();
      await context.admin.declareTopics([{ topic, subscriptions: [{ name: "s", type: "QUEUE" }] }]);
      await context.admin.scalableTopics.splitSegment(topic, 0);
      await send(context, topic, 0, 5);
      expect(await backlogs(context.admin, topic)).toEqual({ s: 5 });
    });

    behaviour("rejects calls about a missing namespace, topic or subscription", async ({ admin, newTopic, topic }) => {
      const { scalableTopics } = admin;
      const existing = await createScalable(admin, newTopic());
      const calls = [
        scalableTopics.createScalableTopic(`public/missing-${randomUUID()}/t`, 1),
        scalableTopics.migrateToScalable(newTopic()),
        scalableTopics.deleteScalableTopic(topic),
        scalableTopics.splitSegment(topic, 0),
        scalableTopics.mergeSegments(topic, 0, 1),
        scalableTopics.getAutoScalePolicy(topic),
        scalableTopics.setAutoScalePolicy(topic, { enabled: false }),
        scalableTopics.removeAutoScalePolicy(topic),
        scalableTopics.createSubscription(topic, "s", "STREAM"),
        scalableTopics.deleteSubscription(topic, "s"),
        scalableTopics.seekSubscription(topic, "s", 0),
        scalableTopics.clearBacklog(topic, "s"),
        admin.topics.grantPermission(scalable(topic), "app", ["consume"]),
        scalableTopics.seekSubscription(existing, "s", 0),
        scalableTopics.clearBacklog(existing, "s"),
      ];
      const codes = await Promise.all(calls.map((call) => call.catch(({ code }) => code)));
      expect(codes).toEqual(calls.map(() => "NOT_FOUND"));
    });

    behaviour("rejects a scaling policy with a field that the broker drops", async ({ admin, topic }) => {
      await createScalable(admin, topic);
      await admin.scalableTopics.setAutoScalePolicy(topic, { maxSegments: 9 });
      await expect(admin.scalableTopics.setAutoScalePolicy(topic, { maxSegment: 4 })).rejects.toMatchObject(
        refusal("BAD_REQUEST", "maxSegment"),
      );
      expect(await admin.scalableTopics.getAutoScalePolicy(topic)).toEqual({ maxSegments: 9 });
    });

    behaviour("manages subscriptions whose names need escaping", async (context) => {
      const { scalableTopics } = context.admin;
      const topic = await splitTopic(context);
      for (const name of ["a b+ü?#\\", "100%", "constructor"]) {
        await scalableTopics.createSubscription(topic, name, "QUEUE");
        await scalableTopics.clearBacklog(topic, name);
        expect(await backlogs(context.admin, topic)).toEqual({ keep: 10, [name]: 0 });
        await scalableTopics.seekSubscription(topic, name, 0);
        expect(await backlogs(context.admin, topic)).toEqual({ keep: 10, [name]: 10 });
        await scalableTopics.deleteSubscription(topic, name);
      }
      // The broker would delete the cursors of "keep".
      await expect(scalableTopics.deleteSubscription(topic, "keep;x")).rejects.toMatchObject({
        code: "INVALID_CONFIGURATION",
      });
    });

    behaviour("manages a topic whose name has an escape", async (context) => {
      const { admin } = context;
      const classic = `${context.topic}@(a+b)%41`;
      await admin.topics.createSubscription(classic, "s", "earliest");
      await admin.scalableTopics.migrateToScalable(classic);
      for (const topic of [scalable(classic), await createScalable(admin, `${classic}2`)]) {
        await admin.topics.grantPermission(topic, "app", ["consume"]);
        expect(await admin.topics.getPermissions(topic)).toEqual({ app: ["consume"] });
        await admin.scalableTopics.createSubscription(topic, "s", "QUEUE");
        await send(context, topic, 0, 5);
        expect(await backlogs(admin, topic)).toEqual({ s: 5 });
        await admin.scalableTopics.deleteScalableTopic(topic);
        await expect(admin.scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
      }
    });

    behaviour("explains that 5.0.1 cannot delete a topic with a space in its name", async ({ admin, since }) => {
      const namespace = `public/spaces-${randomUUID()}`;
      const path = `/admin/v2/scalable/${namespace}/new%20orders`;
      await admin.namespaces.createNamespace(namespace);
      await admin.request("PUT", path);
      if (!since("5.0.2")) await expect(admin.request("DELETE", path)).rejects.toMatchObject({ code: "NOT_FOUND" });
      await expect(admin.scalableTopics.deleteScalableTopic(`${namespace}/new orders`)).rejects.toMatchObject(
        refusal("INVALID_TOPIC_NAME", "cannot manage or delete"),
      );
    });
  },
  { minVersion: "5.0" },
);
