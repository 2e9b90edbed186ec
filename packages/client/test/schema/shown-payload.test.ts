import { randomUUID } from "node:crypto";
import { MessageId } from "@pulsewire/protocol";
import { decodeShown, partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";
import { Schema } from "../../src/schema/schema.ts";
import { shownPayload, shownValue } from "../../src/schema/shown-payload.ts";

const define = (validator: z.ZodType, whenMissing?: object) =>
  defineTopic({ name: "t", validator, avroDefinition: false, whenMissing } as never);
const schemaOf = (validator: z.ZodType) => schemaOfDefinition(partsOf(define(validator)));

function show(schema: Schema<unknown>, text: string, entry = 0, topic = "persistent://a/b/c"): string {
  const stored = Buffer.from(text);
  return shownPayload(schema, schema.decode(stored), stored, {
    topic,
    messageId: new MessageId(1, entry, -1),
  }).toString();
}

it("sends JSON without hidden fields as it is stored", () => {
  const text = '{ "n": 1.10000000000000000001, "at": "1970-01-01T00:00:00.000Z" }';
  expect(show(schemaOf(z.object({ at: z.date(), n: z.number() })), text)).toBe(text);
});

it.each(["\\u003a", "\\u003A", "\\\\u003a", "\\\\\\u003a", "\\u005cu003a"])("keeps all digits beside %s", (user) => {
  const text = `{"user":"${user}","n":1.10000000000000000001}`;
  expect(show(schemaOf(z.object({ user: z.string(), n: z.number() })), text)).toBe(text);
});

it.each<[string, z.ZodType, string, string]>([
  ["a shorter list", z.array(z.int()).transform((list) => list.slice(0, 1)), "[1, 2]", "[1]"],
  ["a longer list", z.array(z.int()).transform((list) => [list[0], 2]), "[1]", "[1,2]"],
  ["a default", z.object({ a: z.int(), b: z.int().default(2) }), '{"a": 1}', '{"a":1,"b":2}'],
  ["an unset field for a hidden one", z.object({}).transform(() => ({ b: undefined })), '{"a": 1}', "{}"],
  ["a list for an object", z.unknown().transform(() => []), "{ }", "[]"],
])("writes the JSON again for %s", (_name, validator, stored, expected) => {
  expect(show(schemaOf(validator), stored).trimEnd()).toBe(expected);
});

it("hides the fields that a transform's toJSON leaves out", () => {
  const toJSON = { value: () => ({ id: 1 }) };
  const schema = schemaOf(z.looseObject({}).transform((row) => Object.defineProperty(row, "toJSON", toJSON)));
  expect(show(schema, '{"id":1,"card":"4111"}').trimEnd()).toBe('{"id":1}');
});

it.each([
  ["a repeated name", '{"user":{"card":"4111"},"user":"a"}', '{"user":"a"}'],
  ["a repeated name with an escape", '{"\\u0075ser":"4111","user":"a"}', '{"user":"a"}'],
  ["a repeated name beside an escaped colon", '{"user":"4111","user":"\\u003A"}', '{"user":":"}'],
  ["a repeated name of a date", '{"at":"4111","at":"1970-01-01T00:00:00.000Z"}', '{"at":"1970-01-01T00:00:00.000Z"}'],
])("sends only the last field of %s", (_name, stored, expected) => {
  expect(show(schemaOf(z.object({ user: z.string(), at: z.date() }).partial()), stored)).toBe(expected);
});

it("keeps the results of two topics' messages with the same id apart", () => {
  const schema = schemaOf(z.object({ id: z.int() }));
  expect(show(schema, '{"id":1,"card":"4111"}').trimEnd()).toBe('{"id":1}');
  expect(show(schema, '{"id":2,"card":"4111"}', 0, "persistent://a/b/d").trimEnd()).toBe('{"id":2}');
});

it("sends what a transform leaves of a field, unless a page would transform that again", () => {
  const masked = schemaOf(z.object({ card: z.string().transform((card) => card.slice(-4)) }));
  expect(show(masked, '{"card":"4111 1234"}')).toBe('{"card":"1234"}');
  const divided = schemaOf(z.object({ n: z.number().transform((n) => n / 100) }));
  expect(() => show(divided, '{"n":500}')).toThrow("would transform n again");
  const reduced = schemaOf(z.object({ owner: z.object({ id: z.int() }).transform(({ id }) => id) }));
  expect(() => show(reduced, '{"owner":{"id":1,"card":"4111"}}')).toThrow("owner");
});

it("keeps the results of two schemas, and of two messages with the same text, apart", () => {
  const text = '{"id":1,"card":"4111"}';
  expect(show(schemaOf(z.looseObject({})), text)).toBe(text);
  expect(show(schemaOf(z.object({ id: z.int() })), text).trimEnd()).toBe('{"id":1}');
  const generating = schemaOf(z.object({ id: z.string().default(() => randomUUID()) }));
  expect(show(generating, "{}", 1)).not.toBe(show(generating, "{}", 2));
  expect(show(generating, "{}", 0, "non-persistent://a/b/c")).not.toBe(
    show(generating, "{}", 0, "non-persistent://a/b/c"),
  );
});

it("forgets earlier results once they take a mebibyte", () => {
  const schema = schemaOf(z.object({ id: z.string().default(() => randomUUID()) }));
  const first = show(schema, "{}");
  show(schema, JSON.stringify({ padding: "x".repeat(600_000) }), 1);
  expect(show(schema, "{}")).not.toBe(first);
});

it("follows an Avro definition of JSON through arrays, maps and unions", () => {
  const line = { type: "record", name: "Line", fields: [{ name: "n", type: "int" }] };
  const fields = [
    { name: "list", type: { type: "array", items: line } },
    { name: "map", type: ["null", { type: "map", values: "Line" }] },
  ];
  const schema: Schema<unknown> = Schema.json({ definition: { type: "record", name: "Order", fields } });
  const text = '{"list":[{"n":1,"card":"4111"}],"map":{"a":{"n":2,"card":"4111"}}}';
  expect(show(schema, text).trimEnd()).toBe('{"list":[{"n":1}],"map":{"a":{"n":2}}}');
  expect(() => show(schema, JSON.stringify(text))).toThrow("has a string where its definition has none");
});

it("follows a deep value through a union of recursive records that share a field", () => {
  const next = (other: unknown) => ({ name: "next", type: ["null", "Sum", other] });
  const product = { type: "record", name: "Product", fields: [next("Product"), { name: "n", type: "int" }] };
  const schema: Schema<unknown> = Schema.json({ definition: { type: "record", name: "Sum", fields: [next(product)] } });
  const nested = (innermost: string) => `${'{"next":'.repeat(40)}${innermost}${"}".repeat(40)}`;
  expect(show(schema, nested('{"next":null,"n":1,"card":"4111"}')).trimEnd()).toBe(nested('{"next":null,"n":1}'));
});

it("shows a field of a union's record by the type of its map too", () => {
  const record = (name: string, field: string, type: unknown) => ({
    type: "record",
    name,
    fields: [{ name: field, type }],
  });
  const union = [record("Named", "a", record("X", "x", "int")), { type: "map", values: record("Y", "y", "int") }];
  const schema: Schema<unknown> = Schema.json({ definition: record("Order", "u", union) });
  const shown = show(schema, '{"u":{"a":{"x":1,"y":2,"z":3},"b":{"x":1,"y":2}}}');
  expect(shown.trimEnd()).toBe('{"u":{"a":{"x":1,"y":2},"b":{"y":2}}}');
});

it("keeps a map's entry that is named __proto__", () => {
  const fields = [{ name: "map", type: { type: "map", values: "int" } }];
  const schema: Schema<unknown> = Schema.json({ definition: { type: "record", name: "Order", fields } });
  expect(show(schema, '{"map":{"__proto__":1},"card":"4111"}').trimEnd()).toBe('{"map":{"__proto__":1}}');
});

const line = z.object({ id: z.int() });
const sent = (stored: object) =>
  show(schemaOf(z.object({ amount: z.int(), lines: z.array(line) })), JSON.stringify(stored));
const STORED = { amount: 5, cents: 5, lines: [{ id: 1, unit: "kg" }] };

it.each<[string, z.ZodRawShape, object?]>([
  ["a fallback for a list", { lines: z.array(line.extend({ unit: z.string() })).catch([]) }],
  ["a fallback for an object", { lines: z.array(line.extend({ unit: z.string() }).nullable().catch(null)) }],
  [
    "a default with the name of a computed field",
    { lines: z.array(line.extend({ unit: z.string().default("g") })) },
    { unit: (stored: typeof STORED) => stored.amount },
  ],
  ["a constant from whenMissing", { cents: z.int() }, { cents: () => 0 }],
])("makes a page reject %s in place of a hidden field", (_name, shape, whenMissing) => {
  expect(() => define(z.object(shape), whenMissing).parse(sent(STORED))).toThrow("the server's definition hides");
});

it("lets a page compute a renamed field, leave out an optional one, and default one that was not stored", () => {
  const names = ["currency", "priority", "kind", "note", "tags", "region", "source", "version"];
  const defaults = Object.fromEntries(names.map((name) => [name, z.int().default(0)]));
  const validator = z.object({ cents: z.int(), card: z.string().optional(), ...defaults });
  const page = define(validator, { cents: (stored: typeof STORED) => stored.amount });
  const hidden = Object.fromEntries(
    ["card", "email", "phone", "address", "iban", "ip", "hash"].map((name) => [name, "x"]),
  );
  expect(page.parse(sent({ ...STORED, ...hidden }))).toEqual({ cents: 5, ...z.object(defaults).parse({}) });
});

it("makes a page reject an empty object in place of one with a hidden field", () => {
  const text = show(schemaOf(z.object({ lines: z.record(z.string(), line) })), '{"lines":{"a":{"id":1,"unit":"kg"}}}');
  const page = define(z.object({ lines: z.record(z.string(), line.extend({ unit: z.string() })).catch({}) }));
  expect(() => page.parse(text)).toThrow('hides all or part of "lines"');
});

it("makes a page reject a fallback for the whole value", () => {
  const page = define(z.object({ cents: z.int() }).nullable().catch(null));
  expect(() => page.parse(sent(STORED))).toThrow('hides all or part of "value"');
});

it("lets a page with the same definition read a class that has toJSON", () => {
  const validator = z.object({ price: z.object({ n: z.int() }).transform(({ n }) => ({ toJSON: () => ({ n }) })) });
  const text = show(schemaOf(validator), '{"price":{"n":5,"card":"4111"}}');
  expect(JSON.stringify(define(validator).parse(text))).toBe('{"price":{"n":5}}');
});

it("validates a message again after a second", async () => {
  const schema = schemaOf(z.object({ id: z.string().default(() => randomUUID()) }));
  const first = show(schema, "{}");
  await expect.poll(() => show(schema, "{}"), { timeout: 10_000 }).not.toBe(first);
});

it("lets a page transform a field that has no hidden part", () => {
  const page = define(z.object({ lines: z.array(line).transform((lines) => lines.length) }));
  expect(page.parse(sent({ ...STORED, lines: [{ id: 1 }] }))).toEqual({ lines: 1 });
});

it("hides the fields of a key, and keeps all of a Java Object", () => {
  const any = { type: "record", name: "Object", namespace: "java.lang", fields: [] };
  const half = Schema.json({ definition: { type: "record", name: "Key", fields: [{ name: "meta", type: any }] } });
  const [key, value] = [{ meta: { a: 1 } }, { meta: "[text]" }];
  const pair = { key: { ...key, card: "4111" }, value };
  expect(shownValue(Schema.keyValue(half, half) as Schema<unknown>, pair)).toEqual({ key, value });
});

it("takes no text or bytes that end in tabs for a mark", () => {
  for (const text of [`a${"\t".repeat(40)}`, sent(STORED)]) {
    expect(decodeShown(Schema.bytes, Buffer.from(text))).toEqual(Buffer.from(text));
  }
  for (const text of [`a${"\t".repeat(40)}`, sent(STORED)])
    expect(decodeShown(Schema.string, Buffer.from(text))).toBe(text);
});
