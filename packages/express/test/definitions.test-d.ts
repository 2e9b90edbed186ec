import type { Message, Reader } from "@pulsewire/client";
import { defineRequest, defineTopic, type ValueOf } from "@pulsewire/protocol/topics";
import { z } from "zod";
import type { CreateSse, ExpressPulsar, RequestPulsar, SharedSseOptions } from "../src/index.ts";

/** Compiles for equal types only. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
declare function same<A, B>(isSame: Same<A, B>): true;
declare const pulsar: ExpressPulsar;
declare const own: RequestPulsar;

const orders = defineTopic({ name: "orders", validator: z.object({ at: z.date(), cents: z.number().default(0) }) });
const clicks = defineTopic({ name: "clicks", validator: z.object({ user: z.string() }) });
const price = defineRequest({ name: "price", validator: z.string(), reply: z.number() });
type Order = ValueOf<typeof orders>;
const at = new Date();

pulsar.publish({ topic: orders });
pulsar.publish({ topic: async ({ path }) => (path === "/" ? clicks : orders.named(path)) });
pulsar.publish({ topic: ({ path }) => path, allowTopics: [orders, clicks, "other"] });
pulsar.pull({
  allow: [
    { topic: orders, subscription: "a" },
    { topic: clicks, subscription: "b" },
  ],
  authorize: (_, { topic }) => same<typeof topic, string>(true),
});

pulsar.sse({ topic: orders, filter: ({ value }) => same<typeof value, Order>(true) });
pulsar.sse({ topic: [orders, orders.named("b")], map: ({ value }) => same<typeof value, Order>(true) });
pulsar.sse({ topic: ({ path }) => orders.named(path), filter: ({ value }) => same<typeof value, Order>(true) });
pulsar.sse({ topic: ({ path }) => path, allowTopics: [orders], map: ({ value }) => same<typeof value, Order>(true) });
pulsar.sse.shared({
  topic: async ({ path }) => [orders.named(path)],
  map: ({ value }) => same<typeof value, Order>(true),
});
pulsar.sse({ topic: orders, filter: (message: Message<Order>) => message.hasKey });
pulsar.sse({ topic: "a", filter: (message) => same<typeof message, Message<Uint8Array>>(true) });
pulsar.sse({ topic: ({ body }) => body.topic, filter: (message) => same<typeof message, Message<Uint8Array>>(true) });
pulsar.sse({ topic: JSON.parse(""), filter: (message) => same<typeof message, Message<Uint8Array>>(true) });

await own.publish(orders, { at });
await own.publish("orders", undefined as unknown);
const producer = await own.producer(orders);
await producer.sendMany([{ value: { at } }]);
const reader = await own.reader({ topic: orders, startMessageId: "earliest" });
same<typeof reader, Reader<Order>>(true);

// @ts-expect-error not a date
await own.publish(orders, { at: 1 });
// @ts-expect-error a field is missing
await own.publish(orders, {});
// @ts-expect-error another topic's value
await producer.send({ value: { user: "ada" } });
// @ts-expect-error an unknown field
pulsar.sse({ topic: orders, filter: ({ value }) => value.user === "ada" });
// @ts-expect-error a definition's values are not bytes
pulsar.sse({ topic: orders, filter: (message: Message<Uint8Array>) => message.hasKey });
// @ts-expect-error a name's values are bytes
pulsar.sse({ topic: "orders", filter: (message: Message<Order>) => message.hasKey });
// @ts-expect-error a request is not a topic
pulsar.publish({ topic: price });
// @ts-expect-error a request is not a topic
pulsar.sse({ topic: price });
// @ts-expect-error a request is not a topic
pulsar.pull({ allow: [{ topic: price, subscription: "a" }] });
// @ts-expect-error the gateway does not validate, so it takes only names
pulsar.websocket({ allowTopics: "any", mapTopic: () => orders });
pulsar.websocket({ allowTopics: [orders, clicks, "other"] });

export const wrapper: CreateSse["shared"] = (options) => pulsar.sse.shared(options);

pulsar.sse.shared({
  topic: orders,
  channels: {
    of: ({ value }) => (same<typeof value, Order>(true) ? String(value.cents) : undefined),
    ofKey: (key) => [key],
    for: async ({ params }) => params["user"],
  },
  snapshot: async () => [{ at, cents: 1 }],
});
pulsar.sse.shared({
  topic: "orders",
  channels: { of: ({ key }) => key, for: () => "a" },
  snapshot: () => [{ at }, "text"],
});
// @ts-expect-error a snapshot lists the definition's values
pulsar.sse.shared({ topic: orders, snapshot: () => [{ at: "today", cents: 1 }] });
// @ts-expect-error a channel is a string
pulsar.sse.shared({ topic: orders, channels: { of: ({ value }) => value.cents, for: () => "a" } });
// @ts-expect-error only a shared route has channels
pulsar.sse({ topic: orders, channels: { of: () => "a", for: () => "a" } });
declare const forAnyValue: SharedSseOptions<typeof orders, Message<unknown>>;
pulsar.sse.shared(forAnyValue);
