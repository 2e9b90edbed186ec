// Valid programs that the signatures for the editor could easily break.
import type { ClientProxy } from "@nestjs/microservices";
import {
  type MessageId,
  type Producer,
  type ProducerMessage,
  PulsarClient,
  Schema,
  type SendOptions,
} from "@pulsewire/client";
import { PulsarClientProxy, type PulsarReceipt, PulsarRecord } from "@pulsewire/nestjs";
import type { PulsarFixture } from "@pulsewire/nestjs/testing";
import {
  defineTopic,
  type JsonTopicOptions,
  type SchemaTopicOptions,
  type StandardValidator,
  type TopicDefinition,
} from "@pulsewire/protocol/topics";
import type { Producer as PageProducer } from "@pulsewire/websocket";
import { type EventMessage, type FollowEventsOptions, followEvents } from "@pulsewire/websocket/events";
import type { Observable } from "rxjs";
import { expectTypeOf, it, vi } from "vitest";
import { z } from "zod";

declare function some<T>(): T;
declare const client: PulsarClient;
declare const proxy: PulsarClientProxy;
declare const fixture: PulsarFixture;

const validator = z.object({ id: z.string(), state: z.enum(["new", "paid"]).default("new") });
const topic = defineTopic({ name: "orders", validator });
type Order = z.output<typeof validator>;
const value = some<Order>();
const name = "orders";
const subscription = "billing";
const created = await client.createProducer({ topic });
const producer = some<Producer<Order>>();

it("infers a message's own schema", async () => {
  await producer.send({ schema: Schema.json(), value: { other: 1 } });
  await producer.send({ schema: Schema.string, value: some() });
  await producer.send({ schema: some<Schema<{ is: "a" }>>(), value: { is: "a" } });
  await producer.send({ schema: some<Schema<(n: number) => number>>(), value: (n) => n + 1 });
  await producer.send({ schema: some<Schema<Order> | undefined>(), value });
  await producer.send<string>({ schema: Schema.string, value: "a" });
  await producer.send(JSON.parse(""));
  await producer.sendMany([{ schema: Schema.json(), value: 1 }]);
  await producer.sendMany(["a"].map((value) => ({ schema: Schema.string, value })));
  await producer.sendMany([]);
  await producer.sendMany([1].map((value) => ({ schema: Schema.json(), value })));
  await producer.send({ schema: Schema.json(), value: [1].map((count) => ({ count })) });
  await created.send({ value: { id: "a", state: "paid" } });
  await created.sendMany(["a"].map((id) => ({ value: { id } })));
  await created.sendMany(["a"].map((id) => ({ value: { id, state: "paid" as const } })));
});

it("accepts unions of producers", async () => {
  await some<Producer<Order> | Producer<string>>().send({ schema: Schema.bytes, value: new Uint8Array() });
  await some<Producer<Order> | Producer<Order | string>>().send({ value });
  await some<Producer<Order> | Producer<Order | string>>().sendMany([{ value }]);
  await some<Producer<Order> | typeof created>().send({ value });
  await some<Producer<Order> | PageProducer<Order>>().send({ value });
  await some<Producer<Order> | { send(message: { value: Order }): Promise<void> }>().send({ value });
  await some<Producer<Order> | { send<V>(message: V): Promise<void> }>().send({ value });
  await some<Producer<Order> | { send(): Promise<void> }>().send({ value });
  await some<Producer<Order> | undefined>()?.send({ value });
});

it("accepts generic wrappers of a producer", () => {
  const typeOf = <T>(_: Producer<T>) => some<T>();
  expectTypeOf(typeOf(created)).toEqualTypeOf<Order>();
  expectTypeOf(typeOf(producer)).toEqualTypeOf<Order>();
  producer satisfies Producer<unknown>;
  producer satisfies { send(message: { value: Order }): Promise<unknown> };
  return [
    <T>(to: Producer<T>, value: T) => to.send({ value }),
    <T>(to: Producer<T>, values: T[]) => to.sendMany(values.map((value) => ({ value }))),
    <P extends Producer<Order>>(to: P) => to.send({ value }),
    <M extends ProducerMessage<Order>>(message: M) => producer.send(message),
    <V>(schema: Schema<V>, value: V) => producer.send({ schema, value }),
    async <T, I>(topic: TopicDefinition<T, I>, value: T) => (await client.createProducer({ topic })).send({ value }),
    <T>(inner: Producer<T>): Producer<T> => ({ ...inner, send: inner.send.bind(inner) }),
  ];
});

it("accepts mocks of a producer, and its methods as values", async () => {
  type Sending = Pick<Producer<Order>, "send" | "sendMany">;
  const id = some<MessageId>();
  ({ send: vi.fn(), sendMany: vi.fn().mockResolvedValue([]) }) satisfies Sending;
  ({ send: async () => id, sendMany: async (all: readonly unknown[]) => all.map(() => id) }) satisfies Sending;
  void class implements Sending {
    send = async (_: ProducerMessage<Order>, _options?: SendOptions) => id;
    async sendMany(this: Sending, _: readonly ProducerMessage<Order>[]) {
      return [id];
    }
  };
  vi.spyOn(created, "send").mockImplementation(async (message) => (message.value?.state.length ? id : id));
  expectTypeOf<Parameters<typeof created.send>[0]>().toEqualTypeOf<ProducerMessage<Order>>();
  expectTypeOf<Parameters<typeof producer.send<string>>[0]["value"]>().toEqualTypeOf<string | null>();
  expectTypeOf<ThisParameterType<typeof created.send>>().toBeUnknown();
  await producer.send.call(producer, { value });
  await created.send.bind(created)({ value: { id: "a" } });
  // oxlint-disable-next-line typescript/unbound-method -- only its type matters
  const { send } = producer;
  await Promise.resolve({ value }).then(send);
  await send({ value });
});

it("keeps `this` and the options in a client's mocks", () => {
  PulsarClient.prototype.createProducer = function (options, call) {
    return this.state === "open" ? client.createProducer(options, call) : some<never>();
  };
  client.subscribe = function (options) {
    return [options.subscription.length, this.state] as never;
  };
  client.createWorker = ({ topic, subscription, batch }) => [topic, subscription?.length, batch] as never;
  void class extends PulsarClient {
    override subscribe(_options: { subscription: string }) {
      return some<never>();
    }
  };
});

it("accepts every form of defineTopic()", () => {
  const schema = Schema.string;
  type Text = TopicDefinition<string, string>;
  defineTopic({ name, schema, validator: undefined, key: (text) => text.length }) satisfies Text;
  defineTopic({ name, schema, validator: JSON.parse("") }) satisfies Text;
  defineTopic<string>({ name, schema }) satisfies Text;
  defineTopic<string, string>(some<SchemaTopicOptions<string>>()) satisfies Text;
  defineTopic(some<SchemaTopicOptions<string>>()) satisfies Text;
  defineTopic<typeof validator>({ name, validator }) satisfies typeof topic;
  defineTopic({ name, validator: JSON.parse("") });
  defineTopic(JSON.parse(""));
  defineTopic(some<never>());
  some<ReturnType<typeof defineTopic<string, string>>>() satisfies Text;
  expectTypeOf<Parameters<typeof defineTopic<string, string>>["length"]>().toEqualTypeOf<1>();
  expectTypeOf<Parameters<typeof defineTopic>>().toEqualTypeOf<[JsonTopicOptions<StandardValidator>]>();
  defineTopic satisfies (options: SchemaTopicOptions<string>) => Text;
  return [
    <T>(schema: Schema<T>) => defineTopic({ name, schema }),
    <O extends SchemaTopicOptions<string>>(options: O) => [defineTopic(options), defineTopic({ ...options, name })],
    <O extends SchemaTopicOptions<string>>(options: Readonly<O>) => defineTopic(options),
    <O extends SchemaTopicOptions<string>>(options: Omit<O, "name">) => defineTopic({ ...options, name, schema }),
    <V extends StandardValidator>(options: JsonTopicOptions<V>) => defineTopic(options),
  ];
});

it("accepts every form of followEvents()", async () => {
  await followEvents("/", { onMessage: ({ value }) => value?.length });
  await followEvents("/", { topic: undefined, onMessage: ({ value }) => value?.length });
  await followEvents("/", some<FollowEventsOptions>());
  await followEvents<Order>("/", { topic, onMessage: ({ value }) => value?.id });
  await followEvents(...some<Parameters<typeof followEvents>>());
  await some<typeof followEvents | (() => Promise<void>)>()("/", { onMessage: () => {} });
  expectTypeOf<Parameters<typeof followEvents<Order>>[1]>().toExtend<FollowEventsOptions<Order>>();
  vi.mocked(followEvents).mockImplementation(async (_url, options) => void options.onMessage(some<EventMessage>()));
  followEvents satisfies (url: string, options: FollowEventsOptions) => Promise<void>;
  (async (_url: string | URL, _options: object) => {}) satisfies typeof followEvents;
  return [
    <O extends FollowEventsOptions>(options: O) => [followEvents("/", options), followEvents("/", { ...options })],
    <T>(topic: TopicDefinition<T>, onMessage: (message: EventMessage<T>) => void) =>
      followEvents("/", { topic, onMessage }),
  ];
});

it("leaves Nest's calls untyped", async () => {
  for (const pattern of [some<unknown>()]) proxy.emit(pattern, some<unknown>());
  proxy.emit(topic, { id: 1, other: true });
  proxy.emit(topic, "text");
  proxy.emit(topic, null);
  proxy.emit(topic, JSON.parse(""));
  proxy.emit(topic, new PulsarRecord(value));
  proxy.emit({ cmd: "sum" }, [1]);
  proxy.emit<void, string>(topic, "text");
  proxy.send<number>(topic, undefined) satisfies Observable<number>;
  proxy.emitBatch(topic, [value, 1, { other: true }, null, some<unknown>()]);
  some<ClientProxy | PulsarClientProxy>().emit(topic, 1);
  await some<PulsarFixture | PulsarClientProxy>().emit(topic, 1);
  expectTypeOf<Parameters<PulsarClientProxy["emit"]>[0]>().toBeUnknown();
  some<ClientProxy | PulsarClientProxy>().send<number>("sum", [1]);
  await fixture.emit(topic, { id: 1, other: true });
  await fixture.emit(some<unknown>(), some<unknown>());
  (await fixture.send<number>(topic, { other: true })) satisfies number | undefined;
  some<Parameters<PulsarClientProxy["emit"]>>() satisfies [unknown, unknown];
  some<[unknown, unknown]>() satisfies Parameters<PulsarClientProxy["emit"] | PulsarFixture["emit"]>;
  return <P, D>(pattern: P, data: D) => [proxy.emit(pattern, data), proxy.emitBatch(pattern, [data])];
});

it("accepts mocks and overrides of Nest's calls", () => {
  proxy.emit = (pattern, data) =>
    some<ClientProxy>().emit(typeof pattern === "string" ? pattern.trim() : pattern, data);
  proxy.emitBatch = (pattern, events) => [pattern as number, events as Order[]] as never;
  fixture.emit = (pattern, data) => [pattern === "orders", data as Order] as never;
  fixture.emit = async (_pattern: string, _data: Order) => some<PulsarReceipt>();
  fixture.send = async <T>(_pattern: string, _data: Order) => some<T>();
  vi.spyOn(proxy, "emit").mockImplementation((_pattern: unknown, _data: unknown) => some<never>());
  proxy satisfies { emit: (pattern: unknown, data: unknown) => Observable<PulsarReceipt> };
  void class extends PulsarClientProxy {
    override emit<TResult, TInput>(pattern: string, data: TInput): Observable<TResult> {
      return super.emit(pattern, data);
    }
    override send<TResult, TInput>(pattern: unknown, data: TInput): Observable<TResult> {
      return super.send<TResult, TInput>(pattern, data);
    }
    override emitBatch(pattern: string, events: Order[]): Observable<PulsarReceipt[]> {
      return super.emitBatch(pattern, events);
    }
  };
});

it("types a function inside a generic wrapper", async () => {
  const traced = some<<Args extends unknown[], Result>(run: (...args: Args) => Result) => (...args: Args) => Result>();
  const each = some<<Item>(run: (item: Item) => void) => (all: readonly Item[]) => void>();
  const batch = { maxMessages: 10 };
  await client.createWorker({ topic, subscription, handler: traced((order) => order.id) });
  await client.createWorker({ topic, subscription, batch, handler: traced((all) => all.map(({ id }) => id)) });
  await client.createWorker({ topic, subscription, batch: { maxMessages: 10 }, handler: traced((all) => all.length) });
  await client.createWorker({ topic, subscription, batch, handler: each((order) => order.id) });
  await client.createWorker({
    topic: name,
    schema: Schema.string,
    subscription,
    batch,
    handler: each((text) => text.toUpperCase()),
  });
  await client.subscribe({ topic, subscription, messageListener: traced((message) => void message.value?.id) });
  await client.subscribe({
    topic: name,
    schema: Schema.string,
    subscription,
    messageListener: traced((message) => void message.value?.toUpperCase()),
  });
});

it("refuses wrong values and signatures", async () => {
  const batch = { maxMessages: 1 };
  // @ts-expect-error another type needs its own schema
  await producer.send<string>({ value: "a" });
  // @ts-expect-error so does a list
  await producer.sendMany<string>([{ value: "a" }]);
  // @ts-expect-error a callback also checks the value
  await Promise.resolve({ value: 1 }).then(producer.send.bind(producer));
  // @ts-expect-error and the values of a list
  await Promise.resolve([{ value: 1 }]).then(producer.sendMany.bind(producer));
  // @ts-expect-error the client takes options, not a name
  client satisfies { subscribe(topic: string): Promise<unknown> };
  // @ts-expect-error a topic is not a number
  client satisfies { createProducer(options: { topic: number }): Promise<unknown> };
  // @ts-expect-error the schema may be missing
  await producer.send({ schema: some<Schema<string> | undefined>(), value: "a" });
  // @ts-expect-error the value fits only one of the producers
  await some<Producer<Order> | Producer<string>>().send({ value });
  // @ts-expect-error the value does not fit the type argument
  proxy.emit<void, Order>(topic, {});
  // @ts-expect-error a definition has a schema or a validator
  defineTopic({ name, schema: Schema.string, validator });
  // @ts-expect-error values need a definition
  await followEvents<Order>("/", { onMessage: () => {} });
  // @ts-expect-error the definition may be missing
  await followEvents("/", some<FollowEventsOptions<Order>>());
  // @ts-expect-error a batch's handler takes a list
  await client.createWorker({ topic, subscription: JSON.parse(""), batch, handler: (order: Order) => order });
  // @ts-expect-error a worker needs a handler
  await client.createWorker({ topic, subscription, batch });
});
