import { expectTypeOf, test } from "vitest";
import { type Message, type PulsarClient, Schema, type Worker } from "../../src/index.ts";

declare const client: PulsarClient;
declare const flag: boolean;
const place = { topic: "orders", subscription: "billing" };
const schema = Schema.string;

test("gives the handler a value that is not nullable", () => {
  const worker = client.createWorker({
    ...place,
    schema,
    handler: (value, { message, signal, attempt }) => {
      expectTypeOf(value).toEqualTypeOf<string>();
      expectTypeOf(message).toEqualTypeOf<Message<string>>();
      expectTypeOf([signal, attempt] as const).toEqualTypeOf<readonly [AbortSignal, number]>();
    },
  });
  expectTypeOf(worker).toEqualTypeOf<Promise<Worker<string>>>();
  void client.createWorker({ ...place, handler: (value) => expectTypeOf(value).toEqualTypeOf<Uint8Array>() });
});

test("types a dead letter's value, and still fits a plain Worker", async () => {
  const worker = await client.createWorker({ ...place, schema, batch: { maxMessages: 2 }, handler: () => {} });
  worker.on("deadLetter", ({ value }) => expectTypeOf(value).toEqualTypeOf<string | undefined>());
  const bytes: Worker = await client.createWorker({ ...place, handler: (value) => value.byteLength });
  expectTypeOf([worker, bytes]).toExtend<Worker[]>();
});

test("makes the value nullable if allowNull may be true", () => {
  const options = { ...place, schema };
  void client.createWorker({ ...options, allowNull: true, handler: (value) => expectTypeOf(value).toBeNullable() });
  void client.createWorker({ ...options, allowNull: flag, handler: (value) => expectTypeOf(value).toBeNullable() });
  void client.createWorker({ ...options, allowNull: false, handler: (value) => expectTypeOf(value).toBeString() });
  // @ts-expect-error the handler must accept null
  void client.createWorker({ ...options, allowNull: true, handler: (value: string) => value });
});

test("gives a batch handler arrays", () => {
  void client.createWorker({
    ...place,
    schema,
    handler: (values, { messages }) => {
      expectTypeOf(values).toEqualTypeOf<string[]>();
      expectTypeOf(messages).toEqualTypeOf<readonly Message<string>[]>();
    },
    batch: { maxMessages: 10 },
  });
});

test("takes the value's type from the schema, not from the handler", () => {
  // @ts-expect-error without a schema the value is bytes
  void client.createWorker({ ...place, handler: (value: string) => value });
  // @ts-expect-error the schema decodes strings
  void client.createWorker({ ...place, schema, handler: (value: number) => value });
});
