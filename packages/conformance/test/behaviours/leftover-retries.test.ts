// @module-tag long-on-pulsar
import { setTimeout as sleep } from "node:timers/promises";
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, vi } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

/** Creates the test's topic and its retry topic. Returns a function that stores a retry, as an old instance does. */
async function useRetryTopic({ admin, connect, topic }: BehaviourContext<BehaviourBroker>, partitions = 0) {
  const retryTopic = `${topic}-s-RETRY`;
  if (partitions > 0) await admin.topics.createPartitionedTopic(retryTopic, partitions);
  for (const name of [topic, retryTopic]) await admin.topics.createSubscription(name, "s", "earliest");
  const producer = await connect().createProducer({ topic: retryTopic, batchingEnabled: false });
  const origin = { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: "5:6:-1" };
  const leave = (failures = 1) =>
    producer.send({ value: Buffer.from("1"), properties: { ...origin, RECONSUMETIMES: String(failures) } });
  return { retryTopic, leave };
}

const CHANGES = {
  "the nack mode": (topic: string) => ({ topic, retry: { mode: "nack" } }) as const,
  "the inline mode": (topic: string) => ({ topic, retry: { mode: "inline" } }) as const,
  "a list": (topic: string) => ({ topics: [`${topic}-b`, topic] }),
  "a pattern": (topic: string) => ({ topicsPattern: `${topic}(-b)?` }),
};

onEachBroker("a retry topic that a handler's options no longer name", (behaviour) => {
  for (const [change, optionsOf] of Object.entries(CHANGES)) {
    behaviour(`is consumed after a change to ${change}, also when it fills again`, async (context) => {
      const { admin, topic } = context;
      const { leave } = await useRetryTopic(context, 2);
      const logger = { ...silentLogger, warn: vi.fn() };
      const seen: unknown[] = [];
      await leave();
      await context.connect({ logger }).createWorker({
        ...optionsOf(topic),
        subscription: "s",
        handler: (_, { message, attempt }) => seen.push([message.topic, attempt]),
      });
      await eventually(async () => expect(seen).toHaveLength(1));
      await leave();
      await eventually(async () => expect(seen).toEqual(Array(2).fill([topic, 2])));
      expect(await admin.topics.getList(context.namespace)).not.toContain(`${topic}-b-s-RETRY`);
      expect(logger.warn).not.toHaveBeenCalled();
    });
  }

  behaviour("is counted and consumed if its empty partitions were deleted", async ({ admin, connect, topic }) => {
    const retryTopic = `${topic}-s-RETRY`;
    const [warn, handler] = [vi.fn(), vi.fn()];
    const client = connect({ logger: { ...silentLogger, warn } });
    await admin.topics.createPartitionedTopic(retryTopic, 2);
    await admin.topics.createSubscription(retryTopic, "s", "earliest");
    const producer = await client.createProducer({ topic: `${retryTopic}-partition-1` });
    await producer.send({ value: Buffer.from("1"), properties: { REAL_TOPIC: topic } });
    await admin.topics.delete(`${retryTopic}-partition-0`);
    const ordered = await client.createWorker({ topic, subscription: "s", ordering: "key", handler });
    await eventually(async () => expect(warn.mock.calls[0]?.[0]).toContain("a backlog of 1"));
    await ordered.close();
    await client.createWorker({ ...CHANGES["the nack mode"](topic), subscription: "s", handler });
    await eventually(async () => expect(handler).toHaveBeenCalledOnce());
  });

  for (const [kind, properties] of Object.entries({
    "another topic's copy": { REAL_TOPIC: "persistent://public/default/refunds" },
    "a message that is no copy": {},
  })) {
    behaviour(`is left to another consumer if it holds ${kind}`, async (context) => {
      const { admin, topic } = context;
      const { retryTopic, leave } = await useRetryTopic(context);
      const [warn, handler] = [vi.fn(), vi.fn(() => sleep(50))];
      const client = context.connect({ logger: { ...silentLogger, warn } });
      await leave();
      await (await client.createProducer({ topic: retryTopic })).send({ value: Buffer.from("other"), properties });
      await client.createWorker({ ...CHANGES["the nack mode"](topic), subscription: "s", concurrency: 2, handler });
      await eventually(async () => {
        expect(warn.mock.calls[0]?.[1]).toMatchObject({ code: "PULSEWIRE_RETRIES_STRANDED" });
        expect((await admin.topics.getStats(retryTopic)).subscriptions["s"]?.consumers).toEqual([]);
      });
      const other = await client.subscribe({ topic: retryTopic, subscription: "s", subscriptionType: "Shared" });
      const { data, redeliveryCount } = await other.receive();
      expect([String(data), redeliveryCount, handler.mock.calls.length]).toEqual(["other", 0, 1]);
    });
  }

  behaviour("is left once it is empty", async (context) => {
    const { admin, topic } = context;
    const { retryTopic, leave } = await useRetryTopic(context);
    const handler = vi.fn();
    await leave();
    await context.connect().createWorker({ ...CHANGES["the inline mode"](topic), subscription: "s", handler });
    await eventually(async () => {
      const { consumers, msgBacklog } = (await admin.topics.getStats(retryTopic)).subscriptions["s"] ?? {};
      expect([handler.mock.calls.length, consumers, msgBacklog]).toEqual([1, [], 0]);
    });
  });

  for (const partitions of [0, 2]) {
    behaviour(`is handed to the application's own consumer (${partitions} partitions)`, async (context) => {
      const { topic } = context;
      const { retryTopic, leave } = await useRetryTopic(context, partitions);
      const handler = vi.fn(() => sleep(100));
      for (const failures of [1, 1, 1]) await leave(failures);
      await context.connect().createWorker({ ...CHANGES["the inline mode"](topic), subscription: "s", handler });
      await vi.waitUntil(() => handler.mock.calls.length > 0, { timeout: 30_000, interval: 1 });
      const own = await context.connect().subscribe({ topic: retryTopic, subscription: "s" });
      const waiting = 3 - handler.mock.calls.length;
      for (const message of await receive(own, waiting)) await own.acknowledge(message);
      await eventually(async () => {
        const stats = await own.getBrokerConsumerStats();
        expect(stats?.filter(({ msgBacklog }) => msgBacklog > 0)).toEqual([]);
      });
      expect(handler).toHaveBeenCalledTimes(3 - waiting);
    });
  }

  behaviour("lets a consumer outlast the visit of a handler in another process", async (context) => {
    const { retryTopic } = await useRetryTopic(context);
    const options = { topic: retryTopic, subscription: "s" };
    const visitor = await context.connect().subscribe({ ...options, subscriptionType: "Shared" });
    const client = context.connect();
    const [own] = await Promise.all([client.subscribe(options), sleep(100).then(() => visitor.close())]);
    expect(own.state).toBe("ready");
    await expect(client.subscribe(options)).rejects.toMatchObject({ code: "CONSUMER_BUSY" });
  });

  behaviour("is handed over while a copy waits for its next attempt", async (context) => {
    const { retryTopic, leave } = await useRetryTopic(context);
    await leave();
    const worker = await context.connect({ logger: { ...silentLogger } }).createWorker({
      topic: context.topic,
      subscription: "s",
      retry: { mode: "inline", minDelayMs: 3_600_000, maxDelayMs: 3_600_000 },
      handler: () => Promise.reject(new Error("not now")),
    });
    await new Promise((resolve) => worker.on("failed", resolve));
    await receive(await context.connect().subscribe({ topic: retryTopic, subscription: "s" }), 1);
  });

  behaviour("passes its failures to the handler's own retry topic", async (context) => {
    const { topic } = context;
    const { retryTopic, leave } = await useRetryTopic(context);
    const first = `${topic.slice(0, -1)}-`;
    const places: unknown[] = [];
    await leave();
    await context.connect({ logger: { ...silentLogger } }).createWorker({
      topics: [first, topic],
      subscription: "s",
      retry: { mode: "retryTopic", minDelayMs: 1 },
      handler: (_, { message }) => places.push(message.messageId.topic) > 1 || Promise.reject(new Error("not now")),
    });
    await eventually(async () => expect(places).toEqual([retryTopic, `${first}-s-RETRY`]));
  });

  behaviour("is left with its running message acknowledged when the worker closes", async (context) => {
    const { admin, topic } = context;
    const { retryTopic, leave } = await useRetryTopic(context);
    const close = vi.fn();
    await leave();
    const worker = await context.connect().createWorker({
      ...CHANGES["the nack mode"](topic),
      subscription: "s",
      consumer: { interceptors: [{ close }] },
      handler: (): Promise<void> => worker.close(),
    });
    await eventually(async () => expect(worker.state).toBe("closed"));
    expect((await admin.topics.getStats(retryTopic)).subscriptions["s"]?.consumers).toEqual([]);
    await eventually(async () => expect(await backlogOf(context, retryTopic, "s")).toBe(0));
    expect(close).toHaveBeenCalledOnce();
  });

  behaviour("is reported with its backlog by an ordered worker, whose remedy empties it", async (context) => {
    const { topic } = context;
    const { retryTopic, leave } = await useRetryTopic(context, 2);
    const [warn, ordered, handler] = [vi.fn(), vi.fn(), vi.fn()];
    const client = context.connect({ logger: { ...silentLogger, warn } });
    await Promise.all([leave(), leave(), leave()]);
    await client.createWorker({ topic, subscription: "s", ordering: "key", handler: ordered });
    const text = expect.stringContaining(`a backlog of 3 on the retry topic ${retryTopic}`);
    await eventually(async () =>
      expect(warn.mock.calls).toMatchObject([[text, { code: "PULSEWIRE_RETRIES_STRANDED" }]]),
    );
    await client.createWorker({ topic: retryTopic, subscription: "s", retry: { mode: "inline" }, handler });
    await eventually(async () => expect(handler).toHaveBeenCalledTimes(3));
    expect(ordered).not.toHaveBeenCalled();
  });

  behaviour("gives a NestJS pattern's dead letters to the original topic's dead letter topic", async (context) => {
    const { topic } = context;
    const { leave } = await useRetryTopic(context);

    @Controller()
    class Orders {
      @PulsarEvent(new RegExp(topic), { retry: { maxAttempts: 2 } })
      handle(): void {
        throw new Error("not today");
      }
    }
    const { server } = await startNestService(context, [Orders], { subscription: "s" });
    const reported = new Promise((resolve) => server.on("deadLetter", resolve));
    await leave();
    expect(await reported).toMatchObject({ topic, deadLetterTopic: `${topic}-s-DLQ` });
    await receive(await context.connect().subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" }), 1);
  });

  behaviour("shares a transactional batch with the handler's topic", async (context) => {
    const { topic } = context;
    const { retryTopic, leave } = await useRetryTopic(context);
    const sizes: number[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic, { transactional: true, batch: { maxMessages: 2, maxWaitMs: 10_000 } })
      handle(@Payload() values: unknown[]): void {
        sizes.push(values.length);
      }
    }
    await leave(0);
    await (await context.connect().createProducer({ topic })).send({ value: Buffer.from("2") });
    await startNestService(context, [Orders], { subscription: "s" });
    for (const name of [topic, retryTopic])
      await eventually(async () => expect(await backlogOf(context, name, "s")).toBe(0));
    expect(sizes).toEqual([2]);
  });
});
