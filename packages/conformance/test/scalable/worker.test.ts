import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

onEachBroker(
  "a worker on a scalable topic",
  (behaviour) => {
    for (const ordering of ["none", "key"] as const) {
      behaviour(`retries and keeps the dead letter with ordering ${ordering}`, async (context) => {
        const client = context.connect();
        const topic = context.topic.replace("persistent:", "topic:");
        await context.admin.scalableTopics.createScalableTopic(topic, 2);
        const common = { subscription: "s", schema: Schema.string };
        const worker = await client.createWorker({
          ...common,
          topic,
          ordering,
          retry: { maxAttempts: 3, minDelayMs: 20 },
          handler: () => Promise.reject(new Error("card declined")),
        });
        const attempts: number[] = [];
        worker.on("failed", ({ attempt }) => attempts.push(attempt));
        const stored = new Promise((resolve) => worker.on("deadLetter", resolve));
        await (await client.createProducer({ topic, schema: Schema.string })).send({ key: "k", value: "bad" });
        await stored;
        expect(attempts).toEqual([1, 2, 3]);
        const dead = await client.subscribe({ ...common, topic: `${topic}-s-DLQ`, subscriptionType: "Shared" });
        expect(await receive(dead, 1)).toMatchObject([{ value: "bad", properties: { "pw-reason": "card declined" } }]);
      });
    }
  },
  { minVersion: "5.0" },
);
