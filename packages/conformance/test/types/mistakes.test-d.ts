// Each directive quotes the compiler's error. `compiler-errors.test.ts` checks the quotes.
import type { PulsarClient } from "@pulsewire/client";
import type { ExpressPulsar, RequestPulsar } from "@pulsewire/express";
import { type PulsarClientProxy, PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";

declare const client: PulsarClient;
declare const pulsar: ExpressPulsar;
declare const own: RequestPulsar;
declare const proxy: PulsarClientProxy;

const items = z.array(z.object({ sku: z.string() })).optional();
const validator = z.object({ id: z.string(), cents: z.number(), state: z.enum(["new", "paid"]).optional(), items });
const topic = defineTopic({ name: "orders", validator });
const price = defineRequest({ name: "price", validator, reply: z.object({ total: z.number() }) });
type Order = z.output<typeof validator>;
const batch = { maxMessages: 10 };

// @ts-expect-error Property 'customer' does not exist
defineTopic({ name: "orders", validator, key: (order) => order.customer });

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
// @ts-expect-error body.cents is missing, and amount is unknown
pulsar.publish({ topic, body: ({ body }) => ({ id: body.id, amount: body.cents }) });
// @ts-expect-error body.id does not match
pulsar.publish({ topic, body: async () => ({ id: 1, cents: 1 }) });
// @ts-expect-error body.cents does not match
pulsar.publish({ topic, body: ({ path }) => ({ id: path, cents: [5] }) });
// @ts-expect-error body.state does not match
pulsar.publish({ topic, body: async ({ path }) => ({ id: path, cents: 1, state: "payed" as const }) });
// @ts-expect-error body.items[].sku is missing
pulsar.publish({ topic, body: () => ({ id: "a", cents: 1, items: [{ name: "tea" }] }) });
// @ts-expect-error body.cents is missing
pulsar.publish({ topic: ({ path }) => topic.named(path), body: ({ path }) => ({ id: path, cent: 1 }) });
// @ts-expect-error body does not match
pulsar.publish({ topic, body: ({ body }) => JSON.stringify(body) });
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
