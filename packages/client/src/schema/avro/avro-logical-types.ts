import type { AvroSchema } from "@pulsewire/protocol/internal";
import { dayToText, splitDateTime, textToDay, textToTime, timeToText } from "../primitive/iso-time.ts";
import { shown } from "../primitive/primitive-schema.ts";
import { decimalToText, textToDecimal } from "./decimal.ts";

/** Converts between a logical type and its underlying type. */
export interface Conversion<V = unknown, U = unknown> {
  toValue(this: void, underlying: U): V;
  /** @throws Error if the type cannot represent the value */
  fromValue(this: void, value: V): U | number;
  /** Size of the part of a value that does not come from the payload. */
  readonly paddingBytes?: number;
}

const NANOS_PER_DAY = 86_400_000_000_000n;

const date: Conversion<string, number> = { toValue: dayToText, fromValue: textToDay };
const timeMillis: Conversion<string, number> = {
  toValue: (ms) => timeToText(BigInt(ms) * 1_000_000n),
  fromValue: (text) => Number(exactly(textToTime(text), 1_000_000n, "milliseconds")),
};
const timeMicros: Conversion<string, bigint> = {
  toValue: (micros) => timeToText(micros * 1000n),
  fromValue: (text) => exactly(textToTime(text), 1000n, "microseconds"),
};
const timestampMillis: Conversion<Date, bigint> = {
  toValue: (ms) => {
    const value = new Date(Number(ms));
    if (Number.isNaN(value.getTime())) throw new RangeError(`timestamp ${ms} is out of range for a Date`);
    return value;
  },
  fromValue: (value) => {
    const date = Number.isSafeInteger(value) ? new Date(value) : value;
    if (date instanceof Date && !Number.isNaN(date.getTime())) return date.getTime();
    throw new TypeError(`expected a valid Date or epoch milliseconds, got ${shown(value)}`);
  },
};
const localTimestamp = (nanosPerUnit: bigint, unit: string): Conversion<string, bigint> => ({
  toValue: (units) => {
    const nanos = units * nanosPerUnit;
    const ofDay = ((nanos % NANOS_PER_DAY) + NANOS_PER_DAY) % NANOS_PER_DAY;
    return `${dayToText(Number((nanos - ofDay) / NANOS_PER_DAY))}T${timeToText(ofDay)}`;
  },
  fromValue: (text) => {
    const { day, time } = splitDateTime(text);
    return exactly(BigInt(textToDay(day)) * NANOS_PER_DAY + textToTime(time), nanosPerUnit, unit);
  },
});

function exactly(nanos: bigint, nanosPerUnit: bigint, unit: string): bigint {
  if (nanos % nanosPerUnit === 0n) return nanos / nanosPerUnit;
  throw new RangeError(`the type only supports whole ${unit}`);
}

const CONVERSIONS: Readonly<Record<string, Conversion>> = {
  "int date": date,
  "int time-millis": timeMillis,
  "long time-micros": timeMicros,
  "long timestamp-millis": timestampMillis,
  "long local-timestamp-millis": localTimestamp(1_000_000n, "milliseconds"),
  "long local-timestamp-micros": localTimestamp(1000n, "microseconds"),
};

/** Timestamps that stay a bigint. */
const UNCONVERTED = new Set(["long timestamp-micros", "long timestamp-nanos", "long local-timestamp-nanos"]);

/** Whether a logical type gives the value a unit, such as days or microseconds. */
export function hasUnit(schema: AvroSchema): boolean {
  return conversionOf(schema) !== undefined || UNCONVERTED.has(`${schema.type} ${logicalTypeOf(schema)}`);
}

export function logicalTypeOf(schema: AvroSchema): string | undefined {
  const name = schema.type === "union" ? undefined : schema.props["logicalType"];
  return typeof name === "string" ? name : undefined;
}

/**
 * Returns undefined if values keep their underlying type. That holds for `uuid` and `timestamp-micros`, and for a
 * logical type on the wrong underlying type, which the specification says to ignore.
 */
export function conversionOf(schema: AvroSchema): Conversion | undefined {
  const name = logicalTypeOf(schema);
  if (name === undefined) return undefined;
  if (name !== "decimal" || (schema.type !== "bytes" && schema.type !== "fixed"))
    return CONVERSIONS[`${schema.type} ${name}`];
  const { precision, scale } = schema.props;
  const format = {
    precision: numberOf(precision),
    scale: Math.trunc(numberOf(scale)) || 0,
    size: schema.type === "fixed" ? schema.size : undefined,
  };
  return {
    paddingBytes: Math.abs(format.scale),
    toValue: (bytes: Buffer) => decimalToText(bytes, format),
    fromValue: (text: string) => textToDecimal(text, format),
  };
}

function numberOf(attribute: unknown): number {
  return typeof attribute === "object" ? Number.NaN : Number(attribute);
}
