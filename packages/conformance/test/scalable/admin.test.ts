// @module-tag long-on-pulsar
import { topicCommands, workerTopics } from "@pulsewire/admin";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { cliJson, runCli } from "../../src/cli/run-cli.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const scalable = (topic: string): string => topic.replace("persistent:", "topic:");

onEachBroker(
  "managing scalable topics",
  (behaviour) => {
    behaviour("replays dead letters into a topic once it has a subscription", async (context) => {
      const { admin, connect, newTopic, topic: deadLetters } = context;
      const topic = scalable(newTopic());
      await admin.scalableTopics.createScalableTopic(topic, 2);
      await admin.topics.createSubscription(deadLetters, "hold", "earliest");
      await (await connect().createProducer({ topic: deadLetters })).send({ value: Buffer.from("a") });
      const replay = ["dead-letters", "replay", deadLetters, "--to", topic];
      expect(await runCli(context, replay)).toMatchObject({ code: 1, stderr: expect.stringContaining("no durable") });
      await (await connect().subscribe({ topic, subscription: "s" })).close();
      expect(await cliJson(context, ...replay)).toMatchObject([{ replayed: 1 }]);
      const consumer = await connect().subscribe({ topic, subscription: "s" });
      expect(Buffer.from((await consumer.receive()).data).toString()).toBe("a");
    });

    behaviour("creates, splits, merges and deletes a topic", async ({ admin, newTopic, namespace }) => {
      const { scalableTopics } = admin;
      const topic = `${scalable(newTopic())}:a=b`;
      await scalableTopics.createScalableTopic(topic, 2, { properties: { team: "shop" } });
      await expect(scalableTopics.createScalableTopic(topic, 1)).rejects.toMatchObject({ code: "CONFLICT" });
      expect(await scalableTopics.listScalableTopics(namespace)).toContain(topic);
      await scalableTopics.splitSegment(topic, 0);
      await scalableTopics.mergeSegments(topic, 3, 1);
      expect(await scalableTopics.getMetadata(topic)).toMatchObject({
        epoch: 2,
        properties: { team: "shop" },
        segments: {
          0: { state: "SEALED", childIds: [2, 3] },
          2: { state: "ACTIVE", hashRange: { start: 0, end: 0x3fff } },
          4: { state: "ACTIVE", hashRange: { start: 0x4000, end: 0xffff }, parentIds: [3, 1] },
        },
      });
      await admin.schemas.createSchema(topic, Schema.string);
      expect(await admin.schemas.getSchemaInfo(topic)).toMatchObject({ type: "STRING" });
      await scalableTopics.deleteScalableTopic(topic);
      await expect(scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
      await expect(scalableTopics.getStats(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    });

    behaviour("declares a worker's topics from several instances, and moves no subscription", async (context) => {
      const { admin, connect } = context;
      const topic = scalable(context.newTopic());
      const topics = [{ topic, segments: 2 }, ...workerTopics({ topic, subscription: "s" })];
      await Promise.all([admin.declareTopics(topics), admin.declareTopics(topics), admin.declareTopics(topics)]);
      await (await connect().createProducer({ topic })).send({ value: Buffer.from("a") });
      expect(await admin.declareTopics(topics)).toEqual([]);
      expect(Object.keys((await admin.scalableTopics.getMetadata(topic)).segments)).toHaveLength(2);
      for (const [name, msgBacklog] of Object.entries({ [topic]: 1, [`${topic}-s-RETRY`]: 0, [`${topic}-s-DLQ`]: 0 })) {
        const { subscriptions } = await admin.scalableTopics.getStats(name);
        expect(subscriptions).toMatchObject({ s: { type: "QUEUE", msgBacklog } });
      }
    });

    behaviour("creates a declared subscription with the printed command", async (context) => {
      const topic = scalable(context.newTopic());
      const topics = [{ topic, subscriptions: [{ name: "s", type: "QUEUE" }] }] as const;
      await context.admin.scalableTopics.createScalableTopic(topic, 1);
      const [, command = ""] = topicCommands(topics).split("\n");
      expect(await runCli(context, command.split(" ").slice(1))).toMatchObject({ code: 0 });
      expect(await context.admin.declareTopics(topics)).toEqual([]);
    });

    behaviour("sets and removes a scaling policy", async ({ admin: { scalableTopics }, topic }) => {
      await scalableTopics.createScalableTopic(topic, 1);
      await scalableTopics.setAutoScalePolicy(topic, { enabled: false, maxSegments: 4 });
      expect(await scalableTopics.getAutoScalePolicy(topic)).toEqual({ enabled: false, maxSegments: 4 });
      await scalableTopics.removeAutoScalePolicy(topic);
      expect(await scalableTopics.getAutoScalePolicy(topic)).toBeUndefined();
    });

    behaviour("migrates a topic that has classic clients only with force", async ({ admin, connect, topic }) => {
      await admin.topics.createPartitionedTopic(topic, 2);
      await connect().subscribe({ topic, subscription: "s" });
      await expect(admin.scalableTopics.migrateToScalable(topic)).rejects.toMatchObject({ code: "CONFLICT" });
      await admin.scalableTopics.migrateToScalable(topic, { force: true });
      expect((await admin.scalableTopics.getMetadata(topic)).segments).toMatchObject({
        1: { state: "SEALED", legacyTopicName: `${topic}-partition-1` },
        3: { state: "ACTIVE" },
      });
    });

    behaviour("counts on the command line what a migration, a seek and a deletion discard", async (context) => {
      const { admin, connect, topic: classic } = context;
      const topic = scalable(classic);
      await admin.topics.createNonPartitionedTopic(classic);
      for (const name of ["kept", "left/behind"]) await admin.topics.createSubscription(classic, name, "earliest");
      const producer = await connect().createProducer({ topic: classic, batchingEnabled: false });
      for (const value of [1, 2]) await producer.send({ value: Buffer.of(value) });
      await producer.close();
      const loss = async (...args: string[]) => (await cliJson(context, ...args))[0]?.["discarded"];
      const exact = { count: 2, unit: "entries" };
      const upTo = { ...exact, bound: "up to" };

      expect(await loss("topics", "migrate", classic, "--force", "--dry-run")).toEqual(upTo);
      await expect(admin.scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
      expect(await loss("topics", "migrate", classic, "--force", "--yes")).toEqual(upTo);
      expect(await loss("subscriptions", "seek", topic, "kept", "1h", "--dry-run")).toEqual(upTo);
      expect(await loss("topics", "delete", topic, "--dry-run")).toEqual({ ...exact, bound: "at least" });
      expect(await runCli(context, ["subscriptions", "skip", topic, "kept", "1", "--yes"])).toMatchObject({ code: 2 });
      expect(await loss("subscriptions", "seek", topic, "kept", "latest", "--yes")).toEqual(exact);
    });

    behaviour("creates, splits, merges, migrates and deletes topics on the command line", async (context) => {
      const { namespace } = context;
      const classic = context.newTopic(namespace);
      const topic = `topic://${namespace}/events`;
      const topics = (...args: string[]) => cliJson(context, "topics", ...args);
      await topics("create", topic, "--segments", "2");
      expect(await topics("split", topic, "0")).toMatchObject([{ topic, epoch: 1 }]);
      expect(await runCli(context, ["topics", "merge", topic, "2", "1"])).toMatchObject({
        code: 1,
        stderr: "pulsewire: Segments are not adjacent: [0000, 3fff] and [8000, ffff] (HTTP 500)\n",
      });
      await topics("merge", topic, "2", "3");
      const { stdout } = await runCli(context, ["topics", "show", topic], { isTerminal: true });
      expect(stdout).toMatch(/^4 +ACTIVE +0000-7fff +2,3$/m);

      await context.admin.topics.createNonPartitionedTopic(classic);
      expect((await runCli(context, ["topics", "migrate", classic])).code).toBe(2);
      expect(await topics("migrate", classic, "--yes")).toMatchObject([{ topic: scalable(classic) }]);
      const listed = [classic, topic, scalable(classic)].map((name) => ({ topic: name }));
      expect(await topics("list", namespace)).toMatchObject(listed);

      await topics("delete", topic, "--yes");
      // Pulsar 5.0.1 sometimes keeps a deleted topic in the list.
      await expect(context.admin.scalableTopics.getMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    });
  },
  { minVersion: "5.0" },
);
