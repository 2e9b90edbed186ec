import { execFile } from "node:child_process";
import { inspect, promisify } from "node:util";
import {
  type InvalidValueError,
  maxDecodedBytes,
  partsOf,
  type StandardValidator,
  validateWithinLimit,
} from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { scope, type } from "arktype";
import * as v from "valibot";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import * as mini from "zod/mini";
import { z as z3 } from "zod/v3";
import { Schema } from "../../src/index.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";

const LIMIT = "limit of 100000 bytes (maxValidationBytes)";
const maxValidationBytes = 100_000;
const rowsOf = (length: number, row: unknown) => ({ rows: Array.from({ length }, () => structuredClone(row)) });
const bytesOf = (value: unknown) => Buffer.from(JSON.stringify(value));
const chain = (depth: number, fields = "") => `{${fields}"replies":[`.repeat(depth) + "]}".repeat(depth);

function errorOf(run: () => unknown): InvalidValueError {
  try {
    run();
  } catch (error) {
    return error as InvalidValueError;
  }
  throw new Error("nothing was thrown");
}

const Row = z.object({ id: z.union([z.boolean(), z.number()]) });
const Table = z.object({ rows: z.array(Row) });
const valibotRow = () => v.object({ id: v.union([v.boolean(), v.number()]) });
const arkRow = type({ id: "boolean | number" });

describe.each<[string, StandardValidator]>([
  ["Zod", Table],
  ["Zod with wrappers", z.lazy(() => z.object({ rows: z.array(Row).min(1).optional() }).refine(Boolean))],
  ["a Zod union of one", z.union([Table])],
  ["a Zod record", z.preprocess((value) => value, z.record(z.string(), z.tuple([Row], Row)))],
  ["compiled Zod", z.compile(Table)],
  ["Zod Mini", mini.object({ rows: mini.array(mini.object({ id: mini.number() })) })],
  ["Zod 3", z3.object({ rows: z3.array(z3.object({ id: z3.union([z3.boolean(), z3.number()]) })) })],
  ["Valibot", v.object({ rows: v.pipe(v.array(valibotRow()), v.minLength(1)) })],
  ["lazy Valibot", v.lazy(() => v.object({ rows: v.array(v.lazy(valibotRow)) }))],
  ["ArkType", type({ rows: arkRow.array() })],
  ["an ArkType union", type({ rows: arkRow.array().or("null") })],
])("%s", (_, validator) => {
  const schema = Schema.json({ validator, definition: false, maxValidationBytes });

  it("stops at the limit, in both directions", () => {
    expect(() => schema.decode(bytesOf(rowsOf(600, {})))).toThrow(LIMIT);
    expect(() => schema.encode(rowsOf(600, {}))).toThrow(LIMIT);
  });

  it("accepts a large valid value, and names its one wrong field", () => {
    const table = rowsOf(2000, { id: 1 });
    expect(schema.decode(schema.encode(table))).toEqual(table);
    table.rows.push({});
    expect(() => schema.decode(bytesOf(table))).toThrow(/^rows\.2000\.id: [^;]+$/);
  });
});

it("weighs depth, and does not count the dates to restore", () => {
  const validator: z.ZodType = z.object({ at: z.date(), replies: z.array(z.lazy(() => validator)) });
  const parse = (json: string, limit = maxValidationBytes) =>
    defineTopic({ name: "t", validator, maxValidationBytes: limit }).parse(json);
  const json = chain(40, '"at":"2030-01-31T12:00:00.000Z",');
  expect(JSON.stringify(parse(json))).toBe(json);
  expect(() => parse(chain(40))).toThrow(LIMIT);
  expect(() => parse(chain(40), 1e7)).toThrow(/^at: /);
  const invalid = chain(400);
  const limit = 128 * 1024 ** 2 + 1024 * invalid.length;
  const expected = `limit of ${Math.min(limit, Math.floor(maxDecodedBytes()))} bytes`;
  expect(() => defineTopic({ name: "t", validator }).parse(invalid)).toThrow(expected);
});

it.each([
  [128, "a flag", Math.floor((128 * 1024 ** 2) / 3)],
  [255, "NODE_OPTIONS", 85 * 1024 ** 2],
  [192, "a worker's resourceLimits", 64 * 1024 ** 2],
  [256, "a flag", 128 * 1024 ** 2],
])("stops a deep value in a heap of %i MB from %s at %i bytes", async (heapMb, source, limit) => {
  const program = `
    const { z } = require("zod");
    const validator = z.object({ id: z.string(), text: z.string(), by: z.string(), replies: z.array(z.lazy(() => validator)) });
    try {
      require("@pulsewire/protocol/topics").defineTopic({ name: "t", validator }).parse(${JSON.stringify(chain(450))});
    } catch (error) {
      console.log(error.message);
    }`;
  const flag = `--max-old-space-size=${heapMb}`;
  const inWorker = `new worker_threads.Worker(${JSON.stringify(program)}, {
    eval: true,
    resourceLimits: { maxOldGenerationSizeMb: ${heapMb} },
  })`;
  const args = [...(source === "a flag" ? [flag] : []), "-e", source.includes("worker") ? inWorker : program];
  const env = { ...process.env, NODE_OPTIONS: source === "NODE_OPTIONS" ? flag : "" };
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, env });
  expect(stdout).toContain(`limit of ${limit} bytes`);
});

it("applies a definition's limit to its schemas and to replies", () => {
  const options = { name: "t", validator: Table, maxValidationBytes };
  const schemas = [
    schemaOfDefinition(partsOf(defineTopic(options))),
    schemaOfDefinition(partsOf(defineTopic({ ...options, avroDefinition: false }))),
    partsOf(defineRequest({ ...options, reply: Table })).reply,
  ];
  for (const schema of schemas) expect(() => schema?.decode(bytesOf(rowsOf(600, {})))).toThrow(LIMIT);
});

it.each([0, Number.NaN])("rejects a limit of %d", (maxValidationBytes) => {
  expect(() => defineTopic({ name: "t", validator: Table, maxValidationBytes })).toThrow("a positive number");
  expect(() => Schema.json({ validator: Table, maxValidationBytes })).toThrow("a positive number");
});

it("leaves the validator as it was, also after an exception", () => {
  const row = v.object({
    id: v.pipe(
      v.string(),
      v.transform((id) => `${BigInt(id)}`),
    ),
  });
  const before = { ...row };
  const schema = Schema.json({ validator: v.object({ rows: v.array(row) }), definition: false });
  expect(() => schema.decode(bytesOf(rowsOf(600, { id: "x" })))).toThrow(SyntaxError);
  expect(row).toEqual(before);
});

it("leaves a schema as it was if a refinement validates with it too", () => {
  const part = v.object({});
  const before = { ...part };
  const table = v.object({ rows: v.array(v.object({ part })) });
  const inner = defineTopic({ name: "inner", validator: table });
  const json = JSON.stringify(rowsOf(600, { part: {} }));
  const validator = v.pipe(
    v.object({ table: v.optional(table) }),
    v.check(() => Boolean(inner.parse(json))),
  );
  defineTopic({ name: "outer", validator }).parse(JSON.stringify({ table: { rows: [] }, ...rowsOf(600, 0) }));
  expect(part).toEqual(before);
});

it("gives the application's code no unchecked value after a stop", () => {
  const refine = vi.fn(() => true);
  const validator = z.union([Table, z.object({ other: z.string() })]).refine(refine);
  const schema = Schema.json({ validator, definition: false, maxValidationBytes });
  expect(() => schema.decode(bytesOf(rowsOf(2000, {})))).toThrow(LIMIT);
  expect(refine).not.toHaveBeenCalled();
});

it("visits the shared issues of a recursive union once", () => {
  const group = (op: string) => z.object({ op: z.literal(op), replies: z.array(z.lazy(() => validator)) });
  const validator: z.ZodType = z.union([group("and"), group("or")]);
  expect(() => defineTopic({ name: "t", validator }).parse(chain(60))).toThrow("Invalid input");
});

it("reports no restored date beside a null in a required field", () => {
  const topic = defineTopic({ name: "t", validator: v.object({ id: v.string(), at: v.date() }) });
  expect(() => topic.parse('{"id":null,"at":"2030-01-31T12:00:00.000Z"}')).toThrow(/^id: [^;]+null$/);
});

it("reads the default for a coerced null that fails a check", () => {
  const validator = z.object({ quantity: z.coerce.number().min(1).default(5) });
  expect(Schema.json({ validator }).decode(bytesOf({ quantity: null }))).toEqual({ quantity: 5 });
});

it("calls an asynchronous getter only with the value", async () => {
  const getter = vi.fn(async () => v.object({}));
  await validateWithinLimit(v.lazyAsync(getter), { rows: [] });
  expect(getter.mock.calls).toEqual([[{ rows: [] }]]);
});

const OPERATORS = ["and", "or", "not"];
const zodFilter: z.ZodType = z.union(
  OPERATORS.map((op) => z.object({ op: z.literal(op), rows: z.array(z.lazy(() => zodFilter)) })),
);
const zod3Group = (op: string) => z3.object({ op: z3.literal(op), rows: z3.array(zod3Filter) });
const zod3Filter: z3.ZodType = z3.lazy(() => z3.union([zod3Group("and"), zod3Group("or"), zod3Group("not")]));
const valibotFilter: v.GenericSchema = v.lazy(() =>
  v.union(OPERATORS.map((op) => v.object({ op: v.literal(op), rows: v.array(valibotFilter) }))),
);

it.each<[string, StandardValidator]>([
  ["Zod", zodFilter],
  ["Zod 3", zod3Filter],
  ["Valibot", valibotFilter],
])("limits a small value in a recursive union of %s", (_, validator) => {
  const topic = defineTopic({ name: "t", validator, maxValidationBytes });
  expect(() => topic.parse(JSON.stringify(rowsOf(50, {})))).toThrow(LIMIT);
  const valid = { op: "or", ...rowsOf(50, { op: "not", rows: [] }) };
  expect(topic.parse(JSON.stringify(valid))).toEqual(valid);
});

it("accepts a list whose items match the last branch of a wide union", () => {
  const validator = v.array(v.union(Array.from({ length: 100 }, (_, code) => v.literal(code))));
  expect(defineTopic({ name: "t", validator }).parse(JSON.stringify(Array(5000).fill(99)))).toHaveLength(5000);
});

/** Zod 3 and Valibot have the same functions, with other types. */
const LIBRARIES = Object.entries({ Zod: z, "Zod Mini": mini, "Zod 3": z3, Valibot: v }) as [string, typeof z][];

describe.each(LIBRARIES)(
  "with the default limit, %s",
  (_, { array, lazy, literal, number, object, optional, union }) => {
    it("accepts 1,500 items in the last of 20 branches", () => {
      const eventOf = (type: string, fields: string[]) =>
        object({
          type: literal(type),
          rows: array(object(Object.fromEntries(fields.map((name) => [name, number()])))),
        });
      const changes = Array.from({ length: 19 }, (_, kind) =>
        eventOf(`changed.${kind}`, ["id", "a", "b", "c", "d", "e"]),
      );
      const topic = defineTopic({ name: "t", validator: union([...changes, eventOf("deleted", ["id"])]) });
      const event = { type: "deleted", ...rowsOf(1500, { id: 1 }) };
      expect(topic.parse(JSON.stringify(event))).toEqual(event);
    });

    // Each level of these is a new schema.
    const trees: Record<string, (item: z.ZodType) => z.ZodType> = {
      "a getter": function treeOf(item): z.ZodType {
        return object({
          item,
          get rows() {
            return array(treeOf(item));
          },
        });
      },
      "two getters": function treeOf(item): z.ZodType {
        return object({
          item,
          get next() {
            return optional(treeOf(item));
          },
          get rows() {
            return array(treeOf(item));
          },
        });
      },
      "a lazy schema": function treeOf(item): z.ZodType {
        return lazy(() => object({ item, rows: array(treeOf(item)) }));
      },
      "a union in a getter": function treeOf(item): z.ZodType {
        return object({
          item,
          get rows() {
            return array(union([number(), treeOf(item)]));
          },
        });
      },
      "a union of three objects": function treeOf(item): z.ZodType {
        return union([
          object({ a: item }),
          object({ b: item }),
          object({ item, rows: array(lazy(() => treeOf(item))) }),
        ]);
      },
    };
    const treeValue = (depth: number): object => ({ item: 1, rows: depth > 1 ? [treeValue(depth - 1)] : [] });

    it.each(Object.entries(trees))("accepts a generic tree with %s", (_, treeOf) => {
      for (const value of [treeValue(2), treeValue(30)]) {
        const schema = Schema.json({ validator: treeOf(number()) });
        expect(schema.decode(schema.encode(value))).toEqual(value);
        expect(defineTopic({ name: "t", validator: treeOf(number()) }).parse(JSON.stringify(value))).toEqual(value);
      }
    });
  },
);

it("limits a small value in a generic tree of unions", () => {
  const filterOf = (): z.ZodType =>
    z.union(OPERATORS.map((op) => z.object({ op: z.literal(op), rows: z.array(z.lazy(filterOf)) })));
  const topic = defineTopic({ name: "t", validator: filterOf(), maxValidationBytes });
  expect(() => topic.parse(JSON.stringify(rowsOf(50, {})))).toThrow(LIMIT);
});

it("limits a small value whose unions are below many wrappers", () => {
  const filterOf = (): z.ZodType =>
    z.union(OPERATORS.map((op) => z.object({ op: z.literal(op), rows: z.array(z.lazy(filterOf)) })));
  let validator = filterOf();
  for (let wrappers = 0; wrappers < 20; wrappers++) validator = validator.optional();
  const topic = defineTopic({ name: "t", validator, maxValidationBytes });
  expect(() => topic.parse(JSON.stringify(rowsOf(50, {})))).toThrow(LIMIT);
});

it("suggests a discriminated union, which stays within the limit", () => {
  const branches = [Table.extend({ type: z.literal("rows") }), z.object({ type: z.literal("other") })] as const;
  const parse = (validator: z.ZodType) =>
    defineTopic({ name: "t", validator, maxValidationBytes }).parse(
      JSON.stringify({ type: "other", ...rowsOf(600, {}) }),
    );
  expect(() => parse(z.union(branches))).toThrow(/\(maxValidationBytes\); .* use a discriminated union$/);
  expect(parse(z.discriminatedUnion("type", branches))).toEqual({ type: "other" });
});

it.each([
  { rows: 5, maxValidationBytes: undefined, calls: 1 },
  { rows: 600, maxValidationBytes: undefined, calls: 2 },
  { rows: 600, maxValidationBytes: Number.POSITIVE_INFINITY, calls: 1 },
])("calls an ArkType predicate $calls times for $rows rows with the limit $maxValidationBytes", (row) => {
  const predicate = vi.fn(() => true);
  const validator = type({ rows: arkRow.array().narrow(() => predicate()) });
  const topic = defineTopic({ name: "t", validator, maxValidationBytes: row.maxValidationBytes });
  topic.parse(JSON.stringify(rowsOf(row.rows, { id: 1 })));
  expect(predicate).toHaveBeenCalledTimes(row.calls);
});

it("weighs the options that an issue of Zod 3 lists", () => {
  const validator = z3.array(z3.enum(["a", "b".repeat(5000)]));
  const json = JSON.stringify([...Array(600).fill("a"), ...Array(50).fill("c")]);
  expect(() => defineTopic({ name: "t", validator, maxValidationBytes }).parse(json)).toThrow(LIMIT);
});

const longKey = { ["k".repeat(100_000)]: [0, 0] };
const lists = { type: "map", values: { type: "array", items: "string" } };
const avro = Schema.avro({ type: "record", name: "R", fields: [{ name: "lists", type: lists }] });
await avro.load();

it("limits a few issues below a long key", () => {
  const topic = defineTopic({ name: "t", validator: type({ "[string]": "string[]" }), maxValidationBytes });
  expect(() => topic.parse(JSON.stringify(longKey))).toThrow(LIMIT);
});

const unreadable: StandardValidator = z.object({ rows: z.array(z.string().transform(Number)) });

it.each<[string, () => unknown, number]>([
  ["one long issue", () => Schema.json({ validator: z.strictObject({}) }).decode(bytesOf(longKey)), 1],
  ["Avro", () => avro.encode({ lists: longKey }), 2],
  [
    "a key/value schema",
    () =>
      Schema.keyValue(Schema.string, Schema.json({ validator: Table })).encode({
        key: "",
        value: rowsOf(5000, {}) as never,
      }),
    5000,
  ],
  [
    "an unreadable output",
    () => Schema.json({ validator: unreadable, definition: false }).encode(rowsOf(5000, "1") as never),
    5000,
  ],
])("keeps the log short for %s", (_, run, count) => {
  const error = errorOf(run);
  expect(error.message.length + JSON.stringify(error).length).toBeLessThan(2000);
  expect(error.issues).toHaveLength(count);
});

it("lists ten issues in the text, and all only when they are read", () => {
  const error = errorOf(() => Schema.json({ validator: Table }).decode(bytesOf(rowsOf(5000, {}))));
  expect(error.message).toMatch(/^rows\.0\.id: .*; rows\.9\.id: Invalid input; and 4990 more issues$/);
  expect(inspect(error).length + JSON.stringify(error).length).toBeLessThan(4000);
  expect(error.issues).toHaveLength(5000);
  expect(error.issues.at(-1)).toEqual({ message: "Invalid input", path: ["rows", 4999, "id"] });
});

it("shortens a key and a value that an issue quotes", () => {
  const topic = defineTopic({ name: "t", validator: v.record(v.string(), v.number()) });
  const { message } = errorOf(() => topic.parse(JSON.stringify({ ["k".repeat(1e4)]: "v".repeat(1e4), b: "" })));
  expect(message).toMatch(/^k+…k+: Invalid type.*v…v+"; and 1 more issue$/);
  expect(message.length).toBeLessThan(850);
});

it.each<[string, StandardValidator]>([
  ["Zod", z.object({ id: z.string().trim(), note: z.string().nullable() })],
  ["Valibot", v.object({ id: v.string(), note: v.nullable(v.string()) })],
  ["ArkType", type({ id: "string", note: "string | null" })],
])("calls %s once for a value of the wrong type, or for a null in a required field", (_, validator) => {
  const schema = Schema.json({ validator });
  const validate = vi.spyOn(validator["~standard"], "validate");
  expect(() => schema.decode(bytesOf({ id: 1, note: null }))).toThrow("id: ");
  expect(validate).toHaveBeenCalledOnce();
  validate.mockClear();
  expect(() => schema.decode(bytesOf({ id: null, note: null }))).toThrow(/^id: (?:.*null|must be a string$)/);
  expect(validate).toHaveBeenCalledOnce();
});

it.each<[string, StandardValidator]>([
  [
    "Zod",
    z.discriminatedUnion("k", [
      z.object({ k: z.literal(1), id: z.string() }),
      z.object({ k: z.literal(2), id: z.string().optional() }),
    ]),
  ],
  [
    "Valibot",
    v.variant("k", [
      v.object({ k: v.literal(1), id: v.string() }),
      v.object({ k: v.literal(2), id: v.optional(v.string()) }),
    ]),
  ],
  ["ArkType", type({ k: "1", id: "string" }).or({ k: "2", "id?": "string" })],
])("leaves out a null that only another branch of %s requires", (_, validator) => {
  const topic = defineTopic({ name: "t", validator });
  expect(topic.parse('{"k":2,"id":null}')).toEqual({ k: 2 });
  expect(() => topic.parse('{"k":1,"id":null}')).toThrow("id");
});

it("leaves out a null in an ArkType tuple with a morph", () => {
  const validator: StandardValidator = type([{ "note?": "string" }, { cents: "string.numeric.parse" }]);
  expect(defineTopic({ name: "t", validator }).parse('[{"note":null},{"cents":"1"}]')).toEqual([{}, { cents: 1 }]);
});

const Thread: z.ZodType = z.object({ replies: z.array(z.lazy(() => Thread)) });
const fields = [{ name: "replies", type: { type: "array", items: "Thread" }, default: [] }];

it.each([
  ["a validator", Schema.json({ validator: Thread })],
  ["defaults", Schema.json({ definition: JSON.stringify({ type: "record", name: "Thread", fields }) })],
])("reports JSON that is too deep for %s", (_, schema) => {
  expect(JSON.stringify(schema.decode(Buffer.from(chain(500))))).toBe(chain(500));
  expect(() => schema.decode(Buffer.from(chain(50_000)))).toThrow("nested too deeply");
});

it("does not run ArkType on a value that is too deep to estimate its issues", () => {
  const { thread } = scope({ thread: { id: "string", replies: "thread[]" } }).export();
  const validate = vi.fn(() => ({ issues: [] }));
  const watched = Object.create(thread, { "~standard": { value: { vendor: "arktype", validate } } });
  expect(() => validateWithinLimit(watched, JSON.parse(chain(50_000)), Number.MAX_VALUE)).toThrow("call stack");
  expect(validate).not.toHaveBeenCalled();
});
