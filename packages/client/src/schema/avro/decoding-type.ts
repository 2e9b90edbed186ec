import {
  type AvroEnum,
  type AvroField,
  type AvroRecord,
  AvroResolver,
  type AvroSchema,
  type AvroUnion,
  avroTypeName,
  isNamed,
  promotes,
} from "@pulsewire/protocol/internal";
import type { Type } from "avsc";
import type { AvroLibrary } from "./avro-library.ts";
import { conversionOf, hasUnit, logicalTypeOf } from "./avro-logical-types.ts";
import { type Convert, compose, failWith, hasPlainFields, type Part, standIn, TypeBuilder } from "./avro-type.ts";
import { Branch, branchName, type Fields, isWrapped } from "./avro-values.ts";
import { defaultValue } from "./default-value.ts";

type NonUnion = Exclude<AvroSchema, AvroUnion>;

/** Converts a value to the type that it is promoted to. */
const PROMOTE: { readonly [type in AvroSchema["type"]]?: Convert } = {
  long: BigInt,
  float: Number,
  double: Number,
  string: String,
  bytes: (text: string) => Buffer.from(text),
};

/**
 * Returns an avsc type that reads the writer's payloads as the reader's values. As in Java, a branch or symbol that the
 * reader lacks fails only the messages that use it.
 */
export function decodingType(avro: AvroLibrary, writer: AvroSchema, reader: AvroSchema): Type {
  const types = new TypeBuilder(avro);
  return types.build(new Compiler(types).compile(writer, reader, "the value"));
}

class Compiler {
  readonly #types: TypeBuilder;
  readonly #resolver = new AvroResolver();
  readonly #named = new Map<AvroSchema | undefined, Map<AvroSchema, () => Part>>();

  constructor(types: TypeBuilder) {
    this.#types = types;
  }

  /**
   * @param reader undefined if the value is discarded
   * @param subject names the value in errors
   */
  compile(writer: AvroSchema, reader: AvroSchema | undefined, subject: string): Part {
    if (writer.type === "union") return this.#union(writer, reader, subject);
    if (reader?.type === "union") {
      const branch = this.#branchFor(writer, reader);
      if (branch !== undefined) return this.#branch(writer, branch, isWrapped(reader), subject);
    }
    if (reader === undefined || isReadable(writer, reader)) return this.#readable(writer, reader, subject);
    const convert = failWith(
      `${subject} was written as ${describe(writer)}, which cannot be read as ${describe(reader)}`,
    );
    return { ...this.#readable(writer, undefined, subject), convert };
  }

  #readable(writer: NonUnion, reader: AvroSchema | undefined, subject: string): Part {
    const types = this.#types;
    if (writer.type === "array") {
      return { type: types.array(this.compile(writer.items, (reader as typeof writer | undefined)?.items, subject)) };
    }
    if (writer.type === "map") {
      return { type: types.map(this.compile(writer.values, (reader as typeof writer | undefined)?.values, subject)) };
    }
    if (writer.type === "record" || writer.type === "enum") {
      const ofReader = this.#named.get(reader) ?? new Map<AvroSchema, () => Part>();
      const part =
        ofReader.get(writer) ??
        (writer.type === "record"
          ? this.#record(writer, reader as AvroRecord | undefined)
          : this.#enum(writer, reader as AvroEnum | undefined));
      this.#named.set(reader, ofReader.set(writer, part));
      return part();
    }
    return { type: types.scalar(writer), convert: reader && scalarConversion(writer, reader) };
  }

  #union(writer: AvroUnion, reader: AvroSchema | undefined, subject: string): Part {
    const isAmbiguous = writer.types.filter(({ type }) => type !== "null").length > 1;
    const wrapped = isWrapped(writer);
    const parts = writer.types.map((branch) => {
      const part =
        reader === writer ? this.#branch(branch, branch, wrapped, subject) : this.compile(branch, reader, subject);
      // avsc allows similar types in an unwrapped union only if they are converted.
      return isAmbiguous ? { ...part, convert: part.convert ?? ((value: unknown) => value) } : part;
    });
    return this.#types.union(parts, false);
  }

  #branch(writer: AvroSchema, branch: AvroSchema, wrapped: boolean, subject: string): Part {
    const part = this.compile(writer, branch, subject);
    if (!wrapped || branch.type === "null") return part;
    const name = branchName(branch);
    return { ...part, convert: compose(part.convert, (value) => new Branch(name, value)) };
  }

  /** Extends Java's choice, because names often differ between languages. */
  #branchFor(writer: NonUnion, { types }: AvroUnion): AvroSchema | undefined {
    const name = branchName(writer);
    const similar = types.filter(({ type }) => type === writer.type);
    return (
      similar.find((branch) => branchName(branch) === name) ??
      similar.find((branch) => isNamed(branch) && branch.aliases.includes(avroTypeName(writer))) ??
      (similar.length === 1 ? similar[0] : undefined) ??
      similar.find((branch) => isNamed(branch) && isNamed(writer) && branch.name === writer.name) ??
      this.#resolver.matchingBranch(writer, types)
    );
  }

  #enum(writer: AvroEnum, reader: AvroEnum = writer): () => Part {
    const known = new Set(reader.symbols);
    const written = new Map(writer.symbols.map((symbol, index) => [standIn(index), symbol]));
    const convert = (key: string): string => {
      const symbol = written.get(key) ?? "";
      if (known.has(symbol)) return symbol;
      if (reader.defaultSymbol !== undefined) return reader.defaultSymbol;
      throw new TypeError(`enum ${reader.fullName} has no symbol ${JSON.stringify(symbol)} and no default`);
    };
    return () => ({ type: this.#types.scalar(writer), convert });
  }

  #record(writer: AvroRecord, reader: AvroRecord = { ...writer, fields: [] }): () => Part {
    const indexes = new Map(writer.fields.map(({ name }, index) => [name, index]));
    // The reader's field for each written one, followed by those that get their default.
    const targets: (AvroField | undefined)[] = writer.fields.map(() => undefined);
    const sources = reader.fields.map((field) => {
      const written = [field.name, ...field.aliases].find((name) => indexes.has(name));
      const index = indexes.get(written ?? "") ?? targets.length;
      targets[index] ??= field;
      return { name: field.name, index, key: standIn(index) };
    });
    const isDirect =
      hasPlainFields(reader) && sources.length === targets.length && sources.every(({ index }, at) => index === at);
    const fields = targets.map((target, index) => {
      const written = writer.fields[index];
      return {
        name: isDirect && target !== undefined ? target.name : standIn(index),
        type: () =>
          written === undefined
            ? this.#missing(target as AvroField)
            : this.compile(written.schema, target?.schema, `field "${target?.name}"`),
      };
    });
    const type = this.#types.record(reader.name, fields);
    // Copying the template makes even `__proto__` an ordinary property.
    const template = Object.fromEntries(sources.map(({ name }) => [name, null]));
    const rearrange = (read: Fields): Fields => {
      const record: Fields = { ...template };
      for (const { name, key } of sources) record[name] = read[key];
      return record;
    };
    return () => ({ type: type(), convert: isDirect ? undefined : rearrange });
  }

  /** Reads a null, which takes no bytes, and replaces it with the default. */
  #missing(field: AvroField): Part {
    const type = this.#types.scalar({ type: "null" });
    const value = defaultValue(field, "binary");
    if (value === undefined)
      return { type, convert: failWith(`field "${field.name}" is missing and has no valid default`) };
    if (value === null) return { type };
    return { type, convert: typeof value === "object" ? () => defaultValue(field, "binary") : () => value };
  }
}

function isReadable(writer: AvroSchema, reader: AvroSchema): boolean {
  // Reading a date as a time, or microseconds as milliseconds, would give a wrong value.
  if (hasUnit(writer) && hasUnit(reader)) return logicalTypeOf(writer) === logicalTypeOf(reader);
  if (writer.type === "fixed" && reader.type === "fixed") return writer.size === reader.size;
  return writer.type === reader.type || promotes(writer, reader);
}

function scalarConversion(writer: AvroSchema, reader: AvroSchema): Convert | undefined {
  const wanted = conversionOf(reader);
  // The writer's conversion has the scale that a decimal was written with.
  const written = wanted && conversionOf(writer);
  return written?.toValue ?? compose(writer.type === reader.type ? undefined : PROMOTE[reader.type], wanted?.toValue);
}

function describe(schema: AvroSchema): string {
  return schema.type === "union"
    ? schema.types.map(describe).join(" or ")
    : (logicalTypeOf(schema) ?? avroTypeName(schema));
}
