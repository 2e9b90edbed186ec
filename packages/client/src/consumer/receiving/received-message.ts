import {
  BatchReader,
  type BrokerEntryMetadata,
  type Int64,
  type KeyValue,
  MessageId,
  type MessageMetadata,
  type SingleMessageMetadata,
  toBigInt,
} from "@pulsewire/protocol";
import { printAs, printedValue, reasonOf } from "@pulsewire/protocol/internal";
import { SchemaSerializationError } from "../../errors.ts";
import { ENTRY_METADATA } from "../../hidden-options/receiving.ts";
import type { Message } from "../../message.ts";
import type { Schema } from "../../schema/schema.ts";
import { versionText, type WriterSchema, type WriterSchemas } from "../../schema/writer-schemas.ts";
import { type EncryptionContext, encryptionContextOf } from "../../security/crypto/encryption-context.ts";
import type { AckableEntry } from "../acknowledgement/pending-acks.ts";
import type { EntryPosition } from "../entry-map.ts";
import { syncResult } from "../promises.ts";
import { EpochMark } from "./epoch-mark.ts";

/** State shared by all entries of a consumer. */
export interface EntrySource<T> {
  readonly topic: string;
  /** -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  readonly schema: Schema<T>;
  /** Set if decoding needs each message's writer schema. */
  readonly writers: WriterSchemas<T> | undefined;
  /** Replaced by each seek and cluster switch, after which earlier messages must not be acknowledged. */
  positionEpoch: { readonly clusterEpoch?: number | undefined };
  /** Gives the application a copy of each payload, so that a retry or dead letter has the bytes as they were sent. */
  readonly copiesData: boolean;
  /** Whether the schema decodes a payload as text, and so needs no copy of it. */
  readonly decodesText: boolean;
  /** Set on a handler's retry topic. Returns a copy as it was first published. */
  readonly restore?: (<V>(copy: ReceivedMessage<V>) => Message<V>) | undefined;
}

/** State shared by all messages of a received entry. */
export interface ReceivedEntry<T> extends AckableEntry {
  readonly source: EntrySource<T>;
  readonly positionEpoch: EntrySource<T>["positionEpoch"];
  readonly ackSet: readonly Int64[] | undefined;
  readonly redeliveryCount: number;
  readonly metadata: MessageMetadata;
  readonly brokerEntryMetadata: BrokerEntryMetadata | undefined;
  /** The decrypted and decompressed message or batch. */
  readonly payload: Buffer;
  /** Set if decoding needs the writer schema. */
  readonly writer: WriterSchema<T> | undefined;
  /** Every chunk of the message, in order, if the entry is the last one. */
  readonly chunks: readonly MessageId[] | undefined;
  /** Set if the entry cannot be decoded. `payload` is then the whole entry, and is only fit for a dead letter. */
  readonly decodeError?: Error;
}

/** Returns the entries that hold a message: its own, or every chunk. Built on demand, so that receiving allocates no list. */
export function entriesOf(last: EntryPosition & Pick<ReceivedEntry<unknown>, "chunks">): readonly EntryPosition[] {
  return last.chunks ?? [{ ledger: last.ledger, entry: last.entry }];
}

const NO_PROPERTIES: Readonly<Record<string, string>> = Object.freeze({});

/** A sentinel that no schema can produce. */
const NOT_DECODED: unique symbol = Symbol("not decoded");

/** A view of one message's payload and metadata within a received entry. */
export class ReceivedMessage<T> implements Message<T> {
  static {
    printAs(ReceivedMessage, "Message", [
      "topic",
      ["messageId", ({ messageId }) => messageId.toString()],
      "key",
      "orderingKey",
      ["value", printedValue],
      "properties",
      "publishTime",
      "eventTime",
      "redeliveryCount",
      "producerName",
      "sequenceId",
      "replicatedFrom",
    ]);
    // An exported class cannot declare a computed name with isolatedDeclarations.
    Object.defineProperty(ReceivedMessage.prototype, ENTRY_METADATA, {
      get(this: ReceivedMessage<unknown>) {
        return this.#entry.metadata;
      },
    });
  }

  /** Not a getter, so that `send()` can refuse a spread, which lacks the key and the properties. */
  readonly isNull: boolean;
  #entry: ReceivedEntry<T>;
  readonly #batchIndex: number;
  #metadataStart: number;
  #start: number;
  #end: number;
  #value: T | null | typeof NOT_DECODED = NOT_DECODED;
  #data: Buffer | undefined = undefined;
  #metadata: SingleMessageMetadata | undefined = undefined;
  #messageId: MessageId | undefined = undefined;
  #properties: Readonly<Record<string, string>> | undefined = undefined;

  /**
   * @param batchIndex -1 if the entry is not a batch
   * @param metadataStart offset into the entry's payload, like `start` and `end`. Used only in a batch.
   */
  constructor(
    entry: ReceivedEntry<T>,
    batchIndex: number,
    isNull: boolean,
    metadataStart: number,
    start: number,
    end: number,
  ) {
    this.#entry = entry;
    this.#batchIndex = batchIndex;
    this.isNull = isNull;
    this.#metadataStart = metadataStart;
    this.#start = start;
    this.#end = end;
  }

  /** Returns undefined unless this copy of the package received the message. */
  static entryOf<T>(message: ReceivedMessage<T>): ReceivedEntry<T>;
  static entryOf<T>(message: Message<T>): ReceivedEntry<T> | undefined;
  static entryOf<T>(message: Message<T>): ReceivedEntry<T> | undefined {
    return ReceivedMessage.isReceived(message) ? message.#entry : undefined;
  }

  /** False for messages from another copy of the package. */
  static isReceived<T>(message: Message<T>): message is ReceivedMessage<T> {
    return #entry in message;
  }

  /** Undoes the application's changes to the value and, with `copiesData`, to the payload. */
  static reset<T>(message: ReceivedMessage<T>): void {
    message.#value = NOT_DECODED;
    message.#data = undefined;
  }

  /** Copies a message out of its batch, so that holding it does not keep the batch in memory. */
  static isolate<T>(message: ReceivedMessage<T>): void {
    const { payload, metadata } = message.#entry;
    const [orderingKey, schemaVersion] = [metadata.orderingKey, metadata.schemaVersion].map(
      (view) => view && new Uint8Array(view),
    );
    const offset = message.#metadataStart;
    message.#entry = {
      ...message.#entry,
      payload: Buffer.from(new Uint8Array(payload.subarray(offset, message.#end)).buffer),
      metadata: { ...metadata, orderingKey, schemaVersion },
    };
    message.#metadata = undefined;
    message.#metadataStart = 0;
    message.#start -= offset;
    message.#end -= offset;
  }

  /** Returns the message as the broker would deliver it after a negative acknowledgement. */
  static redeliver<T>(old: ReceivedMessage<T>): ReceivedMessage<T> {
    const entry = { ...old.#entry, redeliveryCount: old.redeliveryCount + 1 };
    return new ReceivedMessage(entry, old.#batchIndex, old.isNull, old.#metadataStart, old.#start, old.#end);
  }

  /** Returns the constructor's arguments for another view of the same bytes. */
  static partsOf<T>(message: ReceivedMessage<T>): [ReceivedEntry<T>, number, boolean, number, number, number] {
    return [message.#entry, message.#batchIndex, message.isNull, message.#metadataStart, message.#start, message.#end];
  }

  /** Faster than the getters, which decode the properties too and keep them. */
  static keysOf<T>(message: ReceivedMessage<T>): Pick<Message<T>, "key" | "orderingKey"> {
    if (message.#batchIndex < 0 || message.#metadata !== undefined) return message;
    const fields = BatchReader.metadataAt(message.#entry.payload, message.#metadataStart, message.#start, true);
    return {
      key: fields.nullPartitionKey ? undefined : fields.partitionKey,
      orderingKey: toBuffer(fields.orderingKey),
    };
  }

  /** Whether a search of the undecoded metadata shows that there is no such property. The name must be ASCII. */
  static lacksProperty<T>(message: ReceivedMessage<T>, name: string): boolean {
    // An interceptor can give the message properties of its own.
    if (message.#batchIndex < 0 || message.#metadata !== undefined || Object.hasOwn(message, "properties"))
      return false;
    const { payload } = message.#entry;
    const first = name.charCodeAt(0);
    const lastStart = message.#start - name.length;
    for (let start = message.#metadataStart; start <= lastStart; start++) {
      if (payload[start] !== first) continue;
      let matched = 1;
      while (matched < name.length && payload[start + matched] === name.charCodeAt(matched)) matched++;
      if (matched === name.length) return false;
    }
    return true;
  }

  /** Returns -1 if the message is not part of a batch. */
  static batchIndexOf<T>(message: ReceivedMessage<T>): number {
    return message.#batchIndex;
  }

  get messageId(): MessageId {
    if (this.#messageId === undefined) {
      const { ledger, entry, batchSize, chunks, source, positionEpoch } = this.#entry;
      const first = chunks?.[0];
      this.#messageId = new MessageId(
        ledger,
        entry,
        source.partitionIndex,
        this.#batchIndex,
        batchSize,
        first,
        source.topic,
      );
      EpochMark.set(this.#messageId, positionEpoch);
    }
    return this.#messageId;
  }

  get topic(): string {
    return this.#entry.source.topic;
  }

  get value(): T | null {
    if (this.#value === NOT_DECODED) this.#value = syncResult(this.#decode());
    return this.#value;
  }

  get data(): Buffer {
    const { payload, source } = this.#entry;
    if (!source.copiesData) return this.#view;
    if (this.#data === undefined) {
      this.#data = Buffer.allocUnsafe(this.size);
      payload.copy(this.#data, 0, this.#start, this.#end);
    }
    return this.#data;
  }

  /** Payload size in bytes. */
  get size(): number {
    return this.#end - this.#start;
  }

  get hasKey(): boolean {
    return this.#fields.partitionKey !== undefined && this.#fields.nullPartitionKey !== true;
  }

  get key(): string | undefined {
    return this.hasKey ? this.#fields.partitionKey : undefined;
  }

  get keyBytes(): Buffer | undefined {
    const { key } = this;
    if (key === undefined) return undefined;
    return Buffer.from(key, this.#fields.partitionKeyB64Encoded === true ? "base64" : "utf8");
  }

  get orderingKey(): Buffer | undefined {
    return toBuffer(this.#fields.orderingKey);
  }

  get properties(): Readonly<Record<string, string>> {
    const { properties } = this.#fields;
    if (properties === undefined || properties.length === 0) return NO_PROPERTIES;
    this.#properties ??= toRecord(properties);
    // Copying is much faster than building, and keeps a caller's changes out of dead letters.
    return { ...this.#properties };
  }

  get publishTime(): number {
    return Number(this.#entry.metadata.publishTime);
  }

  get eventTime(): number | undefined {
    const { eventTime } = this.#fields;
    // Some clients write 0 for an unset event time.
    return eventTime === undefined || eventTime === 0 ? undefined : Number(eventTime);
  }

  get sequenceId(): bigint {
    // Some producers set a sequence id only on the batch.
    return toBigInt(this.#fields.sequenceId ?? this.#entry.metadata.sequenceId);
  }

  get producerName(): string {
    return this.#entry.metadata.producerName;
  }

  get redeliveryCount(): number {
    return this.#entry.redeliveryCount;
  }

  get schemaVersion(): Buffer | undefined {
    return toBuffer(this.#entry.metadata.schemaVersion);
  }

  get brokerPublishTime(): number | undefined {
    const timestamp = this.#entry.brokerEntryMetadata?.brokerTimestamp;
    return timestamp === undefined ? undefined : Number(timestamp);
  }

  get index(): bigint | undefined {
    const last = this.#entry.brokerEntryMetadata?.index;
    if (last === undefined) return undefined;
    // The broker reports the index of the entry's last message.
    return this.#batchIndex < 0
      ? toBigInt(last)
      : toBigInt(last) - BigInt(this.#entry.batchSize - 1 - this.#batchIndex);
  }

  get replicatedFrom(): string | undefined {
    return this.#entry.metadata.replicatedFrom;
  }

  get encryptionContext(): EncryptionContext | undefined {
    return encryptionContextOf(this.#entry.metadata);
  }

  /** The message's own metadata in a batch, or else the entry's. Decoded on first use, since many handlers need none. */
  get #fields(): SingleMessageMetadata | MessageMetadata {
    if (this.#batchIndex < 0) return this.#entry.metadata;
    this.#metadata ??= BatchReader.metadataAt(this.#entry.payload, this.#metadataStart, this.#start);
    return this.#metadata;
  }

  get #view(): Buffer {
    const { payload } = this.#entry;
    return this.size === payload.length ? payload : payload.subarray(this.#start, this.#end);
  }

  #decode(): T | null {
    const { source, writer } = this.#entry;
    try {
      const decoder = writer === undefined ? source.schema : writer.decoder;
      if (decoder.join !== undefined && (this.hasKey || !this.isNull)) {
        return decoder.join({ key: this.keyBytes ?? null, value: this.isNull ? null : this.data });
      }
      return this.isNull ? null : decoder.decode(source.decodesText ? this.#view : this.data);
    } catch (cause) {
      const version = writer && this.schemaVersion;
      const written = version?.length === 8 ? ` (schema version ${versionText(version)})` : "";
      const message = `failed to decode message ${this.messageId.toString()}${written} with the schema: ${reasonOf(cause)}`;
      throw new SchemaSerializationError(message, { topic: source.topic, cause });
    }
  }
}

function toBuffer(bytes: Uint8Array | undefined): Buffer | undefined {
  return bytes === undefined ? undefined : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function toRecord(properties: readonly KeyValue[]): Readonly<Record<string, string>> {
  const record: Record<string, string> = {};
  for (const { key, value } of properties) {
    // Assignment is much faster, but it cannot shadow an inherited name such as `__proto__`.
    if (key in record) return Object.fromEntries(properties.map((each) => [each.key, each.value]));
    record[key] = value;
  }
  return record;
}
