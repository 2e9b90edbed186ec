// @module-tag long-on-pulsar
import { MessageId, type PulsarClient } from "@pulsewire/client";
import { expect } from "vitest";
import { compact } from "../../src/suite/compact.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, read, readAvailable, sendAll, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendKeyed } from "../../src/suite/sending.ts";

/** Initial contents of the two partitions. `null` is a tombstone. */
const contents: Readonly<Record<string, readonly [readonly (string | null)[], readonly (string | null)[]]>> = {
  "empty partitions": [[], []],
  "one message in one partition": [["a-0"], []],
  "a batch in each partition": [numbered(3), numbered(2, 10)],
  "a trailing tombstone in each partition": [
    ["a-0", null],
    ["b-0", "b-1", null],
  ],
};

/** Sends one batch to each partition. */
async function fillPartitions(
  client: PulsarClient,
  topic: string,
  values: readonly (readonly (string | null)[])[],
): Promise<MessageId[][]> {
  const ids: MessageId[][] = [];
  for (const [index, own] of values.entries()) {
    const producer = await createBatchProducer(client, `${topic}-partition-${String(index)}`);
    ids.push(await sendKeyed(producer, own));
    await producer.close();
  }
  return ids;
}

onEachBroker("a partitioned or multi-topic reader", (behaviour) => {
  for (const [name, values] of Object.entries(contents)) {
    const all = values.map((own) => own.map((value) => value ?? ""));
    for (const startMessageIdInclusive of [true, false]) {
      const kind = startMessageIdInclusive ? "inclusive" : "exclusive";

      behaviour(`reads from earliest (${kind}) to the end: ${name}`, async (context) => {
        const { connect, topic, admin } = context;
        await admin.topics.createPartitionedTopic(topic, 2);
        const client = connect();
        await fillPartitions(client, topic, values);
        const reader = await client.createReader({ topic, startMessageId: "earliest", startMessageIdInclusive });
        const messages = await readAvailable(reader);
        for (const [index, own] of all.entries()) {
          expect(texts(messages.filter(({ messageId }) => messageId.partitionIndex === index))).toEqual(own);
        }
        await fillPartitions(client, topic, [["new-0"], ["new-1"]]);
        expect(texts(await readAvailable(reader)).sort()).toEqual(["new-0", "new-1"]);
      });

      behaviour(`reads from latest (${kind}) to the end: ${name}`, async (context) => {
        const { connect, topic, admin } = context;
        await admin.topics.createPartitionedTopic(topic, 2);
        const client = connect();
        await fillPartitions(client, topic, values);
        const reader = await client.createReader({ topic, startMessageId: "latest", startMessageIdInclusive });
        const expected = startMessageIdInclusive ? all.flatMap((own) => own.slice(-1)) : [];
        expect(texts(await readAvailable(reader)).sort()).toEqual(expected.sort());
        await fillPartitions(client, topic, [[], ["new"]]);
        expect(texts(await readAvailable(reader))).toEqual(["new"]);
      });

      behaviour(`reads from per-partition ids (${kind}) to the end: ${name}`, async (context) => {
        const { connect, topic, admin } = context;
        await admin.topics.createPartitionedTopic(topic, 2);
        const client = connect();
        const ids = await fillPartitions(client, topic, values);
        const reader = await client.createReader({
          topic,
          startMessageId: (partition) => ids[Number(partition.at(-1))]?.[0] ?? "earliest",
          startMessageIdInclusive,
        });
        const expected = all.flatMap((own) => own.slice(startMessageIdInclusive ? 0 : 1));
        expect(texts(await readAvailable(reader)).sort()).toEqual(expected.sort());
      });
    }
  }

  behaviour("reads several topics, partitioned or not, and leaves no subscription behind", async (context) => {
    const { connect, newTopic, admin } = context;
    const client = connect();
    const [plain, partitioned] = [newTopic(), newTopic()];
    await admin.topics.createPartitionedTopic(partitioned, 2);
    for (const topic of [plain, partitioned]) {
      await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(4));
    }
    const reader = await client.createReader({ topics: [plain, partitioned], startMessageId: "earliest" });
    const messages = await readAvailable(reader);
    expect(texts(messages).sort()).toEqual([...numbered(4), ...numbered(4)].sort());
    expect(messages.filter(({ topic }) => topic === plain)).toHaveLength(4);
    const last = await reader.getLastMessageIds();
    expect(new Set(last.map(({ topic }) => topic))).toEqual(
      new Set([plain, `${partitioned}-partition-0`, `${partitioned}-partition-1`]),
    );
    await reader.close();
    await eventually(async () => expect(await admin.topics.getSubscriptions(plain)).toEqual([]));
    await eventually(async () => expect(await admin.topics.getSubscriptions(`${partitioned}-partition-0`)).toEqual([]));
  });

  behaviour("seeks by timestamp, id and function", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    const ids = await fillPartitions(client, topic, [numbered(4), numbered(4, 10)]);
    const reader = await client.createReader({ topic, startMessageId: "latest" });
    expect(await reader.hasMessageAvailable()).toBe(false);
    await reader.seek({ timestamp: 1 });
    expect(await readAvailable(reader)).toHaveLength(8);
    const second = ids[1]?.[1] ?? MessageId.latest;
    await reader.seek(second.withTopic(`${topic}-partition-1`));
    expect(texts(await readAvailable(reader))).toEqual(numbered(2, 12));
    await reader.seek((partition) => (partition.endsWith("0") ? MessageId.earliest : undefined));
    expect(texts(await readAvailable(reader))).toEqual(numbered(4));
    await reader.seek(MessageId.latest);
    expect(await reader.hasMessageAvailable()).toBe(false);
  });

  behaviour("starts at a timestamp", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    await fillPartitions(client, topic, [["old-0"], ["old-1"]]);
    await new Promise((resolve) => setTimeout(resolve, 20));
    const startTimestamp = Date.now();
    await fillPartitions(client, topic, [["new-0"], ["new-1"]]);
    const reader = await client.createReader({ topic, startTimestamp });
    expect(texts(await readAvailable(reader)).sort()).toEqual(["new-0", "new-1"]);
    const ofOne = await client.createReader({ topic: `${topic}-partition-0`, startTimestamp });
    expect(texts(await readAvailable(ofOne))).toEqual(["new-0"]);
  });

  behaviour("reads new partitions from the beginning", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 1);
    const client = connect();
    const reader = await client.createReader({ topic, startMessageId: "latest", autoUpdatePartitionsIntervalMs: 500 });
    await admin.topics.updatePartitionedTopic(topic, 3);
    await fillPartitions(client, topic, [["m-0"], ["m-1"], ["m-2"]]);
    expect(texts(await read(reader, 3)).sort()).toEqual(numbered(3));
  });

  behaviour("reaches the end once every partition is terminated and read", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    await fillPartitions(client, topic, [["a"], ["b"]]);
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const ends = new Set<string>();
    const ended = new Promise<void>((resolve) => {
      reader.on("endOfTopic", ({ topic: partition }) => {
        if (ends.add(partition).size === 2) resolve();
      });
    });
    for (const index of [0, 1]) await admin.topics.terminateTopic(`${topic}-partition-${String(index)}`);
    expect(texts(await read(reader, 2)).sort()).toEqual(["a", "b"]);
    await ended;
    expect(reader.hasReachedEndOfTopic).toBe(true);
    expect(await reader.hasMessageAvailable()).toBe(false);
  });

  behaviour("resumes after the last message read when the topic is unloaded", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    const client = connect();
    await keepMessages(client, topic);
    await fillPartitions(client, topic, [numbered(5), numbered(5, 5)]);
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const first = await read(reader, 6);
    await admin.topics.unload(topic);
    expect(texts([...first, ...(await read(reader, 4))]).sort()).toEqual(numbered(10));
    expect(await reader.hasMessageAvailable()).toBe(false);
  });

  behaviour("finds the end of a compacted topic even if its last messages were removed", async (context) => {
    const { connect, topic, admin } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const send = async (partition: number, pairs: readonly (readonly [string, string | null])[]): Promise<void> => {
      const producer = await client.createProducer({
        topic: `${topic}-partition-${String(partition)}`,
        batchingEnabled: false,
      });
      for (const [key, value] of pairs) await producer.send({ key, value: value === null ? null : Buffer.from(value) });
      await producer.close();
    };
    await send(0, [
      ["k", "k-1"],
      ["l", "l-1"],
      ["k", "k-2"],
    ]);
    await send(1, [
      ["k", "m-1"],
      ["l", "n-1"],
      ["l", null],
    ]);
    await send(2, [
      ["k", "o-1"],
      ["k", null],
    ]);
    for (const partition of [0, 1, 2]) await compact(admin, `${topic}-partition-${String(partition)}`);
    const reader = await client.createReader({ topic, startMessageId: "earliest", readCompacted: true });
    expect(texts(await readAvailable(reader)).sort()).toEqual(["k-2", "l-1", "m-1"]);
    await send(2, [["k", "o-2"]]);
    expect(texts(await readAvailable(reader))).toEqual(["o-2"]);
    expect(await reader.hasMessageAvailable()).toBe(false);
  });
});
