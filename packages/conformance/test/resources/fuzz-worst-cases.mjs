// Inputs that take the most time or memory for their size. Random mutation rarely finds these.
import { Schema } from "@pulsewire/client";
import { packKeyValueSchema } from "@pulsewire/protocol/internal";
import { parseSessionMessage } from "@pulsewire/protocol/websocket";
import {
  array,
  compileProto,
  consume,
  descriptorSet,
  info,
  internal,
  nativeInfo,
  readBatch,
  record,
  register,
} from "./fuzz-decoders.mjs";

const { toPayload } = await internal("express", "publish/payload.js");
const { splitBatch } = await internal("websocket", "crypto/split-batch.js");

const times = (length, create) => Array.from({ length }, (_, index) => create(index));
const nest = (depth, inner, wrap) => times(depth, (index) => index).reduce((value, index) => wrap(value, index), inner);
const fields = (count, typeOf) => Object.fromEntries(times(count, (index) => [`f${index}`, typeOf(index)]));
const repeat = (hex, count) => Buffer.alloc((hex.length / 2) * count, hex, "hex");
const brackets = (depth, inner = "") => `${"[".repeat(depth)}${inner}${"]".repeat(depth)}`;
const varint = (value) => (value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))]);
const longs = (...values) => Buffer.from(values.flatMap((value) => varint(value < 0 ? -2 * value - 1 : 2 * value)));
const zeros = (count) => Buffer.concat([longs(count), Buffer.alloc(count + 1)]);

const avroInfo = (type) => info("AVRO", record("R", { a: type }));
const avro = (type, data = longs()) => consume(avroInfo(type), data);
const skip = (type, data) => consume(avroInfo(type), data, Schema.avro(record("R", {})));
const json = (text) => Schema.json({ definition: false }).decode(Buffer.from(text));
const proto = (text, data) => consume(nativeInfo(compileProto(text)), data);
const protoFile = (file, root) =>
  nativeInfo(descriptorSet({ file: [{ name: "p.proto", package: "p", ...file }] }), root);
const protoTypes = (...messageType) => consume(protoFile({ messageType }), longs());
const protoFields = (count) => times(count, (i) => ({ name: `f${i}`, number: i + 1, label: 1, type: 3 }));
const decimal = (scale) => ({ type: "bytes", logicalType: "decimal", precision: 9, scale });
const doubling = (attributes) =>
  nest(40, record("D0", {}), (a, i) => record(`D${i + 1}`, { a, b: `D${i}` }, attributes));
const union = (prefix) => avroInfo(times(5000, (i) => record(`${prefix}${i}`, {})));
const longNames = () => ({
  ...record(
    "N",
    fields(5000, (i) => record(`N${i}`, {})),
  ),
  namespace: "n".repeat(1e6),
});
const deepDefinition = () => info("AVRO", `${'{"type":"array","items":'.repeat(1e5)}"int"${"}".repeat(1e5)}`);
const deepPair = () =>
  nest(12, info("STRING", ""), (value) =>
    packKeyValueSchema({ key: info("STRING", ""), value, encodingType: "INLINE" }),
  );

const TOO_LARGE = /memory/;
const INVALID = /Invalid schema definition/;
const INCOMPATIBLE = /Unable to read schema/;

/** Maps a name to a call and its expected error message. A call without one must succeed. */
export const worstCases = {
  "Avro array with a false count": [() => avro(array("int"), longs(1e9, 0)), /truncated/],
  "Avro map with a false count": [() => avro({ type: "map", values: "null" }, longs(2 ** 50, 0)), /truncated/],
  "Avro skipped array with a false count": [() => skip(array("int"), longs(2 ** 50, 0)), /truncated/],
  "Avro skipped block that points backwards": [() => skip(array("int"), longs(-1, -2, 0, 0)), /block/],
  "Avro zero-width items": [() => avro(array("null"), longs(1e9, 0)), TOO_LARGE],
  "Avro zero-width records that double": [() => avro(doubling()), TOO_LARGE],
  "Avro defaults that double": [() => avro(["null", doubling({ default: {} })], longs(0))],
  "Avro empty buffers": [() => avro(array("bytes"), zeros(5e6)), TOO_LARGE],
  "Avro five million ints": [() => avro(array("int"), zeros(5e6))],
  "Avro endless recursion": [() => avro("R"), /nested/],
  "Avro deep list": [() => avro(["null", "R"], repeat("02", 1e6)), /nested/],
  "Avro decimal with a huge scale": [() => avro(decimal(5e8), longs(0)), TOO_LARGE],
  "Avro decimals with a large scale": [() => avro(array(decimal(1e4)), zeros(1e5)), TOO_LARGE],
  "Avro long decimal": [() => avro(decimal(0), Buffer.concat([longs(5e6), repeat("55", 5e6)])), /decimal/],
  "Avro deep definition": [() => consume(deepDefinition(), longs(0)), /nested/],
  "Avro error below logical types": [
    () => avro(nest(40, "x", (a) => ({ ...array(a), logicalType: "date" }))),
    /Undefined name/,
  ],
  "Avro many records": [() => avro(times(1e5, (i) => record(`N${i}`, {}))), /types/],
  "Avro many named logical types": [
    () =>
      avro(
        times(3000, (i) => ({ ...decimal(0), type: "fixed", name: `N${i}`, size: 0 })),
        longs(0),
      ),
  ],
  "Avro long namespace": [() => avro(longNames()), /characters/],
  "JSON deep bigint": [() => json(brackets(1e5, "12345678901234567890"))],
  "JSON many escapes": [() => json(`["${"\\n".repeat(1e7)}",12345678901234567890]`)],
  "JSON long integer": [() => json("7".repeat(2e7)), /digits/],
  "JSON empty objects": [() => json(`[${"{},".repeat(6e6)}0]`), TOO_LARGE],
  "JSON deep arrays": [() => json(brackets(6e6)), TOO_LARGE],
  "string larger than the heap": [() => Schema.string.decode(repeat("ff", 15e7)), TOO_LARGE],
  "UTF-16 string larger than the heap": [
    () => consume({ ...info("STRING", ""), properties: { __charset: "UTF-16" } }, repeat("20", 15e7)),
    TOO_LARGE,
  ],
  "Avro string larger than the heap": [
    () => avro("string", Buffer.concat([longs(15e7), repeat("ff", 15e7)])),
    TOO_LARGE,
  ],
  "JSON defaults that multiply": [
    () => {
      const item = record("Item", { b: array("int") }, { default: times(1000, () => 0) });
      Schema.json({ definition: record("R", { a: array(item) }) }).decode(
        Buffer.from(`{"a":[${"{},".repeat(1e5)}{}]}`),
      );
    },
    TOO_LARGE,
  ],
  "Protobuf empty messages": [
    () => proto("message M { repeated M a = 1; optional bytes b = 2; }", repeat("0a00", 25e5)),
    TOO_LARGE,
  ],
  "Protobuf deep groups": [() => proto("message M {}", repeat("0b", 1e6)), /depth/],
  "Protobuf empty files": [() => consume(nativeInfo(repeat("0a00", 19e5)), longs()), TOO_LARGE],
  "Protobuf many fields": [() => protoTypes({ name: "M", field: protoFields(4e4) }), /steps/],
  "key/value deep definition": [() => consume(deepPair(), repeat("ff", 8)), /nested/],
  "batch of empty messages": [() => readBatch(repeat("000000021800", 5e6), 5e6), TOO_LARGE],
  "batch with empty properties": [
    () => readBatch(Buffer.concat([Buffer.from("024000021800", "hex"), repeat("0a040a001200", 0x600000)]), 1),
    TOO_LARGE,
  ],
  "registry, deep definition": [() => register(deepDefinition()), INVALID],
  "registry, open comments": [() => register(info("AVRO", "/* ".repeat(1e6))), INVALID],
  "registry, open strings": [() => register(info("AVRO", '"\\'.repeat(1e6))), INVALID],
  "registry, empty objects": [() => register(info("JSON", `[${"{},".repeat(17e5)}0]`)), INVALID],
  "registry, large enum": [() => register(avroInfo({ type: "enum", name: "E", symbols: times(2e5, (i) => `s${i}`) }))],
  "registry, long namespace": [() => register(avroInfo("int"), avroInfo(longNames())), INVALID],
  "registry, large unions": [() => register(union("A"), union("B")), INCOMPATIBLE],
  "registry, large defaults": [
    () => {
      const wide = record(
        "W",
        fields(1e4, () => "int"),
        { default: 0 },
      );
      register(avroInfo("int"), info("AVRO", record("R", { a: array(wide) }, { default: times(1e5, () => ({})) })));
    },
    /too complex/,
  ],
  "registry, deep and wide property": [
    () =>
      register(
        avroInfo("int"),
        avroInfo({
          type: "string",
          a: nest(
            900,
            fields(1e5, () => 0),
            (a) => ({ a, b: 0 }),
          ),
        }),
      ),
    INCOMPATIBLE,
  ],
  "registry, empty Protobuf messages": [
    () =>
      register(
        nativeInfo(
          Buffer.concat([Buffer.of(10, ...varint(38e5 + 9), 10, 7), Buffer.from("p.proto"), repeat("2200", 19e5)]),
        ),
      ),
    /ProtobufNative/,
  ],
  "registry, long Protobuf package": [
    () => register(protoFile({ package: `${"a.".repeat(1e4)}b` }, "a".repeat(4e6))),
    /ProtobufNative/,
  ],
  "registry, deep key/value": [() => register(deepPair()), /nested/],
  "WebSocket deep number": [
    () =>
      parseSessionMessage(
        `{"messageId":"","payload":"","publishTime":"","encryptionContext":{"keys":{},"param":"","uncompressedMessageSize":${brackets(1e5)}}}`,
      ),
  ],
  "WebSocket empty objects": [() => parseSessionMessage(`{"a":[${"{},".repeat(6e6)}0]}`), /JSON/],
  "WebSocket batch of empty messages": [() => splitBatch(repeat("000000021800", 5e6), 5e6), TOO_LARGE],
  "Express deep body": [() => toPayload(JSON.parse(brackets(5e4))), /nested/],
};
