import { Schema } from "@pulsewire/client";
import { formatJson } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { createCodec, RAW } from "../src/messages/codec.ts";
import { Parser } from "../src/messages/parser.ts";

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
  expect((await new Parser(codec).fromJson(Buffer.from(`{"value":${text}}`))).value).toEqual(payload);
});

it("publishes the original bytes only while the value is unchanged", async () => {
  const parser = new Parser(await createCodec(json.info));
  const payloadOf = async (f: number): Promise<string> => {
    const line = JSON.stringify({ value: { f }, valueBase64: btoa('{"f": 1.0}') });
    return Buffer.from((await parser.fromJson(Buffer.from(line))).value ?? []).toString();
  };
  expect([await payloadOf(1), await payloadOf(2)]).toEqual(['{"f": 1.0}', '{"f":2}']);
});

it("checks a value against a JSON schema", async () => {
  const parser = new Parser(await createCodec(json.info));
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
  await expect(new Parser(RAW).fromJson(Buffer.from(line, "latin1"))).rejects.toThrow(message);
});

it("publishes a record that was printed without a schema as its original bytes", async () => {
  const payloadOf = async ({ info }: Schema<unknown>, value: string): Promise<string> => {
    const line = Buffer.from(JSON.stringify({ messageId: "1:0:-1", value }));
    return Buffer.from((await new Parser(await createCodec(info)).fromJson(line)).value ?? []).toString();
  };
  expect(await payloadOf(json, '{"f": 1.0}')).toBe('{"f": 1.0}');
  expect(await payloadOf(Schema.json(), '{"f":1}')).toBe('{"f":1}');
  expect(await payloadOf(avro("string"), "\u0002a")).toBe("\u0002a");
  await expect(payloadOf(json, '{"f":"1"}')).rejects.toThrow("f must be");
  await expect(payloadOf(avro("string"), "test")).rejects.toThrow("must be");
  await expect(payloadOf(Schema.int32, "test")).rejects.toThrow();
});
