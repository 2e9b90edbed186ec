import type { KeyValueEncodingType, Schema as SchemaOf } from "@pulsewire/protocol";
import type { InputOf, OutputOf, StandardValidator } from "@pulsewire/protocol/internal";
import { autoConsume } from "./auto/auto-consume.ts";
import { autoProduceBytes } from "./auto/auto-produce.ts";
import type { GenericRecord } from "./auto/generic-record.ts";
import type {
  AvroDefinition,
  AvroInput,
  AvroJsonValue,
  AvroTypeDefinition,
  AvroValue,
} from "./avro/avro-definition.ts";
import { type AvroSchemaOptions, avroSchema, type LoadableSchema } from "./avro/avro-schema.ts";
import { type JsonSchemaOptions, jsonSchema } from "./json/json-schema.ts";
import { type KeyValue, keyValueSchema } from "./key-value-schema.ts";
import { boolean, double, float, int8, int16, int32, int64 } from "./primitive/number-schemas.ts";
import { bytes, string } from "./primitive/text-schemas.ts";
import { date, instant, localDate, localDateTime, localTime, time, timestamp } from "./primitive/time-schemas.ts";
import {
  type ProtobufCodec,
  type ProtobufNativeOptions,
  type ProtobufOptions,
  protobufNativeSchema,
  protobufSchema,
} from "./protobuf/protobuf-schema.ts";

/**
 * Encodes and decodes message values and describes their type to the broker. `T` types both the producer's `send` and
 * the consumer's `message.value`.
 *
 * A custom schema is an object with `info`, `encode` and `decode`.
 *
 * A consumer fetches each writer's schema once, and only that topic waits for it. If the schema was deleted or cannot
 * be fetched within the operation timeout, `message.value` throws. A version stays cached even if the topic's schemas
 * are force-deleted and their numbers restart.
 */
export type Schema<T> = SchemaOf<T>;

/** Marks a schema whose producers accept more values than its consumers receive. Exists only in the types. */
export interface SchemaInput<Input> {
  // A method, so that a narrower type argument is still allowed.
  "~input"?(value: Input): void;
}

/** Values are validated on both send and receive, so a validator must accept its own output. */
type Repeatable<V extends StandardValidator> = OutputOf<V> extends InputOf<V> ? V : never;

/**
 * The built-in schemas. Simple ones are values (`Schema.string`) and configurable ones are functions
 * (`Schema.avro(definition)`). Sending a value that cannot be encoded without loss fails with SchemaSerializationError.
 * JSON values are only checked with `validator` or `validate`.
 *
 * For Avro and checked JSON, the error's `cause.issues` lists each `{ message, path }`.
 */
export interface BuiltInSchemas {
  /** Raw bytes, with no registered schema. The default. */
  readonly bytes: Schema<Uint8Array>;
  /** UTF-8 strings, registered as type String. */
  readonly string: Schema<string>;
  readonly boolean: Schema<boolean>;
  readonly int8: Schema<number>;
  readonly int16: Schema<number>;
  readonly int32: Schema<number>;
  /** Producers also accept a safe integer. */
  readonly int64: Schema<bigint> & SchemaInput<bigint | number>;
  /** 32-bit floats, with about seven significant digits. */
  readonly float: Schema<number>;
  readonly double: Schema<number>;
  /** Java's `java.util.Date`, with millisecond precision. */
  readonly date: Schema<Date>;
  /** Java's `java.sql.Time`, encoded like `date`. */
  readonly time: Schema<Date>;
  /** Java's `java.sql.Timestamp`, with millisecond precision. */
  readonly timestamp: Schema<Date>;
  /** Java's `Instant`, in nanoseconds since the epoch like `Temporal.Instant`. */
  readonly instant: Schema<bigint>;
  /** A date without a time zone, e.g. `2024-02-29`. */
  readonly localDate: Schema<string>;
  /** A time without a time zone, with up to nanosecond precision, e.g. `10:15:30.123`. */
  readonly localTime: Schema<string>;
  /** A date and time without a time zone, e.g. `2024-02-29T10:15:30`. */
  readonly localDateTime: Schema<string>;

  /**
   * Creates a JSON schema whose type is inferred from a validator. See {@link JsonSchemaOptions}.
   *
   * @throws InvalidConfigurationError if there is no definition and none can be derived from the validator
   */
  json<V extends StandardValidator>(
    options: JsonSchemaOptions & { readonly validator: V & Repeatable<V> },
  ): Schema<OutputOf<V>>;
  /** Creates a JSON schema whose type is inferred from an Avro definition. */
  json<const D extends AvroTypeDefinition>(options: {
    readonly definition: D;
    readonly validator?: undefined;
    readonly bigints?: boolean | undefined;
    readonly validate?: boolean | undefined;
  }): Schema<AvroJsonValue<D>>;
  /**
   * Creates a JSON schema that registers no definition: `Schema.json<Order>()`.
   *
   * It checks nothing at run time. Like every JSON schema, it skips a byte order mark, and reports a syntax error with
   * its line and column.
   */
  json<T = unknown>(): Schema<T>;
  /** Creates a JSON schema with an explicit type: `Schema.json<Order>({ definition })`. */
  json<T>(options: JsonSchemaOptions & { readonly validator?: undefined }): Schema<T>;

  /**
   * Creates a binary Avro schema. Requires the `avsc` package. Messages written with another schema version are
   * resolved against it. A `long` is a bigint, a `timestamp-millis` a Date, and a `decimal` a string. Producers
   * also accept a safe integer for the first two.
   *
   * - `bytes` is a Buffer. `date`, `time-millis`, `time-micros` and `local-timestamp-*` are strings.
   * - A `decimal` keeps its full precision, and is a whole number if its scale is negative.
   * - Any other logical type, or one on the wrong type, is read as its underlying type.
   * - A union with ambiguous branches is `{ typeName: value }`. On send, a number prefers a branch that is read as a
   *   number, but a whole number that a `float` would round takes the `long`. A string takes the first branch that it
   *   fits.
   * - If the reader lacks an enum symbol or union branch, only the messages that use it fail.
   * - A `decimal` is read with its writer's scale. A date or time fails if its writer has another logical type, such as
   *   `timestamp-micros` for `timestamp-millis`.
   * - The `__AVRO_READ_OFFSET__` prefix of Kafka Connect and Debezium is skipped, and never written.
   *
   * The client and the embedded broker parse definitions like Java's Avro 1.11, which Pulsar 4.0 uses:
   *
   * - Comments, non-ASCII names and any namespace are accepted.
   * - A default that fits a later union branch is used, and one that does not fit its type is ignored. Brokers accept
   *   either only from a topic's first producer. Pulsar 4.1 and newer always accept the first kind.
   * - `$` in a name, from old Java clients, is accepted. Brokers reject it, except in a namespace.
   *
   * @throws InvalidConfigurationError for invalid JSON
   */
  avro<const D extends AvroTypeDefinition>(definition: D): LoadableSchema<AvroValue<D>> & SchemaInput<AvroInput<D>>;
  /** Takes the definition as an option, like `Schema.json`, and the schema's `properties`. */
  avro<const D extends AvroTypeDefinition>(
    options: AvroSchemaOptions<D>,
  ): LoadableSchema<AvroValue<D>> & SchemaInput<AvroInput<D>>;
  /** Takes the definition as an option, with an explicit type. */
  avro<T>(options: AvroSchemaOptions): LoadableSchema<T>;
  /** Creates an Avro schema with an explicit type, for a definition loaded at run time: `Schema.avro<Order>(text)`. */
  avro<T>(definition: AvroDefinition): LoadableSchema<T>;

  /** Creates a Protobuf schema from generated code, registered like Java's `Schema.PROTOBUF`. */
  protobuf<T>(codec: ProtobufCodec<T>, options: ProtobufOptions): Schema<T>;
  /** Creates a Protobuf schema from generated code and descriptors, like Java's `Schema.PROTOBUF_NATIVE`. */
  protobufNative<T>(codec: ProtobufCodec<T>, options: ProtobufNativeOptions): Schema<T>;

  /**
   * Creates a key/value schema. `INLINE` (the default) puts both in the payload. `SEPARATED` uses the key as the
   * message key, so it controls routing and compaction.
   *
   * If a half is `Schema.json()`, `Schema.bytes` or `Schema.autoConsume`, a consumer accepts the topic's schema for that
   * half, and registers nothing. A producer registers `Schema.json()` as bytes, so on a database connector's topic,
   * give it the connector's Avro definitions for both halves.
   */
  keyValue<K, V>(key: Schema<K>, value: Schema<V>, encodingType?: KeyValueEncodingType): Schema<KeyValue<K, V>>;

  /**
   * For consumers and readers: decodes each message with its writer's schema, or as bytes if it has no schema version.
   *
   * As in Java, that applies to producers without a schema and to clients that omit the version. Read the latter with
   * an explicit schema. Text is read in the charset that Java's `new StringSchema(charset)` has registered.
   */
  readonly autoConsume: Schema<GenericRecord>;
  /** For producers: publishes pre-encoded payloads and rejects any that do not match the topic's schema. */
  readonly autoProduceBytes: Schema<Uint8Array>;
}

/** The built-in schemas, e.g. `Schema.string`. */
export const Schema: BuiltInSchemas = {
  bytes,
  string,
  boolean,
  int8,
  int16,
  int32,
  int64,
  float,
  double,
  date,
  time,
  timestamp,
  instant,
  localDate,
  localTime,
  localDateTime,
  json: <T>(options?: JsonSchemaOptions) => jsonSchema<T>(options),
  avro: avroSchema,
  protobuf: protobufSchema,
  protobufNative: protobufNativeSchema,
  keyValue: keyValueSchema,
  autoConsume,
  autoProduceBytes,
};
