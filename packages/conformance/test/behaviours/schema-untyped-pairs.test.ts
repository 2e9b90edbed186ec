// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const record = (name: string, type: string) => ({ type: "record", name: "Row", fields: [{ name, type }] });
const Key = Schema.json<unknown>({ definition: record("id", "int") });
const Change = Schema.json<unknown>({ definition: record("op", "string") });
const value = { key: { id: 1 }, value: { op: "c" } };
const wait = { timeoutMs: 20_000 };

onEachBroker("untyped keys and values", (behaviour) => {
  for (const encoding of ["INLINE", "SEPARATED"] as const) {
    const connector = Schema.keyValue(Key, Change, encoding);
    const untyped = Schema.keyValue(Schema.json(), Schema.json(), encoding);

    behaviour(`reads ${encoding} pairs, whichever side starts first`, async ({ connect, topic }) => {
      const client = connect();
      const readers: [Schema<unknown>, object][] = [
        [untyped, value],
        [Schema.keyValue(Key, Schema.json(), encoding), value],
        [Schema.keyValue(Schema.json(), Change, encoding), value],
        [Schema.keyValue(Schema.bytes, Schema.autoConsume, encoding), { value: { value: value.value } }],
      ];
      const subscribe = (name: string) =>
        Promise.all(readers.map(([schema], index) => client.subscribe({ topic, subscription: name + index, schema })));
      const early = await subscribe("early");
      const producer = await client.createProducer({ topic, schema: connector });
      const late = await subscribe("late");
      await producer.send({ value });
      for (const consumers of [early, late]) {
        const received = await Promise.all(consumers.map(async (consumer) => (await consumer.receive(wait)).value));
        expect(received).toMatchObject(readers.map(([, expected]) => expected));
      }
    });

    behaviour(`retries ${encoding} pairs, and keeps their schema as dead letters`, async ({ connect, topic }) => {
      const client = connect();
      const deadLetterTopic = `${topic}-dead`;
      const options = {
        subscription: "s",
        subscriptionType: "Shared",
        subscriptionInitialPosition: "Earliest",
        schema: untyped,
      } as const;
      const early = await client.subscribe({ ...options, topic: deadLetterTopic });
      const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic, initialSubscriptionName: "typed" };
      const consumer = await client.subscribe({ ...options, topic, retryEnable: true, deadLetterPolicy });
      await (await client.createProducer({ topic, schema: connector })).send({ value });
      for (let attempt = 0; attempt < 2; attempt++) {
        const message = await consumer.receive(wait);
        expect(message.value).toEqual(value);
        await consumer.reconsumeLater(message, 0);
      }
      const typed = await client.subscribe({
        ...options,
        topic: deadLetterTopic,
        subscription: "typed",
        schema: connector,
      });
      for (const dead of [early, typed]) expect((await dead.receive(wait)).value).toEqual(value);
    });
  }

  behaviour("still checks the typed half, and refuses to read Avro as JSON", async ({ connect, topic }) => {
    const client = connect();
    await client.createProducer({ topic, schema: Schema.keyValue(Key, Schema.avro(record("op", "string"))) });
    const subscribe = (half: Schema<unknown>) =>
      client.subscribe({ topic, subscription: "s", schema: Schema.keyValue(Schema.json(), half) });
    await expect(subscribe(Schema.avro(record("op", "int")))).rejects.toThrow('field "op" changed its type');
    await expect(subscribe(Schema.json())).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
    await subscribe(Schema.avro(record("op", "string")));
  });

  behaviour("shares a topic with clients that declare the halves as bytes", async ({ connect, topic }) => {
    const client = connect();
    const schema = Schema.keyValue(Schema.json(), Schema.json());
    const consumers = [
      await client.subscribe({ topic, subscription: "early", schema }),
      await client.subscribe({
        topic,
        subscription: "bytes",
        schema: { ...schema, info: structuredClone(schema.info) },
      }),
      await client.subscribe({ topic, subscription: "late", schema }),
    ];
    await (await client.createProducer({ topic, schema })).send({ value });
    for (const consumer of consumers) expect((await consumer.receive(wait)).value).toEqual(value);
  });
});
