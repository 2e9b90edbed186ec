import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addCleanup, ONE_CALLER, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll }, { config: { schemaValidationEnforced: true } });
const definition = {
  type: "record",
  name: "Order",
  fields: [
    { name: "id", type: "int" },
    { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
  ],
} as const;

it("publishes records when schema validation is enforced", async () => {
  const topic = broker.topic();
  const schema = Schema.avro(definition);
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  const body = ({ body: { id, at } }: express.Request) => ({ id, at: new Date(at) });
  app.post("/", pulsar.publish({ topic, schema, body, maxBytes: 20, idempotency: ONE_CALLER }));
  app.post("/bytes", pulsar.publish({ topic }));
  const { url } = await serve(app);
  const at = "2030-01-31T12:00:00.000Z";
  const key = { "Idempotency-Key": "k" };
  expect((await post(url, { id: 7, at }, key)).status).toBe(202);
  expect((await post(url, { id: 7, at }, key)).headers.get("idempotent-replayed")).toBe("true");
  expect((await post(url, { id: 8, at }, key)).status).toBe(422);
  const mismatch = await post(url, { id: "seven", at });
  expect(await read(mismatch)).toMatchObject({ status: 422, body: { code: "SCHEMA_SERIALIZATION" } });
  expect(await read(await post(`${url}/bytes`, {}))).toMatchObject({ status: 409 });
  expect(pulsar.client.statistics()).toHaveLength(1);

  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  addCleanup(() => client.close());
  const reader = await client.createReader({ topic, startMessageId: "earliest", schema });
  expect((await reader.readNext()).value).toEqual({ id: 7, at: new Date(at) });
  expect(await reader.hasMessageAvailable()).toBe(false);
});

it("returns 422 for a schema mismatch and 413 for an oversized encoded value", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  const schema = Schema.string;
  const body = ({ body: { text } }: express.Request): unknown => text;
  app.post("/", pulsar.publish({ topic: broker.topic(), schema, body }));
  app.post("/short", pulsar.publish({ topic: broker.topic(), schema, body, maxBytes: 5 }));
  const { url } = await serve(app);
  expect((await post(url, { text: "any" })).status).toBe(202);
  expect(await read(await post(url, { text: 5 }))).toMatchObject({ status: 422 });
  expect(await read(await post(url, {}))).toMatchObject({ status: 422 });
  expect((await post(`${url}/short`, { text: "ééé" })).status).toBe(413);
});

const issues = [{ message: "too large", path: ["a/b", { key: 0 }] }];
const validator = { "~standard": { version: 1, vendor: "test", validate: () => ({ issues }) } } as const;

it.each([
  { schema: Schema.avro(definition), pointers: ["/id", "/at"] },
  { schema: Schema.json({ definition, validator }), pointers: ["/a~1b/0"] },
])("names the fields that do not match the schema: $pointers", async ({ schema, pointers }) => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  app.post("/", pulsar.publish({ topic: broker.topic(), schema }));
  app.post("/limited", pulsar.publish({ topic: broker.topic(), schema, maxBytes: 100 }));
  const { url } = await serve(app);
  const errors = pointers.map((pointer) => ({ pointer, message: expect.any(String) as string }));
  for (const path of ["/", "/limited"]) {
    expect(await read(await post(url + path, { id: "seven" }))).toMatchObject({ status: 422, body: { errors } });
  }
});

it("refuses a misspelt field instead of storing an Avro default", async () => {
  const note = { name: "note", type: ["null", "string"], default: null };
  const line = { type: "record", name: "Line", fields: [note] };
  const lines = { name: "lines", type: { type: "array", items: line }, default: [] };
  const schema = Schema.avro({ type: "record", name: "Order", fields: [note, lines] } as never) as Schema<unknown>;
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  app.post("/named", pulsar.publish({ topic: broker.topic(), schema }));
  app.post("/defined", pulsar.publish({ topic: defineTopic({ name: broker.topic(), schema }) }));
  const { url } = await serve(app);
  for (const path of ["/named", "/defined"]) {
    for (const [body, pointer] of [
      [{ ntoe: "a" }, "/ntoe"],
      [{ note: "a", lines: [{}, { ntoe: "b" }] }, "/lines/1/ntoe"],
    ] as const) {
      expect(await read(await post(url + path, body))).toMatchObject({ status: 422, body: { errors: [{ pointer }] } });
    }
    for (const body of [{}, { note: "a", lines: [{}], other: 1 }])
      expect((await post(url + path, body)).status).toBe(202);
  }
});
