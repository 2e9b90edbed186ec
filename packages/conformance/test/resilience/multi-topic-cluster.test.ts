import { expect } from "vitest";
import { onOwnCluster } from "../../src/suite/on-each-broker.ts";
import { sendAll } from "../../src/suite/receiving.ts";

const LONG_TIMEOUT_MS = 240_000;

/** Enough for both brokers to own some. */
const TOPICS = 24;

const options = {
  subscription: "s",
  subscriptionInitialPosition: "Earliest",
  // Longer than any test, so new topics can only be discovered through a broker's topic watcher.
  patternAutoDiscoveryPeriodMs: 600_000,
} as const;

onOwnCluster("a pattern consumer on a two-broker cluster", { brokers: 2 }, (behaviour) => {
  behaviour(
    "discovers topics on either broker, before and after one is killed",
    async ({ admin, broker, connect, topic }) => {
      const { brokers } = broker.cluster;
      const [first, second] = brokers;
      if (first === undefined || second === undefined) throw new Error("expected a cluster of two brokers");
      const client = connect({ serviceUrl: broker.cluster.serviceUrl });
      const consumer = await client.subscribe({ topicsPattern: `${topic}-.*`, ...options });
      const publish = async (serviceUrl: string, names: readonly string[]): Promise<void> => {
        const other = connect({ serviceUrl });
        for (const name of names) {
          const producer = await other.createProducer({ topic: `${topic}-${name}`, sendTimeoutMs: 120_000 });
          await sendAll(producer, [name]);
        }
        await other.close();
      };
      const expectAll = async (names: readonly string[]): Promise<void> => {
        const missing = new Set(names);
        while (missing.size > 0) {
          const message = await consumer.receive({ timeoutMs: 120_000 });
          missing.delete(message.data.toString());
          await consumer.acknowledge(message);
        }
      };
      const names = Array.from({ length: TOPICS }, (_, index) => `a${String(index)}`);
      await publish(second.serviceUrl, names);
      await expectAll(names);
      const owners = await Promise.all(names.map((name) => admin.lookups.lookupTopic(`${topic}-${name}`)));
      expect(new Set(owners).size).toBe(2);
      await first.kill();
      const later = Array.from({ length: 4 }, (_, index) => `b${String(index)}`);
      await publish(second.serviceUrl, [...later, ...names.slice(0, 4)]);
      await expectAll([...later, ...names.slice(0, 4)]);
    },
    LONG_TIMEOUT_MS,
  );
});
