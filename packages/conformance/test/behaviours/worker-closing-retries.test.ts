// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const common = { subscription: "s", schema: Schema.string } as const;

onEachBroker("a closing worker", (behaviour) => {
  behaviour("passes a waiting retry to the broker with the rest of its delay", async ({ connect, topic }) => {
    const client = connect();
    const copies = await client.subscribe({ ...common, topic: `${topic}-s-RETRY`, subscription: "witness" });
    // With a breaker, a retry waits in process until a success shows that there is no outage.
    const worker = await client.createWorker({
      ...common,
      topic,
      circuitBreaker: true,
      retry: { mode: "retryTopic", minDelayMs: 600_000, maxDelayMs: 600_000 },
      handler: () => Promise.reject(new Error("not now")),
    });
    const failed = new Promise((resolve) => worker.on("failed", resolve));
    await (await client.createProducer({ topic, schema: Schema.string })).send({ value: "a" });
    await failed;
    await worker.close();
    const [copy] = await receive(copies, 1);
    expect(Number(copy?.properties["DELAY_TIME"])).toBeGreaterThan(500_000);
  });
});
