import type { Producer, StickyHashRange } from "@pulsewire/client";
import { stickyKeyHashSticky } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, read, readAvailable, sendAll, texts } from "../../src/suite/receiving.ts";

const LOW = [{ start: 0, end: 32_767 }];
const HIGH = [{ start: 32_768, end: 65_535 }];
const KEYS = numbered(40);
const within = (ranges: readonly StickyHashRange[]): string[] =>
  KEYS.filter((key) =>
    ranges.some(({ start, end }) => start <= stickyKeyHashSticky(key) && stickyKeyHashSticky(key) <= end),
  );
const [low, high] = [within(LOW), within(HIGH)];
const earliest = { startMessageId: "earliest" } as const;
const batching = { batchingMaxPublishDelayMs: 10_000 };

/** Sends each key as a message's key and value. */
async function sendKeys(producer: Producer<Uint8Array>, keys: readonly string[]) {
  const ids = Promise.all(keys.map((key) => producer.send({ key, value: Buffer.from(key) })));
  await producer.flush();
  return await ids;
}

onEachBroker("a reader with key hash ranges", (behaviour) => {
  behaviour(
    "reads only its keys, and knows that the other keys are not available",
    async ({ connect, topic, admin }) => {
      const client = connect();
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      const reader = await client.createReader({ topic, ...earliest, keyHashRanges: LOW, receiverQueueSize: 2 });
      expect(await reader.hasMessageAvailable()).toBe(false);
      await sendKeys(producer, high);
      expect(await reader.hasMessageAvailable()).toBe(false);
      await sendKeys(producer, [...KEYS, ...high]);
      expect(texts(await readAvailable(reader))).toEqual(low);
      await sendKeys(producer, low.slice(0, 1));
      expect(texts(await readAvailable(reader))).toEqual(low.slice(0, 1));
      const { subscriptions } = await admin.topics.getStats(topic);
      expect(Object.values(subscriptions)).toMatchObject([{ msgOutCounter: low.length + 1 }]);
    },
  );

  behaviour("includes both ends of each range, and nothing between the ranges", async ({ connect, topic }) => {
    const client = connect();
    const hashes = KEYS.map(stickyKeyHashSticky).sort((a, b) => a - b);
    const range = (first: number, last: number) => ({ start: hashes[first] ?? 0, end: hashes[last] ?? 0 });
    const keyHashRanges = [range(30, 33), range(5, 5), range(10, 12)];
    const reader = await client.createReader({ topic, ...earliest, keyHashRanges });
    await sendKeys(await client.createProducer({ topic, batchingEnabled: false }), KEYS);
    expect(texts(await readAvailable(reader))).toEqual(within(keyHashRanges));
  });

  behaviour("prefers the ordering key, and shares messages without a key", async ({ connect, topic }) => {
    const client = connect();
    const open = (keyHashRanges: StickyHashRange[]) => client.createReader({ topic, ...earliest, keyHashRanges });
    const readers = [await open(LOW), await open(HIGH)];
    const producer = await client.createProducer({ topic, name: "p", batchingEnabled: false });
    await sendAll(producer, KEYS);
    await producer.send({ key: low[0], orderingKey: Buffer.from(high[0] ?? ""), value: Buffer.from("ordered") });
    const values = [...KEYS.map((value, id) => [value, `p-${id}`] as const), ["ordered", high[0] ?? ""] as const];
    const expected = (isLow: boolean) =>
      values.filter(([, key]) => stickyKeyHashSticky(key) < 32_768 === isLow).map(([value]) => value);
    expect((await Promise.all(readers.map(readAvailable))).map(texts)).toEqual([expected(true), expected(false)]);
  });

  behaviour("gets or misses a whole batch, depending on its first key", async ({ connect, topic }) => {
    const client = connect();
    const reader = await client.createReader({ topic, ...earliest, keyHashRanges: LOW });
    const producer = await client.createProducer({ topic, ...batching, batchingType: "MixedKeys" });
    await sendKeys(producer, [...low, ...high]);
    await sendKeys(producer, [...high, ...low]);
    expect(texts(await readAvailable(reader))).toEqual([...low, ...high]);
  });

  behaviour("filters every partition, with key-based batches", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const reader = await client.createReader({ topic, ...earliest, keyHashRanges: LOW });
    const producer = await client.createProducer({ topic, ...batching, batchingType: "KeyBased" });
    await sendKeys(producer, [...KEYS, ...KEYS]);
    await sendKeys(producer, high);
    expect(texts(await readAvailable(reader)).sort()).toEqual([...low, ...low].sort());
  });

  behaviour("keeps its ranges and position across a reconnect and seeks", async (context) => {
    const { connect, topic } = context;
    const proxy = await context.startProxy();
    await keepMessages(connect(), topic);
    const producer = await connect().createProducer({ topic, batchingEnabled: false });
    const ids = await sendKeys(producer, [...KEYS, ...high]);
    const options = { topic, ...earliest, keyHashRanges: LOW, receiverQueueSize: 2 };
    const reader = await connect({ serviceUrl: proxy.serviceUrl }).createReader(options);
    const first = await read(reader, 3);
    proxy.cutAll();
    expect(texts([...first, ...(await readAvailable(reader))])).toEqual(low);
    await reader.seek(ids[KEYS.length] ?? "earliest");
    expect(await reader.hasMessageAvailable()).toBe(false);
    await reader.seek({ timestamp: 0 });
    expect(texts(await readAvailable(reader))).toEqual(low);
  });

  behaviour("reports a message that the broker has yet to deliver", async (context) => {
    const { connect, topic } = context;
    const proxy = await context.startProxy();
    const reader = await connect({ serviceUrl: proxy.serviceUrl }).createReader({
      topic,
      startMessageId: "latest",
      keyHashRanges: LOW,
    });
    // The reader is the client's first consumer.
    proxy.onFrame(({ command }) => ({
      kind: command.type === "MESSAGE" && command.body.consumerId === 0 ? "drop" : "pass",
    }));
    await sendKeys(await connect().createProducer({ topic, batchingEnabled: false }), [...high, ...low, ...high]);
    expect([await reader.hasMessageAvailable(), reader.queuedMessages]).toEqual([true, 0]);
  });

  behaviour("rejects invalid ranges and non-persistent topics", async ({ connect, topic }) => {
    const client = connect();
    for (const keyHashRanges of [[], [...LOW, ...LOW], [{ start: 2, end: 1 }], [{ start: 0, end: 65_536 }]]) {
      await expect(client.createReader({ topic, ...earliest, keyHashRanges })).rejects.toThrow("keyHashRanges must be");
    }
    const reading = client.createReader({ topic: `non-${topic}`, ...earliest, keyHashRanges: LOW });
    await expect(reading).rejects.toThrow("keyHashRanges is not supported on non-persistent topics");
  });
});
