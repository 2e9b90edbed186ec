import { InvalidValueError } from "@pulsewire/protocol/internal";
import type { Type } from "protobufjs";
import { type Fields, isRecord } from "../avro/avro-values.ts";
import { toText } from "../primitive/primitive-schema.ts";
import { findAlteredField } from "./altered-field.ts";
import { plainMessageTest } from "./plain-message.ts";

type Encode<T> = (message: T) => Uint8Array;

/** A reflected type or a static class. The generator's options can leave out the converters. */
interface ProtobufjsType<T> {
  decode(data: Uint8Array): Fields;
  fromObject?(object: unknown): T;
  toObject?(message: Fields, options: object): unknown;
}

/**
 * Makes a protobufjs type store a value exactly or throw. Its own `encode` checks nothing, and writes 0 for a bigint or
 * an enum's name. Other codecs are left alone, because they may map values on purpose.
 */
export function exactEncoding<T>(codec: unknown, encode: Encode<T>): Encode<T> {
  const { decode, fieldsArray, encodeDelimited, getTypeUrl } = Object(codec);
  const type = codec as ProtobufjsType<T>;
  if (Array.isArray(fieldsArray)) {
    let isPlain: ((message: T) => boolean) | undefined;
    return (message) => {
      // The types that it refers to may be loaded after the schema is created.
      isPlain ??= plainMessageTest(codec as Type);
      return isPlain(message) ? encode(message) : encodeOrConvert(type, encode, message);
    };
  }
  const isStatic = typeof codec === "function" && decode !== undefined && (encodeDelimited ?? getTypeUrl) !== undefined;
  return isStatic && !overridesCodec(codec) ? (message) => encodeOrConvert(type, encode, message) : encode;
}

/** A subclass with its own `encode` or `decode` is a wrapper. */
function overridesCodec(codec: object): boolean {
  const base = Object.getPrototypeOf(codec);
  if (base.encode === undefined) return false;
  return Object.hasOwn(codec, "encode") || Object.hasOwn(codec, "decode") || overridesCodec(base);
}

function encodeOrConvert<T>(type: ProtobufjsType<T>, encode: Encode<T>, message: T): Uint8Array {
  let failure: unknown;
  try {
    const data = encode(message);
    failure = alterationOf(message, type.decode(data));
    if (failure === undefined) return data;
  } catch (error) {
    failure = error;
  }
  if (type.fromObject === undefined) throw failure;
  try {
    const data = encode(type.fromObject(toConvertible(message)));
    const decoded = type.decode(data);
    failure = alterationOf(message, decoded, type.toObject?.(decoded, { enums: String, defaults: true }));
    if (failure === undefined) return data;
  } catch (error) {
    // protobufjs names the field only in a TypeError.
    if (error instanceof TypeError && isRecord(message)) throw error;
  }
  throw failure;
}

function alterationOf(message: unknown, decoded: Fields, named?: unknown): InvalidValueError | undefined {
  const issue = findAlteredField(message, decoded, named);
  return issue && new InvalidValueError(`${issue.path.join(".") || "the value"} ${issue.message}`, [issue]);
}

/** `fromObject` skips message instances and empties a Map, and its older versions turn a bigint into 0. */
function toConvertible(value: unknown): unknown {
  if (typeof value === "bigint") return String(value);
  if (typeof value === "string") return toText(value);
  if (Array.isArray(value)) return value.map(toConvertible);
  if (!isRecord(value) && !(value instanceof Map)) return value;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(entries.map(([key, item]) => [key, toConvertible(item)]));
}
