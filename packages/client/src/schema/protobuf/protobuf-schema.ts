import type { AvroDefinition } from "../avro/avro-definition.ts";
import { avroInfo } from "../avro/avro-info.ts";
import type { Schema } from "../schema.ts";
import { nativeInfo } from "./file-descriptor-set.ts";

/**
 * A generated codec for one message type. Pass a protobufjs static class or a ts-proto object directly. For
 * protobuf-es, use
 * `{ encode: (order) => toBinary(OrderSchema, order), decode: (data) => fromBinary(OrderSchema, data) }`.
 */
export interface ProtobufCodec<T> {
  /** Returns the bytes, or a writer whose `finish()` returns them. */
  encode(message: T): Uint8Array | { finish(): Uint8Array };
  decode(data: Uint8Array): T;
}

/** Options for `Schema.protobuf`, the equivalent of Java's `Schema.PROTOBUF`. */
export interface ProtobufOptions {
  /** An Avro definition of the message, which the broker uses for compatibility checks. */
  readonly definition: AvroDefinition;
}

/** Options for `Schema.protobufNative`, the equivalent of Java's `Schema.PROTOBUF_NATIVE`. */
export interface ProtobufNativeOptions {
  /**
   * A FileDescriptorSet with the message's file and all its imports, as written by `buf build` or
   * `protoc --include_imports --descriptor_set_out`.
   */
  readonly fileDescriptorSet: Uint8Array;
  /** Full name of the message, e.g. `shop.Order`. */
  readonly messageType: string;
}

/** Creates a Protobuf schema registered with an Avro definition. */
export function protobufSchema<T>(codec: ProtobufCodec<T>, { definition }: ProtobufOptions): Schema<T> {
  return { info: avroInfo("PROTOBUF", definition), ...plain(codec) };
}

/** Creates a Protobuf schema registered with a FileDescriptorSet. */
export function protobufNativeSchema<T>(codec: ProtobufCodec<T>, options: ProtobufNativeOptions): Schema<T> {
  return { info: nativeInfo(options), ...plain(codec) };
}

function plain<T>(codec: ProtobufCodec<T>): Pick<Schema<T>, "encode" | "decode"> {
  return {
    encode: (message) => {
      const encoded = codec.encode(message);
      return encoded instanceof Uint8Array ? encoded : encoded.finish();
    },
    decode: (data) => codec.decode(data),
  };
}
