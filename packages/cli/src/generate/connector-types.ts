// Explains the types of Kafka Connect and Debezium, whose `connect.name` states the format of a value.
import { connectorTypeOf } from "@pulsewire/client/internal";
import type { AvroSchema } from "@pulsewire/protocol/internal";
import type { HelperName } from "./helpers.ts";

export interface ConnectorFormat {
  readonly note: string;
  /** The function that the note names. */
  readonly helper?: HelperName;
}

const UNITS = { ms: "Milliseconds", us: "Microseconds", ns: "Nanoseconds" } as const;
const KAFKA = "org.apache.kafka.connect.data";

const converted = (meaning: string, helper: HelperName, args: string): ConnectorFormat => ({
  note: `${meaning}. Convert each value with ${helper}(${args}).`,
  helper,
});
const DATE = converted("Days since 1970", "dateText", "value");
const time = (unit: keyof typeof UNITS): ConnectorFormat =>
  converted(`${UNITS[unit]} since midnight`, "timeText", `value, "${unit}"`);
const timestamp = (unit: keyof typeof UNITS): ConnectorFormat =>
  converted(`${UNITS[unit]} since 1970, without a zone`, "timestampText", `value, "${unit}"`);

/** By the underlying type and the name. */
const FORMATS: ReadonlyMap<string, ConnectorFormat> = new Map([
  [`int ${KAFKA}.Date`, DATE],
  [`int ${KAFKA}.Time`, time("ms")],
  [`long ${KAFKA}.Timestamp`, timestamp("ms")],
  ["int io.debezium.time.Date", DATE],
  ["int io.debezium.time.Time", time("ms")],
  ["long io.debezium.time.MicroTime", time("us")],
  ["long io.debezium.time.NanoTime", time("ns")],
  ["long io.debezium.time.Timestamp", timestamp("ms")],
  ["long io.debezium.time.MicroTimestamp", timestamp("us")],
  ["long io.debezium.time.NanoTimestamp", timestamp("ns")],
  ["string io.debezium.time.ZonedTimestamp", { note: "ISO 8601 text, with a zone." }],
  ["string io.debezium.data.Json", { note: "JSON as text." }],
  [
    "record io.debezium.data.VariableScaleDecimal",
    converted("A decimal with its own scale", "scaledDecimalText", "value"),
  ],
]);

/** Returns undefined unless a connector has named the format. A row has a name too, but its fields describe it. */
export function connectorFormatOf(schema: AvroSchema, encoding: "JSON" | "AVRO"): ConnectorFormat | undefined {
  const { name, scale } = connectorTypeOf(schema) ?? {};
  if (name === undefined) return undefined;
  if (schema.type === "bytes" && name === `${KAFKA}.Decimal` && scale !== undefined)
    return converted(`A decimal as ${encoding === "JSON" ? "Base64" : "bytes"}`, "decimalText", `value, ${scale}`);
  return FORMATS.get(`${schema.type} ${name}`) ?? (schema.type === "record" ? undefined : { note: `Format: ${name}.` });
}
