// The type check runs these assertions.
import { applyDecorators } from "@nestjs/common";
import { Ctx, Payload, type ReadPacket, type WritePacket } from "@nestjs/microservices";
import { defineRequest, defineTopic, type ValueOf } from "@pulsewire/protocol/topics";
import { type Observable, of } from "rxjs";
import { expectTypeOf, it } from "vitest";
import { z } from "zod";
import {
  type PulsarBatchContext,
  PulsarClientProxy,
  type PulsarContext,
  PulsarEvent,
  type PulsarFeature,
  type PulsarHandlerConfig,
  type PulsarHandlerOptions,
  PulsarKey,
  PulsarModule,
  type PulsarPattern,
  PulsarRequest,
  type PulsarServerOptions,
} from "../src/index.ts";

const orders = defineTopic({ name: "orders", validator: z.object({ id: z.number(), note: z.string().default("") }) });
const either = defineTopic({ name: "either", validator: z.union([z.string(), z.number()]) });
const reply = z.object({ cents: z.number(), tax: z.number().default(0) });
const price = defineRequest({ name: "price", validator: z.object({ apples: z.number() }), reply });
const reset = defineRequest({ name: "reset", validator: z.object({}), reply: z.void() });
type Order = ValueOf<typeof orders>;
const batch = { maxMessages: 2 };
const shared: PulsarHandlerOptions = {};

it("checks an event handler's payload", () => {
  class Handlers {
    @PulsarEvent(orders) exact(@Payload() _order: Order, @PulsarKey() _key: string) {}
    @PulsarEvent(orders, { ordering: "key" }) fewerFields(@Payload() _order: { id: number }) {}
    @PulsarEvent([orders, orders.named("old")]) list(_order?: Order) {}
    @PulsarEvent(orders) none() {}
    @PulsarEvent(orders) context(@Ctx() _context: PulsarContext) {}
    @PulsarEvent(orders) contextFirst(@Ctx() _context: PulsarContext, @Payload() _order: Order) {}
    @PulsarEvent(orders, { batch }) batch(@Ctx() _context: PulsarBatchContext, @Payload() _orders: readonly Order[]) {}
    @PulsarEvent(orders, shared) maybeBatch(_orders: Order[]) {}
    @PulsarEvent(orders, shared) maybeSingle(_order: Order) {}
    @applyDecorators(PulsarEvent(orders), PulsarRequest(price)) composed() {}
    // @ts-expect-error
    @PulsarEvent(orders) wrongField(@Payload() _order: { id: string }) {}
    // @ts-expect-error
    @PulsarEvent(orders) moreFields(@Payload() _order: Order & { paid: boolean }) {}
    // @ts-expect-error
    @PulsarEvent(either) oneKind(_value: string) {}
    // @ts-expect-error
    @PulsarEvent(orders) wrongAfterContext(@Ctx() _context: PulsarContext, @Payload() _order: string) {}
    // @ts-expect-error
    @PulsarEvent(orders, { batch }) noArray(_order: Order) {}
    // @ts-expect-error
    @PulsarEvent(orders) noBatch(_orders: Order[]) {}
    // @ts-expect-error
    @PulsarEvent(orders, shared) neither(_order: string) {}
    // @ts-expect-error
    @PulsarEvent(orders, { ordering: "keys" }) wrongOption() {}
    // @ts-expect-error
    @PulsarEvent([orders, "other"]) mixed() {}
    // @ts-expect-error
    @PulsarEvent(price) request() {}
  }
  expectTypeOf(Handlers).toBeConstructibleWith();
});

it("checks a request handler's payload and reply", () => {
  class Handlers {
    @PulsarRequest(price) value({ apples }: { apples: number }) {
      return { cents: apples };
    }
    @PulsarRequest(price) async promise() {
      return { cents: 1 };
    }
    @PulsarRequest(price) async stream() {
      return of({ cents: 1 });
    }
    @PulsarRequest(reset) async nothing() {}
    // @ts-expect-error
    @PulsarRequest(price) wrongPayload(_order: Order) {
      return { cents: 1 };
    }
    // @ts-expect-error
    @PulsarRequest(price) async wrongPromise() {
      return { cents: "1" };
    }
    // @ts-expect-error
    @PulsarRequest(price) wrongStream() {
      return of(1);
    }
    // @ts-expect-error
    @PulsarRequest(price) noReply() {}
    // @ts-expect-error
    @PulsarRequest(orders) topic() {}
  }
  expectTypeOf(Handlers).toBeConstructibleWith();
});

it("checks the proxy's values and replies", () => {
  expectTypeOf(async (proxy: PulsarClientProxy) => {
    await proxy.publishTo(orders, { id: 1 }, { properties: { a: "b" } });
    expectTypeOf(await proxy.requestFrom(price, { apples: 1 })).toEqualTypeOf<z.output<typeof reply>>();
    expectTypeOf(proxy.streamFrom(price, { apples: 1 })).toEqualTypeOf<Observable<z.output<typeof reply>>>();
    // @ts-expect-error
    await proxy.publishTo(orders, { id: "1" });
    // @ts-expect-error
    await proxy.requestFrom(price, {});
    // @ts-expect-error
    await proxy.publishTo(price, { apples: 1 });
    // @ts-expect-error
    await proxy.requestFrom(orders, { id: 1 });
    // @ts-expect-error
    PulsarModule.forFeature([{ producer: { topic: price } }]);
  }).toBeFunction();
});

it("keeps the types of programs without definitions", () => {
  expectTypeOf(PulsarEvent({ kind: "topic", name: "x" })).toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarEvent(JSON.parse('"any"'), { batch })).toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarRequest(JSON.parse('"any"'))).toEqualTypeOf<MethodDecorator>();
  expectTypeOf<Extract<PulsarFeature, { producer: object }>["producer"]["topic"]>().toBeString();
  expectTypeOf((options: PulsarServerOptions): string | undefined => options.declareTopics?.topics?.[0]?.topic);
  expectTypeOf(({ topics = [] }: PulsarHandlerConfig): (PulsarPattern | RegExp)[] => [topics].flat());
  class Traced extends PulsarClientProxy {
    protected override publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void {
      return super.publish(packet, callback);
    }
  }
  expectTypeOf<Traced>().toExtend<PulsarClientProxy>();
});
