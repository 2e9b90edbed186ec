import type { AvroEnum, AvroField, AvroRecord, AvroSchema, AvroUnion } from "@pulsewire/protocol/internal";
import type { Type } from "avsc";
import type { AvroLibrary } from "./avro-library.ts";
import { conversionOf } from "./avro-logical-types.ts";
import { type Convert, compose, hasPlainFields, type Part, standIn, TypeBuilder } from "./avro-type.ts";
import { branchName, type Fields, fieldOf, hasType, isWrapped, selectedBranch } from "./avro-values.ts";
import { defaultValue } from "./default-value.ts";

/** Returns an avsc type that writes the values of a definition. */
export function encodingType(avro: AvroLibrary, schema: AvroSchema): Type {
  const types = new TypeBuilder(avro);
  return types.build(new Compiler(types).compile(schema));
}

/** Its conversions return undefined for an invalid value, which avsc then rejects. */
class Compiler {
  readonly #types: TypeBuilder;
  readonly #records = new Map<AvroRecord, () => Type>();

  constructor(types: TypeBuilder) {
    this.#types = types;
  }

  compile(schema: AvroSchema): Part {
    if (schema.type === "array") return { type: this.#types.array(this.compile(schema.items)) };
    if (schema.type === "map") return { type: this.#types.map(this.compile(schema.values)) };
    if (schema.type === "union") return this.#union(schema);
    if (schema.type === "record") return this.#record(schema);
    if (schema.type === "enum") return { type: this.#types.scalar(schema), convert: toStandIn(schema) };
    const fromValue = conversionOf(schema)?.fromValue;
    // avsc tries each null of a nullable field here, and an exception would be slow.
    const convert = fromValue && ((value: unknown) => (value === null ? undefined : fromValue(value)));
    return { type: this.#types.scalar(schema), convert };
  }

  #record(record: AvroRecord): Part {
    const { name, fields } = record;
    const isPlain = hasPlainFields(record);
    const type =
      this.#records.get(record) ??
      this.#types.record(
        name,
        fields.map((field, index) => ({ name: isPlain ? field.name : standIn(index), type: () => this.#field(field) })),
      );
    this.#records.set(record, type);
    const rename = (value: Fields): Fields =>
      Object.fromEntries(fields.map((field, index) => [standIn(index), fieldOf(value, field.name)]));
    return { type: type(), convert: isPlain ? undefined : rename };
  }

  #field(field: AvroField): Part {
    const part = this.compile(field.schema);
    const fallback = defaultValue(field, "binary");
    if (fallback === undefined) return part;
    return { ...part, convert: compose((value: unknown) => (value === undefined ? fallback : value), part.convert) };
  }

  #union(union: AvroUnion): Part {
    const { types } = union;
    const parts = types.map((branch) => this.compile(branch));
    const wrapped = isWrapped(union);
    // avsc selects among converted branches by validating the whole value, and fails if two of them match.
    const isNullable = types.length === 2 && hasType(union, null, "binary");
    const isSimple = parts.every(
      ({ convert }, index) => convert === undefined || (isNullable && types[index]?.type !== "record"),
    );
    const isAmbiguous = !isNullable && types.some(({ type }) => type === "long");
    if (!wrapped && isSimple && !isAmbiguous) return this.#types.union(parts, false);

    const names = types.map(branchName);
    const keys = parts.map(({ type }) => type.branchName);
    const select = (value: unknown): unknown => {
      if (value === null) return null;
      const name = wrapped ? (selectedBranch(value) ?? "") : undefined;
      const key = keys[name === undefined ? indexOfBranch(types, value) : names.indexOf(name)];
      return key && { [key]: name === undefined ? value : (value as Fields)[name] };
    };
    return { ...this.#types.union(parts, true), convert: select };
  }
}

/** A number is written as a long only if no other branch takes it, because it would be read as a bigint. */
function indexOfBranch(branches: readonly AvroSchema[], value: unknown): number {
  let long = -1;
  for (let index = 0; index < branches.length; index++) {
    const branch = branches[index] as AvroSchema;
    if (!hasType(branch, value, "binary")) continue;
    if (branch.type !== "long" || typeof value !== "number") return index;
    long = index;
  }
  return long;
}

function toStandIn({ symbols }: AvroEnum): Convert {
  const standIns = new Map(symbols.map((symbol, index) => [symbol, standIn(index)]));
  return (symbol: string) => standIns.get(symbol);
}
