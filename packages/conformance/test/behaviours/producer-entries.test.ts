import { randomBytes } from "node:crypto";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive } from "../../src/suite/receiving.ts";

onEachBroker("batching and chunking", (behaviour) => {
  behaviour("keeps each key on one consumer and in order with key-based batching", async ({ connect, topic }) => {
    const client = connect();
    const subscription = { topic, subscription: "s", subscriptionType: "Key_Shared" } as const;
    const consumers = [await client.subscribe(subscription), await client.subscribe(subscription)];
    const producer = await client.createProducer({ topic, batchingType: "KeyBased", batchingMaxPublishDelayMs: 20 });
    const values = numbered(400);
    const ids = await Promise.all(
      values.map((value, index) => producer.send({ key: `key-${String(index % 20)}`, value: Buffer.from(value) })),
    );
    expect(ids.some(({ batchIndex }) => batchIndex > 0)).toBe(true);
    expect(producer.state).toBe("ready");
    const byKey = new Map<string, { readonly consumer: number; readonly value: string }[]>();
    let received = 0;
    const listen = async (consumer: number): Promise<void> => {
      while (received < values.length) {
        const message = await consumers[consumer]?.receive({ timeoutMs: 1000 }).catch(() => undefined);
        if (message === undefined) continue;
        received += 1;
        const key = message.key ?? "";
        byKey.set(key, [...(byKey.get(key) ?? []), { consumer, value: message.data.toString() }]);
      }
    };
    await Promise.all([listen(0), listen(1)]);
    expect(byKey.size).toBe(20);
    for (const [key, messages] of byKey) {
      expect(new Set(messages.map(({ consumer }) => consumer)).size, key).toBe(1);
      const place = Number(key.slice(4));
      expect(messages.map(({ value }) => value)).toEqual(values.filter((_, index) => index % 20 === place));
    }
    expect(new Set([...byKey.values()].map(([first]) => first?.consumer)).size).toBe(2);
  });

  behaviour("chunks and reassembles a message that exceeds the broker's size limit", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, chunkingEnabled: true });
    const large = randomBytes(12 * 1024 * 1024);
    const [before, id, after] = await Promise.all([
      producer.send({ value: Buffer.from("before") }),
      producer.send({ value: large, key: "k", properties: { a: "1" } }),
      producer.send({ value: Buffer.from("after") }),
    ]);
    expect(id.firstChunkMessageId?.compareTo(before)).toBe(1);
    expect(id.compareTo(after)).toBe(-1);
    const messages = await receive(consumer, 3);
    expect(messages.map(({ data }) => data.length)).toEqual([6, large.length, 5]);
    expect(messages[1]?.data.equals(large)).toBe(true);
    expect(messages[1]).toMatchObject({ key: "k", properties: { a: "1" } });
    expect(messages[1]?.messageId.equals(id)).toBe(true);
    expect(messages[1]?.messageId.firstChunkMessageId?.toString()).toBe(id.firstChunkMessageId?.toString());
  });

  behaviour(
    "reassembles small compressed chunks and rejects an oversized message without chunking",
    async (context) => {
      const { connect, topic } = context;
      const client = connect();
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const producer = await client.createProducer({
        topic,
        chunkingEnabled: true,
        chunkMaxMessageSizeBytes: 1000,
        compressionType: "LZ4",
        batchingEnabled: false,
      });
      const value = Buffer.concat([randomBytes(10_000), Buffer.alloc(10_000, 7)]);
      await producer.send({ value });
      expect((await receive(consumer, 1))[0]?.data.equals(value)).toBe(true);
      const plain = await client.createProducer({ topic });
      await expect(plain.send({ value: randomBytes(6 * 1024 * 1024) })).rejects.toMatchObject({
        code: "MESSAGE_TOO_BIG",
      });
    },
  );
});
