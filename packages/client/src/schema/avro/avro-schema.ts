import type { SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import { type AvroSchema, asBuffer, invalidOption, isRecord } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../../errors.ts";
import { requireKnownOptions } from "../../options/option-reader.ts";
import { rejectChangedColumns } from "../connector-columns.ts";
import type { Schema } from "../schema.ts";
import { explainStackOverflow } from "../stack-overflow.ts";
import type { AvroDefinition } from "./avro-definition.ts";
import { avroInfo, parseOwnDefinition, parseWriterDefinition } from "./avro-info.ts";
import { type AvroLibrary, loadAvro, requireAvro } from "./avro-library.ts";
import { createAvroScanner, createEncodedCheck } from "./avro-scanner.ts";
import { isObject } from "./avro-values.ts";
import { checkValue } from "./check-value.ts";
import { decodingType } from "./decoding-type.ts";
import { createEncode } from "./encoding-type.ts";

/** The length of the prefix that Kafka Connect's converter writes: a zero byte and a schema id. */
export const AVRO_READ_OFFSET = "__AVRO_READ_OFFSET__";

interface Encoder {
  readonly encode: (value: unknown) => Uint8Array;
  readonly check: ((data: Uint8Array) => void) | undefined;
}

/** A schema that must be loaded before use. Producers, consumers and readers load it automatically. */
export interface LoadableSchema<T> extends Schema<T> {
  load(): Promise<unknown>;
}

/** Options for an Avro schema. */
export interface AvroSchemaOptions<D extends AvroDefinition = AvroDefinition> {
  /** The Avro definition to register, as an object or JSON string. */
  readonly definition: D;
  /**
   * Registered with the definition, like the properties of Java's `SchemaDefinition`. A version keeps the properties of
   * the first client that registers it, so pass those of the topic's owner. `pulsewire schemas generate` prints them.
   */
  readonly properties?: Readonly<Record<string, string>> | undefined;
}

/**
 * Creates a schema for Avro's binary encoding.
 *
 * @throws InvalidConfigurationError for invalid JSON or properties
 */
export function avroSchema<T>(given: AvroDefinition | AvroSchemaOptions, extra?: unknown): LoadableSchema<T> {
  const isOptions = isObject(given) && "definition" in given && !("type" in given);
  if (isOptions) requireKnownOptions("Avro schema", given, ["definition", "properties"]);
  // Not the index that `map()` passes.
  if (isRecord(extra)) {
    const expected = "omitted, as in Schema.avro({ definition, properties })";
    throw new InvalidConfigurationError("Avro schema", [invalidOption("the second argument", extra, expected)]);
  }
  const info = infoOf((isOptions ? given : { definition: given }) as AvroSchemaOptions);
  let parsed: AvroSchema | undefined;
  let encoder: Encoder | undefined;
  let decoder: SchemaDecoder<T> | undefined;
  const schema = (): AvroSchema => {
    parsed ??= parseOwnDefinition(info);
    return parsed;
  };
  const createEncoder = (avro: AvroLibrary): Encoder => ({
    encode: createEncode(avro, schema()),
    check: createEncodedCheck(schema()),
  });
  return {
    info,
    encode: (value) => {
      encoder ??= createEncoder(requireAvro());
      try {
        const data = encoder.encode(value);
        encoder.check?.(data);
        return data;
      } catch (error) {
        checkValue(schema(), value, "binary");
        throw explainStackOverflow(error);
      }
    },
    decode: (data) => {
      decoder ??= createDecoder<T>(info, schema());
      return decoder.decode(data);
    },
    load: async () => {
      // Reports an invalid definition before the first message.
      encoder ??= createEncoder(await loadAvro());
    },
    forWriter: async (writer) =>
      rejectChangedColumns(writer, info) ??
      // A version lacks its owner's properties if a client without them has registered it.
      avroDecoder<T>({ ...writer, properties: { ...info.properties, ...writer.properties } }, schema()),
  };
}

function infoOf({ definition, properties = {} }: AvroSchemaOptions): SchemaInfo {
  if (!isRecord(properties) || Object.values(properties).some((value) => typeof value !== "string"))
    throw new InvalidConfigurationError("schema", [invalidOption("properties", properties, "an object of strings")]);
  const info = avroInfo("AVRO", definition);
  return { ...info, properties: { ...info.properties, ...properties } };
}

/** Creates a decoder that resolves the writer's schema to the reader's, if there is one. */
export async function avroDecoder<T>(writer: SchemaInfo, reader?: AvroSchema): Promise<SchemaDecoder<T>> {
  await loadAvro();
  return createDecoder(writer, parseWriterDefinition(writer), reader);
}

function createDecoder<T>(
  { properties }: SchemaInfo,
  writer: AvroSchema,
  reader: AvroSchema = writer,
): SchemaDecoder<T> {
  const type = decodingType(requireAvro(), writer, reader);
  const scan = createAvroScanner(writer);
  const decode = (data: Uint8Array): T => {
    try {
      scan(data);
      return type.fromBuffer(asBuffer(data)) as T;
    } catch (error) {
      throw explainStackOverflow(error);
    }
  };
  const announced =
    properties[AVRO_READ_OFFSET] ?? (writer.type === "union" ? undefined : writer.props[AVRO_READ_OFFSET]);
  const offset = typeof announced === "object" ? 0 : Number(announced);
  return { decode: offset > 0 ? skippingPrefix(decode, offset) : decode };
}

/** An ordinary producer with the same definition gets the connector's schema version, but writes no prefix. */
function skippingPrefix<T>(decode: (data: Uint8Array) => T, offset: number): (data: Uint8Array) => T {
  return (data) => {
    const likely = data[0] === 0 ? offset : 0;
    try {
      return decode(data.subarray(likely));
    } catch (error) {
      try {
        return decode(data.subarray(offset - likely));
      } catch {
        throw error;
      }
    }
  };
}
