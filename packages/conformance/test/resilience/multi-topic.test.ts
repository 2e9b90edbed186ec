// @module-tag long-on-pulsar
import { MessageId, type Producer } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker, onProfile } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../src/suite/receiving.ts";
import { nextState, untilReady } from "../../src/suite/state-changes.ts";

const LONG_TIMEOUT_MS = 180_000;

/** Each round seeks every partition to a different position. */
const ROUNDS = 50;

onProfile("a multi-topic consumer across a broker restart", "restartable", (behaviour) => {
  behaviour(
    "restores its permits and receives everything with small receiver queues",
    async ({ broker, connect, newTopic, admin }) => {
      const client = connect();
      const [plain, partitioned] = [newTopic(), newTopic()];
      await admin.topics.createPartitionedTopic(partitioned, 3);
      const options = { subscription: "s", receiverQueueSize: 10 } as const;
      const consumer = await client.subscribe({ topics: [plain, partitioned], ...options });
      const producers = await Promise.all(
        [plain, partitioned].map((topic) => client.createProducer({ topic, sendTimeoutMs: 0 })),
      );
      const publish = async (from: number): Promise<void> => {
        await Promise.all(producers.map((producer) => sendAll(producer, numbered(500, from))));
      };
      const wanted = new Set([plain, partitioned].flatMap((topic) => numbered(1000).map((text) => `${topic} ${text}`)));
      const collect = async (): Promise<void> => {
        while (wanted.size > 0) {
          const message = await consumer.receive({ timeoutMs: 60_000 });
          wanted.delete(`${message.topic.replace(/-partition-\d$/, "")} ${message.data.toString()}`);
          await consumer.acknowledge(message);
        }
      };
      await publish(0);
      const reconnecting = nextState(consumer, "reconnecting");
      await broker.stop();
      await reconnecting;
      await broker.start();
      await publish(500);
      await collect();
      // A partition without messages may still be waiting for its next reconnect attempt.
      await untilReady(consumer);
      expect(consumer.state).toBe("ready");
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "resumes pattern discovery and finds new topics",
    async ({ broker, connect, topic }) => {
      const client = connect();
      const consumer = await client.subscribe({
        topicsPattern: `${topic}-.*`,
        subscription: "s",
        subscriptionInitialPosition: "Earliest",
        patternAutoDiscoveryPeriodMs: 600_000,
      });
      const publish = async (name: string): Promise<void> => {
        const producer = await client.createProducer({ topic: `${topic}-${name}` });
        await sendAll(producer, [name]);
        await producer.close();
      };
      await publish("a");
      await consumer.acknowledge(await receive(consumer, 1));
      await broker.stop();
      await broker.start();
      await publish("b");
      await publish("a");
      const values = new Set<string>();
      while (values.size < 2) {
        const message = await consumer.receive({ timeoutMs: 60_000 });
        values.add(message.data.toString());
        await consumer.acknowledge(message);
      }
    },
    LONG_TIMEOUT_MS,
  );
});

onEachBroker("seeking a partitioned topic", (behaviour) => {
  behaviour(
    "moves each partition to its own target, repeatedly and under load",
    async ({ connect, topic, admin }) => {
      await admin.topics.createPartitionedTopic(topic, 2);
      const client = connect();
      const names = [0, 1].map((index) => `${topic}-partition-${String(index)}`);
      const producers = await Promise.all(
        names.map((name) => client.createProducer({ topic: name, batchingMaxMessages: 10 })),
      );
      const ids = await Promise.all(producers.map((producer) => sendNumbers(producer, 100)));
      const consumer = await client.subscribe({ topic, subscription: "s", startMessageIdInclusive: true });
      let isDone = false;
      const traffic = (async (): Promise<void> => {
        while (!isDone) {
          const [first] = producers;
          if (first !== undefined) await sendAll(first, ["traffic"]);
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
      })();
      for (let round = 0; round < ROUNDS; round++) {
        const targets = [(round * 37) % 100, (round * 53 + 11) % 100];
        const started = performance.now();
        await consumer.seek(
          (name) => ids[names.indexOf(name)]?.[targets[names.indexOf(name)] ?? 0] ?? MessageId.earliest,
        );
        expect(performance.now() - started).toBeLessThan(5000);
        const firsts = new Map<string, string>();
        while (firsts.size < 2) {
          const message = await consumer.receive({ timeoutMs: 20_000 });
          if (!firsts.has(message.topic)) firsts.set(message.topic, message.data.toString());
        }
        expect(names.map((name) => firsts.get(name))).toEqual(targets.map((target) => `m-${String(target)}`));
      }
      isDone = true;
      await traffic;
    },
    LONG_TIMEOUT_MS,
  );

  behaviour("does not leak permits", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const producer = await client.createProducer({ topic, batchingMaxMessages: 7 });
    const consumer = await client.subscribe({ topic, subscription: "s", receiverQueueSize: 4 });
    await sendAll(producer, numbered(100));
    for (let round = 0; round < 10; round++) {
      await receive(consumer, 3);
      await consumer.seek({ timestamp: 1 });
    }
    expect(texts(await receive(consumer, 100)).sort()).toEqual(numbered(100).sort());
  });
});

async function sendNumbers(producer: Producer<Uint8Array>, count: number): Promise<MessageId[]> {
  return Promise.all(numbered(count).map((value) => producer.send({ value: Buffer.from(value) })));
}
