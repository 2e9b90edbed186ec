import { expectTypeOf, test } from "vitest";
import { type MessageId, type Producer, type PulsarClient, Schema } from "../../src/index.ts";

declare const client: PulsarClient;

test("createProducer() returns a producer with a typed sendMany()", async () => {
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  expectTypeOf(producer).toExtend<Producer<string>>();
  expectTypeOf(await producer.sendMany([{ value: "a" }])).toEqualTypeOf<MessageId[]>();
  await producer.sendMany([{ value: new Uint8Array(), schema: Schema.bytes }]);
  // @ts-expect-error the value must match the schema
  await producer.sendMany([{ value: 1 }]);
});
