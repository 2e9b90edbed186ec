import { HEAP_BYTES } from "@pulsewire/protocol";
import type { Type } from "avsc";
import { dayToText, splitDateTime, textToDay, textToTime, timeToText } from "../primitive/iso-time.ts";
import { shown } from "../primitive/primitive-schema.ts";
import type { AvroLibrary } from "./avro-library.ts";
import { type DecimalFormat, decimalToText, textToDecimal } from "./decimal.ts";

type LogicalTypeClass = new (schema: never, options?: unknown) => InstanceType<AvroLibrary["types"]["LogicalType"]>;

/** Converts between a logical type and its underlying type. */
interface Conversion<V, U> {
  readonly toValue: (underlying: U) => V;
  /** @throws Error if the type cannot represent the value */
  readonly fromValue: (value: V) => U;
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
    if (value instanceof Date && !Number.isNaN(value.getTime())) return BigInt(value.getTime());
    throw new TypeError(`expected a valid Date, got ${shown(value)}`);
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

/** Logical types not listed here, such as `uuid` and `timestamp-micros`, decode as their underlying type. */
export function createLogicalTypes(avro: AvroLibrary): { readonly [name: string]: never } {
  const { LogicalType } = avro.types;
  const logical = <V, U>(name: string, conversionOf: (schema: unknown) => Conversion<V, U>): LogicalTypeClass =>
    class extends LogicalType {
      /** Estimated size of a decoded value. */
      readonly heapBytes: number;
      readonly #conversion: Conversion<V, U>;

      constructor(schema: never, options?: unknown) {
        super(schema, options);
        this.#conversion = conversionOf(schema);
        this.heapBytes = 2 * HEAP_BYTES.object + (this.#conversion.paddingBytes ?? 0);
      }

      protected override _fromValue(underlying: U): V {
        return this.#conversion.toValue(underlying);
      }

      protected override _toValue(value: V): U {
        return this.#conversion.fromValue(value);
      }

      /** Returns a converter from the writer's type, if it is compatible. */
      protected override _resolve(writer: Type): ((read: never) => V) | undefined {
        if (avro.Type.isType(writer, `logical:${name}`)) return (read) => read;
        const own = this.underlyingType.typeName;
        if (writer.typeName === own) return (read) => this._fromValue(read);
        // Avro promotes int to long.
        const isWidened = own === "abstract:long" && writer.typeName === "int";
        return isWidened ? (read) => this._fromValue(BigInt(read) as U) : undefined;
      }
    } as LogicalTypeClass;
  return {
    // A definition may name any logical type, including "constructor".
    __proto__: null,
    date: logical("date", () => date),
    "time-millis": logical("time-millis", () => timeMillis),
    "time-micros": logical("time-micros", () => timeMicros),
    "timestamp-millis": logical("timestamp-millis", () => timestampMillis),
    "local-timestamp-millis": logical("local-timestamp-millis", () => localTimestamp(1_000_000n, "milliseconds")),
    "local-timestamp-micros": logical("local-timestamp-micros", () => localTimestamp(1000n, "microseconds")),
    decimal: logical("decimal", (schema) => {
      const given = schema as DecimalFormat;
      const format = { ...given, scale: Math.max(0, Number(given.scale) || 0) };
      return {
        paddingBytes: format.scale,
        toValue: (bytes: Buffer) => decimalToText(bytes, format),
        fromValue: (text: string) => textToDecimal(text, format),
      };
    }),
  } as unknown as { readonly [name: string]: never };
}
