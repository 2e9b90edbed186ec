// @module-tag long-on-pulsar
import { type PulsarClient, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const json = (validator: z.ZodType) => Schema.json({ validator });
const order = (fields: z.ZodRawShape) => json(z.object({ id: z.string(), ...fields }));
const text = z.string();
const [optional, withDefault] = [text.optional(), text.default("none")];
const definitionOf = (info: { schemaData: Uint8Array } | undefined) =>
  JSON.parse(Buffer.from(info?.schemaData ?? []).toString());

/** Declares the Avro types alone, as earlier releases do. */
const withoutShape = ({ info }: Schema<unknown>) =>
  Schema.json<unknown>({
    definition: JSON.stringify(definitionOf(info), (key, value) => (key === "pw-shape" ? undefined : value)),
  });

async function start(client: PulsarClient, topic: string, ...schemas: Schema<unknown>[]) {
  for (const schema of schemas) {
    await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared", schema });
    await client.createProducer({ topic, schema });
  }
}

function watchWarnings() {
  const warnings: string[] = [];
  return { warnings, logger: { debug() {}, info() {}, error() {}, warn: (line: string) => void warnings.push(line) } };
}

onEachBroker("shapes of validators", (behaviour) => {
  behaviour("makes an optional field required by way of a default", async ({ admin, connect, topic }) => {
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    await start(client, topic, order({ note: optional }));
    await expect(start(client, topic, order({ note: text }))).rejects.toThrow(
      /"note" may be missing.*give it a default/,
    );
    const last = order({ note: text, tip: z.int().default(1) });
    await start(client, topic, order({ note: withDefault }), last, last);
    // Other clients see the new field.
    expect(definitionOf(await admin.schemas.getSchemaInfo(topic)).fields[2]).toEqual({
      name: "tip",
      type: "long",
      default: 1,
    });
    await expect(start(client, topic, order({ note: text, tip: withDefault }))).rejects.toThrow(
      '"tip" changed its type',
    );
  });

  behaviour("refuses a default in place of a null that was written", async ({ connect, topic }) => {
    const nullish = order({ note: text.nullish() });
    const client = connect();
    await start(client, topic, withoutShape(nullish), nullish, withoutShape(nullish));
    await expect(start(client, topic, order({ note: withDefault }))).rejects.toThrow("null cannot be read as string");
  });

  behaviour("checks changes to an intersection that was registered untyped", async ({ connect, topic }) => {
    const events = (cents: z.ZodType) =>
      z.object({ id: text }).and(z.union([z.object({ cents }), z.object({ reason: text })]));
    const { warnings, logger } = watchWarnings();
    const client = connect({ logger });
    const untyped = withoutShape(order({ event: z.unknown() }));
    await start(client, topic, untyped);
    await expect(start(client, topic, order({ event: text }))).rejects.toThrow(/an untyped value.*ALWAYS_COMPATIBLE/);
    await start(client, topic, order({ event: events(z.int()) }), untyped);
    expect(warnings).toEqual([expect.stringContaining('allows other types for field "event"')]);
    await expect(start(client, topic, order({ event: events(text) }))).rejects.toThrow(
      '"event.cents" changed its type',
    );
  });

  behaviour("compares each half of a pair", async ({ connect, topic }) => {
    const pair = (note: z.ZodType) => Schema.keyValue(Schema.string, order({ note }));
    await start(connect(), topic, pair(optional), pair(withDefault), pair(optional));
    await expect(start(connect(), topic, pair(z.int().default(1)))).rejects.toThrow('"note" changed its type');
  });

  behaviour("warns a consumer of a conflict that the broker misses", async ({ connect, topic }) => {
    const { warnings, logger } = watchWarnings();
    await start(connect({ logger }), topic, ...[withDefault, optional, text].map((note) => order({ note })));
    await expect
      .poll(() => warnings, { timeout: 20_000 })
      .toEqual([expect.stringContaining('field "note" may be missing')]);
  });

  behaviour("warns a consumer whose default hides a renamed field", async ({ connect, topic: name }) => {
    const { warnings, logger } = watchWarnings();
    const client = connect({ logger });
    await start(client, name, order({ cents: z.int() }));
    const validator = z.object({ id: text, total: z.int() });
    const topic = defineTopic({ name, validator, whenMissing: { total: (stored) => stored.cents } });
    await client.subscribe({ topic, subscription: "filled" });
    await client.subscribe({ topic: name, subscription: "hidden", schema: order({ amount: z.int().default(0) }) });
    await expect
      .poll(() => warnings, { timeout: 20_000 })
      .toEqual([expect.stringMatching(/"amount".*"cents".*whenMissing/)]);
  });

  behaviour("refuses a change that makes one kind look like another", async ({ connect, topic }) => {
    const kind = (type: string, fields = {}) => z.object({ type: z.literal(type), ...fields });
    const events = (deleted: object) =>
      json(z.union([kind("created"), kind("cancelled", { reason: text }), kind("deleted", deleted)]));
    await start(connect(), topic, events({}));
    const options = { topic, schema: events({ reason: text }) };
    await expect(connect().createProducer(options)).rejects.toThrow('"reason"');
    await expect(connect().subscribe({ ...options, subscription: "new" })).rejects.toThrow('"reason"');
  });

  behaviour("does not register an older definition again after an upgrade", async ({ admin, connect, topic }) => {
    const [older, newer] = [order({ note: text.nullish() }), order({ note: text.nullish(), tip: withDefault })];
    await start(connect(), topic, withoutShape(older), withoutShape(newer), older);
    expect(await admin.schemas.getAllSchemas(topic)).toHaveLength(2);
  });

  behaviour("keeps a producer's version through a reconnect", async ({ admin, connect }) => {
    const namespace = `public/shapes-${crypto.randomUUID()}`;
    const policies = {
      is_allow_auto_update_schema: false,
      schema_compatibility_strategy: "ALWAYS_COMPATIBLE",
    } as const;
    await admin.namespaces.createNamespace(namespace, { policies });
    const topic = `persistent://${namespace}/t`;
    await admin.schemas.createSchema(topic, order({ note: optional }));
    await admin.schemas.createSchema(topic, order({ note: optional, tip: optional }));
    const create = () => connect().createProducer({ topic, schema: order({ note: withDefault }) });
    const producer = await create();
    await admin.schemas.createSchema(topic, order({ note: optional, tip: text }));
    await expect(create()).rejects.toThrow("auto updating is disabled");
    await admin.topics.unload(topic);
    await producer.send({ value: { id: "a" } });
  });

  for (const [strategy, accepted, refused] of [
    ["BACKWARD", { cents: z.number() }, { cents: z.number(), tip: z.int() }],
    ["FORWARD", { cents: z.int(), tip: z.int() }, { cents: z.int() }],
    ["FULL_TRANSITIVE", { cents: z.int(), tip: z.int().default(0) }, { cents: z.int(), tip: z.int() }],
  ] as const) {
    behaviour(`repeats the check with the strategy ${strategy}`, async ({ admin, connect }) => {
      const namespace = `public/shapes-${crypto.randomUUID()}`;
      await admin.namespaces.createNamespace(namespace, { policies: { schema_compatibility_strategy: strategy } });
      const client = connect();
      const create = (fields: z.ZodRawShape) =>
        client.createProducer({ topic: `persistent://${namespace}/t`, schema: order(fields) });
      await create({ a: optional, b: withDefault, cents: z.int() });
      await create({ a: withDefault, b: optional, ...accepted });
      await expect(create({ a: withDefault, b: optional, ...refused })).rejects.toThrow(
        `"tip" was added or removed without a default (strategy ${strategy})`,
      );
    });
  }

  behaviour("leaves new fields to an administrator where auto-update is off", async ({ admin, connect }) => {
    const namespace = `public/shapes-${crypto.randomUUID()}`;
    await admin.namespaces.createNamespace(namespace, { policies: { is_allow_auto_update_schema: false } });
    const name = `persistent://${namespace}/t`;
    const define = (fields: z.ZodRawShape) =>
      defineTopic({ name, validator: z.object({ id: text, extra: z.unknown(), ...fields }) });
    const client = connect();
    await admin.schemas.createSchema(name, withoutShape(order({ extra: z.unknown(), note: optional })));
    for (const note of [optional, withDefault]) await client.createProducer({ topic: define({ note }) });
    const topic = define({ note: withDefault, tip: optional });
    await expect(client.createProducer({ topic })).rejects.toThrow("auto updating is disabled");
    await admin.schemas.registerDefinition(topic);
    await admin.schemas.registerDefinition(topic);
    await client.createProducer({ topic });
    expect(await admin.schemas.getAllSchemas(name)).toHaveLength(2);
    const conflict = { code: "CONFLICT", message: expect.stringContaining('field "note" changed its type') };
    await expect(admin.schemas.registerDefinition(define({ note: z.int() }))).rejects.toMatchObject(conflict);
  });

  behaviour("joins a topic whose client declares every field nullable", async ({ admin, connect, topic }) => {
    const foreign = (id: unknown, cents?: null) =>
      Schema.json<unknown>({
        definition: {
          type: "record",
          name: "Order",
          fields: [
            { name: "id", type: id },
            { name: "cents", type: ["null", "int"], default: cents },
          ],
        },
      });
    const { warnings, logger } = watchWarnings();
    const client = connect({ logger });
    await start(client, topic, foreign(["null", "string"]), order({ cents: z.int() }));
    expect(await admin.schemas.getAllSchemas(topic)).toHaveLength(1);
    expect(warnings).toEqual([expect.stringContaining('allows null for field "id"')]);
    await expect(start(client, topic, order({ cents: text }))).rejects.toThrow(
      /"cents" changed its type.*pulsewire schemas generate/,
    );
    await expect(start(client, `${topic}-2`, foreign("string", null), order({ cents: z.int() }))).rejects.toThrow(
      '"cents" may be missing',
    );
  });

  behaviour("ignores the shape of a definition that was copied and edited", async ({ connect, topic }) => {
    const definition = definitionOf(order({ note: text.nullish() }).info);
    definition.fields[0].type = "long";
    await expect(
      start(connect(), topic, Schema.json<unknown>({ definition }), order({ note: optional })),
    ).rejects.toThrow('"id" changed its type');
  });

  behaviour(
    "warns once of a validator without a description, and still validates",
    async ({ admin, connect, topic: name }) => {
      const list = (): z.ZodType => z.object({ id: text, next: z.lazy(list).optional() });
      const topic = defineTopic({ name, validator: list() });
      const { warnings, logger } = watchWarnings();
      const client = connect({ logger });
      const values: unknown[] = [];
      await client.createWorker({ topic, subscription: "s", handler: (value) => void values.push(value) });
      const producer = await client.createProducer({ topic });
      await expect(producer.send({ value: { id: 1 } })).rejects.toThrow("id: ");
      await producer.send({ value: { id: "a", next: { id: "b" } } });
      await expect.poll(() => values, { timeout: 20_000 }).toEqual([{ id: "a", next: { id: "b" } }]);
      expect(warnings).toEqual([expect.stringContaining(`no schema can be derived from the validator of ${name}`)]);
      await expect(admin.schemas.registerDefinition(topic)).rejects.toThrow("a definition that registers a schema");
    },
  );
});
