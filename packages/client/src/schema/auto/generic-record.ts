import type { SchemaInfo } from "@pulsewire/protocol";

/** A value whose schema is only known at run time. */
export interface GenericRecord {
  /** The writer's schema. Its type is `NONE` for raw bytes. */
  readonly schema: SchemaInfo;
  /**
   * The decoded value: an object for a record, a `KeyValue` for a pair, otherwise a number, string, Date, Buffer, etc.
   */
  readonly value: unknown;
  /** A record's field names in definition order. Empty for other types. */
  readonly fields: readonly string[];
  /** Returns a record field's value, or undefined for an unknown field. */
  get(field: string): unknown;
}

export function genericRecord(schema: SchemaInfo, fields: readonly string[], value: unknown): GenericRecord {
  return {
    schema,
    value,
    fields,
    get: (field) => (fields.includes(field) ? (value as Readonly<Record<string, unknown>>)[field] : undefined),
  };
}
