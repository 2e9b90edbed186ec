// Finds the column changes of Kafka Connect and Debezium that the broker accepts, but that would give wrong values.
import type { SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import {
  type AvroField,
  type AvroRecord,
  type AvroSchema,
  asBuffer,
  isRecord,
  unlessThrown,
} from "@pulsewire/protocol/internal";
import { parseWriterDefinition } from "./avro/avro-info.ts";
import { conversionOf } from "./avro/avro-logical-types.ts";
import { PairMap } from "./shape/pair-map.ts";
import { branchesOf } from "./shape/shape-of-avro.ts";

export interface ConnectorType {
  readonly name: string;
  /** A whole number, or undefined if the type states none. */
  readonly scale: string | undefined;
}

export function isFromConnector({ schemaData }: SchemaInfo): boolean {
  return asBuffer(schemaData).includes('"connect.name"');
}

/** Returns undefined unless a connector has named the type. */
export function connectorTypeOf(schema: AvroSchema): ConnectorType | undefined {
  if (schema.type === "union") return undefined;
  const { "connect.name": name, "connect.parameters": parameters, scale: stated } = schema.props;
  if (typeof name !== "string") return undefined;
  const given = stated ?? (isRecord(parameters) ? parameters["scale"] : undefined);
  const scale = typeof given === "number" || typeof given === "string" ? String(given) : "";
  return { name, scale: /^-?\d+$/.test(scale) ? scale : undefined };
}

/**
 * Returns a decoder that rejects every value, if the reader would misread a column of the writer. If `forWriter` threw
 * instead, a dead letter would lose its writer's schema, and a pair without a value would be invalid too.
 *
 * @param findsRenames false if the application fills in missing fields itself
 */
export function rejectChangedColumns(
  writer: SchemaInfo,
  reader: SchemaInfo,
  findsRenames = true,
): SchemaDecoder<never> | undefined {
  if (!isFromConnector(writer) || !isFromConnector(reader)) return undefined;
  const [written, expected] = [writer, reader].map((info) => unlessThrown(() => parseWriterDefinition(info)));
  const changes = written && expected ? findChanges(written, expected, reader.type === "AVRO", findsRenames) : [];
  if (changes.length === 0) return undefined;
  const message =
    `${changes.join("; ")}. Run "pulsewire schemas generate" for the message's schema version, and adapt the code ` +
    "that reads and converts these columns";
  return {
    decode: () => {
      throw new TypeError(message);
    },
  };
}

/** Returns all of them, because a new definition would hide one that the user's code does not handle. */
function findChanges(writer: AvroSchema, reader: AvroSchema, isAvro: boolean, findsRenames: boolean): string[] {
  const changes: string[] = [];
  const seen = new PairMap<AvroRecord, AvroRecord, true>();
  const pairs: [AvroSchema, AvroSchema, string][] = [[writer, reader, "the value"]];
  for (const [writerType, readerType, subject] of pairs) {
    const [written, expected] = [nonNullOf(writerType), nonNullOf(readerType)];
    if (written === undefined || expected === undefined) continue;
    if (written.type === "array" && expected.type === "array") pairs.push([written.items, expected.items, subject]);
    else if (written.type === "map" && expected.type === "map") pairs.push([written.values, expected.values, subject]);
    else if (written.type === "record" && expected.type === "record") {
      // Debezium's own records hold no columns, and change with its releases.
      if (seen.get(written, expected) || connectorTypeOf(expected)?.name.startsWith("io.debezium.")) continue;
      seen.set(written, expected, true);
      const sources = sourcesOf(written, expected, isAvro);
      for (const [field, { schema }] of sources) pairs.push([schema, field.schema, `column ${quoted(field)}`]);
      if (findsRenames) changes.push(...findRenames(written, expected, sources));
    } else if (formatOf(written, isAvro) !== formatOf(expected, isAvro)) {
      changes.push(`${subject} was written as ${describe(written)}, but the definition has ${describe(expected)}`);
    }
  }
  return changes;
}

/** Returns the written field for each of the reader's that has one. Only Avro's decoder follows aliases. */
function sourcesOf(written: AvroRecord, expected: AvroRecord, isAvro: boolean): Map<AvroField, AvroField> {
  const byName = new Map(written.fields.map((field) => [field.name, field]));
  const sources = new Map<AvroField, AvroField>();
  for (const field of expected.fields) {
    const source = [field.name, ...(isAvro ? field.aliases : [])].map((name) => byName.get(name)).find(Boolean);
    if (source !== undefined) sources.set(field, source);
  }
  return sources;
}

/**
 * A renamed column keeps its place, so each side has an unmatched field after the same common one. A column that is
 * merely missing may be newer than the message.
 */
function findRenames(written: AvroRecord, expected: AvroRecord, sources: Map<AvroField, AvroField>): string[] {
  const used = new Set(sources.values());
  const places = new Map(written.fields.map((field, index) => [field, index]));
  const renames: string[] = [];
  let place = -1;
  for (const field of expected.fields) {
    const source = sources.get(field);
    const next = written.fields[place + 1];
    if (source !== undefined) place = places.get(source) ?? place;
    else if (next !== undefined && !used.has(next)) {
      renames.push(`column ${quoted(field)} is missing, and the message has ${quoted(next)} in its place`);
      place++;
    }
  }
  return renames;
}

function nonNullOf(schema: AvroSchema): AvroSchema | undefined {
  const branches = branchesOf(schema).filter(({ type }) => type !== "null");
  return branches.length === 1 ? branches[0] : undefined;
}

/** Returns what the application must know to convert a value. Text and records describe themselves. */
function formatOf(schema: AvroSchema, isAvro: boolean): string | undefined {
  const type = connectorTypeOf(schema);
  if (type === undefined || schema.type === "string" || schema.type === "record") return undefined;
  // Avro's decoder applies the writer's scale.
  return isAvro && conversionOf(schema) !== undefined ? type.name : `${type.name} ${type.scale}`;
}

function describe(schema: AvroSchema): string {
  const type = connectorTypeOf(schema);
  if (type === undefined) return schema.type;
  return type.scale === undefined ? quoted(type) : `${quoted(type)} with scale ${type.scale}`;
}

function quoted({ name }: { readonly name: string }): string {
  return JSON.stringify(name);
}
