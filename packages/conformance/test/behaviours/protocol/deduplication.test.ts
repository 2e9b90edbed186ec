// @module-tag long-on-pulsar
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer, type RawProducer } from "../../../src/raw/raw-producer.ts";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const namespace = "public/deduplicated";

async function topicOf({ admin, newTopic }: BehaviourContext<BehaviourBroker>): Promise<string> {
  try {
    await admin.namespaces.createNamespace(namespace);
  } catch (error) {
    if ((error as { readonly status?: unknown }).status !== 409) throw error;
  }
  await admin.namespaces.setDeduplicationStatus(namespace, true);
  return newTopic(namespace);
}

async function entryOf(producer: RawProducer, sequenceId: number, highestSequenceId?: number): Promise<unknown> {
  const receipt = await producer.send("x", { send: { sequenceId, highestSequenceId } });
  return receipt.messageId?.entryId;
}

onEachBroker("protocol: deduplication", (behaviour) => {
  behaviour("returns entry -1 for a duplicate sequence id", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    expect(await entryOf(producer, 0)).toBe(0);
    const { messageId } = await producer.send("again", { send: { sequenceId: 0 } });
    expect([messageId?.ledgerId, messageId?.entryId]).toEqual([-1, -1]);
  });

  behaviour("stores a duplicate message once", async (context) => {
    const topic = await topicOf(context);
    const client = await context.connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic, { producerName: "p" });
    await producer.send("a", { send: { sequenceId: 0 } });
    await producer.send("b", { send: { sequenceId: 0 } });
    await producer.send("c", { send: { sequenceId: 1 } });
    expect(await consumer.receiveTexts(2)).toEqual(["a", "c"]);
    await consumer.expectNone();
  });

  behaviour("allows gaps and treats ids inside a gap as duplicates", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    expect(await entryOf(producer, 10)).toBe(0);
    expect(await entryOf(producer, 20)).toBe(1);
    expect(await entryOf(producer, 15)).toBe(-1);
  });

  behaviour("returns the last sequence id to a producer with the same name", async (context) => {
    const topic = await topicOf(context);
    const first = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    await entryOf(first, 41);
    await first.close();
    const again = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    expect(again.success.lastSequenceId).toBe(41);
    expect(await entryOf(again, 41)).toBe(-1);
  });

  behaviour("tracks sequence ids per producer name", async (context) => {
    const topic = await topicOf(context);
    const client = await context.connectRaw();
    await entryOf(await createProducer(client, topic, { producerName: "p" }), 41);
    const other = await createProducer(client, topic, { producerName: "q" });
    expect(other.success.lastSequenceId).toBe(-1);
    expect(await entryOf(other, 0)).toBe(1);
  });

  behaviour("tracks a batch by its highest sequence id", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    const ids = { sequenceId: 0, highestSequenceId: 9 };
    const batch = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];
    const { entryId } = await producer.sendBatch(batch, { send: ids, metadata: ids });
    expect(entryId).toBe(0);
    expect(await entryOf(producer, 9)).toBe(-1);
    expect(await entryOf(producer, 10)).toBe(1);
  });

  behaviour("includes the highest sequence id in a batch's receipt", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    const ids = { sequenceId: 0, highestSequenceId: 2 };
    producer.writeBatch(["a", "b", "c"], { send: ids, metadata: ids });
    expect((await producer.receipt(0)).highestSequenceId).toBe(2);
  });

  behaviour("returns entry -1 for a duplicate batch", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    const ids = { sequenceId: 0, highestSequenceId: 2 };
    await producer.sendBatch(["a", "b", "c"], { send: ids, metadata: ids });
    expect((await producer.sendBatch(["a", "b", "c"], { send: ids, metadata: ids })).entryId).toBe(-1);
  });

  behaviour("ignores a highest sequence id that is below the first", async (context) => {
    const topic = await topicOf(context);
    const producer = await createProducer(await context.connectRaw(), topic, { producerName: "p" });
    expect(await entryOf(producer, 5, 0)).toBe(0);
    expect(await entryOf(producer, 5, 0)).toBe(-1);
    expect(await entryOf(producer, 6)).toBe(1);
  });

  behaviour("keeps sequence ids across a topic unload", async (context) => {
    const topic = await topicOf(context);
    const client = await context.connectRaw();
    const producer = await createProducer(client, topic, { producerName: "p" });
    for (const sequenceId of [0, 1, 2]) await entryOf(producer, sequenceId);
    await context.admin.topics.unload(topic);
    await client.expect("CLOSE_PRODUCER");
    const again = await createProducer(client, topic, { producerName: "p" });
    expect(again.success.lastSequenceId).toBe(2);
    expect(await entryOf(again, 2)).toBe(-1);
  });
});
