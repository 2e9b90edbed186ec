import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type Producer, PulsarClient, Schema } from "@pulsewire/client";
import { lastValueFrom, NEVER } from "rxjs";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { PulsarRecord } from "../src/index.ts";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

it("says that no service subscribes to a pattern, unless it has replied before", async (test) => {
  const client = { serviceUrl: pulsar.serviceUrl };
  await listen(createServer(test, { client, drainTimeoutMs: 0 }, "prices", (data) => (data === "slow" ? NEVER : data)));
  const proxy = createProxy(test, { client });
  await lastValueFrom(proxy.send("prices", 1));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  test.onTestFinished(() => void vi.useRealTimers());
  const errors = ["prcies", "prices"].map((topic) => lastValueFrom(proxy.send(topic, "slow")).catch(String));
  await (await pulsar.topics.waitFor("prcies")).waitForMessages(1);
  // Receipts arrive in order, so these confirm the requests too.
  for (const topic of ["prcies", "prices"]) await lastValueFrom(proxy.emit(topic, 0));
  vi.advanceTimersByTime(30_000);
  expect(await Promise.all(errors)).toEqual([
    expect.stringContaining("/prcies: no service subscribes to this topic"),
    expect.stringContaining("/prices: the service has replied before"),
  ]);
});

it("says that no service subscribes to a topic that does not exist", async (test) => {
  const topic = pulsar.topic();
  pulsar.faults.incoming("PRODUCER", { topic }).refuse("TopicNotFound");
  const proxy = createProxy(test, { client: { serviceUrl: pulsar.serviceUrl } });
  await expect(lastValueFrom(proxy.send(topic, 1))).rejects.toMatchObject({
    code: "TOPIC_NOT_FOUND",
    message: expect.stringContaining(`no service subscribes to ${topic}`) as unknown,
  });
});

it("keeps the digits of large integers, skips a byte order mark and locates syntax errors", async (test) => {
  const client = { serviceUrl: pulsar.serviceUrl };
  const topic = pulsar.topic();
  await listen(createServer(test, { client }, topic, (data) => data));
  const proxy = createProxy(test, { client });
  // NestJS 11 has no dispatch hook.
  proxy.setOnDispatchHook?.((packet) => {
    Object.assign(packet, { metadata: { user: { id: 1n } } });
  });
  const echo = (data: unknown): Promise<unknown> => lastValueFrom(proxy.send(topic, data));
  const raw = (text: string) => new PulsarRecord(Buffer.from(text), { schema: Schema.bytes as Schema<unknown> });
  const numbers = { id: 1795292668348461057n, count: 7, large: 1e20 };
  expect(await echo(numbers)).toEqual(numbers);
  expect(await echo(raw("\uFEFF[1]"))).toEqual([1]);
  await expect(echo(raw('{\n"a": }'))).rejects.toMatchObject({
    message: expect.stringContaining("line 2, column 6") as unknown,
  });
});

it("sends the first 32 requests of each burst alone, and the rest in batches of 16", async (test) => {
  const client = { serviceUrl: pulsar.serviceUrl };
  const topic = pulsar.topic();
  await listen(createServer(test, { client }, topic, (_, context) => context.getMessage().messageId.batchSize));
  const proxy = createProxy(test, { client });
  for (let burst = 0; burst < 2; burst++) {
    const sizes = await Promise.all(Array.from({ length: 70 }, (_, n) => lastValueFrom(proxy.send(topic, n))));
    expect(sizes).toEqual([...Array(32).fill(0), ...Array(32).fill(16), ...Array(6).fill(6)]);
  }
});

it("spreads a burst of requests over all partitions, without flushing them", async (test) => {
  const topic = pulsar.topic();
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await admin.topics.createPartitionedTopic(topic, 4);
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const server = { client: { serviceUrl: pulsar.serviceUrl } };
  await listen(createServer(test, server, topic, (_, context) => context.getMessageId().partitionIndex));
  const createProducer = vi.spyOn(client, "createProducer");
  const proxy = createProxy(test, { client });
  await lastValueFrom(proxy.send(topic, 0));
  const flush = vi.spyOn((await createProducer.mock.results[0]?.value) as Producer<unknown>, "flush");
  const partitions = await Promise.all(Array.from({ length: 8 }, () => lastValueFrom(proxy.send<number>(topic, 0))));
  expect.soft(partitions.sort((a, b) => a - b)).toEqual([0, 0, 1, 1, 2, 2, 3, 3]);
  expect(flush).not.toHaveBeenCalled();
});

it.for([
  ["a key", (n: number) => ({ key: `k${n}` })],
  ["an ordering key", (n: number) => ({ orderingKey: Buffer.from(`k${n}`) })],
] as const)("never batches a request that has %s, and keeps the order of requests", async ([, keyOf], test) => {
  const client = { serviceUrl: pulsar.serviceUrl };
  const topic = pulsar.topic();
  const handled: unknown[] = [];
  await listen(
    createServer(test, { client }, topic, (n, context) => {
      handled.push(n);
      return context.getMessageId().batchSize;
    }),
  );
  const proxy = createProxy(test, { client });
  const numbers = Array.from({ length: 38 }, (_, n) => n);
  const requests = numbers.map((n) => new PulsarRecord(n, n === 34 || n === 35 ? keyOf(n) : {}));
  const sizes = await Promise.all(requests.map((request) => lastValueFrom(proxy.send(topic, request))));
  expect(sizes.slice(32)).toEqual([2, 2, 0, 0, 2, 2]);
  expect(handled).toEqual(numbers);
});

it("batches once a batching option is set, and flushes the batch on close", async (test) => {
  const topic = pulsar.topic();
  const producer = { batchingMaxPublishDelayMs: 3_600_000 };
  const proxy = createProxy(test, { client: { serviceUrl: pulsar.serviceUrl }, producer });
  const receipts = lastValueFrom(proxy.emitBatch(topic, [1, 2]));
  await proxy.close();
  expect((await receipts).map(({ messageId }) => messageId.batchIndex)).toEqual([0, 1]);
});
