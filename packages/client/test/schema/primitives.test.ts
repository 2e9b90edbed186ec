import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Schema } from "../../src/schema/schema.ts";

interface Vector {
  readonly payload_hex?: string;
  readonly payload_text?: string;
  readonly decoded: {
    readonly command: {
      readonly type: string;
      readonly producer?: { readonly schema: { readonly name: string; readonly type: string } };
    };
  };
}

const file = new URL("../../../protocol/test/vectors/data/java-schema-primitives.json", import.meta.url);
const vectors = JSON.parse(readFileSync(file, "utf8")) as readonly Vector[];

/** Returns the Java client's recorded schema name and payload for a wire type. */
function javaOf(type: string): { readonly name: string; readonly payload: string } {
  const at = vectors.findIndex(({ decoded: { command } }) => command.producer?.schema.type === type);
  const send = vectors.slice(at).find(({ decoded }) => decoded.command.type === "SEND");
  return {
    name: vectors[at]?.decoded.command.producer?.schema.name ?? "",
    payload: send?.payload_hex ?? Buffer.from(send?.payload_text ?? "").toString("hex"),
  };
}

const values: readonly [type: string, schema: Schema<never>, value: unknown][] = [
  ["String", Schema.string as Schema<never>, "text"],
  ["Bool", Schema.boolean as Schema<never>, true],
  ["Int8", Schema.int8 as Schema<never>, -5],
  ["Int16", Schema.int16 as Schema<never>, -300],
  ["Int32", Schema.int32 as Schema<never>, -70_000],
  ["Int64", Schema.int64 as Schema<never>, -5_000_000_000n],
  ["Float", Schema.float as Schema<never>, 1.5],
  ["Double", Schema.double as Schema<never>, Math.PI],
  ["Date", Schema.date as Schema<never>, new Date(1_700_000_000_123)],
  ["Time", Schema.time as Schema<never>, new Date(1_700_000_000_123)],
  ["Timestamp", Schema.timestamp as Schema<never>, new Date(1_700_000_000_123)],
  ["Instant", Schema.instant as Schema<never>, 1_700_000_000_123_456_789n],
  ["LocalDate", Schema.localDate as Schema<never>, "2024-02-28"],
  ["LocalTime", Schema.localTime as Schema<never>, "13:14:15.000000016"],
  ["LocalDateTime", Schema.localDateTime as Schema<never>, "2024-02-29T13:14:15.000000016"],
];

it.each(values)("encodes, decodes and registers %s like the Java client", (type, schema, value) => {
  const java = javaOf(type);
  const data = schema.encode(value as never);
  expect(Buffer.from(data).toString("hex")).toBe(java.payload);
  // Real payloads are views into a larger buffer.
  const larger = Buffer.concat([Buffer.from("--"), data, Buffer.from("--")]);
  expect(schema.decode(larger.subarray(2, 2 + data.length))).toEqual(value);
  expect(schema.info).toMatchObject({ name: java.name, schemaData: new Uint8Array(), properties: {} });
});

const ends: readonly [name: string, schema: Schema<never>, values: readonly unknown[]][] = [
  ["int8", Schema.int8 as Schema<never>, [-128, 0, 127]],
  ["int16", Schema.int16 as Schema<never>, [-32_768, 32_767]],
  ["int32", Schema.int32 as Schema<never>, [-(2 ** 31), 2 ** 31 - 1]],
  ["int64", Schema.int64 as Schema<never>, [-(2n ** 63n), 2n ** 53n + 1n, 2n ** 63n - 1n]],
  ["double", Schema.double as Schema<never>, [Number.MAX_VALUE, 5e-324, Number.NaN, Number.NEGATIVE_INFINITY, -0]],
  ["float", Schema.float as Schema<never>, [Math.fround(0.1), Number.POSITIVE_INFINITY]],
  ["date", Schema.date as Schema<never>, [new Date(-8.64e15), new Date(8.64e15), new Date(-1)]],
  ["instant", Schema.instant as Schema<never>, [0n, -1n, -1_000_000_000n, 31_556_889_864_403_199_999_999_999n]],
  ["localDate", Schema.localDate as Schema<never>, ["1969-12-31", "0000-01-01", "-000001-12-31", "+275760-09-13"]],
  [
    "localTime",
    Schema.localTime as Schema<never>,
    ["00:00:00", "23:59:59.999999999", "10:15:30.120", "10:15:30.123456"],
  ],
  ["string", Schema.string as Schema<never>, ["", "한국어 é 🙂"]],
  ["bytes", Schema.bytes as Schema<never>, [Buffer.from("x"), Buffer.alloc(0)]],
];

it.each(ends)("round-trips the boundary values of %s", (_, schema, all) => {
  for (const value of all) expect(schema.decode(schema.encode(value as never))).toEqual(value);
});

const refused: readonly [name: string, schema: Schema<never>, values: readonly unknown[]][] = [
  ["int8", Schema.int8 as Schema<never>, [128, -129, 1.5, "5", 5n, Number.NaN]],
  ["int16", Schema.int16 as Schema<never>, [32_768, -32_769]],
  ["int32", Schema.int32 as Schema<never>, [2 ** 31, -(2 ** 31) - 1, null]],
  ["int64", Schema.int64 as Schema<never>, [2n ** 63n, -(2n ** 63n) - 1n, 2 ** 53, 0.5]],
  ["float", Schema.float as Schema<never>, [1e39, "1"]],
  ["double", Schema.double as Schema<never>, [1n, undefined]],
  ["boolean", Schema.boolean as Schema<never>, [1, "true"]],
  ["date", Schema.date as Schema<never>, [new Date(Number.NaN), 1_700_000_000_000]],
  ["instant", Schema.instant as Schema<never>, [1, 2n ** 90n]],
  ["localDate", Schema.localDate as Schema<never>, ["2024-02-30", "2023-02-29", "2024-2-3", "today", new Date(), ""]],
  ["localTime", Schema.localTime as Schema<never>, ["24:00", "10:60", "10:15:30.1234567890", "10", 5]],
  ["localDateTime", Schema.localDateTime as Schema<never>, ["2024-02-29", "2024-02-29 10:15", "2024-02-29T10:15Z"]],
  ["string", Schema.string as Schema<never>, [5, null]],
  ["bytes", Schema.bytes as Schema<never>, ["text"]],
];

it.each(refused)("rejects invalid %s values", (_, schema, all) => {
  for (const value of all) expect(() => schema.encode(value as never), String(value)).toThrow(/expected|out of range/);
});

it("rejects wrong payload sizes and out-of-range dates", () => {
  expect(() => Schema.int32.decode(Buffer.alloc(3))).toThrow("INT32 requires 4 bytes, got 3");
  expect(() => Schema.boolean.decode(Buffer.alloc(0))).toThrow(RangeError);
  expect(() => Schema.date.decode(Schema.int64.encode(8_640_000_000_000_001n))).toThrow("is out of range for a Date");
  expect(() => Schema.localDate.decode(Schema.int64.encode(10n ** 12n))).toThrow(
    "epoch day 1000000000000 is out of range",
  );
  expect(() => Schema.localTime.decode(Schema.int64.encode(-1n))).toThrow("out of range for a time of day");
});

it("passes bytes through without registering a schema", () => {
  const bytes = Buffer.from("x");
  expect(Schema.bytes.encode(bytes)).toBe(bytes);
  expect(Schema.bytes.decode(bytes)).toBe(bytes);
  expect(Schema.bytes.info).toBeUndefined();
});
