// @module-tag long-on-pulsar
import { DeadLetterError, PulsarClient } from "@pulsewire/client";
import { systemClock } from "@pulsewire/protocol/internal";
import { expect, vi } from "vitest";
import type { FaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { collectLog, problemsOf, QUICK_BACKOFF, WAIT } from "./readiness-kit.ts";

type Context = BehaviourContext<BehaviourBroker>;

const value = Buffer.from("bad");
const retry = { minDelayMs: 20, maxDelayMs: 20 };
const stuckOn = (kind: string, remedy: string): unknown[] => [
  expect.stringMatching(new RegExp(`is stuck on a ${kind} that .* refuses: .*${remedy}`)),
];

function refuse(): never {
  throw new DeadLetterError("a bad order");
}

async function createTerminated({ admin, newTopic }: Context): Promise<string> {
  const topic = newTopic();
  await admin.topics.createNonPartitionedTopic(topic);
  await admin.topics.terminateTopic(topic);
  return topic;
}

/** Leaves a topic's lookups without an answer, as when its broker is lost. Returns how many there were. */
function dropLookups(proxy: FaultProxy, topic: string): () => number {
  let count = 0;
  proxy.onFrame(({ command }) => {
    if (command.type !== "LOOKUP" || command.body.topic !== topic) return pass;
    count += 1;
    return { kind: "drop" };
  });
  return () => count;
}

onEachBroker("checkReadiness", (behaviour, broker) => {
  behaviour("is not ready without a broker, or once the client is closed", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl, logger: collectLog().logger });
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
    proxy.refuse(true);
    proxy.cutAll();
    await expect.poll(() => client.checkReadiness(), WAIT).toMatchObject({ clusterError: { retryable: true } });
    proxy.refuse(false);
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
    await client.close();
    expect(await client.checkReadiness()).toMatchObject({ isReady: false, clusterError: { code: "ALREADY_CLOSED" } });
  });

  behaviour("ends at its timeout, its signal or the client's close", async (context) => {
    const proxy = await context.startProxy();
    proxy.onFrame(() => ({ kind: "drop" }));
    const client = context.connect({ serviceUrl: proxy.serviceUrl, logger: collectLog().logger });
    expect(await client.checkReadiness({ timeoutMs: 20 })).toMatchObject({ clusterError: { code: "TIMEOUT" } });
    const signal = AbortSignal.timeout(10);
    await expect(client.checkReadiness({ timeoutMs: 60_000, signal })).rejects.toBeInstanceOf(DOMException);
    await expect(client.checkReadiness({ timeoutMs: 0 })).rejects.toMatchObject({ code: "INVALID_CONFIGURATION" });
    const checking = client.checkReadiness({ timeoutMs: 60_000 });
    await client.close();
    expect((await checking).isReady).toBe(false);
  });

  behaviour("notices that an idle connection's proxy has lost its brokers", async (context) => {
    const network = await context.startProxy();
    const proxy = await context.startPulsarProxy({ via: network.serviceUrl });
    const client = context.connect({ serviceUrl: proxy.serviceUrl, logger: collectLog().logger });
    await client.getPartitionsForTopic(context.topic);
    network.refuse(true);
    network.cutAll();
    await expect.poll(async () => (await client.checkReadiness({ timeoutMs: 300 })).isReady, WAIT).toBe(false);
  });

  behaviour("is ready through an HTTP service URL", async (context) => {
    await expect.poll(() => problemsOf(context.connect({ serviceUrl: broker.adminUrl })), WAIT).toEqual([]);
  });

  for (const fault of ["refuses connections", "never answers"]) {
    behaviour(`becomes ready if the first of two addresses ${fault}`, async (context) => {
      const [dead, alive] = [await context.startProxy(), await context.startProxy()];
      if (fault === "never answers") dead.onFrame(() => ({ kind: "drop" }));
      else dead.refuse(true);
      const serviceUrl = `${dead.serviceUrl},${new URL(alive.serviceUrl).host}`;
      const client = new PulsarClient({ serviceUrl, connectionTimeoutMs: 60_000 }, { random: () => 0 });
      context.onEnd(() => client.close());
      if (fault === "never answers") await client.checkReadiness({ timeoutMs: 20 });
      expect((await client.checkReadiness({ timeoutMs: 20_000 })).problems).toEqual([]);
    });
  }

  behaviour("stays ready while a partition is lost, and while a dead letter topic is", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const proxy = await context.startProxy();
    const client = context.connect({
      serviceUrl: proxy.serviceUrl,
      lookupTimeoutMs: 5000,
      logger: collectLog().logger,
    });
    const deadLetter = { topic: context.newTopic() };
    const worker = await client.createWorker({ topic, subscription: "s", deadLetter, handler: refuse });
    const producer = await client.createProducer({ topic: `${topic}-partition-0` });
    const lookups = [`${topic}-partition-1`, deadLetter.topic].map((name) => dropLookups(proxy, name));
    await admin.topics.unload(`${topic}-partition-1`);
    await producer.send({ value });
    await expect.poll(() => lookups.every((count) => count() > 0), WAIT).toBe(true);
    expect([worker.state, await problemsOf(client)]).toEqual(["reconnecting", []]);
    await client.close({ drain: false });
  });

  behaviour("counts a failed worker and a failed listener until they are closed", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    const { logger, lines } = collectLog();
    const client = context.connect({ logger, backoff: QUICK_BACKOFF });
    const consumer = { forceTopicCreation: false };
    const worker = await client.createWorker({ topic, subscription: "w", ordering: "key", consumer, handler: refuse });
    const listener = await client.subscribe({ ...consumer, topic, subscription: "l", messageListener: () => {} });
    await admin.topics.delete(topic, { force: true });
    const problem = expect.stringMatching(/can get no more messages: .*create the topic/);
    await expect.poll(() => problemsOf(client), WAIT).toEqual([problem, problem]);
    expect(lines).toContainEqual(expect.stringMatching(/^PULSEWIRE_CONSUMER_FAILED .*create the topic/));
    expect(lines).toContainEqual(expect.stringMatching(/^PULSEWIRE_WORKER_ERROR .*create the topic/));
    await Promise.all([worker.close(), listener.close()]);
    expect(await problemsOf(client)).toEqual([]);
  });
});

onEachBroker("a refused retry or dead letter", (behaviour) => {
  for (const mode of ["inline", "nack", "retryTopic"] as const) {
    behaviour(`makes a worker in the ${mode} mode unready until its handler succeeds`, async (context) => {
      const { topic } = context;
      const client = context.connect({ logger: collectLog().logger });
      const deadLetter = { topic: await createTerminated(context) };
      const handler = vi.fn().mockRejectedValue(new Error("down"));
      await client.createWorker({
        topic,
        subscription: "s",
        retry: { ...retry, mode, maxAttempts: 1 },
        deadLetter,
        handler,
      });
      await (await client.createProducer({ topic })).send({ value });
      await expect.poll(() => problemsOf(client), WAIT).toEqual(stuckOn("dead letter", "use another topic"));
      handler.mockResolvedValue(undefined);
      await expect.poll(() => problemsOf(client), { ...WAIT, timeout: 4500 }).toEqual([]);
    });
  }

  behaviour("makes a worker unready until its retry topic takes a copy", async (context) => {
    const { admin, topic } = context;
    const client = context.connect({ logger: collectLog().logger });
    const handler = (): Promise<void> => Promise.reject(new Error("down"));
    await client.createWorker({ topic, subscription: "s", retry: { ...retry, maxAttempts: 1000 }, handler });
    await admin.topics.terminateTopic(`${topic}-s-RETRY`);
    await (await client.createProducer({ topic })).send({ value });
    await expect.poll(() => problemsOf(client), WAIT).toEqual(stuckOn("retry", "use another topic"));
    await admin.topics.delete(`${topic}-s-RETRY`, { force: true });
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
  });

  behaviour("stops counting once the broker has taken the message back", async (context) => {
    const { admin, topic } = context;
    const client = context.connect({ logger: collectLog().logger, backoff: QUICK_BACKOFF });
    const deadLetter = { topic: await createTerminated(context) };
    const slow = { minDelayMs: 60_000 };
    await client.createWorker({ topic, subscription: "s", ordering: "key", retry: slow, deadLetter, handler: refuse });
    await (await client.createProducer({ topic })).send({ key: "ada", value });
    await expect.poll(() => problemsOf(client), WAIT).toHaveLength(1);
    await admin.topics.skipAllMessages(topic, "s");
    await admin.topics.unload(topic);
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
  });

  for (const mode of ["inline", "nack"] as const) {
    const outcome =
      mode === "inline" ? "still counts while the worker holds it" : "stops counting if it does not return";
    behaviour(`is overdue in the ${mode} mode, and ${outcome}`, async (context) => {
      const { topic } = context;
      let skippedMs = 0;
      const clock = { ...systemClock, monotonicNow: () => systemClock.monotonicNow() + skippedMs };
      const { logger } = collectLog();
      const client = new PulsarClient({ serviceUrl: context.broker.serviceUrl, logger }, { clock });
      context.onEnd(() => client.close({ drain: false }));
      const deadLetter = { topic: await createTerminated(context) };
      await client.createWorker({
        topic,
        subscription: "s",
        retry: { mode, minDelayMs: 20_000 },
        deadLetter,
        handler: refuse,
      });
      await (await context.connect().createProducer({ topic })).send({ value });
      await expect.poll(() => problemsOf(client), WAIT).toHaveLength(1);
      skippedMs = 26_000;
      expect(await problemsOf(client)).toHaveLength(mode === "inline" ? 1 : 0);
    });
  }

  behaviour("makes a consumer unready until the topic takes a dead letter", async (context) => {
    const { admin, topic } = context;
    const { logger, lines } = collectLog();
    const client = context.connect({ logger });
    const deadLetterTopic = await createTerminated(context);
    await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic, initialSubscriptionName: "s" },
      messageListener: (message, consumer) => consumer.negativeAcknowledge(message),
    });
    await (await client.createProducer({ topic })).send({ value });
    await expect.poll(() => problemsOf(client), WAIT).toEqual(stuckOn("dead letter", "use another topic"));
    expect(lines).toContainEqual(expect.stringMatching(/^PULSEWIRE_DEAD_LETTER_FAILED .*use another topic/));
    await admin.topics.delete(deadLetterTopic, { force: true });
    await expect.poll(() => problemsOf(client), { ...WAIT, timeout: 4500 }).toEqual([]);
  });

  behaviour("makes a worker unready while the dead letter topic's backlog is full", async (context) => {
    const { admin, topic, namespace } = context;
    const deadLetter = { topic: context.newTopic() };
    await admin.namespaces.setBacklogQuota(namespace, { limitSize: 1000, policy: "producer_request_hold" });
    const client = context.connect({ logger: collectLog().logger, backoff: QUICK_BACKOFF });
    await admin.topics.createSubscription(deadLetter.topic, "s", "earliest");
    const filler = await client.createProducer(deadLetter);
    await filler.send({ value: Buffer.alloc(2000) });
    await filler.close();
    await client.createWorker({ topic, subscription: "s", ordering: "key", retry, deadLetter, handler: refuse });
    await (await client.createProducer({ topic })).send({ value });
    await expect.poll(() => problemsOf(client), WAIT).toEqual(stuckOn("dead letter", "raise its quota"));
    await admin.namespaces.removeBacklogQuota(namespace);
    await expect.poll(() => problemsOf(client), WAIT).toEqual([]);
  });
});
