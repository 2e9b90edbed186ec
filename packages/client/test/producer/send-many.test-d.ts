import { expectTypeOf, test, vi } from "vitest";
import {
  type BulkProducer,
  type CallOptions,
  type MessageId,
  type Producer,
  type ProducerOptions,
  PulsarClient,
  Schema,
} from "../../src/index.ts";

declare const client: PulsarClient;
declare const mock: Producer<unknown>;
declare function wrap<T>(producer: Producer<T>): Producer<T>;

test("createProducer() returns a producer with a typed sendMany()", async () => {
  const producer = await client.createProducer({ topic: "t", schema: Schema.string });
  expectTypeOf(producer).toExtend<BulkProducer<string>>();
  expectTypeOf(await producer.sendMany([{ value: "a" }])).toEqualTypeOf<MessageId[]>();
  await producer.sendMany([{ value: new Uint8Array(), schema: Schema.bytes }]);
  // @ts-expect-error the value must match the schema
  await producer.sendMany([{ value: 1 }]);
});

test("a mock or an override may return a producer without sendMany()", () => {
  vi.spyOn(client, "createProducer").mockResolvedValue(mock);
  client.createProducer = async <T>() => mock as Producer<T>;
  const create = client.createProducer.bind(client);
  client.createProducer = async (options, call) => wrap(await create(options, call));
  class Wrapping extends PulsarClient {
    override async createProducer<T = Uint8Array>(
      options: ProducerOptions<T>,
      call?: CallOptions,
    ): Promise<Producer<T>> {
      return wrap(await super.createProducer(options, call));
    }
  }
  expectTypeOf<Wrapping>().toExtend<PulsarClient>();
});
