import { consumerTopics, producerTopics } from "@pulsewire/admin";
import { applyChanges, planCluster, readCluster } from "@pulsewire/admin/internal";
import { type Producer, Schema } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { expect } from "vitest";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

type Context = BehaviourContext<BehaviourBroker>;

const nullable = (name: string, type: unknown) => ({ name, type: ["null", type], default: null });
const definition = {
  type: "record",
  name: "Foo",
  namespace: "shop",
  fields: [nullable("name", "string"), nullable("value", "int")],
};
const java = Schema.json<object>({ definition });
const same = { name: z.string().nullish(), value: z.int().nullish() };
const added = z.object({ ...same, note: z.string().optional() });
const widened = z.object({ ...same, value: z.number().nullish() });
const retyped = z.object({ ...same, value: z.string().nullish() });
const FURTHER_FIELD = { code: "INCOMPATIBLE_SCHEMA", message: expect.stringMatching(/field "note".*avroDefinition/) };
const MISFIT = {
  code: "SCHEMA_SERIALIZATION",
  message: expect.stringMatching(/does not fit the schema.*value must be/),
};
const withFields = (...fields: object[]) => Schema.json<object>({ definition: { ...definition, fields } });
const refusal = (topic: string) => ({
  code: "INCOMPATIBLE_SCHEMA",
  message: expect.stringContaining(`so run "pulsewire schemas generate ${topic}"`),
});

async function setPolicy({ admin, namespace }: Context, name: string, body: unknown): Promise<void> {
  const path = `/admin/v2/namespaces/${namespace}/${name}`;
  await admin.request(name === "isAllowAutoUpdateSchema" ? "POST" : "PUT", path, { body });
  await eventually(async () => expect(await admin.request("GET", path)).toBe(body));
}

async function reconnect({ admin }: Context, producer: Producer<unknown>): Promise<void> {
  const ready = new Promise<void>((resolve) =>
    producer.on("stateChange", ({ state }) => state === "ready" && resolve()),
  );
  await admin.topics.unload(producer.topic);
  await ready;
}

async function setUp(context: Context, strategy: string) {
  await setPolicy(context, "schemaCompatibilityStrategy", strategy);
  const warnings: string[] = [];
  const client = context.connect({ logger: { ...silentLogger, warn: (text) => void warnings.push(text) } });
  return {
    client,
    warnings,
    /** Returns a definition for a new topic that has the owner's schema. */
    join: async (validator: z.ZodObject, schema: Schema<never> = java as never) => {
      const name = context.newTopic();
      await client.createProducer({ topic: name, schema });
      return defineTopic({ name, validator });
    },
    /** Connects as the owner's consumer, which the broker checks against the latest version. */
    listen: ({ name }: { name: string }) =>
      client.subscribe({ topic: name, subscription: "owner", subscriptionType: "Shared", schema: java }),
    versionsOf: async ({ name }: { name: string }) => (await context.admin.schemas.getAllSchemas(name)).length,
  };
}

onEachBroker("a definition beside another client's schema", (behaviour) => {
  const strategies = ["BACKWARD", "FORWARD", "FULL"].flatMap((name) => [name, `${name}_TRANSITIVE`]);
  for (const strategy of [...strategies, "ALWAYS_COMPATIBLE", "ALWAYS_INCOMPATIBLE"]) {
    behaviour(`keeps that schema and stores only values that fit it under ${strategy}`, async (context) => {
      const { client, join, listen, versionsOf, warnings } = await setUp(context, strategy);
      const topic = await join(widened);
      const producerOf = (validator: z.ZodObject) =>
        client.createProducer({ topic: defineTopic({ name: topic.name, validator }) });
      await expect(producerOf(added)).rejects.toMatchObject(FURTHER_FIELD);
      await expect(producerOf(added.required())).rejects.toMatchObject(FURTHER_FIELD);
      await expect(producerOf(retyped)).rejects.toMatchObject(refusal(topic.name));
      await producerOf(z.object({ name: z.string() }));

      const reader = await client.subscribe({ topic: topic.name, subscription: "raw" });
      const producer = await client.createProducer({ topic });
      for (const value of [1.5, 2 ** 31])
        await expect(producer.send({ value: { value } })).rejects.toMatchObject(MISFIT);
      await producer.send({ value: { value: 1 } });
      expect(String((await reader.receive()).data)).toBe('{"value":1}');
      // That strategy refuses every consumer with a schema.
      if (strategy !== "ALWAYS_INCOMPATIBLE") await listen(topic);
      expect([await versionsOf(topic), warnings]).toEqual([1, []]);
    });
  }

  behaviour("sends a further field once it is pinned, and lets a consumer have it", async (context) => {
    const { admin, topic: name } = context;
    const { client, versionsOf, warnings } = await setUp(context, "FULL");
    await admin.topics.createPartitionedTopic(name, 2);
    await admin.schemas.createSchema(name, java);
    const topic = defineTopic({ name, validator: added });
    await expect(client.createProducer({ topic })).rejects.toMatchObject(FURTHER_FIELD);
    await expect(admin.schemas.registerDefinition(topic)).rejects.toMatchObject({ ...FURTHER_FIELD, code: "CONFLICT" });
    const consumer = await client.subscribe({ topic, subscription: "node" });
    const withNote = { ...definition, fields: [...definition.fields, nullable("note", "string")] };
    const versions = [];
    for (const avroDefinition of [definition, withNote]) {
      const producer = await client.createProducer({ topic: defineTopic({ name, validator: added, avroDefinition }) });
      await producer.send({ value: { note: "new" } });
      expect((await consumer.receive()).value).toEqual({ note: "new" });
      versions.push(await versionsOf({ name }));
    }
    expect([versions, warnings]).toEqual([[1, 2], []]);
  });

  for (const encoding of ["INLINE", "SEPARATED"] as const) {
    behaviour(`checks both halves of a pair that is ${encoding}`, async (context) => {
      const { client, join, versionsOf } = await setUp(context, "BACKWARD");
      const { name } = await join(widened, Schema.keyValue(java, java, encoding) as never);
      const producerOf = (validator: z.ZodObject) => {
        const half = Schema.json({ validator });
        return client.createProducer({ topic: name, schema: Schema.keyValue(half, half, encoding) });
      };
      await expect(producerOf(added)).rejects.toMatchObject(FURTHER_FIELD);
      const producer = await producerOf(widened);
      for (const half of ["key", "value"]) {
        const sent = producer.send({ value: { key: null, value: null, [half]: { value: 1.5 } } });
        await expect(sent).rejects.toMatchObject({ ...MISFIT, cause: { issues: [{ path: [half, "value"] }] } });
      }
      await producer.send({ value: { key: { value: 1 }, value: null } });
      expect(await versionsOf({ name })).toBe(1);
    });
  }

  behaviour("checks a message's own schema, and a partition that starts lazily", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    await admin.schemas.createSchema(topic, java);
    const schema = Schema.json({ validator: widened });
    const client = connect();
    const lazy = await client.createProducer({ topic, schema, lazyStartPartitionedProducers: true });
    for (const key of "abcdef") await expect(lazy.send({ key, value: { value: 1.5 } })).rejects.toMatchObject(MISFIT);
    await lazy.send({ value: null });
    await lazy.send({ value: Buffer.from("no JSON"), schema: Schema.bytes });

    const producer = await client.createProducer({ topic, schema: java });
    await expect(producer.send({ schema, value: { value: 1.5 } })).rejects.toMatchObject(MISFIT);
    await producer.send({ schema, value: { value: 1 } });
    const further = producer.send({ schema: Schema.json({ validator: added }), value: {} });
    await expect(further).rejects.toMatchObject(FURTHER_FIELD);
  });

  behaviour("keeps a transaction with such a value from committing", async (context) => {
    const { client, join } = await setUp(context, "FULL");
    const producer = await client.createProducer({ topic: await join(widened) });
    const transaction = await client.newTransaction();
    await expect(producer.send({ value: { value: 1.5 } }, { transaction })).rejects.toMatchObject(MISFIT);
    await expect(transaction.commit()).rejects.toMatchObject({ code: "TRANSACTION_HAS_OPERATION_FAILED" });
  });

  behaviour("follows the owner's new version at a reconnect, unless that lacks a field", async (context) => {
    const { client, join, versionsOf } = await setUp(context, "BACKWARD");
    const topic = await join(widened);
    const producer = await client.createProducer({ topic });
    const send = (value: number) => producer.send({ value: { value } });
    const register = async (...fields: object[]) => {
      await context.admin.schemas.createSchema(topic.name, withFields(...fields));
      await reconnect(context, producer);
    };
    await register(nullable("name", "string"), nullable("value", "long"));
    await send(2 ** 31);
    await expect(send(1.5)).rejects.toMatchObject(MISFIT);
    await register(nullable("value", "double"));
    await expect(send(1.5)).rejects.toMatchObject(MISFIT);
    expect(await versionsOf(topic)).toBe(3);
  });

  behaviour("does not register its schema again if the owner's has replaced it meanwhile", async (context) => {
    const { admin, topic: name } = context;
    const { client, listen } = await setUp(context, "BACKWARD");
    const producer = await client.createProducer({ topic: defineTopic({ name, validator: widened }) });
    await admin.schemas.deleteSchema(name);
    await admin.schemas.createSchema(name, java);
    await reconnect(context, producer);
    await expect(producer.send({ value: { value: 1.5 } })).rejects.toMatchObject(MISFIT);
    await listen({ name });
  });

  behaviour("ignores the version with the probe field of 0.2.0", async (context) => {
    const { client, join, versionsOf } = await setUp(context, "ALWAYS_COMPATIBLE");
    const topic = await join(widened);
    const probe = { name: "pulsewire_strategy_probe", type: "null" };
    const fields = [nullable("name", "string"), nullable("value", "double"), probe];
    await context.admin.schemas.createSchema(
      topic.name,
      Schema.json({ definition: { type: "record", name: "Value", fields } }),
    );
    const producer = await client.createProducer({ topic });
    await expect(producer.send({ value: { value: 1.5 } })).rejects.toMatchObject(MISFIT);
    expect(await versionsOf(topic)).toBe(2);
  });

  for (const [what, validator] of Object.entries({
    value: widened,
    field: widened.extend(added.pick({ note: true }).shape),
  })) {
    behaviour(`stores retries and dead letters with a ${what} that their topics' schema lacks`, async (context) => {
      const { admin, connect, newTopic, topic: name } = context;
      const client = connect({ logger: { ...silentLogger } });
      const topics = { deadLetterTopic: newTopic(), retryLetterTopic: newTopic() };
      for (const each of Object.values(topics)) await client.createProducer({ topic: each, schema: java });
      const consumer = await client.subscribe({
        topic: defineTopic({ name, validator }),
        subscription: "node",
        subscriptionType: "Shared",
        retryEnable: true,
        deadLetterPolicy: { maxRedeliverCount: 1, ...topics },
      });
      const dead = await client.subscribe({ topic: topics.deadLetterTopic, subscription: "dead" });
      // A message without a schema is copied with the consumer's.
      await (await client.createProducer({ topic: name })).send({ value: Buffer.from('{"value":1.5}') });
      for (const _ of [1, 2]) await consumer.reconsumeLater(await consumer.receive(), 1);
      expect(String((await dead.receive()).data)).toBe('{"value":1.5}');
      for (const each of Object.values(topics)) expect(await admin.schemas.getAllSchemas(each)).toHaveLength(1);
    });
  }

  behaviour("declares a Python schema that only its missing properties reveal", async (context) => {
    const { client, join, versionsOf } = await setUp(context, "BACKWARD");
    const { info, ...codec } = Schema.json({
      definition: { type: "record", name: "Foo", fields: [{ name: "value", type: "long" }] },
    });
    for (const value of [z.int(), z.number()]) {
      const topic = await join(z.object({ value }), { ...codec, info: { ...info, properties: {} } } as never);
      await client.createProducer({ topic });
      expect(await versionsOf(topic)).toBe(1);
    }
  });

  for (const strategy of ["BACKWARD", "FULL", "ALWAYS_COMPATIBLE"]) {
    behaviour(`keeps the owner's schema on a repaired topic under ${strategy}`, async (context) => {
      const { admin, topic: name } = context;
      const { client, listen, versionsOf, warnings } = await setUp(context, "ALWAYS_COMPATIBLE");
      const first = widened.extend({ tip: z.int().optional() });
      await admin.schemas.createSchema(name, Schema.json({ validator: first }));
      await admin.schemas.createSchema(name, java);
      await setPolicy(context, "schemaCompatibilityStrategy", strategy);
      const producerOf = (validator: z.ZodObject) => client.createProducer({ topic: defineTopic({ name, validator }) });
      await expect(producerOf(added)).rejects.toMatchObject(FURTHER_FIELD);
      for (const validator of [first, widened]) {
        const producer = await producerOf(validator);
        await expect(producer.send({ value: { value: 1.5 } })).rejects.toMatchObject(MISFIT);
        await producer.send({ value: { value: 1, tip: 2 } });
      }
      await listen({ name });
      expect([await versionsOf({ name }), warnings]).toEqual([2, []]);
    });
  }

  behaviour("refuses the validator of an older version if it cannot write the latest", async (context) => {
    const { admin, topic: name } = context;
    const { client } = await setUp(context, "ALWAYS_COMPATIBLE");
    const validators = [retyped, retyped.extend({ tip: z.int() })];
    for (const validator of validators) await admin.schemas.createSchema(name, Schema.json({ validator }));
    await admin.schemas.createSchema(name, java);
    for (const validator of validators)
      await expect(client.createProducer({ topic: defineTopic({ name, validator }) })).rejects.toMatchObject(
        refusal(name),
      );
  });

  behaviour("keeps a schema that is not JSON under ALWAYS_COMPATIBLE, until createSchema()", async (context) => {
    const { client, join, versionsOf } = await setUp(context, "ALWAYS_COMPATIBLE");
    const [avro, json] = [Schema.avro({ definition }), Schema.json({ validator: widened })];
    const pairOf = (value: unknown) => Schema.keyValue(Schema.string, value as never);
    for (const [owner, own] of [
      [avro, json],
      [Schema.string, json],
      [pairOf(java), json],
      [java, pairOf(json)],
      [pairOf(avro), pairOf(json)],
    ] as Schema<never>[][]) {
      const { name } = await join(widened, owner);
      const create = () => client.createProducer({ topic: name, schema: own as Schema<never> });
      await expect(create()).rejects.toMatchObject({
        code: "INCOMPATIBLE_SCHEMA",
        message: expect.stringMatching(/has the type.*createSchema/),
      });
      expect(await versionsOf({ name })).toBe(1);
      await context.admin.schemas.createSchema(name, own as Schema<never>);
      await create();
    }
  });

  behaviour("keeps using its own version after one that is not JSON", async (context) => {
    const { client, versionsOf } = await setUp(context, "ALWAYS_COMPATIBLE");
    const topic = defineTopic({ name: context.topic, validator: widened });
    const producer = await client.createProducer({ topic });
    await client.createProducer({ topic: topic.name, schema: Schema.string });
    await reconnect(context, producer);
    await producer.send({ value: { value: 1.5 } });
    expect(await versionsOf(topic)).toBe(2);
  });

  behaviour("does not bring a deleted version back, and reconnects once it fits again", async (context) => {
    const { admin, topic: name } = context;
    const { client, listen, warnings } = await setUp(context, "BACKWARD");
    const topic = defineTopic({ name, validator: added });
    const producer = await client.createProducer({ topic });
    await admin.schemas.deleteSchema(name);
    await admin.schemas.createSchema(name, java);
    await expect(client.createProducer({ topic })).rejects.toMatchObject(FURTHER_FIELD);
    const ready = reconnect(context, producer);
    await eventually(async () => expect(warnings).toContain("failed to attach, retrying"));
    await listen(topic);
    await admin.schemas.createSchema(name, withFields(...definition.fields, nullable("note", "string")));
    await ready;
    await producer.send({ value: { note: "new" } });
  });

  behaviour("makes plan report a further field, and a consumer that cannot read the schema", async (context) => {
    const { join } = await setUp(context, "BACKWARD");
    const [further, narrow] = [
      await join(added),
      await join(z.object(same), withFields(nullable("name", "string"), nullable("value", "double")) as never),
    ];
    const problemsOf = async (...api: ReturnType<typeof consumerTopics>[]) =>
      (await planCluster(context.admin, await readCluster({ api }), {})).problems.flatMap(({ kind, text }) =>
        kind === "schema" ? text : [],
      );
    expect(await problemsOf(producerTopics({ topic: further }))).toEqual([FURTHER_FIELD.message]);
    expect(await problemsOf(producerTopics({ topic: narrow }))).toEqual([]);
    expect(
      await problemsOf(producerTopics({ topic: narrow }), consumerTopics({ topic: narrow, subscription: "s" })),
    ).toEqual([expect.stringContaining('field "value"')]);
  });

  behaviour("repairs a replaced schema once the topic's schemas are deleted", async (context) => {
    const { client, join } = await setUp(context, "BACKWARD");
    const { name } = await join(widened);
    const listen = () => client.subscribe({ topic: name, subscription: "owner", schema: java });
    const pin = () =>
      client.createProducer({ topic: defineTopic({ name, validator: added, avroDefinition: definition }) });
    await context.admin.schemas.createSchema(name, Schema.json({ validator: widened }));
    await pin();
    await expect(listen()).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
    await context.admin.schemas.deleteSchema(name);
    await pin();
    await listen();
  });

  behaviour("still evolves a topic that has a version from a validator", async (context) => {
    const { client, versionsOf, warnings } = await setUp(context, "BACKWARD");
    const topicWith = (validator: z.ZodObject) => defineTopic({ name: context.topic, validator });
    await client.createProducer({ topic: topicWith(z.object(same).meta({ title: "Foo" })) });
    await client.createProducer({ topic: topicWith(added.meta({ title: "Foo" })) });
    expect([await versionsOf(topicWith(added)), warnings]).toEqual([2, []]);
  });

  behaviour("connects after apply where only administrators register schemas", async (context) => {
    const { admin } = context;
    const { client, join, versionsOf } = await setUp(context, "BACKWARD");
    const topics = [await join(z.object(same)), await join(widened)];
    await setPolicy(context, "isAllowAutoUpdateSchema", false);
    const needs = await readCluster({ api: topics.map((topic) => producerTopics({ topic })) });
    const plan = await planCluster(admin, needs, {});
    expect([...plan.changes, ...plan.problems].filter(({ kind }) => kind === "schema")).toEqual([]);
    expect(
      plan.warnings?.filter((text) => /lock other clients out; run "pulsewire schemas generate/.test(text)),
    ).toHaveLength(2);
    await applyChanges(
      admin,
      needs,
      plan.changes.filter(({ kind }) => kind !== "grant"),
      {},
      () => {},
    );
    for (const topic of topics) {
      await admin.schemas.registerDefinition(topic);
      await client.createProducer({ topic });
      expect(await versionsOf(topic)).toBe(1);
    }
  });

  behaviour("gets no warning from plan once it is pinned", async (context) => {
    const { name } = await (await setUp(context, "FULL")).join(added);
    const topic = defineTopic({ name, validator: added, avroDefinition: definition });
    const needs = await readCluster({ api: [producerTopics({ topic }), consumerTopics({ topic, subscription: "s" })] });
    expect((await planCluster(context.admin, needs, {})).warnings?.filter((text) => text.includes("schema"))).toEqual(
      [],
    );
  });

  behaviour("names the command when it warns a consumer of nulls", async (context) => {
    const { client, join, warnings } = await setUp(context, "FULL");
    await client.subscribe({ topic: await join(z.object({ name: z.string() })), subscription: "node" });
    expect(warnings).toEqual([expect.stringMatching(/allows null for field "name".*schemas generate/)]);
  });

  behaviour("lets the owner listen to an empty topic if it registers no schema", async ({ connect, topic }) => {
    const client = connect();
    const foos = defineTopic({ name: topic, validator: added, avroDefinition: false });
    await client.createWorker({ topic: foos, subscription: "worker", handler: () => {} });
    await client.createReader({ topic: foos, startMessageId: "earliest" });
    await client.subscribe({ topic, subscription: "untyped", schema: Schema.json() });
    const gateway = await serveGateway({ client, allowTopics: [{ topic: foos, subscriptions: ["page"] }] });
    const page = new PulsarWebSocketClient({ serviceUrl: gateway.url.replace("http", "ws") });
    await page.createReader({ topic: foos });
    await page.subscribe({ topic: foos, subscription: "page" });
    try {
      await client.subscribe({ topic, subscription: "owner", schema: java });
    } finally {
      await page.close();
      await gateway.close();
    }
  });

  behaviour("locks the owner out if it comes first unpinned, until the guide's repair", async (context) => {
    const { client } = await setUp(context, "FULL");
    const { topic: name } = context;
    const unpinned = defineTopic({ name, validator: added });
    const listen = () => client.subscribe({ topic: name, subscription: "owner", schema: java });
    await client.createProducer({ topic: unpinned });
    await expect(listen()).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });

    await setPolicy(context, "schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
    await eventually(() =>
      client.createProducer({ topic: defineTopic({ name, validator: added, avroDefinition: definition }) }),
    );
    await setPolicy(context, "schemaCompatibilityStrategy", "FULL");
    await client.createProducer({ topic: unpinned });
    await listen();
  });

  behaviour(
    "locks the owner's listeners out after a producer without a schema, until one has it",
    async ({ connect, topic }) => {
      const client = connect();
      const listen = () => client.subscribe({ topic, subscription: "owner", schema: java });
      await client.createProducer({ topic: defineTopic({ name: topic, validator: added, avroDefinition: false }) });
      await expect(listen()).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
      await client.createProducer({
        topic: defineTopic({ name: topic, validator: added, avroDefinition: definition }),
      });
      await listen();
    },
  );
});
