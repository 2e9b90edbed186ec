// The decoders under test, each with a valid input to mutate.
import { Schema } from "@pulsewire/client";
import * as protocol from "@pulsewire/protocol";
import { parseEncryptionKeys } from "@pulsewire/protocol/internal";
import * as websocket from "@pulsewire/protocol/websocket";
import protobuf from "protobufjs";
import descriptors from "protobufjs/ext/descriptor.js";

/** Imports a module that its package does not export. */
export const internal = (name, path) => import(new URL(path, import.meta.resolve(`@pulsewire/${name}`)).href);

const { SchemaRegistry } = await internal("broker", "schema/schema-registry.js");
const { MemoryStorage } = await internal("broker", "storage/memory-storage.js");
const { splitBatch } = await internal("websocket", "crypto/split-batch.js");
const { inflate } = await internal("websocket", "crypto/inflate.js");

const json = (value) => Buffer.from(JSON.stringify(value));
export const array = (items) => ({ type: "array", items });
export const record = (name, fields, attributes = {}) => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type, ...attributes })),
});
export const info = (type, data) => ({
  name: "",
  type,
  schemaData: typeof data === "string" || data instanceof Uint8Array ? Buffer.from(data) : json(data),
  properties: {},
});
export const descriptorSet = (set) => descriptors.FileDescriptorSet.encode(set).finish();
export const compileProto = (text) => descriptorSet(protobuf.parse(`package p; ${text}`).root.toDescriptor("proto2"));
export const nativeInfo = (set, rootMessageTypeName = "p.M") =>
  info("PROTOBUF_NATIVE", {
    fileDescriptorSet: Buffer.from(set).toString("base64"),
    rootMessageTypeName,
    rootFileDescriptorName: "p.proto",
  });

/** Decodes a payload as a consumer does after it has fetched the writer's schema. */
export const consume = async (writer, data, reader = Schema.autoConsume) =>
  (await reader.forWriter(writer)).decode(data);

/** Registers versions of a schema with the embedded broker's registry. */
export function register(...schemas) {
  const registry = new SchemaRegistry({ storage: new MemoryStorage(), clock: Date });
  for (const schema of schemas) registry.getOrAdd("persistent://public/default/t", schema, "FULL", true);
}

export function readBatch(data, count) {
  const reader = new protocol.BatchReader(data, count);
  const messages = [];
  for (let single = reader.next(); single !== undefined; single = reader.next()) messages.push(single);
  return messages;
}

const definition = record("Order", {
  id: "long",
  counts: array("int"),
  gaps: array("null"),
  tags: { type: "map", values: array("string") },
  price: { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 },
  day: { type: "int", logicalType: "date" },
  state: { type: "enum", name: "State", symbols: ["NEW", "PAID"] },
  hash: { type: "fixed", name: "Hash", size: 2 },
  points: array(record("Point", { x: "float", y: "double" }, { default: 0, aliases: [] })),
  next: ["null", "Order"],
  done: "boolean",
});
const order = (next) => ({
  id: 2n ** 60n,
  counts: [1, -70000],
  gaps: [null],
  tags: { a: ["b", "é"] },
  price: "-12.50",
  day: "2024-02-29",
  state: "PAID",
  hash: Buffer.from("ab"),
  points: [{ x: 1, y: 2 }],
  next,
  done: true,
});
const avro = Schema.avro(definition);
await avro.load();
const avroData = avro.encode(order(order(null)));
const skipping = await Schema.avro(record("Order", { done: "boolean" })).forWriter(avro.info);
const resolving = await Schema.avro({ ...definition, doc: "newer" }).forWriter(avro.info);
const pair = Schema.keyValue(Schema.localDateTime, avro);
const pairData = pair.encode({ key: "2024-02-29T10:00:00", value: order(null) });

const protoSet = compileProto(`enum E { A = 0; B = 1; } message M {
  optional int64 id = 1; repeated M parts = 2; map<string, bytes> tags = 3; repeated E states = 4 [packed = true]; }`);
const protoData = Buffer.from("08ff0112040801" + "1200" + "1a060a0161120162" + "22020100", "hex");
const proto = await Schema.autoConsume.forWriter(nativeInfo(protoSet));

const properties = [{ key: "a", value: "b" }];
const metadata = { producerName: "p", sequenceId: 1, publishTime: 2, properties };
const batch = new protocol.BatchWriter(64);
for (const partitionKey of ["a", "b"]) batch.add({ partitionKey, properties }, Buffer.from("value"));
const frames = protocol.encodeSendFrame({ producerId: 1, sequenceId: 1 }, metadata, Buffer.from("value"));
const readFrames = (data) =>
  new protocol.FrameDecoder().decode(data, ({ buffer, commandStart, commandEnd, end }) => {
    protocol.decodeCommand(buffer, commandStart, commandEnd);
    protocol.decodeEntry(buffer, commandEnd, end);
  });

const text = Buffer.from(JSON.stringify(definition));
const codecs = await Promise.all(
  ["ZLIB", "LZ4", "ZSTD", "SNAPPY"].map((type) => protocol.compressionRegistry.load(type)),
);
const keys = { k: { keyValue: "AA==", metadata: { a: "b" } } };
const message = { messageId: "CAEQAg==", payload: "AA==", properties: { a: "b" }, eventTime: "2024-02-29T10:00:00Z" };
const encryptionContext = { keys, param: "AA==", compressionType: "ZLIB", uncompressedMessageSize: 1, batchSize: 1 };
const ofText = (parse) => (data) => parse(data.toString());
const ofSchema = (schema) => (data) => schema.decode(data);

/** Maps a name to a valid input, the decoder, and the name of the only error it may throw (default: any). */
export const decoders = {
  Avro: [avroData, ofSchema(avro)],
  "Avro with skipped fields": [avroData, ofSchema(skipping)],
  "Avro with a resolver": [avroData, ofSchema(resolving)],
  "Avro definition": [text, (data) => consume(info("AVRO", data), avroData)],
  "Avro definition with a resolver": [text, (data) => consume(info("AVRO", data), avroData, avro)],
  JSON: [Buffer.from('{"a":[12345678901234567890,{"b":"\\"1"}],"c":-1.5e3}'), ofSchema(Schema.json({ definition }))],
  Protobuf: [protoData, ofSchema(proto)],
  "Protobuf definition": [protoSet, (data) => consume(nativeInfo(data), protoData)],
  "key/value": [pairData, ofSchema(pair)],
  "key/value definition": [pair.info.schemaData, (schemaData) => consume({ ...pair.info, schemaData }, pairData)],
  "registry, Avro": [text, (data) => register(avro.info, info("AVRO", data)), "ServerFailure"],
  "registry, JSON": [text, (data) => register(info("JSON", data), info("JSON", text)), "ServerFailure"],
  "registry, Protobuf": [protoSet, (data) => register(nativeInfo(protoSet), nativeInfo(data)), "ServerFailure"],
  "registry, key/value": [
    pair.info.schemaData,
    (schemaData) => register(pair.info, { ...pair.info, schemaData }),
    "ServerFailure",
  ],
  frame: [frames, readFrames, "ProtocolError"],
  metadata: [
    protocol.encodeMessageMetadata(metadata),
    (data) => protocol.decodeMessageMetadata(data, 0, data.length),
    "ProtocolError",
  ],
  batch: [batch.bytes(), (data) => readBatch(data, 2), "ProtocolError"],
  "message id": [
    new protocol.MessageId(1, 2, 3, 4, 5).toBytes(),
    (data) => protocol.MessageId.fromBytes(data),
    "ProtocolError",
  ],
  ...Object.fromEntries(
    codecs.map((codec) => [
      codec.type,
      [codec.compress(text), (data) => codec.decompress(data, text.length), "ProtocolError"],
    ]),
  ),
  "WebSocket message": [
    json({ ...message, publishTime: "", encryptionContext }),
    ofText(websocket.parseSessionMessage),
    "ProtocolError",
  ],
  "WebSocket receipt": [
    json({ ...message, result: "ok", context: "1" }),
    ofText(websocket.parseReceipt),
    "ProtocolError",
  ],
  "WebSocket publish": [
    json({ ...message, replicationClusters: ["a"], deliverAt: 1 }),
    ofText(websocket.parsePublish),
    "none",
  ],
  "WebSocket command": [
    json({ ...message, type: "permit", permitMessages: 1 }),
    ofText(websocket.parseConsumerCommand),
    "none",
  ],
  "WebSocket keys": [json(keys), (data) => parseEncryptionKeys(data.toString("base64")), "ProtocolError"],
  "WebSocket batch": [batch.bytes(), (data) => splitBatch(data, 2), "CryptoError"],
  "WebSocket ZLIB": [codecs[0].compress(text), (data) => inflate(data, text.length)],
};
