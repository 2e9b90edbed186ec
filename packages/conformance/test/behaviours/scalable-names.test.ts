// @module-tag proxy
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker("topic:// names", (behaviour) => {
  behaviour("need Pulsar 5", async ({ broker, connect, since, topic: name }) => {
    const topic = name.replace("persistent:", "topic:");
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      // A retried error would outlast the test.
      const client = connect({ serviceUrl, operationTimeoutMs: 600_000 });
      const outcomes = await Promise.allSettled([
        client.createProducer({ topic }),
        client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" }),
        client.createReader({ topic, startMessageId: "earliest" }),
      ]);
      const reason = { code: "NOT_SUPPORTED", message: expect.stringContaining("needs Apache Pulsar 5") };
      expect(outcomes).toMatchObject(outcomes.map(() => (since("5.0") ? { value: { topic } } : { reason })));
    }
  });
});
