import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

/**
 * Longer than the send timeout, and long enough that plain exponential backoff would miss the broker's return by 5 s.
 */
const outageMs = 15_000;
const sendTimeoutMs = 10_000;

onOwnBroker("an outage longer than the send timeout", {}, (behaviour) => {
  behaviour(
    "lets a producer send again within 5 s of the broker's return",
    async ({ broker, connect, topic }) => {
      const client = connect();
      const producer = await client.createProducer({ topic, sendTimeoutMs });
      await producer.send({ value: Buffer.from("before") });
      await broker.stop();
      const outcomes: Promise<string>[] = [];
      let isDown = true;
      const isBack = sleep(outageMs).then(async () => {
        await broker.start();
        isDown = false;
      });
      while (isDown) {
        const sent = producer.send({ value: Buffer.from("while it is away") });
        outcomes.push(
          sent.then(
            () => "stored",
            (error: { readonly code: string }) => error.code,
          ),
        );
        await Promise.race([isBack, sleep(100)]);
      }
      const upAt = performance.now();
      await producer.send({ value: Buffer.from("after") });
      expect(performance.now() - upAt).toBeLessThan(5000);
      const settled = await Promise.all(outcomes);
      // The earliest sends timed out. The rest waited for the broker.
      expect(new Set(settled)).toEqual(new Set(["TIMEOUT", "stored"]));
      expect(settled.indexOf("stored")).toBeGreaterThan(settled.lastIndexOf("TIMEOUT"));
      expect(producer.statistics().pendingQueueSize).toBe(0);
    },
    180_000,
  );
});
