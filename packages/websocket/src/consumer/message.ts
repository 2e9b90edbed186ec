import {
  decodeShown,
  fromBase64,
  type PrintedFields,
  printedValue,
  readFields,
  reasonOf,
  schemaHashOf,
  toJsonValue,
} from "@pulsewire/protocol/internal";
import { type DeliveryJson, type EncryptionContextJson, parseTimestamp } from "@pulsewire/protocol/websocket";
import { InvalidMessageError, SchemaSerializationError } from "../errors.ts";
import { withBatchIndex } from "../message-id/message-id-text.ts";
import type { Schema } from "../schema/schema.ts";

/** A message from a consumer or reader. Fields are decoded lazily. */
export interface Message<T> {
  /** The base64 id used by the WebSocket API. Parse it with `MessageId.fromBase64`. */
  readonly messageId: string;
  /** Full topic name. Undefined for multi-topic consumers, because the WebSocket API does not report it. */
  readonly topic: string | undefined;
  /**
   * The payload, decoded by the schema on first access. For a tombstone, it is empty for bytes and strings, and null
   * for JSON. Check {@link isNull} if the topic has any.
   *
   * @throws SchemaSerializationError if decoding fails. The message can still be acknowledged.
   */
  readonly value: T;
  /** Whether the value is null, as opposed to empty. */
  readonly isNull: boolean;
  /** The raw payload. With a definition in the gateway's `allowTopics`, it has only that definition's fields. */
  readonly data: Uint8Array;
  /** The message key, if any. */
  readonly key: string | undefined;
  /** Properties set by the producer. */
  readonly properties: Readonly<Record<string, string>>;
  /** Publish time in epoch milliseconds, from the producer's clock. */
  readonly publishTime: number;
  /** Event time in epoch milliseconds, if the producer set one. */
  readonly eventTime: number | undefined;
  /** Redeliveries that consumers requested on Shared or Key_Shared, otherwise 0. A crash or reconnect is not counted, and may reset it. */
  readonly redeliveryCount: number;
  /** Encryption metadata. Undefined if the payload is unencrypted or has been decrypted. */
  readonly encryptionContext: EncryptionContextJson | undefined;
}

/** A decrypted message, either standalone or from a batch. */
export interface DecryptedMessage {
  readonly payload: Uint8Array;
  readonly isNull?: boolean | undefined;
  readonly key?: string | undefined;
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Epoch milliseconds. */
  readonly eventTime?: number | undefined;
}

/** A batch decrypted by this client. The service treats it as a single message. */
export interface Batch {
  readonly messageId: string;
  readonly size: number;
  /** Indexes of the messages that are not acknowledged yet. */
  readonly unacknowledged: Set<number>;
}

/** One delivery from the service: a message or an encrypted batch. */
export class Arrival {
  readonly delivery: DeliveryJson;
  /** Identifies the session that delivered it. */
  readonly epoch: number;
  /** Set once it has been decrypted into several messages. */
  batch: Batch | undefined;
  /** Whether the application has received any of its messages. */
  isTaken = false;

  constructor(delivery: DeliveryJson, epoch: number) {
    this.delivery = delivery;
    this.epoch = epoch;
  }
}

export const PRINTED_FIELDS: PrintedFields<Message<unknown>> = [
  "topic",
  "messageId",
  "key",
  ["value", printedValue],
  "properties",
  "publishTime",
  "eventTime",
  "redeliveryCount",
];

export class ReceivedMessage<T> implements Message<T> {
  readonly topic: string | undefined;
  readonly arrival: Arrival;
  readonly batchIndex: number;
  isAcknowledged = false;
  readonly #schema: Schema<T>;
  readonly #decrypted: DecryptedMessage | undefined;
  #data: Uint8Array | undefined;
  #value: { readonly of: T } | undefined;

  constructor(
    arrival: Arrival,
    topic: string | undefined,
    schema: Schema<T>,
    decrypted?: DecryptedMessage,
    batchIndex = 0,
  ) {
    this.batchIndex = batchIndex;
    this.arrival = arrival;
    this.topic = topic;
    this.#schema = schema;
    this.#decrypted = decrypted;
  }

  get messageId(): string {
    const { batch, delivery } = this.arrival;
    return batch === undefined ? delivery.messageId : withBatchIndex(batch.messageId, this.batchIndex, batch.size);
  }

  get value(): T {
    this.#value ??= { of: this.#decode() };
    return this.#value.of;
  }

  get isNull(): boolean {
    return (this.#decrypted?.isNull ?? this.arrival.delivery.isNull) === true;
  }

  get data(): Uint8Array {
    this.#data ??= this.#decrypted?.payload ?? fromBase64(this.arrival.delivery.payload);
    if (this.#data === undefined) throw new InvalidMessageError("invalid base64 payload", { topic: this.topic });
    return this.#data;
  }

  get key(): string | undefined {
    return this.#decrypted?.key ?? this.arrival.delivery.key;
  }

  get properties(): Readonly<Record<string, string>> {
    return this.#decrypted?.properties ?? this.arrival.delivery.properties;
  }

  get publishTime(): number {
    return parseTimestamp(this.arrival.delivery.publishTime) ?? 0;
  }

  get eventTime(): number | undefined {
    const { eventTime } = this.arrival.delivery;
    return this.#decrypted?.eventTime ?? (eventTime === undefined ? undefined : parseTimestamp(eventTime));
  }

  get redeliveryCount(): number {
    return this.arrival.delivery.redeliveryCount;
  }

  get encryptionContext(): EncryptionContextJson | undefined {
    return this.#decrypted === undefined ? this.arrival.delivery.encryptionContext : undefined;
  }

  toJSON(): object {
    return readFields<Message<unknown>>(this, PRINTED_FIELDS, toJsonValue);
  }

  #decode(): T {
    try {
      const { isInvalid, schemaHash } = this.arrival.delivery;
      if (isInvalid) throw new TypeError("the server's definition rejects it");
      if (schemaHash && schemaHash !== (schemaHashOf(this.#schema) ?? schemaHash)) {
        throw new TypeError("the server's definition has another schema");
      }
      return decodeShown(this.#schema, this.data);
    } catch (cause) {
      if (this.isNull) return null as T;
      throw new SchemaSerializationError(`failed to decode the payload: ${reasonOf(cause)}`, {
        topic: this.topic,
        cause,
      });
    }
  }
}
