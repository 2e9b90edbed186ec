// @module-tag long
import { randomInt } from "node:crypto";
import type { Consumer, Producer, PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import { randomFault, seededRandom } from "../../src/fault-proxy/random-faults.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receiveRest, sendAll } from "../../src/suite/receiving.ts";

const ROUNDS = 60;
const MESSAGES = 600;
const WORKERS = 4;
const SEED = Number(process.env["PULSEWIRE_SEED"] ?? randomInt(2 ** 31));

interface Work {
  readonly client: PulsarClient;
  readonly consumer: Consumer<Uint8Array>;
  readonly producers: readonly Producer<Uint8Array>[];
  readonly signal: AbortSignal;
}

/** For each message, publishes a result and acknowledges the input in one transaction. */
async function transform({ client, consumer, producers, signal }: Work): Promise<number> {
  let aborted = 0;
  for await (const message of consumer.messages({ signal })) {
    try {
      await client.transaction(async (transaction) => {
        const value = Buffer.from(`made of ${message.data.toString()}`);
        for (const producer of producers) void producer.send({ value }, { transaction }).catch(() => undefined);
        await consumer.acknowledge(message, { transaction });
      });
    } catch {
      aborted += 1;
      consumer.negativeAcknowledge(message);
    }
  }
  return aborted;
}

onEachBroker("transactional consume-transform-produce", (behaviour) => {
  behaviour(
    `produces each result exactly once despite ${ROUNDS} random faults (PULSEWIRE_SEED=${SEED})`,
    async (context) => {
      const { connect, newTopic, topic: source, admin } = context;
      // After a disconnect, a pending message is resent if deduplication is on. Otherwise its transaction aborts.
      const deduplicating = `public/${newTopic().split("/").at(-1)}`;
      await admin.namespaces.createNamespace(deduplicating);
      await admin.namespaces.setDeduplicationStatus(deduplicating, true);
      const [plain, partitioned] = [newTopic(), newTopic(deduplicating)];
      await admin.topics.createPartitionedTopic(partitioned, 2);
      const direct = connect();
      const subscribe = (topic: string) => direct.subscribe({ topic, subscription: "s" });
      const results = [await subscribe(plain), await subscribe(partitioned)];

      const proxy = await context.startProxy();
      const client = connect({ serviceUrl: proxy.serviceUrl });
      const consumer = await client.subscribe({
        topic: source,
        subscription: "s",
        subscriptionType: "Shared",
        receiverQueueSize: 20,
        negativeAckRedeliveryDelayMs: 100,
      });
      const producers = [
        await client.createProducer({ topic: plain }),
        await client.createProducer({ topic: partitioned }),
      ];
      await sendAll(await direct.createProducer({ topic: source, batchingMaxMessages: 7 }), numbered(MESSAGES));

      const done = new AbortController();
      const workers = Array.from({ length: WORKERS }, () =>
        transform({ client, consumer, producers, signal: done.signal }),
      );
      const random = seededRandom(SEED);
      const faults = (async (): Promise<void> => {
        for (let round = 0; round < ROUNDS; round++) {
          await randomFault(proxy, random);
          await new Promise((resolve) => setTimeout(resolve, 20 + random() * 80));
        }
      })();
      const expected = numbered(MESSAGES).map((text) => `made of ${text}`);
      const found = await Promise.all(
        results.map(async (result) => {
          const texts: string[] = [];
          while (texts.length < MESSAGES) texts.push((await result.receive({ timeoutMs: 60_000 })).data.toString());
          return texts;
        }),
      );
      await faults;
      for (const texts of found) expect(texts.toSorted()).toEqual(expected.toSorted());
      // The backlog must drain without producing any more results.
      await eventually(async () => {
        const stats = await admin.topics.getStats(source);
        expect(stats.subscriptions["s"]?.msgBacklog).toBe(0);
      });
      done.abort();
      await Promise.all(workers);
      for (const result of results) expect(await receiveRest(result)).toEqual([]);
    },
    180_000,
  );
});
