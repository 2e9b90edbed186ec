// @module-tag long-on-pulsar
import { SubType } from "@pulsewire/protocol";
import { STICKY_HASH_RANGE_SIZE, stickyKeyHashSticky } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { sticky, subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer, type RawProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const { Failover, Key_Shared, Shared } = SubType;

onEachBroker("protocol: Failover", (behaviour) => {
  behaviour("reports the first consumer as active and later ones as inactive", async (context) => {
    const { connectRaw, topic } = context;
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Failover, consumerName: "a" });
    const active = (await client.expect("ACTIVE_CONSUMER_CHANGE")).body;
    expect([active.consumerId, active.isActive]).toEqual([first.consumerId, true]);
    const second = await subscribe(client, topic, { subType: Failover, consumerName: "b", priorityLevel: 1 });
    const passive = (await client.expect("ACTIVE_CONSUMER_CHANGE")).body;
    expect([passive.consumerId, passive.isActive ?? false]).toEqual([second.consumerId, false]);
  });

  behaviour("activates the next consumer when the active one closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Failover, consumerName: "a" });
    const second = await subscribe(client, topic, { subType: Failover, consumerName: "b", priorityLevel: 1 });
    await first.close();
    const isSecond = (body: { readonly consumerId: unknown; readonly isActive?: boolean | undefined }): boolean =>
      body.consumerId === second.consumerId && body.isActive === true;
    await client.expect("ACTIVE_CONSUMER_CHANGE", isSecond);
  });

  behaviour("prefers the higher priority regardless of join order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subType: Failover, consumerName: "a", priorityLevel: 1 });
    await client.expect("ACTIVE_CONSUMER_CHANGE");
    const better = await subscribe(client, topic, { subType: Failover, consumerName: "b", priorityLevel: 0 });
    const isBetter = (body: { readonly consumerId: unknown; readonly isActive?: boolean | undefined }): boolean =>
      body.consumerId === better.consumerId && body.isActive === true;
    await client.expect("ACTIVE_CONSUMER_CHANGE", isBetter);
  });

  behaviour("redelivers unacknowledged messages to the next consumer in order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Failover, consumerName: "a" });
    const second = await subscribe(client, topic, { subType: Failover, consumerName: "b", priorityLevel: 1 });
    first.flow(10);
    second.flow(10);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    expect(await first.receiveTexts(3)).toEqual(["a", "b", "c"]);
    await first.ack(ids.slice(0, 1));
    await first.close();
    expect(await second.receiveTexts(2)).toEqual(["b", "c"]);
  });

  behaviour("delivers nothing to an inactive consumer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Failover, consumerName: "a" });
    const second = await subscribe(client, topic, { subType: Failover, consumerName: "b", priorityLevel: 1 });
    second.flow(10);
    await (await createProducer(client, topic)).send("x");
    await second.expectNone();
    first.flow(1);
    expect((await first.next()).texts).toEqual(["x"]);
  });

  behaviour("sends no ACTIVE_CONSUMER_CHANGE on other subscription types", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subType: Shared });
    await client.expectNone("ACTIVE_CONSUMER_CHANGE");
  });
});

async function sendKeys(producer: RawProducer, count: number): Promise<string[]> {
  const keys = Array.from({ length: count }, (_, index) => `key-${index}`);
  for (const key of keys) await producer.send(key, { metadata: { partitionKey: key } });
  return keys;
}

onEachBroker("protocol: Key_Shared", (behaviour) => {
  behaviour("routes keys by sticky hash range", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const low = await subscribe(client, topic, sticky(0, 32_767));
    const high = await subscribe(client, topic, sticky(32_768, 65_535));
    low.flow(100);
    high.flow(100);
    const keys = await sendKeys(await createProducer(client, topic), 20);
    const isLow = (key: string): boolean => stickyKeyHashSticky(key) < STICKY_HASH_RANGE_SIZE / 2;
    expect((await low.receiveRest()).flatMap(({ texts }) => texts)).toEqual(keys.filter(isLow));
    expect((await high.receiveRest(50)).flatMap(({ texts }) => texts)).toEqual(keys.filter((key) => !isLow(key)));
  });

  behaviour("holds keys whose range has no consumer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const low = await subscribe(client, topic, sticky(0, 32_767));
    low.flow(100);
    const keys = await sendKeys(await createProducer(client, topic), 20);
    const lowKeys = keys.filter((key) => stickyKeyHashSticky(key) < STICKY_HASH_RANGE_SIZE / 2);
    expect((await low.receiveRest()).flatMap(({ texts }) => texts)).toEqual(lowKeys);
    const high = await subscribe(client, topic, sticky(32_768, 65_535));
    high.flow(100);
    expect(await high.receiveTexts(keys.length - lowKeys.length)).toHaveLength(keys.length - lowKeys.length);
  });

  behaviour("assigns every key to exactly one consumer with auto-split", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Key_Shared, consumerName: "a" });
    const second = await subscribe(client, topic, { subType: Key_Shared, consumerName: "b" });
    first.flow(100);
    second.flow(100);
    const producer = await createProducer(client, topic);
    const keys = [...(await sendKeys(producer, 30)), ...(await sendKeys(producer, 30))];
    const mine = (await first.receiveRest()).flatMap(({ texts }) => texts);
    const others = (await second.receiveRest(50)).flatMap(({ texts }) => texts);
    expect([...mine, ...others].toSorted()).toEqual(keys.toSorted());
    expect(mine.filter((key) => others.includes(key))).toEqual([]);
    expect(Math.min(mine.length, others.length)).toBeGreaterThan(0);
  });

  behaviour("prefers the ordering key over the partition key", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const low = await subscribe(client, topic, sticky(0, 32_767));
    low.flow(100);
    const producer = await createProducer(client, topic);
    const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
    for (const key of keys) {
      await producer.send(key, { metadata: { partitionKey: "same", orderingKey: Buffer.from(key) } });
    }
    const lowKeys = keys.filter((key) => stickyKeyHashSticky(key) < STICKY_HASH_RANGE_SIZE / 2);
    expect((await low.receiveRest()).flatMap(({ texts }) => texts)).toEqual(lowKeys);
  });

  behaviour("hashes the decoded bytes of a base64 key", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const low = await subscribe(client, topic, sticky(0, 32_767));
    low.flow(100);
    const producer = await createProducer(client, topic);
    const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
    for (const key of keys) {
      const partitionKey = Buffer.from(key).toString("base64");
      await producer.send(key, { metadata: { partitionKey, partitionKeyB64Encoded: true } });
    }
    const lowKeys = keys.filter((key) => stickyKeyHashSticky(key) < STICKY_HASH_RANGE_SIZE / 2);
    expect((await low.receiveRest()).flatMap(({ texts }) => texts)).toEqual(lowKeys);
  });

  behaviour("preserves per-key order on redelivery", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Key_Shared });
    consumer.flow(100);
    const producer = await createProducer(client, topic);
    const ids = await producer.sendAll(["1", "2", "3"], { metadata: { partitionKey: "k" } });
    expect(await consumer.receiveTexts(3)).toEqual(["1", "2", "3"]);
    consumer.redeliver(ids);
    expect(await consumer.receiveTexts(3)).toEqual(["1", "2", "3"]);
  });

  behaviour("moves a closed consumer's keys to the others in order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Key_Shared, consumerName: "a" });
    first.flow(100);
    const producer = await createProducer(client, topic);
    await producer.sendAll(["1", "2", "3"], { metadata: { partitionKey: "k" } });
    await first.receive(3);
    const second = await subscribe(client, topic, { subType: Key_Shared, consumerName: "b" });
    second.flow(100);
    await first.close();
    expect(await second.receiveTexts(3)).toEqual(["1", "2", "3"]);
  });

  behaviour("withholds a key from a new consumer until its earlier messages are acknowledged", async (context) => {
    const { connectRaw, topic } = context;
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Key_Shared, consumerName: "a" });
    first.flow(100);
    const producer = await createProducer(client, topic);
    const keys = await sendKeys(producer, 20);
    const held = await first.receive(20);
    const second = await subscribe(client, topic, { subType: Key_Shared, consumerName: "b" });
    second.flow(100);
    await sendKeys(producer, 20);
    expect(await second.receiveRest()).toEqual([]);
    await first.ack(held.map(({ id }) => id));
    const moved = (await second.receiveRest()).flatMap(({ texts }) => texts);
    expect(moved.length).toBeGreaterThan(0);
    expect(keys).toEqual(expect.arrayContaining(moved));
  });
});
