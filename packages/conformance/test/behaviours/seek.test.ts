// @module-tag proxy
import { MessageId } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendBatch } from "../../src/suite/sending.ts";

onEachBroker("seek", (behaviour) => {
  for (const startMessageIdInclusive of [true, false]) {
    const first = startMessageIdInclusive ? 5 : 6;

    behaviour(`resumes ${startMessageIdInclusive ? "at" : "after"} the target id`, async ({ connect, topic }) => {
      const client = connect();
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      const consumer = await client.subscribe({ topic, subscription: "s", startMessageIdInclusive });
      await sendAll(producer, numbered(10));
      const messages = await receive(consumer, 10);
      await consumer.acknowledge(messages);
      await consumer.seek(messages[5]?.messageId ?? MessageId.earliest);
      expect(texts(await receive(consumer, 10 - first))).toEqual(numbered(10 - first, first));
    });

    behaviour(`resumes ${startMessageIdInclusive ? "at" : "after"} a target inside a batch`, async (context) => {
      const { topic } = context;
      const client = context.connect();
      const consumer = await client.subscribe({ topic, subscription: "s", startMessageIdInclusive });
      await sendBatch(await createBatchProducer(client, topic), numbered(100));
      const messages = await receive(consumer, 100);
      await consumer.acknowledge(messages);
      for (const index of [50, 7, 98, 0, 50]) {
        await consumer.seek(messages[index]?.messageId ?? MessageId.earliest);
        const next = startMessageIdInclusive ? index : index + 1;
        expect(texts(await receive(consumer, 1))).toEqual(numbered(1, next));
      }
    });
  }

  behaviour("redelivers everything after a seek to earliest", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await sendAll(producer, numbered(20));
    await consumer.acknowledge(await receive(consumer, 20));
    await consumer.seek(MessageId.earliest);
    expect(texts(await receive(consumer, 20))).toEqual(numbered(20));
  });

  behaviour("skips the backlog after a seek to latest", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    const consumer = await client.subscribe({ topic, subscription: "s", subscriptionInitialPosition: "Earliest" });
    await sendAll(producer, numbered(20));
    await receive(consumer, 1);
    await consumer.seek(MessageId.latest);
    await sendAll(producer, ["new"]);
    expect(texts(await receive(consumer, 1))).toEqual(["new"]);
  });

  behaviour("resumes at the first message published at or after a timestamp", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await sendAll(producer, numbered(5));
    await receive(consumer, 5);
    const lastTime = Date.now();
    // The next publish time must be after the broker's timestamps, which are later than the publish times.
    while (Date.now() <= lastTime + 1) await new Promise(setImmediate);
    await sendAll(producer, numbered(5, 5));
    const after = await receive(consumer, 5);
    await consumer.seek({ timestamp: after[0]?.publishTime ?? 0 });
    expect(texts(await receive(consumer, 5))).toEqual(numbered(5, 5));
  });

  behaviour("completes 30 consecutive seeks under load", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic });
    const consumer = await client.subscribe({ topic, subscription: "s", startMessageIdInclusive: true });
    await sendAll(producer, numbered(50));
    const messages = await receive(consumer, 50);
    const traffic = new AbortController();
    const sending = (async () => {
      while (!traffic.signal.aborted) await sendAll(producer, numbered(20, 1000));
    })();
    for (let round = 0; round < 30; round++) {
      const target = messages[(round * 17) % 50];
      if (target === undefined) throw new Error("no target");
      await consumer.seek(target.messageId);
      const [next] = await receive(consumer, 1);
      expect(next?.messageId.equals(target.messageId)).toBe(true);
    }
    traffic.abort();
    await sending;
  });
});

onEachBroker("seek positions", (behaviour) => {
  for (const partitions of [0, 2]) {
    behaviour(
      `can be a Date, milliseconds, "earliest" or "latest", with ${partitions} partitions`,
      async ({ admin, connect, topic }) => {
        if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
        const client = connect();
        const consumer = await client.subscribe({ topic, subscription: "s" });
        const producer = await client.createProducer({ topic });
        await producer.send({ value: Buffer.from("old"), key: "k" });
        const time = (await consumer.receive()).publishTime - 1;
        for (const position of ["earliest", new Date(time), time, () => "earliest" as const] as const) {
          await consumer.seek("latest");
          await consumer.seek(position);
          expect(texts(await receive(consumer, 1))).toEqual(["old"]);
        }
        await consumer.seek("latest");
        await producer.send({ value: Buffer.from("new"), key: "k" });
        expect(texts(await receive(consumer, 1))).toEqual(["new"]);
      },
    );
  }
});
