import { Schema, type SendManyError } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, texts } from "../../src/suite/receiving.ts";

onEachBroker("sendMany()", (behaviour) => {
  behaviour("publishes a list larger than the queue to several partitions, in order", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, maxPendingMessages: 10, blockIfQueueFull: true });
    const values = numbered(200);
    const sent = producer.sendMany(values.map((value, index) => ({ key: `${index % 7}`, value: Buffer.from(value) })));
    await producer.close();
    const ids = (await sent).map(String);
    expect(new Set((await sent).map(({ partitionIndex }) => partitionIndex)).size).toBe(3);
    const messages = await receive(consumer, values.length);
    for (let key = 0; key < 7; key++) {
      const ofKey = messages.filter((message) => message.key === `${key}`);
      expect(texts(ofKey)).toEqual(values.filter((_, index) => index % 7 === key));
      expect(ofKey.map(({ messageId }) => messageId.toString())).toEqual(ids.filter((_, index) => index % 7 === key));
    }
  });

  behaviour("reports which messages were stored when one is too big", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, schema: Schema.string });
    const values = ["a", "x".repeat(6 * 1024 * 1024), "b"];
    const error = (await producer
      .sendMany(values.map((value) => ({ value })))
      .catch((e: unknown) => e)) as SendManyError;
    const messages = await receive(consumer, 2);
    expect(texts(messages)).toEqual(["a", "b"]);
    expect(error).toMatchObject({ code: "SEND_MANY", cause: { code: "MESSAGE_TOO_BIG" } });
    expect(error.results.map((result) => (result.status === "fulfilled" ? result.value.toString() : "failed"))).toEqual(
      [messages[0]?.messageId.toString(), "failed", messages[1]?.messageId.toString()],
    );
  });
});
