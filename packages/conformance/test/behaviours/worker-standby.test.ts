// @module-tag long
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { SOON } from "./worker-instances.ts";

onProfile("a Failover standby with a circuit breaker", "defaults", (behaviour) => {
  behaviour("keeps a failing retry while the subscription stalls, and dead-letters it after", async (context) => {
    const { topic } = context;
    const warnings: string[] = [];
    const logger = { debug() {}, info() {}, warn: (text: string) => void warnings.push(text), error() {} };
    const client = context.connect({ logger });
    const common = { topic, subscription: "s", subscriptionType: "Failover", schema: Schema.string } as const;
    await context.admin.topics.createPartitionedTopic(topic, 1);
    // The first name gets the partition, and this consumer leaves the retry topic to the worker.
    const active = await client.subscribe({ ...common, consumerName: "a", acknowledgmentGroupTimeMs: 0 });
    const standby = await client.createWorker({
      ...common,
      consumer: { consumerName: "z" },
      circuitBreaker: { minDelayMs: 20, maxDelayMs: 50 },
      retry: { mode: "retryTopic", maxAttempts: 2, minDelayMs: 10 },
      handler: () => Promise.reject(new Error("the order is invalid")),
    });
    let deadLetters = 0;
    standby.on("deadLetter", () => void deadLetters++);
    const producer = await client.createProducer({ topic, schema: Schema.string });
    const retries = await client.createProducer({ topic: `${topic}-s-RETRY`, schema: Schema.string });
    await producer.send({ value: "good" });
    await retries.send({ value: "bad" });
    await expect.poll(() => warnings.join(), SOON).toContain("its subscription stalled");
    expect(deadLetters).toBe(0);
    await eventually(async () => {
      await producer.send({ value: "good" });
      await active.acknowledge(await active.receive());
      expect(deadLetters).toBe(1);
    });
  });
});
