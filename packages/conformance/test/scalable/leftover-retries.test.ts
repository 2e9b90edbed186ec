// @module-tag long
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker(
  "the leftover retry topic of a scalable topic",
  (behaviour) => {
    behaviour("is consumed, and never created", async (context) => {
      const topic = context.newTopic().replace("persistent:", "topic:");
      const other = `${topic}-b`;
      const client = context.connect({ logger: { ...silentLogger } });
      const seen: string[] = [];
      const old = await client.createWorker({
        topic,
        subscription: "s",
        retry: { minDelayMs: 3000 },
        handler: (_, { message }) => Promise.reject(new Error(`attempt ${seen.push(message.topic)}`)),
      });
      await (await client.createProducer({ topic })).send({ value: Buffer.from("a") });
      await eventually(async () => expect(seen).toHaveLength(1));
      await old.close();
      await client.createWorker({
        topics: [other, topic],
        subscription: "s",
        handler: (_, { message }) => seen.push(message.topic),
      });
      await eventually(async () => expect(seen).toEqual([seen[0], seen[0]]));
      expect(await context.admin.scalableTopics.listScalableTopics(context.namespace)).not.toContain(
        `${other}-s-RETRY`,
      );
    });
  },
  { minVersion: "5.0" },
);
