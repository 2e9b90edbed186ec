import type { KeyValueEncodingType, SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import { invalidOption, packKeyValue, unpackKeyValue, unpackKeyValueSchema } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";
import { expectedSchema, isSchema } from "./is-schema.ts";
import { halfInfo, keyValueInfo } from "./key-value-info.ts";
import { inHalf } from "./key-value-issues.ts";
import { isProtobuf, withoutFiller } from "./protobuf/filler.ts";
import type { Schema } from "./schema.ts";
import { markUndescribed, whyUndescribed } from "./undescribed-validator.ts";

/** A key/value pair. Either part may be null. */
export interface KeyValue<K, V> {
  readonly key: K | null;
  readonly value: V | null;
}

interface Halves<K, V> {
  readonly key: SchemaDecoder<K>;
  readonly value: SchemaDecoder<V>;
}

/** Spreading a schema keeps it, and all copies of the package share it. */
const HALVES = Symbol.for("pulsewire.halves");

/** Returns the two schemas of a key/value schema. */
export function halvesOf(schema: Schema<unknown>): Readonly<Record<"key" | "value", Schema<unknown>>> | undefined {
  return Reflect.get(schema, HALVES);
}

/**
 * Creates a key/value schema. INLINE puts both in the payload. SEPARATED uses the key as the message key, so it
 * controls routing and compaction.
 */
export function keyValueSchema<K, V>(
  key: Schema<K>,
  value: Schema<V>,
  encodingType: KeyValueEncodingType = "INLINE",
): Schema<KeyValue<K, V>> {
  for (const [option, part] of Object.entries({ key, value })) {
    if (isSchema(part)) continue;
    throw new InvalidConfigurationError("key/value schema", [invalidOption(option, part, expectedSchema(part))]);
  }
  if (encodingType !== "INLINE" && encodingType !== "SEPARATED") {
    const problem = invalidOption("encodingType", encodingType, '"INLINE" or "SEPARATED"');
    throw new InvalidConfigurationError("key/value schema", [problem]);
  }
  const info = keyValueInfo(halfInfo(key), halfInfo(value), encodingType);
  const split = (pair: KeyValue<K, V>): { key: Uint8Array | null; value: Uint8Array | null } => {
    if (typeof pair !== "object" || pair === null) throw new TypeError("expected an object with key and value");
    const keyBytes = encodePart("key", key, pair.key);
    return {
      // Routing and compaction compare a key's bytes, so they must be those that other clients write.
      key: keyBytes !== null && isProtobuf(key.info) ? withoutFiller(keyBytes) : keyBytes,
      value: encodePart("value", value, pair.value),
    };
  };
  const schema: Schema<KeyValue<K, V>> = {
    ...keyValueDecoder({ key, value }, encodingType),
    info,
    encode: (pair) => packKeyValue(split(pair)),
    ...(encodingType === "SEPARATED" ? { split } : {}),
    ...(key.load === undefined && value.load === undefined
      ? {}
      : { load: () => Promise.all([key.load?.(), value.load?.()]) }),
    ...(key.forWriter === undefined && value.forWriter === undefined
      ? {}
      : { forWriter: (writer) => decoderForWriter(key, value, writer) }),
  };
  Reflect.set(schema, HALVES, { key, value });
  return markUndescribed(schema, whyUndescribed(key) ?? whyUndescribed(value));
}

function encodePart<T>(name: "key" | "value", schema: Schema<T>, part: T | null): Uint8Array | null {
  return part === null ? null : inHalf(name, () => schema.encode(part));
}

export function keyValueDecoder<K, V>(
  { key, value }: Halves<K, V>,
  encodingType: KeyValueEncodingType,
): SchemaDecoder<KeyValue<K, V>> {
  const join = (parts: { readonly key: Uint8Array | null; readonly value: Uint8Array | null }): KeyValue<K, V> => ({
    key: parts.key === null ? null : key.decode(parts.key),
    value: parts.value === null ? null : value.decode(parts.value),
  });
  const decode = (data: Uint8Array): KeyValue<K, V> => join(unpackKeyValue(data));
  return encodingType === "SEPARATED" ? { decode, join } : { decode };
}

async function decoderForWriter<K, V>(
  key: Schema<K>,
  value: Schema<V>,
  info: SchemaInfo,
): Promise<SchemaDecoder<KeyValue<K, V>>> {
  const writer = unpackKeyValueSchema(info);
  const halves = {
    key: (await key.forWriter?.(writer.key)) ?? key,
    value: (await value.forWriter?.(writer.value)) ?? value,
  };
  return keyValueDecoder(halves, writer.encodingType);
}
