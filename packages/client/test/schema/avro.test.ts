import avro from "avsc";
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import type { AvroDefinition } from "../../src/schema/avro/avro-definition.ts";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { Schema } from "../../src/schema/schema.ts";

// The Java client's definition of Cap.User { String name; int age; } and its encoding of { "Ann", 31 }.
const USER =
  '{"type":"record","name":"User","namespace":"Cap","fields":[{"name":"age","type":"int"},{"name":"name","type":["null","string"],"default":null}]}';
const ANN = "3e0206416e6e";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

async function loaded<T>(definition: AvroDefinition): Promise<Schema<T>> {
  const schema = Schema.avro<T>(definition);
  await schema.load();
  return schema;
}

/** Writes with one definition and reads with another. */
async function evolve(writer: AvroDefinition, value: unknown, reader: AvroDefinition): Promise<unknown> {
  const written = await loaded<unknown>(writer);
  const wanted = await loaded<unknown>(reader);
  const decoder = await wanted.forWriter?.(avroInfo("AVRO", writer));
  return decoder?.decode(written.encode(value));
}

const record = (name: string, ...fields: readonly (readonly [name: string, type: unknown, more?: object])[]): string =>
  JSON.stringify({
    type: "record",
    name,
    fields: fields.map(([field, type, more]) => ({ name: field, type, ...more })),
  });

describe("an Avro schema", () => {
  it("encodes, decodes and registers like the Java client", async () => {
    const schema = await loaded<{ age: number; name: string | null }>(USER);
    expect(Buffer.from(schema.encode({ age: 31, name: "Ann" })).toString("hex")).toBe(ANN);
    expect({ ...schema.decode(Buffer.from(ANN, "hex")) }).toEqual({ age: 31, name: "Ann" });
    expect(schema.info).toMatchObject({
      name: "",
      type: "AVRO",
      properties: { __alwaysAllowNull: "true", __jsr310ConversionEnabled: "false" },
    });
    expect(Buffer.from(schema.info?.schemaData ?? []).toString()).toBe(USER);
  });

  it("registers its properties, skips the prefix that they announce, and writes none", async () => {
    const properties = { __AVRO_READ_OFFSET__: "5", __jsr310ConversionEnabled: "true" };
    const schema = Schema.avro<object>({ definition: USER, properties });
    await schema.load();
    expect(schema.info?.properties).toEqual({ __alwaysAllowNull: "true", ...properties });
    for (const decoder of [schema, await schema.forWriter?.(avroInfo("AVRO", USER))])
      expect({ ...decoder?.decode(Buffer.from(`0000000001${ANN}`, "hex")) }).toEqual({ age: 31, name: "Ann" });
    expect(Buffer.from(schema.encode({ age: 31, name: "Ann" })).toString("hex")).toBe(ANN);
  });

  it.each([[{ offset: 5 }], ["offset"], [null]])("rejects the properties %j", (properties) => {
    expect(() => Schema.avro({ definition: USER, properties } as never)).toThrow("must be an object of strings");
  });

  it("rejects a definition that is not valid JSON or Avro", async () => {
    expect(() => Schema.avro("{")).toThrow("definition must be an Avro schema");
    await expect(Schema.avro({ type: "recrod" }).load()).rejects.toThrow("recrod");
  });

  it("preserves all 64 bits of a long and rejects an unsafe number", async () => {
    const schema = await loaded<{ id: bigint; other: bigint | null }>(
      record("Ids", ["id", "long"], ["other", ["null", "long"], { default: null }]),
    );
    for (const id of [-(2n ** 63n), 2n ** 53n + 1n, 2n ** 63n - 1n, 0n]) {
      expect({ ...schema.decode(schema.encode({ id, other: id })) }).toEqual({ id, other: id });
    }
    const wrong = { id: 2 ** 53, other: "6" } as unknown as { id: bigint; other: bigint };
    expect(() => schema.encode(wrong)).toThrow(
      'id must be a bigint (long) or a safe integer, got 9007199254740992; other must be ["null","long"], got "6"',
    );
  });

  it("writes the same bytes as plain avsc for any strings, longs and unions", async () => {
    const definition = record(
      "Mixed",
      ["text", "string"],
      ["long", "long"],
      ["at", [{ type: "long", logicalType: "timestamp-millis" }, "null"]],
      ["either", ["null", "string", "long", "boolean"]],
    );
    const schema = await loaded<unknown>(definition);
    const plain = avro.Type.forSchema(JSON.parse(definition) as avro.Schema);
    const text = fc.oneof(
      fc.string({ maxLength: 70, size: "max" }),
      fc.string({ unit: "binary" }),
      // Around the size of the encoder's reusable buffer.
      fc.integer({ min: 65_510, max: 65_540 }).map((length) => "x".repeat(length)),
    );
    const long = fc.integer({ min: -(2 ** 52), max: 2 ** 52 });
    const value = fc.record({ text, long, at: fc.option(long), either: fc.option(fc.oneof(text, long, fc.boolean())) });
    fc.assert(
      fc.property(fc.array(value, { maxLength: 3 }), (values) => {
        // Encodes all of them first, to show that no result is overwritten.
        const encoded = values.map((each) => schema.encode(each));
        expect(encoded.map(hex)).toEqual(values.map((each) => hex(plain.toBuffer(each))));
      }),
    );
  });

  it("encodes a value whose getter encodes another value", async () => {
    const inner = await loaded<string>('"string"');
    const outer = await loaded<object>(record("Envelope", ["id", "string"], ["body", "bytes"]));
    const value = {
      id: "order-1",
      get body() {
        return inner.encode("nested!");
      },
    };
    expect(outer.decode(outer.encode(value))).toEqual({ id: "order-1", body: inner.encode("nested!") });
  });

  it("round-trips longs around every power of two", async () => {
    const schema = await loaded<bigint | number>('"long"');
    for (let power = 1n; power < 2n ** 63n; power *= 2n) {
      for (const long of [-power - 1n, -power, 1n - power, power - 1n, power, power + 1n]) {
        expect(schema.decode(schema.encode(long))).toBe(long);
        if (Number.isSafeInteger(Number(long))) expect(schema.decode(schema.encode(Number(long)))).toBe(long);
      }
    }
  });

  it("round-trips every logical type", async () => {
    const logical = (type: string, logicalType: string, more: object = {}): object => ({ type, logicalType, ...more });
    const schema = await loaded<object>(
      record(
        "Times",
        ["day", logical("int", "date")],
        ["ms", logical("int", "time-millis")],
        ["us", logical("long", "time-micros")],
        ["at", logical("long", "timestamp-millis")],
        ["atUs", logical("long", "timestamp-micros")],
        ["local", logical("long", "local-timestamp-millis")],
        ["localUs", logical("long", "local-timestamp-micros")],
        ["price", logical("bytes", "decimal", { precision: 5, scale: 2 })],
        ["id", logical("string", "uuid")],
      ),
    );
    const value = {
      day: "1969-12-31",
      ms: "10:15:30.123",
      us: "10:15:30.123456",
      at: new Date(1_700_000_000_123),
      atUs: 1_700_000_000_123_456n,
      local: "1969-12-31T23:59:59.999",
      localUs: "2024-02-29T10:15:30.123456",
      price: "-12.50",
      id: "6f1c7b1e-0000-4000-8000-000000000000",
    };
    expect({ ...schema.decode(schema.encode(value)) }).toEqual(value);
    expect(() => schema.encode({ ...value, ms: "10:15:30.1234" })).toThrow("ms must be");
    expect(() => schema.encode({ ...value, price: "1.005" })).toThrow("price must be");
    expect(() => schema.encode({ ...value, price: "1234.5" })).toThrow("price must be");
  });

  it("explains how to load it when used too early", async () => {
    vi.resetModules();
    const { requireAvro } = await import("../../src/schema/avro/avro-library.ts");
    expect(() => requireAvro()).toThrow("await its load()");
  });
});

describe("Avro schema evolution", () => {
  it("applies defaults for new fields and drops removed ones", async () => {
    const first = record("Order", ["id", "int"], ["note", "string"]);
    const second = record("Order", ["id", "long"], ["priority", "int", { default: 3 }]);
    expect({ ...((await evolve(first, { id: 7, note: "x" }, second)) as object) }).toEqual({ id: 7n, priority: 3 });
  });

  it("ignores differing record names at any depth", async () => {
    const inner = (name: string): object => ({ type: "record", name, fields: [{ name: "x", type: "int" }] });
    const writer = record(
      "Cap$Outer",
      ["one", ["null", inner("Cap$Inner")]],
      ["many", { type: "array", items: "Cap$Inner" }],
    );
    const reader = record("Outer", ["one", ["null", inner("Inner")]], ["many", { type: "array", items: "Inner" }]);
    const value = { one: { x: 1 }, many: [{ x: 2 }] };
    expect(JSON.parse(JSON.stringify(await evolve(writer, value, reader)))).toEqual(value);
  });

  it.each([
    ["timestamp-micros", "timestamp-millis"],
    ["timestamp-millis", "timestamp-micros"],
    ["timestamp-nanos", "timestamp-micros"],
    ["local-timestamp-nanos", "local-timestamp-micros"],
  ])("does not read %s as %s", async (written, wanted) => {
    const row = (logicalType: string): string => record("Row", ["at", ["null", { type: "long", logicalType }]]);
    await expect(evolve(row(written), { at: 1500 }, row(wanted))).rejects.toThrow(
      `field "at" was written as ${written}, which cannot be read as ${wanted}`,
    );
  });

  it("reads a timestamp as a plain long, and a plain long as a timestamp", async () => {
    const micros = { type: "long", logicalType: "timestamp-micros" };
    expect([await evolve(micros, 5, { type: "long" }), await evolve({ type: "long" }, 5, micros)]).toEqual([5n, 5n]);
  });

  it("reads a decimal with its writer's scale and precision", async () => {
    const decimal = (precision: number, scale: number) => ({ type: "bytes", logicalType: "decimal", precision, scale });
    expect(await evolve(decimal(12, 4), "12345.6789", decimal(4, 2))).toBe("12345.6789");
    expect(await evolve(decimal(4, 2), "19.90", decimal(12, 4))).toBe("19.90");
  });

  it("rejects a new field without a default", async () => {
    await expect(evolve(record("A", ["x", "int"]), { x: 1 }, record("A", ["y", "int"]))).rejects.toThrow("y");
  });
});
