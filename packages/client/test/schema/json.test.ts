import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { Schema } from "../../src/schema/schema.ts";

const text = (data: Uint8Array): string => Buffer.from(data).toString();
const registered = (schema: Schema<never>): unknown => JSON.parse(text(schema.info?.schemaData ?? Buffer.from("null")));

const USER = {
  type: "record",
  name: "User",
  fields: [
    { name: "name", type: ["null", "string"], default: null },
    { name: "age", type: "int" },
  ],
} as const;

describe("a JSON schema", () => {
  it("round-trips JSON and registers its Avro definition", () => {
    const schema = Schema.json({ definition: USER });
    expect(text(schema.encode({ name: "Json", age: 7 }))).toBe('{"name":"Json","age":7}');
    expect(schema.decode(Buffer.from('{"name":"Json","age":7}'))).toEqual({ name: "Json", age: 7 });
    expect(schema.info?.type).toBe("JSON");
    expect(registered(schema as Schema<never>)).toEqual(USER);
  });

  it("fills a default that is only reachable through recursion, unions, maps and arrays", () => {
    const leaf = { type: "record", name: "Leaf", fields: [{ name: "size", type: "int", default: 1 }] };
    const branch = { type: "record", name: "Branch", fields: [{ name: "tree", type: ["null", "Tree"] }] };
    const fields = [
      { name: "branch", type: branch },
      { name: "leaves", type: { type: "map", values: { type: "array", items: leaf } } },
    ];
    const schema = Schema.json({ definition: JSON.stringify({ type: "record", name: "Tree", fields }) });
    const tree = (leaf: object): object => ({ branch: { tree: { branch: { tree: null }, leaves: { a: [leaf] } } } });
    expect(schema.decode(Buffer.from(JSON.stringify(tree({}))))).toEqual(tree({ size: 1 }));
  });

  it("requires a definition, or false to skip registration", () => {
    expect(Schema.json<number[]>({ definition: false }).info).toBeUndefined();
    expect(() => Schema.json({})).toThrow(
      "definition must be an Avro definition, or false to skip registration, got nothing",
    );
  });

  it("preserves integers above 2^53 without altering floats or strings", () => {
    const schema = Schema.json<unknown>({ definition: false });
    const value = {
      id: 9_007_199_254_740_993n,
      low: -9_223_372_036_854_775_808n,
      safe: 9_007_199_254_740_991,
      fraction: 0.1234567890123456,
      large: 1.7976931348623157e308,
      text: 'a "9007199254740993" \\',
      list: [[1n, 12_345_678_901_234_567_890n]],
    };
    const json = text(schema.encode(value));
    expect(json).toContain('"id":9007199254740993,"low":-9223372036854775808');
    expect(schema.decode(Buffer.from(json))).toEqual({ ...value, list: [[1, 12_345_678_901_234_567_890n]] });
  });

  it.each(["0.30000000000000004", "-2.2204460492503131e-16", "1e-10000000000000000"])(
    "parses %s next to large integers and digit strings",
    (fraction) => {
      const schema = Schema.json<unknown>({ definition: false });
      const json = `{"at":1700000000000000,"card":"4111111111111111","id":9007199254740993,"fraction":${fraction}}`;
      const value = { at: 1_700_000_000_000_000, card: "4111111111111111", id: 9_007_199_254_740_993n };
      expect(schema.decode(Buffer.from(json))).toEqual({ ...value, fraction: Number(fraction) });
    },
  );

  it("rejects an unterminated string with many quotes in linear time", () => {
    const schema = Schema.json<unknown>({ definition: false });
    // Rescanning from each quote would take hours.
    const json = `[9007199254740993,"${'\\"'.repeat(500_000)}`;
    expect(() => schema.decode(Buffer.from(json))).toThrow(SyntaxError);
  });

  it("rejects unserialisable values and invalid JSON", () => {
    const schema = Schema.json<unknown>({ definition: false });
    expect(() => schema.encode(() => 1)).toThrow("cannot serialise function as JSON");
    const circle: unknown[] = [];
    circle.push(circle);
    expect(() => schema.encode(circle)).toThrow("circular");
    expect(() => schema.decode(Buffer.from("{"))).toThrow(SyntaxError);
  });
});

describe("a JSON schema with a validator", () => {
  const Order = z.object({ id: z.int(), note: z.string().optional(), state: z.enum(["new", "paid"]).default("new") });

  it("validates on encode and decode, and applies defaults", () => {
    const schema = Schema.json({ validator: Order });
    expect(text(schema.encode({ id: 1, state: "paid" }))).toBe('{"id":1,"state":"paid"}');
    expect(schema.decode(Buffer.from('{"id":1}'))).toEqual({ id: 1, state: "new" });
    expect(() => schema.encode({ id: 1.5, state: "old" } as never)).toThrow(/^id: .*; state: /);
    expect(() => schema.decode(Buffer.from('{"id":"1"}'))).toThrow("id: ");
  });

  it("derives the Avro definition from the validator", () => {
    const Address = z.object({ street: z.string(), zip: z.string().nullable() });
    const Person = z.object({
      name: z.string().min(1),
      friends: z.array(Address),
      home: Address.optional(),
      scores: z.record(z.string(), z.number()),
      flag: z.union([z.boolean(), z.literal(5)]),
      get parent() {
        return Person.nullable();
      },
    });
    const address = (name: string): object => ({
      type: "record",
      name,
      fields: [
        { name: "street", type: "string" },
        { name: "zip", type: ["string", "null"] },
      ],
    });
    expect(registered(Schema.json({ validator: Person }) as unknown as Schema<never>)).toEqual({
      type: "record",
      name: "Value",
      fields: [
        { name: "name", type: "string" },
        { name: "friends", type: { type: "array", items: address("Value_friends_item") } },
        { name: "home", type: ["null", address("Value_home")], default: null },
        { name: "scores", type: { type: "map", values: "double" } },
        { name: "flag", type: ["boolean", "double"] },
        { name: "parent", type: ["Value", "null"] },
      ],
    });
  });

  it("registers only a given definition if none can be derived", () => {
    const User = v.object({ name: v.string() });
    expect(Schema.json({ validator: User }).info).toBeUndefined();
    expect(() => Schema.json({ validator: z.object({ tags: z.set(z.string()) }) })).toThrow('field "tags" is a Set');
    const schema = Schema.json({ validator: User, definition: USER });
    expect(schema.decode(Buffer.from('{"name":"a","age":1}'))).toEqual({ name: "a" });
    expect(registered(schema as Schema<never>)).toEqual(USER);
  });

  it("rejects asynchronous validators", () => {
    const Later = z.object({ id: z.int() }).refine(async () => true);
    const schema = Schema.json({ validator: Later, definition: false });
    expect(() => schema.encode({ id: 1 })).toThrow("the zod validator is asynchronous");
  });
});

describe("a validator's transform", () => {
  const cents = (euros: number): number => euros * 100;
  const price = z.number().transform(cents);
  const schemaOf = (validator: unknown) => Schema.json({ validator: validator as z.ZodUnknown, definition: false });
  const inPlace = (order: { price: number }) => Object.assign(order, { price: cents(order.price) });

  it.each<[string, unknown, unknown, string]>([
    ["Zod", z.object({ price }), { price: 2, secret: 1 }, "price"],
    ["Valibot", v.pipe(v.number(), v.transform(cents)), 2, "the value"],
    ["preprocess", z.array(z.preprocess(cents, z.number())), [0, 2], "1"],
    ["in place", z.preprocess(inPlace, z.object({ price: z.number() })), { price: 2 }, "price"],
    ["of a default", z.object({ price: z.number().default(1).transform(cents) }), {}, "price"],
    ["a hash", z.object({ to: z.object({ mail: z.string().transform(btoa) }) }), { to: { mail: "a@b" } }, "to.mail"],
    ["of a Date", z.union([z.date(), z.number()]).transform((time) => Number(time) + 1), new Date(0), "the value"],
    [
      "beside a random value",
      z.object({ price }).transform((order) => ({ id: Math.random(), ...order })),
      { price: 2 },
      "price",
    ],
  ])("is rejected if the consumer would apply it again: %s", (_, validator, value, path) => {
    expect(() => schemaOf(validator).encode(value)).toThrow(`would transform ${path} again`);
  });

  it.each<[string, unknown, unknown, string]>([
    [
      "a default, a trim and coercion",
      z.object({ state: z.string().default("new"), name: z.string().trim(), at: z.coerce.date() }),
      { name: " a ", at: 0, secret: 1 },
      '{"state":"new","name":"a","at":"1970-01-01T00:00:00.000Z"}',
    ],
    ["a default Date", z.object({ at: z.date().default(new Date(0)) }), {}, '{"at":"1970-01-01T00:00:00.000Z"}'],
    ["a large integer", z.coerce.bigint(), "9007199254740993", "9007199254740993"],
    ["another type", z.object({ on: z.stringbool().or(z.boolean()) }), { on: "yes" }, '{"on":true}'],
    [
      "a removed field",
      z.object({ id: z.int(), password: z.string().optional() }).transform(({ id }) => ({ id })),
      { id: 1, password: "secret" },
      '{"id":1}',
    ],
  ])("sends the output, never the input: %s", (_, validator, value, payload) => {
    expect(text(schemaOf(validator).encode(value))).toBe(payload);
  });

  it("keeps generated values in the payload", () => {
    let next = 0;
    const Order = z
      .object({ at: z.int(), id: z.int().default(() => ++next) })
      .transform((order) => ({ ...order, at: ++next }));
    expect(text(schemaOf(Order).encode({ at: 0 }))).toBe('{"at":2,"id":1}');
  });

  it("takes effect once when a missing field gets the definition's default", () => {
    const validator = z.preprocess(inPlace, z.object({ price: z.number(), name: z.string().nullable() }));
    const schema = Schema.json({ validator: validator as unknown as z.ZodUnknown, definition: USER });
    expect(schema.decode(Buffer.from('{"price":2}'))).toEqual({ price: 200, name: null });
  });
});
