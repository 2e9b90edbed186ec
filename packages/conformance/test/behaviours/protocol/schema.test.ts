// @module-tag long-on-pulsar
import { randomBytes } from "node:crypto";
import { namespacePath } from "@pulsewire/admin";
import { serverErrorName, type WireSchema } from "@pulsewire/protocol";
import { schemaTypeToWire } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { subscribe, subscribeError } from "../../../src/raw/raw-consumer.ts";
import { createProducer, producerError } from "../../../src/raw/raw-producer.ts";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

type Field = readonly [name: string, type: unknown, byDefault?: unknown];

const record = (...fields: readonly Field[]): string =>
  JSON.stringify({
    type: "record",
    name: "Point",
    fields: fields.map(([name, type, ...rest]) => ({ name, type, ...(rest.length > 0 ? { default: rest[0] } : {}) })),
  });

const avro = (...fields: readonly Field[]): WireSchema => ({
  name: "Point",
  type: schemaTypeToWire("AVRO"),
  schemaData: Buffer.from(record(...fields)),
});

const x: Field = ["x", "int"];
const first = avro(x);
/** Backward and forward compatible with `first`. */
const compatible = avro(x, ["y", ["null", "int"], null]);
/** Cannot be read with `first`. */
const incompatible = avro(["x", "string"]);
const string: WireSchema = { name: "String", type: schemaTypeToWire("STRING"), schemaData: Buffer.alloc(0) };
const version = (number: number): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(number));
  return bytes;
};

async function topicWithStrategy(context: BehaviourContext<BehaviourBroker>, strategy: string): Promise<string> {
  const namespace = `public/schema-${randomBytes(6).toString("hex")}`;
  await context.admin.namespaces.createNamespace(namespace);
  await context.admin.request("PUT", `${namespacePath(namespace)}/schemaCompatibilityStrategy`, { body: strategy });
  return context.newTopic(namespace);
}

onEachBroker("protocol: schemas", (behaviour) => {
  behaviour("assigns version 0 and reuses it for an identical schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const one = await createProducer(client, topic, { schema: first });
    const two = await createProducer(client, topic, { schema: first });
    expect([one.success.schemaVersion, two.success.schemaVersion].map((bytes) => Buffer.from(bytes ?? []))).toEqual([
      version(0),
      version(0),
    ]);
  });

  behaviour("assigns version 1 to a compatible schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    const { success } = await createProducer(client, topic, { schema: compatible });
    expect(Buffer.from(success.schemaVersion ?? [])).toEqual(version(1));
  });

  behaviour("rejects a producer with an incompatible schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    expect(await producerError(client, topic, { schema: incompatible })).toBe("IncompatibleSchema");
  });

  behaviour("rejects a consumer with an incompatible schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    expect(await subscribeError(client, topic, { schema: incompatible })).toBe("IncompatibleSchema");
  });

  behaviour("rejects a producer with a different schema type", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    expect(await producerError(client, topic, { schema: string })).toBe("IncompatibleSchema");
  });

  behaviour("registers a consumer's schema on a new topic", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { schema: first });
    const answer = await client.ask("GET_SCHEMA", { topic }, "GET_SCHEMA_RESPONSE");
    expect(Buffer.from(answer.schema?.schemaData ?? []).toString()).toBe(record(x));
  });

  behaviour("accepts a producer without a schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    const { success } = await createProducer(client, topic);
    expect(success.schemaVersion ?? Buffer.alloc(0)).toHaveLength(0);
  });

  behaviour("rejects an invalid Avro definition", async ({ connectRaw, topic }) => {
    const broken: WireSchema = { ...first, schemaData: Buffer.from("{") };
    expect(await producerError(await connectRaw(), topic, { schema: broken })).toBe("IncompatibleSchema");
  });

  behaviour("returns the latest schema, named after the topic", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    await createProducer(client, topic, { schema: compatible });
    const { schema, schemaVersion } = await client.ask("GET_SCHEMA", { topic }, "GET_SCHEMA_RESPONSE");
    expect(schema?.name).toBe(topic.replace("persistent://", ""));
    expect(schema?.type).toBe(schemaTypeToWire("AVRO"));
    expect(Buffer.from(schemaVersion ?? [])).toEqual(version(1));
  });

  behaviour("returns a schema by version", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    await createProducer(client, topic, { schema: compatible });
    const answer = await client.ask("GET_SCHEMA", { topic, schemaVersion: version(0) }, "GET_SCHEMA_RESPONSE");
    expect(Buffer.from(answer.schema?.schemaData ?? []).toString()).toBe(record(x));
  });

  behaviour("preserves schema properties", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const properties = [{ key: "k", value: "v" }];
    await createProducer(client, topic, { schema: { ...first, properties } });
    const { schema } = await client.ask("GET_SCHEMA", { topic }, "GET_SCHEMA_RESPONSE");
    expect(schema?.properties).toMatchObject(properties);
  });

  behaviour("returns TopicNotFound for a missing schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const answer = await client.ask("GET_SCHEMA", { topic }, "GET_SCHEMA_RESPONSE");
    expect(serverErrorName(answer.errorCode ?? -1)).toBe("TopicNotFound");
  });

  behaviour("registers a schema on GET_OR_CREATE_SCHEMA", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic);
    const asked = { topic, schema: first };
    const answer = await client.ask("GET_OR_CREATE_SCHEMA", asked, "GET_OR_CREATE_SCHEMA_RESPONSE");
    expect(Buffer.from(answer.schemaVersion ?? [])).toEqual(version(0));
  });

  behaviour("rejects GET_OR_CREATE_SCHEMA for a missing topic", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const asked = { topic, schema: first };
    const answer = await client.ask("GET_OR_CREATE_SCHEMA", asked, "GET_OR_CREATE_SCHEMA_RESPONSE");
    expect(serverErrorName(answer.errorCode ?? -1)).toBe("TopicNotFound");
  });

  behaviour("rejects GET_OR_CREATE_SCHEMA with an incompatible schema", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await createProducer(client, topic, { schema: first });
    const asked = { topic, schema: incompatible };
    const answer = await client.ask("GET_OR_CREATE_SCHEMA", asked, "GET_OR_CREATE_SCHEMA_RESPONSE");
    expect(serverErrorName(answer.errorCode ?? -1)).toBe("IncompatibleSchema");
  });

  /** Adding a field without a default is forward compatible. Removing it is backward compatible. */
  const wider = avro(x, ["y", "int"]);
  for (const [strategy, from, to, expected] of [
    ["BACKWARD", wider, first, "compatible"],
    ["BACKWARD", first, wider, "IncompatibleSchema"],
    ["FORWARD", first, wider, "compatible"],
    ["FORWARD", wider, first, "IncompatibleSchema"],
    ["FULL", first, wider, "IncompatibleSchema"],
    ["ALWAYS_COMPATIBLE", first, incompatible, "compatible"],
    ["ALWAYS_INCOMPATIBLE", first, compatible, "IncompatibleSchema"],
  ] as const) {
    const change = from === wider ? "dropping a field" : to === wider ? "adding a field" : "any change";
    behaviour(`checks ${change} under ${strategy}: ${expected}`, async (context) => {
      const topic = await topicWithStrategy(context, strategy);
      const client = await context.connectRaw();
      await createProducer(client, topic, { schema: from });
      if (expected === "compatible") await createProducer(client, topic, { schema: to });
      else expect(await producerError(client, topic, { schema: to })).toBe(expected);
    });
  }
});
