// @module-tag long-on-pulsar
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { onProfile } from "../../src/suite/on-each-broker.ts";

/**
 * Longer than the send timeout, and long enough that plain exponential backoff would miss the broker's return by 5 s.
 */
const outageMs = 15_000;
const sendTimeoutMs = 10_000;

onProfile("an outage longer than the send timeout", "restartable", (behaviour) => {
  behaviour(
    "lets a producer send again within 5 s of the broker's return",
    async ({ broker, connect, topic }) => {
      const client = connect();
      const producer = await client.createProducer({ topic, sendTimeoutMs });
      await producer.send({ value: Buffer.from("before") });
      await broker.stop();
      const outcomes: Promise<string>[] = [];
      let isStored = false;
      let upAt = Number.POSITIVE_INFINITY;
      const isBack = sleep(outageMs).then(async () => {
        await broker.start();
        upAt = performance.now();
      });
      // A timeout rejects all pending sends, and one may fall between the broker's return and the reconnect.
      while (!isStored && performance.now() - upAt < 5000) {
        const sent = producer.send({ value: Buffer.from("while it is away") });
        outcomes.push(
          sent.then(
            () => {
              isStored = true;
              return "stored";
            },
            (error: { readonly code: string }) => error.code,
          ),
        );
        await Promise.race([isBack.then(() => sleep(100)), sleep(100)]);
      }
      await isBack;
      const settled = await Promise.all(outcomes);
      await producer.send({ value: Buffer.from("after") });
      expect(performance.now() - upAt).toBeLessThan(5000);
      // The earliest sends timed out. The rest waited for the broker.
      expect(new Set(settled)).toEqual(new Set(["TIMEOUT", "stored"]));
      expect(settled.indexOf("stored")).toBeGreaterThan(settled.lastIndexOf("TIMEOUT"));
      expect(producer.statistics().pendingQueueSize).toBe(0);
    },
    180_000,
  );
});
