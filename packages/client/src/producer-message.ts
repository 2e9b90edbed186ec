import type { Schema } from "@pulsewire/protocol";
import type { ValueEncryption } from "./security/crypto/encrypted-value.ts";
import type { Transaction } from "./transaction/transaction.ts";

/** A message to publish. Only `value` is required. */
export interface ProducerMessage<T> {
  /**
   * The value, encoded by the producer's schema. `null` publishes a message without a value (a tombstone: compaction
   * removes its key); it is not the same as an empty value.
   */
  readonly value: T | null;
  /**
   * Overrides the producer's schema, possibly with another type or version. It is registered with the topic on first
   * use, which delays this and later messages. If the schema has a `load` method, await it first.
   *
   * It is registered again after each reconnect. If the broker refuses it, the send rejects with
   * IncompatibleSchemaError.
   */
  readonly schema?: Schema<T> | undefined;
  /** Used for partition routing, compaction and, unless `orderingKey` is set, Key_Shared ordering. */
  readonly key?: string | Uint8Array | undefined;
  /** Overrides `key` for Key_Shared ordering. Without a `key`, it also chooses the partition. */
  readonly orderingKey?: Uint8Array | undefined;
  /** Application-defined key-value pairs. `PULSEWIRE_ID` is dropped, so forwarded properties never pass on an id. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /**
   * Determines the handler's `context.id`: messages with the same key on one topic have the same id, in any partition,
   * segment or cluster. The broker still stores and delivers each of them. A non-empty string, such as the id of an
   * outbox row.
   *
   * Without this key, each call of `send()` makes a new id. The client's own resend keeps that id, unless the producer has
   * a `name` and the client has no `geoReplication`.
   */
  readonly idempotencyKey?: string | undefined;
  /**
   * Keeps the id of a message that you republish: pass its `context.id` or {@link identityOf}. Never take it from an
   * untrusted caller. Cannot be combined with `idempotencyKey`.
   */
  readonly messageIdentity?: string | undefined;
  /** When the event occurred, as a Date or milliseconds since the epoch. The broker does not use it. */
  readonly eventTime?: number | Date | undefined;
  /**
   * Overrides the automatic sequence id. From 0 to 2^63 - 1. With deduplication, the broker drops a message unless its
   * id is higher than any stored for this producer name.
   *
   * A send timeout or an aborted signal leaves no gap in the stored ids. If you do not await each send, two things can:
   * an error that affects only one message, such as MessageTooBigError or ProducerQueueIsFullError, and a failure with
   * key-based batching, which reorders ids across keys.
   *
   * On a persistent topic, only a resend or a reused sequence id resolves with the id `-1:-1`. If the broker drops any
   * other message as a duplicate, `send()` rejects with BrokerPersistenceError.
   */
  readonly sequenceId?: bigint | number | undefined;
  /** Earliest delivery time, as a Date or milliseconds since the epoch. Shared and Key_Shared subscriptions only. */
  readonly deliverAt?: number | Date | undefined;
  /** Delivery delay in milliseconds. A negative delay counts as 0. Cannot be combined with `deliverAt`. */
  readonly deliverAfterMs?: number | undefined;
  /** Overrides the namespace's replication clusters. */
  readonly replicationClusters?: readonly string[] | undefined;
  /** Keeps the message in this cluster. Cannot be combined with `replicationClusters`. */
  readonly disableReplication?: boolean | undefined;
  /**
   * Marks the value as already encrypted. It is sent without batching, compression or further encryption. To forward a
   * message that could not be decrypted, pass its `encryptionContext`.
   */
  readonly encryptionContext?: ValueEncryption | undefined;
}

/** Options for a single `send()`. */
export interface SendOptions {
  /**
   * Publishes within a transaction, so the message is invisible until commit. Order is kept within the transaction. Its
   * first messages wait for the coordinator to register the topic, and other messages may overtake them.
   */
  readonly transaction?: Transaction | undefined;
  /**
   * Rejects the send with the signal's reason. A message still blocked on a full queue is never sent, unless it has a
   * `sequenceId`: it then keeps its place, to leave no gap. One that was already accepted may still reach the topic.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * With false, `send()` does not copy the encoded value before it returns, which blocks the event loop for tens of
   * megabytes. You must then never change that buffer again. If it is detached or resized before the producer has read
   * it, the send rejects with InvalidMessageError. Default true.
   */
  readonly copy?: boolean | undefined;
}
