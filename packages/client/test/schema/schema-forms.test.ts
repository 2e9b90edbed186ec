import { type SchemaInfo, schemaVersionToBytes } from "@pulsewire/protocol";
import { type } from "arktype";
import { expect, it, vi } from "vitest";
import { z } from "zod";
import { AuthorizationError, IncompatibleSchemaError } from "../../src/errors.ts";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { jsonSchema } from "../../src/schema/json/json-schema.ts";
import { keyValueInfo } from "../../src/schema/key-value-info.ts";
import { registerConsumerSchema, registerSchema } from "../../src/schema/register-schema.ts";
import { adapterOf } from "../../src/schema/schema-adapter.ts";

const text = z.string();
const infoOf = (validator: unknown) => jsonSchema({ validator: validator as z.ZodType }).info as SchemaInfo;
const object = (fields: z.ZodRawShape) => infoOf(z.object(fields));
const released = (info: SchemaInfo) => adapterOf(info)?.releasedForm as SchemaInfo;
const refusal = (strategy: string) =>
  new IncompatibleSchemaError("refused", { serverMessage: `check with strategy ${strategy}: Unable to read schema` });
const topicWith = (latest: () => SchemaInfo) => ({
  topic: "t-partition-0",
  lookup: { schema: async () => ({ info: latest(), version: schemaVersionToBytes(0n) }) },
  logger: { debug() {}, info() {}, error() {}, warn: vi.fn() },
});
const record = (name: string, fields: object[]) => avroInfo("JSON", JSON.stringify({ type: "record", name, fields }));
const java = record("shop.Order", [
  { name: "id", type: ["null", "string"], default: null },
  { name: "cents", type: "int" },
]);
const python = record("Order", [
  { name: "id", type: ["null", "string"] },
  { name: "cents", type: "int", default: 0 },
]);
const pair = (key: z.ZodType) => keyValueInfo(object({ key }), object({}), "INLINE");

it.each<[string, SchemaInfo, SchemaInfo, string | undefined]>([
  ["a required field of Java", java, object({ id: text, cents: z.int() }), undefined],
  ["a required field of Python", python, object({ id: text }), undefined],
  ["an optional field of Python", python, object({ id: text.optional() }), undefined],
  ["a record as an object", infoOf(z.record(text, text)), object({ id: text }), '"id" may be missing'],
  ["an object as a record", infoOf(z.looseObject({})), infoOf(z.record(text, text)), "object cannot be read as map"],
  ["integers as fractions", object({ cents: z.int() }), object({ cents: z.number() }), undefined],
  ["fractions as integers", object({ cents: z.number() }), object({ cents: z.int() }), '"cents"'],
  ["the key of a pair", pair(text), pair(z.int()), '"key" changed its type'],
])("checks a producer under BACKWARD: %s", (_, registered, own, problem) => {
  const fit = adapterOf(own)?.fitTo?.(registered, { isProducer: true, backward: true, forward: false });
  expect(fit).toMatchObject(
    problem ? { refusal: { problem: expect.stringContaining(problem) } } : { forms: expect.any(Function) },
  );
});

it("declares another client's schema, even if the broker would accept the validator's", async () => {
  const own = object({ cents: z.number() });
  expect(
    await registerSchema(
      own,
      topicWith(() => java),
      async (form) => form,
    ),
  ).toBe(java);
});

it("keeps another client's schema that was registered after the lookup", async () => {
  let latest = object({ cents: text });
  const request = async (form: SchemaInfo) => {
    if (latest === java) return form;
    latest = java;
    throw refusal("BACKWARD");
  };
  expect(
    await registerSchema(
      object({ cents: z.number() }),
      topicWith(() => latest),
      request,
    ),
  ).toBe(java);
});

it("tells the version of a validator with a title from Python's", async () => {
  const before = z.object({ id: z.union([z.null(), text]) });
  const titled = (validator: z.ZodObject) => infoOf(validator.meta({ title: "Order" }));
  const after = before.extend({ note: text.optional() });
  const declare = (own: SchemaInfo, latest: SchemaInfo) =>
    registerSchema(
      own,
      topicWith(() => latest),
      async (form) => form,
    );
  const [own, stored] = [titled(after), released(titled(before))];
  expect(await declare(own, stored)).toBe(own);
  await expect(declare(own, { ...stored, properties: {} })).rejects.toThrow('field "note"');
  await expect(declare(infoOf(after), stored)).rejects.toThrow('field "note"');
});

it("declares nothing if the topic's schema cannot be read", async () => {
  const denied = new AuthorizationError("not authorized to get the schema");
  const request = vi.fn();
  const target = { topic: "t", lookup: { schema: () => Promise.reject(denied) } };
  await expect(registerSchema(object({ id: text }), target, request)).rejects.toBe(denied);
  expect(request).not.toHaveBeenCalled();
});

it("checks again if another producer registers a version meanwhile", async () => {
  let latest = object({ note: text.optional() });
  const request = async ({ schemaData }: SchemaInfo) => {
    const definition = Buffer.from(schemaData).toString();
    if (!definition.includes('"name":"tip"')) return;
    if (definition.includes("pw-shape")) latest = object({ note: text.optional(), tip: z.int().default(0) });
    throw refusal("FULL");
  };
  const own = object({ note: text.default(""), tip: text.default("") });
  await expect(
    registerSchema(
      own,
      topicWith(() => latest),
      request,
    ),
  ).rejects.toThrow('"tip" changed its type');
  // Without the other producer, the topic's own types are the last resort.
  await registerSchema(
    own,
    topicWith(() => object({ note: text.optional() })),
    request,
  );
});

it.each([
  ["a compatible version", object({ note: text.optional() }), object({ note: text.default("") })],
  [
    "an earlier release's version",
    released(object({ a: z.unknown(), b: z.record(z.enum(["x"]), text) })),
    object({ b: z.record(z.enum(["x"]), text), a: z.unknown() }),
  ],
])("uses %s where a topic accepts no new one", async (_, registered, own) => {
  const request = async (form: SchemaInfo) =>
    form === registered ? form : Promise.reject(refusal("ALWAYS_INCOMPATIBLE"));
  expect(
    await registerSchema(
      own,
      topicWith(() => registered),
      request,
    ),
  ).toBe(registered);
});

it("warns a partition's consumer of a conflict, but not of an earlier release's form of its own schema", async () => {
  const own = infoOf(type({ note: "string | undefined" }));
  const target = topicWith(() => released(own));
  for (const info of [own, object({ tip: text })]) await registerConsumerSchema(info, target, async () => {});
  await expect
    .poll(() => target.logger.warn.mock.calls.map(([line]) => line))
    .toEqual([expect.stringContaining('"tip"')]);
});
