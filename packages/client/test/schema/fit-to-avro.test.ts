import type { SchemaInfo } from "@pulsewire/protocol";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { expect, it } from "vitest";
import { z } from "zod";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { jsonSchema } from "../../src/schema/json/json-schema.ts";
import { adapterOf } from "../../src/schema/schema-adapter.ts";

const record = (name: string, fields: Record<string, unknown>) => ({
  type: "record",
  name: `shop.${name}`,
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});

function join(validator: unknown, fields: Record<string, unknown>) {
  const own = jsonSchema({ validator: validator as z.ZodType }).info as SchemaInfo;
  const joined = adapterOf(own)?.join?.(avroInfo("JSON", JSON.stringify(record("Order", fields))));
  return { ...joined, check: joined?.check && ((json: string) => joined.check?.(Buffer.from(json))) };
}

const joinField = (a: z.ZodType, avro: unknown) => join(z.object({ a }), { a: avro });
const status = { type: "enum", name: "Status", symbols: ["NEW", "PAID"] };
const line = record("Line", { n: "int" });
const Tree = z.object({
  n: z.int(),
  get next() {
    return Tree.optional();
  },
});

it.each<[string, z.ZodType, unknown]>([
  ["a 32-bit integer for an int", z.int32(), "int"],
  ["a range for an int", z.int().min(0).max(99), "int"],
  ["literals for an int", z.literal([1, 2]), "int"],
  ["a safe integer for a long", z.int(), "long"],
  ["an integer for a double", z.int(), "double"],
  ["some symbols of an enum", z.enum(["NEW"]), status],
  ["an optional value for a nullable one", z.string().nullish(), ["null", "string"]],
  ["a default for a required value", z.boolean().default(true), "boolean"],
  ["a date for a string", z.date(), "string"],
  ["a list of records", z.array(z.object({ n: z.int32() })), { type: "array", items: line }],
  ["a record for a map", z.record(z.string(), z.string()), { type: "map", values: "string" }],
  ["anything for Java's Object", z.object({ b: z.number() }), ["null", record("Object", {})]],
])("checks no value of %s", (_, validator, avro) => {
  expect(joinField(validator, avro)).toMatchObject({ check: undefined, misfit: undefined });
});

it.each<[string, z.ZodType, unknown, fits: string, misfits: string]>([
  ["a fraction for an int", z.number().min(0).max(9), "int", "1", "1.5"],
  [
    "an int's maximum",
    z
      .int()
      .min(0)
      .max(2 ** 31),
    "int",
    "2147483647",
    "2147483648",
  ],
  ["an int's minimum", z.int().max(0), "int", "-2147483648", "-2147483649"],
  ["a long's range", z.bigint(), "long", "9223372036854775807", "9223372036854775808"],
  ["any string for an enum", z.string(), status, '"NEW"', '"new"'],
  ["a further symbol", z.enum(["NEW", "LOST"]), status, '"NEW"', '"LOST"'],
  ["null for a primitive", z.boolean().nullable(), "boolean", "true", "null"],
  ["a further type", z.union([z.string(), z.boolean()]), "string", '""', "true"],
  ["an unknown value", z.unknown(), "string", '""', "1"],
  ["a transform", z.int32().transform((n) => n / 2), "int", "1", "0.5"],
  ["a missing primitive", z.object({ n: z.int32().optional() }), line, '{"n":1}', "{}"],
  ["an item", z.array(z.number()), { type: "array", items: "int" }, "[1]", "[1,1.5]"],
  ["a map for a record", z.record(z.string(), z.int32()), line, '{"n":1}', "{}"],
  ["an undeclared field", z.looseObject({}), record("Note", { n: ["null", "int"] }), "{}", '{"n":"1"}'],
  [
    "a recursive type",
    Tree,
    record("Tree", { n: "int", next: ["null", "shop.Tree"] }),
    '{"n":1}',
    '{"n":1,"next":{"n":3e9}}',
  ],
])("checks each value for %s", (_, validator, avro, fits, misfits) => {
  const { check, misfit } = joinField(validator, avro);
  expect(misfit).toBeUndefined();
  check?.(`{"a":${fits}}`);
  expect(() => check?.(`{"a":${misfits}}`)).toThrow(/^a\b.* must be/);
});

it.each<[string, z.ZodType, unknown, string]>([
  [
    "another type",
    z.string().nullish(),
    ["null", "int"],
    'field "a" has the type string in the validator, but null or int',
  ],
  ["a date for a timestamp", z.date(), { type: "long", logicalType: "timestamp-millis" }, "but long"],
  ["a missing required field", z.object({}), line, 'the validator lacks field "a.n"'],
  ["a renamed field", z.object({ m: z.int() }), line, 'the validator lacks field "a.n"'],
  [
    "a further field in the only kind that fits",
    z.union([z.object({ n: z.string() }), z.object({ n: z.int(), b: z.string() })]),
    line,
    '"a.b"',
  ],
  [
    "a further field",
    z.object({ n: z.int(), b: z.string() }).nullish(),
    ["null", line],
    'lacks the validator\'s field "a.b"',
  ],
  [
    "a further field of an item",
    z.array(z.object({ n: z.number(), b: z.string() })),
    { type: "array", items: line },
    '"a.b"',
  ],
])("refuses a validator with %s", (_, validator, avro, problem) => {
  expect(joinField(validator, avro).misfit?.problem).toContain(problem);
});

it("reads the limits of Valibot and ArkType", () => {
  const valibot = (max: number) =>
    toStandardJsonSchema(v.object({ a: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max)) }));
  const validators = [valibot(9), type({ a: "0 <= number.integer < 9" }), valibot(3e9), type({ a: "number.integer" })];
  expect(validators.map((each) => join(each, { a: "int" }).check !== undefined)).toEqual([false, false, true, true]);
});
