// Each directive quotes the compiler's error. `compiler-errors.test.ts` checks the quotes.
import type { PulsarClient } from "@pulsewire/client";
import type { ExpressPulsar, RequestPulsar } from "@pulsewire/express";
import { type PulsarClientProxy, PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { defineRequest, defineTopic, type InputOf } from "@pulsewire/protocol/topics";
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";

declare const client: PulsarClient;
declare const pulsar: ExpressPulsar;
declare const own: RequestPulsar;
declare const proxy: PulsarClientProxy;
declare const signal: AbortSignal;

const items = z.array(z.object({ sku: z.string() })).optional();
const validator = z.object({ id: z.string(), cents: z.number(), state: z.enum(["new", "paid"]).optional(), items });
const topic = defineTopic({ name: "orders", validator });
const price = defineRequest({ name: "price", validator, reply: z.object({ total: z.number() }) });
type Order = z.output<typeof validator>;
const subscription = "billing";
const batch = { maxMessages: 10 };
const handler = (order: Order) => order.id;

// @ts-expect-error Property 'customer' does not exist
defineTopic({ name: "orders", validator, key: (order) => order.customer });

// @ts-expect-error Property 'subscription' is missing
await client.createWorker({ topic, handler: (order) => order.id });
// @ts-expect-error Property 'subscription' is missing
await client.createWorker({ topics: [topic], handler });
// @ts-expect-error Property 'subscription' is missing
await client.createWorker({ topic, batch, handler: (orders) => orders.length });
// @ts-expect-error Property 'handler' is missing
await client.createWorker({ topic, subscription });
// @ts-expect-error 'subscriptionName' does not exist
await client.createWorker({ topic, subscriptionName: "billing", handler });
// @ts-expect-error 'concurency' does not exist
await client.createWorker({ topic, subscription, concurency: 2, handler }, { signal });
// @ts-expect-error '"keys"' is not assignable
await client.createWorker({ topic, subscription, ordering: "keys", handler: (order) => order.id });
// @ts-expect-error 'tries' does not exist
await client.createWorker({ topic, subscription, retry: { tries: 3 }, handler });
// @ts-expect-error Property 'amount' does not exist
await client.createWorker({ topic, subscription, handler: (order) => order.amount });
// @ts-expect-error cents: string
await client.createWorker({ topic, subscription, handler: (order: { cents: string }) => order });
// @ts-expect-error parameters 'order' and 'values'
await client.createWorker({ topic, subscription, batch, handler });
// @ts-expect-error parameters 'orders' and 'value'
await client.createWorker({ topic, subscription, handler: (orders: Order[]) => orders });
// @ts-expect-error 'size' does not exist
await client.createWorker({ topic, subscription, batch: { size: 10 }, handler: (orders) => orders.length });
// @ts-expect-error 'BatchOptions'
await client.createWorker({ topic, subscription, batch: 10, handler: (orders) => orders.length });
// @ts-expect-error 'order' is possibly 'null'
await client.createWorker({ topic, subscription, allowNull: true, handler: (order) => order.id });

// @ts-expect-error 'sendTimeout' does not exist
await client.createProducer({ topic, sendTimeout: 1 });
// @ts-expect-error Type 'RequestDefinition<
await client.createProducer({ topic: price });
// @ts-expect-error '"first"' is not assignable
await client.createReader({ topic, startMessageId: "first" });
// @ts-expect-error 'start' does not exist
await client.createReader({ topic, start: "earliest" });

// @ts-expect-error 'authorise' does not exist
pulsar.publish({ topic, authorise: () => true });
// @ts-expect-error '"stored"' is not assignable
pulsar.publish({ topic, wait: "stored" });
// @ts-expect-error FromRequest<string | undefined>
pulsar.publish({ topic, key: "id" });
// @ts-expect-error 'amount' does not exist
pulsar.publish({ topic, body: ({ body }): InputOf<typeof topic> => ({ id: body.id, amount: body.cents }) });
// @ts-expect-error body.id does not match
pulsar.publish({ topic: defineTopic({ name: "a", validator: type({ id: "string" }) }), body: () => ({ id: 1 }) });
pulsar.publish({
  topic: defineTopic({ name: "a", validator: v.object({ id: v.optional(v.string()) }) }),
  // @ts-expect-error body.id does not match
  body: () => ({ id: 1 }),
});
pulsar.publish({
  topic: defineTopic({ name: "a", validator: validator.extend({ cents: z.number().catch(0) }) }),
  // @ts-expect-error body.id does not match
  body: () => ({ id: 1 }),
});
// @ts-expect-error body.id does not match
pulsar.publish({ topic, body: async () => ({ id: 1, cents: 1 }) });
// @ts-expect-error body.cents does not match
pulsar.publish({ topic, body: ({ path }) => ({ id: path, cents: [5] }) });
// @ts-expect-error body.state does not match
pulsar.publish({ topic, body: async ({ path }) => ({ id: path, cents: 1, state: "payed" as const }) });
// @ts-expect-error body.items[].sku does not match
pulsar.publish({ topic, body: () => ({ id: "a", cents: 1, items: [{ sku: 1 }] }) });
// @ts-expect-error body.cents does not match
pulsar.publish({ topic: ({ path }) => topic.named(path), body: ({ path }) => ({ id: path, cents: true }) });
// @ts-expect-error body does not match
pulsar.publish({ topic, body: ({ body }) => JSON.stringify(body) });
// Not a mistake: the route also applies `whenMissing`.
const renamed = defineTopic({ name: "orders", validator, whenMissing: { cents: (stored) => stored.amount } });
pulsar.publish({ topic: renamed, body: () => ({ id: "a", amount: 1 }) });
pulsar.publish({ topic: renamed, body: () => ({ id: "a", amount: 1, cents: undefined }) });
// @ts-expect-error Property 'amount' does not exist
pulsar.sse({ topic, filter: ({ value }) => value.amount > 0 });
// @ts-expect-error 'heartbeat' does not exist
pulsar.sse({ topic, heartbeat: 1 });
// @ts-expect-error Property 'for' is missing
pulsar.sse.shared({ topic, channels: { of: ({ value }) => value.id } });
// @ts-expect-error Property 'subscription' is missing
pulsar.pull({ allow: [{ topic }] });
// @ts-expect-error Property 'cents' is missing
await own.publish(topic, { id: "a" });

export class Handlers {
  // @ts-expect-error 'concurency' does not exist
  @PulsarEvent(topic, { concurency: 2 }) option(_order: Order) {}
  // @ts-expect-error 'concurency' does not exist
  @PulsarEvent("orders", { concurency: 2 }) named(_order: Order) {}
  // @ts-expect-error '"keys"' is not assignable
  @PulsarEvent(topic, { ordering: "keys" }) value(_order: Order) {}
  // @ts-expect-error 'size' does not exist
  @PulsarEvent(topic, { batch: { size: 10 } }) batchOption(_orders: Order[]) {}
  // @ts-expect-error "mismatched field": "cents"
  @PulsarEvent(topic) field(_order: { id: string; cents: string }) {}
  // @ts-expect-error "mismatched field": "amount"
  @PulsarEvent(topic, { batch }) batchField(_orders: { id: string; amount: number }[]) {}
  // @ts-expect-error must accept
  @PulsarEvent(topic, { batch }) single(_order: Order) {}
  // @ts-expect-error 'concurency' does not exist
  @PulsarRequest(price, { concurency: 2 }) requestOption() {
    return { total: 1 };
  }
  // @ts-expect-error "mismatched field": "total"
  @PulsarRequest(price) async reply() {
    return { total: "1" };
  }
}
// @ts-expect-error 'amount' does not exist
await proxy.publishTo(topic, { id: "a", amount: 1 });
