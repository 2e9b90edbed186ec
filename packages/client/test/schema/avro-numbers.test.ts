import { describe, expect, it } from "vitest";
import type { AvroDefinition } from "../../src/schema/avro/avro-definition.ts";
import { Schema } from "../../src/schema/schema.ts";

const MICROS = { type: "long", logicalType: "timestamp-micros" };
const MILLIS = { type: "long", logicalType: "timestamp-millis" };
const DAY = { type: "int", logicalType: "date" };

const record = (type: unknown, name = "R") => ({ type: "record", name, fields: [{ name: "f", type }] });

async function loaded(definition: unknown) {
  const schema = Schema.avro<unknown>(definition as AvroDefinition);
  await schema.load();
  return schema;
}

describe.each<[string, (type: unknown) => unknown, (value: unknown) => unknown]>([
  ["a field", record, (f) => ({ f })],
  ["a record branch", (type) => ["null", record(type)], (f) => ({ f })],
  ["an array branch", (items) => ["string", { type: "array", items }], (item) => [item]],
  ["a map branch", (values) => ["float", { type: "map", values }], (k) => ({ k })],
])("a number in a union in %s", (_, typeAround, around) => {
  it.each<[unknown[], unknown, unknown]>([
    [["long", "float"], 2 ** 24 + 1, 2n ** 24n + 1n],
    [["null", "long", "float"], -1_700_000_000_123, -1_700_000_000_123n],
    [["long", "float"], 1e18, 10n ** 18n],
    [["long", "float"], 2 ** 24, 2 ** 24],
    [["long", "float"], 5n, 5n],
    [["long", "float"], 0.1, Math.fround(0.1)],
    [["long", "float"], -0, -0],
    [["long", "float"], Number.NaN, Number.NaN],
    [["long", "float"], 1e30, Math.fround(1e30)],
    [["long", "double"], 2 ** 53 - 1, 2 ** 53 - 1],
    [["long", "double"], 2n ** 53n + 1n, 2n ** 53n + 1n],
    [["long", "int"], 5, 5],
    [["long", "int"], 2 ** 31, 2n ** 31n],
    [[MICROS, "float"], 1_700_000_000_123_456, 1_700_000_000_123_456n],
    [[MILLIS, "float"], 1_700_000_000_123, new Date(1_700_000_000_123)],
    [[MILLIS, "float"], 1e18, Math.fround(1e18)],
    [[DAY, "long", "float"], 2 ** 24 + 1, 2n ** 24n + 1n],
    [["int", "long", "float", "double"], { int: 2 ** 24 + 1 }, { int: 2 ** 24 + 1 }],
  ])("%j reads %s as %s, in either order", async (types, sent, received) => {
    for (const union of [types, types.toReversed()]) {
      const schema = await loaded(typeAround(union));
      expect(schema.decode(schema.encode(around(sent)))).toEqual(around(received));
    }
  });

  it.each([[["int", "float"]], [["float", "double"]]])("%j refuses a number without its branch", async (types) => {
    for (const union of [types, types.toReversed()]) {
      const schema = await loaded(typeAround(union));
      expect(() => schema.encode(around(2 ** 24 + 1))).toThrow("{ [type]: value }");
    }
  });
});

it("does not round an int that a reader's union promotes", async () => {
  const [writer, reader] = [await loaded(record("int")), await loaded(record(["float", "long"]))];
  const decoder = await reader.forWriter?.(writer.info ?? expect.fail("no info"));
  const { f } = Object(decoder?.decode(writer.encode({ f: 2 ** 24 + 1 })));
  expect(Number(f)).toBe(2 ** 24 + 1);
});
