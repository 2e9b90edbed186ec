import type { MessageId } from "@pulsewire/protocol";
import type { EncryptionContext } from "./security/crypto/encryption-context.ts";

/**
 * A message received by a consumer or reader. Fields are decoded lazily.
 *
 * Its buffers are views into the received entry and stay valid for the life of the message. Retaining one message keeps
 * its whole batch in memory, so copy any bytes that you store long term.
 */
export interface Message<T> {
  /** The message's position in its topic. */
  readonly messageId: MessageId;
  /** Fully qualified topic name, or partition name if the topic is partitioned. */
  readonly topic: string;
  /**
   * The decoded payload, cached after the first access. Null for a tombstone ({@link isNull}).
   *
   * @throws SchemaSerializationError if decoding fails. The message can still be acknowledged.
   */
  readonly value: T | null;
  /**
   * The raw payload, as a view into the received entry. Empty for a tombstone. Copy it before you transfer it to another
   * thread: its `buffer` also holds other messages, and this one's key and properties.
   */
  readonly data: Buffer;
  /** True for a message without a value, which removes its key when a topic is compacted. */
  readonly isNull: boolean;
  /** Whether the message has a key, even an empty one. */
  readonly hasKey: boolean;
  /** The key, if any. Binary keys are base64-encoded. */
  readonly key: string | undefined;
  /** The key as bytes, if any. String keys are UTF-8-encoded. */
  readonly keyBytes: Buffer | undefined;
  /** Overrides the key for ordering on Key_Shared subscriptions, if the producer set it. With `keyGroups`, it names the group. */
  readonly orderingKey: Buffer | undefined;
  /** Application properties set by the producer. */
  readonly properties: Readonly<Record<string, string>>;
  /** Publish time on the producer's clock, in milliseconds since the epoch. A batch has its first message's time. */
  readonly publishTime: number;
  /** Event time in milliseconds since the epoch, if the producer set it. */
  readonly eventTime: number | undefined;
  /** The sequence id assigned by the producer. */
  readonly sequenceId: bigint;
  readonly producerName: string;
  /**
   * Redeliveries that consumers requested on a Shared or Key_Shared subscription, otherwise 0. A crash or reconnect is not
   * counted and may reset the count, so 0 does not mean that this is the first delivery.
   */
  readonly redeliveryCount: number;
  /** The writer's schema version, if the producer set it. */
  readonly schemaVersion: Buffer | undefined;
  /** When the broker stored the message, in milliseconds since the epoch. Undefined unless the broker exposes it. */
  readonly brokerPublishTime: number | undefined;
  /** Zero-based message index in the topic. Undefined unless the broker exposes it. */
  readonly index: bigint | undefined;
  /** The source cluster of a replicated message, or undefined if published locally. */
  readonly replicatedFrom: string | undefined;
  /**
   * Encryption details, or undefined for an unencrypted message. Also reports whether the payload is still encrypted,
   * which only happens with `cryptoFailureAction: "CONSUME"`.
   */
  readonly encryptionContext: EncryptionContext | undefined;
}
