import { isUtf8 } from "node:buffer";
import { type GenericRecord, Schema, type SchemaDecoder, type SchemaInfo, type SchemaType } from "@pulsewire/client";
import {
  type AvroSchema,
  formatJson,
  isRecord,
  memberText,
  packKeyValue,
  parseAvroSchema,
  unpackKeyValueSchema,
} from "@pulsewire/protocol/internal";
import { avroFromJson } from "./avro-json.ts";
import { fromBase64 } from "./base64.ts";
import { checkJson } from "./java-json.ts";
import { parseLine } from "./json-text.ts";
import {
  dateFromJson,
  doubleFromJson,
  floatFromJson,
  isNonFinite,
  longFromJson,
  stringFromJson,
} from "./scalar-json.ts";
import { IGNORE, type Warn } from "./warnings.ts";

/** Where a JSON value comes from. */
interface Input {
  readonly warn: Warn;
  /** Returns the value as it was written. */
  readonly text?: (() => string) | undefined;
}

/** The parts of a message that a value determines. */
export interface Encoded {
  readonly value: Uint8Array | null;
  /** Set for a SEPARATED key/value schema. */
  readonly key?: Uint8Array | undefined;
}

/** Converts between the payloads of one schema and JSON values. Its methods throw if the schema does not match. */
export interface Codec {
  /** Passes payloads through, and declares the schema to the broker. Its `info` is undefined for raw bytes. */
  readonly schema: Schema<Uint8Array>;
  /** False if `decode` always throws. */
  readonly canDecode: boolean;
  /** False if only whole payloads can be published, as for Protobuf. */
  readonly canEncode: boolean;
  decode(payload: Buffer, key: Buffer | undefined): unknown;
  encode(json: unknown, input?: Input): Encoded;
  /** Encodes a line that holds only a value. */
  fromLine(line: Buffer, warn?: Warn): Encoded;
}

type Encode = (json: unknown, input: Input) => Uint8Array;

const UNREPORTED: Input = { warn: IGNORE };
/** Accepts every name that a broker has accepted. */
const ANY_NAME = /./;

function encoder<T>(schema: Schema<T>, convert = (json: unknown, _warn: Warn): unknown => json): Encode {
  return (json, { warn }) => schema.encode(convert(json, warn) as T);
}

function jsonText(json: unknown, { text }: Input): string {
  return text?.() ?? formatJson(json);
}

function plainText(json: unknown, input: Input): string {
  return typeof json === "string" ? stringFromJson(json, input.warn) : jsonText(json, input);
}

const FIXED_SIZE: { readonly [T in SchemaType]?: Encode } = {
  BOOLEAN: encoder(Schema.boolean),
  INT8: encoder(Schema.int8),
  INT16: encoder(Schema.int16),
  INT32: encoder(Schema.int32),
  INT64: encoder(Schema.int64, longFromJson),
  FLOAT: encoder(Schema.float, floatFromJson),
  DOUBLE: encoder(Schema.double, (json) => doubleFromJson(json)),
  DATE: encoder(Schema.date, dateFromJson),
  TIME: encoder(Schema.time, dateFromJson),
  TIMESTAMP: encoder(Schema.timestamp, dateFromJson),
  INSTANT: encoder(Schema.instant, longFromJson),
  LOCAL_DATE: encoder(Schema.localDate),
  LOCAL_TIME: encoder(Schema.localTime),
  LOCAL_DATE_TIME: encoder(Schema.localDateTime),
};

export function isPrimitive(type: SchemaType): boolean {
  return type === "STRING" || type in FIXED_SIZE;
}

/** For topics without a schema. Decodes UTF-8 as a string, and anything else as undefined. */
export const RAW: Codec = {
  schema: Schema.bytes,
  canDecode: true,
  canEncode: true,
  decode: (payload) => (isUtf8(payload) ? payload.toString() : undefined),
  encode: (json, input = UNREPORTED) => ({ value: Buffer.from(plainText(json, input)) }),
  fromLine: (line) => ({ value: line }),
};

/** Gives each message its writer's codec as its value. */
export const WRITER_CODECS: Schema<Codec> = {
  info: Schema.autoConsume.info,
  encode: () => new Uint8Array(),
  decode: () => RAW,
  forWriter: async (info) => {
    const codec = await createCodec(info);
    return { decode: () => codec };
  },
};

/** Never rejects: payloads of a schema that cannot be loaded can still be copied. */
export async function createCodec(info: SchemaInfo | undefined): Promise<Codec> {
  if (info === undefined || info.type === "NONE") return RAW;
  const { type } = info;
  const schema = { ...Schema.bytes, info };
  try {
    const decoder = await decoderOf(info);
    const decode: Codec["decode"] = (value, key) =>
      toJson((decoder.join?.({ key: key ?? null, value }) ?? decoder.decode(value)).value);
    const encodeParts = await partsEncoderOf(info);
    const encode: Codec["encode"] = (json, input = UNREPORTED) => {
      if (encodeParts !== undefined) return encodeParts(json, input);
      throw new TypeError(`cannot encode ${type} values; pass the payload with --file, or with --json as valueBase64`);
    };
    const fromLine: Codec["fromLine"] = (line, warn = IGNORE) => {
      const text = utf8(line);
      const isText = /STRING|DATE|TIME/.test(type) || (isNonFinite(text) && type !== "JSON");
      return encode(isText ? text : parseLine(text), { warn, text: () => text });
    };
    return { schema, canDecode: true, canEncode: encodeParts !== undefined, decode, encode, fromLine };
  } catch (problem) {
    const fail = (): never => {
      throw problem;
    };
    return { schema, canDecode: false, canEncode: false, decode: fail, encode: fail, fromLine: fail };
  }
}

/** Whether `encode` succeeds, and returns exactly this payload. */
export function encodesTo(payload: Buffer, encode: () => Encoded): boolean {
  try {
    const { value } = encode();
    return value !== null && payload.equals(value);
  } catch {
    return false;
  }
}

export function utf8(line: Buffer): string {
  if (!isUtf8(line)) throw new TypeError("not valid UTF-8; convert the input, for example with iconv");
  return line.toString();
}

export function parseDefinition({ schemaData }: SchemaInfo): AvroSchema {
  return parseAvroSchema(Buffer.from(schemaData).toString(), ANY_NAME);
}

async function decoderOf(info: SchemaInfo): Promise<SchemaDecoder<GenericRecord>> {
  return (await Schema.autoConsume.forWriter?.(info)) as SchemaDecoder<GenericRecord>;
}

async function partsEncoderOf(info: SchemaInfo): Promise<((json: unknown, input: Input) => Encoded) | undefined> {
  if (info.type !== "KEY_VALUE") {
    const encode = await encoderOf(info);
    return encode && ((json, input) => ({ value: encode(json, input) }));
  }
  const pair = unpackKeyValueSchema(info);
  const [encodeKey, encodeValue] = [await encoderOf(pair.key, "key"), await encoderOf(pair.value, "value")];
  if (encodeKey === undefined || encodeValue === undefined) return undefined;
  return (json, { warn, text }) => {
    if (!isRecord(json) || Object.keys(json).sort().join() !== "key,value") {
      throw new TypeError('expected a pair such as {"key":"a","value":"b"}');
    }
    const half = (name: string, encode: Encode): Uint8Array | null =>
      json[name] === null ? null : encode(json[name], { warn, text: text && (() => memberText(text(), name)) });
    const parts = { key: half("key", encodeKey), value: half("value", encodeValue) };
    return pair.encodingType === "INLINE" ? { value: packKeyValue(parts) } : { ...parts, key: parts.key ?? undefined };
  };
}

/** @param path names the half of a pair in warnings */
async function encoderOf(info: SchemaInfo, path = ""): Promise<Encode | undefined> {
  const { type } = info;
  if (type === "STRING") return await stringEncoder(info);
  if (type === "JSON") return jsonEncoder(info);
  if (type === "AVRO") return await avroEncoder(info, path);
  if (type !== "NONE") return FIXED_SIZE[type];
  return (json) => {
    const bytes = fromBase64(json);
    if (bytes === undefined) throw new TypeError(`${path} must be base64`);
    return bytes;
  };
}

async function avroEncoder(info: SchemaInfo, path: string): Promise<Encode | undefined> {
  const [schema, parsed] = [Schema.avro<unknown>(Buffer.from(info.schemaData).toString()), parseDefinition(info)];
  try {
    await schema.load();
  } catch {
    // The client reads some definitions that it refuses to write with.
    return undefined;
  }
  return encoder(schema, (json, warn) => avroFromJson(parsed, json, warn, path));
}

/** Java's `new StringSchema(charset)` registers its character set. */
async function stringEncoder(info: SchemaInfo): Promise<Encode> {
  const charset = info.properties["__charset"]?.toUpperCase() ?? "UTF-8";
  if (charset === "UTF-8") return (json, input) => Buffer.from(plainText(json, input));
  const decoder = await decoderOf(info);
  return (json, input) => {
    const text = plainText(json, input);
    const bytes = Buffer.from(text, charset.startsWith("UTF-16") ? "utf16le" : "latin1");
    if (charset === "UTF-16" || charset === "UTF-16BE") bytes.swap16();
    if (decoder.decode(bytes).value === text) return bytes;
    throw new TypeError(`cannot encode the value as ${charset}; pass the payload with --file`);
  };
}

function jsonEncoder(info: SchemaInfo): Encode {
  let definition: AvroSchema | undefined;
  try {
    definition = parseDefinition(info);
  } catch {
    // Old clients register a JSON Schema instead of an Avro definition.
  }
  return (json, input) => {
    if (definition !== undefined) checkJson(definition, json, input.warn);
    return Buffer.from(jsonText(json, input));
  };
}

/** Keeps bigints, which are printed as integers. */
function toJson(value: unknown): unknown {
  if (typeof value === "number") return Number.isFinite(value) ? value : String(value);
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return Buffer.from(value).toString("base64");
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map(toJson);
  const fields: Record<string, unknown> = { ...value };
  for (const name of Object.keys(fields)) fields[name] = toJson(fields[name]);
  return fields;
}
