import type { AvroEnum, AvroField, AvroRecord, AvroSchema, AvroUnion } from "@pulsewire/protocol/internal";
import type { Type } from "avsc";
import { isFloat, isText, shown, toText } from "../primitive/primitive-schema.ts";
import type { AvroLibrary } from "./avro-library.ts";
import { conversionOf } from "./avro-logical-types.ts";
import { type Convert, compose, hasPlainFields, type Part, standIn, TypeBuilder } from "./avro-type.ts";
import {
  branchName,
  type Fields,
  fieldOf,
  hasType,
  indexOfExactLong,
  isRecord,
  isWrapped,
  selectedBranch,
} from "./avro-values.ts";
import { defaultValue } from "./default-value.ts";

/** avsc's cursor in a payload. A write past the end is ignored, but moves it. */
interface Tap {
  readonly buf: Buffer;
  pos: number;
  writeLong(value: number): void;
  writeString(value: string): void;
}

type Writer = Type & { _write(tap: Tap, value: unknown): void };

/** Undefined while in use, because a getter of the value may encode another value. */
let idleScratch: Buffer | undefined;

/** Returns a function that encodes the values of a definition, and throws for any other value. */
export function createEncode(avro: AvroLibrary, schema: AvroSchema): (value: unknown) => Buffer {
  const types = new TypeBuilder(avro);
  const type = types.build(new Compiler(types).compile(schema));
  // avsc's toBuffer() allocates outside Node's pool, and writes a value twice if it exceeds 1 KiB.
  return (value) => {
    const scratch = idleScratch ?? Buffer.alloc(65_536);
    idleScratch = undefined;
    const size = type.encode(value, scratch);
    // A negative size counts the bytes that did not fit.
    const data = size < 0 ? Buffer.alloc(scratch.length - size) : Buffer.allocUnsafe(size);
    if (size < 0) type.encode(value, data);
    else scratch.copy(data, 0, 0, size);
    idleScratch = scratch;
    return data;
  };
}

/** Its conversions throw for an invalid value, or return one that avsc rejects. */
class Compiler {
  readonly #types: TypeBuilder;
  readonly #records = new Map<AvroRecord, () => Type>();

  constructor(types: TypeBuilder) {
    this.#types = types;
  }

  compile(schema: AvroSchema): Part {
    if (schema.type === "array") return { type: this.#types.array(this.compile(schema.items)) };
    if (schema.type === "map") {
      return { type: guarded(this.#types.map(this.compile(schema.values)), (map) => hasType(schema, map, "binary")) };
    }
    if (schema.type === "union") return this.#union(schema);
    if (schema.type === "record") return this.#record(schema);
    if (schema.type === "enum") return { type: this.#types.scalar(schema), convert: toStandIn(schema) };
    let type = this.#types.scalar(schema);
    if (schema.type === "string") type = withShortcut(type, writeString);
    if (schema.type === "float") type = guarded(type, isFloat);
    if (schema.type === "long") type = withShortcut(type, writeSmallLong);
    return { type, convert: conversionOf(schema)?.fromValue };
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
      isRecord(value)
        ? Object.fromEntries(fields.map((field, index) => [standIn(index), fieldOf(value, field.name)]))
        : reject(value);
    if (!isPlain) return { type: type(), convert: rename };
    // avsc reads fields from anything, so without a required field, a number would be stored as the defaults.
    return { type: fields.every((field) => field.default !== undefined) ? guarded(type(), isRecord) : type() };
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
    // avsc would select a long or a converted branch by validating the whole value, and fail if two of them match.
    const isSimple = parts.every(({ convert }, index) => convert === undefined && types[index]?.type !== "long");
    if (!wrapped && isSimple) return this.#types.union(parts, false);

    const names = types.map(branchName);
    const hasFloat = types.some(({ type }) => type === "float");
    const branches = parts.map((part) => this.#types.build(part) as Writer);
    const select = wrapped ? (value: unknown) => names.indexOf(selectedBranch(value) ?? "") : selectorOf(types);
    const type = withShortcut(this.#types.union(parts, true).type, (tap, value) => {
      const index = select(value);
      const branch = branches[index];
      if (branch === undefined) throw new TypeError(`expected one of ${names.join(", ")}, got ${shown(value)}`);
      tap.writeLong(index);
      if (wrapped) branch._write(tap, value === null ? null : (value as Fields)[names[index] as string]);
      else branch._write(tap, hasFloat && types[index]?.type === "long" ? toLong(value) : value);
      return true;
    });
    return { type };
  }
}

/** Returns a type that calls `write` first, and leaves the value to avsc if that returns false. */
function withShortcut(type: Type, write: (tap: Tap, value: unknown) => boolean): Type {
  // avsc freezes its types, so the override goes on a derived object.
  return Object.create(type, {
    _write: { value: (tap: Tap, value: unknown) => write(tap, value) || (type as Writer)._write(tap, value) },
  });
}

/** Returns a type that rejects the values that avsc would store altered. */
function guarded(type: Type, isValid: (value: unknown) => boolean): Type {
  return withShortcut(type, (_, value) => !isValid(value) && reject(value));
}

function reject(value: unknown): never {
  throw new TypeError(`${shown(value)} does not fit its type`);
}

function writeString(tap: Tap, value: unknown): boolean {
  if (writeShortAscii(tap, value)) return true;
  if (typeof value !== "string" || isText(value)) return false;
  tap.writeString(toText(value));
  return true;
}

/** avsc would measure the string first. Below 64 bytes, the length takes one byte. */
function writeShortAscii(tap: Tap, value: unknown): boolean {
  if (typeof value !== "string" || value.length >= 64) return false;
  const { buf, pos } = tap;
  for (let index = 0; index < value.length; index++) {
    const code = value.charCodeAt(index);
    if (code > 0x7f) return false;
    buf[pos + 1 + index] = code;
  }
  buf[pos] = value.length * 2;
  tap.pos = pos + 1 + value.length;
  return true;
}

/** avsc would go through a buffer. It doubles a number to write it, which is exact below 2^52. */
function writeSmallLong(tap: Tap, value: unknown): boolean {
  const number = typeof value === "bigint" ? Number(value) : value;
  if (typeof number !== "number" || !Number.isInteger(number) || Math.abs(number) >= 2 ** 52) return false;
  tap.writeLong(number);
  return true;
}

/** Returns a function that finds the index of a value's branch in an unwrapped union, or -1. */
function selectorOf(branches: readonly AvroSchema[]): (value: unknown) => number {
  const nullAt = branches.findIndex(({ type }) => type === "null");
  // A scalar validates its own values, but a record reads its fields from anything.
  if (branches.length === 2 && nullAt >= 0 && branches[1 - nullAt]?.type !== "record")
    return (value) => (value === null ? nullAt : 1 - nullAt);
  return (value) => indexOfBranch(branches, value);
}

/** A number is written as a long only if no other branch holds it, because it would be read as a bigint. */
function indexOfBranch(branches: readonly AvroSchema[], value: unknown): number {
  let long = -1;
  for (let index = 0; index < branches.length; index++) {
    const branch = branches[index] as AvroSchema;
    if (!hasType(branch, value, "binary")) continue;
    if (typeof value !== "number") return index;
    if (branch.type !== "long") {
      const exact = indexOfExactLong(branches, branch, value);
      return exact < 0 ? index : exact;
    }
    long = index;
  }
  return long;
}

/** A long alone refuses a number beyond 2^53. Beside a float, that number is valid, and the long keeps more of it. */
function toLong(value: unknown): unknown {
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? BigInt(value as number) : value;
}

function toStandIn({ symbols }: AvroEnum): Convert {
  const standIns = new Map(symbols.map((symbol, index) => [symbol, standIn(index)]));
  return (symbol: string) => standIns.get(symbol);
}
