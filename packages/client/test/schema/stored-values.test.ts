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
    ["gets the fallback of a coerced field", z.coerce.date().catch(at), at],
    ["reaches a function that also coerces", z.preprocess((value) => Number(value ?? 7), z.number()), 7],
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

  const coercions: StandardValidator[] = [
    ...[z.coerce, z3.coerce].flatMap((coerce) => [coerce.number(), coerce.string(), coerce.boolean(), coerce.date()]),
    z.coerce.string().catch("none"),
    z.preprocess(Number, z.number()),
    z.coerce.number().transform((cents) => cents + 1),
    z.union([z.coerce.number(), z.null()]),
    v.pipe(v.unknown(), v.transform(Number)),
    type("unknown").pipe((value) => Number(value)),
  ];

  it.each(coercions)("is invalid in a required field or an item that would coerce it (%#)", (field) => {
    const { vendor } = field["~standard"];
    const lib = (vendor === "valibot" ? v : "_zod" in field ? z : z3) as unknown as typeof z;
    const validator =
      vendor === "arktype"
        ? type.raw({ a: field, list: [field, "[]"] })
        : lib.object({ a: field, list: lib.array(field as never) });
    const definition = {
      type: "record",
      name: "Value",
      fields: [{ name: "a", type: ["null", "long"], default: null }],
    };
    for (const codec of [...codecsOf(validator), Schema.json({ validator, definition })]) {
      for (const [path, value] of [
        ["a", { a: null, list: [] }],
        ["list.1", { a: 1, list: [1, null] }],
      ] as const) {
        const message = `${path}: null is not allowed, because it would be coerced`;
        expect(() => codec.decode(bytes(value))).toThrow(message);
        expect(() => codec.encode(value)).toThrow(message);
      }
    }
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

  it("is invalid in a registered map", () => {
    const prices = z.record(z.string(), z.object({ note: z.string().optional() }));
    const schema = Schema.json({ validator: z.object({ shops: z.array(prices) }) });
    expect(() => schema.decode(bytes({ shops: [{ tea: null }] }))).toThrow("tea: ");
    expect(schema.decode(bytes({ shops: [{ tea: { note: null } }] }))).toStrictEqual({ shops: [{ tea: {} }] });
  });

  it("costs no further validation, even in an invalid value", () => {
    let runs = 0;
    const validator = z.looseObject({ id: z.number().refine((id) => ++runs && id > 0) });
    const topic = defineTopic({ name: "values", validator });
    topic.parse('{"id":1,"a":null,"b":null}');
    expect(runs).toBe(1);
    expect(() => topic.parse('{"id":0,"a":null,"b":null}')).toThrow("id: ");
    expect(runs).toBe(2);
  });

  it("is left out before a refinement of its object", () => {
    const validator = z
      .object({ start: z.date(), end: optional, a: z.string().nullish(), b: z.null() })
      .refine(({ start, end }) => end === undefined || end > start);
    expectRead(validator, { start: at, end: null, a: null, b: null }, { start: at, a: null, b: null });
  });

  it("stays in a branch that needs a bigint, although another branch would coerce it", () => {
    const validator = v.union([
      v.object({ n: v.nullable(v.number()), id: v.bigint() }),
      v.object({ n: v.pipe(v.unknown(), v.transform(Number)) }),
    ]);
    expectRead(validator, { n: null, id: 7 }, { n: null, id: 7n });
  });

  it("does not move a value to another branch", () => {
    const validator = z.union([z.object({ count: z.coerce.number(), note: z.string() }), z.object({})]);
    for (const codec of codecsOf(validator))
      expect(() => codec.decode(bytes({ count: null, note: "a" }))).toThrow("count: null is not allowed");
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

describe.each([
  ["only validate()", ({ "~standard": { validate } }: z.ZodType) => ({ version: 1, vendor: "own", validate })],
  ["Zod's JSON Schema", (validator: z.ZodType) => validator["~standard"]],
])("a null under a wrapper with %s", (_, standardOf) => {
  const wrapped = (validator: z.ZodType) => ({ "~standard": standardOf(validator) }) as StandardValidator;
  const { coerce } = z;
  const onPurpose = z
    .int()
    .nullable()
    .transform((n) => n ?? 0)
    .pipe(z.int());

  it.each<[string, z.ZodType, object]>([
    ["is left out of an optional field that rejects it", z.string().optional(), {}],
    ["is left out of an optional number", coerce.number().optional(), {}],
    ["is left out of an optional date", coerce.date().optional(), {}],
    [
      "is left out of a formatted date",
      coerce
        .date()
        .transform((at) => at.toISOString())
        .pipe(z.string())
        .optional(),
      {},
    ],
    ["is left out of an optional string", coerce.string().optional(), {}],
    ["is left out of an optional boolean", coerce.boolean().optional(), {}],
    ["gets the default of a coerced field", coerce.number().default(5), { field: 5 }],
    ["gets a default of 0", coerce.number().default(0), { field: 0 }],
    ["gets a fallback", z.int().catch(0).optional(), { field: 0 }],
    ["stays in a nullable field", coerce.number().nullable(), { field: null }],
  ])("%s", (_, field, expected) => {
    const validator = wrapped(z.object({ rows: z.array(z.object({ field, onPurpose })) }));
    const [stored, value] = [
      { field: null, onPurpose: null },
      { ...expected, onPurpose: 0 },
    ].map((row) => ({ rows: many(row) }));
    expectRead(validator, stored, value);
    if (!field.safeParse(null).success) return;
    for (const codec of codecsOf(validator)) expect(codec.decode(codec.encode(stored))).toStrictEqual(value);
  });

  it.each<[string, z.ZodType, unknown]>([
    ["a required number", z.object({ n: coerce.number() }), { n: null }],
    ["a required date", z.object({ n: coerce.date() }), { n: null }],
    ["a required string", z.object({ n: coerce.string() }), { n: null }],
    ["a nested field", z.object({ n: z.array(z.object({ a: coerce.number() })) }), { n: [{ a: 1 }, { a: null }] }],
    ["an item", z.object({ n: z.array(coerce.number()) }), { n: [1, null] }],
    ["an optional item", z.object({ n: z.array(coerce.number().optional()) }), { n: [1, null] }],
    ["a boolean item", z.object({ n: z.array(coerce.boolean()) }), { n: [true, null] }],
    [
      "a field whose union has an emptier branch",
      z.object({ n: coerce.number(), id: z.int() }).or(z.object({})),
      { n: null, id: 1 },
    ],
  ])("is invalid in %s", (_, validator, stored) => {
    for (const codec of codecsOf(wrapped(validator))) {
      expect(() => codec.decode(bytes(stored))).toThrow(/^n(\.1(\.a)?)?: null is not allowed/);
      expect(() => codec.encode(stored)).toThrow(/^n(\.1(\.a)?)?: null is not allowed/);
    }
  });

  const n = coerce.number().optional();
  const toCents = (order: { amount: number }) => Object.assign(order, { amount: order.amount * 100 });

  it.each<[string, z.ZodType, object, object]>([
    ["in a plain union", z.object({ onPurpose, n }).or(z.string()), { onPurpose: null }, { onPurpose: 0 }],
    [
      "beside a test for null",
      z.object({ isSet: z.unknown().transform((field) => field !== null), n }),
      { isSet: null },
      { isSet: false },
    ],
    [
      "behind a function that changes its argument",
      z.preprocess(toCents, z.object({ amount: z.int(), n })),
      { amount: 5 },
      { amount: 500 },
    ],
  ])("is left out %s", (_, validator, stored, expected) => {
    for (const codec of codecsOf(wrapped(validator)))
      expect(codec.decode(bytes({ ...stored, n: null }))).toStrictEqual(expected);
  });

  class Order {
    readonly #id = 7;
    readonly n = null;
    readonly count = null;
    get id(): number {
      return this.#id;
    }
  }

  it.each<[string, () => object]>([
    ["a class instance", () => new Order()],
    ["a frozen class instance", () => Object.freeze(new Order())],
    ["an object without a prototype", () => Object.assign(Object.create(null), new Order(), { id: 7 })],
  ])("is left out of a send of %s, which does not change", (_, create) => {
    const count = z.unknown().transform((field) => field ?? 0);
    for (const codec of codecsOf(wrapped(z.object({ id: z.int(), n, count })))) {
      const value = create();
      expect(codec.decode(codec.encode(value))).toStrictEqual({ id: 7, count: 0 });
      expect({ ...value }).toStrictEqual({ ...create() });
    }
  });

  it("is sent beside a cycle that the validator strips", () => {
    const value: Record<string, unknown> = { onPurpose: null };
    value["self"] = value;
    for (const codec of codecsOf(wrapped(z.object({ onPurpose }))))
      expect(codec.decode(codec.encode(value))).toStrictEqual({ onPurpose: 0 });
  });
});

it("finds a coerced null if an unknown validator reports one issue at a time", () => {
  const onPurpose = v.pipe(v.nullable(v.number()), v.transform(Number));
  const fields = v.object({ a: onPurpose, b: onPurpose, n: v.optional(v.pipe(v.unknown(), v.transform(Number))) });
  const validator = { "~standard": v.config(fields, { abortEarly: true })["~standard"] };
  expectRead(validator, { a: null, b: null, n: null }, { a: 0, b: 0 });
});

it("restores a nullable date in a union under a wrapper of ArkType", () => {
  const { validate } = type({ at: "Date | null", id: "number" }).or({ error: "string" })["~standard"];
  expectRead({ "~standard": { version: 1, vendor: "own", validate } }, { at, id: 1 }, { at, id: 1 });
});

it("restores any number of dates for a validator that reports one issue at a time", () => {
  expectRead(v.config(v.array(v.date()), { abortEarly: true }), many(at, 100), many(at, 100));
});

describe("a value that the validator would wrongly accept as it is stored", () => {
  const epoch = new Date(0);
  const [paid, open] = [z.object({ id: z.string(), cents: z.bigint(), at: z.date() }), z.object({ id: z.string() })];
  const payment = { id: "a", cents: 450n, at };
  const same = (value: unknown) => value;

  it.each<[string, StandardValidator, unknown]>([
    ["a fallback", z.object({ at: z.date().catch(epoch), id: z.bigint().catch(0n) }), { at, id: 5n }],
    ["a fallback in Valibot", v.object({ at: v.fallback(v.date(), epoch) }), { at }],
    ["the fallback of an object", z.object({ at: z.date() }).catch({ at: epoch }), { at }],
    ["the fallback of a large number", z.object({ n: z.number().catch(0) }), { n: 1e18 }],
    ["a fallback behind a function", z.preprocess(same, z.object({ at: z.date().catch(epoch) })), { at }],
    ["the fallback of a custom check", z.object({ at: z.custom((at) => at instanceof Date).catch(epoch) }), { at }],
    ["a union", z.union([paid, open]), payment],
    ["a union behind a function", z.preprocess(same, z.union([paid, open])), payment],
    [
      "a union that differs inside",
      z.union([z.object({ a: z.object({ b: z.int() }) }), z.object({ a: paid }), z.object({})]),
      { a: payment },
    ],
    [
      "a union that differs in a check",
      z.union([z.object({ at: z.email() }), z.object({ at: z.date() }), z.object({})]),
      { at },
    ],
    ["a union in Valibot", v.union([v.object({ at: v.date() }), v.object({})]), { at }],
  ])("is kept under %s", (_, validator, value) => {
    expectRead(validator, value, value);
  });

  it("may have a part that cannot be compared, as a Temporal object cannot", () => {
    const day: z.ZodType = z.string().transform((text) => ({ text, valueOf: () => expect.fail("use compare()") }));
    const topic = defineTopic({ name: "values", validator: z.union([z.object({ at: z.date(), day }), z.object({})]) });
    expect(topic.parse(formatJson({ at, day: "2030-01-31" }))).toMatchObject({ at, day: { text: "2030-01-31" } });
  });

  it("is still changed by a function that does so on purpose", () => {
    const day = z.preprocess((time) => (typeof time === "string" ? new Date(time.slice(0, 10)) : time), z.date());
    const topic = defineTopic({ name: "values", validator: z.object({ first: z.date().catch(epoch), day }) });
    expect(topic.parse(formatJson({ first: at, day: at }))).toEqual({ first: at, day: new Date("2001-09-09") });
  });
});

describe("a function that sees the value first", () => {
  const time = at.toJSON();
  const before = (change: (stored: Record<string, unknown>) => unknown, fields: z.ZodRawShape) =>
    z.preprocess((stored) => change(Object(stored)), z.object({ at: z.date(), ...fields }));
  const tree: z.ZodType = z.lazy(() => before((node) => node, { ids: z.array(z.int()), next: tree.optional() }));
  const deep = many(0, 12).reduce<object>((next) => ({ at, ids: [], next }), { at, ids: many(1, 50_000) });

  it.each<[string, StandardValidator, unknown, unknown]>([
    [
      "supplies a nullable field",
      before((old) => ({ amount: old["cents"], ...old }), { amount: z.int().nullable() }),
      { at, cents: 5 },
      { at, amount: 5 },
    ],
    [
      "gives null a meaning",
      before((old) => ({ ...old, n: old["n"] === null ? -1 : old["n"] }), { n: z.int().optional() }),
      { at, n: null },
      { at, n: -1 },
    ],
    [
      "replaces a null that would be coerced",
      before((old) => ({ ...old, n: old["n"] ?? 7 }), { n: z.coerce.number() }),
      { at, n: null },
      { at, n: 7 },
    ],
    [
      "needs a time as a string",
      before((old) => ({ ...old, at: new Date((old["at"] as string).trim()) }), { id: z.bigint() }),
      { at, id: 1 },
      { at, id: 1n },
    ],
    [
      "passes some keys on",
      z.looseRecord(z.string().endsWith("Id"), z.bigint()),
      { xId: 1, count: 2, time },
      { xId: 1n, count: 2, time },
    ],
    ["counts from the end of a tuple", type(["...", "number[]", "bigint"]), [1, 2, 3], [1, 2, 3n]],
    [
      "checks a declared key twice",
      type({ a: { y: "number" }, "[string]": { at: "Date" } }),
      { a: { at, y: 1 } },
      { a: { at, y: 1 } },
    ],
    ["is on each level of a large value", tree, deep, deep],
    [
      "checks an untyped field",
      z.object({ data: z.unknown() }).refine(({ data }) => data instanceof Date, { path: ["data"] }),
      { data: at },
      { data: at },
    ],
  ])("gets it as it is stored, if it %s", (_, validator, stored, value) => {
    expect(Schema.json({ validator, definition: false }).decode(bytes(stored))).toStrictEqual(value);
  });

  it("does not keep the other branches of its union from being converted", () => {
    const fields = z.object({ at: z.date(), note: z.string().optional(), owner: z.string().nullable() });
    const text = z.custom((value) => typeof value === "string");
    for (const validator of [z.union([fields, text]), z.union([text, fields])])
      expectRead(validator, { at, note: null }, { at, owner: null });
  });

  it("refuses a send that only a converted value would pass", () => {
    const validator = before((given) => ({ ...given, year: (given["at"] as Date).getFullYear() }), {});
    const schema: Schema<unknown> = Schema.json({ validator, definition: false });
    expect(() => schema.encode({ at: time })).toThrow("a consumer could not read it");
  });

  it("does not learn from a value that equals its fallback", () => {
    const topic = defineTopic({ name: "values", validator: z.instanceof(Date).catch(new Date(0)) });
    for (const value of [new Date(0), at]) expect(topic.parse(formatJson(value))).toEqual(value);
  });
});

describe("a recursive union whose branches both fit", () => {
  const next = z.lazy(() => chain).optional();
  const chain: z.ZodType = z.union([z.object({ at: z.date(), next }), z.object({ next })]);
  const parse = (value: unknown) => defineTopic({ name: "values", validator: chain }).parse(formatJson(value));

  it("is walked once for each level", () => {
    const value = many(0, 40).reduce<object>((next) => ({ next }), {});
    const wide: z.ZodType = z.union([
      z.object({ at: z.date().optional(), next: z.lazy(() => wide).optional() }),
      z.object({ next: z.lazy(() => wide).optional() }),
    ]);
    expect(defineTopic({ name: "values", validator: wide }).parse(formatJson(value))).toEqual(value);
  });

  it("keeps the date on each level", () => {
    const value = many(0, 8).reduce<object>((next) => ({ at, next }), { at });
    expect(parse(value)).toEqual(value);
  });

  it("stops at the validation limit if each level has to try a large value", () => {
    const value = many(0, 60).reduce<object>((next) => ({ at, next }), { at, other: many(1, 20_000) });
    expect(() => parse(value)).toThrow("maxValidationBytes");
  });
});

describe("a value to send", () => {
  it("may be an instance whose getters read private fields", () => {
    class Order {
      readonly #id = "a";
      get id() {
        return this.#id;
      }
      get n() {
        return null;
      }
    }
    const topic = defineTopic({
      name: "values",
      validator: z.object({ id: z.string(), n: z.coerce.number().optional() }),
    });
    expect(topic.stringify(new Order())).toBe('{"id":"a"}');
  });

  const validator = z.object({
    lines: z.array(z.object({ at: z.date(), id: z.bigint(), n: z.coerce.number().optional() })),
  });

  it("is converted as a consumer would, but not changed", () => {
    const line = Object.freeze({ at: at.toJSON(), id: 5, n: null });
    const value = Object.freeze({ lines: Object.freeze([line]) });
    for (const codec of codecsOf(validator))
      expect(codec.decode(codec.encode(value))).toStrictEqual({ lines: [{ at, id: 5n }] });
  });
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

  it("reports the one invalid item of a long list", () => {
    const validator = type({ items: type({ at: "Date", "note?": "string" }).array() }).or({ error: "string" });
    const json = formatJson({ items: [...many({ at, note: null }, 2000), { at: null }] });
    expect(() => defineTopic({ name: "values", validator }).parse(json)).toThrow("items[2000].at");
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
    for (const codec of codecsOf(z.object({ url: z.custom((url) => (url as URL).host.length > 0) }))) {
      expect(() => codec.encode({ url: new URL("pulsar://a") })).toThrow(
        "a consumer could not read it from JSON (Cannot",
      );
    }
  });
});
