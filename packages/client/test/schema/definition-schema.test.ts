import { partsOf } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic, type StandardValidator } from "@pulsewire/protocol/topics";
import { type } from "arktype";
import * as v from "valibot";
import { expect, it } from "vitest";
import { z } from "zod";
import * as mini from "zod/mini";
import { z as z3 } from "zod/v3";
import { Schema } from "../../src/index.ts";
import { applyDefinition, nameOfAdded, schemaOfDefinition } from "../../src/schema/definition-schema.ts";

/** Reports only what Standard Schema requires: a message and a path. */
const minimal: StandardValidator = {
  "~standard": {
    version: 1,
    vendor: "minimal",
    validate: (value) => {
      const { at, count } = Object(value);
      const issues = [
        ...(at instanceof Date ? [] : [{ message: "is invalid", path: ["at"] }]),
        ...(typeof count === "bigint" ? [] : [{ message: "Expected BigInt", path: ["count"] }]),
      ];
      return issues.length === 0 ? { value } : { issues };
    },
  },
};
const Event = z.object({ at: z.date(), count: z.bigint(), note: z.string().optional() });

it.each<[string, StandardValidator, string | undefined]>([
  ["Zod", Event, "JSON"],
  ["ArkType", type({ at: "Date", count: "bigint" }), "JSON"],
  ["Zod Mini", mini.object({ at: mini.date(), count: mini.bigint() }), undefined],
  ["Zod 3", z3.object({ at: z3.date(), count: z3.bigint() }), undefined],
  ["Valibot", v.object({ at: v.date(), count: v.bigint() }), undefined],
  ["another library", minimal, undefined],
])("passes dates and bigints between Node and a page with %s", (_, validator, registered) => {
  const parts = partsOf(defineTopic({ name: "events", validator }));
  const [node, page] = [schemaOfDefinition(parts), parts.schema];
  expect(node.info?.type).toBe(registered);
  for (const count of [0n, 2n ** 53n, -(2n ** 63n)]) {
    const value = { at: new Date(5), count };
    expect(page.decode(node.encode(value))).toEqual(value);
    expect(node.decode(page.encode(value))).toEqual(value);
  }
});

it("reads null as a missing optional field, in Node and in a page", () => {
  const events = defineTopic({ name: "events", validator: Event });
  const json = '\uFEFF{"at":"1970-01-01T01:00:00+01:00","count":1,"note":null}';
  expect(events.parse(json)).toStrictEqual({ at: new Date(0), count: 1n });
  expect(schemaOfDefinition(partsOf(events)).decode(Buffer.from(json))).toStrictEqual(events.parse(json));
});

it.each<[string, StandardValidator]>([
  ["Zod", z.object({ count: z.int().default(1), note: z.string().optional() })],
  ["Valibot", v.object({ count: v.optional(v.number(), 1), note: v.optional(v.string()) })],
])("never replaces null with a default, with %s", (_, validator) => {
  const parts = partsOf(defineTopic({ name: "events", validator }));
  for (const schema of [parts.schema, schemaOfDefinition(parts)]) {
    expect(schema.decode(Buffer.from('{"note":null}'))).toEqual({ count: 1 });
    expect(() => schema.decode(Buffer.from('{"count":null}'))).toThrow("received null");
  }
});

it("writes the JSON that it parses", () => {
  const events = defineTopic({ name: "events", validator: Event });
  const value = { at: new Date(0), count: 2n ** 60n };
  expect(events.parse(events.stringify(value))).toEqual(value);
  expect(() => events.stringify({} as never)).toThrow("at: Invalid input");
});

it("registers what Schema.json() registers", () => {
  for (const definition of [undefined, false, { type: "record", name: "Event", fields: [] }] as const) {
    const parts = partsOf(defineTopic({ name: "events", validator: Event, avroDefinition: definition }));
    expect(schemaOfDefinition(parts).info).toEqual(Schema.json({ validator: Event, definition }).info);
  }
});

it("takes the key from the stored value if a default generates it", () => {
  const validator = z.object({ id: z.number().default(Math.random) });
  const parts = partsOf(defineTopic({ name: "events", validator, key: ({ id }) => id }));
  const encoded = parts.encodeWithKey?.(schemaOfDefinition(parts), {});
  expect(new TextDecoder().decode(encoded?.payload)).toBe(`{"id":${encoded?.key}}`);
});

it("rejects a key that is an object", () => {
  const parts = partsOf(defineTopic({ name: "events", validator: z.any(), key: (value) => value }));
  expect(() => parts.encodeWithKey?.(parts.schema, {})).toThrow("key must be a string or a number, got an object");
});

it.each([
  [{ validator: Event }, "name must be a non-empty string"],
  [{ name: "a" }, "validator must be a Standard Schema validator"],
  [{ name: "a", validator: () => true }, "validator must be a Standard Schema validator"],
  [{ name: "a", schema: Event }, 'pass a validator as "validator"'],
  [{ name: "a", schema: Schema.string, validator: Event }, "omitted with validator"],
  [{ name: "a", validator: Event, key: "id" }, "key must be a function"],
  [{ name: "a", validator: Event, keys: String }, 'did you mean "key"?'],
])("refuses invalid definition %#", (options, message) => {
  expect(() => defineTopic(options as never)).toThrow(message);
});

it("refuses a request where a topic is expected", () => {
  const topic = defineRequest({ name: "price", validator: Event, reply: Event });
  expect(() => applyDefinition("options", { topic })).toThrow("topic must be from defineTopic(), got a request");
});

it.each([
  ["Zod", z.object({ id: z.string() }), "JSON"],
  ["z.void()", z.void(), undefined],
  // Requests in use have no schema, and their topic could refuse one.
  ["ArkType", type({ id: "string" }), undefined],
])("registers what 0.1.0 does for a request with %s", (_, validator: StandardValidator, expected) => {
  const request = defineRequest({ name: "price", validator, reply: Event });
  expect(schemaOfDefinition(partsOf(request)).info?.type).toBe(expected);
});

it("lets a consumer add a name, or a named() copy of its definition", () => {
  const events = defineTopic({ name: "events", validator: Event });
  const schema = schemaOfDefinition(partsOf(events));
  expect([events.named("copy"), "name"].map((topic) => nameOfAdded(topic, schema))).toEqual(["copy", "name"]);
});
