import { toStandardJsonSchema } from "@valibot/to-json-schema";
import * as v from "valibot";
import { expect, it } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { jsonSchema } from "../../src/schema/json/json-schema.ts";
import { adapterOf } from "../../src/schema/schema-adapter.ts";
import { whyUndescribed } from "../../src/schema/undescribed-validator.ts";

const schemaOf = (validator: unknown) => jsonSchema({ validator: validator as z.ZodType });
const definitionOf = (validator: unknown) => Buffer.from(schemaOf(validator).info?.schemaData ?? []).toString();
const doubled = <T>(leaf: T, object: (fields: { a: T; b: T }) => T): T =>
  Array.from({ length: 40 }).reduce<T>((part) => object({ a: part, b: part }), leaf);
const zodTree = (): z.ZodType => z.object({ left: z.lazy(zodTree).optional(), right: z.lazy(zodTree).optional() });
const valibotTree = (): v.GenericSchema => v.object({ next: v.optional(v.lazy(() => valibotTree())) });
const unions: z.ZodType[] = Array.from({ length: 12 }, () =>
  z.lazy(() => z.union([z.string(), ...unions.map((next) => z.object({ next }))])),
);

it.each<[string, unknown, string]>([
  ["Zod 3", z3.object({}), '"zod" 4.2 and newer'],
  ["plain Valibot", v.object({}), "toStandardJsonSchema()"],
  ["an endless Zod tree", zodTree(), "1000 levels"],
  ["an endless Valibot tree", toStandardJsonSchema(valibotTree()), "nested too deeply"],
  ["Zod parts that double", doubled<z.ZodType>(z.string(), z.object), "100000 parts"],
  ["Valibot parts that double", toStandardJsonSchema(doubled<v.GenericSchema>(v.string(), v.object)), "100000 parts"],
  ["unions that contain each other", unions[0], "100000 parts"],
])("registers no schema for %s", (_, validator, reason) => {
  const schema = schemaOf(validator);
  expect(schema.info).toBeUndefined();
  expect(whyUndescribed(schema)).toContain(reason);
});

it.each(["shop/order", "a~b", "100% tea", "string", "Value"])("describes a part with the id %s", (id) => {
  const Part = z.object({ item: z.string() }).meta({ id });
  const [first, second] = JSON.parse(definitionOf(z.object({ first: Part, second: Part }))).fields;
  expect(first.type).toMatchObject({ name: second.type, fields: [{ name: "item", type: "string" }] });
});

it("never reads the placeholder default of a field that whenMissing cannot fill", () => {
  const schema = jsonSchema({ validator: z.object({ amount: z.int() }) }, { amount: (stored) => stored.cents });
  expect(Buffer.from(schema.info?.schemaData ?? []).toString()).toContain('"default":0');
  expect(() => schema.decode(Buffer.from("{}"))).toThrow("amount: ");
});

// Topics store this text, so later releases must read it.
it("reads and writes the stored form of a shape", () => {
  const shape = '{"checksum":"6e381b73","value":[0],"containers":[["object",{"a":["default","string"]}]]}';
  const fields = [{ name: "a", type: ["null", "string"], default: null }];
  const stored = { type: "record", name: "Value", fields, "pw-shape": shape };
  expect(JSON.parse(definitionOf(toStandardJsonSchema(v.object({ a: v.optional(v.string(), "x") }))))).toEqual(stored);
  expect(
    adapterOf(schemaOf(z.object({ a: z.string().default("y") })).info)?.matches(avroInfo("JSON", stored), "shape"),
  ).toBe(true);
});
