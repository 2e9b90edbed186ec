import type { Schema } from "../schema.ts";
import { fixedSchema, isFloat, isLong, shown } from "./primitive-schema.ts";

function requireInteger(value: number, bits: number): void {
  const limit = 2 ** (bits - 1);
  if (Number.isInteger(value) && value >= -limit && value < limit) return;
  throw new RangeError(`expected an integer from -2^${bits - 1} to 2^${bits - 1} - 1, got ${shown(value)}`);
}

function requireNumber(value: number): void {
  if (typeof value !== "number") throw new TypeError(`expected a number, got ${shown(value)}`);
}

export const boolean: Schema<boolean> = fixedSchema({
  type: "BOOLEAN",
  name: "Boolean",
  bytes: 1,
  write: (buffer, value) => {
    if (typeof value !== "boolean") throw new TypeError(`expected true or false, got ${shown(value)}`);
    buffer[0] = value ? 1 : 0;
  },
  read: (view) => view.getUint8(0) !== 0,
});

export const int8: Schema<number> = fixedSchema({
  type: "INT8",
  name: "INT8",
  bytes: 1,
  write: (buffer, value) => {
    requireInteger(value, 8);
    buffer.writeInt8(value);
  },
  read: (view) => view.getInt8(0),
});

export const int16: Schema<number> = fixedSchema({
  type: "INT16",
  name: "INT16",
  bytes: 2,
  write: (buffer, value) => {
    requireInteger(value, 16);
    buffer.writeInt16BE(value);
  },
  read: (view) => view.getInt16(0),
});

export const int32: Schema<number> = fixedSchema({
  type: "INT32",
  name: "INT32",
  bytes: 4,
  write: (buffer, value) => {
    requireInteger(value, 32);
    buffer.writeInt32BE(value);
  },
  read: (view) => view.getInt32(0),
});

export const int64: Schema<bigint> = fixedSchema({
  type: "INT64",
  name: "INT64",
  bytes: 8,
  write: (buffer, value) => {
    if (!isLong(value)) {
      throw new RangeError(`expected a safe integer or a bigint from -2^63 to 2^63 - 1, got ${shown(value)}`);
    }
    buffer.writeBigInt64BE(BigInt(value));
  },
  read: (view) => view.getBigInt64(0),
});

export const float: Schema<number> = fixedSchema({
  type: "FLOAT",
  name: "Float",
  bytes: 4,
  write: (buffer, value) => {
    requireNumber(value);
    if (!isFloat(value)) {
      throw new RangeError(`${value} is out of range for a 32-bit float`);
    }
    buffer.writeFloatBE(value);
  },
  read: (view) => view.getFloat32(0),
});

export const double: Schema<number> = fixedSchema({
  type: "DOUBLE",
  name: "Double",
  bytes: 8,
  write: (buffer, value) => {
    requireNumber(value);
    buffer.writeDoubleBE(value);
  },
  read: (view) => view.getFloat64(0),
});
