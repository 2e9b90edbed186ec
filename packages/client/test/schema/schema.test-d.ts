import * as v from "valibot";
import { z } from "zod";
import {
  type Consumer,
  type GenericRecord,
  type KeyValue,
  type Message,
  type Producer,
  type PulsarClient,
  type Reader,
  Schema,
} from "../../src/index.ts";

declare const client: PulsarClient;

/** Compiles for equal types only. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
declare function same<A, B>(isSame: Same<A, B>): void;
type ValueOf<S> = S extends Schema<infer T> ? T : never;

const reading = Schema.avro({
  type: "record",
  name: "Reading",
  fields: [
    { name: "host", type: "string" },
    { name: "value", type: ["null", "long"], default: null },
    { name: "kind", type: { type: "enum", name: "Kind", symbols: ["hot", "cold"] } },
    { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
    { name: "tags", type: { type: "map", values: { type: "array", items: "int" } } },
    { name: "next", type: ["null", "Reading"], default: null },
    { name: "either", type: ["int", "string"] },
  ],
});

interface Reading {
  host: string;
  value: bigint | null;
  kind: "hot" | "cold";
  at: Date;
  tags: Record<string, number[]>;
  next: unknown;
  either: unknown;
}

same<ValueOf<typeof reading>, Reading>(true);

const jsonUser = Schema.json({
  definition: {
    type: "record",
    name: "User",
    fields: [
      { name: "id", type: "long" },
      { name: "name", type: ["null", "string"], default: null },
    ],
  },
});
export const users: readonly ValueOf<typeof jsonUser>[] = [
  { id: 1 },
  { id: 1n, name: null },
  // @ts-expect-error name must be a string
  { id: 1, name: 5 },
  // @ts-expect-error id is required
  { name: "a" },
];

const order = Schema.json({ validator: z.object({ id: z.int(), state: z.enum(["new", "paid"]).default("new") }) });
same<ValueOf<typeof order>, { id: number; state: "new" | "paid" }>(true);
same<ValueOf<ReturnType<typeof userOf>>, { name: string }>(true);
const userOf = () => Schema.json({ validator: v.object({ name: v.string() }), definition: false });

// @ts-expect-error the validator does not accept its own output
Schema.json({ validator: z.string().transform((text) => text.length), definition: false });

interface Named {
  readonly type: string;
}
same<ValueOf<ReturnType<typeof named>>, Named>(true);
const named = () => Schema.avro<Named>({ type: "record", name: "Named", fields: [] });

export async function typesGoFromSendToValue(): Promise<void> {
  const producer = await client.createProducer({ topic: "t", schema: reading });
  const asReceived: Producer<Reading> = producer;
  const send = async <T>(to: Producer<T>, value: T) => to.send({ value });
  const received = {} as Reading;
  const sampleOf = <T>(_: Producer<T>): T => ({}) as T;
  const inferred = sampleOf(producer);
  same<typeof inferred, Reading>(true);
  const open = <T>(schema: Schema<T>): Promise<Producer<T>> => client.createProducer({ topic: "t", schema });
  await open(reading);
  await send(asReceived, received);
  await producer.send({ value: { ...received, value: 5, at: Date.now() } });
  await producer.sendMany([{ value: { ...received, value: 5, at: Date.now() } }]);
  // @ts-expect-error a long is not a string
  await producer.send({ value: { ...received, value: "5" } });
  await (await client.createProducer({ topic: "t", schema: Schema.int64 })).send({ value: 5 });
  const explicit = await client.createProducer<Reading>({ topic: "t", schema: reading });
  same<(typeof explicit)["send"], Producer<Reading>["send"]>(true);
  const plain = await client.createProducer({ topic: "t" });
  same<(typeof plain)["send"], Producer<Uint8Array>["send"]>(true);
  const consumer = await client.subscribe({ topic: "t", subscription: "s", schema: reading });
  same<typeof consumer, Consumer<Reading>>(true);
  const message = await consumer.receive();
  same<typeof message, Message<Reading>>(true);
  for await (const { value } of consumer) same<typeof value, Reading | null>(true);
  const reader = await client.createReader({ topic: "t", startMessageId: "earliest", schema: Schema.int64 });
  same<typeof reader, Reader<bigint>>(true);
  await client.subscribe({
    topic: "t",
    subscription: "s",
    schema: Schema.keyValue(Schema.string, order),
    messageListener: ({ value }) => {
      same<typeof value, KeyValue<string, { id: number; state: "new" | "paid" }> | null>(true);
    },
  });
  const any = await client.subscribe({ topic: "t", subscription: "s", schema: Schema.autoConsume });
  same<typeof any, Consumer<GenericRecord>>(true);

  const texts = await client.createProducer({ topic: "t", schema: Schema.string });
  same<(typeof texts)["send"], Producer<string>["send"]>(true);
  await texts.send({ value: "text" });
  await texts.send({ value: 5n, schema: Schema.int64 });
  // @ts-expect-error the value must be a string
  await texts.send({ value: 5n });
  // @ts-expect-error the schema is for another type
  await texts.send({ value: "text", schema: Schema.int64 });
}
