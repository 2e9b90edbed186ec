import fc from "fast-check";
import protobuf from "protobufjs";
import descriptors from "protobufjs/ext/descriptor.js";
import { expect, it } from "vitest";
import { createProtobufScanner } from "../../src/schema/protobuf/protobuf-scanner.ts";
import { Schema } from "../../src/schema/schema.ts";

async function decodeField(type: unknown, hex: string): Promise<unknown> {
  const schema = Schema.avro<{ a: unknown }>({ type: "record", name: "R", fields: [{ name: "a", type }] });
  await schema.load();
  return schema.decode(Buffer.from(hex, "hex")).a;
}

it("decodes Avro arrays of several blocks, with and without a size", async () => {
  expect(await decodeField({ type: "array", items: "int" }, "0306028001" + "0206" + "00")).toEqual([1, 64, 3]);
});

it("decodes Avro arrays with more items than bytes", async () => {
  expect(await decodeField({ type: "array", items: "null" }, "80897a00")).toHaveLength(1_000_000);
});

it("does not encode more empty Avro items than it would decode", async () => {
  const fields = [{ name: "a", type: { type: "fixed", name: "Empty", size: 0 } }];
  const schema = Schema.avro<unknown[]>({ type: "array", items: { type: "record", name: "R", fields } });
  await schema.load();
  const item = { a: Buffer.alloc(0) };
  expect(schema.decode(schema.encode([item]))).toEqual([item]);
  expect(() => schema.encode(Array.from({ length: 400_000 }, () => item))).toThrow("the Avro value");
});

it("decodes a long Avro linked list", async () => {
  expect(await decodeField(["null", "R"], `${"02".repeat(3000)}00`)).toHaveProperty("a.a");
});

it("ignores a logical type that is named like a member of Object", async () => {
  expect(await decodeField({ type: "int", logicalType: "constructor" }, "02")).toBe(1);
});

it("leaves the JSON around a bigint unchanged", () => {
  const schema = Schema.json({ definition: false });
  const string = fc.string({ unit: fc.constantFrom('"', "\\", ":", "12345678901234567890") });
  const property = fc.property(fc.dictionary(string, fc.array(string)), (other) => {
    const value = [other, { ["__proto__"]: -(2n ** 64n) }, other];
    expect(schema.decode(schema.encode(value))).toEqual(value);
  });
  fc.assert(property, { seed: 1 });
});

it("rounds large JSON integers when bigints is false", () => {
  expect(Schema.json({ definition: false, bigints: false }).decode(Buffer.from("9007199254740993"))).toBe(2 ** 53);
});

it("accepts a large Protobuf message with maps, groups and packed fields", () => {
  const { root } = protobuf.parse(`message M {
    map<string, M> parts = 1; map<int32, string> names = 2; repeated sint64 ids = 3 [packed = true];
    repeated group G = 4 { optional M inner = 1; }
    optional bytes data = 5; }`);
  const type = root.resolveAll().lookupType("M");
  const inner = { names: { 1: "a" }, ids: [1, -1] };
  const message = { parts: { a: inner, b: {} }, g: [{ inner }, {}], data: Buffer.alloc(4_000_000) };
  const reader = protobuf.Reader.create(type.encode(message).finish());
  createProtobufScanner(type)(reader);
  expect(reader.pos).toBe(reader.len);
});

it("encodes only the JSON integers that it can decode", () => {
  const schema = Schema.json<unknown>({ definition: false });
  const largest = 10n ** 150_000n - 1n;
  expect(schema.decode(schema.encode([largest]))).toEqual([largest]);
  expect(() => schema.encode([largest + 1n])).toThrow("more than 150000 digits");
});

it("encodes only the Avro decimals that it can decode, in as few bytes as possible", async () => {
  const type = { type: "bytes", logicalType: "decimal", precision: 200_000 };
  const schema = Schema.avro<unknown>({ type: "record", name: "R", fields: [{ name: "a", type }] });
  await schema.load();
  const largest = 2n ** (8n * 65_536n - 1n) - 1n;
  expect(schema.decode(schema.encode({ a: String(largest) }))).toEqual({ a: String(largest) });
  expect(() => schema.encode({ a: String(largest + 1n) })).toThrow("a must be a string that fits");
  const sizes = ["0", "127", "128", "-128", "32767", "32768"].map((a) => schema.encode({ a }).length - 1);
  expect(sizes).toEqual([1, 1, 2, 1, 2, 3]);
});

it("limits an Avro value to 32 MiB, plus 1 KiB for each byte of its payload", async () => {
  const nulls = { name: "nulls", type: { type: "array", items: "null" } };
  const decode = (countHex: string, size: number): Promise<unknown> => {
    const fields = [nulls, { name: "padding", type: { type: "fixed", name: "Padding", size } }];
    return decodeField({ type: "record", name: "Padded", fields }, countHex + "00".repeat(1 + size));
  };
  // An item counts as 16 bytes, so these counts take 32 and 33 MiB.
  await decode("80808002", 0);
  await decode("80808802", 1024);
  await expect(decode("80808802", 1000)).rejects.toThrow("the Avro value needs more");
});

const times = <T>(length: number, create: (index: number) => T): T[] => Array.from({ length }, (_, i) => create(i));

it("limits an Avro definition to 30,000 types and fields", { tags: "long" }, async () => {
  const fields = times(99, (index) => ({ name: `f${index}`, type: "int" }));
  const load = (records: number) =>
    Schema.avro(times(records, (index) => ({ type: "record", name: `R${index}`, fields }))).load();
  await load(299);
  await expect(load(301)).rejects.toThrow("more than 30000 types and fields");
});

async function protobufDecoder(message: object) {
  const file = [{ name: "f", messageType: [{ name: "M", ...message }] }];
  const fileDescriptorSet = Buffer.from(descriptors.FileDescriptorSet.encode({ file }).finish()).toString("base64");
  const schemaData = Buffer.from(JSON.stringify({ fileDescriptorSet, rootMessageTypeName: "M" }));
  return await Schema.autoConsume.forWriter?.({ name: "", type: "PROTOBUF_NATIVE", schemaData, properties: {} });
}

it("limits a Protobuf value to 100 levels of nesting", async () => {
  const decoder = await protobufDecoder({ field: [{ name: "a", number: 1, label: 1, type: 11, typeName: ".M" }] });
  const nested = (depth: number): Uint8Array =>
    depth === 0
      ? Buffer.of()
      : protobuf.Writer.create()
          .uint32(10)
          .bytes(nested(depth - 1))
          .finish();
  expect(decoder?.decode(nested(100))).toBeDefined();
  expect(() => decoder?.decode(nested(101))).toThrow("depth");
});

const numbered = (count: number) => times(count, (i) => ({ name: `n${i}`, number: i + 1, label: 1, type: 5 }));

it.each<[string, number, number, (size: number) => object]>([
  ["50000 declarations", 49_990, 50_000, (size) => ({ enumType: [{ name: "E", value: numbered(size) }] })],
  ["1000 characters in a name", 1000, 1001, (size) => ({ nestedType: [{ name: "N".repeat(size) }] })],
  ["10000000 steps to load", 3000, 3200, (size) => ({ field: numbered(size) })],
])("limits a Protobuf definition to %s", { tags: "long" }, async (limit, below, above, create) => {
  await protobufDecoder(create(below));
  await expect(protobufDecoder(create(above))).rejects.toThrow(limit);
});
