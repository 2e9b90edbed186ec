import { fstatSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { Message, SchemaInfo } from "@pulsewire/client";
import { ReceivedMessage } from "@pulsewire/client/internal";
import { schemaVersionFromBytes } from "@pulsewire/protocol";
import { formatJson, reasonOf } from "@pulsewire/protocol/internal";
import type { Terminal } from "../terminal/terminal.ts";
import { counted, textOf } from "../terminal/text.ts";
import { type Codec, encodesTo, RAW } from "./codec.ts";
import { isOneLine } from "./lines.ts";
import { schemaToJson } from "./schema-json.ts";
import { timeOf } from "./time-text.ts";

const NEWLINE = Buffer.from("\n");

interface Value {
  /** Undefined if the payload cannot be decoded. */
  readonly value?: unknown;
  /** Set if `value` alone would not reproduce the payload. */
  readonly valueBase64?: string;
}

/** Returns a text key as a string, and a binary key as bytes. */
export function keyOf({ key, keyBytes }: Message<unknown>): string | Buffer | undefined {
  return key === undefined || keyBytes?.equals(Buffer.from(key)) ? key : keyBytes;
}

/** Prints messages as text, as bare values, or as the JSON lines that `produce` reads. */
export class Printer {
  readonly #terminal: Terminal;
  readonly #isRaw: boolean;
  /** The last schema that was printed in full, by type and version. */
  readonly #described = new Map<string, SchemaInfo>();
  readonly #warned = new WeakSet<Codec>();
  /** The previous message's schema, which the next one usually shares. */
  #previous:
    | { readonly info: SchemaInfo; readonly schemaVersion: Buffer | undefined; readonly json: object }
    | undefined;
  #isRawExact = true;
  #count = 0;

  constructor(terminal: Terminal, isRaw = false) {
    this.#terminal = terminal;
    this.#isRaw = isRaw;
    // In a pipeline, progress would mix with the output of the next program.
    // Without `bigint`, Node 20 and 22 would reuse this result when they resolve the next module's symbolic links.
    if (fstatSync(process.stdout.fd, { bigint: true }).isFile())
      terminal.showProgress(() => `${counted(this.#count, "message")} written`);
  }

  get count(): number {
    return this.#count;
  }

  /** Resolves once the messages are written. */
  async print(messages: readonly Message<Codec>[]): Promise<void> {
    if (!this.#isRaw) await this.#terminal.lines(messages.map((message) => this.#line(message)));
    else if (process.stdout.isTTY) await this.#terminal.lines(messages.map((message) => this.valueText(message)));
    else await this.#terminal.write(Buffer.concat(messages.flatMap((message) => [this.#bare(message), NEWLINE])));
    this.#count += messages.length;
  }

  toJson(message: Message<Codec>, { value, valueBase64 }: Value = this.#valueOf(message)): object {
    const { messageId, topic, publishTime, eventTime, orderingKey, properties, encryptionContext } = message;
    const key = keyOf(message);
    return {
      messageId: messageId.toString(),
      topic,
      publishTime: timeOf(publishTime),
      eventTime: eventTime === undefined ? undefined : timeOf(eventTime),
      key: typeof key === "string" ? key : undefined,
      keyBase64: typeof key === "string" ? undefined : key?.toString("base64"),
      orderingKeyBase64: orderingKey?.toString("base64"),
      properties,
      value,
      valueBase64,
      disableReplication: (isLocalOnly(message) && properties["REAL_TOPIC"] !== undefined) || undefined,
      encrypted: encryptionContext?.isDecryptionFailed,
      schema: this.#schemaOf(message),
    };
  }

  valueText(message: Message<Codec>): string {
    const { value, valueBase64 } = this.#valueOf(message);
    if (value !== undefined) return value === null ? "(null)" : lineOf(message, value);
    return message.encryptionContext === undefined ? `(base64) ${valueBase64}` : "(encrypted)";
  }

  #line(message: Message<Codec>): string {
    if (this.#terminal.isJson) return this.#jsonLine(message);
    const { publishTime, messageId, key, properties } = message;
    const pairs = [...(key === undefined ? [] : [["key", key]]), ...Object.entries(properties)];
    const details = pairs.length === 0 ? "" : `[${pairs.map((pair) => pair.join("=")).join(" ")}]  `;
    return `${timeOf(publishTime)}  ${messageId.toString()}  ${details}${this.valueText(message)}`;
  }

  #jsonLine(message: Message<Codec>): string {
    const printed = this.#valueOf(message);
    const isPayload = !message.isNull && printed.valueBase64 === undefined && isJson(message);
    if (!isPayload) return formatJson(this.toJson(message, printed));
    // The value formats as its payload, so it need not be formatted again. Properties are strings, and cannot match.
    const line = formatJson(this.toJson(message, { value: 0 }));
    const at = line.indexOf(',"value":0') + ',"value":'.length;
    return line.slice(0, at) + message.data.toString() + line.slice(at + 1);
  }

  #bare(message: Message<Codec>): Buffer {
    const codec = codecOf(message);
    const value = message.isNull ? null : this.#decode(message);
    const line = codec === RAW || value === undefined ? message.data : Buffer.from(lineOf(message, value));
    if (this.#isRawExact && codec.canEncode && !isRestoredBy(line, message)) {
      this.#isRawExact = false;
      const problem = `--raw cannot print message ${message.messageId.toString()} as a line that "produce" would restore`;
      this.#terminal.note(`warning: ${problem}; omit --raw for an exact copy`);
    }
    return line;
  }

  #valueOf(message: Message<Codec>): Value {
    if (message.isNull) return { value: null };
    const { data } = message;
    const value = this.#decode(message);
    return reproduces(codecOf(message), value, data) ? { value } : { value, valueBase64: data.toString("base64") };
  }

  #decode(message: Message<Codec>): unknown {
    if (message.encryptionContext !== undefined) return undefined;
    const codec = codecOf(message);
    try {
      // Reading the value throws if the writer's schema is gone.
      return (message.value ?? RAW).decode(message.data, message.keyBytes);
    } catch (error) {
      if (!this.#warned.has(codec)) {
        this.#warned.add(codec);
        this.#terminal.note(`warning: cannot decode message ${message.messageId.toString()}: ${reasonOf(error)}`);
      }
      return codec === RAW ? RAW.decode(message.data, undefined) : undefined;
    }
  }

  /** Includes the definition only for the first message of each version. */
  #schemaOf(message: Message<Codec>): object | undefined {
    const { info } = codecOf(message).schema;
    if (info === undefined) return undefined;
    const { schemaVersion } = message;
    const previous = this.#previous;
    if (previous?.info === info && schemaVersion && previous.schemaVersion?.equals(schemaVersion)) return previous.json;
    const { type } = info;
    const version = schemaVersion && numberIfSafe(schemaVersionFromBytes(schemaVersion));
    const json = { type, version };
    this.#previous = { info, schemaVersion: schemaVersion && Buffer.from(schemaVersion), json };
    const last = this.#described.get(`${type} ${version}`);
    this.#described.set(`${type} ${version}`, info);
    // Two topics may use the same number for different schemas.
    const isKnown = last === info || (last !== undefined && isDeepStrictEqual(schemaToJson(last), schemaToJson(info)));
    return isKnown ? json : { ...schemaToJson(info), version };
  }
}

/** Both print the same digits, but JSON without a bigint takes half the time. */
function numberIfSafe(integer: bigint | undefined): bigint | number | undefined {
  return Number.isSafeInteger(Number(integer)) ? Number(integer) : integer;
}

function isJson(message: Message<Codec>): boolean {
  return codecOf(message).schema.info?.type === "JSON";
}

/** Prints a JSON payload itself, because parsing rounds its decimals. */
function lineOf(message: Message<Codec>, value: unknown): string {
  if (message.isNull || !isJson(message)) return textOf(value);
  return message.data.toString().replace(/[\r\n][ \t]*/g, "");
}

/** Whether encoding the printed value gives the same payload, without a warning. */
function reproduces(codec: Codec, value: unknown, payload: Buffer): boolean {
  // The payload of a pair is always printed, because scripts read it.
  if (value === undefined || value === null || !codec.canEncode || codec.schema.info?.type === "KEY_VALUE")
    return false;
  let isQuiet = true;
  const warn = (): void => {
    isQuiet = false;
  };
  return !hasMinusZero(value) && encodesTo(payload, () => codec.encode(value, { warn })) && isQuiet;
}

function isRestoredBy(line: Buffer, message: Message<Codec>): boolean {
  return !message.isNull && isOneLine(line) && encodesTo(message.data, () => codecOf(message).fromLine(line));
}

/** JSON prints -0 as 0. */
function hasMinusZero(value: unknown): boolean {
  return typeof value === "object" && value !== null ? Object.values(value).some(hasMinusZero) : Object.is(value, -0);
}

/** If the writer's schema cannot be fetched, the payload is still worth printing. */
function codecOf(message: Message<Codec>): Codec {
  try {
    return message.value ?? RAW;
  } catch {
    return RAW;
  }
}

/** Whether a message was published with `disableReplication`. */
export function isLocalOnly(message: Message<Codec>): boolean {
  return ReceivedMessage.entryOf(message)?.metadata.replicateTo?.includes("__local__") === true;
}
