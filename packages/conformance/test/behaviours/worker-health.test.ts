// @module-tag long-on-pulsar
import { expect, vi } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const WAIT = { timeout: 20_000 };

onEachBroker("a worker on a terminated topic", (behaviour) => {
  behaviour("fails, finishes its retries, and recovers if the topic is recreated", async (context) => {
    const { topic, admin } = context;
    const client = context.connect();
    const producer = await client.createProducer({ topic });
    await admin.topics.createSubscription(topic, "s", "earliest");
    await producer.send({ value: Buffer.from("1") });
    await producer.close();
    await admin.topics.terminateTopic(topic);
    const handler = vi.fn().mockRejectedValueOnce(new Error("busy"));
    const worker = await client.createWorker({ topic, subscription: "s", retry: { minDelayMs: 100 }, handler });
    await expect.poll(() => [worker.state, handler.mock.calls.length], WAIT).toEqual(["failed", 2]);
    expect((await client.checkHealth()).isHealthy).toBe(false);

    await admin.topics.delete(topic, { force: true });
    await expect.poll(() => worker.state, WAIT).toBe("ready");
  });
});
