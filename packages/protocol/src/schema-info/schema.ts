import type { KeyValueBytes } from "./key-value-schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** Decodes payloads into values. */
export interface SchemaDecoder<T> {
  /**
   * @param data a view of the payload; copy it to retain it
   * @throws any error, which becomes the `cause` of a SchemaSerializationError
   */
  decode(data: Uint8Array): T;
  /**
   * Builds a value from a message's key and payload. If defined, it is called instead of {@link SchemaDecoder.decode},
   * even when either or both are missing.
   */
  join?(parts: KeyValueBytes): T;
}

/**
 * Encodes and decodes message values and describes them to the broker. `T` is the type of the producer's `send` value
 * and the consumer's `message.value`.
 *
 * Only `info`, `encode` and `decode` are required. The other members support schemas that depend on a library, the
 * topic or the writer's schema.
 */
export interface Schema<T> extends SchemaDecoder<T> {
  /** The declaration sent to the broker. Undefined for raw bytes. */
  readonly info: SchemaInfo | undefined;
  /** @throws any error, which becomes the `cause` of a SchemaSerializationError */
  encode(value: T): Uint8Array;
  /** The inverse of {@link SchemaDecoder.join}. If defined, it is called instead of {@link Schema.encode}. */
  split?(value: T): KeyValueBytes;
  /** Loads the schema's dependencies. If defined, it must resolve before any other member is used. */
  load?(): Promise<unknown>;
  /**
   * Returns the schema that a new producer should use, based on the topic's current schema.
   *
   * @param current the topic's latest schema, if it has one
   * @throws any error, which fails producer creation
   */
  forTopic?(current: SchemaInfo | undefined): Schema<T> | Promise<Schema<T>>;
  /**
   * Returns a decoder for messages written with another schema version. If defined, the client fetches each version
   * from the broker and calls this once for it.
   *
   * @throws any error, which surfaces as a SchemaSerializationError on messages of that version
   */
  forWriter?(writer: SchemaInfo): SchemaDecoder<T> | Promise<SchemaDecoder<T>>;
}
