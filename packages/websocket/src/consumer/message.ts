import {
  type DeliveryJson,
  type EncryptionContextJson,
  fromBase64,
  parseTimestamp,
} from "@pulsewire/protocol/websocket";
import { InvalidMessageError, SchemaSerializationError } from "../errors.ts";
import { withBatchIndex } from "../message-id/message-id-text.ts";
import type { Schema } from "../schema/schema.ts";

/** A message as a consumer or reader hands it out. Nothing of it is decoded before it is asked for. */
export interface Message<T> {
  /** The id as the WebSocket API has it; `MessageId.fromBase64` tells what is in it. */
  readonly messageId: string;
  /** Full name of the topic; undefined with several topics, since the WebSocket API does not tell which one it was. */
  readonly topic: string | undefined;
  /**
   * The payload decoded by the schema, once.
   *
   * @throws SchemaSerializationError when the schema cannot read the payload. The message can still be acknowledged.
   */
  readonly value: T;
  /** The payload as it is. */
  readonly data: Uint8Array;
  /** The key; undefined for a message without one. */
  readonly key: string | undefined;
  /** What the producer attached. */
  readonly properties: Readonly<Record<string, string>>;
  /** When the producer sent it, by its own clock: milliseconds since 1970. */
  readonly publishTime: number;
  /** When what it tells of happened: milliseconds since 1970; undefined if the producer said nothing. */
  readonly eventTime: number | undefined;
  /** Redeliveries that consumers requested on Shared or Key_Shared, otherwise 0. A crash or reconnect is not counted, and may reset it. */
  readonly redeliveryCount: number;
  /** How the payload is encrypted; undefined for one that is not, or that was decrypted. */
  readonly encryptionContext: EncryptionContextJson | undefined;
}

/** A message of an encrypted batch, or the payload of a message by itself, after decryption. */
export interface DecryptedMessage {
  readonly payload: Uint8Array;
  readonly key?: string | undefined;
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Milliseconds since 1970. */
  readonly eventTime?: number | undefined;
}

/** A batch that was decrypted here. The service knows it as a single message. */
export interface Batch {
  readonly messageId: string;
  readonly size: number;
  /** Indexes of the messages that are not acknowledged yet. */
  readonly unacknowledged: Set<number>;
}

/** What came in one piece, under one id: a message, or an encrypted batch. */
export class Arrival {
  readonly delivery: DeliveryJson;
  /** Number of the session that it came in. */
  readonly epoch: number;
  /** Set once it has been decrypted into several messages. */
  batch: Batch | undefined;
  /** Whether the application has any of it. */
  isTaken = false;

  constructor(delivery: DeliveryJson, epoch: number) {
    this.delivery = delivery;
    this.epoch = epoch;
  }
}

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

  get data(): Uint8Array {
    this.#data ??= this.#decrypted?.payload ?? fromBase64(this.arrival.delivery.payload);
    if (this.#data === undefined) throw new InvalidMessageError("the payload is no base64", { topic: this.topic });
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

  #decode(): T {
    try {
      return this.#schema.decode(this.data);
    } catch (cause) {
      throw new SchemaSerializationError("the schema could not decode the payload", { topic: this.topic, cause });
    }
  }
}
