import { fromBase64, toBase64 } from "../base64/base64.ts";
import { ProtocolError } from "../errors.ts";
import { compareInt64, INT64_MAX, type Int64, toBigInt } from "../int64/int64.ts";
import {
  checkInt32,
  checkInt64,
  type MessageIdData,
  readMessageIdData,
  sizeofMessageIdData,
  writeMessageIdData,
} from "./message-id-data.ts";
import { formatMessageId, parseMessageIdText } from "./message-id-text.ts";

const BRAND = Symbol.for("pulsewire.MessageId");

/** Input for {@link MessageId.of}. */
export interface MessageIdFields {
  readonly ledgerId: bigint | number;
  readonly entryId: bigint | number;
  /** Default -1 (not partitioned). */
  readonly partitionIndex?: number;
  /** Index in the batch. Default -1 (not batched). */
  readonly batchIndex?: number;
  /** Number of messages in the batch. Default 0 (not batched or unknown). */
  readonly batchSize?: number;
  /** For a chunked message, the id of its first chunk. */
  readonly firstChunkMessageId?: MessageIdFields;
  /** Full topic name, if known. */
  readonly topic?: string;
}

/** Lossless JSON form of an id, with 64-bit fields as decimal strings. */
export interface MessageIdJson {
  readonly ledgerId: string;
  readonly entryId: string;
  readonly partitionIndex: number;
  readonly batchIndex: number;
  readonly batchSize: number;
  readonly firstChunkMessageId?: MessageIdJson;
  readonly topic?: string;
}

/**
 * The immutable position of a message in a topic. Compare ids with {@link MessageId.compareTo} and {@link
 * MessageId.equals}. Store them with {@link MessageId.toBytes}, which any Pulsar client can read.
 */
export class MessageId implements MessageIdData {
  /** Before the first message of a topic (-1:-1). */
  static readonly earliest: MessageId = new MessageId(-1, -1);
  /** After the last message of a topic (2^63-1:2^63-1). */
  static readonly latest: MessageId = new MessageId(INT64_MAX, INT64_MAX);

  /** Internal form of the ledger id. Prefer {@link MessageId.ledgerId}. */
  readonly ledger: Int64;
  /** Internal form of the entry id. Prefer {@link MessageId.entryId}. */
  readonly entry: Int64;
  /** Partition index, or -1 if not partitioned or unknown. */
  readonly partitionIndex: number;
  /** Index in the batch, or -1 if not batched. */
  readonly batchIndex: number;
  /** Number of messages in the batch, or 0 if not batched or unknown. */
  readonly batchSize: number;
  /** For a chunked message, the id of its first chunk. The other fields identify the last chunk. */
  readonly firstChunkMessageId: MessageId | undefined;
  /** The source topic or partition. Ignored by `toBytes()`, `toString()` and comparisons. */
  readonly topic: string | undefined;

  /** Skips validation, for hot paths. Prefer {@link MessageId.of}. */
  constructor(
    ledger: Int64,
    entry: Int64,
    partitionIndex = -1,
    batchIndex = -1,
    batchSize = 0,
    firstChunkMessageId?: MessageId,
    topic?: string,
  ) {
    this.ledger = ledger;
    this.entry = entry;
    this.partitionIndex = partitionIndex;
    this.batchIndex = batchIndex;
    this.batchSize = batchSize;
    this.firstChunkMessageId = firstChunkMessageId;
    this.topic = topic;
  }

  /**
   * Validates the fields and creates an id.
   *
   * @throws ProtocolError `INVALID_MESSAGE_ID` if a field is out of range
   */
  static of(fields: MessageIdFields): MessageId {
    const first = fields.firstChunkMessageId;
    return new MessageId(
      checkInt64("ledgerId", fields.ledgerId),
      checkInt64("entryId", fields.entryId),
      checkInt32("partitionIndex", fields.partitionIndex ?? -1, -1),
      checkInt32("batchIndex", fields.batchIndex ?? -1, -1),
      checkInt32("batchSize", fields.batchSize ?? 0, 0),
      first === undefined ? undefined : MessageId.of(first),
      fields.topic,
    );
  }

  /** Creates an id from decoded wire data. */
  static fromData(data: MessageIdData, topic?: string): MessageId {
    const first = data.firstChunkMessageId;
    return new MessageId(
      data.ledger,
      data.entry,
      data.partitionIndex,
      data.batchIndex,
      data.batchSize,
      first === undefined ? undefined : MessageId.fromData(first),
      topic,
    );
  }

  /**
   * Parses an id serialised by any Pulsar client.
   *
   * @throws ProtocolError `INVALID_MESSAGE_ID`
   */
  static fromBytes(bytes: Uint8Array): MessageId {
    return MessageId.fromData(readMessageIdData(bytes, 0, bytes.length));
  }

  /**
   * Reads the base64 form that the WebSocket API uses.
   *
   * @throws ProtocolError `INVALID_MESSAGE_ID`
   */
  static fromBase64(text: string): MessageId {
    const bytes = fromBase64(text);
    if (bytes === undefined)
      throw new ProtocolError("INVALID_MESSAGE_ID", `message id is not valid base64: ${showIdPart(text)}`);
    return MessageId.fromBytes(bytes);
  }

  /**
   * Reads the text form `ledger:entry[:partition[:batch index]]`, `first chunk;last chunk`, or the C++ client's
   * `(ledger,entry,partition,batch index)`.
   *
   * @throws ProtocolError `INVALID_MESSAGE_ID`
   */
  static parse(text: string): MessageId {
    const fields = parseMessageIdText(text);
    if (fields === undefined) throw new ProtocolError("INVALID_MESSAGE_ID", `invalid message id ${showIdPart(text)}`);
    return MessageId.of(fields);
  }

  /**
   * Parses the output of {@link MessageId.toJSON}.
   *
   * @throws ProtocolError `INVALID_MESSAGE_ID`
   */
  static fromJSON(json: MessageIdJson): MessageId {
    const { firstChunkMessageId, ...rest } = json;
    const fields = {
      ...rest,
      ledgerId: jsonInt64("ledgerId", json.ledgerId),
      entryId: jsonInt64("entryId", json.entryId),
    };
    if (firstChunkMessageId === undefined) return MessageId.of(fields);
    return MessageId.of({ ...fields, firstChunkMessageId: MessageId.fromJSON(firstChunkMessageId).toFields() });
  }

  /** True for an id made by this or any other loaded copy of the package. */
  static isMessageId(value: unknown): value is MessageId {
    return typeof value === "object" && value !== null && BRAND in value;
  }

  /** Ledger id, -1 for {@link MessageId.earliest}. */
  get ledgerId(): bigint {
    return toBigInt(this.ledger);
  }

  /** Entry id, -1 for {@link MessageId.earliest}. */
  get entryId(): bigint {
    return toBigInt(this.entry);
  }

  /**
   * Compares by ledger, entry, partition and batch index, all signed. Returns a negative number, zero or a positive
   * number.
   */
  compareTo(other: MessageId): number {
    return (
      compareInt64(this.ledger, other.ledger) ||
      compareInt64(this.entry, other.entry) ||
      this.partitionIndex - other.partitionIndex ||
      this.batchIndex - other.batchIndex
    );
  }

  /** True when {@link MessageId.compareTo} returns zero. */
  equals(other: MessageId): boolean {
    return this.compareTo(other) === 0;
  }

  /** True when this message comes before the other one in its topic. */
  isBefore(other: MessageId): boolean {
    return this.compareTo(other) < 0;
  }

  /** True when this message comes after the other one in its topic. */
  isAfter(other: MessageId): boolean {
    return this.compareTo(other) > 0;
  }

  /** Returns a copy with `topic` set or cleared. */
  withTopic(topic: string | undefined): MessageId {
    return new MessageId(
      this.ledger,
      this.entry,
      this.partitionIndex,
      this.batchIndex,
      this.batchSize,
      this.firstChunkMessageId,
      topic,
    );
  }

  /** Serialises the id to the same bytes as the Java client. */
  toBytes(): Uint8Array {
    const bytes = new Uint8Array(sizeofMessageIdData(this));
    writeMessageIdData(bytes, 0, this);
    return bytes;
  }

  /** Returns {@link MessageId.toBytes} as base64, as used by the WebSocket API. */
  toBase64(): string {
    return toBase64(this.toBytes());
  }

  /** Returns the Java client's format: `ledger:entry:partition[:batch index]`, or `first;last` if chunked. */
  toString(): string {
    return formatMessageId(this);
  }

  /** Returns a lossless JSON form. */
  toJSON(): MessageIdJson {
    return {
      ledgerId: String(this.ledger),
      entryId: String(this.entry),
      partitionIndex: this.partitionIndex,
      batchIndex: this.batchIndex,
      batchSize: this.batchSize,
      ...(this.firstChunkMessageId === undefined ? {} : { firstChunkMessageId: this.firstChunkMessageId.toJSON() }),
      ...(this.topic === undefined ? {} : { topic: this.topic }),
    };
  }

  // oxlint-disable-next-line no-unused-private-class-members -- fromJSON() calls it on another instance
  private toFields(): MessageIdFields {
    return {
      ledgerId: this.ledger,
      entryId: this.entry,
      partitionIndex: this.partitionIndex,
      batchIndex: this.batchIndex,
      batchSize: this.batchSize,
      ...(this.topic === undefined ? {} : { topic: this.topic }),
    };
  }
}

Object.defineProperty(MessageId.prototype, BRAND, { value: true });

function jsonInt64(name: string, text: unknown): bigint {
  if (typeof text !== "string" || !/^-?\d{1,20}$/.test(text)) {
    throw new ProtocolError("INVALID_MESSAGE_ID", `${name} must be a decimal string, got ${showIdPart(text)}`);
  }
  return BigInt(text);
}

function showIdPart(value: unknown): string {
  return JSON.stringify(typeof value === "string" ? value.slice(0, 80) : value) ?? String(value);
}
