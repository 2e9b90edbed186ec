import { consumerTopics, producerTopics } from "@pulsewire/admin";
import { applyChanges, planCluster, readCluster } from "@pulsewire/admin/internal";
import { Schema } from "@pulsewire/client";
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
const UNREGISTERED = expect.stringMatching(/field "note" is sent .* not registered.*avroDefinition.*is intended/);
const REPLACED = expect.stringMatching(/replaces the latest schema.*avroDefinition/);
const refusal = (topic: string) => ({
  code: "INCOMPATIBLE_SCHEMA",
  message: expect.stringContaining(`so run "pulsewire schemas generate ${topic}"`),
});

async function setPolicy({ admin, namespace }: Context, name: string, body: unknown): Promise<void> {
  const path = `/admin/v2/namespaces/${namespace}/${name}`;
  await admin.request(name === "isAllowAutoUpdateSchema" ? "POST" : "PUT", path, { body });
  await eventually(async () => expect(await admin.request("GET", path)).toBe(body));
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
    versionsOf: async ({ name }: { name: string }) => (await context.admin.schemas.getAllSchemas(name)).length,
  };
}

onEachBroker("a definition beside another client's schema", (behaviour) => {
  for (const strategy of ["BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FULL", "ALWAYS_COMPATIBLE"]) {
    behaviour(`adds a field without a new version under ${strategy}`, async (context) => {
      const { client, join, versionsOf, warnings } = await setUp(context, strategy);
      const topic = await join(added);
      const producer = await client.createProducer({ topic });
      const consumer = await client.subscribe({ topic, subscription: "node" });
      await client.subscribe({ topic: topic.name, subscription: "owner", schema: java });
      await producer.send({ value: { value: 1, note: "new" } });
      expect((await consumer.receive()).value).toEqual({ value: 1, note: "new" });
      expect([await versionsOf(topic), warnings]).toEqual([1, [UNREGISTERED]]);
    });
  }

  behaviour("warns once of an unregistered field, and registers it once it is pinned", async (context) => {
    const { admin, topic: name } = context;
    const { client, versionsOf, warnings } = await setUp(context, "FULL");
    await admin.topics.createPartitionedTopic(name, 2);
    await admin.schemas.createSchema(name, java);
    const withNote = { ...definition, fields: [...definition.fields, nullable("note", "string")] };
    const versions = [];
    for (const avroDefinition of [undefined, undefined, definition, withNote]) {
      await client.createProducer({ topic: defineTopic({ name, validator: added, avroDefinition }) });
      versions.push(await versionsOf({ name }));
    }
    expect([versions, warnings]).toEqual([[1, 1, 1, 2], [UNREGISTERED]]);
  });

  behaviour("declares that schema under BACKWARD, and warns of a wider field", async (context) => {
    const { client, join, versionsOf, warnings } = await setUp(context, "BACKWARD");
    const topic = await join(widened);
    await client.createProducer({ topic });
    await client.subscribe({ topic, subscription: "node" });
    await client.subscribe({ topic: topic.name, subscription: "owner", schema: java });
    expect(await versionsOf(topic)).toBe(1);
    expect(warnings).toEqual([
      expect.stringMatching(/field "value" .*number cannot be read as integer.*schemas generate/),
    ]);

    const other = await join(retyped);
    await expect(client.createProducer({ topic: other })).rejects.toMatchObject(refusal(other.name));
  });

  behaviour("declares that schema for a half of a pair", async (context) => {
    const { client, join, versionsOf, warnings } = await setUp(context, "BACKWARD");
    for (const validator of [added, widened]) {
      const { name } = await join(validator, Schema.keyValue(Schema.string, java) as never);
      await client.createProducer({ topic: name, schema: Schema.keyValue(Schema.string, Schema.json({ validator })) });
      expect(await versionsOf({ name })).toBe(1);
    }
    expect(warnings).toEqual([UNREGISTERED, expect.stringContaining("does not fit the schema of")]);
  });

  for (const strategy of ["FULL", "FORWARD"]) {
    behaviour(`is refused with a wider field under ${strategy}`, async (context) => {
      const { client, join, versionsOf, warnings } = await setUp(context, strategy);
      const topic = await join(widened);
      await expect(client.createProducer({ topic })).rejects.toMatchObject(refusal(topic.name));
      expect([await versionsOf(topic), warnings]).toEqual([1, []]);
    });
  }

  behaviour("registers a required field under FORWARD, which its own consumers need", async (context) => {
    const { client, join } = await setUp(context, "FORWARD");
    const texts = Schema.json({ definition: { ...definition, fields: [nullable("name", "string")] } });
    const topic = await join(z.object({ name: z.string().nullish(), note: z.string() }), texts as never);
    await client.createProducer({ topic });
    await client.subscribe({ topic, subscription: "node" });
    await client.subscribe({ topic: topic.name, subscription: "owner", schema: texts });
  });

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

  behaviour("is refused under BACKWARD_TRANSITIVE if it cannot read an older version", async (context) => {
    const { client, join } = await setUp(context, "BACKWARD_TRANSITIVE");
    const first = Schema.json({
      definition: { ...definition, fields: [...definition.fields, nullable("note", "boolean")] },
    });
    const topic = await join(widened.extend({ note: z.string().optional() }), first as never);
    await client.createProducer({ topic: topic.name, schema: java });
    await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
  });

  behaviour(
    "registers one version for a wider field under ALWAYS_COMPATIBLE, but apply registers none",
    async (context) => {
      const { client, join, versionsOf } = await setUp(context, "ALWAYS_COMPATIBLE");
      const topic = await join(widened);
      const plan = await planCluster(context.admin, await readCluster({ api: producerTopics({ topic }) }), {});
      expect([...plan.changes, ...plan.problems].filter(({ kind }) => kind === "schema")).toEqual([]);
      for (const _ of [1, 2]) await client.createProducer({ topic });
      await client.subscribe({ topic: topic.name, subscription: "owner", schema: java });
      expect(await versionsOf(topic)).toBe(2);
    },
  );

  behaviour("still evolves a topic that has a version from a validator before another client's", async (context) => {
    const { client, versionsOf, warnings } = await setUp(context, "BACKWARD");
    const topic = defineTopic({ name: context.topic, validator: added });
    await client.createProducer({ topic: defineTopic({ name: topic.name, validator: z.object({ name: same.name }) }) });
    await client.createProducer({ topic: topic.name, schema: java });
    await client.createProducer({ topic });
    expect([await versionsOf(topic), warnings]).toEqual([3, [REPLACED]]);
  });

  behaviour("warns of an unregistered field on such a topic if FULL keeps its schema", async (context) => {
    const { admin, topic: name } = context;
    const { client, versionsOf, warnings } = await setUp(context, "ALWAYS_COMPATIBLE");
    await admin.schemas.createSchema(name, Schema.json({ validator: z.object(same) }));
    await admin.schemas.createSchema(name, java);
    await setPolicy(context, "schemaCompatibilityStrategy", "FULL");
    await client.createProducer({ topic: defineTopic({ name, validator: added }) });
    expect([await versionsOf({ name }), warnings]).toEqual([2, [UNREGISTERED]]);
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
    const topics = [await join(added), await join(widened)];
    await setPolicy(context, "isAllowAutoUpdateSchema", false);
    const needs = await readCluster({ api: topics.map((topic) => producerTopics({ topic })) });
    const plan = await planCluster(admin, needs, {});
    expect([...plan.changes, ...plan.problems].filter(({ kind }) => kind === "schema")).toEqual([]);
    expect(
      plan.warnings?.filter((text) => /lock other clients out; run "pulsewire schemas generate/.test(text)),
    ).toHaveLength(2);
    expect(plan.warnings?.filter((text) => text.includes('field "value"'))).toHaveLength(1);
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
