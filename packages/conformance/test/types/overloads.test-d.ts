// Valid programs that signatures with better errors could easily break.
import { applyDecorators } from "@nestjs/common";
import {
  type BatchOptions,
  type BatchWorkerOptions,
  type CallOptions,
  type Consumer,
  type ConsumerOptions,
  type MultiTopicsConsumerOptions,
  type Producer,
  type ProducerOptions,
  PulsarClient,
  Schema,
  type Worker,
  type WorkerOptions,
} from "@pulsewire/client";
import type { ExpressPulsar, PublishOptions } from "@pulsewire/express";
import { PulsarEvent, type PulsarHandlerDecorator, type PulsarHandlerOptions, PulsarRequest } from "@pulsewire/nestjs";
import {
  defineTopic,
  type RequestDefinition,
  type StandardValidator,
  type TopicDefinition,
} from "@pulsewire/protocol/topics";
import { type } from "arktype";
import * as v from "valibot";
import { expectTypeOf, it, vi } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";

declare const client: PulsarClient;
declare const pulsar: ExpressPulsar;
declare const flag: boolean;
declare function some<T>(): T;

const validator = z.object({ id: z.string(), cents: z.number().default(0) });
const topic = defineTopic({ name: "orders", validator });
const clicks = defineTopic({ name: "clicks", validator: z.object({ user: z.string() }) });
type Order = z.output<typeof validator>;
const subscription = "billing";
const batch = { maxMessages: 10 };

it("chooses an overload with type arguments, unions and untyped options", async () => {
  await client.createWorker<Order>({ topic, subscription, handler: (order) => order.id });
  await client.createWorker<Order, true>({ topic, subscription, batch: { maxMessages: 1 }, handler: (all) => all[0] });
  await client.createWorker({ topic, subscription, batch: undefined, handler: (order) => order.id });
  await client.createWorker({ topic, subscription, batch: JSON.parse(""), handler: (order: Order) => order.id });
  await client.createWorker({ topic, subscription, batch: JSON.parse(""), handler: (all: Order[]) => all });
  await client.createWorker({ ...some<BatchWorkerOptions<Order>>(), handler: (all) => all.length });
  await client.createWorker({ ...some<WorkerOptions<Order>>(), handler: (order) => order?.id });
  await client.createWorker({ topic, subscription, ...(flag ? { batch } : {}), handler: () => {} });
  await client.createWorker({ topic, subscription, batch: flag ? batch : undefined, handler: () => {} });
  await client.createWorker(some<WorkerOptions<Order, Order | null> | BatchWorkerOptions<Order, Order | null>>());
  await client.createWorker(JSON.parse(""));
  await client.createWorker({} as never);
  await client.subscribe({} as never);
  await (await client.subscribe<Order>({ topics: [topic], subscription })).addTopic("a");
  await (await client.subscribe({ topics: JSON.parse(""), subscription })).addTopic("a");
  await (await client.subscribe(JSON.parse(""))).addTopic("a");
  await client.subscribe({ topic, topics: JSON.parse(""), subscription });
  await client.subscribe(some<ConsumerOptions>(), some<CallOptions | undefined>());
  await client.subscribe({ ...some<ConsumerOptions<Order>>(), messageListener: (message) => void message });
  await client.subscribe({
    ...some<{ topics: string[] } | { topic: string }>(),
    subscription,
    messageListener: (message) => void message,
  });
  await client.subscribe({ topicsPattern: /a/, subscription, schema: Schema.string });
});

it("accepts generic options", () => [
  <O extends WorkerOptions & { allowNull?: false }>(options: O) => client.createWorker(options),
  <O extends BatchWorkerOptions & { allowNull?: false }>(options: O) =>
    client.createWorker({ ...options, concurrency: 1 }, {}),
  <B extends BatchOptions>(batch: B) => client.createWorker({ topic, subscription, batch, handler: (all) => all[0] }),
  <T>(topic: TopicDefinition<T>, handler: (value: T) => void) => client.createWorker({ topic, subscription, handler }),
  <O extends ConsumerOptions>(options: O) => client.subscribe(options),
  async <O extends MultiTopicsConsumerOptions>(options: O) => (await client.subscribe(options)).addTopic("a"),
  async <L extends string[]>(topics: L) => (await client.subscribe({ topics, subscription })).addTopic("a"),
  <O extends ProducerOptions>(options: O) => client.createProducer(options),
  <O extends PublishOptions>(options: O) => pulsar.publish(options),
  <T>(topic: TopicDefinition<T, T>, body: () => T) => pulsar.publish({ topic, body }),
  <D extends TopicDefinition>(topic: D) => pulsar.publish({ topic, body: () => some<unknown>() }),
  <T>(id: T) => pulsar.publish({ topic, body: () => ({ id }) }),
  <T>(id: T) => pulsar.publish({ topic, body: () => void id as T | undefined }),
  <T>(topic: TopicDefinition<T>) => applyDecorators(PulsarEvent(topic, { batch })),
  <O extends PulsarHandlerOptions>(options: O) => applyDecorators(PulsarEvent(topic, options)),
  <P extends string>(pattern: P): MethodDecorator[] => [PulsarEvent(pattern), PulsarRequest(pattern, {})],
]);

it("accepts mocks, wrappers and overrides", () => {
  const real = some<PulsarClient>();
  client.createWorker = async (...args) => some<(options: object, call?: CallOptions) => Worker>()(...args);
  client.createWorker = async () => some<Worker>();
  client.createWorker = async (...args) => some<(args: [object, (CallOptions | undefined)?]) => Worker>()(args);
  client.createProducer = (...args) => real.createProducer(...args);
  client.createProducer = ({ topic, ...rest }, call) => real.createProducer({ ...rest, topic }, call);
  client.createProducer = (options) => real.createProducer({ ...options, topic: "test" });
  client.createProducer = (options, ...rest) => real.createProducer(options, ...rest);
  client.subscribe = ({ consumerName: _, ...rest }) => real.subscribe(rest) as never;
  pulsar.publish = ({ verify: _, ...rest }) => some<ExpressPulsar>().publish(rest);
  client.subscribe = (...args) => real.subscribe(...args) as never;
  client.subscribe = (options, call) => real.subscribe(options, call) as never;
  pulsar.publish = (options) => some<ExpressPulsar>().publish({ ...options, status: 200 });
  pulsar.publish = (...args) => some<ExpressPulsar>().publish.apply(pulsar, args);
  vi.spyOn(client, "subscribe").mockImplementation((...args) => real.subscribe(...args));
  vi.spyOn(client, "createWorker").mockImplementation((options, call) => real.createWorker(options, call));
  client satisfies { subscribe(options: ConsumerOptions): Promise<Consumer<Uint8Array>> };
  client satisfies { createWorker(options: WorkerOptions): Promise<Worker> };
  (() => some<MethodDecorator>()) satisfies typeof PulsarEvent & typeof PulsarRequest;
  PulsarEvent satisfies (pattern: string) => MethodDecorator;
  void class extends PulsarClient {
    override createWorker(options: object, call?: CallOptions): Promise<Worker> {
      return super.createWorker(options as WorkerOptions<Uint8Array, Uint8Array | null>, call);
    }
  };
});

it("keeps the parameter and return types", () => {
  expectTypeOf<Parameters<PulsarClient["subscribe"]>[1]>().toEqualTypeOf<CallOptions | undefined>();
  expectTypeOf<Parameters<PulsarClient["createProducer"] | typeof PulsarEvent>["length"]>().toEqualTypeOf<1 | 2>();
  expectTypeOf<ReturnType<typeof client.subscribe<string>>>().toEqualTypeOf<Promise<Consumer<string>>>();
  expectTypeOf<ReturnType<typeof client.createProducer<string>>>().toEqualTypeOf<Promise<Producer<string>>>();
  expectTypeOf<ReturnType<typeof PulsarEvent | typeof PulsarRequest>>().toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarEvent(flag ? topic : "orders")).toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarEvent(flag ? topic : clicks)).toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarEvent(...some<Parameters<typeof PulsarEvent>>())).toEqualTypeOf<MethodDecorator>();
  expectTypeOf(PulsarEvent([])).toEqualTypeOf<MethodDecorator>();
  PulsarEvent<Order>(topic, { batch }) satisfies PulsarHandlerDecorator<[Order[]]>;
  PulsarEvent(topic, flag ? { batch } : undefined) satisfies PulsarHandlerDecorator<[Order] | [Order[]]>;
  PulsarEvent(topic, flag ? { batch } : {}) satisfies PulsarHandlerDecorator<[Order] | [Order[]]>;
  PulsarEvent(topic, undefined) satisfies PulsarHandlerDecorator<[Order]>;
  PulsarEvent(topic, ...some<[PulsarHandlerOptions?]>());
  PulsarEvent("orders", ...some<PulsarHandlerOptions[]>());
  PulsarEvent([topic, topic.named("old")] as const, {});
  PulsarEvent([topic], some<{ concurrency: 2; label: "a" }>()) satisfies PulsarHandlerDecorator<[Order]>;
  PulsarRequest(some<RequestDefinition<Order>[]>(), some<{ concurrency: 2; label: "a" }>());
  (flag ? PulsarEvent : PulsarRequest)("orders", { concurrency: 2 });
  PulsarEvent<Order>(topic) satisfies PulsarHandlerDecorator<[Order]>;
});

it("accepts every body that may be valid", () => {
  // Passes for an ArkType validator, so that every field is checked.
  const of = <Input>() =>
    defineTopic<StandardValidator<Input> & { inferIn: Input }>({ name: "a", validator: some<never>() });
  pulsar.publish({ topic, body: ({ body }) => body });
  pulsar.publish({ topic, body: async () => some<unknown>() });
  pulsar.publish({ topic, body: () => some<object>() });
  pulsar.publish({ topic, body: () => some<PromiseLike<Partial<Order> | undefined>>() });
  pulsar.publish({ topic, body: () => Promise.reject(new Error()) });
  pulsar.publish({ topic, body: some<() => void>() });
  pulsar.publish({ topic, body: () => Buffer.from("{}") });
  pulsar.publish({ topic, body: ({ query }) => query });
  pulsar.publish({ topic, body: ({ params }) => ({ ...params, cents: 1 }) });
  pulsar.publish({ topic, body: () => ({ ...some<object>(), cents: 1 }) });
  pulsar.publish({ topic, body: ({ query }) => ({ id: query["id"], cents: query["cents"], extra: 1 }) });
  pulsar.publish({ topic, body: (request) => ({ id: request.get("id"), cents: undefined }) });
  pulsar.publish({ topic, body: () => ({ id: new Date(), cents: 1n }) });
  pulsar.publish({ topic, body: () => 1, validate: z.number().transform((id) => ({ id: String(id) })) });
  pulsar.publish({ topic, body: flag ? "json" : () => ({ id: "a" }) });
  pulsar.publish({ topic: () => (flag ? topic : clicks), body: () => ({ user: "ada" }) });
  pulsar.publish({ topic: flag ? topic : "other", body: () => 1 });
  pulsar.publish({ topic: JSON.parse(""), body: () => 1 });
  pulsar.publish<string>({ topic: "orders", body: () => 1 });
  pulsar.publish(some<PublishOptions<typeof topic>>());
  pulsar.publish({ topic: of<{ at: Date; n: bigint }>(), body: () => ({ at: "2020-01-01T00:00:00Z", n: 1 }) });
  pulsar.publish({ topic: of<{ is: "a"; a: 1 } | { is: "b" }>(), body: ({ path }) => ({ is: path }) });
  pulsar.publish({ topic: of<{ id: string & { brand: 1 } }>(), body: () => ({ id: "a" }) });
  pulsar.publish({
    topic: of<{ pair: [string, number]; tags: string[] }>(),
    body: () => ({ pair: ["a", 1], tags: [] }),
  });
  pulsar.publish({ topic: of<string[]>(), body: () => some<Iterable<string>>() });
  pulsar.publish({ topic, body: () => ({ id: some<{ toString(): string }>() }) });
  const coerced = defineTopic({ name: "pages", validator: z3.object({ page: z3.coerce.number() }) });
  pulsar.publish({ topic: coerced, body: ({ params }) => ({ page: params["page"] }) });
  pulsar.publish({ topic: of<{ tags: Record<string, string> }>(), body: ({ headers }) => ({ tags: headers }) });
  pulsar.publish({ topic: of<{ note?: string }>(), body: () => ({ note: null }) });
  pulsar.publish({ topic: of<string | null>(), body: () => null });
  pulsar.publish({ topic: "a", body: () => new Promise((resolve) => resolve(some<unknown>())) });
  pulsar.publish({ topic, body: ({ path }) => new Promise((resolve) => resolve(path ? some<unknown>() : undefined)) });
  pulsar.publish({ topic, body: async ({ path }) => some<<T>(path: string) => Promise<T>>()(path) });
  pulsar.publish({ topic, body: ({ path }) => ({ id: some<<T>(path: string) => T>()(path) }) });
  pulsar.publish({ topic: "a", body: ({ path }) => [path].reduce((all, each) => all + each, "") });
  pulsar.publish({
    topic: "a",
    body: ({ path }) => ({ all: [path].reduce((all, each) => ({ a: all.a + each }), { a: "" }) }),
  });
  pulsar.publish({
    topic,
    onError() {
      void this.topic;
    },
    body(request) {
      return { id: request.path, to: this.topic };
    },
  });
  type Tree<Leaf> = { leaf: Leaf; children: Tree<Leaf>[]; next?: Tree<Leaf> };
  pulsar.publish({ topic: of<Tree<Date>>(), body: () => some<Tree<string>>() });
  type Json<Leaf> = Leaf | null | Json<Leaf>[] | { [key: string]: Json<Leaf> };
  pulsar.publish({ topic: of<{ data: Json<Date> }>(), body: () => some<{ data: Json<boolean> }>() });
});

it("accepts a body that the validator repairs or a spread completes", () => {
  const name = "orders";
  const body = () => ({ id: 1 });
  const caught = z.object({ id: z.string().catch("") });
  pulsar.publish({ topic: defineTopic({ name, validator: caught }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: caught.partial().readonly() }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: caught.and(z.object({})) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: caught.or(z.null()) }), body });
  pulsar.publish({
    topic: defineTopic({ name, validator: caught as z.ZodType<{ id: string }, { id: string }> }),
    body,
  });
  pulsar.publish({ topic: defineTopic({ name, validator: z.lazy(() => caught) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: validator.catch({ id: "", cents: 0 }) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: z.record(z.string(), z.string().catch("")) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: z.object({ id: z.coerce.string() }) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: z.object({ id: z.preprocess(String, z.string()) }) }), body });
  pulsar.publish({
    topic: defineTopic({ name, validator: z.object({ id: z.preprocess((id: string) => `${id}`, z.string()) }) }),
    body,
  });
  pulsar.publish({ topic: defineTopic({ name, validator: z3.object({ id: z3.coerce.string() }) }), body });
  pulsar.publish({ topic: defineTopic({ name, validator: v.object({ id: v.fallback(v.string(), "") }) }), body });
  pulsar.publish({
    topic: defineTopic({ name, validator: v.object({ id: v.optional(v.pipe(v.fallback(v.string(), ""), v.trim())) }) }),
    body,
  });
  pulsar.publish({ topic: defineTopic({ name, validator: z.array(caught) }), body: () => [body()] });
  pulsar.publish({ topic: defineTopic({ name, schema: Schema.json<{ id: string }>() }), body });
  pulsar.publish({ topic: some<TopicDefinition<Order, Order>>(), body });
  pulsar.publish({
    topic: defineTopic({ name, validator: type({ at: "Date" }) }),
    body: () => ({ at: "2020-01-01T00:00:00Z" }),
  });
  pulsar.publish({ topic, body: ({ params, ip }) => ({ ...params, ip }) });
  pulsar.publish({ topic, body: () => ({ ...some<Record<string, unknown>>(), ids: [] }) });
});

it("keeps the type of a definition", () => {
  expectTypeOf(topic).toEqualTypeOf<TopicDefinition<Order, z.input<typeof validator>>>();
  some<TopicDefinition<Order, z.input<typeof validator>>>() satisfies typeof topic;
  defineTopic({ name: "orders", validator: validator.catch({ id: "", cents: 0 }) }) satisfies typeof topic;
  pulsar.publish({ topic: { ...topic }, body: () => ({ id: "a" }) });
});
