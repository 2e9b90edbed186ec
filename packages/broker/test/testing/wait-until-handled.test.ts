import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  DeadLetterError,
  PulsarClient,
  RateLimitedError,
  RetryLaterError,
  Schema,
  type WorkerOptions,
} from "@pulsewire/client";
import { Deferred, localWorkers } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { EmbeddedBroker, ManualClock } from "../../src/index.ts";
import { useEmbeddedBroker } from "../../src/testing/index.ts";

const HOUR_MS = 3_600_000;
const MODES = ["retryTopic", "nack", "inline"] as const;
const BRIEFLY = { timeoutMs: 50 };
const POLLING = { interval: 5, timeout: 10_000 };

const pulsar = useEmbeddedBroker({ beforeEach, afterEach }, { config: { activeConsumerFailoverDelayMs: HOUR_MS } });
let client: PulsarClient;
beforeEach(() => {
  client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
});
afterEach(() => client.close({ drain: false }));

type Options = Partial<WorkerOptions<string, string | null>>;

/** Starts a worker whose handler fails by default. */
async function start(options: Options = {}) {
  const handler = (): Promise<void> => Promise.reject(new Error("offline"));
  const worker = await client.createWorker({
    topic: "orders",
    subscription: "s",
    schema: Schema.string,
    handler,
    ...options,
  });
  const attempts: number[] = [];
  worker.on("failed", ({ attempt }) => attempts.push(attempt));
  worker.on("deadLetter", () => {});
  return { worker, attempts };
}

async function send(values: readonly string[], topic = "orders"): Promise<void> {
  const producer = await client.createProducer({ topic, schema: Schema.string, batchingType: "KeyBased" });
  await Promise.all(values.map((value) => producer.send({ value, key: value[0] })));
}

async function deadLetters(topic = "orders"): Promise<string[]> {
  return (await pulsar.broker.deadLetters(topic, "s")).map(({ text }) => text).sort();
}

const retryInAnHour = (): Promise<void> => Promise.reject(new RetryLaterError("busy", HOUR_MS));

describe.for([0, 3])("with %i partitions", (partitions) => {
  it.for<Options>([
    ...MODES.map((mode) => ({ retry: { mode } })),
    { ordering: "key" },
    { ordering: "topic" },
    { subscriptionType: "Key_Shared" },
    { subscriptionType: "Failover", retry: { mode: "retryTopic" } },
    { deadLetter: { topic: "rejects" } },
    { topic: undefined, topics: ["returns", "orders"], retry: { mode: "retryTopic" } },
    { topic: undefined, topicsPattern: "persistent://public/default/ord.*" },
  ])("passes through the default retries with %j", async (options) => {
    if (partitions > 0) pulsar.broker.createPartitionedTopic("orders", partitions);
    await send(["a", "b1", "b2"]);
    const { attempts } = await start(options);
    await pulsar.broker.waitUntilHandled("orders");
    expect(attempts).toHaveLength(30);
    expect(await deadLetters()).toEqual(["a", "b1", "b2"]);
    expect(await deadLetters("unrelated")).toEqual([]);
    expect(await pulsar.broker.deadLetters("orders", "other")).toEqual([]);
  });
});

it("waits for the retries of a non-persistent message", async () => {
  const topic = "non-persistent://public/default/orders";
  await start({ topic });
  await send(["a"], topic);
  await pulsar.broker.waitUntilHandled(topic);
  expect(await deadLetters(topic)).toEqual(["a"]);
});

it.for(MODES)("skips a running delay, but only for its subscription and during the wait: %s", async (mode) => {
  const { attempts } = await start({ retry: { mode }, handler: retryInAnHour });
  const other = await start({ retry: { mode }, handler: retryInAnHour, subscription: "other" });
  await send(["a"]);
  await vi.waitFor(() => expect([attempts, other.attempts]).toEqual([[1], [1]]), POLLING);
  await pulsar.broker.waitUntilHandled("orders", "s");
  expect([attempts.splice(0), other.attempts]).toEqual([[1, 2, 3, 4, 5, 6, 7, 8, 9, 10], [1]]);

  await send(["b"]);
  await vi.waitFor(() => expect(attempts).toEqual([1]), POLLING);
  const waiting = pulsar.broker.waitUntilHandled("orders", "s", { ...BRIEFLY, skipDelays: false });
  await expect(waiting).rejects.toThrow("subscription s has a backlog of");
  expect(attempts).toEqual([1]);
});

const CHILD_WORKER = `
  import { PulsarClient } from "@pulsewire/client";
  const handler = () => Promise.reject(new Error("offline"));
  await new PulsarClient({ serviceUrl: process.argv[1] }).createWorker({ topic: "orders", subscription: "s", handler });
  console.log("ready");`;

it("skips the default retry delays of a worker in another process", async () => {
  const args = ["--input-type=module", "--eval", CHILD_WORKER, pulsar.serviceUrl];
  const child = spawn(process.execPath, args, { cwd: import.meta.dirname, stdio: ["ignore", "pipe", "ignore"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  await once(child.stdout, "data");
  await (await client.createProducer({ topic: "orders" })).send({ value: Buffer.from("a") });
  await pulsar.broker.waitUntilHandled("orders");
  expect(await deadLetters()).toEqual(["a"]);
});

it.for([
  ["Exclusive", true],
  ["Shared", true],
  ["Shared", false],
] as const)("skips a retry of a consumer of type %s, with delayed delivery %s", async ([subscriptionType, active]) => {
  pulsar.broker.createNamespace("public/shop", { delayedDelivery: { active, tickTime: 1000 } });
  const topic = "public/shop/orders";
  const options = { topic, subscription: "s", subscriptionType, retryEnable: true };
  const consumer = await client.subscribe({ ...options, schema: Schema.string });
  await send(["a"], topic);
  await consumer.reconsumeLater(await consumer.receive(), HOUR_MS);
  await expect(consumer.receive(BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
  const handled = pulsar.broker.waitUntilHandled(topic);
  await consumer.acknowledge(await consumer.receive());
  await handled;
  expect(consumer.statistics().totalMsgsReceived).toBe(2);
});

it.for([
  ["Exclusive", true],
  ["Shared", true],
  ["Shared", false],
] as const)("ends a retry's delay by a manual clock: %s, delayed delivery %s", async ([subscriptionType, active]) => {
  const clock = new ManualClock();
  const broker = await EmbeddedBroker.start({ clock });
  const own = new PulsarClient({ serviceUrl: broker.serviceUrl });
  onTestFinished(() => own.close().then(() => broker.close()));
  broker.createNamespace("public/shop", { delayedDelivery: { active, tickTime: 1000 } });
  const options = { topic: "public/shop/orders", schema: Schema.string };
  const consumer = await own.subscribe({ ...options, subscription: "s", subscriptionType, retryEnable: true });
  await (await own.createProducer(options)).sendMany([{ value: "later" }, { value: "soon" }]);
  await consumer.reconsumeLater(await consumer.receive(), 3 * HOUR_MS);
  await consumer.reconsumeLater(await consumer.receive(), HOUR_MS);
  for (const value of ["soon", "later"]) {
    await expect(consumer.receive(BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
    clock.advance(2 * HOUR_MS);
    // It stays unacknowledged, and must not be sent again with the next one.
    expect((await consumer.receive({ timeoutMs: 3000 })).value).toBe(value);
  }
  await expect(consumer.receive(BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
});

it("ends a held retry's delay in a custom retry topic by a manual clock", async () => {
  const clock = new ManualClock();
  const broker = await EmbeddedBroker.start({ clock });
  const own = new PulsarClient({ serviceUrl: broker.serviceUrl });
  onTestFinished(() => own.close().then(() => broker.close()));
  const options = { topic: "orders", schema: Schema.string };
  const deadLetterPolicy = { maxRedeliverCount: 3, retryLetterTopic: "later" };
  const consumer = await own.subscribe({ ...options, subscription: "s", retryEnable: true, deadLetterPolicy });
  await (await own.createProducer(options)).send({ value: "a" });
  await consumer.reconsumeLater(await consumer.receive(), HOUR_MS);
  await expect(consumer.receive(BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
  clock.advance(2 * HOUR_MS);
  expect((await consumer.receive({ timeoutMs: 3000 })).value).toBe("a");
  await expect(consumer.receive(BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
});

it("keeps the delays that a test has shortened itself", async () => {
  await start({ retry: { minDelayMs: 10, maxDelayMs: 100 }, handler: retryInAnHour });
  await send(["a"]);
  await expect(pulsar.broker.waitUntilHandled("orders", "s", { timeoutMs: 300 })).rejects.toThrow("has a backlog");
  await pulsar.broker.waitUntilHandled("orders", "s", { skipDelays: true });
});

it.for([10, 2])("skips the pause of a rate limit, with %i attempts", async (maxAttempts) => {
  const handler = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new RateLimitedError("busy", HOUR_MS));
  await start({ handler, retry: { maxAttempts } });
  await send(["a"]);
  await pulsar.broker.waitUntilHandled("orders", "s");
  expect(handler).toHaveBeenCalledTimes(2);
});

it("names an open circuit breaker", async () => {
  const { attempts } = await start({ circuitBreaker: { failureThreshold: 1 } });
  await send(["a"]);
  await vi.waitFor(() => expect(attempts).toContain(1), POLLING);
  await expect(pulsar.broker.waitUntilHandled("orders", "s", BRIEFLY)).rejects.toThrow("an open circuit breaker");
});

it("skips no delay while a handler is running", async () => {
  const created = new Deferred<void>();
  const handler = vi
    .fn<() => Promise<void>>()
    .mockReturnValueOnce(created.promise)
    .mockImplementationOnce(retryInAnHour);
  await start({ concurrency: 2, handler });
  await send(["a created", "a updated"]);
  await vi.waitFor(() => expect(handler).toHaveBeenCalledTimes(2), POLLING);
  await expect(pulsar.broker.waitUntilHandled("orders", "s", BRIEFLY)).rejects.toMatchObject({ code: "TIMEOUT" });
  expect(handler).toHaveBeenCalledTimes(2);
  created.resolve();
  await pulsar.broker.waitUntilHandled("orders");
  expect(handler).toHaveBeenCalledTimes(3);
});

it("skips a circuit breaker's pauses", async () => {
  let calls = 0;
  const handler = (): Promise<void> => (++calls < 8 ? Promise.reject(new Error("offline")) : Promise.resolve());
  await start({ handler, circuitBreaker: { failureThreshold: 1, minDelayMs: HOUR_MS } });
  await send(["a"]);
  await pulsar.broker.waitUntilHandled("orders");
  expect([calls, await deadLetters()]).toEqual([8, []]);
});

it("keeps the delay that a producer has set", async () => {
  const { attempts } = await start();
  const producer = await client.createProducer({ topic: "orders", schema: Schema.string });
  await producer.send({ value: "a", deliverAfterMs: HOUR_MS });
  await expect(pulsar.broker.waitUntilHandled("orders", "s", BRIEFLY)).rejects.toThrow("a backlog of 1");
  expect(attempts).toEqual([]);
});

it("dead-letters at once on a DeadLetterError", async () => {
  const { attempts } = await start({ handler: () => Promise.reject(new DeadLetterError("unknown customer")) });
  await send(["a"]);
  await pulsar.broker.waitUntilHandled("orders");
  expect(attempts).toEqual([1]);
  expect(await pulsar.broker.deadLetters("orders", "s")).toMatchObject([
    { properties: { "pw-reason": "unknown customer" } },
  ]);
});

it("names a missing topic or subscription", async () => {
  const atOnce = { timeoutMs: 0 };
  await expect(pulsar.broker.waitUntilHandled("orders", "s", atOnce)).rejects.toThrow("the topic does not exist");
  await send(["a"]);
  await expect(pulsar.broker.waitUntilHandled("orders", "a/b", atOnce)).rejects.toThrow(
    "subscription a/b does not exist",
  );
  await expect(pulsar.broker.waitUntilHandled("orders")).rejects.toMatchObject({ code: "NOT_FOUND" });
});

it("rejects options in place of the subscription", async () => {
  await start();
  await expect(pulsar.broker.waitUntilHandled("orders", BRIEFLY as never)).rejects.toMatchObject({
    code: "INVALID_OPTIONS",
    message: expect.stringContaining("waitUntilHandled(topic, undefined, options)"),
  });
});

it("keeps no reference to a closed worker", async () => {
  const { worker } = await start({ subscription: "closing" });
  const isListed = (): boolean => [...localWorkers()].some(({ subscription }) => subscription === "closing");
  expect(isListed()).toBe(true);
  await worker.close();
  expect(isListed()).toBe(false);
});

it("stops waiting for a subscription that has gone", async () => {
  await send(["a"]);
  await start({ handler: () => {} });
  const options = { subscriptionMode: "NonDurable", subscriptionInitialPosition: "Earliest" } as const;
  const temporary = await client.subscribe({ topic: "orders", subscription: "temporary", ...options });
  const handled = pulsar.broker.waitUntilHandled("orders", undefined, { timeoutMs: 2000 });
  await temporary.close();
  await expect(handled).resolves.toBeUndefined();
});

it("keeps shortened delays while another subscription has a backlog", async () => {
  const { attempts } = await start({ retry: { minDelayMs: 10, maxDelayMs: 100 }, handler: retryInAnHour });
  await client.subscribe({ topic: "orders", subscription: "other" });
  await send(["a"]);
  await vi.waitFor(() => expect(attempts).toEqual([1]), POLLING);
  await expect(pulsar.broker.waitUntilHandled("orders", undefined, { timeoutMs: 200 })).rejects.toThrow("backlog");
  expect(attempts).toEqual([1]);
});

it("ignores the subscription of a compacted topic", async () => {
  pulsar.broker.createNamespace("public/compacted", { compactionThreshold: 1_000_000 });
  const topic = "public/compacted/orders";
  await start({ topic, handler: () => {} });
  await send(["a"], topic);
  await pulsar.broker.waitUntilHandled(topic);
  expect(pulsar.broker.topics.get(topic).subscription("__compaction").backlog).toBe(1);
});
