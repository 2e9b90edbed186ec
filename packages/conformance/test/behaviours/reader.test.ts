// @module-tag proxy
import { MessageId } from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, read, readAvailable, sendAll, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendBatch, sendKeyed } from "../../src/suite/sending.ts";
import { nextState } from "../../src/suite/state-changes.ts";

/** Initial contents of the topic. `null` is a tombstone. */
const contents: Readonly<Record<string, readonly (string | null)[]>> = {
  "an empty topic": [],
  "one message": ["m-0"],
  "a batch": numbered(5),
  "a trailing tombstone": ["m-0", "m-1", null],
};

onEachBroker("reader", (behaviour) => {
  for (const [name, values] of Object.entries(contents)) {
    const expected = values.map((value) => value ?? "");
    for (const startMessageIdInclusive of [true, false]) {
      const kind = startMessageIdInclusive ? "inclusive" : "exclusive";

      behaviour(`reads from earliest (${kind}) to the end: ${name}`, async ({ connect, topic }) => {
        const client = connect();
        await sendKeyed(await createBatchProducer(client, topic), values);
        const reader = await client.createReader({ topic, startMessageId: "earliest", startMessageIdInclusive });
        expect(texts(await readAvailable(reader))).toEqual(expected);
      });

      behaviour(`reads from latest (${kind}) to the end: ${name}`, async ({ connect, topic }) => {
        const client = connect();
        const producer = await createBatchProducer(client, topic);
        await sendKeyed(producer, values);
        const reader = await client.createReader({ topic, startMessageId: "latest", startMessageIdInclusive });
        expect(texts(await readAvailable(reader))).toEqual(startMessageIdInclusive ? expected.slice(-1) : []);
        await sendKeyed(producer, ["new"]);
        expect(texts(await readAvailable(reader))).toEqual(["new"]);
      });

      if (values.length === 0) continue;
      behaviour(`reads from an id (${kind}) to the end: ${name}`, async ({ connect, topic }) => {
        const client = connect();
        const ids = await sendKeyed(await createBatchProducer(client, topic), values);
        for (const [index, startMessageId] of ids.entries()) {
          const reader = await client.createReader({ topic, startMessageId, startMessageIdInclusive });
          expect(texts(await readAvailable(reader))).toEqual(
            expected.slice(startMessageIdInclusive ? index : index + 1),
          );
          await reader.close();
        }
      });
    }
  }

  behaviour("leaves no subscription behind", async ({ connect, topic, admin }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(3));
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    await read(reader, 3);
    expect(await admin.topics.getSubscriptions(topic)).toHaveLength(1);
    await reader.close();
    await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual([]));
  });

  behaviour("waits for new messages when iteration reaches the end", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(5));
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const seen: string[] = [];
    for await (const message of reader) {
      seen.push(message.data.toString());
      if (seen.length === 5) await sendAll(producer, ["later"]);
      if (seen.length === 6) break;
    }
    expect(seen).toEqual([...numbered(5), "later"]);
  });

  behaviour("continues from the seek position", async ({ connect, topic }) => {
    const client = connect();
    await sendBatch(await createBatchProducer(client, topic), numbered(10));
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const messages = await read(reader, 10);
    await reader.seek(messages[6]?.messageId ?? MessageId.earliest);
    expect(texts(await readAvailable(reader))).toEqual(numbered(3, 7));
    await reader.seek(MessageId.earliest);
    expect(texts(await readAvailable(reader))).toEqual(numbered(10));
  });

  behaviour("resumes after the last message read when the topic is unloaded", async ({ connect, topic, admin }) => {
    const client = connect();
    await keepMessages(client, topic);
    await sendBatch(await createBatchProducer(client, topic), numbered(10));
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    expect(texts(await read(reader, 4))).toEqual(numbered(4));
    const reconnected = new Promise<void>((resolve) => {
      reader.on("stateChange", ({ state }) => {
        if (state === "ready") resolve();
      });
    });
    await admin.topics.unload(topic);
    await reconnected;
    expect(texts(await readAvailable(reader))).toEqual(numbered(6, 4));
  });

  behaviour("misses nothing when it starts at latest and disconnects before its first message", async (context) => {
    const { topic } = context;
    const proxy = await context.startProxy();
    const producer = await context.connect().createProducer({ topic });
    await sendAll(producer, ["before"]);
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const reader = await client.createReader({ topic, startMessageId: "latest" });
    proxy.refuse(true);
    const disconnected = nextState(reader, "reconnecting");
    proxy.cutAll();
    await disconnected;
    await sendAll(producer, numbered(3));
    proxy.refuse(false);
    expect(texts(await read(reader, 3))).toEqual(numbered(3));
  });

  for (const [older, newer] of [
    [3, 0],
    [3, 2],
    [0, 2],
    [0, 0],
  ] as const) {
    behaviour(
      `keeps its start time through unloads, with ${older} older and ${newer} newer messages`,
      async (context) => {
        const { topic, admin } = context;
        const client = context.connect();
        await keepMessages(client, topic);
        const producer = await client.createProducer({ topic });
        await sendAll(producer, numbered(older));
        const startTimestamp = Date.now() + 1;
        await expect.poll(() => Date.now()).toBeGreaterThanOrEqual(startTimestamp);
        await sendAll(producer, numbered(newer, older));
        const reader = await client.createReader({ topic, startTimestamp });
        for (let round = 0; round < 2; round++) {
          const reconnected = nextState(reader, "ready");
          await admin.topics.unload(topic);
          await reconnected;
          expect(await reader.hasMessageAvailable()).toBe(newer > 0);
        }
        await sendAll(producer, ["last"]);
        expect(texts(await readAvailable(reader))).toEqual([...numbered(newer, older), "last"]);
      },
    );
  }

  behaviour("delivers every message to its listener and rejects readNext", async ({ connect, topic }) => {
    const client = connect();
    await sendAll(await client.createProducer({ topic }), numbered(20));
    const seen: string[] = [];
    const reader = await client.createReader({
      topic,
      startMessageId: "earliest",
      readerListener: (message) => void seen.push(message.data.toString()),
    });
    await expect.poll(() => seen.length, { timeout: 20_000 }).toBe(20);
    expect(seen).toEqual(numbered(20));
    await expect(reader.readNext()).rejects.toMatchObject({ code: "NOT_ALLOWED" });
  });

  behaviour("starts in the past with startMessageFromRollbackDurationMs", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(5));
    const reader = await client.createReader({ topic, startMessageFromRollbackDurationMs: 3_600_000 });
    expect(texts(await read(reader, 5))).toEqual(numbered(5));
  });

  behaviour("returns the last message id", async ({ connect, topic }) => {
    const client = connect();
    const producer = await createBatchProducer(client, topic);
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    expect((await reader.getLastMessageId()).entryId).toBe(-1n);
    const ids = await sendBatch(producer, numbered(3));
    const last = await reader.getLastMessageId();
    expect(last.equals(ids[2] ?? MessageId.earliest)).toBe(true);
  });
});
