import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const Event = z.object({
  at: z.date(),
  seenAt: z.date().default(() => new Date()),
  count: z.bigint().default(0n),
  metadata: z.record(z.string(), z.unknown()).default({ a: [1] }),
  headers: z.object({ "content-type": z.string() }).default({ "content-type": "a" }),
  "request-id": z.string(),
  anything: z.any().default("a"),
  json: z.json().optional(),
  point: z.tuple([z.number(), z.string()]),
  list: z.union([z.array(z.string()), z.array(z.object({ a: z.int() }))]),
});
const event = Event.parse({
  at: new Date(0),
  "request-id": "r",
  json: { a: [[1]] },
  point: [1, "a"],
  list: [{ a: 1 }],
});

onEachBroker("definitions derived from validators", (behaviour) => {
  behaviour("registers everyday fields, and adds one with a default", async ({ connect, topic }) => {
    const client = connect();
    const producer = await client.createProducer({ topic, schema: Schema.json({ validator: Event }) });
    const schema = Schema.json({
      validator: Event.extend({ paidAt: z.date().default(new Date(5)), extra: z.unknown().optional() }),
    });
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const generic = await client.subscribe({ topic, subscription: "g", schema: Schema.autoConsume });
    await client.createProducer({ topic, schema });
    await producer.send({ value: event });
    expect((await consumer.receive({ timeoutMs: 20_000 })).value).toEqual({ ...event, paidAt: new Date(5) });
    expect((await generic.receive({ timeoutMs: 20_000 })).value?.value).toMatchObject({ "request-id": "r" });
  });

  behaviour("registers a value that is not a record", async ({ connect, topic }) => {
    const client = connect();
    const cases: [z.ZodType, unknown][] = [
      [z.record(z.string(), z.unknown()), { a: [1] }],
      [z.unknown(), { a: [1] }],
      [z.array(z.date()), [new Date(0)]],
      [z.string(), "a"],
    ];
    for (const [index, [validator, value]] of cases.entries()) {
      const options = { topic: `${topic}-${index}`, schema: Schema.json({ validator: validator as z.ZodUnknown }) };
      await client.createProducer(options);
      const consumer = await client.subscribe({ ...options, subscription: "s" });
      await (await client.createProducer(options)).send({ value });
      expect((await consumer.receive({ timeoutMs: 20_000 })).value).toEqual(value);
    }
  });
});
