import { ProtocolError } from "../errors.ts";

/** The names match the Java client and the admin REST API. */
const WIRE_NUMBERS = {
  NONE: 0,
  STRING: 1,
  JSON: 2,
  PROTOBUF: 3,
  AVRO: 4,
  BOOLEAN: 5,
  INT8: 6,
  INT16: 7,
  INT32: 8,
  INT64: 9,
  FLOAT: 10,
  DOUBLE: 11,
  DATE: 12,
  TIME: 13,
  TIMESTAMP: 14,
  KEY_VALUE: 15,
  INSTANT: 16,
  LOCAL_DATE: 17,
  LOCAL_TIME: 18,
  LOCAL_DATE_TIME: 19,
  PROTOBUF_NATIVE: 20,
  AUTO_CONSUME: 21,
} as const;

/** A schema type. `NONE` means raw bytes. */
export type SchemaType = keyof typeof WIRE_NUMBERS;

/** All schema types, by ascending wire number. */
export const SCHEMA_TYPES = /* @__PURE__ */ Object.keys(WIRE_NUMBERS) as readonly SchemaType[];

/** Returns the wire value of a schema type. */
export function schemaTypeToWire(type: SchemaType): number {
  return WIRE_NUMBERS[type];
}

/**
 * Returns the schema type for a wire value.
 *
 * @throws ProtocolError `INVALID_SCHEMA` if the value is unknown
 */
export function schemaTypeFromWire(number: number): SchemaType {
  const type = SCHEMA_TYPES.find((each) => WIRE_NUMBERS[each] === number);
  if (type === undefined) throw new ProtocolError("INVALID_SCHEMA", `unknown schema type ${number}`);
  return type;
}

/** Returns whether a string names a schema type. */
export function isSchemaType(text: string): text is SchemaType {
  return Object.hasOwn(WIRE_NUMBERS, text);
}
