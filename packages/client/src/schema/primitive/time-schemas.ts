import type { SchemaType } from "@pulsewire/protocol";
import type { Schema } from "../schema.ts";
import { dayToText, splitDateTime, textToDay, textToTime, timeToText } from "./iso-time.ts";
import { fixedSchema, shown } from "./primitive-schema.ts";

const NANOS_PER_SECOND = 1_000_000_000n;
// The range of java.time.Instant.
const MIN_INSTANT_SECONDS = -31557014167219200n;
const MAX_INSTANT_SECONDS = 31556889864403199n;

/** Java's Date, Time and Timestamp schemas all encode epoch milliseconds. */
function dateSchema(type: SchemaType, name: string): Schema<Date> {
  return fixedSchema({
    type,
    name,
    bytes: 8,
    write: (buffer, value) => {
      const ms = value instanceof Date ? value.getTime() : Number.NaN;
      if (Number.isNaN(ms)) throw new TypeError(`expected a valid Date, got ${shown(value)}`);
      buffer.writeBigInt64BE(BigInt(ms));
    },
    read: (view) => {
      const ms = view.getBigInt64(0);
      const date = new Date(Number(ms));
      if (Number.isNaN(date.getTime())) throw new RangeError(`timestamp ${ms} is out of range for a Date`);
      return date;
    },
  });
}

export const date: Schema<Date> = dateSchema("DATE", "Date");
export const time: Schema<Date> = dateSchema("TIME", "Time");
export const timestamp: Schema<Date> = dateSchema("TIMESTAMP", "Timestamp");

export const instant: Schema<bigint> = fixedSchema({
  type: "INSTANT",
  name: "Instant",
  bytes: 12,
  write: (buffer, value) => {
    if (typeof value !== "bigint") {
      throw new TypeError(`expected a bigint of nanoseconds since the epoch, got ${shown(value)}`);
    }
    const nanos = ((value % NANOS_PER_SECOND) + NANOS_PER_SECOND) % NANOS_PER_SECOND;
    const seconds = (value - nanos) / NANOS_PER_SECOND;
    if (seconds < MIN_INSTANT_SECONDS || seconds > MAX_INSTANT_SECONDS) {
      throw new RangeError(`${value} ns is out of range for an Instant`);
    }
    buffer.writeBigInt64BE(seconds);
    buffer.writeInt32BE(Number(nanos), 8);
  },
  read: (view) => view.getBigInt64(0) * NANOS_PER_SECOND + BigInt(view.getInt32(8)),
});

export const localDate: Schema<string> = fixedSchema({
  type: "LOCAL_DATE",
  name: "LocalDate",
  bytes: 8,
  write: (buffer, value) => buffer.writeBigInt64BE(BigInt(textToDay(value))),
  read: (view) => dayToText(Number(view.getBigInt64(0))),
});

export const localTime: Schema<string> = fixedSchema({
  type: "LOCAL_TIME",
  name: "LocalTime",
  bytes: 8,
  write: (buffer, value) => buffer.writeBigInt64BE(textToTime(value)),
  read: (view) => timeToText(view.getBigInt64(0)),
});

export const localDateTime: Schema<string> = fixedSchema({
  type: "LOCAL_DATE_TIME",
  name: "LocalDateTime",
  bytes: 16,
  write: (buffer, value) => {
    const { day, time } = splitDateTime(value);
    buffer.writeBigInt64BE(BigInt(textToDay(day)));
    buffer.writeBigInt64BE(textToTime(time), 8);
  },
  read: (view) => `${dayToText(Number(view.getBigInt64(0)))}T${timeToText(view.getBigInt64(8))}`,
});
