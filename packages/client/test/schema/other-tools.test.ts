import { describe, expect, it } from "vitest";
import { z } from "zod";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { Schema } from "../../src/schema/schema.ts";

const field = (name: string, type: unknown, more?: object) => ({ name, type, ...more });
const record = (name: string, ...fields: object[]) => ({ type: "record", name, fields });
const row = (type: unknown, more?: object) => record("Row", field("a", type, more));
const symbols = (...names: string[]) => ({ type: "enum", name: "E", symbols: names });
const issuesAt = (...paths: unknown[][]) =>
  expect.objectContaining({ issues: paths.map((path) => ({ path, message: expect.any(String) })) });

async function read(writer: { type: string }, hex: string, definition = writer, properties = {}): Promise<unknown> {
  const decoder = await Schema.avro({ definition }).forWriter?.({ ...avroInfo("AVRO", writer), properties });
  return decoder?.decode(Buffer.from(hex, "hex"));
}

async function write(definition: { type: string } | string, value: unknown): Promise<string> {
  const schema = Schema.avro<unknown>(definition);
  await schema.load();
  return Buffer.from(schema.encode(value)).toString("hex");
}

describe("Avro from other tools", () => {
  it.each<[unknown, string, unknown]>([
    [{ type: "string", logicalType: "date" }, "0278", "x"],
    [{ type: "int", logicalType: "timestamp-millis" }, "0a", 5],
    [record("my-server.1.int", field("größe", "int", { order: "IGNORE" })), "02", { größe: 1 }],
    [["null", record("P", field("__proto__", "int"))], "0202", { ["__proto__"]: 1 }],
    [symbols("é", "constructor"), "02", "constructor"],
    [["null", symbols()], "00", null],
    [["double", "long"], "0202", 1n],
    [["bytes", "string"], "020278", "x"],
    [["double", "int"], "0202", { int: 1 }],
    [
      { type: "map", values: record("V", field("n", "int")) },
      "02125f5f70726f746f5f5f0200",
      { ["__proto__"]: { n: 1 } },
    ],
    [{ type: "bytes", logicalType: "decimal", precision: 2, scale: -2 }, "02f4", "-1200"],
    [{ type: "bytes", logicalType: "decimal", precision: 2, scale: -2 }, "0200", "0"],
  ])("reads and writes %j", async (type, hex, a) => {
    expect(await read(row(type), hex)).toEqual({ a });
    expect(await write(row(type), { a })).toBe(hex);
  });

  it.each<[unknown, unknown, unknown]>([
    [["null", "string"], "", ""],
    [["string", "null"], null, null],
    ["double", "NaN", Number.NaN],
    ["float", "1.5f", 1.5],
    ["long", 2n ** 63n - 1n, 2n ** 63n - 1n],
    [{ type: "bytes", logicalType: "decimal", precision: 4, scale: 2 }, "\u0001", "0.01"],
  ])("applies a default of %j", async (type, given, a) => {
    const definition = row(type, { default: given });
    expect(await read(record("Row"), "", definition)).toEqual({ a });
    expect(await read(definition, await write(definition, {}))).toEqual({ a });
  });

  it("accepts comments, a byte order mark, a terminator and a wrong default", async () => {
    expect(await write(`\uFEFF/* v1 */${JSON.stringify(row("int", { default: null }))}\0`, { a: 1 })).toBe("02");
    expect(() => Schema.avro("/*\n*/{,")).toThrow("line 2, column 4");
  });

  it("escapes control characters in the error for an invalid name", async () => {
    await expect(write(record("A\u001b[0m"), {})).rejects.toThrow("Illegal character in: A\\u001b[0m");
  });

  it("reads a map in blocks that announce their size", async () => {
    expect(await read(row({ type: "map", values: "int" }), "01060278020202790400")).toEqual({ a: { x: 1, y: 2 } });
  });

  it.each([
    [-2, "1250"],
    [-2, "5"],
    [-2, "100.5"],
    [1, "1.25"],
  ])("does not round a decimal to the scale %i: %s", async (scale, a) => {
    const decimal = { type: "bytes", logicalType: "decimal", precision: 5, scale };
    await expect(write(row(decimal), { a })).rejects.toEqual(issuesAt(["a"]));
  });

  it("fails only the messages that use an unknown symbol or branch", async () => {
    expect(await read(row(symbols("A", "B")), "00", row(symbols("A")))).toEqual({ a: "A" });
    await expect(read(row(symbols("A", "B")), "02", row(symbols("A")))).rejects.toThrow('no symbol "B"');
    expect(await read(row(["null", "int"]), "0202", row("int"))).toEqual({ a: 1 });
    await expect(read(row(["null", "int"]), "00", row("int"))).rejects.toThrow('field "a" was written as null');
  });

  it.each(["000000000700", "00"])("reads %s when the schema announces a prefix", async (hex) => {
    const offset = { __AVRO_READ_OFFSET__: "5" };
    expect(await read({ ...row("int"), ...offset }, hex, row("int"))).toEqual({ a: 0 });
    expect(await read(row("int"), hex, row("int"), offset)).toEqual({ a: 0 });
  });

  it("reports the path of an invalid value", async () => {
    await expect(write(row({ type: "array", items: symbols("A") }), { a: ["A", "toString"] })).rejects.toEqual(
      issuesAt(["a", 1]),
    );
    const decimal = { type: "fixed", name: "D", size: 1, logicalType: "decimal", precision: 3 };
    await expect(write(row(decimal), { a: "999" })).rejects.toEqual(issuesAt(["a"]));
  });
});

it("auto-consumes strings in their registered character set", async () => {
  const decoder = await Schema.autoConsume.forWriter?.({
    name: "",
    type: "STRING",
    schemaData: Buffer.alloc(0),
    properties: { __charset: "UTF-16" },
  });
  expect(decoder?.decode(Buffer.from("feff00e9", "hex")).value).toBe("é");
});

describe("JSON from other versions and tools", () => {
  const item = record("Item", field("n", "int", { default: 1, aliases: ["m"] }));
  const definition = row(["null", { type: "array", items: item }], { default: [] });

  it("needs no options and skips a byte order mark", () => {
    expect(Schema.json().info).toBeUndefined();
    expect(Schema.json().decode(Buffer.from("\uFEFF[1]"))).toEqual([1]);
  });

  it("reports an invalid definition when it is loaded", async () => {
    await expect(Schema.json({ definition: row("String") }).load?.()).rejects.toThrow('The type of the "a" field');
  });

  it("gives each message its own defaults, at any depth", () => {
    const schema = Schema.json<{ a: unknown[] }>({ definition });
    expect(schema.decode(Buffer.from('{"a":[{},{"n":0},{"m":2}]}')).a).toEqual([{ n: 1 }, { n: 0 }, { m: 2, n: 2 }]);
    schema.decode(Buffer.from("{}")).a.push(1);
    expect(schema.decode(Buffer.from("{}"))).toEqual({ a: [] });
  });

  it("repairs only the fields that a validator rejects", () => {
    const decode = (n: z.ZodType) =>
      Schema.json({ definition: item, validator: z.object({ n }) }).decode(Buffer.from("{}"));
    expect([decode(z.int()), decode(z.int().default(7))]).toEqual([{ n: 1 }, { n: 7 }]);
    expect(Schema.json({ validator: z.object({ n: z.int().optional() }) }).decode(Buffer.from('{"n":null}'))).toEqual(
      {},
    );
  });

  it("checks values against the definition on request", () => {
    const value = { a: [{ n: "1" }, {}, { n: null }] };
    const schema = Schema.json<unknown>({ definition, validate: true });
    expect(() => Schema.json<unknown>({ definition }).encode(value)).not.toThrow();
    expect(() => schema.encode({ a: [{ n: 1 }], extra: 1 })).not.toThrow();
    expect(() => schema.encode(value)).toThrow(issuesAt(["a", 0, "n"], ["a", 2, "n"]));
    expect(() => Schema.keyValue(Schema.string, schema).encode({ key: "k", value: { a: 1 } })).toThrow(
      issuesAt(["value", "a"]),
    );
  });

  it.each<[string, z.ZodType, object]>([
    ["a constant", z.string().default("x"), { type: "string", default: "x" }],
    ["null", z.string().nullable().default(null), { type: ["null", "string"], default: null }],
    ["an inner", z.int().default(1).nullable(), { type: ["long", "null"], default: 1 }],
    ["a random", z.string().default(() => crypto.randomUUID()), { default: "" }],
    ["the time as", z.int().default(() => Date.now()), { default: 0 }],
    ["a placeholder", z.object({ b: z.int().optional() }).default({ b: 1 }), { default: { b: null } }],
  ])("registers %s default from Zod", (_, a, expected) => {
    const { info } = Schema.json({ validator: z.object({ a }) });
    expect(JSON.parse(Buffer.from(info?.schemaData ?? []).toString())).toMatchObject({ fields: [expected] });
  });
});
