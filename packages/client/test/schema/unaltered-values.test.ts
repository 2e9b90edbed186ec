import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import protobuf from "protobufjs";
import { describe, expect, it } from "vitest";
import type { AvroDefinition } from "../../src/schema/avro/avro-definition.ts";
import { withoutFiller } from "../../src/schema/protobuf/filler.ts";
import { plainMessageTest } from "../../src/schema/protobuf/plain-message.ts";
import { Schema } from "../../src/schema/schema.ts";

const source = `
  syntax = "proto3";
  enum State { OPEN = 0; PAID = 1; }
  message Range { int32 low = 1; int32 high = 2; }
  message Invoice {
    int64 cents = 1; uint64 serial = 2; int32 count = 3; uint32 size = 4; float rate = 5; bool paid = 6;
    string item_name = 7; bytes code = 8; State state = 9; Invoice parent = 10; Range range = 11;
    repeated State history = 12; repeated string tags = 13; map<string, sint64> totals = 14;
    map<int64, State> states = 15; map<int32, string> notes = 16; optional int32 limit = 17;
    oneof method { string card = 18; string iban = 19; }
    google.protobuf.Struct details = 20; google.protobuf.Any payload = 21; double weight = 22;
  }`;
const imports = ["google/protobuf/struct.proto", "google/protobuf/any.proto"];
const parse = () => protobuf.parse(source, protobuf.loadSync(imports)).root;
const reflected = parse().lookupType("Invoice");

/** Returns the class that `pbjs --target static` generates. */
function generate(): protobuf.Type {
  const target = createRequire(import.meta.url)("protobufjs-cli/targets/static.js");
  const options = { encode: true, decode: true, verify: true, convert: true, delimited: true, typeurl: true };
  const roots: { default?: { Invoice: protobuf.Type } } = {};
  target(parse().resolveAll(), options, (error: Error | null, code: string) => {
    if (error) throw error;
    compileFunction(code, ["$protobuf"])({ ...protobuf, roots });
  });
  return roots.default?.Invoice ?? expect.fail("no class");
}

describe.each([
  ["reflected", reflected],
  ["static", generate()],
])("a %s protobufjs type", (_, type) => {
  const schema = Schema.protobuf<unknown>(type, { definition: { type: "record", name: "Invoice", fields: [] } });
  const stored = (value: unknown) =>
    reflected.toObject(reflected.decode(schema.encode(value)), { longs: BigInt, enums: String });

  it.each([
    { cents: -(2n ** 63n), serial: 2n ** 64n - 1n, state: "PAID" },
    { parent: { parent: { cents: 1n, history: ["OPEN", "PAID"] } } },
    { totals: { a: -5n }, states: { "-9007199254740993": "PAID" }, notes: { "-1": "a" } },
    { cents: 1n, limit: 0, iban: "", range: { low: 1, high: 2 }, code: Buffer.from("a") },
  ])("stores the forms that autoConsume returns: %#", (value) => {
    expect(stored(value)).toEqual(value);
    expect(stored(schema.decode(schema.encode(value)))).toEqual(value);
  });

  it("converts Maps, the fields of instances, and half of a surrogate pair", () => {
    expect(stored({ totals: new Map([["a", 1]]), count: 2n, state: "OPEN" })).toEqual({ totals: { a: 1n }, count: 2 });
    expect(stored(Object.assign(type.fromObject({ count: 1 }), { cents: 5n }))).toEqual({ count: 1, cents: 5n });
    expect(stored({ itemName: "a\ud800" })).toEqual({ itemName: "a\ufffd" });
  });

  it.each([
    { cents: "9007199254740993", serial: { low: -1, high: -1 }, count: "7", paid: 1 },
    { cents: 2 ** 60, rate: 0.1, state: 7, parent: null, tags: undefined },
    { rate: 123_456_789.5, code: "AP8=" },
    { rate: Number.NaN, code: [0, 255], history: Int32Array.of(1) },
    { code: new Uint8Array(), extra: new Date(), _count: 1, method: "card", card: "a", iban: null },
    { code: "", item_name: "" },
    { details: { fields: { a: { kind: "numberValue", numberValue: 1 } } }, payload: { type_url: "a/b" } },
  ])("leaves alone what protobufjs stores correctly: %#", (value) => {
    expect(withoutFiller(schema.encode(value))).toEqual(type.encode(value).finish());
  });

  it.each<[string, unknown]>([
    ["count", 1.5],
    ["count", 10_000_000.25],
    ["count", 2 ** 31],
    ["count", Number.NaN],
    ["count", "many"],
    ["size", -1],
    ["cents", 2n ** 63n],
    ["cents", 0.5],
    ["cents", "12.50"],
    ["cents", ""],
    ["cents", new Date(5)],
    ["serial", -1],
    ["rate", 1e40],
    ["paid", "false"],
    ["itemName", 5],
    ["itemName", {}],
    ["item_name", "tea"],
    ["code", "not base64!"],
    ["code", [256]],
    ["code", new ArrayBuffer(1)],
    ["state", "LOST"],
    ["parent", new Date(5)],
    ["parent", "a"],
    ["parent", { count: 0.5 }],
    ["range", { low: 1, high: 2 ** 32 }],
    ["history", ["LOST", "PAID"]],
    ["history", [null]],
    ["tags", "ab"],
    ["tags", new Set(["a"])],
    ["totals", { a: 0.5 }],
    ["notes", { a: "b" }],
    ["totals", new Headers({ a: "1" })],
    ["weight", 2n ** 53n + 1n],
    ["method", { card: "a" }],
    ["details", { colour: "red" }],
    ["payload", { "@type": "a/Range", low: 1 }],
  ])("rejects %s: %o", (field, value) => {
    expect(() => schema.encode({ [field]: value })).toThrow(field);
  });

  it("rejects two members of a oneof, and fields that it would skip", () => {
    expect(() => schema.encode({ card: "a", iban: "b" })).toThrow("card");
    expect(() => schema.encode(Object.create({ count: 1 }))).toThrow("count");
    expect(() => schema.encode(Promise.resolve({}))).toThrow("the value must be an object");
  });
});

it("checks a reflected type whose field names are not identifiers", () => {
  const fields = { 'a"]);throw 1;//': { type: "int32", id: 1 } };
  const type = protobuf.Root.fromJSON({ nested: { Odd: { fields } } }).lookupType("Odd");
  const isPlain = plainMessageTest(type);
  const [name = ""] = Object.keys(fields);
  expect([{}, { [name]: 1 }, { [name]: 1.5 }].map(isPlain)).toEqual([true, true, false]);
});

describe("a changed static class", () => {
  const options = { definition: { type: "record", name: "Invoice", fields: [] } };

  it("rejects two members of a oneof if it decodes both, as before protobufjs 8", () => {
    const type = generate();
    const value = { card: "a", iban: "b" };
    type.decode = () => type.fromObject(value);
    expect(() => Schema.protobuf<unknown>(type, options).encode(value)).toThrow("card");
  });

  it("may map values in a subclass", () => {
    const type = generate();
    class Euros extends (type as unknown as typeof protobuf.Message) {}
    const codec = Object.assign(Euros, { encode: (euros: number) => type.encode({ cents: euros * 100 }) });
    expect(Schema.protobuf<unknown>(codec, options).encode(2)).toEqual(type.encode({ cents: 200 }).finish());
  });
});

describe("an Avro schema", () => {
  const withField = async (type: AvroDefinition) => {
    const schema = Schema.avro<unknown>({ type: "record", name: "Row", fields: [{ name: "field", type }] });
    await schema.load();
    return schema;
  };
  const optional = { type: "record", name: "Link", fields: [{ name: "next", type: ["null", "Link"], default: null }] };
  const map = { type: "map", values: "int" };

  it.each<[AvroDefinition, unknown]>([
    ["float", 1e40],
    [["null", "float"], -1e40],
    [optional, "a"],
    [optional, [{}]],
    [optional, { next: new Map() }],
    [["null", optional], Promise.resolve({})],
    [map, new Set([1])],
    [map, new Headers({ a: "1" })],
    [map, new Map([[{}, 1]])],
    [["null", map], new Date()],
  ])("rejects a value that avsc would alter: %#", async (type, field) => {
    const schema = await withField(type);
    expect(() => schema.encode({ field })).toThrow(/^field\S* must be/);
  });

  it.each<[AvroDefinition, unknown, unknown]>([
    ["float", Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY],
    ["string", "a\ud800", "a\ufffd"],
    [optional, { next: {} }, { next: { next: null } }],
    [map, new Map([[1, 2]]), { 1: 2 }],
  ])("stores an unusual value: %#", async (type, field, expected) => {
    const schema = await withField(type);
    expect(schema.decode(schema.encode({ field }))).toEqual({ field: expected });
  });
});
