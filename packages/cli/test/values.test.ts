import { Schema } from "@pulsewire/client";
import { formatJson } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { createCodec, RAW } from "../src/messages/codec.ts";
import { isPrintedMessage, Parser } from "../src/messages/parser.ts";
import { IGNORE, oncePerCause } from "../src/messages/warnings.ts";

const record = (type: unknown): string => JSON.stringify({ type: "record", name: "R", fields: [{ name: "f", type }] });
const avro = (type: unknown) => Schema.avro<unknown>(record(type));
const json = Schema.json({ definition: record("double") });

it.each<[Schema<unknown>, unknown, string]>([
  [Schema.int64, -(2n ** 63n), "-9223372036854775808"],
  [Schema.double, 1e20, "100000000000000000000"],
  [Schema.timestamp, new Date(5), '"1970-01-01T00:00:00.005Z"'],
  [Schema.localDate, "2024-02-29", '"2024-02-29"'],
  [avro({ type: "map", values: { type: "array", items: "long" } }), { f: { a: [1n] } }, '{"f":{"a":[1]}}'],
  [avro(["null", "int", "double", "long"]), { f: { long: 1n } }, '{"f":{"long":1}}'],
  [avro(["null", { type: "fixed", name: "F", size: 1 }]), { f: Buffer.of(255) }, '{"f":"/w=="}'],
  [avro({ type: "bytes", logicalType: "decimal", precision: 6, scale: 2 }), { f: "12.50" }, '{"f":"12.50"}'],
])("converts between a payload and JSON: %#", async (schema, value, text) => {
  await schema.load?.();
  const payload = Buffer.from(schema.encode(value));
  const codec = await createCodec(schema.info);
  expect(formatJson(codec.decode(payload, undefined))).toBe(text);
  expect((await new Parser(codec, IGNORE).fromJson(Buffer.from(`{"value":${text}}`))).value).toEqual(payload);
});

it("publishes the original bytes only while the value is unchanged", async () => {
  const parser = new Parser(await createCodec(json.info), IGNORE);
  const payloadOf = async (f: number): Promise<string> => {
    const line = JSON.stringify({ value: { f }, valueBase64: btoa('{"f": 1.0}') });
    return Buffer.from((await parser.fromJson(Buffer.from(line))).value ?? []).toString();
  };
  expect([await payloadOf(1), await payloadOf(2)]).toEqual(['{"f": 1.0}', '{"f":2}']);
});

it("checks a value against a JSON schema", async () => {
  const parser = new Parser(await createCodec(json.info), IGNORE);
  expect(() => parser.fromValue(Buffer.from('{"f":"1"}'))).toThrow("f must be");
});

it.each([
  ["{", "jq -c"],
  ["[1]", "expected an object"],
  ['{"key":"k"}', '"value" is missing'],
  ['{"valueBase64":"a b!"}', "valueBase64 is not valid base64"],
  ['{"value":1,"properties":{"a":{}}}', "properties.a must be a string"],
  ['{"value":1,"eventTime":"01/02/2025"}', "eventTime must be"],
  ['{"value":1,"schema":{"type":"AVRO","version":0}}', "pulsewire schemas create"],
  ['{"valueBase64":"AA==","encrypted":true}', "encrypted"],
  ['{"value":"\xe9"}', "not valid UTF-8"],
])("rejects the line %s", async (line, message) => {
  await expect(new Parser(RAW, IGNORE).fromJson(Buffer.from(line, "latin1"))).rejects.toThrow(message);
});

it("publishes a record that was printed without a schema as its original bytes", async () => {
  const payloadOf = async ({ info }: Schema<unknown>, value: string): Promise<string> => {
    const line = Buffer.from(JSON.stringify({ messageId: "1:0:-1", value }));
    return Buffer.from((await new Parser(await createCodec(info), IGNORE).fromJson(line)).value ?? []).toString();
  };
  expect(await payloadOf(json, '{"f": 1.0}')).toBe('{"f": 1.0}');
  expect(await payloadOf(Schema.json(), '{"f":1}')).toBe('{"f":1}');
  expect(await payloadOf(avro("string"), "\u0002a")).toBe("\u0002a");
  await expect(payloadOf(json, '{"f":"1"}')).rejects.toThrow("f must be");
  await expect(payloadOf(avro("string"), "test")).rejects.toThrow("must be");
  await expect(payloadOf(Schema.int32, "test")).rejects.toThrow();
});

/** Publishes lines to a topic with the schema, and returns the last payload and all warnings. */
async function publish({ info }: Pick<Schema<unknown>, "info">, ...lines: (string | object)[]) {
  const warnings: string[] = [];
  const codec = await createCodec(info);
  const parser = new Parser(
    codec,
    oncePerCause((cause) => warnings.push(cause)),
  );
  let payload = Buffer.alloc(0);
  for (const line of lines) {
    const message =
      typeof line === "string"
        ? parser.fromValue(Buffer.from(line))
        : await parser.fromJson(Buffer.from(formatJson(line)));
    payload = Buffer.from(message.value ?? []);
  }
  return { payload, decode: () => codec.decode(payload, undefined), warnings };
}

const INNER = { type: "record", name: "I", fields: [{ name: "a", type: "int", default: 0, aliases: ["old"] }] };

const NULLABLE = { type: "record", name: "C", fields: [{ name: "email", type: ["null", "string"], default: null }] };
const jsonOf = (type: unknown): Schema<unknown> => Schema.json({ definition: record(type) });

it.each<[Schema<unknown>, string, string]>([
  [avro(NULLABLE), '{"f":{"Email":"a"}}', 'no field "f.Email": did you mean "email"?'],
  [avro("int"), '{"f":1,"note":2}', 'no field "note"; remove it'],
  [avro(["null", INNER]), '{"f":{"b":1}}', 'no field "f.b"'],
  [avro([INNER, { type: "map", values: "int" }]), '{"f":{"I":{"b":1}}}', 'no field "f.b"'],
  [avro({ type: "array", items: INNER }), '{"f":[{"b":1},{"b":2}]}', 'no field "f[].b"'],
  [avro({ type: "map", values: INNER }), '{"f":{"x":{"b":1},"y":{"b":2}}}', 'no field "f[].b"'],
  [Schema.keyValue(Schema.string, avro("int")), '{"key":"k","value":{"f":1,"g":2}}', 'no field "value.g"'],
  [avro("float"), '{"f":1e39}', 'field "f" is too large for a float'],
  [Schema.double, "1e400", "the value is too large for a double"],
  [avro("double"), '{"f":9007199254740993}', 'field "f" has more digits than a double keeps'],
])("refuses a line whose content the schema would lose: %#", async (schema, line, problem) => {
  await expect(publish(schema, line)).rejects.toThrow(problem);
});

it.each<[Schema<unknown>, string, string]>([
  [avro("float"), '{"f":16777217}', 'field "f" is rounded'],
  [Schema.timestamp, "2025-03-01T09:30:00.0001Z", "cut to whole milliseconds"],
  [avro("string"), '{"f":"\\ud800"}', "surrogate"],
])("warns once about data that the schema changes: %#", async (schema, line, warning) => {
  expect((await publish(schema, line, line)).warnings).toEqual([expect.stringContaining(warning)]);
});

it.each<[Schema<unknown>, string, unknown]>([
  [avro(["null", INNER]), '{"f":{"I":{"a":1}}}', { f: { a: 1 } }],
  [avro(["null", { type: "map", values: "int" }]), '{"f":{"map":1}}', { f: { map: 1 } }],
  [jsonOf(NULLABLE), '{"f":{"emails":["a"]}}', { f: { emails: ["a"] } }],
  [Schema.double, "9007199254740993.0", 2 ** 53],
  [avro(INNER), '{"f":{"old":1}}', { f: { a: 1 } }],
  [avro(["double", "string"]), '{"f":"NaN"}', { f: "NaN" }],
  [avro("float"), '{"f":0.1}', { f: Math.fround(0.1) }],
  [Schema.float, "-Infinity", "-Infinity"],
  [{ ...Schema.string, info: { ...Schema.string.info, properties: { __charset: "UTF-16" } } } as never, "é€", "é€"],
  [{ ...Schema.string, info: { ...Schema.string.info, properties: { __charset: "ISO-8859-1" } } } as never, "é", "é"],
])("keeps a value without a warning: %#", async (schema, line, value) => {
  const { decode, warnings } = await publish(schema, line);
  expect([decode(), warnings]).toEqual([value, []]);
});

it.each<[unknown, string]>([
  [{ type: "string", "java-class": "java.math.BigDecimal" }, "1.50"],
  [{ type: "string", "java-class": "java.math.BigInteger" }, "123456789012345678901234567890"],
  [{ type: "record", name: "Date", namespace: "java.util", fields: [] }, "5"],
  [{ type: "record", name: "Object", namespace: "java.lang", fields: [] }, "[1]"],
  [{ type: "long", logicalType: "timestamp-micros" }, "1.500000000"],
  [{ type: "int", logicalType: "date" }, "[2025,3,1]"],
  [{ type: "int", "java-class": "java.lang.Character" }, '"x"'],
  [
    {
      type: "array",
      items: {
        type: "record",
        name: "org.apache.avro.reflect.PairIntegerString",
        fields: [
          { name: "key", type: "int" },
          { name: "value", type: "string" },
        ],
      },
    },
    '{"2":"a","1":"b"}',
  ],
  ["double", '"NaN"'],
])("publishes the JSON that Java writes for %j", async (type, text) => {
  const parser = new Parser(
    await createCodec(Schema.json({ definition: record(["null", type]) }).info),
    expect.unreachable,
  );
  const payload = Buffer.from(`{"f":${text}}`);
  expect(parser.fromValue(payload).value).toEqual(payload);
  expect((await parser.fromJson(Buffer.from(`{"value": {"f": ${text}}, "key": "k"}`))).value).toEqual(payload);
});

it("publishes JSON without a private primitive field of Java, and warns", async () => {
  const { payload, warnings } = await publish(json, '{"g":1}', { value: { g: 2 } });
  expect([payload.toString(), warnings]).toEqual(['{"g":2}', [expect.stringContaining('field "f" is missing')]]);
  await expect(publish(json, '{"f":null}')).rejects.toThrow("f must be");
  await expect(publish(Schema.json({ definition: record("string") }), "{}")).rejects.toThrow("f must be");
  await expect(publish(avro("int"), "{}")).rejects.toThrow("f must be");
});

it("keeps the digits of a JSON value on a topic without a schema", async () => {
  const line = Buffer.from('{"value":[0.12345678901234567890, -0, 1e400, "\\u00e9,"]}');
  const { value } = await new Parser(RAW, expect.unreachable).fromJson(line);
  expect(value).toEqual(Buffer.from('[0.12345678901234567890,-0,1e400,"é,"]'));
});

it.each<[Schema<unknown>, string, unknown, unknown]>([
  [Schema.string, "Köln", "K\ufffdln", "Bonn"],
  [jsonOf("string"), '{"f":"Köln"}', { f: "K\ufffdln" }, { f: "Bonn" }],
])(
  "restores invalid UTF-8 from a backup of 0.2.0, unless the value was edited: %#",
  async (schema, text, old, edit) => {
    const payload = Buffer.from(text, "latin1");
    const valueBase64 = payload.toString("base64");
    expect((await publish(schema, { value: old, valueBase64 })).payload).toEqual(payload);
    expect((await publish(schema, { value: edit, valueBase64 })).decode()).toEqual(edit);
  },
);

it("reports what a copy to another schema changes", async () => {
  const printed = (type: string, fields: object) => ({ schema: { type: "AVRO", definition: record(type) }, ...fields });
  const warningsOf = async (type: unknown, line: object) => (await publish(avro(type), line)).warnings.join();
  await expect(warningsOf("string", printed("bytes", { value: { f: "AA==" } }))).rejects.toThrow("stored as base64");
  const minusZero = { value: { f: 0 }, valueBase64: "AAAAAAAAAIA=" };
  expect(await warningsOf(["null", "double"], printed("double", minusZero))).toContain("lacks some detail");
  expect(await warningsOf("double", { valueBase64: "AA==" })).toContain("does not match");
});

it("copies a Protobuf payload to a topic with another version, and warns", async () => {
  const field = (number: number, bytes: Uint8Array): Buffer => Buffer.from([number * 8 + 2, bytes.length, ...bytes]);
  const nameOf = (name: string): Buffer => field(1, Buffer.from(name));
  const native = (...names: string[]) => {
    const int32s = names.map((name, at) => field(2, Buffer.from([...nameOf(name), 24, at + 1, 32, 1, 40, 5])));
    const file = Buffer.concat([nameOf("m.proto"), field(4, Buffer.concat([nameOf("M"), ...int32s]))]);
    const { info } = Schema.protobufNative(Schema.bytes, { fileDescriptorSet: field(1, file), messageType: "M" });
    return { info, schema: { type: "PROTOBUF_NATIVE", definition: Buffer.from(info?.schemaData ?? []).toString() } };
  };
  const line = { value: { a: 1, b: 2 }, valueBase64: "CAEQAg==", schema: native("a", "b").schema };
  expect(await publish(native("a"), line)).toMatchObject({
    payload: Buffer.of(8, 1, 16, 2),
    warnings: [expect.stringContaining("reads other fields")],
  });
  await expect(publish(native("a"), { ...line, value: { a: 3 } })).rejects.toThrow("cannot encode");
});

it.each([
  ['{"messageId":"1:0:-1","topic":"segment://public/default/t/0000-ffff-0","value":"a"}', true],
  ['{"key": "k", "messageId": "1:0:-1", "publishTime": 1, "topic": "persistent://a/b/c", "value": "a"}', true],
  ['{"messageId": "1:0:-1", "publishTime": 1, "topic": "persistent://a/b/c", "level": "info"}', false],
  ['{"messageId":"7","topic":"news"}', false],
])("recognises a printed message: %s", (line, isPrinted) => {
  expect(isPrintedMessage(Buffer.from(line))).toBe(isPrinted);
});

it.each<[string[], string, unknown]>([
  [["float", "long"], "16777217", 16777217n],
  [["float", "long"], "9007199254740993", 9007199254740993n],
  [["float", "long"], "1.2345678912e18", 1234567891200000000n],
  [["double", "long"], "9007199254740993", 9007199254740993n],
  [["float", "long"], "1.5", 1.5],
])("takes the branch of %j that holds %s, in either order", async (types, text, f) => {
  for (const union of [types, types.toReversed()]) {
    const { decode, warnings } = await publish(avro(union), `{"f":${text}}`);
    expect([decode(), warnings]).toEqual([{ f }, []]);
  }
});

const stock = Schema.protobuf<object>(
  { encode: () => new Uint8Array(), decode: () => ({}) },
  { definition: record("int") },
);

it.each<[string, Schema<unknown>]>([
  ["Protobuf", stock],
  ["a pair with Protobuf", Schema.keyValue(Schema.string, stock, "SEPARATED")],
])("fills an empty payload of %s, unless it is a copy or null", async (_, { info }) => {
  const parser = new Parser(await createCodec(info), IGNORE);
  const payloadOf = async (line: object) => (await parser.fromJson(Buffer.from(JSON.stringify(line)))).value;
  expect(parser.fromPayload(Buffer.alloc(0)).value).toEqual(stock.encode({}));
  expect(await payloadOf({ key: "k", valueBase64: "" })).toEqual(stock.encode({}));
  expect(await payloadOf({ messageId: "1:0:-1", key: "k", valueBase64: "" })).toHaveLength(0);
  expect(await payloadOf({ key: "k", value: null })).toBeNull();
  expect(new Parser(RAW, IGNORE).fromPayload(Buffer.alloc(0)).value).toHaveLength(0);
});
