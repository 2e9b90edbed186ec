import type { SchemaInfo, SchemaType } from "@pulsewire/protocol";
import type { Schema } from "../schema.ts";

const NOTHING = new Uint8Array();
const NO_PROPERTIES: SchemaInfo["properties"] = Object.freeze({});

/** Builds the SchemaInfo for a primitive type. `name` must match the Java client's. */
export function primitiveInfo(type: SchemaType, name: string): SchemaInfo {
  return { name, type, schemaData: NOTHING, properties: NO_PROPERTIES };
}

/** A codec for fixed-size values. */
export interface FixedCodec<T> {
  readonly type: SchemaType;
  readonly name: string;
  readonly bytes: number;
  /** @throws TypeError or RangeError if the value cannot be represented */
  readonly write: (buffer: Buffer, value: T) => void;
  readonly read: (view: DataView) => T;
}

/** Creates a schema for fixed-size, big-endian values. */
export function fixedSchema<T>({ type, name, bytes, write, read }: FixedCodec<T>): Schema<T> {
  return {
    info: primitiveInfo(type, name),
    encode: (value) => {
      const buffer = Buffer.allocUnsafe(bytes);
      write(buffer, value);
      return buffer;
    },
    decode: (data) => {
      if (data.length !== bytes) throw new RangeError(`${name} requires ${bytes} bytes, got ${data.length}`);
      return read(new DataView(data.buffer, data.byteOffset, bytes));
    },
  };
}

/** Whether a value fits 64 bits. A number beyond 2^53 - 1 may have lost digits already. */
export function isLong(value: unknown): value is bigint | number {
  return typeof value === "bigint" ? BigInt.asIntN(64, value) === value : Number.isSafeInteger(value);
}

/** Whether a value is a number that does not overflow a 32-bit float. */
export function isFloat(value: unknown): boolean {
  return typeof value === "number" && (Number.isFinite(Math.fround(value)) || !Number.isFinite(value));
}

/** Node 20 has these methods, but the compiler's target lacks them. */
interface UnicodeString {
  isWellFormed(): boolean;
  toWellFormed(): string;
}

/** Whether a value is a string that UTF-8 can hold. */
export function isText(value: unknown): boolean {
  return typeof value === "string" && (value as string & UnicodeString).isWellFormed();
}

/** Replaces half of a surrogate pair with U+FFFD, as Node does. avsc and protobufjs would write invalid UTF-8. */
export function toText(value: string): string {
  return (value as string & UnicodeString).toWellFormed();
}

/** Formats a value for an error message. */
export function shown(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.length > 50 ? `${value.slice(0, 50)}...` : value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "symbol" || typeof value === "function") return typeof value;
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? "an invalid Date" : "a Date";
  if (value instanceof Map || value instanceof Set) return `a ${value[Symbol.toStringTag]}`;
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
