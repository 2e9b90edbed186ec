export type AvroJson =
  null | boolean | number | bigint | string | readonly AvroJson[] | { readonly [key: string]: AvroJson };

export const AVRO_PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"] as const;
export type AvroPrimitiveType = (typeof AVRO_PRIMITIVES)[number];

/** Non-reserved attributes, including `logicalType`. They are part of a schema's identity. */
export type AvroProps = Readonly<Record<string, AvroJson>>;

export interface AvroPrimitive {
  readonly type: AvroPrimitiveType;
  readonly props: AvroProps;
}

export interface AvroArray {
  readonly type: "array";
  readonly items: AvroSchema;
  readonly props: AvroProps;
}

export interface AvroMap {
  readonly type: "map";
  readonly values: AvroSchema;
  readonly props: AvroProps;
}

export interface AvroUnion {
  readonly type: "union";
  readonly types: readonly AvroSchema[];
}

/** Fields shared by record, enum and fixed types. */
export interface AvroNamed {
  /** Name without namespace. */
  readonly name: string;
  readonly fullName: string;
  /** Full names. */
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
  readonly props: AvroProps;
}

export interface AvroFixed extends AvroNamed {
  readonly type: "fixed";
  readonly size: number;
}

export interface AvroEnum extends AvroNamed {
  readonly type: "enum";
  readonly symbols: readonly string[];
  readonly defaultSymbol: string | undefined;
}

export interface AvroRecord extends AvroNamed {
  readonly type: "record";
  readonly isError: boolean;
  /** Assigned after the record is registered, because records can be recursive. */
  fields: readonly AvroField[];
}

export interface AvroField {
  readonly name: string;
  readonly schema: AvroSchema;
  /** Undefined means no default, which differs from a default of null. */
  readonly default: AvroJson | undefined;
  readonly order: string;
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
  readonly props: AvroProps;
}

/** A schema with all names resolved. References to a named type share one object. */
export type AvroSchema = AvroPrimitive | AvroArray | AvroMap | AvroUnion | AvroFixed | AvroEnum | AvroRecord;

/** Thrown for an invalid Avro schema. */
export class AvroSchemaError extends Error {
  /** Whether Java would throw a SchemaParseException. */
  readonly isParseError: boolean;

  constructor(message: string, isParseError = true) {
    // Messages quote names from the definition, which must not reach a terminal as control characters.
    super(message.replace(/\p{Cc}/gu, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`));
    this.name = "AvroSchemaError";
    this.isParseError = isParseError;
  }
}

export function isNamed(schema: AvroSchema): schema is AvroFixed | AvroEnum | AvroRecord {
  return schema.type === "record" || schema.type === "enum" || schema.type === "fixed";
}

/** Returns the name that identifies a type in a union. */
export function avroTypeName(schema: AvroSchema): string {
  return isNamed(schema) ? schema.fullName : schema.type;
}
