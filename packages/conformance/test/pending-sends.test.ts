// @module-tag long
// Every way in which unawaited sends pile up during an outage. A scalable topic needs Pulsar 5, so the client tests it.
import { generateKeyPairSync } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { Logger } from "@nestjs/common";
import { EmbeddedBroker } from "@pulsewire/broker";
import { type ProducerOptions, PulsarClient, Schema, type SendManyError, type SendOptions } from "@pulsewire/client";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { Deferred, sendHeap } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import Pulsar from "@pulsewire/pulsar-client";
import { MessageEncryption, PulsarWebSocketClient } from "@pulsewire/websocket";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";

const LIMIT_BYTES = 256 * 1024;
const SENDS = 1000;
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const validator = z.object({ id: z.int() });
const keyed = defineTopic({ name: "keyed", validator, key: ({ id }) => `key-${id}` });
const family = defineTopic({ name: "jobs", validator, topicPer: { of: ({ id }) => `t${id % 2}`, subscription: "s" } });
const BLOCKS = { blockIfQueueFull: true, maxPendingMessages: 5 };

interface Setup {
  readonly broker: EmbeddedBroker;
  readonly client: PulsarClient;
  readonly sendTimeoutMs: number;
}
type Send = (id: number) => Promise<unknown>;
type Way = (setup: Setup) => Promise<Send>;

async function setUp(sendTimeoutMs = 60_000): Promise<Setup> {
  const broker = await EmbeddedBroker.start();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger, operationTimeoutMs: 2000 });
  onTestFinished(() => client.close().finally(() => broker.close()));
  return { broker, client, sendTimeoutMs };
}

function binary(options: Partial<ProducerOptions<unknown>> = {}, given?: (setup: Setup) => Promise<SendOptions>): Way {
  return async (setup) => {
    const { client, sendTimeoutMs } = setup;
    const plain = options.topic === undefined && { schema: Schema.json() };
    const producer = await client.createProducer<unknown>({ topic: "plain", sendTimeoutMs, ...plain, ...options });
    const sendOptions = await given?.(setup);
    return (id) => producer.send({ value: { id } }, sendOptions);
  };
}

const defined = (topic: unknown, options = {}): Way => binary({ topic: topic as string, ...options });
const withSignal = async (): Promise<SendOptions> => ({ signal: new AbortController().signal });
const inTransaction = async ({ client }: Setup): Promise<SendOptions> => ({
  transaction: await client.newTransaction(),
});

function connected(way: Way): Way {
  return async (setup) => {
    const send = await way(setup);
    await Promise.all([send(0), send(1)]);
    return send;
  };
}

function partitioned(way: Way): Way {
  return async (setup) => {
    const url = `${setup.broker.webServiceUrl}/admin/v2/persistent/public/default/keyed/partitions`;
    await fetch(url, { method: "PUT", body: "4", headers: { "content-type": "application/json" } });
    return way(setup);
  };
}

function lists(options = {}): Way {
  return async ({ client, sendTimeoutMs }) => {
    const producer = await client.createProducer({ topic: keyed, sendTimeoutMs, ...options });
    const messages = (id: number) => [{ value: { id } }, { value: { id: -id } }];
    return (id) => producer.sendMany(messages(id)).catch(({ cause }: SendManyError) => Promise.reject(cause as Error));
  };
}

function webSocketClient({ broker }: Setup): PulsarWebSocketClient {
  const client = new PulsarWebSocketClient({ serviceUrl: broker.webServiceUrl, logger });
  onTestFinished(() => client.close());
  return client;
}

function webSocket(options: () => object = () => ({})): Way {
  return async (setup) => {
    const { sendTimeoutMs } = setup;
    const producer = await webSocketClient(setup).createProducer({ topic: keyed, sendTimeoutMs, ...options() });
    return (id) => producer.send({ value: { id } });
  };
}

function encrypted(): object {
  const key = generateKeyPairSync("rsa", { modulusLength: 2048 }).publicKey.export({ type: "spki", format: "pem" });
  const cryptoKeyReader = { getPublicKey: () => ({ key }), getPrivateKey: () => ({ key }) };
  return { encryption: new MessageEncryption({ keyName: "k", cryptoKeyReader }) };
}

const nest: Way = async ({ client, sendTimeoutMs }) => {
  const proxy = new PulsarClientProxy({ client, producer: { sendTimeoutMs } });
  onTestFinished(() => proxy.close());
  return (id) => proxy.publishTo(keyed, { id });
};

const dropIn: Way = async ({ broker, sendTimeoutMs }) => {
  const client = new Pulsar.Client({ serviceUrl: broker.serviceUrl, log() {} });
  onTestFinished(async () => void (await client.close()));
  const producer = await client.createProducer({ topic: "plain", sendTimeoutMs, ...BLOCKS });
  return (id) => producer.send({ data: Buffer.from(`${id}`) });
};

/** The last column is the heap that one call was measured to take, rounded down. */
const WAYS: readonly (readonly [name: string, way: Way, heapBytes: number])[] = [
  ["batches", binary(), 350],
  ["keyed messages", defined(keyed), 1000],
  ["unbatched messages", binary({ batchingEnabled: false }), 700],
  ["blocked messages", binary(BLOCKS), 700],
  ["messages with a signal", binary({}, withSignal), 1300],
  ["intercepted messages", binary({ interceptors: [{}] }), 1400],
  ["partitions", partitioned(defined(keyed)), 1000],
  ["partitions that have not connected", partitioned(defined(keyed, { lazyStartPartitionedProducers: true })), 700],
  ["a transaction that waits for its coordinator", binary({}, inTransaction), 1300],
  ["a transaction", connected(binary({}, inTransaction)), 1300],
  ["a family", defined(family), 1300],
  ["a family that blocks", defined(family, BLOCKS), 1300],
  ["lists", lists(), 1200],
  ["blocked lists", lists(BLOCKS), 1200],
  ["the WebSocket client", webSocket(), 800],
  ["the WebSocket client with a short queue", webSocket(() => BLOCKS), 800],
  ["the WebSocket client with encryption", webSocket(encrypted), 3000],
  ["NestJS", connected(nest), 3500],
  ["NestJS before it has connected", nest, 5000],
  ["the drop-in", dropIn, 700],
];

Logger.overrideLogger(false);

beforeEach(() => {
  sendHeap.limitBytes = LIMIT_BYTES;
});

const textOf = ({ cause, message }: Error): string =>
  cause instanceof Error ? `${message}: ${cause.message}` : message;

async function flood(send: Send): Promise<Error[]> {
  const results = await Promise.allSettled(Array.from({ length: SENDS }, (_, id) => send(id)));
  return results.flatMap((result) => (result.status === "rejected" ? [result.reason as Error] : []));
}

describe.each(WAYS)("%s", (name, way, heapBytes) => {
  it("refuses sends beyond the limit in an outage, and releases the others at their timeout", async () => {
    const setup = await setUp(400);
    const send = await way(setup);
    await setup.broker.close();
    const errors = await flood(send);
    const accepted = errors.filter((error) => !/pending sends for the heap; await/.test(textOf(error)));
    expect(errors).toHaveLength(SENDS);
    expect(accepted.length * heapBytes).toBeLessThanOrEqual(LIMIT_BYTES);
    expect(accepted.length).toBeGreaterThan(0);
    // Each event of NestJS has its own deadline until the producer exists.
    if (!name.startsWith("NestJS")) expect(new Set(accepted).size).toBeLessThan(10);
    await expect.poll(() => sendHeap.usedBytes).toBe(0);
  });

  it("releases the sends that the broker stores", async () => {
    const send = await way(await setUp());
    await Promise.all(Array.from({ length: 20 }, (_, id) => send(id)));
    await expect.poll(() => sendHeap.usedBytes).toBe(0);
  });
});

it.each([
  ["binary", binary()],
  ["WebSocket", webSocket()],
])("shares one error among a burst of refusals in the %s client", async (_, way) => {
  const errors = await flood(await way(await setUp()));
  expect(errors.length).toBeGreaterThan(1);
  expect(new Set(errors).size).toBe(1);
});

it.each([
  ["has connected", connected(nest), 3584, 1],
  ["has not connected", nest, 7168, 2],
])(
  "stores the events that fit when NestJS %s, and shares the errors of the rest",
  async (_, way, eventBytes, count) => {
    const errors = await flood(await way(await setUp()));
    expect((SENDS - errors.length) * eventBytes).toBeGreaterThan(0.8 * LIMIT_BYTES);
    expect(new Set(errors).size).toBe(count);
  },
);

it("refuses the excess of a NestJS burst before it ends, for that topic only, and reports each event", async () => {
  const proxy = new PulsarClientProxy({ client: (await setUp()).client });
  onTestFinished(() => proxy.close());
  const reported: unknown[] = [];
  proxy.on("sendError", ({ topic }) => reported.push(topic));
  await Promise.all([proxy.publishTo(keyed, { id: 0 }), proxy.publishTo(family, { id: 0 })]);
  let refused = 0;
  for (let id = 0; id < SENDS; id++) proxy.emit(keyed, { id }).subscribe({ error: () => refused++ });
  proxy.emitBatch(keyed, [{ id: 0 }, { id: 1 }]).subscribe({ error: () => (refused += 2) });
  expect(refused).toBeGreaterThan(0.9 * SENDS);
  expect(reported).toEqual([]);
  await proxy.publishTo(family, { id: 0 });
  await proxy.close();
  expect(reported).toEqual(Array.from({ length: refused }, () => "persistent://public/default/keyed"));
  expect(sendHeap.usedBytes).toBe(0);
});

it("retries a handler whose NestJS burst is refused, unless it subscribes to the results", async () => {
  const { client } = await setUp();
  const proxy = new PulsarClientProxy({ client });
  onTestFinished(() => proxy.close());
  await proxy.publishTo(keyed, { id: 0 });
  const calls: string[] = [];
  const ended = new Deferred<void>();
  const handler = (name: string): void => {
    const isFirst = !calls.includes(name);
    calls.push(name);
    if (name === "last") ended.resolve();
    for (let id = 0; isFirst && !ended.isSettled && id < SENDS; id++) {
      const receipt = proxy.emit(keyed, { id });
      if (name === "subscribes") receipt.subscribe({ error() {} });
    }
  };
  const topic = defineTopic({ name: "calls", validator: z.string() });
  const retry = { maxAttempts: 2, minDelayMs: 1, mode: "inline" } as const;
  await client.createWorker({ topic, subscription: "s", ordering: "topic", retry, handler });
  const producer = await client.createProducer({ topic });
  await producer.sendMany(["ignores", "subscribes", "last"].map((value) => ({ value })));
  await ended.promise;
  expect(calls).toEqual(["ignores", "ignores", "subscribes", "last"]);
});

it.each([
  ["full batches", {}],
  ["a queue that blocks", BLOCKS],
  ["a queue that rejects", { maxPendingMessages: 5 }],
])("shares one error among the refused lists of each length, with %s", async (_, options) => {
  const producer = await (await setUp()).client.createProducer({ topic: "plain", ...options });
  const message = { value: new Uint8Array(1) };
  const errors = await flood((id) => producer.sendMany(id % 2 === 0 ? [message] : [message, message]));
  const distinct = [...new Set(errors as SendManyError[])];
  const refused = distinct.filter(({ results }) => results.every(({ status }) => status === "rejected"));
  expect(errors.length).toBeGreaterThan(SENDS / 2);
  expect(refused.map(({ results }) => results.length).sort((a, b) => a - b)).toEqual([1, 2]);
});

type SendBytes = (size: number) => Promise<unknown>;

async function binaryBytes({ client }: Setup): Promise<SendBytes> {
  const producer = await client.createProducer({ topic: "plain", blockIfQueueFull: true, maxPendingMessages: 1 });
  // What a payload counts as depends on the machine.
  return (size) => producer.send({ value: new Uint8Array(), properties: { padding: "x".repeat(size) } });
}

async function listsAndSends({ client }: Setup): Promise<SendBytes> {
  const producer = await client.createProducer({ topic: "plain", blockIfQueueFull: true, maxPendingMessages: 1 });
  const message = { value: new Uint8Array(1) };
  return (length) => (length === 1 ? producer.send(message) : producer.sendMany(Array.from({ length }, () => message)));
}

function webSocketBytes(options: () => object = () => ({})): (setup: Setup) => Promise<SendBytes> {
  return async (setup) => {
    const producer = await webSocketClient(setup).createProducer({ topic: "plain", ...options() });
    return (size) => producer.send({ value: new Uint8Array(size) });
  };
}

it.each([
  ["the binary client", binaryBytes, [1, LIMIT_BYTES, 1]],
  ["a mix of sendMany() and send()", listsAndSends, [5, 2000, 1]],
  ["the WebSocket client", webSocketBytes(), [1, LIMIT_BYTES, 1]],
  ["the WebSocket client with encryption", webSocketBytes(encrypted), [60_000, 60_000, 60_000, 1, 1]],
])("stores no message of a burst behind a refused one in %s", async (_, way, sizes) => {
  const send = await way(await setUp());
  const results = await Promise.allSettled(sizes.map(send));
  expect(results.map(({ status }) => status).join(" ")).toMatch(/^(fulfilled )+(rejected ?)+$/);
  await Promise.all([send(1), send(1)]);
});

it("stores accepted WebSocket messages that are being encrypted while another producer fills the heap", async () => {
  const setup = await setUp();
  const sends = await Promise.all([webSocket(encrypted)(setup), webSocket(encrypted)(setup)]);
  const bursts = sends.map((send) => Promise.allSettled(Array.from({ length: 100 }, (_, id) => send(id))));
  for (const results of await Promise.all(bursts))
    expect(results.map(({ status }) => status).join(" ")).toMatch(/^(fulfilled )+(rejected ?)+$/);
});

it("counts the properties of an encrypted WebSocket message before it accepts the next", async () => {
  const producer = await webSocketClient(await setUp()).createProducer({ topic: "plain", ...encrypted() });
  const send = (size: number) => producer.send({ value: new Uint8Array(1), properties: { padding: "x".repeat(size) } });
  const results = await Promise.allSettled([1, LIMIT_BYTES, 1].map(send));
  expect(results.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "rejected"]);
});

it("releases the sends of a WebSocket producer that closes without draining", async () => {
  const producer = await webSocketClient(await setUp()).createProducer({ topic: keyed });
  const flooded = flood((id) => producer.send({ value: { id } }));
  await producer.close({ drain: false });
  expect(await flooded).toHaveLength(SENDS);
  expect(sendHeap.usedBytes).toBe(0);
});

it("shares the limit among clients, and leaves room for those that are not stuck", async () => {
  const [stuck, healthy] = await Promise.all([setUp(1000), setUp()]);
  const stuckSends = await Promise.all([defined(keyed)(stuck), webSocket()(stuck)]);
  const send = await binary()(healthy);
  await stuck.broker.close();
  const flooded = Promise.all(stuckSends.map(flood));
  await nextTurn();
  expect(sendHeap.usedBytes).toBeGreaterThan(LIMIT_BYTES / 2);
  expect(sendHeap.usedBytes).toBeLessThan(LIMIT_BYTES);
  await Promise.all([send(0), send(1)]);
  await flooded;
});

it("accepts the sends of a tenant while the lists of another fill the heap", async () => {
  const producer = await (await setUp()).client.createProducer({ topic: family });
  const [busy, idle] = [{ value: { id: 0 } }, { value: { id: 1 } }];
  await producer.sendMany([busy, idle]);
  const flooded = flood(() => producer.sendMany([busy]));
  await Promise.all([producer.sendMany([idle]), producer.send(idle)]);
  expect((await flooded).length).toBeGreaterThan(0);
});

it("pauses a list that is longer than the limit, with blockIfQueueFull", async () => {
  const { client } = await setUp();
  const producer = await client.createProducer({ topic: keyed, blockIfQueueFull: true });
  const messages = Array.from({ length: SENDS }, (_, id) => ({ value: { id } }));
  await expect(producer.sendMany(messages)).resolves.toHaveLength(SENDS);
});

it.each([
  ["maxPendingMessages", lists({ maxPendingMessages: 1 })],
  ["maxPendingMessages", defined(family, { maxPendingMessages: 1 })],
  ["maxPendingBytes", webSocket(() => ({ maxPendingBytes: 1, blockIfQueueFull: false }))],
  ["memoryLimitBytes", limitedClient(binary())],
  ["memoryLimitBytes", limitedClient(defined(family))],
])("names %s and blockIfQueueFull when the queue is full (%#)", async (option, way) => {
  const [error] = await flood(await way(await setUp()));
  expect(error?.message).toContain(option);
  expect(error?.message).toContain("set blockIfQueueFull");
});

function limitedClient(way: Way): Way {
  return (setup) => {
    const client = new PulsarClient({ serviceUrl: setup.broker.serviceUrl, logger, memoryLimitBytes: 2000 });
    onTestFinished(() => client.close());
    return way({ ...setup, client });
  };
}
