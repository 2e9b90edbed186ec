import type { KeyValueEncodingType, Schema as SchemaOf } from "@pulsewire/protocol";
import { autoConsume } from "./auto/auto-consume.ts";
import { autoProduceBytes } from "./auto/auto-produce.ts";
import type { GenericRecord } from "./auto/generic-record.ts";
import type { AvroDefinition, AvroJsonValue, AvroTypeDefinition, AvroValue } from "./avro/avro-definition.ts";
import { avroSchema, type LoadableSchema } from "./avro/avro-schema.ts";
import { type JsonSchemaOptions, jsonSchema } from "./json/json-schema.ts";
import type { InputOf, OutputOf, StandardValidator } from "./json/standard-schema.ts";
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
 * How values become payloads and payloads become values, and what the broker is told about it. The type parameter goes
 * from the producer's `send` to the consumer's `message.value`.
 */
export type Schema<T> = SchemaOf<T>;

/** What a validator makes of a value is checked again when it is read: a validator must take what it gives. */
type Repeatable<V extends StandardValidator> = OutputOf<V> extends InputOf<V> ? V : never;

/**
 * The built-in schemas. One that has nothing to choose is a value, `Schema.string`; one that has is a function,
 * `Schema.avro(definition)`. What a schema cannot write without loss is refused with SchemaSerializationError.
 */
export interface BuiltInSchemas {
  /** Payloads as they are: nothing is encoded, decoded or declared. The default. */
  readonly bytes: Schema<Uint8Array>;
  /** Text in UTF-8, declared to the broker as type String. */
  readonly string: Schema<string>;
  readonly boolean: Schema<boolean>;
  readonly int8: Schema<number>;
  readonly int16: Schema<number>;
  readonly int32: Schema<number>;
  readonly int64: Schema<bigint>;
  /** 32 bits: a number keeps about seven digits. */
  readonly float: Schema<number>;
  readonly double: Schema<number>;
  /** Java's `java.util.Date`: a moment in whole milliseconds. */
  readonly date: Schema<Date>;
  /** Java's `java.sql.Time`, which has the same form as a date. */
  readonly time: Schema<Date>;
  /** Java's `java.sql.Timestamp`, of which whole milliseconds are kept. */
  readonly timestamp: Schema<Date>;
  /** Java's `Instant`: a moment in nanoseconds since 1970, as `Temporal.Instant` counts them. */
  readonly instant: Schema<bigint>;
  /** A day without time zone, e.g. `2024-02-29`. */
  readonly localDate: Schema<string>;
  /** A time of day without time zone, up to nanoseconds, e.g. `10:15:30.123`. */
  readonly localTime: Schema<string>;
  /** Both, e.g. `2024-02-29T10:15:30`. */
  readonly localDateTime: Schema<string>;

  /**
   * Values as JSON, of the type that a validator gives them; see {@link JsonSchemaOptions}.
   *
   * @throws InvalidConfigurationError when there is no definition and the validator cannot give one
   */
  json<V extends StandardValidator>(
    options: JsonSchemaOptions & { readonly validator: V & Repeatable<V> },
  ): Schema<OutputOf<V>>;
  /** Values as JSON, of the type that an Avro definition describes. */
  json<const D extends AvroTypeDefinition>(options: {
    readonly definition: D;
    readonly validator?: undefined;
    readonly bigints?: boolean | undefined;
  }): Schema<AvroJsonValue<D>>;
  /** Values as JSON, of a type that you name: `Schema.json<Order>({ definition })`. */
  json<T>(options: JsonSchemaOptions & { readonly validator?: undefined }): Schema<T>;

  /**
   * Records in Avro's binary form; needs the package `avsc`. Messages that were written with another version of the schema
   * are read by that version. A `long` is a bigint, a `timestamp-millis` a Date, a `decimal` a text.
   *
   * @throws InvalidConfigurationError for a text that is no JSON
   */
  avro<const D extends AvroTypeDefinition>(definition: D): LoadableSchema<AvroValue<D>>;
  /** The same of a type that you name, for definitions that come as text or from a file: `Schema.avro<Order>(text)`. */
  avro<T>(definition: AvroDefinition): LoadableSchema<T>;

  /** Protobuf by generated code of yours, declared as Java's `Schema.PROTOBUF` does. */
  protobuf<T>(codec: ProtobufCodec<T>, options: ProtobufOptions): Schema<T>;
  /** Protobuf by generated code of yours, declared with its descriptors as Java's `Schema.PROTOBUF_NATIVE` does. */
  protobufNative<T>(codec: ProtobufCodec<T>, options: ProtobufNativeOptions): Schema<T>;

  /**
   * Pairs of values. `INLINE`, the default, puts both into the payload; `SEPARATED` makes the key that of the message, so that
   * it decides the partition and what compaction keeps.
   */
  keyValue<K, V>(key: Schema<K>, value: Schema<V>, encodingType?: KeyValueEncodingType): Schema<KeyValue<K, V>>;

  /** For consumers and readers: whatever comes, decoded by the schema that each message was written with. */
  readonly autoConsume: Schema<GenericRecord>;
  /** For producers: payloads that were encoded elsewhere, refused where they do not fit the schema that the topic has. */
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
  json: jsonSchema,
  avro: avroSchema,
  protobuf: protobufSchema,
  protobufNative: protobufNativeSchema,
  keyValue: keyValueSchema,
  autoConsume,
  autoProduceBytes,
};
