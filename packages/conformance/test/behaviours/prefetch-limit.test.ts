// @module-tag long-on-pulsar
import { expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

onEachBroker("auto-scaled receiver queues", (behaviour) => {
  behaviour("share the byte limit among topics", async (context) => {
    const topics = Array.from({ length: 4 }, () => context.newTopic());
    const proxy = await context.startProxy();
    let permits = 0;
    proxy.onFrame(({ command }) => {
      if (command.type === "FLOW") permits += command.body.messagePermits;
      if (command.type === "MESSAGE") permits -= 1;
      return pass;
    });
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const limits = { autoScaledReceiverQueueSizeEnabled: true, receiverQueueSizeBytes: 16_000 };
    const consumer = await client.subscribe({ topics, subscription: "s", ...limits });
    for (const topic of topics) {
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      await producer.sendMany(Array.from({ length: 100 }, () => ({ value: Buffer.alloc(1000) })));
    }
    await receive(consumer, 400);
    await consumer.close();
    // The limit, plus the share that each topic always gets.
    expect(permits).toBeLessThanOrEqual(16 + 4);
  });
});
