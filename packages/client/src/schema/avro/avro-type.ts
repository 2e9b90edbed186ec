// Builds avsc types from parsed definitions. avsc only reads and writes the bytes, because its rules for names,
// defaults and schema resolution differ from Java's.

import type { AvroEnum, AvroFixed, AvroPrimitive, AvroRecord } from "@pulsewire/protocol/internal";
import type { Type } from "avsc";
import { isLong } from "../primitive/primitive-schema.ts";
import type { AvroLibrary } from "./avro-library.ts";
import type { Fields } from "./avro-values.ts";

type LongMethods = Parameters<AvroLibrary["types"]["LongType"]["__with"]>[0];

// avsc compiles code for each type and field.
const MAX_DECLARATIONS = 30_000;

/** Reads longs as bigints, and writes safe integers too. */
const LONG: LongMethods = {
  fromBuffer: (buffer: Buffer) => buffer.readBigInt64LE(),
  toBuffer: (value: bigint | number) => {
    const buffer = Buffer.allocUnsafe(8);
    buffer.writeBigInt64LE(BigInt(value));
    return buffer;
  },
  fromJSON: (value: number | string) => BigInt(value),
  toJSON: (value: bigint) => Number(value),
  isValid: isLong,
  compare: (a: bigint, b: bigint) => (a < b ? -1 : a > b ? 1 : 0),
};

export type Convert = (value: never) => unknown;

/** An avsc type, and a function to apply to each value after it is read or before it is written. */
export interface Part {
  readonly type: Type;
  readonly convert?: Convert | undefined;
}

export function compose(first: Convert | undefined, second: Convert | undefined): Convert | undefined {
  return first === undefined || second === undefined ? (first ?? second) : (value) => second(first(value) as never);
}

/** Whether avsc can use a name. It puts names into generated code, and looks them up in plain objects. */
function isPlain(name: string): boolean {
  return /^[A-Za-z_]\w*$/.test(name) && !(name in Object.prototype);
}

export function hasPlainFields({ fields }: AvroRecord): boolean {
  return fields.every(({ name }) => isPlain(name));
}

/** Returns the name that avsc gets for a symbol or field instead of its own. */
export function standIn(index: number): string {
  return `_${index}`;
}

/** Creates the avsc types of one encoder or decoder. Its methods throw a RangeError if there are too many. */
export class TypeBuilder {
  readonly #avro: AvroLibrary;
  readonly #scalars = new Map<unknown, Type>();
  readonly #Converted: new (
    type: Type,
    convert: Convert,
  ) => Type;
  #declarations = 0;

  constructor(avro: AvroLibrary) {
    this.#avro = avro;
    this.#scalars.set("long", longType(avro));
    this.#Converted = class extends avro.types.LogicalType {
      readonly #convert: Convert;

      constructor(type: Type, convert: Convert) {
        super(type);
        this.#convert = convert;
      }

      protected override _fromValue(value: unknown): unknown {
        // avsc reads undefined from a truncated payload, and reports that afterwards.
        return value === undefined ? undefined : this.#convert(value as never);
      }

      protected override _toValue(value: never): unknown {
        return this.#convert(value);
      }
    };
  }

  build({ type, convert }: Part): Type {
    return convert === undefined ? type : new this.#Converted(type, convert);
  }

  /** The symbols of an enum are replaced with stand-ins. */
  scalar(schema: Pick<AvroPrimitive, "type"> | AvroFixed | AvroEnum): Type {
    const key = "name" in schema ? schema : schema.type;
    let type = this.#scalars.get(key);
    if (type === undefined) {
      // avsc rejects an enum without symbols.
      const length = schema.type === "enum" ? Math.max(1, schema.symbols.length) : 0;
      const symbols = Array.from({ length }, (_, index) => standIn(index));
      type = this.#create({ ...schema, name: standIn(this.#declarations), aliases: [], symbols });
      this.#scalars.set(key, type);
    }
    return type;
  }

  array(items: Part): Type {
    return this.#create({ type: "array", items: this.build(items) });
  }

  map(values: Part): Type {
    const type = this.#create({ type: "map", values: this.build(values) }) as Type & {
      _write(tap: Tap, map: unknown): void;
    };
    // avsc would write a Map as an empty map.
    const write = (tap: Tap, map: unknown): void =>
      type._write(tap, map instanceof Map ? Object.fromEntries(map) : map);
    // avsc freezes its types, so the overrides go on a derived object.
    return Object.create(type, { _read: { value: readMap }, _write: { value: write } });
  }

  /** avsc rejects an empty union, so that becomes a type that matches no value. */
  union(branches: readonly Part[], wrapUnions: boolean): Part {
    if (branches.length === 0)
      return { type: this.scalar({ type: "null" }), convert: failWith("an empty union has no value") };
    return { type: this.#avro.Type.forSchema(branches.map((branch) => this.build(branch)) as never, { wrapUnions }) };
  }

  /** Returns a function that creates a record type once. The record's own fields may call it too. */
  record(name: string, fields: readonly { readonly name: string; readonly type: () => Part }[]): () => Type {
    // The short name becomes that of the values' constructor. In lower case, avsc could mistake it for a primitive.
    const unique = `${standIn(this.#declarations)}.${isPlain(name) ? name.charAt(0).toUpperCase() + name.slice(1) : "Record"}`;
    this.#declarations += fields.length;
    const registry: Record<string, Type> = {};
    const typeHook = (part: unknown): Type | undefined => (typeof part === "function" ? this.build(part()) : undefined);
    return () =>
      registry[unique] ??
      this.#create({ type: "record", name: unique, fields }, { registry, typeHook, omitRecordMethods: true });
  }

  #create(definition: object, options?: object): Type {
    if (++this.#declarations > MAX_DECLARATIONS) {
      throw new RangeError(`the Avro definition has more than ${MAX_DECLARATIONS} types and fields`);
    }
    return this.#avro.Type.forSchema(definition as never, options);
  }
}

/** avsc's cursor in a payload. */
interface Tap {
  pos: number;
  isValid(): boolean;
  readLong(): number;
  readString(): string;
}

/** avsc would allocate a buffer for each long. One of up to seven bytes is exact as a number. */
function longType(avro: AvroLibrary): Type {
  const type = avro.types.LongType.__with(LONG) as unknown as Type & { _read(tap: Tap): unknown };
  const read = (tap: Tap): unknown => {
    const start = tap.pos;
    const value = tap.readLong();
    if (tap.pos - start <= 7 && tap.isValid()) return BigInt(value);
    tap.pos = start;
    return type._read(tap);
  };
  return Object.create(type, { _read: { value: read } });
}

/** Replaces avsc's map reader, in which the key `__proto__` sets the map's prototype instead of adding an entry. */
function readMap(this: { readonly valuesType: { _read(tap: Tap): unknown } }, tap: Tap): Fields {
  const map: Fields = {};
  for (let count = tap.readLong(); count !== 0; count = tap.readLong()) {
    // A negative count is followed by the block's size.
    if (count < 0) tap.readLong();
    for (let left = Math.abs(count); left > 0; left--) {
      const key = tap.readString();
      const value = this.valuesType._read(tap);
      if (key !== "__proto__") map[key] = value;
      else Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true });
    }
  }
  return map;
}

export function failWith(message: string): () => never {
  return () => {
    throw new TypeError(message);
  };
}
