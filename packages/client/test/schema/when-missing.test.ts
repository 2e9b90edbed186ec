import { partsOf } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic, type TopicDefinition, type WhenMissing } from "@pulsewire/protocol/topics";
import { type } from "arktype";
import * as v from "valibot";
import { expect, it } from "vitest";
import { z } from "zod";
import { Schema } from "../../src/index.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";

const name = "orders";
const Line = z.object({ amount: z.number() });
const renamed: WhenMissing<{ amount: number }> = { amount: (stored) => stored.cents };

/** Reads in Node and in a page, which must agree. */
function read(topic: TopicDefinition, stored: unknown): unknown {
  const json = JSON.stringify(stored);
  const value = schemaOfDefinition(partsOf(topic)).decode(Buffer.from(json));
  expect(topic.parse(json)).toStrictEqual(value);
  return value;
}

it.each([
  z.object({ cents: z.bigint(), amount: z.bigint() }),
  v.object({ cents: v.bigint(), amount: v.bigint() }),
  type({ cents: "bigint", amount: "bigint" }),
])("fills each of two names from the other, with validator %#", (validator) => {
  const topic = defineTopic({ name, validator, whenMissing: { ...renamed, cents: (stored) => stored.amount } });
  expect(read(topic, { cents: 5 })).toEqual({ cents: 5n, amount: 5n });
  expect(read(topic, { amount: 5 })).toEqual({ cents: 5n, amount: 5n });
  expect(read(topic, { cents: 5, amount: 0 })).toEqual({ cents: 5n, amount: 0n });
  expect(() => read(topic, {})).toThrow("amount: ");
  expect(() => read(topic, { cents: "5" })).toThrow("amount: ");
});

it("passes through arrays, records, unions and optional parts", () => {
  const validator = z.union([
    z.object({ lines: Line.array().array().nullish(), byId: z.record(z.string(), Line) }),
    z.object({ error: z.string() }),
  ]);
  const topic = defineTopic({
    name,
    validator,
    whenMissing: { lines: { amount: (line) => line.cents }, byId: { "*": { amount: (line) => line.cents } } },
  });
  const value = { lines: [[{ amount: 1 }]], byId: { a: { amount: 2 } } };
  expect(read(topic, { lines: [[{ cents: 1 }]], byId: { a: { cents: 2 } } })).toEqual(value);
  expect(read(topic, { error: "x" })).toEqual({ error: "x" });
  // @ts-expect-error a line has no such field
  defineTopic({ name, validator, whenMissing: { lines: { amount: () => 1, amuont: () => 1 } } });
  // @ts-expect-error a line has no such field
  defineTopic({ name, validator, whenMissing: { byId: { "*": { amuont: () => 1 } } } });
  // @ts-expect-error no branch has such a field
  defineTopic({ name, validator, whenMissing: { eror: () => "" } });
  // @ts-expect-error a string has no fields
  defineTopic({ name, validator, whenMissing: { error: { length: () => 1 } } });
});

it("follows a recursive type", () => {
  const Part = z.object({
    amount: z.number(),
    extra: z.json().optional(),
    get parts() {
      return z.array(Part);
    },
  });
  const whenMissing: WhenMissing<z.infer<typeof Part>> = {
    amount: (stored) => stored.cents,
    extra: () => undefined,
    get parts() {
      return whenMissing;
    },
  };
  const topic = defineTopic({ name, validator: Part, whenMissing, avroDefinition: false });
  const value = { amount: 1, parts: [{ amount: 2, parts: [] }] };
  expect(read(topic, { cents: 1, parts: [{ cents: 2, parts: [] }] })).toEqual(value);
});

it("gives each field its own copy of an object", () => {
  const validator = z.object({ old: z.object({ at: z.string() }), paid: z.object({ at: z.date() }) });
  const topic = defineTopic({ name, validator, whenMissing: { paid: (stored) => stored.old } });
  const at = new Date(5);
  expect(read(topic, { old: { at } })).toEqual({ old: { at: at.toJSON() }, paid: { at } });
});

it.each([0, false, ""])("fills in %j, and keeps it if it is stored", (value) => {
  const validator = z.object({ field: z.union([z.number(), z.boolean(), z.string()]).default("default") });
  const topic = defineTopic({ name, validator, whenMissing: { field: (stored) => stored.old } });
  for (const stored of [{ old: value }, { old: value, field: null }, { old: 1, field: value }]) {
    expect(read(topic, stored)).toEqual({ field: value });
  }
});

it("keeps null in a nullable field", () => {
  const topic = defineTopic({ name, validator: z.object({ amount: z.number().nullable() }), whenMissing: renamed });
  expect(read(topic, { cents: 5, amount: null })).toEqual({ amount: null });
});

it("applies neither to a send nor to a reply", () => {
  const validator = z.object({ at: z.date().refine(Boolean), amount: z.number().optional() });
  const parts = partsOf(defineRequest({ name, validator, reply: Line, whenMissing: { amount: () => 1 } }));
  const value = { at: new Date(5) };
  for (const schema of [parts.schema, schemaOfDefinition(parts)]) {
    expect(Buffer.from(schema.encode(value)).toString()).toBe(JSON.stringify(value));
  }
  expect(() => parts.reply?.decode(Buffer.from("{}"))).toThrow("amount: ");
});

it.each([
  [{ whenMissing: () => 1 }, "whenMissing must be an object"],
  [{ whenMissing: { amount: "cents" } }, "whenMissing.amount must be a function or an object"],
  [{ whenMissing: { lines: [renamed] } }, "whenMissing.lines must be a function or an object"],
  [{ whenMissing: { byId: { "*": () => 1 } } }, "whenMissing.byId.* must be an object"],
  [{ whenMissing: {}, validator: undefined, schema: Schema.string }, "whenMissing must be omitted with schema"],
])("refuses invalid option %#", (options, message) => {
  expect(() => defineTopic({ name, validator: Line, ...options } as never)).toThrow(message);
});

it.each([z.number(), z.number().optional(), z.number().default(1), z.coerce.number()])(
  "fills a null that field %# cannot hold",
  (amount) => {
    const topic = defineTopic({ name, validator: z.object({ amount }), whenMissing: renamed });
    expect(read(topic, { cents: 5, amount: null })).toEqual({ amount: 5 });
  },
);

it("fills a null in an intersection, and with a library whose structure is unknown", () => {
  const both = z.object({ at: z.date() }).and(Line);
  const at = new Date(5);
  for (const validator of [both, { "~standard": { ...both["~standard"], vendor: "other" } }]) {
    const topic = defineTopic({ name, validator, whenMissing: renamed, avroDefinition: false });
    expect(read(topic, { at, cents: 5, amount: null })).toEqual({ at, amount: 5 });
  }
});

it.each([z.coerce.number(), z.coerce.number().optional(), z.coerce.number().default(1)])(
  "fills a null that field %# coerces, with a library whose structure is unknown",
  (amount) => {
    const { validate } = z.object({ at: z.date(), lines: z.object({ amount }).array() })["~standard"];
    const validator = { "~standard": { version: 1 as const, vendor: "other", validate } };
    const topic = defineTopic({ name, validator, whenMissing: { lines: renamed }, avroDefinition: false });
    const at = new Date(5);
    const lines = [5, 0].map((cents) => ({ cents, amount: null }));
    expect(read(topic, { at, lines })).toStrictEqual({ at, lines: [{ amount: 5 }, { amount: 0 }] });
  },
);

it("does not coerce a null that it supplies to a library whose structure is unknown", () => {
  const { validate } = z.object({ amount: z.coerce.number().optional() })["~standard"];
  const validator = { "~standard": { version: 1 as const, vendor: "other", validate } };
  const topic = defineTopic({ name, validator, whenMissing: renamed, avroDefinition: false });
  expect(read(topic, { cents: null })).toStrictEqual({});
});

it("takes a null under the old name for a missing optional field", () => {
  const topic = defineTopic({ name, validator: Line.partial(), whenMissing: renamed });
  expect(read(topic, { cents: null })).toStrictEqual({});
});

it("passes dates as strings also when it fills a null", () => {
  const validator = z.object({ at: z.date(), day: z.string() });
  const topic = defineTopic({ name, validator, whenMissing: { day: (stored) => stored.at.slice(0, 10) } });
  expect(read(topic, { at: new Date(1e12), day: null })).toEqual({ at: new Date(1e12), day: "2001-09-09" });
});
