import { type PulsarAdmin, workerTopics } from "@pulsewire/admin";
import { type Producer, type PulsarClient, Schema } from "@pulsewire/client";
import {
  defineRequest,
  defineTopic,
  type InputOf,
  type ReplyOf,
  type TopicDefinition,
  type ValueOf,
} from "@pulsewire/protocol/topics";
import type { Producer as PageProducer, PulsarWebSocketClient } from "@pulsewire/websocket";
import { expectTypeOf, it } from "vitest";
import { z } from "zod";

const validator = z.object({ at: z.date(), cents: z.number().default(1) });
const topic = defineTopic({ name: "orders", validator, key: (order) => order.cents });
const price = defineRequest({ name: "price", validator, reply: z.bigint() });
type Order = { at: Date; cents: number };
const subscription = "s";

declare const client: PulsarClient;
declare const page: PulsarWebSocketClient;
declare const admin: PulsarAdmin;

it("gives consumers the validator's output", async () => {
  expectTypeOf<ValueOf<typeof topic>>().toEqualTypeOf<Order>();
  expectTypeOf(topic).toExtend<TopicDefinition<Order, z.input<typeof validator>>>();
  expectTypeOf<ReplyOf<typeof price>>().toEqualTypeOf<bigint>();
  expectTypeOf(topic.named("other").parse("")).toEqualTypeOf<Order>();
  const consumer = await client.subscribe({ topics: [topic], subscription });
  expectTypeOf((await consumer.receive()).value).toEqualTypeOf<Order | null>();
  expectTypeOf((await (await client.createReader({ topic })).readNext()).value).toEqualTypeOf<Order | null>();
  expectTypeOf((await client.createTableView({ topic })).get("")).toEqualTypeOf<Order | undefined>();
  expectTypeOf((await (await page.createReader({ topic })).readNext()).value).toEqualTypeOf<Order>();
  expectTypeOf((await (await page.subscribe({ topic, subscription })).receive()).value).toEqualTypeOf<Order>();
  await client.createWorker({ topic, subscription, handler: (order) => expectTypeOf(order).toEqualTypeOf<Order>() });
  const batch = { maxMessages: 2, maxWaitMs: 1 };
  await client.createWorker({ topic, subscription, batch, handler: (all) => all[0]?.at.getTime() });
  await admin.declareTopics([topic, price, { topic, partitions: 2 }, ...workerTopics({ topic, subscription })]);
});

it("lets publishers omit defaults, and refuses wrong values", async () => {
  const [one, other] = [await client.createProducer({ topic }), await page.createProducer({ topic })];
  expectTypeOf(one).toExtend<Producer<InputOf<typeof topic>>>();
  expectTypeOf(one).toExtend<Producer<Order>>();
  expectTypeOf(other).toExtend<PageProducer<Order>>();
  await one.send({ value: { at: new Date() } });
  await other.send({ value: { at: new Date() } });
  // @ts-expect-error not a date
  await one.send({ value: { at: "today" } });
  // @ts-expect-error not a date
  await other.send({ value: { at: "today" } });
});

it("refuses what does not fit the definition", async () => {
  // @ts-expect-error another type of value
  await client.createWorker({ topic, subscription, handler: (order: { cents: string }) => order });
  // @ts-expect-error another schema
  await client.createProducer({ topic, schema: Schema.string });
  // @ts-expect-error a request
  await client.createProducer({ topic: price });
  // @ts-expect-error not a definition
  await page.createReader({ topic: { name: "orders" } });
  // @ts-expect-error may be undefined
  await client.createProducer({ topic: process.env["TOPIC"] });
  // @ts-expect-error no such field
  defineTopic({ name: "orders", validator, key: (order) => order.customer });
  // @ts-expect-error the validator rejects its own output
  defineTopic({ name: "lengths", validator: z.string().transform((text) => text.length) });
});
