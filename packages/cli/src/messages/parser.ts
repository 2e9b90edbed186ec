import { isUtf8 } from "node:buffer";
import type { ProducerMessage } from "@pulsewire/client";
import { isProtobuf, storedIdentityOf, withFiller } from "@pulsewire/client/internal";
import {
  domainOf,
  formatJson,
  isRecord,
  memberText,
  nearestField,
  reasonOf,
  unlessThrown,
  unpackKeyValueSchema,
} from "@pulsewire/protocol/internal";
import { type Properties, parseTime } from "../arguments.ts";
import { textOf } from "../terminal/text.ts";
import { textPaths } from "./avro-json.ts";
import { fromBase64 } from "./base64.ts";
import { type Codec, createCodec, type Encoded, encodesTo, parseDefinition, RAW, utf8 } from "./codec.ts";
import { parseLine } from "./json-text.ts";
import { schemaFromJson } from "./schema-json.ts";
import { IGNORE, type Warn } from "./warnings.ts";

type Fields = Readonly<Record<string, unknown>>;
export type Outgoing = ProducerMessage<Uint8Array>;

const INPUT_FIELDS = ["value", "valueBase64", "key", "keyBase64", "properties", "eventTime", "orderingKeyBase64"];
const FIELDS = new Set([
  ...INPUT_FIELDS,
  "messageId",
  "topic",
  "publishTime",
  "schema",
  "encrypted",
  "deadLetter",
  "disableReplication",
]);
const PRINTED_START = /^\{"messageId":"[^"]+","topic":"([^"]*)/;

/** Whether a line was printed by `read`, `consume` or `dead-letters list`. */
export function isPrintedMessage(line: Buffer): boolean {
  if (startsAsPrinted(line)) return true;
  // A program in between may have added spaces or sorted the fields.
  const fields = line.includes('"messageId"') ? unlessThrown(() => parseLine(line.toString())) : undefined;
  if (!isRecord(fields) || !Object.keys(fields).every((name) => FIELDS.has(name))) return false;
  return "messageId" in fields && "publishTime" in fields && domainOf(String(fields["topic"])) !== undefined;
}

/** A check that is cheap enough for every line. */
export function startsAsPrinted(line: Buffer): boolean {
  return line[0] === 0x7b && domainOf(PRINTED_START.exec(line.toString("latin1", 0, 200))?.[1] ?? "") !== undefined;
}

/** Turns input into messages for one topic. Its methods throw for invalid input, and warn if they round data. */
export class Parser {
  readonly #topicCodec: Codec;
  readonly #warn: Warn;
  /** The schemas that the input has defined, by type and version. */
  readonly #inputCodecs = new Map<string, Codec>();

  constructor(topicCodec: Codec, warn: Warn) {
    this.#topicCodec = topicCodec;
    this.#warn = warn;
  }

  /** Reads a line that holds only a value. */
  fromValue(line: Buffer): Outgoing {
    return this.#topicCodec.fromLine(line, this.#warn);
  }

  /** Checks an encoded payload against the topic's schema. */
  fromPayload(payload: Buffer): Outgoing {
    const problem = mismatchOf(payload, this.#topicCodec, this.#warn);
    if (problem !== undefined) throw new TypeError(problem);
    const { canDecode, schema } = this.#topicCodec;
    if (!canDecode) this.#warn(`cannot check the payload against the topic's ${schema.info?.type} schema`);
    return { value: filled(payload, this.#topicCodec) };
  }

  /** Reads a line that holds a JSON object with the value, key and properties. */
  async fromJson(line: Buffer): Promise<Outgoing> {
    const text = utf8(line);
    const fields = parseLine(text);
    if (!isRecord(fields)) throw new TypeError('expected an object such as {"key":"a","value":"b"}');
    const unknown = Object.keys(fields).find((name) => !FIELDS.has(name));
    if (unknown !== undefined) {
      const nearest = nearestField(unknown, INPUT_FIELDS);
      const hint = nearest === undefined ? "; with" : `: did you mean "${nearest}"? With`;
      throw new TypeError(`unknown field "${unknown}"${hint} --json, a line has ${INPUT_FIELDS.join(", ")}`);
    }
    if (typeof (fields["disableReplication"] ?? false) !== "boolean") {
      throw new TypeError("disableReplication must be true or false");
    }
    if (fields["encrypted"] === true) throw new TypeError("an encrypted message cannot be published from JSON");
    const key = bytesOf(fields, "keyBase64") ?? scalarOf("key", fields["key"]);
    const writer = await this.#writerCodec(fields["schema"]);
    const codec = this.#topicCodec === RAW ? writer : this.#topicCodec;
    if (codec === undefined) {
      throw new TypeError(
        "the topic has no schema, and no earlier line defines this line's schema; " +
          'copy it first with "pulsewire schemas show SOURCE | pulsewire schemas create TARGET"',
      );
    }
    const encoded =
      versionlessRecordOf(fields, codec, this.#warn) ??
      this.#encode(fields, text, key === undefined ? undefined : Buffer.from(key), codec, writer);
    if (key !== undefined && encoded.key !== undefined && !Buffer.from(key).equals(encoded.key)) {
      this.#warn("the line's key is replaced, because the topic's schema takes it from value.key");
    }
    const properties = propertiesOf(fields["properties"]);
    // Publishing a printed dead letter replays it. Any other line is a new message.
    const isDeadLetter = properties?.["REAL_TOPIC"] !== undefined;
    // A printed message is copied exactly, because its empty payload has deleted the key in the source too.
    const isCopy = fields["messageId"] !== undefined;
    return {
      value: encoded.value === null || isCopy ? encoded.value : filled(encoded.value, codec),
      schema: codec === this.#topicCodec ? undefined : codec.schema,
      key: encoded.key ?? key,
      orderingKey: bytesOf(fields, "orderingKeyBase64"),
      properties,
      messageIdentity: isDeadLetter ? storedIdentityOf(String(fields["topic"]), properties) : undefined,
      disableReplication: fields["disableReplication"] === true || undefined,
      eventTime: eventTimeOf(fields["eventTime"]),
    };
  }

  /** Returns undefined if no line has defined the schema. */
  async #writerCodec(schema: unknown): Promise<Codec | undefined> {
    if (schema === undefined || schema === null) return RAW;
    const { type, version } = isRecord(schema) ? schema : ({} as Fields);
    const id = formatJson([type, version]);
    const info = schemaFromJson(schema);
    if (info !== undefined) {
      const codec = await createCodec(info);
      this.#inputCodecs.set(id, codec);
      this.#compareTextFields(codec);
    }
    return this.#inputCodecs.get(id);
  }

  /** Avro lets a field change between string and bytes, but JSON has base64 for one of them. */
  #compareTextFields(writer: Codec): void {
    const [from, to] = [writer, this.#topicCodec].map(({ schema: { info }, canDecode }) =>
      info?.type === "AVRO" && canDecode ? textPaths(parseDefinition(info)) : undefined,
    );
    for (const [path, type] of from ?? []) {
      if ((to?.get(path) ?? type) === type) continue;
      const change = type === "bytes" ? "its bytes would be stored as base64" : "its text would be read as base64";
      throw new TypeError(
        `field "${path}" has another type in the topic's schema, so ${change}; convert it, and remove "schema"`,
      );
    }
  }

  #encode(fields: Fields, line: string, key: Buffer | undefined, codec: Codec, writer: Codec | undefined): Encoded {
    const { value } = fields;
    const bytes = bytesOf(fields, "valueBase64");
    if (value === undefined) {
      if (bytes === undefined) throw new TypeError('"value" is missing; use null for a message without a value');
      // A copy that brings its own schema is as valid as its source.
      const isForeign = codec !== writer && mismatchOf(bytes, codec, this.#warn) !== undefined;
      if (isForeign) this.#warn("valueBase64 does not match the topic's schema, so consumers may fail to decode it");
      return { value: bytes };
    }
    if (bytes !== undefined) {
      const readsTheSame = (reader: Codec | undefined): boolean =>
        unlessThrown(() => formatJson(reader?.decode(bytes, key))) === formatJson(value);
      // The original bytes only apply if the value was not edited, and means the same in this schema.
      if (readsTheSame(codec)) return { value: bytes };
      if (isGarbledForm(value, bytes, codec, key)) return { value: bytes };
      if (readsTheSame(writer)) {
        const isOtherVersion = writer?.schema.info?.type === codec.schema.info?.type;
        if (isOtherVersion && !codec.canEncode && mismatchOf(bytes, codec) === undefined) {
          this.#warn("the payload is copied unchanged, but the topic's schema reads other fields from it");
          return { value: bytes };
        }
        if (writer?.canEncode && !encodesTo(bytes, () => writer.encode(value))) {
          this.#warn("the value is encoded again for the topic's schema, and its JSON form lacks some detail");
        }
      }
    }
    return value === null
      ? { value }
      : codec.encode(value, { warn: this.#warn, text: () => memberText(line, "value") });
  }
}

/** Whether a value is a payload's text with U+FFFD for its invalid UTF-8, as in a backup that 0.2.0 printed. */
function isGarbledForm(value: unknown, payload: Buffer, codec: Codec, key: Buffer | undefined): boolean {
  if (isUtf8(payload) || !/^(?:JSON|STRING)$/.test(codec.schema.info?.type ?? "")) return false;
  return unlessThrown(() => formatJson(codec.decode(Buffer.from(payload.toString()), key))) === formatJson(value);
}

/** Keeps a Protobuf message that has only defaults, and so no bytes, from deleting its key. */
function filled(payload: Uint8Array, { schema: { info } }: Codec): Uint8Array {
  if (payload.length > 0) return payload;
  const pair = info?.type === "KEY_VALUE" ? unpackKeyValueSchema(info) : undefined;
  return isProtobuf(pair?.encodingType === "SEPARATED" ? pair.value : info) ? withFiller(payload) : payload;
}

/** Returns why a payload does not match a schema, as far as that can be checked. */
function mismatchOf(payload: Buffer, codec: Codec, warn = IGNORE): string | undefined {
  const { info } = codec.schema;
  if (info === undefined || !codec.canDecode) return undefined;
  try {
    const value = codec.decode(payload, undefined);
    // Decoding does not check JSON against its definition.
    if (info.type === "JSON") codec.encode(value, { warn });
    return undefined;
  } catch (error) {
    return `not a payload of the topic's ${info.type} schema: ${reasonOf(error)}`;
  }
}

/** A message without a schema version is printed as text, even if its producer encoded a record of the topic's schema. */
function versionlessRecordOf({ messageId, schema, value }: Fields, codec: Codec, warn: Warn): Encoded | undefined {
  if (codec === RAW || messageId === undefined || schema !== undefined || typeof value !== "string") return undefined;
  const bytes = Buffer.from(value);
  const record = unlessThrown(() => codec.decode(bytes, undefined));
  if (typeof record !== "object" || record === null) return undefined;
  // Decoding JSON does not check it against the definition.
  if (codec.schema.info?.type === "JSON") codec.encode(record, { warn });
  return { value: bytes };
}

function bytesOf(fields: Fields, name: string): Buffer | undefined {
  const text = fields[name] ?? undefined;
  const bytes = fromBase64(text);
  if (text !== undefined && bytes === undefined) throw new TypeError(`${name} is not valid base64`);
  return bytes;
}

/** Accepts numbers and booleans, which tools such as jq produce for ids and flags. */
function scalarOf(name: string, value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value === "object") throw new TypeError(`${name} must be a string`);
  return textOf(value);
}

function propertiesOf(given: unknown): Properties | undefined {
  if (given === undefined || given === null) return undefined;
  if (!isRecord(given)) throw new TypeError("properties must be an object");
  const pairs = Object.entries(given).map(([name, value]) => [name, scalarOf(`properties.${name}`, value)]);
  return Object.fromEntries(pairs.filter(([, value]) => value !== undefined));
}

function eventTimeOf(given: unknown): number | undefined {
  if (given === undefined || given === null) return undefined;
  const ms = typeof given === "string" ? parseTime(given) : given;
  if (typeof ms === "number" && Number.isSafeInteger(ms) && ms >= 0) return ms;
  throw new TypeError("eventTime must be a time such as 2025-03-01T09:30:00Z, or milliseconds since 1970");
}
