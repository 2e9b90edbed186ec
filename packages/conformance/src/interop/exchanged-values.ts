import { type KeyValue, type ProtobufCodec, Schema } from "@pulsewire/client";
import protobuf from "protobufjs";
import descriptors from "protobufjs/ext/descriptor.js";

/** Sample values for one schema, in our representation and in the peers'. */
export interface ExchangedValues {
  /** The schema's name in the peer protocol. */
  readonly name: string;
  readonly schema: Schema<unknown>;
  readonly values: readonly { readonly ours: unknown; readonly theirs: unknown }[];
  /** Whether the values can be decoded without knowing the schema in advance. */
  readonly isSelfDescribing: boolean;
}

interface Reading {
  readonly host: string | null;
  readonly value: bigint;
  readonly parts: readonly { readonly x: number }[] | null;
}

interface Timestamp {
  readonly seconds: bigint;
  readonly nanos: number;
}

// The record name differs from the peers', and the field order differs from Java's. The Python client requires the
// names of nested records to match.
const READING = {
  type: "record",
  name: "Measured",
  fields: [
    { name: "host", type: ["null", "string"], default: null },
    {
      name: "parts",
      type: [
        "null",
        { type: "array", items: { type: "record", name: "Part", fields: [{ name: "x", type: "double" }] } },
      ],
      default: null,
    },
    { name: "value", type: "long" },
  ],
} as const;

const readings: readonly Reading[] = [
  { host: "열쇠", value: 2n ** 53n + 1n, parts: [{ x: 1.5 }, { x: -0.25 }] },
  { host: null, value: -1n, parts: [] },
];

const theirReading = ({ host, value, parts }: Reading): object => ({
  host,
  value: String(value),
  parts: (parts ?? []).map(({ x }) => x),
});

const TIMESTAMP = new protobuf.Root()
  .define("google.protobuf")
  .add(
    new protobuf.Type("Timestamp")
      .add(new protobuf.Field("seconds", 1, "int64"))
      .add(new protobuf.Field("nanos", 2, "int32")),
  );
const timestampType = TIMESTAMP.lookupType("Timestamp");

const timestampCodec: ProtobufCodec<Timestamp> = {
  encode: ({ seconds, nanos }) => timestampType.encode(timestampType.fromObject({ seconds: String(seconds), nanos })),
  decode: (data) => {
    const message = timestampType.toObject(timestampType.decode(data), { longs: String, defaults: true });
    return { seconds: BigInt(message["seconds"] as string), nanos: message["nanos"] as number };
  },
};

const timestampDefinition = {
  type: "record",
  name: "Timestamp",
  fields: [
    { name: "seconds", type: "long", default: 0 },
    { name: "nanos", type: "int", default: 0 },
  ],
};

function of<T>(
  name: string,
  schema: Schema<T>,
  values: readonly T[],
  theirs: (value: T) => unknown = (value) => value,
  isSelfDescribing = true,
): ExchangedValues {
  return {
    name,
    schema: schema as Schema<unknown>,
    values: values.map((ours) => ({ ours, theirs: theirs(ours) })),
    isSelfDescribing,
  };
}

const dates = [new Date(0), new Date(-1), new Date(1_700_000_000_123)];
const timestamps: readonly Timestamp[] = [
  { seconds: 2n ** 53n + 1n, nanos: 5 },
  // Has no bytes of its own, so we write a filler.
  { seconds: 0n, nanos: 0 },
];
const theirTimestamp = ({ seconds, nanos }: Timestamp): object => ({ seconds: String(seconds), nanos });
const pairs: readonly KeyValue<string, Reading>[] = [
  ...readings.map((value, index) => ({ key: `k-${index}`, value })),
  { key: "tombstone", value: null },
];
const theirPair = ({ key, value }: KeyValue<string, Reading>): object => ({
  key,
  value: value === null ? null : theirReading(value),
});

/** JSON has no 64-bit integer type, so safe integers decode as numbers. */
const inJson = (value: bigint): number | bigint =>
  value >= Number.MIN_SAFE_INTEGER && value <= Number.MAX_SAFE_INTEGER ? Number(value) : value;
const jsonReadings = readings.map(({ value, ...rest }) => ({ ...rest, value: inJson(value) }));

export const exchangedValues: readonly ExchangedValues[] = [
  of("STRING", Schema.string, ["", "text", "한국어 🙂"]),
  of("BOOLEAN", Schema.boolean, [true, false]),
  of("INT8", Schema.int8, [-128, 127]),
  of("INT16", Schema.int16, [-32_768, 32_767]),
  of("INT32", Schema.int32, [-(2 ** 31), 2 ** 31 - 1]),
  of("INT64", Schema.int64, [-(2n ** 63n), 2n ** 63n - 1n], String),
  of("FLOAT", Schema.float, [1.5, -0.25]),
  of("DOUBLE", Schema.double, [0.1, 5e-324]),
  of("DATE", Schema.date, dates, Number),
  of("TIME", Schema.time, dates, Number),
  of("TIMESTAMP", Schema.timestamp, dates, Number),
  of("INSTANT", Schema.instant, [1_700_000_000_123_456_789n, -1n], (nanos) =>
    nanos === -1n ? "1969-12-31T23:59:59.999999999Z" : "2023-11-14T22:13:20.123456789Z",
  ),
  of("LOCAL_DATE", Schema.localDate, ["2024-02-29", "1969-12-31"]),
  of("LOCAL_TIME", Schema.localTime, ["10:15:30", "23:59:59.999999999"]),
  of("LOCAL_DATE_TIME", Schema.localDateTime, ["2024-02-29T10:15:30.123", "1969-12-31T23:59:59"]),
  of("JSON", Schema.json<unknown>({ definition: READING }), jsonReadings, (value) =>
    theirReading(value as unknown as Reading),
  ),
  of("AVRO", Schema.avro<Reading>(READING), readings, theirReading),
  of("KEY_VALUE_INLINE", Schema.keyValue(Schema.string, Schema.avro<Reading>(READING)), pairs, theirPair),
  of(
    "KEY_VALUE_SEPARATED",
    Schema.keyValue(Schema.string, Schema.avro<Reading>(READING), "SEPARATED"),
    pairs,
    theirPair,
  ),
  of(
    "PROTOBUF",
    Schema.protobuf(timestampCodec, { definition: timestampDefinition }),
    timestamps,
    theirTimestamp,
    false,
  ),
  of(
    "PROTOBUF_NATIVE",
    Schema.protobufNative(timestampCodec, {
      fileDescriptorSet: descriptors.FileDescriptorSet.encode(TIMESTAMP.root.toDescriptor("proto3")).finish(),
      messageType: "google.protobuf.Timestamp",
    }),
    timestamps,
    theirTimestamp,
  ),
];
