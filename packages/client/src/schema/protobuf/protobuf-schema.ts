import { requireKnownOptions } from "../../options/option-reader.ts";
import type { AvroDefinition } from "../avro/avro-definition.ts";
import { avroInfo } from "../avro/avro-info.ts";
import type { Schema } from "../schema.ts";
import { exactEncoding } from "./exact-encoding.ts";
import { nativeInfo } from "./file-descriptor-set.ts";
import { withFiller, withoutFiller } from "./filler.ts";

/**
 * A generated codec for one message type. Pass a protobufjs type or static class, or a ts-proto object directly. For
 * protobuf-es, use
 * `{ encode: (order) => toBinary(OrderSchema, order), decode: (data) => fromBinary(OrderSchema, data) }`.
 *
 * With protobufjs, a send converts bigints, enum names and Maps, and rejects a value that would be stored altered, such
 * as `1.5` in an `int32`, two members of a `oneof`, or `item_name` in place of `itemName`. With a static class, this
 * check decodes each message once. Any other codec, including a wrapper around a protobufjs type, must check its own
 * input.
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
export function protobufSchema<T>(codec: ProtobufCodec<T>, options: ProtobufOptions): Schema<T> {
  requireKnownOptions("Protobuf schema", options, ["definition"]);
  return { info: avroInfo("PROTOBUF", options.definition), ...plain(codec) };
}

/** Creates a Protobuf schema registered with a FileDescriptorSet. */
export function protobufNativeSchema<T>(codec: ProtobufCodec<T>, options: ProtobufNativeOptions): Schema<T> {
  requireKnownOptions("Protobuf schema", options, ["fileDescriptorSet", "messageType"]);
  return { info: nativeInfo(options), ...plain(codec) };
}

interface Writer {
  finish(): Uint8Array;
  reset?(): Writer;
}

/** Reusing a writer saves growing a new buffer for each message. */
interface ProtobufjsCodec<T> {
  encode(message: T, writer?: Writer): Uint8Array | Writer;
}

/** A writer keeps the buffer of its largest message. */
const MAX_SPARE_BYTES = 64 * 1024;

function plain<T>(codec: ProtobufCodec<T>): Pick<Schema<T>, "encode" | "decode"> {
  // Another library's second parameter may mean something else.
  const protobufjs = "encodeDelimited" in Object(codec) ? (codec as ProtobufjsCodec<T>) : undefined;
  let spare: Writer | undefined;
  const encode = exactEncoding(codec, (message: T) => {
    // Taken while in use, because a getter may send another message, and an error leaves it half written.
    const writer = spare;
    spare = undefined;
    const encoded: Uint8Array | Writer = protobufjs ? protobufjs.encode(message, writer) : codec.encode(message);
    if (encoded instanceof Uint8Array) return encoded;
    const bytes = encoded.finish();
    if (protobufjs && bytes.length <= MAX_SPARE_BYTES) spare = encoded.reset?.();
    return bytes;
  });
  return {
    encode: (message) => withFiller(encode(message)),
    // Some codecs would show the filler as an unknown field.
    decode: (data) => codec.decode(withoutFiller(data)),
  };
}
