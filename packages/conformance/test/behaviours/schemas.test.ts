// @module-tag proxy
import { type KeyValue, type Message, Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const FIRST = {
  type: "record",
  name: "Reading",
  fields: [
    { name: "host", type: "string" },
    { name: "value", type: "long" },
  ],
} as const;
/** Backward and forward compatible with `FIRST`. */
const SECOND = {
  ...FIRST,
  fields: [...FIRST.fields, { name: "unit", type: ["null", "string"], default: null }],
} as const;
const INCOMPATIBLE = { ...FIRST, fields: [{ name: "value", type: "string" }] } as const;

const PAIR = { key: { host: "a", value: 1n }, value: "v" };

const first = Schema.avro(FIRST);
const second = Schema.avro(SECOND);

const values = <T>(messages: readonly Message<T>[]): unknown[] =>
  messages.map(({ value }) => (typeof value === "object" && value !== null ? { ...value } : value));

onEachBroker("schemas", (behaviour, { adminUrl }) => {
  behaviour("round-trips a value of each kind", async ({ connect, newTopic }) => {
    const client = connect();
    const roundTrip = async <T>(schema: Schema<T>, value: T): Promise<void> => {
      const topic = newTopic();
      const consumer = await client.subscribe({ topic, subscription: "s", schema });
      const producer = await client.createProducer({ topic, schema });
      await producer.send({ value });
      const message = await consumer.receive({ timeoutMs: 20_000 });
      expect(message.value).toEqual(value);
      // Raw bytes have no schema version.
      if (schema.info !== undefined) expect(message.schemaVersion).toEqual(Buffer.alloc(8));
    };
    await roundTrip(Schema.boolean, false);
    await roundTrip(Schema.int64, 2n ** 60n + 1n);
    await roundTrip(Schema.instant, 1_700_000_000_123_456_789n);
    await roundTrip(Schema.localDateTime, "2024-02-29T10:15:30");
    await roundTrip(Schema.json({ definition: FIRST }), { host: "a", value: 1 });
    await roundTrip(Schema.keyValue(Schema.string, Schema.int32), { key: "k", value: 5 });
    await roundTrip(Schema.keyValue(Schema.bytes, Schema.double, "SEPARATED"), {
      key: Buffer.from([0, 255]),
      value: 0.1,
    });
  });

  behaviour("decodes each message with its writer's schema version", async ({ connect, topic }) => {
    const client = connect();
    const newest = await client.subscribe({ topic, subscription: "newest", schema: second });
    const any = await client.subscribe({ topic, subscription: "any", schema: Schema.autoConsume });
    const older = await client.createProducer({ topic, schema: first });
    const newer = await client.createProducer({ topic, schema: second });
    await older.send({ value: { host: "a", value: 1n } });
    await newer.send({ value: { host: "b", value: 2n, unit: "K" } });
    await older.send({ value: { host: "c", value: 3n } });
    expect(values(await receive(newest, 3))).toEqual([
      { host: "a", value: 1n, unit: null },
      { host: "b", value: 2n, unit: "K" },
      { host: "c", value: 3n, unit: null },
    ]);
    const records = (await receive(any, 3)).map(({ value }) => value);
    expect(records.map((record) => [record?.schema.type, record?.fields, record?.get("unit")])).toEqual([
      ["AVRO", ["host", "value"], undefined],
      ["AVRO", ["host", "value", "unit"], "K"],
      ["AVRO", ["host", "value"], undefined],
    ]);
  });

  behaviour("rejects an incompatible schema and names the conflicting version", async ({ connect, topic }) => {
    const client = connect();
    await client.createProducer({ topic, schema: first });
    await client.createProducer({ topic, schema: second });
    const refusal = { code: "INCOMPATIBLE_SCHEMA", schemaVersion: 1n, message: expect.stringContaining("version 1") };
    await expect(client.createProducer({ topic, schema: Schema.avro(INCOMPATIBLE) })).rejects.toMatchObject(refusal);
    await expect(client.subscribe({ topic, subscription: "s", schema: Schema.string })).rejects.toMatchObject(refusal);
  });

  behaviour(
    "delivers raw messages but cannot decode them after the schema is deleted",
    async ({ admin, connect, topic }) => {
      const client = connect();
      const consumer = await client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Shared",
        schema: Schema.autoConsume,
        receiverQueueSize: 2,
        negativeAckRedeliveryDelayMs: 100,
        deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "undertaker" },
      });
      const producer = await client.createProducer({ topic, schema: first, batchingEnabled: false });
      await admin.schemas.deleteSchema(topic);
      const sent = Array.from({ length: 6 }, (_, index) => ({ host: "a", value: BigInt(index) }));
      for (const value of sent) await producer.send({ value });
      const messages = await receive(consumer, sent.length);
      for (const message of messages) {
        expect(() => message.value).toThrowError(expect.objectContaining({ code: "SCHEMA_SERIALIZATION" }));
        expect(message.data).toEqual(
          Buffer.from(first.encode(sent[messages.indexOf(message)] ?? { host: "", value: 0n })),
        );
      }
      await consumer.acknowledge(messages.slice(1));
      for (let delivery = 0; delivery < 2; delivery += 1) {
        const again = delivery === 0 ? messages[0] : await consumer.receive({ timeoutMs: 20_000 });
        if (again !== undefined) consumer.negativeAcknowledge(again);
      }
      const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "undertaker" });
      expect((await dead.receive({ timeoutMs: 20_000 })).data).toEqual(messages[0]?.data);
    },
  );

  behaviour("blocks only the affected topic while a schema lookup hangs", async (context) => {
    const proxy = await context.startProxy();
    const topics = [context.newTopic(), context.newTopic()] as const;
    let hangs = true;
    proxy.onFrame(({ type, command }) => {
      const isAsked =
        hangs && type === "GET_SCHEMA" && (command.body as { readonly topic?: string }).topic === topics[0];
      return isAsked ? { kind: "drop" } : { kind: "pass" };
    });
    const producers = context.connect();
    for (const topic of topics) {
      const producer = await producers.createProducer({ topic, schema: Schema.int32 });
      await producer.send({ value: 5 });
    }
    const client = context.connect({
      serviceUrl: proxy.serviceUrl,
      operationTimeoutMs: 3000,
      lookupTimeoutMs: 1000,
    });
    const consumer = await client.subscribe({
      topics,
      subscription: "s",
      schema: Schema.autoConsume,
      subscriptionInitialPosition: "Earliest",
    });
    const [found] = await receive(consumer, 1);
    expect([found?.topic, found?.value?.value]).toEqual([topics[1], 5]);
    hangs = false;
    const [late] = await receive(consumer, 1);
    expect([late?.topic, late?.value?.value]).toEqual([topics[0], 5]);
  });

  behaviour(
    "gives autoConsume the bytes of a message without a schema version, also in its copies",
    async (context) => {
      const { connect, topic } = context;
      const client = connect();
      const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "audit" };
      const schema = Schema.autoConsume;
      const raw = await client.createProducer({ topic });
      const numbers = await client.createProducer({ topic, schema: Schema.int32 });
      const consumer = await client.subscribe({
        topic,
        subscription: "s",
        schema,
        retryEnable: true,
        deadLetterPolicy,
      });
      await numbers.send({ value: 5 });
      await raw.send({ value: Buffer.from("test") });
      const expected = [
        { schema: { type: "INT32" }, value: 5 },
        { schema: { type: "NONE" }, value: Buffer.from("test") },
      ];
      for (let round = 0; round < 2; round++) {
        const messages = await receive(consumer, 2);
        expect(messages.map(({ value }) => value)).toMatchObject(expected);
        for (const message of messages) await consumer.reconsumeLater(message, 0);
      }
      const audit = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "audit", schema });
      expect((await receive(audit, 2)).map(({ value }) => value)).toMatchObject(expected);
    },
  );

  behaviour("fetches schemas over HTTP", async ({ connect, newTopic }) => {
    const client = connect({ serviceUrl: adminUrl });
    const pairs = Schema.keyValue(first, Schema.string);
    for (const schema of [second, pairs, Schema.int32] as readonly Schema<unknown>[]) {
      const topic = `${newTopic()}+%41`;
      const value = schema === second ? { host: "a", value: 1n, unit: "K" } : schema === pairs ? PAIR : 5;
      const consumer = await client.subscribe({ topic, subscription: "s", schema: Schema.autoConsume });
      const producer = await client.createProducer({ topic, schema });
      await producer.send({ value });
      expect(structuredClone((await consumer.receive({ timeoutMs: 20_000 })).value?.value)).toEqual(value);
      await expect(client.createProducer({ topic, schema: Schema.boolean })).rejects.toMatchObject({
        schemaVersion: 0n,
      });
    }
  });

  behaviour("fetches each topic's schema for a multi-topic consumer", async ({ connect, newTopic }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()] as const;
    const consumer = await client.subscribe({ topics, subscription: "s", schema: Schema.autoConsume });
    const readings = await client.createProducer({ topic: topics[0], schema: first });
    const numbers = await client.createProducer({ topic: topics[1], schema: Schema.int32 });
    await readings.send({ value: { host: "a", value: 1n } });
    await numbers.send({ value: 5 });
    const records = (await receive(consumer, 2)).map(({ value }) => value?.value);
    expect(records).toContainEqual(5);
    expect(records).toContainEqual(expect.objectContaining({ host: "a" }));
  });
});

onEachBroker("a key/value schema", (behaviour) => {
  behaviour("routes by key with SEPARATED encoding", async ({ connect, admin, topic }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const schema = Schema.keyValue(Schema.string, Schema.int32, "SEPARATED");
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, schema, batchingEnabled: false });
    const pairs: KeyValue<string, number>[] = Array.from({ length: 12 }, (_, index) => ({
      key: `k${index % 4}`,
      value: index,
    }));
    for (const value of pairs) await producer.send({ value });
    const messages = await receive(consumer, pairs.length);
    const partitions = new Map(messages.map(({ keyBytes, messageId }) => [String(keyBytes), messageId.partitionIndex]));
    for (const { keyBytes, messageId, value } of messages) {
      expect(messageId.partitionIndex).toBe(partitions.get(String(keyBytes)));
      expect(value?.key).toBe(String(keyBytes));
    }
    expect(messages.map(({ value }) => value?.value).toSorted((a, b) => Number(a) - Number(b))).toEqual(
      pairs.map(({ value }) => value),
    );
  });

  behaviour("allows a null key or value", async ({ connect, newTopic }) => {
    const client = connect();
    for (const encoding of ["INLINE", "SEPARATED"] as const) {
      const topic = newTopic();
      const schema = Schema.keyValue(Schema.string, Schema.string, encoding);
      const consumer = await client.subscribe({ topic, subscription: "s", schema });
      const producer = await client.createProducer({ topic, schema });
      const pairs = [
        { key: "k", value: null },
        { key: null, value: "v" },
        { key: "", value: "" },
      ];
      await Promise.all(pairs.map((value) => producer.send({ value })));
      expect(values(await receive(consumer, pairs.length))).toEqual(pairs);
    }
  });
});

onEachBroker("Schema.autoConsume", (behaviour) => {
  behaviour("lets a consumer that subscribes at the same moment register its schema", async (context) => {
    const { admin, topic } = context;
    const client = context.connect();
    // So the broker gets both requests in one read.
    await first.load?.();
    await client.subscribe({ topic, subscription: "first", schema: Schema.autoConsume });
    await Promise.all([
      client.subscribe({ topic, subscription: "any", schema: Schema.autoConsume }),
      client.subscribe({ topic, subscription: "typed", schema: first }),
    ]);
    expect(await admin.schemas.getSchemaInfo(topic)).toMatchObject({ type: "AVRO" });
  });
});

onEachBroker("Schema.autoProduceBytes", (behaviour) => {
  behaviour("validates payloads against the topic's schema", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s", schema: first });
    const producer = await client.createProducer({ topic, schema: Schema.autoProduceBytes });
    await producer.send({ value: first.encode({ host: "a", value: 1n }) });
    expect(values(await receive(consumer, 1))).toEqual([{ host: "a", value: 1n }]);
    const refused = producer.send({ value: Buffer.from("no") });
    await expect(refused).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
  });

  behaviour("accepts any payload when the topic has no schema", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s", schema: Schema.autoConsume });
    const producer = await client.createProducer({ topic, schema: Schema.autoProduceBytes });
    await producer.send({ value: Buffer.from("any") });
    const [message] = await receive(consumer, 1);
    expect(message?.value).toMatchObject({ schema: { type: "NONE" }, value: Buffer.from("any"), fields: [] });
  });
});

onEachBroker("a per-message schema", (behaviour) => {
  behaviour("is registered and batched separately without reordering messages", async ({ connect, topic }) => {
    const client = connect();
    const any = await client.subscribe({ topic, subscription: "s", schema: Schema.autoConsume });
    const producer = await client.createProducer({ topic, schema: first, batchingMaxPublishDelayMs: 1000 });
    await second.load();
    const sends = [
      producer.send({ value: { host: "0", value: 0n } }),
      producer.send({ value: { host: "1", value: 1n, unit: "K" }, schema: second }),
      producer.send({ value: { host: "2", value: 2n, unit: null }, schema: second }),
      producer.send({ value: { host: "3", value: 3n } }),
    ];
    await producer.flush();
    const ids = await Promise.all(sends);
    expect(ids.map(({ batchIndex }) => batchIndex)).toEqual([-1, 0, 1, -1]);
    const messages = await receive(any, sends.length);
    expect(messages.map(({ schemaVersion }) => schemaVersion?.at(-1))).toEqual([0, 1, 1, 0]);
    expect(messages.map(({ value }) => value?.get("host"))).toEqual(["0", "1", "2", "3"]);
  });

  behaviour("fails only its own message when it is incompatible", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s", schema: first });
    const producer = await client.createProducer({ topic, schema: first });
    const incompatible = Schema.avro(INCOMPATIBLE);
    await incompatible.load();
    const sends = [
      producer.send({ value: { host: "0", value: 0n } }),
      producer.send({ value: { value: "x" }, schema: incompatible }),
      producer.send({ value: { host: "2", value: 2n } }),
    ];
    const outcomes = await Promise.allSettled(sends);
    expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
    expect(outcomes[1]).toMatchObject({ reason: { code: "INCOMPATIBLE_SCHEMA" } });
    expect(values(await receive(consumer, 2))).toEqual([
      { host: "0", value: 0n },
      { host: "2", value: 2n },
    ]);
  });

  behaviour("is preserved in a dead letter", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "undertaker" },
    });
    const producer = await client.createProducer({ topic, schema: first });
    await second.load();
    await producer.send({ value: { host: "a", value: 1n, unit: "K" }, schema: second, key: "k" });
    for (let delivery = 0; delivery < 2; delivery += 1) {
      consumer.negativeAcknowledge(await consumer.receive({ timeoutMs: 20_000 }));
    }
    const dead = await client.subscribe({
      topic: `${topic}-s-DLQ`,
      subscription: "undertaker",
      schema: Schema.autoConsume,
    });
    const deadLetter = await dead.receive({ timeoutMs: 20_000 });
    expect([deadLetter.key, deadLetter.value?.schema.type, deadLetter.value?.get("unit")]).toEqual(["k", "AVRO", "K"]);
  });
});
