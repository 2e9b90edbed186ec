import { describe, expect, it } from "vitest";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { jsonSchema } from "../../src/schema/json/json-schema.ts";
import { Schema } from "../../src/schema/schema.ts";

type Columns = Readonly<Record<string, unknown>>;

const named = (type: string, name: string) => ({ type, "connect.name": name });
const rawDecimal = (scale: number) => ({ ...named("bytes", "Decimal"), "connect.parameters": { scale: `${scale}` } });
const decimal = (precision: number, scale: number) => ({
  ...rawDecimal(scale),
  logicalType: "decimal",
  precision,
  scale,
});
const [MILLIS, MICROS] = [named("long", "Timestamp"), named("long", "MicroTimestamp")];
const array = (items: unknown) => ({ type: "array", items });
const map = (values: unknown) => ({ type: "map", values });
const plain = (columns: Columns, name = "Value") => ({
  type: "record",
  name,
  fields: Object.entries(columns).map(([name, type]) => ({ name, type: ["null", type], default: null })),
});
const row = (columns: Columns, name = "Value") => ({ ...plain(columns, name), "connect.name": name });
const source = (columns: Columns) => row(columns, "io.debezium.Source");
const ints = (...names: string[]): Columns => Object.fromEntries(names.map((name) => [name, "int"]));

const SCALE = 'column "a" was written as "Decimal" with scale 4, but the definition has "Decimal" with scale 2';
const UNIT = 'column "a" was written as "Timestamp", but the definition has "MicroTimestamp"';
const renamed = (old: string, name: string): string =>
  `column "${old}" is missing, and the message has "${name}" in its place`;

describe.each(["JSON", "AVRO"] as const)("a connector's %s definition", (type) => {
  /** Decodes a row of nulls, and returns the problems that the error lists. */
  async function problemOf(writer: ReturnType<typeof plain>, definition: typeof writer): Promise<string | undefined> {
    const schema = type === "JSON" ? Schema.json({ definition }) : Schema.avro<unknown>(definition);
    const decoder = (await schema.forWriter?.(avroInfo(type, writer))) ?? schema;
    try {
      decoder.decode(type === "JSON" ? Buffer.from("{}") : Buffer.alloc(writer.fields.length));
      return undefined;
    } catch (error) {
      return (error as Error).message.split('. Run "pulsewire schemas generate"')[0];
    }
  }

  it.each<[string, Columns, Columns, string]>([
    ["another scale", { a: rawDecimal(4) }, { a: rawDecimal(2) }, SCALE],
    ["another time unit", { a: MILLIS }, { a: MICROS }, UNIT],
    ["another unit in an array", { a: array(["null", MILLIS]) }, { a: array(["null", MICROS]) }, UNIT],
    ["another unit in a map", { a: map(MILLIS) }, { a: map(MICROS) }, UNIT],
    [
      "one change in two rows, once",
      { b: row({ a: MILLIS }, "R"), c: "R" },
      { b: row({ a: MICROS }, "R"), c: "R" },
      UNIT,
    ],
    ["a new unit", { a: MILLIS }, { a: "long" }, 'column "a" was written as "Timestamp", but the definition has long'],
    ["a lost unit", { a: "long" }, { a: MILLIS }, 'column "a" was written as long, but the definition has "Timestamp"'],
    ["a renamed column", ints("a", "x", "c"), ints("a", "b", "c"), renamed("b", "x")],
    ["a renamed and an added column", ints("a", "x", "y"), ints("a", "b"), renamed("b", "x")],
    ["two renamed columns", ints("x", "y"), ints("a", "b"), `${renamed("a", "x")}; ${renamed("b", "y")}`],
    ["several changes", { a: MILLIS, x: "int" }, { a: MICROS, b: "int" }, `${renamed("b", "x")}; ${UNIT}`],
  ])("rejects %s", async (_, written, expected, problem) => {
    expect(await problemOf(row(written), row(expected))).toBe(problem);
  });

  it.each<[string, Columns, Columns]>([
    ["a new column", ints("a", "b"), ints("a")],
    ["a message from before a column was added", ints("a"), ints("a", "b")],
    ["a dropped column, and a new one elsewhere", ints("a", "c", "d"), ints("a", "b", "c")],
    ["reordered columns", ints("b", "a"), ints("a", "b")],
    ["more digits with the same scale", { a: decimal(14, 2) }, { a: decimal(12, 2) }],
    ["text of another kind", { a: named("string", "Uuid") }, { a: "string" }],
    ["other metadata", { source: source(ints("a")) }, { source: source(ints("b")) }],
    ["a recursive row", { a: "Value" }, { a: "Value" }],
  ])("accepts %s", async (_, written, expected) => {
    expect(await problemOf(row(written), row(expected))).toBeUndefined();
  });

  it("accepts another scale or an alias only if the decoder applies it", async () => {
    const ifJson = (problem: string): string | undefined => (type === "JSON" ? problem : undefined);
    expect(await problemOf(row({ a: decimal(12, 4) }), row({ a: decimal(12, 2) }))).toBe(ifJson(SCALE));
    const fields = plain(ints("b")).fields.map((field) => ({ ...field, aliases: ["x"] }));
    expect(await problemOf(row(ints("x")), { ...row({}), fields })).toBe(ifJson(renamed("b", "x")));
  });

  it("is not compared with another client's", async () => {
    expect(await problemOf(plain({ a: "long" }), row({ a: MICROS }))).toBeUndefined();
    expect(await problemOf(row({ a: MICROS }), plain({ a: "long" }))).toBeUndefined();
  });
});

it("leaves a renamed column to whenMissing", async () => {
  const schema = jsonSchema({ definition: row(ints("b")) }, { b: () => 1 });
  expect(await schema.forWriter?.(avroInfo("JSON", row(ints("x"))))).toBe(schema);
});

it("needs no writer schema for other JSON", () => {
  expect(Schema.json({ definition: plain(ints("a")) })).not.toHaveProperty("forWriter");
});
