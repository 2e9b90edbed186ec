// @module-tag each-pulsar
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { type Consumer, MemoryCryptoKeyReader, type PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import { cliJson } from "../../src/cli/run-cli.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const order = (...names: string[]): Schema<unknown> =>
  Schema.avro<unknown>({ type: "record", name: "Order", fields: names.map((name) => ({ name, type: "int" })) });

// The id comes last, so that decoding with the wrong schema gives a wrong id.
const full = order("cents", "id");
const idOnly = order("id");
const value = { cents: 100, id: 1 };

const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };
const wait = { timeoutMs: 20_000 };
const LONG = ["long-on-pulsar"];
const shared = { subscription: "s", subscriptionType: "Shared" } as const;
const deadLetterPolicy = { maxRedeliverCount: 2, initialSubscriptionName: "s" };
const retrying = { ...shared, retryEnable: true, deadLetterPolicy };

/** Registers a schema on the retry and dead letter topic, as an earlier release of the application may have. */
async function register(client: PulsarClient, topic: string, schema: Schema<unknown>): Promise<void> {
  for (const suffix of ["RETRY", "DLQ"]) {
    await (await client.subscribe({ ...shared, topic: `${topic}-s-${suffix}`, schema })).close();
  }
}

/** Retries the next message until it is a dead letter, and checks the value of each attempt. */
async function exhaust<T>(consumer: Consumer<T>, expected: unknown): Promise<void> {
  for (let attempt = 0; attempt < 3; attempt++) {
    const message = await consumer.receive(wait);
    expect(message.value).toEqual(expected);
    await consumer.reconsumeLater(message, 0);
  }
}

async function deadValues(client: PulsarClient, topic: string, count: number): Promise<unknown[]> {
  const dead = await client.subscribe({ ...shared, topic: `${topic}-s-DLQ`, schema: Schema.autoConsume });
  return (await receive(dead, count)).map((message) => message.value?.value);
}

for (const kind of ["plain", "partitioned", "scalable"] as const) {
  onEachBroker(
    `a failing worker on a ${kind} topic`,
    (behaviour) => {
      for (const [name, earlier, schema, seen] of [
        ["fewer fields than the writer", undefined, idOnly, { id: 1 }],
        ["more fields than its earlier release", idOnly, full, value],
      ] as const) {
        behaviour(
          `retries and stores a message if it has ${name}`,
          async (context) => {
            const { admin, namespace } = context;
            const topic = kind === "scalable" ? context.topic.replace("persistent:", "topic:") : context.topic;
            await admin.namespaces.setSchemaValidationEnforced(namespace, true);
            for (const each of [topic, `${topic}-s-RETRY`, `${topic}-s-DLQ`]) {
              if (kind === "scalable") await admin.scalableTopics.createScalableTopic(each, 2);
              if (kind === "partitioned") await admin.topics.createPartitionedTopic(each, 2);
            }
            const client = context.connect(quiet);
            const producer = await client.createProducer({ topic, schema: full });
            await producer.send({ value });
            if (earlier !== undefined) await register(client, topic, earlier);
            const values: unknown[] = [];
            const worker = await client.createWorker({
              topic,
              subscription: "s",
              subscriptionInitialPosition: "Earliest",
              schema,
              retry: { mode: "retryTopic", maxAttempts: 3, minDelayMs: 1 },
              handler: (received) => {
                values.push(received);
                throw new Error("no such account");
              },
            });
            await new Promise((resolve) => worker.on("deadLetter", resolve));
            expect(values).toEqual([seen, seen, seen]);
            expect(await deadValues(client, topic, 1)).toEqual([value]);
          },
          undefined,
          kind === "plain" ? [] : LONG,
        );
      }
    },
    { minVersion: kind === "scalable" ? "5.0" : undefined },
  );
}

onEachBroker(
  "a retry or dead letter",
  (behaviour) => {
    behaviour("is stored for a NestJS handler with fewer fields", async (context) => {
      const { topic } = context;
      const client = context.connect();
      const producer = await client.createProducer({ topic, schema: full });
      await register(client, topic, order("cents"));
      const values: unknown[] = [];

      @Controller()
      class Orders {
        @PulsarEvent(topic, {
          subscription: "s",
          schema: idOnly,
          retry: { mode: "retryTopic", maxAttempts: 2, minDelayMs: 1 },
        })
        handle(@Payload() received: unknown): void {
          values.push(received);
          throw new Error("no such account");
        }
      }
      await startNestService(context, [Orders]);
      await producer.send({ value });
      expect(await deadValues(client, topic, 1)).toEqual([value]);
      expect(values).toEqual([{ id: 1 }, { id: 1 }]);
    });

    behaviour("has a schema version if its topic accepts the writer's schema", async ({ connect, topic }) => {
      const client = connect(quiet);
      const producer = await client.createProducer({ topic, schema: full });
      const consumer = await client.subscribe({ ...retrying, topic, schema: idOnly });
      // As in other clients, this consumer declares its schema on the empty retry topic.
      const other = await client.subscribe({ topic: `${topic}-s-RETRY`, subscription: "other", schema: full });
      await producer.send({ value });
      await exhaust(consumer, { id: 1 });
      const dead = await client.subscribe({ ...shared, topic: `${topic}-s-DLQ`, schema: full });
      for (const copy of [await other.receive(wait), await dead.receive(wait)]) {
        expect([copy.value, copy.schemaVersion?.length, copy.properties["pw-schema"]]).toEqual([value, 8, undefined]);
      }
    });

    behaviour(
      "is stored when an older version fails after a newer one",
      async ({ admin, connect, namespace, topic }) => {
        await admin.namespaces.setSchemaCompatibilityStrategy(namespace, "BACKWARD");
        const client = connect(quiet);
        const older = await client.createProducer({ topic, schema: full });
        const newer = await client.createProducer({ topic, schema: idOnly });
        const policy = { ...deadLetterPolicy, deadLetterProducer: { batchingEnabled: true } };
        const consumer = await client.subscribe({ ...retrying, deadLetterPolicy: policy, topic, schema: idOnly });
        await newer.send({ value: { id: 2 } });
        await exhaust(consumer, { id: 2 });
        await older.send({ value });
        await exhaust(consumer, { id: 1 });
        await older.sendMany([{ value }, { value }]);
        await consumer.deadLetter(await receive(consumer, 2));
        expect(await deadValues(client, topic, 4)).toEqual([{ id: 2 }, value, value, value]);
      },
    );

    behaviour("is stored for topics with different schemas or none, with validation enforced", async (context) => {
      await context.admin.namespaces.setSchemaValidationEnforced(context.namespace, true);
      const client = context.connect(quiet);
      const sources = [
        { topic: context.topic, schema: Schema.bytes as Schema<unknown>, sent: Buffer.from("raw") },
        { topic: context.newTopic(), schema: full, sent: value },
        { topic: context.newTopic(), schema: Schema.string as Schema<unknown>, sent: "note" },
      ];
      const topics = sources.map(({ topic }) => topic);
      const consumer = await client.subscribe({ ...retrying, topics, schema: Schema.autoConsume });
      for (let round = 0; round < 2; round++) {
        for (const { topic, schema, sent } of sources) {
          await (await client.createProducer({ topic, schema })).send({ value: sent });
          await exhaust(consumer, expect.objectContaining({ value: sent }));
        }
        // The producer that began without a schema needs one to reconnect, now that the topic has one.
        if (round === 0) await context.admin.topics.unload(`${context.topic}-s-DLQ`);
      }
      expect(await deadValues(client, context.topic, 6)).toEqual([...sources, ...sources].map(({ sent }) => sent));
    });

    behaviour(
      "is stored if clients may not register schemas",
      async ({ admin, connect, namespace, topic, newTopic }) => {
        const client = connect(quiet);
        const producer = await client.createProducer({ topic, schema: full });
        await admin.namespaces.setIsAllowAutoUpdateSchema(namespace, false);
        const policy = { ...deadLetterPolicy, retryLetterTopic: newTopic() };
        const consumer = await client.subscribe({ ...retrying, deadLetterPolicy: policy, topic, schema: idOnly });
        await producer.send({ value });
        await exhaust(consumer, { id: 1 });
        expect(await deadValues(client, topic, 1)).toEqual([value]);
      },
    );

    for (const kind of ["plain", "encrypted"] as const) {
      behaviour(`is replayed with the schema that its topic rejected, if ${kind}`, async (context) => {
        const { topic } = context;
        const client = context.connect(quiet);
        const { publicKey, privateKey } = createRsaKeyPair();
        const cryptoKeyReader = new MemoryCryptoKeyReader({
          defaultPublicKey: publicKey,
          defaultPrivateKey: privateKey,
        });
        const keys = kind === "encrypted" ? { encryptionKeys: ["k"], cryptoKeyReader } : {};
        const producer = await client.createProducer({ topic, schema: full, ...keys });
        await register(client, topic, idOnly);
        const consumer = await client.subscribe({ ...retrying, topic, schema: idOnly, cryptoKeyReader });
        await producer.send({ value });
        await exhaust(consumer, { id: 1 });
        const replay = ["dead-letters", "replay", `${topic}-s-DLQ`, "--all-subscriptions"];
        expect(await cliJson(context, ...replay)).toMatchObject([{ replayed: 1 }]);
        const copy = await consumer.receive(wait);
        expect([copy.value, copy.schemaVersion?.length, copy.properties["pw-schema"]]).toEqual([
          { id: 1 },
          8,
          undefined,
        ]);
      });
    }

    behaviour("ignores a schema property that a publisher sets", async ({ connect, topic }) => {
      const client = connect(quiet);
      const consumer = await client.subscribe({ ...retrying, topic, schema: full });
      const producer = await client.createProducer({ topic, batchingEnabled: false });
      const properties = { "pw-schema": JSON.stringify({ type: "STRING", definitionBase64: "", properties: {} }) };
      await producer.send({ value: full.encode(value), properties, idempotencyKey: "k" });
      await exhaust(consumer, value);
      expect(await deadValues(client, topic, 1)).toEqual([value]);
    });

    behaviour("needs only a few schema requests for many copies at once", async (context) => {
      const { topic } = context;
      const direct = context.connect();
      const producer = await direct.createProducer({ topic, schema: full });
      await register(direct, topic, idOnly);
      const proxy = await context.startProxy();
      let requests = 0;
      proxy.onFrame(({ type }) => {
        if (type === "GET_SCHEMA" || type === "GET_OR_CREATE_SCHEMA") requests += 1;
        return pass;
      });
      const client = context.connect({ serviceUrl: proxy.serviceUrl, memoryLimitBytes: 1000 });
      const consumer = await client.subscribe({ ...retrying, topic, schema: idOnly });
      const count = 500;
      await producer.sendMany(Array.from({ length: count }, () => ({ value })));
      await consumer.reconsumeLater(await receive(consumer, count), 0);
      await consumer.deadLetter(await receive(consumer, count));
      expect(requests).toBeLessThan(10);
    });

    behaviour("does not share the memory limit with the application's sends", async (context) => {
      const { topic } = context;
      const proxy = await context.startProxy();
      const client = context.connect({ serviceUrl: proxy.serviceUrl, memoryLimitBytes: 1500 });
      const consumer = await client.subscribe({ ...retrying, topic });
      const producer = await client.createProducer({ topic });
      const large = { value: Buffer.alloc(1000) };
      await producer.send(large);
      await producer.send(large);
      const [first, second] = [await consumer.receive(wait), await consumer.receive(wait)];
      const held: Uint8Array[] = [];
      // Keeps the first copy pending during the send, and both during the second copy.
      proxy.onFrame(({ type, bytes }) => {
        if (type !== "SEND_RECEIPT" || held.length === 3) return pass;
        return held.push(Buffer.from(bytes)) < 3 ? { kind: "drop" } : { kind: "replace", bytes: held };
      });
      const stored = (count: number) => expect.poll(() => held.length, { timeout: wait.timeoutMs }).toBe(count);
      await Promise.all([
        consumer.reconsumeLater(first, 0),
        stored(1).then(() => Promise.all([producer.send(large), stored(2).then(() => consumer.deadLetter(second))])),
      ]);
    });
  },
  { tags: () => LONG },
);
