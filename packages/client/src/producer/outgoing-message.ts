import type { Int64, KeyValue, KeyValueBytes, MessageId, Schema, SchemaInfo } from "@pulsewire/protocol";
import { toInt64 } from "@pulsewire/protocol";
import { type Clock, formatValue, reasonOf } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { InvalidMessageError, PulsarError, SchemaSerializationError } from "../errors.ts";
import { ENCODED, type EncodedValue, type HiddenMessageFields } from "../hidden-options/sending.ts";
import { formatIdentity, IDENTITY_PROPERTY, identityOfKey, isIdentity, randomIdentity } from "../message-identity.ts";
import type { ProducerMessage } from "../producer-message.ts";
import { type ValueEncryptionFields, valueEncryptionFields } from "../security/crypto/encrypted-value.ts";
import type { OriginalEntry } from "../security/crypto/frame-encryption.ts";
import type { TransactionWork } from "../transaction/transaction-work.ts";
import { bufferCostBytes, SEND_COST_BYTES } from "./heap-costs.ts";
import { NO_VERSION } from "./message-schemas.ts";
import { INT64_MAX } from "./sequence-ids.ts";
import { isMessageField, refuseUnknownField } from "./unknown-fields.ts";

/** Makes `memoryLimitBytes` bound empty messages too. What a message takes of the heap is in `SEND_COST_BYTES`. */
export const MESSAGE_OVERHEAD_BYTES = 256;

/** The special cluster name that disables replication. */
const NO_REPLICATION: readonly string[] = ["__local__"];

/**
 * Apache Pulsar adds this property to a replicated entry, and deduplicates by it. If a new message forwards it, the next
 * cluster drops that message or later ones as duplicates.
 */
const REPLICATION_POSITION_PROPERTY = "__MSG_PROP_REPL_SOURCE_POSITION";

const EMPTY = new Uint8Array(0);

/** Settles the promise of one `send()`. Calling it again is harmless: the first call wins. */
export type SendResolve = (id: MessageId) => void;
/**
 * @param wasSent whether the message was written to a connection, or stays queued despite the rejection
 * @param identify returns the id that consumers derive from the rejected entry, unless that depends on its position
 */
export type SendReject = (error: unknown, wasSent?: boolean, identify?: () => string | undefined) => void;

/** The part of a schema that a producer needs. */
export type ValueEncoder<T> = Pick<Schema<T>, "encode" | "split">;

export type EncodedMessage<T> = ProducerMessage<T> & HiddenMessageFields<T>;

/** Returns the message's encoded value, if it still applies. A diagnostics subscriber may have replaced the value. */
export function encodedWith<T>(schema: object, message: EncodedMessage<T>): EncodedValue<T> | undefined {
  const encoded = message[ENCODED];
  return encoded?.schema === schema && encoded.value === message.value ? encoded : undefined;
}

export function withoutEncoded<T>(message: EncodedMessage<T>): ProducerMessage<T> {
  if (message?.[ENCODED] === undefined) return message;
  const { [ENCODED]: _, ...rest } = message;
  return rest;
}

/**
 * Gives an intercepted message the encoded value of the original, if the value is the same. That value is a validator's
 * output, which the validator may refuse as its input.
 */
export function withEncodedOf<T>(original: EncodedMessage<T>, intercepted: ProducerMessage<T>): EncodedMessage<T> {
  const encoded = original?.[ENCODED];
  if (encoded === undefined) return intercepted;
  const { value } = intercepted;
  // An interceptor may change the value in place.
  if (value === null || !isJsonOf(encoded.payload, value)) return intercepted;
  return { ...intercepted, [ENCODED]: { ...encoded, value } };
}

function isJsonOf(payload: Uint8Array, value: unknown): boolean {
  try {
    return Buffer.from(formatValue(value)).equals(payload);
  } catch {
    // Encoding reports the value.
    return false;
  }
}

/** An encoder that derives the key from the value. */
type SplittingEncoder<T> = ValueEncoder<T> & { split(value: T): KeyValueBytes };

/** A validated and encoded message. Its fields mirror SingleMessageMetadata, so a batch can serialize it directly. */
export class OutgoingMessage {
  payload: Uint8Array;
  properties: readonly KeyValue[] | undefined = undefined;
  partitionKey: string | undefined = undefined;
  partitionKeyB64Encoded: boolean | undefined = undefined;
  orderingKey: Uint8Array | undefined = undefined;
  eventTime: Int64 | undefined = undefined;
  nullValue: boolean | undefined = undefined;
  nullPartitionKey: boolean | undefined = undefined;
  /** Set if it differs from the producer's schema. */
  schema: SchemaInfo | undefined = undefined;
  /** Undefined for the producer's schema version, empty for no schema. */
  schemaVersion: Uint8Array | undefined = undefined;
  /** Set by the application, or by the producer when it accepts the message. */
  sequenceId: Int64 | undefined = undefined;
  /** Milliseconds since the epoch. */
  deliverAtTime: Int64 | undefined = undefined;
  replicateTo: readonly string[] | undefined = undefined;
  /** Set if the payload is already encrypted. */
  encryption: ValueEncryptionFields | undefined = undefined;
  /** The key returned by a custom batcher. */
  batchName = "";
  /** Size charged against the memory limit. */
  sizeBytes: number;
  /** The heap that it takes as a part of an entry. */
  heapBytes: number = SEND_COST_BYTES.message;
  /** Monotonic time of the `send()` call. Set only if the message had to wait. */
  startedAtMs: number | undefined = undefined;
  resolve: SendResolve = unset;
  reject: SendReject = unset;
  /** Uses `declare`, so that non-transactional messages do not carry the field. */
  declare transaction?: TransactionWork;
  /** The entry that this message is a copy of, used for encryption. */
  declare original?: OriginalEntry;
  /** The range of bucket hashes, on a scalable topic. The first message of a batch holds that of the whole batch. */
  declare entryHashes?: { entryHashMin: number; entryHashMax: number };
  /** Keeps the message out of batches. */
  declare isUnbatched?: true;
  /** Set if the caller will not change the payload, or it is a copy. */
  declare ownsPayload?: true;
  /** The payload's size at the call, if it is used without a copy. */
  declare borrowedBytes?: number;

  constructor(payload: Uint8Array) {
    this.payload = payload;
    this.sizeBytes = payload.length + MESSAGE_OVERHEAD_BYTES;
  }

  /** Its heap cost while it waits outside the memory limit. */
  get waitingHeapBytes(): number {
    const payloadBytes = this.borrowedBytes ?? this.payload.length;
    const fieldBytes = this.sizeBytes - MESSAGE_OVERHEAD_BYTES - payloadBytes;
    return this.heapBytes + SEND_COST_BYTES.entry + fieldBytes + bufferCostBytes(payloadBytes);
  }

  /** Call before the message has to wait, because the caller may reuse its buffer once `send()` returns. */
  copyPayload(): void {
    if (this.ownsPayload) return;
    this.payload = Buffer.copyBytesFrom(this.payload);
    this.ownsPayload = true;
  }

  /** Resolves once `resolve` or `reject` is called. Replaces both, so call it before the message is submitted. */
  whenSettled(): Promise<void> {
    const { resolve, reject } = this;
    this.heapBytes += SEND_COST_BYTES.watcher;
    return new Promise((settled) => {
      this.resolve = (id) => {
        resolve(id);
        settled();
      };
      this.reject = (error, wasSent) => {
        reject(error, wasSent);
        settled();
      };
    });
  }

  /** Uses the caller's buffer instead of a copy. */
  borrowPayload(): void {
    this.ownsPayload = true;
    this.borrowedBytes = this.payload.length;
  }

  /** Call when the message has waited. @throws InvalidMessageError if a borrowed buffer was detached or resized */
  checkPayload(): void {
    if (this.borrowedBytes === undefined || this.borrowedBytes === this.payload.length) return;
    throw new InvalidMessageError("the value's buffer was detached or resized after send() with copy: false");
  }
}

function unset(): void {}

/**
 * Validates and encodes a message.
 *
 * @throws InvalidMessageError for an invalid field, SchemaSerializationError if the value cannot be encoded
 */
export function createOutgoingMessage<T>(
  message: ProducerMessage<T>,
  schema: ValueEncoder<T>,
  { clock }: ClientContext,
): OutgoingMessage {
  if (typeof message !== "object" || message === null) throw invalid("message", message, "an object with a value");
  for (const field in message) if (!isMessageField(field)) refuseUnknownField(message, field);
  const { value, schema: own } = message;
  const encoder = own ?? schema;
  const outgoing =
    value !== null && isSplitting(encoder)
      ? splitMessage(value, encoder, message.key)
      : new OutgoingMessage(value === null ? EMPTY : encodeValue(value, encoder, message));
  if (value === null) outgoing.nullValue = true;
  else if (outgoing.payload.length === 0) requireAttached(outgoing.payload);
  if (own !== undefined && own !== schema) setSchema(outgoing, own.info);
  if (message.key !== undefined) setKey(outgoing, message.key);
  if (message.properties !== undefined) setProperties(outgoing, message.properties);
  if (message.orderingKey !== undefined) {
    if (!(message.orderingKey instanceof Uint8Array)) throw invalid("orderingKey", message.orderingKey, "a Uint8Array");
    // Copied, because the caller may reuse its buffer before the entry is encoded.
    outgoing.orderingKey = new Uint8Array(message.orderingKey);
    outgoing.sizeBytes += message.orderingKey.length;
  }
  if (message.eventTime !== undefined) outgoing.eventTime = toTime("eventTime", message.eventTime);
  if (message.sequenceId !== undefined) outgoing.sequenceId = toSequenceId("sequenceId", message.sequenceId);
  if (message.deliverAt !== undefined || message.deliverAfterMs !== undefined) setDelivery(outgoing, message, clock);
  if (message.replicationClusters !== undefined || message.disableReplication) {
    setReplication(outgoing, message);
  }
  if (message.encryptionContext !== undefined) {
    outgoing.encryption = valueEncryptionFields(message.encryptionContext, outgoing.payload.length);
  }
  return outgoing;
}

/** A view of a detached buffer looks empty, but cannot be copied. Node 20 has no `ArrayBuffer.prototype.detached`. */
function requireAttached(payload: Uint8Array): void {
  try {
    EMPTY.set(payload);
  } catch (cause) {
    throw new InvalidMessageError("the value's buffer is detached", { cause });
  }
}

/** Validates and normalizes a sequence id. @throws InvalidMessageError */
function toSequenceId(field: string, value: bigint | number): Int64 {
  const isValid =
    typeof value === "bigint" ? value >= 0n && value <= INT64_MAX : Number.isSafeInteger(value) && value >= 0;
  if (!isValid) throw invalid(field, value, "an integer from 0 to 2^63 - 1 (a bigint above 2^53 - 1)");
  return toInt64(value);
}

function encodeValue<T>(value: T, schema: ValueEncoder<T>, message: EncodedMessage<T>): Uint8Array {
  if (value === undefined) throw invalid("value", value, "defined (use null for a message without a value)");
  let payload: Uint8Array;
  try {
    payload = encodedWith(schema, message)?.payload ?? schema.encode(value);
  } catch (error) {
    throw toSchemaError(error);
  }
  if (!(payload instanceof Uint8Array)) {
    throw new SchemaSerializationError(`the schema must encode to a Uint8Array, got ${typeof payload}`);
  }
  return payload;
}

export function toSchemaError(error: unknown): PulsarError {
  if (PulsarError.isPulsarError(error)) return error;
  return new SchemaSerializationError(`the schema could not encode the value: ${reasonOf(error)}`, { cause: error });
}

function isSplitting<T>(schema: ValueEncoder<T>): schema is SplittingEncoder<T> {
  return schema.split !== undefined;
}

/** Encodes a message whose key is part of its value. */
function splitMessage<T>(value: T, schema: SplittingEncoder<T>, given: unknown): OutgoingMessage {
  if (given !== undefined) throw invalid("key", given, "omitted when the schema derives it from the value");
  let parts: KeyValueBytes;
  try {
    parts = schema.split(value);
  } catch (error) {
    throw toSchemaError(error);
  }
  const outgoing = new OutgoingMessage(parts.value ?? EMPTY);
  if (parts.value === null) outgoing.nullValue = true;
  if (parts.key === null) outgoing.nullPartitionKey = true;
  else setKey(outgoing, parts.key);
  return outgoing;
}

function setSchema(outgoing: OutgoingMessage, info: SchemaInfo | undefined): void {
  if (info === undefined) outgoing.schemaVersion = NO_VERSION;
  else outgoing.schema = info;
}

function setKey(outgoing: OutgoingMessage, key: string | Uint8Array): void {
  if (typeof key === "string") {
    outgoing.partitionKey = key;
  } else if (key instanceof Uint8Array) {
    outgoing.partitionKey = Buffer.from(key.buffer, key.byteOffset, key.length).toString("base64");
    outgoing.partitionKeyB64Encoded = true;
  } else {
    throw invalid("key", key, "a string or a Uint8Array");
  }
  outgoing.sizeBytes += utf8Length(outgoing.partitionKey);
}

function setProperties(outgoing: OutgoingMessage, properties: Readonly<Record<string, string>>): void {
  if (typeof properties !== "object" || properties === null) throw invalid("properties", properties, "an object");
  let pairs: KeyValue[] | undefined;
  for (const key in properties) {
    // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimizes only this form away, which beats Object.keys()
    if (!Object.prototype.hasOwnProperty.call(properties, key)) continue;
    // Properties may come from another message or from an HTTP or WebSocket caller.
    if (key === IDENTITY_PROPERTY || key === REPLICATION_POSITION_PROPERTY) continue;
    const value = properties[key];
    if (typeof value !== "string") throw invalid(`properties.${key}`, value, "a string");
    pairs ??= [];
    pairs.push({ key, value });
    outgoing.sizeBytes += utf8Length(key) + utf8Length(value);
  }
  // The entries of a Map or of Headers are not properties.
  if (pairs === undefined && Symbol.iterator in properties) {
    throw invalid("properties", properties, "a plain object, as from Object.fromEntries()");
  }
  outgoing.properties = pairs;
}

/**
 * Stores the id that the publisher chose. With `geoReplication`, every message gets one, so that a named producer's
 * ids are the same in every cluster too.
 *
 * @param topic a full name
 * @throws InvalidMessageError
 */
export function setIdentity<T>(
  outgoing: OutgoingMessage,
  message: ProducerMessage<T>,
  topic: string,
  isReplicated: boolean,
): void {
  const { idempotencyKey: key, messageIdentity } = message;
  if (key === undefined && messageIdentity === undefined && !isReplicated) return;
  if (key !== undefined) {
    if (typeof key !== "string" || key === "") throw invalid("idempotencyKey", key, "a non-empty string");
    if (messageIdentity !== undefined) throw invalid("idempotencyKey", key, "omitted when messageIdentity is set");
  }
  const chosen = key === undefined ? messageIdentity : identityOfKey("publisher", topic, key);
  const id = chosen === undefined ? randomIdentity() : chosen;
  if (!isIdentity(id)) throw invalid("messageIdentity", id, "an id from context.id or identityOf()");
  const value = formatIdentity(id, topic);
  outgoing.properties = [...(outgoing.properties ?? []), { key: IDENTITY_PROPERTY, value }];
  outgoing.sizeBytes += IDENTITY_PROPERTY.length + utf8Length(value);
}

/** Like `Buffer.byteLength`. For a short ASCII string, a loop is faster than that native call. */
function utf8Length(text: string): number {
  const { length } = text;
  if (length > 32) return Buffer.byteLength(text);
  let bits = 0;
  for (let at = 0; at < length; at++) bits |= text.charCodeAt(at);
  return bits < 0x80 ? length : Buffer.byteLength(text);
}

function setDelivery<T>(outgoing: OutgoingMessage, message: ProducerMessage<T>, clock: Clock): void {
  const { deliverAt, deliverAfterMs } = message;
  if (deliverAt !== undefined) {
    if (deliverAfterMs !== undefined) throw invalid("deliverAfterMs", deliverAfterMs, "omitted when deliverAt is set");
    outgoing.deliverAtTime = toTime("deliverAt", deliverAt);
    return;
  }
  if (
    typeof deliverAfterMs !== "number" ||
    !Number.isFinite(deliverAfterMs) ||
    deliverAfterMs > Number.MAX_SAFE_INTEGER / 2
  ) {
    throw invalid("deliverAfterMs", deliverAfterMs, "a number of milliseconds");
  }
  outgoing.deliverAtTime = Math.ceil(clock.now() + Math.max(0, deliverAfterMs));
}

function setReplication<T>(outgoing: OutgoingMessage, message: ProducerMessage<T>): void {
  const { replicationClusters, disableReplication } = message;
  if (disableReplication) {
    if (disableReplication !== true) throw invalid("disableReplication", disableReplication, "true or false");
    if (replicationClusters !== undefined) {
      throw invalid("replicationClusters", replicationClusters, "omitted when disableReplication is set");
    }
    outgoing.replicateTo = NO_REPLICATION;
    return;
  }
  if (!Array.isArray(replicationClusters) || !replicationClusters.every((name) => typeof name === "string")) {
    throw invalid("replicationClusters", replicationClusters, "an array of cluster names");
  }
  if (replicationClusters.length > 0) outgoing.replicateTo = [...replicationClusters];
}

function toTime(field: string, value: number | Date): number {
  const ms = value instanceof Date ? value.getTime() : value;
  if (typeof ms !== "number" || !(ms >= 0) || ms > Number.MAX_SAFE_INTEGER) {
    throw invalid(field, value, "milliseconds since the epoch or a valid Date");
  }
  return Math.floor(ms);
}

function invalid(field: string, given: unknown, expected: string): InvalidMessageError {
  return new InvalidMessageError(`${field} must be ${expected}, got ${describe(given)}`);
}

function describe(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.length > 50 ? `${value.slice(0, 50)}...` : value);
  if (typeof value === "bigint") return `${value}n`;
  if (value === null || typeof value !== "object") return String(value);
  if (value instanceof Date) return "an invalid Date";
  if (Array.isArray(value)) return "an array";
  // Parsed JSON can have its own "constructor".
  return typeof value.constructor === "function" ? value.constructor.name : "an object";
}
