import type { SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import type { Type } from "avsc";
import { shown } from "../primitive/primitive-schema.ts";
import type { Schema } from "../schema.ts";
import { explainStackOverflow } from "../stack-overflow.ts";
import type { AvroDefinition } from "./avro-definition.ts";
import { avroInfo, definitionOf } from "./avro-info.ts";
import { loadAvro, requireAvro } from "./avro-library.ts";
import { createAvroScanner } from "./avro-scanner.ts";
import { aliasWriterNames, createAvroType } from "./avro-type.ts";

/** A schema that must be loaded before use. Producers, consumers and readers load it automatically. */
export interface LoadableSchema<T> extends Schema<T> {
  load(): Promise<unknown>;
}

/**
 * Creates a schema for Avro's binary encoding.
 *
 * @throws InvalidConfigurationError for invalid JSON
 */
export function avroSchema<T>(definition: AvroDefinition): LoadableSchema<T> {
  const info = avroInfo("AVRO", definition);
  let known: Type | undefined;
  let decoder: SchemaDecoder<T> | undefined;
  const type = (): Type => {
    known ??= createAvroType(requireAvro(), definitionOf(info));
    return known;
  };
  return {
    info,
    encode: (value) => encode(type(), value),
    decode: (data) => {
      decoder ??= createDecoder<T>(type());
      return decoder.decode(data);
    },
    load: async () => {
      await loadAvro();
      // Reports an invalid definition before the first message.
      type();
    },
    forWriter: async (writer) => avroDecoder<T>(writer, info),
  };
}

/** Creates a decoder that resolves the writer's schema to the reader's. */
export async function avroDecoder<T>(writer: SchemaInfo, reader: SchemaInfo = writer): Promise<SchemaDecoder<T>> {
  const avro = await loadAvro();
  const written = createAvroType(avro, definitionOf(writer), "writer");
  if (reader === writer) return createDecoder(written);
  const wanted = createAvroType(avro, definitionOf(reader));
  aliasWriterNames(written, wanted);
  return createDecoder(written, wanted);
}

function createDecoder<T>(writer: Type, reader: Type = writer): SchemaDecoder<T> {
  const resolver = reader === writer ? undefined : reader.createResolver(writer);
  const scan = createAvroScanner(writer);
  return {
    decode: (data) => {
      try {
        scan(data);
        return reader.fromBuffer(toBuffer(data), resolver) as T;
      } catch (error) {
        throw explainStackOverflow(error);
      }
    },
  };
}

function encode(type: Type, value: unknown): Buffer {
  try {
    return type.toBuffer(value);
  } catch (cause) {
    const problems: string[] = [];
    const errorHook = (path: readonly string[], found: unknown, expected: Type): void => {
      problems.push(`${path.join(".") || "the value"} must be ${nameOf(expected)}, got ${shown(found)}`);
    };
    type.isValid(value, { errorHook });
    throw problems.length === 0 ? cause : new TypeError(problems.join("; "), { cause });
  }
}

function nameOf(type: Type): string {
  return type.typeName === "abstract:long" ? "a bigint (long)" : JSON.stringify(type.schema());
}

function toBuffer(data: Uint8Array): Buffer {
  return Buffer.isBuffer(data) ? data : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
}
