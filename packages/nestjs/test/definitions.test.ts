import { Controller, Module, type ModuleMetadata } from "@nestjs/common";
import { EventPattern, MessagePattern, Payload } from "@nestjs/microservices";
import { Test } from "@nestjs/testing";
import { type Producer, type Reader, Schema } from "@pulsewire/client";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { EMPTY, lastValueFrom, of, toArray } from "rxjs";
import { afterEach, beforeEach, describe, expect, it, type TestContext } from "vitest";
import { z } from "zod";
import { clientTopics, serverTopics } from "../src/admin/index.ts";
import {
  getProducerToken,
  getReaderToken,
  getTableViewToken,
  type PulsarClientProxyOptions,
  PulsarEvent,
  type PulsarHandlerOptions,
  PulsarKey,
  PulsarModule,
  PulsarRecord,
  PulsarRequest,
  PulsarServer,
  type PulsarServerOptions,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";
import { createProxy, listen } from "./support.ts";

const pulsar = usePulsar({ beforeEach, afterEach });

const Order = z.object({ customer: z.string().trim(), at: z.date(), cents: z.bigint() });
type Order = z.output<typeof Order>;
const key = ({ customer }: Order): string => customer;
const orders = defineTopic({ name: "orders", validator: Order, key });
const others = defineTopic({ name: "orders", validator: Order });
const echo = defineRequest({ name: "echo", validator: Order, reply: Order, key });
const order: Order = { customer: "a", at: new Date(5), cents: 7n };
const asJson = { customer: "a", at: order.at.toISOString(), cents: 7 };
const invalid = { ...order, customer: 1 } as never;

type ServerOptions = Partial<PulsarServerOptions>;
type Handler = [pattern: unknown, handle: (data: Order) => unknown, isEvent?: boolean, options?: PulsarHandlerOptions];

const serverOf = (options?: ServerOptions) =>
  new PulsarServer({ client: pulsar.client, subscription: "s", subscriptionInitialPosition: "Earliest", ...options });
const proxyOf = (test: TestContext, options?: Partial<PulsarClientProxyOptions>) =>
  createProxy(test, { client: pulsar.client, ...options });
const stored = (topic: string) => pulsar.broker.topics.get(topic).messages();

async function serve(test: TestContext, handlers: Handler[], options?: ServerOptions): Promise<void> {
  const server = serverOf(options);
  test.onTestFinished(() => server.close());
  for (const [pattern, handle, isEvent, own] of handlers) {
    const extras = { ...own };
    for (const each of [pattern].flat()) server.addHandler(each, async (data: Order) => handle(data), isEvent, extras);
  }
  await listen(server);
}

async function start(test: TestContext, metadata: ModuleMetadata) {
  const module = await Test.createTestingModule(metadata).compile();
  const app = module.createNestMicroservice({ strategy: serverOf(), logger: false });
  test.onTestFinished(() => app.close());
  await app.listen();
  return app;
}

it("supplies a renamed field to event, batch and request handlers", async (test) => {
  const renamed = {
    validator: z.object({ amount: z.bigint(), cents: z.bigint() }),
    whenMissing: { amount: (stored: { cents: number }) => stored.cents },
  };
  const before = z.object({ cents: z.bigint() });
  const events = defineTopic({ name: "orders", ...renamed });
  const seen: unknown[] = [];
  await serve(test, [
    [events, (value) => seen.push(value), true],
    [events, (values) => seen.push(values), true, { subscription: "batch", batch: { maxMessages: 1 } }],
    [defineRequest({ name: "echo", ...renamed, reply: before }), (value) => seen.push(value) && value],
  ]);
  const proxy = proxyOf(test);
  await proxy.publishTo(defineTopic({ name: "orders", validator: before }), { cents: 5n });
  await lastValueFrom(proxy.send(defineRequest({ name: "echo", validator: before, reply: before }), { cents: 5n }));
  await pulsar.waitUntilHandled(events);
  expect(seen.flat()).toEqual(Array(3).fill({ amount: 5n, cents: 5n }));
});

describe("events", () => {
  it("reach every kind of handler with their dates, bigints and key", async (test) => {
    const seen: Record<string, unknown> = {};
    @Controller()
    class Orders {
      @PulsarEvent(orders) own(@Payload() value: Order, @PulsarKey() key: string) {
        seen["own"] = [value, key];
      }
      @PulsarEvent(orders, { batch: { maxMessages: 1 } }) batch(values: Order[]) {
        seen["batch"] = values;
      }
      @EventPattern(orders, { subscription: "nest" }) nest(value: Order) {
        seen["nest"] = value;
      }
      @PulsarEvent("orders") named(value: unknown) {
        seen["named"] = value;
      }
      @PulsarEvent({ name: "orders" }) object(value: unknown) {
        seen["object"] = value;
      }
    }
    await start(test, { controllers: [Orders] });
    await proxyOf(test).publishTo(orders, { ...order, customer: " a " }, { properties: { from: "test" } });
    await pulsar.emit({ name: "orders" }, 1);
    await Promise.all([pulsar.waitUntilHandled(orders), pulsar.waitUntilHandled({ name: "orders" })]);
    expect(seen).toEqual({ own: [order, "a"], batch: [order], nest: order, named: order, object: 1 });
    expect(await stored("orders")).toMatchObject([{ properties: { from: "test" } }]);
  });

  it("are dead-lettered without a call if they are invalid or null", async (test) => {
    const seen: unknown[] = [];
    await serve(test, [[orders, (value) => seen.push(value), true]], { retry: { minDelayMs: 30_000 } });
    await pulsar.emit(orders, order);
    await pulsar.emit("orders", invalid);
    await pulsar.emit(orders, new PulsarRecord(null, { key: "a" }));
    await pulsar.waitUntilHandled(orders, "s", { skipDelays: false });
    const reasons = (await pulsar.deadLetters(orders, "s")).map(({ properties }) => properties["pw-reason"]);
    expect(reasons.join()).toMatch(/customer: .*expected string/);
    expect(reasons.join()).toMatch(/received null/);
    expect(reasons.map((reason) => reason?.match(/failed to decode/g)?.length)).toEqual([1, 1]);
    expect(seen).toEqual([order]);
  });

  it("may be null if the validator accepts that", async (test) => {
    const nullable = defineTopic({ name: "orders", validator: Order.nullable() });
    const seen: unknown[] = [];
    await serve(test, [[nullable, (value) => seen.push(value), true]]);
    await proxyOf(test).publishTo(nullable, null, { key: "a" });
    await pulsar.waitUntilHandled(nullable);
    expect(seen).toEqual([null]);
  });

  it("are validated even if the proxy has used the name", async (test) => {
    const proxy = proxyOf(test);
    await lastValueFrom(proxy.emit("orders", order));
    await expect(proxy.publishTo(orders, invalid)).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
    await expect(proxy.publishTo(orders, order, { key: "b" })).rejects.toThrow(/definition sets it/);
    await proxy.publishTo(others, order, { key: "b" });
    expect(await stored("orders")).toHaveLength(2);
  });

  it.for([
    [{}, 16],
    [{ batchingMaxMessages: 3 }, 3],
  ] as const)("are batched by key with %j", async ([settings, size], test) => {
    const events = ["b", ...Array<string>(size + 1).fill("a")].map((customer) => ({ ...order, customer }));
    const proxy = proxyOf(test, { producers: { [orders.name]: settings } });
    const receipts = await lastValueFrom(proxy.emitBatch(orders, events));
    expect(receipts.map(({ messageId }) => Number(messageId.entry))).toEqual([0, ...Array(size).fill(1), 2]);
  });

  it("join a handler's transaction", async (test) => {
    const proxy = proxyOf(test);
    const invoices = orders.named("invoices");
    const bill = async (value: Order): Promise<void> => {
      await proxy.publishTo(invoices, value);
      if (value.customer === "b") throw new Error("declined");
    };
    await using consumer = await pulsar.client.subscribe({ topic: invoices, subscription: "s" });
    await serve(test, [[orders, bill, true, { transactional: true, concurrency: 1, retry: { maxAttempts: 1 } }]]);
    for (const customer of "ba") await proxy.publishTo(orders, { ...order, customer });
    expect((await consumer.receive()).value).toEqual(order);
  });
});

describe("requests", () => {
  it("keep dates and bigints, also in streams and with Nest's own API", async (test) => {
    const twice = echo.named("twice");
    @Controller()
    class Echo {
      @MessagePattern(echo) echo(value: Order) {
        return value;
      }
      @PulsarRequest(twice) twice(value: Order) {
        return of(value, { ...value, cents: value.cents * 2n });
      }
    }
    await start(test, { controllers: [Echo] });
    const proxy = proxyOf(test);
    const doubled = { ...order, cents: 14n };
    expect(await pulsar.send(echo, order)).toEqual(order);
    expect(await proxy.requestFrom(twice, order)).toEqual(doubled);
    expect(await lastValueFrom(proxy.streamFrom(twice, order).pipe(toArray()))).toEqual([order, doubled]);
  });

  it("fail on either side if they are invalid", async (test) => {
    await serve(test, [[echo, () => order]]);
    const message = expect.stringMatching(/customer: .*expected string/);
    await expect(proxyOf(test).requestFrom(echo, invalid)).rejects.toMatchObject({
      code: "SCHEMA_SERIALIZATION",
      message,
    });
    await expect(pulsar.send("echo", invalid)).rejects.toEqual({ status: "error", message });
  });

  it.for([[invalid], [null], [undefined]])("fail on either side if the reply is %o", async ([reply], test) => {
    await serve(test, [
      [echo, () => reply],
      ["named", () => reply],
    ]);
    const message = expect.stringMatching(/^invalid reply.*expected/);
    await expect(pulsar.send("echo", order)).rejects.toEqual({ status: "error", message });
    await expect(proxyOf(test).requestFrom(echo.named("named"), order)).rejects.toMatchObject({
      code: "SCHEMA_SERIALIZATION",
      message,
    });
  });

  it("may have no reply if the validator accepts that, or in a stream", async (test) => {
    const save = defineRequest({ name: "save", validator: Order, reply: z.void() });
    await serve(test, [
      [save, () => {}],
      [echo, () => EMPTY],
    ]);
    const proxy = proxyOf(test);
    expect(await proxy.requestFrom(save, order)).toBeUndefined();
    expect(await lastValueFrom(proxy.streamFrom(echo, order).pipe(toArray()))).toEqual([]);
    await expect(proxy.requestFrom(echo, order)).rejects.toThrow(/invalid reply/);
  });
});

describe.for([
  ["no schema", undefined],
  ["the validator's schema", Schema.json({ validator: Order }) as Schema<unknown>],
] as const)("a running peer with the name and %s", ([, schema]) => {
  it("handles a definition's events and requests", async (test) => {
    const seen: unknown[] = [];
    await serve(
      test,
      [
        ["orders", (value) => seen.push(value), true],
        ["echo", (value) => value],
      ],
      { schema },
    );
    const proxy = proxyOf(test);
    await proxy.publishTo(orders, order);
    expect(await proxy.requestFrom(echo, order)).toEqual(order);
    await pulsar.waitUntilHandled(orders);
    expect(seen).toEqual([schema ? order : asJson]);
  });

  it("calls a definition's handlers", async (test) => {
    const seen: unknown[] = [];
    const proxy = proxyOf(test, { producer: { schema } });
    await lastValueFrom(proxy.emit("orders", order));
    await serve(test, [
      [orders, (value) => seen.push(value), true],
      [echo, (value) => value],
    ]);
    expect(await lastValueFrom(proxy.send("echo", order))).toEqual(asJson);
    await pulsar.waitUntilHandled(orders);
    expect(seen).toEqual([order]);
  });
});

describe("configuration", () => {
  const ignore = (): void => {};
  const schema = Schema.string as Schema<unknown>;
  const fullName = /named\("persistent:\/\/acme\/shop\/orders"\)/;

  it.for<[string, Handler[], ServerOptions, RegExp]>([
    ["a second schema", [[orders, ignore, true, { schema }]], {}, /schema must be omitted/],
    ["a request as an event", [[echo, ignore, true]], {}, /use @PulsarRequest/],
    ["a topic as a request", [[orders, ignore]], {}, /use @PulsarEvent/],
    ["a mixed list", [[[orders, "other"], ignore, true]], {}, /got a mix/],
    [
      "two definitions",
      [
        [orders, ignore, true],
        [others, ignore, true],
      ],
      {},
      /got several/,
    ],
    ["a short name in a namespace", [[orders, ignore, true]], { namespace: "acme/shop" }, fullName],
    ["another definition", [[orders, ignore, true, { name: "h" }]], { handlers: { h: { topics: others } } }, /copies/],
  ])("fails a server's start with %s", async ([, handlers, options, message], test) => {
    await expect(serve(test, handlers, options)).rejects.toThrow(message);
  });

  it("fails a server's start if the topic has an incompatible schema", async (test) => {
    await pulsar.client.createProducer({ topic: "orders", schema });
    await expect(serve(test, [[orders, ignore, true]])).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
  });

  it("rejects a proxy's call that contradicts the definition", async (test) => {
    const publish = (options: Partial<PulsarClientProxyOptions>) => proxyOf(test, options).publishTo(orders, order);
    await expect(publish({ namespace: "acme/shop" })).rejects.toThrow(fullName);
    await expect(publish({ producers: { orders: { schema } } })).rejects.toThrow(/schema must be omitted/);
    await expect(publish({ producer: { batchingType: "MixedKeys" } })).rejects.toThrow(/must not mix keys/);
    await expect(pulsar.emit(echo, order)).rejects.toThrow(/requestFrom\(\)/);
    await expect(pulsar.send(orders, order)).rejects.toThrow(/publishTo\(\)/);
  });

  it.for(["eu", /eu/, orders.named("eu")])(
    "keeps the definition over a default schema, with configured topic %#",
    async (topics, test) => {
      const seen: unknown[] = [];
      await proxyOf(test, { producer: { schema } }).publishTo(orders.named("eu"), order);
      await serve(test, [[orders, (value) => seen.push(value), true, { name: "h" }]], {
        schema,
        handlers: { h: { topics } },
      });
      await pulsar.waitUntilHandled("eu");
      expect(seen).toEqual([order]);
    },
  );

  it("lists the topics of definitions", async () => {
    @Controller()
    class Orders {
      @PulsarEvent(orders.named("acme/eu/orders"), { deadLetter: false }) store() {}
    }
    @Module({ controllers: [Orders] })
    class App {}
    const namespace = "acme/shop";
    expect(await serverTopics(App, { subscription: "s", namespace })).toMatchObject([
      { topic: "persistent://acme/eu/orders" },
      { topic: "persistent://acme/eu/orders-s-RETRY" },
    ]);
    const declareTopics = { admin: { declareTopics: async () => {} }, topics: [{ topic: orders, partitions: 2 }] };
    expect(clientTopics({ declareTopics })).toEqual([{ topic: "persistent://public/default/orders", partitions: 2 }]);
    expect(() => clientTopics({ declareTopics, namespace })).toThrow(fullName);
  });
});

it("injects a definition's producer, reader and table view", async (test) => {
  const features = PulsarModule.forFeature([
    { producer: { topic: orders } },
    { producer: { topic: orders.named("other") } },
    { reader: { topic: orders, startMessageId: "earliest" } },
    { tableView: { topic: orders, requireCompaction: false } },
  ]);
  const app = await start(test, { imports: [PulsarModule.forRoot({ client: pulsar.client }), features] });
  await app.get<Producer<Order>>(getProducerToken(orders)).send({ value: order });
  expect(await app.get<Reader<Order>>(getReaderToken(orders)).readNext()).toMatchObject({ key: "a", value: order });
  expect(app.get(getTableViewToken(orders))).toBe(app.get(getTableViewToken("orders")));
});

it("hides a validator that the compiler recorded as a parameter's class from pipes", () => {
  class Orders {
    @PulsarEvent(orders)
    @Reflect.metadata("design:paramtypes", [Order, String, undefined])
    store() {}
  }
  expect(Reflect.getMetadata("design:paramtypes", Orders.prototype, "store")).toEqual([Object, String, undefined]);
});
