import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { cliJson } from "../../src/cli/run-cli.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker(
  "pulsewire status of scalable topics",
  (behaviour) => {
    behaviour("shows a migrated topic once, with its consumers and dead letters", async (context) => {
      const { admin, namespace } = context;
      const topic = `topic://${namespace}/orders`;
      await admin.topics.createNonPartitionedTopic(`${namespace}/orders`);
      await admin.scalableTopics.migrateToScalable(topic);
      const client = context.connect();
      const consumer = await client.subscribe({
        topic,
        subscription: "billing",
        subscriptionType: "Shared",
        consumerName: "billing-1",
        deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "audit" },
      });
      const producer = await client.createProducer({ topic, schema: Schema.string, batchingEnabled: false });
      for (const value of ["a", "b"]) await producer.send({ value });
      await consumer.deadLetter(await consumer.receive());
      const consumers = [{ name: "billing-1", host: "127.0.0.1", lastAckAgeMs: expect.any(Number) }];
      await eventually(async () =>
        expect(await cliJson(context, "status", namespace)).toMatchObject([
          { topic, subscription: "billing", state: "consuming", backlog: 1, deadLetters: 1, consumers },
        ]),
      );
    });
  },
  { minVersion: "5.0" },
);
