import { isUtf8 } from "node:buffer";
import type { ProducerMessage } from "@pulsewire/client";
import { formatJson, isRecord, parseJson } from "@pulsewire/protocol/internal";
import { type Properties, parseTime } from "../arguments.ts";
import { textOf } from "../terminal/text.ts";
import { fromBase64 } from "./base64.ts";
import { type Codec, createCodec, RAW } from "./codec.ts";
import { schemaFromJson } from "./schema-json.ts";

type Fields = Readonly<Record<string, unknown>>;
type Outgoing = ProducerMessage<Uint8Array>;

const INPUT_FIELDS = ["value", "valueBase64", "key", "keyBase64", "properties", "eventTime", "orderingKeyBase64"];
const FIELDS = new Set([...INPUT_FIELDS, "messageId", "topic", "publishTime", "schema", "encrypted", "deadLetter"]);
const PRINTED_MESSAGE = /^\{"messageId":"[-\d:;]+","topic":"(non-)?persistent:/;

/** Whether a line was printed by `read`, `consume` or `dead-letters list`. */
export function isPrintedMessage(line: Buffer): boolean {
  return PRINTED_MESSAGE.test(line.toString("latin1", 0, 200));
}

/** Turns input lines into messages for one topic. Its methods throw for an invalid line. */
export class Parser {
  readonly #topicCodec: Codec;
  /** The schemas that the input has defined, by type and version. */
  readonly #inputCodecs = new Map<string, Codec>();

  constructor(topicCodec: Codec) {
    this.#topicCodec = topicCodec;
  }

  /** Reads a line that holds only a value. */
  fromValue(line: Buffer): Outgoing {
    const codec = this.#topicCodec;
    if (codec === RAW) return { value: line };
    const type = codec.schema.info?.type ?? "";
    const text = utf8(line);
    const isText = /STRING|DATE|TIME/.test(type);
    const value = codec.encode(isText ? text : jsonOf(text));
    // Keeps the digits and spacing of JSON that has passed validation.
    return { value: type === "JSON" ? line : value };
  }

  /** Reads a line that holds a JSON object with the value, key and properties. */
  async fromJson(line: Buffer): Promise<Outgoing> {
    const fields = jsonOf(utf8(line));
    if (!isRecord(fields)) throw new TypeError('expected an object such as {"key":"a","value":"b"}');
    const unknown = Object.keys(fields).find((name) => !FIELDS.has(name));
    if (unknown !== undefined) {
      throw new TypeError(`unknown field "${unknown}"; with --json, a line has ${INPUT_FIELDS.join(", ")}`);
    }
    if (fields["encrypted"] === true) throw new TypeError("an encrypted message cannot be published from JSON");
    const key = bytesOf(fields, "keyBase64") ?? scalarOf("key", fields["key"]);
    const codec = this.#topicCodec === RAW ? await this.#inputCodec(fields["schema"]) : this.#topicCodec;
    return {
      value: versionlessRecordOf(fields, codec) ?? payloadOf(fields, key, codec),
      schema: codec === this.#topicCodec ? undefined : codec.schema,
      key,
      orderingKey: bytesOf(fields, "orderingKeyBase64"),
      properties: propertiesOf(fields["properties"]),
      eventTime: eventTimeOf(fields["eventTime"]),
    };
  }

  async #inputCodec(schema: unknown): Promise<Codec> {
    if (schema === undefined || schema === null) return RAW;
    const { type, version } = isRecord(schema) ? schema : ({} as Fields);
    const id = formatJson([type, version]);
    const info = schemaFromJson(schema);
    if (info !== undefined) this.#inputCodecs.set(id, await createCodec(info));
    const codec = this.#inputCodecs.get(id);
    if (codec !== undefined) return codec;
    throw new TypeError(
      "the topic has no schema, and no earlier line defines this line's schema; " +
        'copy it first with "pulsewire schemas show SOURCE | pulsewire schemas create TARGET"',
    );
  }
}

/** A message without a schema version is printed as text, even if its producer encoded a record of the topic's schema. */
function versionlessRecordOf({ messageId, schema, value }: Fields, codec: Codec): Buffer | undefined {
  if (codec === RAW || messageId === undefined || schema !== undefined || typeof value !== "string") return undefined;
  const bytes = Buffer.from(value);
  let record: unknown;
  try {
    record = codec.decode(bytes, undefined);
  } catch {
    // Encoding reports what is wrong.
  }
  if (typeof record !== "object" || record === null) return undefined;
  // Decoding JSON does not check it against the definition.
  if (codec.schema.info?.type === "JSON") codec.encode(record);
  return bytes;
}

function payloadOf(fields: Fields, key: string | Buffer | undefined, codec: Codec): Uint8Array | null {
  const { value } = fields;
  const bytes = bytesOf(fields, "valueBase64");
  if (value === undefined) {
    if (bytes === undefined) throw new TypeError('"value" is missing; use null for a message without a value');
    return bytes;
  }
  try {
    // The original bytes only apply if the value was not edited, and means the same in this schema.
    const keyBytes = key === undefined ? undefined : Buffer.from(key);
    if (bytes !== undefined && formatJson(codec.decode(bytes, keyBytes)) === formatJson(value)) return bytes;
  } catch {
    // Encoding reports what is wrong.
  }
  return value === null ? null : codec.encode(value);
}

function utf8(line: Buffer): string {
  if (!isUtf8(line)) throw new TypeError("not valid UTF-8; convert the input, for example with iconv");
  return line.toString();
}

function jsonOf(text: string): unknown {
  try {
    return parseJson(text, "unsafe");
  } catch (error) {
    if (/^\s*[{[]\s*$/.test(text)) throw new SyntaxError("expected one JSON value per line, as from jq -c");
    // The caller reports the line number in the whole input.
    throw new SyntaxError((error as Error).message.replace(/line 1, /, ""));
  }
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
