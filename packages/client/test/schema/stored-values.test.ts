import { formatJson, isOwnException, partsOf, type StandardValidator } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { scope, type } from "arktype";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import * as mini from "zod/mini";
import { z as z3 } from "zod/v3";
import { Schema } from "../../src/index.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";

const at = new Date(1e12);
const many = <T>(item: T, length = 20): T[] => Array.from({ length }, () => item);
const bytes = (value: unknown): Buffer => Buffer.from(formatJson(value));

function codecsOf(validator: StandardValidator): Schema<unknown>[] {
  const parts = [undefined, false as const, { type: "record", name: "Value", fields: [] }].map((avroDefinition) =>
    partsOf(defineTopic({ name: "values", validator, avroDefinition })),
  );
  const page = partsOf(defineTopic({ name: "values", validator })).schema;
  return [page, ...parts.map((each) => schemaOfDefinition(each)), Schema.json({ validator, definition: false })];
}

function expectRead(validator: StandardValidator, stored: unknown, value: unknown): void {
  for (const codec of codecsOf(validator)) {
    expect(codec.decode(bytes(stored))).toStrictEqual(value);
    expect(codec.decode(codec.encode(value))).toStrictEqual(value);
  }
}

/** Returns an item alone, in a list in a union, in an intersection, and in a recursive union. */
function zodForms(lib: typeof mini): StandardValidator[] {
  const { coerce, optional, object } = lib;
  const item = object({
    at: lib.date(),
    id: lib.bigint(),
    note: optional(lib.string()),
    kept: optional(lib.nullable(coerce.date())),
    date: optional(coerce.date()),
    number: optional(coerce.number()),
    string: optional(coerce.string()),
    boolean: optional(coerce.boolean()),
    bigint: optional(coerce.bigint()),
  });
  const [list, error] = [object({ items: lib.array(item) }), object({ error: lib.string() })];
  const chain: mini.ZodMiniType = lib.union([error, object({ item, next: optional(lib.lazy(() => chain)) })]);
  return [item, lib.union([error, list]), lib.intersection(list, object({})), chain];
}

function valibotForms(): v.GenericSchema[] {
  const date = v.pipe(v.any(), v.toDate());
  const coerced = (convert: (value: string) => unknown) => v.optional(v.pipe(v.any(), v.transform(convert)));
  const item = v.object({
    at: v.date(),
    id: v.bigint(),
    note: v.optional(v.string()),
    kept: v.nullish(date),
    date: v.optional(date),
    number: coerced(Number),
    string: coerced(String),
    boolean: coerced(Boolean),
    bigint: coerced(BigInt),
  });
  const [list, error] = [v.object({ items: v.array(item) }), v.object({ error: v.string() })];
  const chain: v.GenericSchema = v.union([error, v.object({ item, next: v.optional(v.lazy(() => chain)) })]);
  return [item, v.union([error, list]), v.intersect([list, v.object({})]), chain];
}

function arkForms(): StandardValidator[] {
  const coerced = (convert: (value: string) => unknown) => type("unknown").pipe((value) => convert(value as string));
  const item = type({
    at: "Date",
    id: "bigint",
    "note?": "string",
    "kept?": "Date | null",
    "date?": coerced((value) => new Date(value)),
    "number?": coerced(Number),
    "string?": coerced(String),
    "boolean?": coerced(Boolean),
    "bigint?": type("number | bigint").pipe((value) => BigInt(value)),
  });
  const list = type({ items: item.array() });
  const { chain } = scope({ item, chain: { item: "item", "next?": "chain | false" } }).export();
  return [item, list.or({ items: "string" }), list.and({ "error?": "string" }), chain];
}

describe.each([
  ["Zod", zodForms(z as never)],
  ["Zod Mini", zodForms(mini)],
  ["Zod 3", zodForms(z3 as never)],
  ["Valibot", valibotForms()],
  ["Valibot with JSON Schema", valibotForms().map((form) => toStandardJsonSchema(form))],
  ["ArkType", arkForms()],
])("with %s", (_, forms) => {
  const value = { at, id: 1n, kept: null };
  const coerced = { ...value, date: null, number: null, string: null, boolean: null };
  const list = (item: object): object => ({ items: many(item) });
  const chain = (item: object): object => many(item, 14).reduce((next) => ({ item, next }), { item });

  it.each([
    ["an object", 0, (item: object) => item],
    ["a union", 1, list],
    ["an intersection", 2, list],
    ["a recursive type", 3, chain],
  ])("takes null for a missing optional field in %s", (_, index, wrap) => {
    const validator = forms[index] as StandardValidator;
    expectRead(validator, wrap({ ...coerced, note: null, bigint: null }), wrap(value));
    for (const codec of codecsOf(validator)) expect(codec.decode(codec.encode(wrap(coerced)))).toEqual(wrap(value));
  });
});

describe("a null", () => {
  const optional = z.coerce.date().optional();

  it.each<[string, z.ZodType, unknown]>([
    ["gets the default of a coerced field", z.coerce.number().default(5), 5],
    ["is coerced in a required number", z.coerce.number(), 0],
    ["is coerced in a required string", z.coerce.string(), "null"],
    [
      "reaches a required transform",
      z
        .number()
        .nullable()
        .transform((value) => value ?? 0),
      0,
    ],
    [
      "reaches an optional transform",
      z
        .string()
        .nullable()
        .transform((value) => value ?? "cleared")
        .optional(),
      "cleared",
    ],
  ])("%s", (_, field, value) => {
    expectRead(z.object({ field, optional }), { field: null, optional: null }, { field: value });
  });

  it.each<[z.ZodType, unknown]>([
    [
      z
        .number()
        .nullable()
        .transform((value) => value ?? 0)
        .optional(),
      0,
    ],
    [
      z
        .boolean()
        .nullable()
        .transform((value) => value ?? false)
        .default(true),
      false,
    ],
    [
      z
        .unknown()
        .transform((value) => value ?? 0)
        .optional(),
      0,
    ],
    [z.preprocess((value) => (value === null ? 0 : value), z.number().optional()), 0],
    [z.number().default(5).catch(0), 0],
  ])("keeps the result of transform or fallback %#", (field, value) => {
    const [validator, stored] = [z.object({ field, optional }), { field: null, optional: null }];
    expectRead(validator, stored, { field: value });
    for (const codec of codecsOf(validator)) expect(codec.decode(codec.encode(stored))).toEqual({ field: value });
  });

  it.each([
    v.object({ count: v.optional(v.fallback(v.number(), 0)) }),
    type({ "count?": type("number | null").pipe((count) => count ?? 0) }),
  ])("becomes 0 on purpose with validator %#", (validator) => {
    expectRead(validator, { count: null }, { count: 0 });
  });

  it("does not cause the fallback of its object", () => {
    const part = z.object({
      count: z
        .number()
        .nullable()
        .transform((count) => count ?? 0),
    });
    const validator = z.object({ part: part.or(z.literal("none")).catch("none") });
    expectRead(validator, { part: { count: null } }, { part: { count: 0 } });
  });

  it("is left out of a sum that a refinement checks", () => {
    const validator = z
      .object({ net: z.number(), tax: z.coerce.number().optional(), total: z.number(), optional })
      .refine(({ net, tax = 0, total }) => net + tax === total);
    expectRead(validator, { net: 5, tax: null, total: 5, optional: null }, { net: 5, total: 5 });
  });

  it("stays in a nullable field, even if a refinement of its object then fails", () => {
    const validator = z.object({ owner: z.string().nullish() }).refine(({ owner }) => owner !== null, "keep the owner");
    for (const codec of codecsOf(validator))
      expect(() => codec.decode(bytes({ owner: null }))).toThrow("keep the owner");
  });

  it("is invalid as a rejected item of an array", () => {
    for (const codec of codecsOf(z.array(z.unknown().refine((item) => item !== null, "received null")))) {
      expect(() => codec.decode(bytes([null]))).toThrow("received null");
    }
  });

  it("is not searched for among more than 32 coerced names", () => {
    const validator = z.record(z.string(), optional).refine((dates) => dates["k0"] === undefined);
    const nulls = (count: number) => formatJson(Object.fromEntries(many(0, count).map((_, n) => [`k${n}`, null])));
    const topic = defineTopic({ name: "values", validator });
    expect(topic.parse(nulls(32))).toEqual({});
    expect(() => topic.parse(nulls(33))).toThrow("Invalid input");
  });

  it("is invalid in a registered map", () => {
    const prices = z.record(z.string(), z.object({ note: z.string().optional() }));
    const schema = Schema.json({ validator: z.object({ shops: z.array(prices) }) });
    expect(() => schema.decode(bytes({ shops: [{ tea: null }] }))).toThrow("tea: ");
    expect(schema.decode(bytes({ shops: [{ tea: { note: null } }] }))).toStrictEqual({ shops: [{ tea: {} }] });
  });

  it("costs no further validation in a nullable field, and one in an invalid value", () => {
    let runs = 0;
    const validator = z.looseObject({ id: z.number().refine((id) => ++runs && id > 0) });
    const topic = defineTopic({ name: "values", validator });
    topic.parse('{"id":1,"a":null,"b":null}');
    expect(runs).toBe(1);
    expect(() => topic.parse('{"id":0,"a":null,"b":null}')).toThrow("id: ");
    expect(runs).toBe(3);
  });

  it("is left out before a refinement of its object", () => {
    const validator = z
      .object({ start: z.date(), end: optional, a: z.string().nullish(), b: z.null() })
      .refine(({ start, end }) => end === undefined || end > start);
    expectRead(validator, { start: at, end: null, a: null, b: null }, { start: at, a: null, b: null });
  });

  it("does not move a value to another branch", () => {
    const validator = z.union([z.object({ count: z.coerce.number(), note: z.string() }), z.object({})]);
    expectRead(validator, { count: null, note: "a" }, { count: 0, note: "a" });
  });

  it.each([
    z.union([
      z.object({ a: z.number(), note: z.string().optional() }),
      z.object({ at: z.date(), note: z.string().nullish() }),
    ]),
    v.union([
      v.object({ a: v.number(), note: v.optional(v.string()) }),
      v.object({ at: v.date(), note: v.nullish(v.string()) }),
    ]),
    type({ a: "number", "note?": "string" }).or({ at: "Date", "note?": "string | null" }),
  ])("stays only in the nullable branch of union %#", (validator) => {
    expectRead(validator, { at, note: null }, { at, note: null });
    expectRead(validator, { a: 1, note: null }, { a: 1 });
  });

  it("stays with its item in a sorted array", () => {
    const validator = z
      .array(z.object({ id: z.number(), count: z.number().nullish() }))
      .overwrite((items) => items.toSorted((a, b) => a.id - b.id));
    const items = [
      { id: 2, count: null },
      { id: 1, count: 0 },
    ];
    expectRead(validator, items, items.toReversed());
    for (const codec of codecsOf(validator)) expect(codec.decode(codec.encode(items))).toEqual(items.toReversed());
  });

  it("is the only issue in a required field", () => {
    for (const codec of codecsOf(z.object({ id: z.string(), note: z.string().optional() }))) {
      expect(() => codec.decode(bytes({ id: null, note: null }))).toThrow(/^id: [^;]*received null$/);
    }
  });
});

it("restores at most twelve dates for a validator that reports one issue at a time", () => {
  const topic = defineTopic({ name: "values", validator: v.config(v.array(v.date()), { abortEarly: true }) });
  expect(topic.parse(formatJson(many(at, 12)))).toEqual(many(at, 12));
  expect(() => topic.parse(formatJson(many(at, 13)))).toThrow("Expected Date");
});

describe("an ArkType union", () => {
  const fields = (value: unknown): object => Object.fromEntries(many(value).map((each, index) => [`f${index}`, each]));
  const tagged = type({ kind: "'a'", at: "Date" }).or({ kind: "'b'", at: "string" });
  const { chain } = scope({ chain: [{ at: "Date", "next?": "chain" }, "|", { error: "string" }] }).export();

  it.each<[string, unknown, unknown, unknown?]>([
    ["dates", "(Date | null)[]", many(at)],
    ["dates with a limit", "(Date > 0)[]", many(at)],
    ["bigints", "bigint[]", many(1n)],
    ["large numbers", "number[]", many(1e18)],
    ["fields", fields("Date"), fields(at)],
    ["entries", { "[string]": "Date" }, fields(at)],
    ["tuples", [["string", "Date"], "[]"], many([at.toJSON(), at])],
    [
      "tagged items",
      tagged.array(),
      many([
        { kind: "a", at },
        { kind: "b", at: at.toJSON() },
      ]).flat(),
    ],
    ["levels", chain, many(0).reduce<object>((next) => ({ at, next }), { at })],
    ["nulls", [{ "note?": "string" }, "[]"], many({}), many({ note: null })],
  ])("holds any number of %s", (_, definition, data, stored = data) => {
    expectRead(type.raw([{ data: definition }, "|", { error: "string" }]), { data: stored }, { data });
  });

  it("validates a long invalid value as often as a short one", () => {
    const union = type({ items: type({ at: "Date", "note?": "string" }).array() }).or({ error: "string" });
    const [short, long] = [2, 2000].map((length) => {
      let runs = 0;
      const validate = (value: unknown): unknown => ++runs && union["~standard"].validate(value);
      const validator: StandardValidator = Object.create(union, {
        "~standard": { value: { vendor: "arktype", validate } },
      });
      const json = formatJson({ items: [...many({ at, note: null }, length), { at: null }] });
      expect(() => defineTopic({ name: "values", validator }).parse(json)).toThrow(`items[${length}].at`);
      return runs;
    });
    expect(long).toBe(short);
  });
});

describe("a validator's exception", () => {
  // Zod 3 takes this word for a sign of an asynchronous validator.
  const own = new Error("encountered an unknown currency", { cause: "XXX" });
  const check = (code: string): boolean => {
    if (code === "XXX") throw own;
    return true;
  };

  it.each([
    z.object({ at: z.date(), code: z.string().refine(check) }),
    z.object({ at: z.date(), code: z.string().transform((code) => check(code) && code) }),
    mini.object({ at: mini.date(), code: mini.string().check(mini.refine(check)) }),
    z3.object({ at: z3.date(), code: z3.string().refine(check) }),
    v.object({ at: v.date(), code: v.pipe(v.string(), v.check(check)) }),
    type({ at: "Date", code: type("string").narrow(check) }),
  ])("reaches the caller from validator %#", (validator) => {
    for (const codec of codecsOf(validator)) {
      expect(() => codec.encode({ at, code: "XXX" })).toThrow(own);
      expect(() => codec.decode(bytes({ at, code: "XXX", note: null }))).toThrow(own);
    }
    expectRead(validator, { at, code: "EUR" }, { at, code: "EUR" });
  });

  it.each([z.string().refine(async () => true), z3.string().transform(async (text) => text)])(
    "is not reported for asynchronous validator %#",
    (validator) => {
      expect(() => Schema.json({ validator, definition: false }).encode("a")).toThrow(/requires? a synchronous one$/);
    },
  );

  it("is not blamed on the application if a deep value overflows the stack", () => {
    const validator: v.GenericSchema = v.array(v.lazy(() => validator));
    const topic = defineTopic({ name: "values", validator });
    const parse = async () => topic.parse("[".repeat(50_000) + "]".repeat(50_000));
    return expect(parse()).rejects.toSatisfy((error) => error instanceof RangeError && !isOwnException(error));
  });

  it("is explained if only the stored form causes it", () => {
    for (const codec of codecsOf(z.object({ at: z.custom((date) => (date as Date).getTime() > 0) }))) {
      expect(() => codec.encode({ at })).toThrow("a consumer could not read it from JSON (date.getTime is not");
    }
  });
});
