// @module-tag long-on-pulsar
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer, type RawProducer } from "../../../src/raw/raw-producer.ts";
import { compact } from "../../../src/suite/compact.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

async function put(producer: RawProducer, key: string, text: string): Promise<void> {
  const nullValue = text === "" ? true : undefined;
  // Compaction detects an empty payload from `uncompressedSize`, which other clients always send.
  await producer.send(text, { metadata: { partitionKey: key, nullValue, uncompressedSize: text.length } });
}

const fromStart = { durable: false, startMessageId: { ledgerId: -1, entryId: -1 } };

onEachBroker("protocol: compaction", (behaviour) => {
  behaviour("delivers the last message per key with readCompacted", async (context) => {
    const client = await context.connectRaw();
    const producer = await createProducer(client, context.topic);
    for (const text of ["1", "2", "3"]) {
      await put(producer, "a", `a${text}`);
      await put(producer, "b", `b${text}`);
    }
    await compact(context.admin, context.topic);
    const reader = await subscribe(client, context.topic, { ...fromStart, readCompacted: true });
    reader.flow(100);
    expect((await reader.receiveRest(500)).flatMap(({ texts }) => texts)).toEqual(["a3", "b3"]);
  });

  behaviour("delivers every message without readCompacted", async (context) => {
    const client = await context.connectRaw();
    const producer = await createProducer(client, context.topic);
    await put(producer, "a", "1");
    await put(producer, "a", "2");
    await compact(context.admin, context.topic);
    const reader = await subscribe(client, context.topic, fromStart);
    reader.flow(100);
    expect(await reader.receiveTexts(2)).toEqual(["1", "2"]);
  });

  behaviour("removes a key whose last message is null", async (context) => {
    const client = await context.connectRaw();
    const producer = await createProducer(client, context.topic);
    await put(producer, "a", "1");
    await put(producer, "a", "");
    await put(producer, "b", "2");
    await compact(context.admin, context.topic);
    const reader = await subscribe(client, context.topic, { ...fromStart, readCompacted: true });
    reader.flow(100);
    expect((await reader.receiveRest(500)).flatMap(({ texts }) => texts)).toEqual(["2"]);
  });

  behaviour("delivers newer messages after the compacted ones", async (context) => {
    const client = await context.connectRaw();
    const producer = await createProducer(client, context.topic);
    await put(producer, "a", "1");
    await put(producer, "a", "2");
    await compact(context.admin, context.topic);
    await put(producer, "a", "3");
    const reader = await subscribe(client, context.topic, { ...fromStart, readCompacted: true });
    reader.flow(100);
    expect(await reader.receiveTexts(2)).toEqual(["2", "3"]);
  });

  behaviour("preserves message ids", async (context) => {
    const client = await context.connectRaw();
    const producer = await createProducer(client, context.topic);
    await put(producer, "a", "1");
    const { messageId } = await producer.send("2", { metadata: { partitionKey: "a" } });
    await compact(context.admin, context.topic);
    const reader = await subscribe(client, context.topic, { ...fromStart, readCompacted: true });
    reader.flow(100);
    expect((await reader.next()).id).toMatchObject({ ledgerId: messageId?.ledgerId, entryId: messageId?.entryId });
  });
});
