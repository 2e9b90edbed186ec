import type { Checkpoint } from "@pulsewire/client";
import { describe, expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { read, readAvailable } from "../../src/suite/receiving.ts";
import { byKey, createScalable, numbersOf, range, sendNumbers } from "../../src/suite/scalable-traffic.ts";

onEachBroker(
  "producers and readers of scalable topics",
  (behaviour) =>
    describe.concurrent("with splits and merges", () => {
      behaviour("resumes from a checkpoint at any message, parents before children", async (test) => {
        const { scalableTopics } = test.admin;
        const topic = await createScalable(test.admin, test.topic);
        // Readers do not keep sealed segments from being deleted.
        await scalableTopics.createSubscription(topic, "keep", "QUEUE");
        const client = test.connect();
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 40);
        await scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 40, 80);
        await scalableTopics.mergeSegments(topic, 1, 2);
        await sendNumbers(producer, 80, 120);
        const seen: number[] = [];
        let reader = await client.createReader({ topic, startMessageId: "earliest" });
        for (const count of [0, 7, 33, 15, 45, 20]) {
          seen.push(...numbersOf(await read(reader, count)));
          await reader.close();
          const startCheckpoint = JSON.parse(JSON.stringify(reader.checkpoint())) as Checkpoint;
          reader = await client.createReader({ topic, startCheckpoint });
        }
        expect(byKey(seen)).toEqual(byKey(range(0, 120)));
        expect(await reader.hasMessageAvailable()).toBe(false);
      });

      behaviour("points a connected classic producer to the new name after a forced migration", async (test) => {
        const producer = await test.connect().createProducer({ topic: test.topic });
        const failed = new Promise((resolve) =>
          producer.on("stateChange", (change) => change.state === "failed" && resolve(change.error)),
        );
        await test.admin.scalableTopics.migrateToScalable(test.topic, { force: true });
        const message = expect.stringContaining(`use the name ${test.topic.replace("persistent:", "topic:")}`);
        expect(await failed).toMatchObject({ code: "TOPIC_TERMINATED", message });
      });

      behaviour("pins latest and a start time in a checkpoint", async ({ admin, connect, topic: name }) => {
        const topic = await createScalable(admin, name, 2);
        await admin.scalableTopics.createSubscription(topic, "keep", "QUEUE");
        const client = connect();
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 20);
        await admin.scalableTopics.splitSegment(topic, 0);
        const startTimestamp = Date.now();
        const latest = await client.createReader({ topic, startMessageId: "latest" });
        const starts = [latest.checkpoint(), (await client.createReader({ topic, startTimestamp })).checkpoint()];
        await sendNumbers(producer, 20, 40);
        await admin.scalableTopics.splitSegment(topic, 1);
        await sendNumbers(producer, 40, 60);
        const resumed = await Promise.all(
          starts.map((startCheckpoint) => client.createReader({ topic, startCheckpoint })),
        );
        for (const reader of [latest, ...resumed]) {
          expect(byKey(numbersOf(await readAvailable(reader)))).toEqual(byKey(range(20, 60)));
        }
      });

      behaviour("drains blocked sends on close, and copies their buffers", async ({ admin, connect, topic: name }) => {
        const topic = await createScalable(admin, name);
        const client = connect();
        await admin.scalableTopics.createSubscription(topic, "keep", "QUEUE");
        const producer = await client.createProducer({ topic, maxPendingMessages: 10, blockIfQueueFull: true });
        const split = admin.scalableTopics.splitSegment(topic, 0);
        const value = Buffer.alloc(3);
        const sent = range(100, 1000).map((n) => producer.send({ key: `key-${n % 16}`, value: value.fill(`${n}`) }));
        await Promise.all([producer.close(), split, ...sent]);
        const reader = await client.createReader({ topic, startMessageId: "earliest" });
        expect(byKey(numbersOf(await readAvailable(reader)))).toEqual(byKey(range(100, 1000)));
      });

      behaviour(
        "works with an HTTP service URL and reports health",
        async ({ admin, broker, connect, topic: name }) => {
          const topic = await createScalable(admin, name, 2);
          const client = connect({ serviceUrl: broker.adminUrl });
          const reader = await client.createReader({ topic, startMessageId: "latest" });
          await sendNumbers(await client.createProducer({ topic }), 0, 20);
          expect(byKey(numbersOf(await read(reader, 20)))).toEqual(byKey(range(0, 20)));
          const { isHealthy, topics } = await client.checkHealth({ topics: [topic], timeoutMs: 30_000 });
          expect([isHealthy, topics.map((each) => each.topic)]).toEqual([
            true,
            await client.getPartitionsForTopic(topic),
          ]);
        },
      );

      behaviour(
        "rejects a second exclusive producer and per-message replication",
        async ({ admin, connect, topic: name }) => {
          const topic = await createScalable(admin, name);
          const producer = await connect().createProducer({ topic, accessMode: "Exclusive" });
          await admin.scalableTopics.splitSegment(topic, 0);
          await sendNumbers(producer, 0, 16);
          await expect(connect().createProducer({ topic, accessMode: "Exclusive" })).rejects.toMatchObject({
            code: "PRODUCER_FENCED",
          });
          await expect(producer.send({ value: null, replicationClusters: ["a"] })).rejects.toThrow(
            /replicationClusters/,
          );
        },
      );
    }),
  { minVersion: "5.0" },
);
