import { defineTopic } from "@pulsewire/protocol/topics";
import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { jsonSchema } from "../../src/schema/json/json-schema.ts";

const zodOrder = (z: typeof z3) => {
  const line = z.object({ sku: z.string().nullable(), count: z.number() });
  return z.object({
    id: z.number(),
    note: z.string().nullable(),
    coupon: z.string().nullish(),
    at: z.date().nullable(),
    lines: z.array(line),
    gift: line.nullable(),
  });
};
const valibotLine = v.object({ sku: v.nullable(v.string()), count: v.number() });
const arkLine = type({ sku: "string | null", count: "number" });
const ORDERS = {
  Zod: zodOrder(z as never),
  "Zod 3": zodOrder(z3),
  Valibot: v.object({
    id: v.number(),
    note: v.nullable(v.string()),
    coupon: v.nullish(v.string()),
    at: v.nullable(v.date()),
    lines: v.array(valibotLine),
    gift: v.nullable(valibotLine),
  }),
  ArkType: type({
    id: "number",
    note: "string | null",
    "coupon?": "string | null",
    at: "Date | null",
    lines: arkLine.array(),
    gift: arkLine.or("null"),
  }),
};

const READERS = {
  "a consumer": (validator: unknown, json: string) => jsonSchema({ validator } as never).decode(Buffer.from(json)),
  "a page": (validator: unknown, json: string) =>
    defineTopic({ name: "t", validator: validator as z.ZodType }).parse(json),
};

describe.each(Object.entries(READERS))("a field that is missing, in %s", (_, read) => {
  describe.each(Object.entries(ORDERS))("with %s", (_, order) => {
    it("is null at any depth if the validator requires it and allows null", () => {
      const json =
        '{"id":1,"at":"2026-05-01T10:15:30.000Z","lines":[{"count":1},{"sku":"a","count":2}],"gift":{"count":3}}';
      expect(read(order, json)).toStrictEqual({
        id: 1,
        note: null,
        at: new Date("2026-05-01T10:15:30Z"),
        lines: [
          { sku: null, count: 1 },
          { sku: "a", count: 2 },
        ],
        gift: { sku: null, count: 3 },
      });
    });

    it("is the only issue if it does not allow null", () => {
      const issues = [{ path: ["id"], message: expect.stringMatching(/undefined|missing|Required/) }];
      expect(() => read(order, '{"lines":[{"count":1}]}')).toThrow(expect.objectContaining({ issues }));
    });
  });

  it("takes a default before null", () => {
    expect(read(z.object({ a: z.int().nullable().default(5), b: z.int().nullable() }), "{}")).toEqual({
      a: 5,
      b: null,
    });
  });

  it.each([z.coerce.number(), z.coerce.date(), z.coerce.bigint(), z.preprocess(Number, z.number())])(
    "is not coerced from null (%#)",
    (field) => {
      const issues = [expect.objectContaining({ path: ["a"] })];
      expect(() => read(z.object({ a: field }), "{}")).toThrow(expect.objectContaining({ issues }));
    },
  );

  it("is not coerced from null behind a transform", () => {
    const renamed = z.object({ paid_at: z.coerce.date() }).transform((stored) => ({ paidAt: stored.paid_at }));
    const rounded = z.object({ a: z.coerce.number().transform((cents) => cents.toFixed(2)) });
    for (const validator of [renamed, rounded]) expect(() => read(validator, "{}")).toThrow(TypeError);
  });

  it("gets the result of a transform that handles null", () => {
    expect(
      read(
        z.object({
          a: z
            .int()
            .nullable()
            .transform((count) => count ?? 0),
        }),
        "{}",
      ),
    ).toEqual({ a: 0 });
  });

  it("does not turn an invalid value into another branch", () => {
    const union = z.union([
      z.object({ id: z.string(), amount: z.int() }),
      z.object({ id: z.string(), reason: z.string().nullable() }),
    ]);
    for (const amount of ["12.5", '"12"'])
      expect(() => read(union, `{"id":"a","amount":${amount}}`)).toThrow(TypeError);
  });

  it("does not turn an invalid value into another branch that differs only inside", () => {
    const branches = [{ amount: z.int() }, { reason: z.string().nullable() }].map((fields) =>
      z.object({ p: z.object(fields) }),
    );
    expect(() => read(z.union(branches), '{"p":{"amount":"12"}}')).toThrow(TypeError);
  });

  it("is null in a union after the owner has added a field", () => {
    const union = z.union([
      z.object({ k: z.literal("a"), x: z.int().nullable() }),
      z.object({ k: z.literal("b") }),
      z.null(),
    ]);
    expect(read(union, '{"k":"a","added":1}')).toEqual({ k: "a", x: null });
  });

  it("is null in a coerced field that allows null", () => {
    expect(read(z.object({ a: z.coerce.number().nullable() }), "{}")).toEqual({ a: null });
  });

  it("is null in the one branch of a union that fits otherwise", () => {
    const kinds = [
      z.object({ kind: z.literal("a"), x: z.int().nullable() }),
      z.object({ kind: z.literal("b"), y: z.int().nullable() }),
    ] as const;
    const ark = type({ kind: "'a'", x: "number | null" }).or({ kind: "'b'", y: "number | null" });
    const variant = v.variant("kind", [v.object({ kind: v.literal("b"), y: v.nullable(v.number()) })]);
    for (const union of [z.union(kinds), z.discriminatedUnion("kind", kinds), ark, variant])
      expect(read(union, '{"kind":"b"}')).toStrictEqual({ kind: "b", y: null });
  });

  it("is null in the one branch that keeps the stored fields", () => {
    const union = z.union([z.object({ a: z.int().nullable() }), z.object({ b: z.int(), c: z.int().nullable() })]);
    expect(read(union, '{"b":1}')).toStrictEqual({ b: 1, c: null });
  });

  it("does not choose between branches that only lack fields", () => {
    const union = z.union([z.object({ card: z.string().nullable() }), z.object({ iban: z.string().nullable() })]);
    for (const json of ["{}", '{"card":5}']) expect(() => read(union, json)).toThrow(TypeError);
  });

  it("is null with a library whose structure is unknown, and an optional null is missing", () => {
    const { validate } = z.object({ a: z.int().nullable(), b: z.int().optional(), c: z.int().default(1) })["~standard"];
    const validator = { "~standard": { version: 1, vendor: "other", validate } };
    expect(read(validator, '{"b":null}')).toStrictEqual({ a: null, c: 1 });
    expect(() => read(validator, '{"a":1,"c":null}')).toThrow("c: ");
  });
});

it.each(Object.entries(ORDERS))("reads many missing fields with %s in one validation", (_, validator) => {
  const topic = defineTopic({ name: "t", validator: validator as unknown as z.ZodType, maxValidationBytes: 1000 });
  const json = `{"id":1,"lines":[${Array(1000).fill('{"count":1}').join()}]}`;
  expect(topic.parse(json)).toMatchObject({ note: null, lines: Array(1000).fill({ sku: null }) });
});

it("takes an Avro default or an alias before null", () => {
  const fields = [
    { name: "count", type: ["int", "null"], default: 7 },
    { name: "email", type: ["null", "string"], default: null, aliases: ["mail"] },
  ];
  const validator = z.object({ count: z.int().nullable(), email: z.string().nullable() });
  const schema = jsonSchema({ validator, definition: { type: "record", name: "Order", fields } });
  expect(schema.decode(Buffer.from('{"mail":"a"}'))).toStrictEqual({ count: 7, email: "a" });
  expect(schema.decode(Buffer.from("{}"))).toStrictEqual({ count: 7, email: null });
});

it("finds a missing field inside an ArkType union, which reports its issue at the union's own field", () => {
  const payment = type({ iban: "string", bic: "string | null" }).or({ card: "number" });
  const topic = defineTopic({ name: "t", validator: type({ payment }), avroDefinition: false });
  expect(topic.parse('{"payment":{"iban":"a","card":"none"}}')).toEqual({
    payment: { iban: "a", bic: null, card: "none" },
  });
});

it("keeps a null that a refinement only refuses until another field is repaired", () => {
  const validator = z
    .object({ reason: z.string().nullable(), cancelledAt: z.coerce.date().optional() })
    .refine(({ reason, cancelledAt }) => !cancelledAt || reason !== null, { path: ["reason"] });
  expect(defineTopic({ name: "t", validator }).parse('{"cancelledAt":null}')).toEqual({ reason: null });
});

it("lets whenMissing fill a nullable field first", () => {
  const validator = z.object({ amount: z.int().nullable(), note: z.string().nullable() });
  const topic = defineTopic({ name: "t", validator, whenMissing: { amount: (stored) => stored.cents } });
  expect(topic.parse('{"cents":5}')).toEqual({ amount: 5, note: null });
});

it("still rejects a value to send that lacks a nullable field", () => {
  const topic = defineTopic({ name: "t", validator: z.object({ note: z.string().nullable() }) });
  expect(() => topic.stringify({} as never)).toThrow("note");
});
