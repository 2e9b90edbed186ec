import type { SchemaDecoder, SchemaInfo, SchemaType } from "@pulsewire/protocol";
import { decodeJsonText, parseJson, parseLenientJson, unpackKeyValueSchema } from "@pulsewire/protocol/internal";
import { NotSupportedError } from "../../errors.ts";
import { avroDecoder } from "../avro/avro-schema.ts";
import { keyValueDecoder } from "../key-value-schema.ts";
import { boolean, double, float, int8, int16, int32, int64 } from "../primitive/number-schemas.ts";
import { bytes, stringDecoder, textOf } from "../primitive/text-schemas.ts";
import { date, instant, localDate, localDateTime, localTime, time, timestamp } from "../primitive/time-schemas.ts";
import { dynamicDecoder } from "../protobuf/dynamic-message.ts";

/** A decoder built from a schema fetched at run time. */
export interface DynamicDecoder {
  readonly decoder: SchemaDecoder<unknown>;
  /** A record's field names. Empty for other types. */
  readonly fields: readonly string[];
}

const SIMPLE: { readonly [T in SchemaType]?: SchemaDecoder<unknown> } = {
  NONE: bytes,
  BOOLEAN: boolean,
  INT8: int8,
  INT16: int16,
  INT32: int32,
  INT64: int64,
  FLOAT: float,
  DOUBLE: double,
  DATE: date,
  TIME: time,
  TIMESTAMP: timestamp,
  INSTANT: instant,
  LOCAL_DATE: localDate,
  LOCAL_TIME: localTime,
  LOCAL_DATE_TIME: localDateTime,
};

/** Types that need a definition to decode. */
const DEFINED: { readonly [T in SchemaType]?: (info: SchemaInfo) => Promise<DynamicDecoder> } = {
  AVRO: async (info) => ({ decoder: await avroDecoder(info), fields: fieldsOf(info) }),
  JSON: async (info) => ({
    decoder: { decode: (data) => parseJson(decodeJsonText(data), "unsafe") },
    fields: fieldsOf(info),
  }),
  STRING: async (info) => ({ decoder: stringDecoder(info), fields: [] }),
  PROTOBUF_NATIVE: dynamicDecoder,
  KEY_VALUE: async (info) => {
    const { key, value, encodingType } = unpackKeyValueSchema(info);
    const halves = { key: (await decoderOfInfo(key)).decoder, value: (await decoderOfInfo(value)).decoder };
    return { decoder: keyValueDecoder(halves, encodingType), fields: [] };
  },
};

/** Builds a decoder for a registered schema. Rejects if the definition is invalid or insufficient. */
export async function decoderOfInfo(info: SchemaInfo): Promise<DynamicDecoder> {
  const { type } = info;
  const decoder = SIMPLE[type];
  if (decoder !== undefined) return { decoder, fields: [] };
  const found = await DEFINED[type]?.(info);
  if (found !== undefined) return found;
  // Java's PROTOBUF registers the fields of a message, but not their numbers.
  throw new NotSupportedError(`cannot decode ${type} values from their registered definition`);
}

/** Does not require valid Avro, because old clients register a JSON Schema for JSON. */
function fieldsOf({ schemaData }: SchemaInfo): readonly string[] {
  const definition = parseLenientJson(textOf(schemaData)) as { readonly fields?: unknown } | null;
  return Array.isArray(definition?.fields) ? definition.fields.map(({ name }: { readonly name: string }) => name) : [];
}
