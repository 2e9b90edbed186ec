// @module-tag long-on-pulsar
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  type ClientSettings,
  DeadLetterError,
  type Message,
  type Producer,
  PulsarClient,
  Schema,
  type SendManyError,
} from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { getProducerToken, PulsarClientProxy, PulsarModule } from "@pulsewire/nestjs";
import { Deferred, systemClock, type Timer } from "@pulsewire/protocol/internal";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import express from "express";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { z } from "zod";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { nextState } from "../../src/suite/state-changes.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

type Context = BehaviourContext<BrokerUnderTest>;

const Job = z.object({ tenant: z.string().trim().default("house"), n: z.int(), text: z.string().default("") });
const topicPer = { of: ({ tenant }: { tenant: string }) => tenant, subscription: "convert" };
const familyOf = ({ topic }: Context) => defineTopic({ name: topic, validator: Job, topicPer });
const job = (tenant: string, n = 0, text = "") => ({ value: { tenant, n, text } });
const range = (count: number): number[] => Array.from({ length: count }, (_, n) => n);
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const IDLE_MS = 60_000;

/** Joins at the end, so it only gets the messages that the family's subscription has kept. */
async function take<T>(context: Context, topic: TopicDefinition<T>, count: number): Promise<Message<T>[]> {
  const options = {
    topic,
    subscription: "convert",
    subscriptionType: "Shared",
    subscriptionInitialPosition: "Latest",
  } as const;
  await using consumer = await context.connect().subscribe(options);
  const messages: Message<T>[] = [];
  while (messages.length < count) messages.push(await consumer.receive({ timeoutMs: 20_000 }));
  return messages;
}

const numbersOf = (messages: Message<{ n: number }>[]): unknown[] => messages.map(({ value }) => value?.n);

async function topicsOf({ admin, namespace, topic }: Context): Promise<string[]> {
  const all = await admin.topics.getList(namespace);
  return all.flatMap((name) => (name.startsWith(topic) ? name.slice(topic.length) : [])).sort();
}

/** Returns a client that records the topic of each PRODUCER, and whose idle timers the test fires. */
async function watchedClient(context: Context, settings: ClientSettings = {}) {
  const proxy = await context.startProxy();
  const registered: string[] = [];
  proxy.onFrame(({ command }) => {
    if (command.type === "PRODUCER") registered.push(command.body.topic.slice(context.topic.length));
    return pass;
  });
  const idleChecks = new Map<Timer, () => void>();
  const clock: typeof systemClock = {
    now: () => systemClock.now(),
    monotonicNow: () => systemClock.monotonicNow(),
    setTimeout: (run, ms, keepsProcess) => {
      const timer = systemClock.setTimeout(run, ms, keepsProcess);
      if (ms === IDLE_MS) idleChecks.set(timer, run);
      return timer;
    },
    clearTimeout: (timer) => {
      if (timer !== undefined) idleChecks.delete(timer);
      systemClock.clearTimeout(timer);
    },
  };
  const client = new PulsarClient({ serviceUrl: proxy.serviceUrl, logger, ...settings }, { clock });
  context.onEnd(() => client.close({ drain: false }));
  const passMinute = (): void => {
    for (const [timer, run] of Array.from(idleChecks)) {
      clock.clearTimeout(timer);
      run();
    }
  };
  return { client, proxy, registered, passMinute };
}

/** Gives a topic more backlog than the namespace allows. */
async function fill(context: Context, policy: "producer_request_hold" | "producer_exception", topic: TopicDefinition) {
  await context.admin.namespaces.setBacklogQuota(context.namespace, { limitSize: 100_000, policy });
  await context.admin.topics.createSubscription(topic.name, "convert", "earliest");
  await using producer = await context.connect().createProducer({ topic });
  await producer.send(job("full", 0, "x".repeat(200_000)));
}

onEachBroker("a family's producer", (behaviour) => {
  behaviour("keeps each tenant's jobs in order on its own topic, without a worker", async (context) => {
    const jobs = familyOf(context);
    const seen: unknown[] = [];
    const interceptors = [{ onSendAcknowledgement: (_: unknown, __: unknown, id: unknown) => void seen.push(id) }];
    const producer = await context.connect().createProducer({ topic: jobs, interceptors });
    const reused = job("a/b");
    for (const n of range(40)) void producer.send(Object.assign(reused, { value: Object.assign(reused.value, { n }) }));
    const listed = producer.sendMany([job(" a/b ", 40), { value: { n: 7 } }, job("a/b", 41)]);
    expect(producer.statistics()).toMatchObject({ pendingQueueSize: 43, partitions: new Map() });
    await producer.flush();
    expect(await listed).toHaveLength(3);
    void producer.send(job("last", 9));
    await producer.close();

    expect(producer.statistics()).toMatchObject({ totalMsgsSent: 44, pendingQueueSize: 0, pendingQueueBytes: 0 });
    expect(seen).toHaveLength(44);
    expect(await topicsOf(context)).toEqual(["", "=a:2Fb=", "=house=", "=last="]);
    expect(await context.admin.topics.getSubscriptions(jobs.name)).toEqual(["convert"]);
    const messages = await take(context, jobs.for("a/b"), 42);
    expect(numbersOf(messages)).toEqual(range(42));
    expect(Math.max(...messages.map(({ messageId }) => messageId.batchSize))).toBe(16);
    expect(numbersOf(await take(context, jobs.for("house"), 1))).toEqual([7]);
    expect(numbersOf(await take(context, jobs.for("last"), 1))).toEqual([9]);
  });

  behaviour("validates as often as an ordinary producer, and derives the key from the result", async (context) => {
    let runs = 0;
    const options = { validator: Job.refine(() => ++runs), key: topicPer.of };
    const jobs = defineTopic({ name: context.topic, ...options, topicPer });
    const counts: number[] = [];
    for (const topic of [defineTopic({ name: context.newTopic(), ...options }), jobs, jobs.for("a")]) {
      await using producer = await context.connect().createProducer({ topic });
      runs = 0;
      await producer.send(job(" a "));
      counts.push(runs);
    }
    expect(new Set(counts).size).toBe(1);
    expect((await take(context, jobs.for("a"), 2)).map(({ key }) => key)).toEqual(["a", "a"]);
  });

  behaviour("copies bytes at the call, and drains when its client closes", async (context) => {
    const files = defineTopic({
      name: context.topic,
      schema: Schema.bytes,
      topicPer: { of: (bytes) => bytes[0] ?? 0, subscription: "convert" },
    });
    const client = context.connect();
    const value = Buffer.of(1, 2);
    void (await client.createProducer({ topic: files })).send({ value });
    value.fill(9);
    await client.close();
    expect((await take(context, files.for(1), 1)).map((message) => [...(message.value ?? [])])).toEqual([[1, 2]]);
  });

  behaviour("refuses what cannot work, and creates no topic for it", async (context) => {
    const jobs = familyOf(context);
    const client = context.connect();
    const refused = [
      { initialSubscriptionName: "other" },
      { accessMode: "Exclusive" },
      { initialSequenceId: 1 },
    ] as const;
    for (const options of refused) {
      for (const topic of [jobs, jobs.for("a")]) {
        await expect(client.createProducer({ topic, ...options })).rejects.toThrow(
          `${Object.keys(options).join()} must be`,
        );
      }
    }
    await expect(client.createProducer({ topic: jobs, name: "p" })).rejects.toThrow("name a producer of for(id)");
    const producer = await client.createProducer({ topic: jobs });
    await expect(producer.send({ value: null })).rejects.toThrow("send null with a producer of for(id)");
    await expect(producer.send({ ...job("a"), sequenceId: 1 })).rejects.toThrow("use idempotencyKey");
    await expect(producer.send(job(""))).rejects.toThrow("the tenant's id must be");
    await expect(producer.send(job("a", 0.5))).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
    await expect(producer.send({ ...job("a"), eventTime: -1 })).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
    const abort = new AbortController();
    const aborted = producer.send(job("a"), { signal: abort.signal });
    abort.abort(new Error("gave up"));
    await expect(aborted).rejects.toThrow("gave up");
    const member = await client.createProducer({ topic: jobs.for("b") });
    await expect(member.send(job("a"))).rejects.toThrow("the value must belong to the topic's tenant");
    await producer.close();
    expect(await topicsOf(context)).toEqual(["", "=b="]);
  });

  behaviour("checks the schema on the plain topic, even if that is full", async (context) => {
    const jobs = familyOf(context);
    const changed = defineTopic({ name: jobs.name, validator: Job.extend({ n: z.string() }), topicPer });
    await fill(context, "producer_request_hold", defineTopic({ name: jobs.name, validator: Job }));
    const client = context.connect({ logger });
    await (await client.createProducer({ topic: jobs })).send(job("a"));
    const expectRefused = async (): Promise<void> => {
      for (const topic of [changed, changed.for("new")]) {
        await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
      }
    };
    await expectRefused();
    await context.admin.namespaces.removeBacklogQuota(context.namespace);
    await expectRefused();
    expect(await topicsOf(context)).toEqual(["", "=a="]);
  });

  for (const state of ["is terminated", "has an exclusive producer"]) {
    behaviour(`serves the tenants and checks the schema if the plain topic ${state}`, async (context) => {
      const jobs = familyOf(context);
      const client = context.connect({ logger });
      const plain = defineTopic({ name: jobs.name, validator: Job });
      const earlier = await client.createProducer({ topic: plain, accessMode: "Exclusive" });
      if (state === "is terminated") await earlier.close().then(() => context.admin.topics.terminateTopic(jobs.name));
      await (await client.createProducer({ topic: jobs })).send(job("a"));
      const changed = defineTopic({ name: jobs.name, validator: Job.extend({ n: z.string() }), topicPer });
      await expect(client.createProducer({ topic: changed })).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
    });
  }

  behaviour("names the policy that keeps it from creating a tenant's topic", async (context) => {
    const producer = await context.connect({ logger }).createProducer({ topic: familyOf(context) });
    await context.admin.namespaces.setAutoTopicCreation(context.namespace, { allowAutoTopicCreation: false });
    const refusal = { code: "TOPIC_NOT_FOUND", message: expect.stringContaining("allow automatic topic creation") };
    let tenant = 0;
    await eventually(() => expect(producer.send(job(`t${tenant++}`))).rejects.toMatchObject(refusal));
  });

  behaviour("commits and aborts the first jobs of new tenants, and delays a job", async (context) => {
    const jobs = familyOf(context);
    const client = context.connect();
    const producer = await client.createProducer({ topic: jobs, batchingMaxPublishDelayMs: 100_000 });
    const aborted = await client.newTransaction();
    const lost = producer.send(job("a", 1), { transaction: aborted }).catch(() => {});
    await Promise.all([aborted.abort(), lost]);
    const transaction = await client.newTransaction();
    void producer.sendMany([job("a", 2), job("b", 3)], { transaction });
    await transaction.commit();
    await Promise.all([
      producer.sendMany([{ ...job("c", 4), deliverAfterMs: 3_600_000 }, job("c", 5)]),
      producer.flush(),
    ]);
    expect(numbersOf(await take(context, jobs.for("a"), 1))).toEqual([2]);
    expect(numbersOf(await take(context, jobs.for("b"), 1))).toEqual([3]);
    expect(numbersOf(await take(context, jobs.for("c"), 1))).toEqual([5]);
  });

  for (const [policy, code] of [
    ["producer_request_hold", "TIMEOUT"],
    ["producer_exception", "PRODUCER_BLOCKED_QUOTA_EXCEEDED"],
  ] as const) {
    behaviour(
      `fails only the tenant that is over its quota, with ${policy}`,
      async (context) => {
        const jobs = familyOf(context);
        await fill(context, policy, jobs.for("full"));
        const client = context.connect({ logger });
        const limits = { sendTimeoutMs: 2000, maxPendingMessages: 1, blockIfQueueFull: true };
        const producer = await client.createProducer({ topic: jobs, ...limits });
        const listed = producer.sendMany([job("full"), job("full"), job("a", 1), job("a", 2)]);
        const failure: SendManyError = await listed.then(
          () => expect.unreachable(),
          (error) => error,
        );
        const refused = { reason: { code, message: expect.stringMatching(/quota/i) } };
        expect(failure.results).toMatchObject([refused, refused, { status: "fulfilled" }, { status: "fulfilled" }]);
        expect(await client.checkHealth()).toMatchObject({ isHealthy: true, topics: [{ topic: jobs.name }] });
        await context.admin.namespaces.removeBacklogQuota(context.namespace);
        await eventually(async () => void (await producer.send(job("full"))));
      },
      undefined,
      code === "TIMEOUT" ? ["long"] : [],
    );
  }

  for (const stage of ["PRODUCER", "SEND"] as const) {
    behaviour(`leaves memory for the others if a tenant's ${stage} gets no answer`, async (context) => {
      const jobs = familyOf(context);
      const { client, proxy } = await watchedClient(context, { memoryLimitBytes: 100_000 });
      const producer = await client.createProducer({ topic: jobs });
      let stuckId: unknown;
      const isWritten = new Deferred<void>();
      proxy.onFrame(({ command }) => {
        if (command.type === "PRODUCER" && command.body.topic.endsWith("=stuck=")) stuckId = command.body.producerId;
        if (command.type !== stage || command.body.producerId !== stuckId) return pass;
        isWritten.resolve();
        return { kind: "drop" };
      });
      producer.send(job("stuck")).catch(() => {});
      await isWritten.promise;
      const errors: unknown[] = [];
      for (const n of range(200)) producer.send(job("stuck", n, "x".repeat(1000))).catch((error) => errors.push(error));
      await producer.send(job("other", 0, "x".repeat(10_000)));
      expect(producer.statistics().pendingQueueBytes).toBeGreaterThan(70_000);
      expect(errors[0]).toMatchObject({ code: "MEMORY_BUFFER_IS_FULL", message: expect.stringContaining("share") });
    });
  }

  behaviour(
    "waits through an outage for as long as its send timeout",
    async (context) => {
      const jobs = familyOf(context);
      const { client, proxy } = await watchedClient(context, { operationTimeoutMs: 1000 });
      const producer = await eventually(() => client.createProducer({ topic: jobs }));
      const hasty = await client.createProducer({ topic: jobs, sendTimeoutMs: 1200 });
      proxy.refuse(true);
      proxy.cutAll();
      const sent = producer.send(job("a", 1));
      await expect(hasty.send(job("a", 2))).rejects.toThrow("timed out after 1200 ms");
      proxy.refuse(false);
      await sent;
      await hasty.close();
      expect(numbersOf(await take(context, jobs.for("a"), 1))).toEqual([1]);
    },
    undefined,
    ["long"],
  );

  behaviour(
    "says that another producer took its name while it was idle",
    async (context) => {
      const options = { topic: familyOf(context).for("a"), name: "named", sendTimeoutMs: 1500 };
      const { client, passMinute } = await watchedClient(context);
      const producer = await client.createProducer(options);
      passMinute();
      await eventually(() => context.connect().createProducer(options));
      await expect(producer.send(job("a"))).rejects.toMatchObject({
        code: "TIMEOUT",
        cause: { code: "PRODUCER_BUSY" },
      });
    },
    undefined,
    ["long"],
  );

  behaviour("resends a job that is pending at a disconnect", async (context) => {
    const jobs = familyOf(context);
    const { client, proxy } = await watchedClient(context);
    const producer = await client.createProducer({ topic: jobs });
    const isWritten = new Deferred<void>();
    proxy.onFrame(({ command }) => {
      if (command.type !== "SEND" || isWritten.isSettled) return pass;
      isWritten.resolve();
      return { kind: "drop" };
    });
    const sent = producer.send(job("a", 1));
    await isWritten.promise;
    proxy.cutAll();
    await Promise.all([sent, producer.send(job("a", 2))]);
    expect(numbersOf(await take(context, jobs.for("a"), 2))).toEqual([1, 2]);
  });

  behaviour("closes the producers of idle tenants only, and keeps their statistics", async (context) => {
    const jobs = familyOf(context);
    const { client, registered, passMinute } = await watchedClient(context);
    const producer = await client.createProducer({ topic: jobs });
    await producer.sendMany([job("idle"), job("busy")]);
    for (const _ of range(2)) {
      await producer.send(job("busy"));
      passMinute();
    }
    const { topics } = context.admin;
    await eventually(async () => expect((await topics.getStats(jobs.for("idle").name)).publishers).toEqual([]));
    await producer.sendMany([job("idle", 1), job("busy")]);
    expect(registered.sort()).toEqual(["", "=busy=", "=idle=", "=idle="]);
    expect(producer.statistics().totalMsgsSent).toBe(6);
    expect(numbersOf(await take(context, jobs.for("idle"), 2))).toEqual([0, 1]);
  });

  behaviour(
    "keeps 1,500 busy tenants connected",
    async (context) => {
      const { client, registered } = await watchedClient(context);
      const producer = await client.createProducer({ topic: familyOf(context), sendTimeoutMs: 0 });
      const round = range(1500).map((n) => job(`t${n}`));
      await producer.sendMany(round);
      registered.length = 0;
      for (const _ of range(3)) await producer.sendMany(round);
      expect(registered).toEqual([]);
    },
    300_000,
    ["long"],
  );
});

type Publish = (n: number) => Promise<unknown>;
type Jobs = ReturnType<typeof familyOf>;

const PUBLISHERS: Readonly<Record<string, (client: PulsarClient, jobs: Jobs, context: Context) => Promise<Publish>>> = {
  "a family's producer": async (client, jobs) => {
    const producer = await client.createProducer({ topic: jobs });
    return (n) => producer.send(job("a", n));
  },
  "a member's producer": async (client, jobs) => {
    const producer = await client.createProducer({ topic: jobs.for("a"), name: "named" });
    return (n) => producer.send(job("a", n));
  },
  "the NestJS proxy": async (client, jobs, context) => {
    const proxy = new PulsarClientProxy({ client });
    context.onEnd(() => proxy.close());
    return (n) => lastValueFrom(proxy.emit(jobs, job("a", n).value));
  },
  "an Express route": async (client, jobs, context) => {
    const { post } = await serveRoutes(client, jobs, context);
    return async (n) => expect((await post(job("a", n).value)).status).toBe(202);
  },
  "the gateway": async (client, jobs, context) => {
    const { origin } = await serveRoutes(client, jobs, context);
    const page = connectWebSocket(context, { serviceUrl: origin });
    const producer = await page.createProducer({ topic: jobs.for("a").name });
    return (n) => producer.send({ value: Buffer.from(JSON.stringify(job("a", n).value)) });
  },
};

async function serveRoutes(client: PulsarClient, jobs: Jobs, context: Context) {
  const pulsar = createPulsar({ client, logger, connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 });
  const server = express()
    .post("/", express.json(), pulsar.publish({ topic: jobs.for("a") }))
    .listen(0, "127.0.0.1");
  pulsar.websocket({ allowTopics: [{ topic: jobs.for("a"), publish: true }], path: "/ws" }).attach(server);
  context.onEnd(async () => {
    await pulsar.close();
    server.close().closeAllConnections();
  });
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const headers = { "content-type": "application/json" };
  return { origin, post: (body: object) => fetch(origin, { method: "POST", headers, body: JSON.stringify(body) }) };
}

/** Resolves once an ordinary producer of the client is back after a later disconnect, so the others have had their turn. */
async function outlastReconnects(context: Context, client: PulsarClient): Promise<void> {
  await using witness = await client.createProducer({ topic: context.newTopic() });
  await Promise.all([nextState(witness, "ready"), context.admin.topics.unload(witness.topic)]);
}

onEachBroker("an erased tenant", (behaviour) => {
  for (const [name, createPublisher] of Object.entries(PUBLISHERS)) {
    behaviour(`stays erased beside ${name}, until the next send`, async (context) => {
      const jobs = familyOf(context);
      const client = context.connect({ logger });
      const publish = await createPublisher(client, jobs, context);
      await publish(1);
      await context.admin.topics.delete(jobs.for("a").name, { force: true });
      await outlastReconnects(context, client);
      expect(await client.checkHealth()).toMatchObject({ isHealthy: true });
      expect(await topicsOf(context)).toEqual([""]);
      await publish(2);
      expect(numbersOf(await take(context, jobs.for("a"), 1))).toEqual([2]);
    });
  }

  behaviour("gets its partitions back only with the next send", async (context) => {
    const { admin, namespace } = context;
    const creation = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 2 } as const;
    await admin.namespaces.setAutoTopicCreation(namespace, creation);
    const jobs = familyOf(context);
    const client = context.connect({ logger });
    const producer = await client.createProducer({ topic: jobs });
    const keyed = range(8).map((n) => ({ ...job("a", n), key: `k${n}` }));
    const partitionsOf = async () => (await producer.sendMany(keyed)).map(({ partitionIndex }) => partitionIndex);
    const [whileConnecting, connected] = [await partitionsOf(), await partitionsOf()];
    expect([whileConnecting, new Set(connected).size]).toEqual([connected, 2]);
    await admin.topics.deletePartitionedTopic(jobs.for("a").name, { force: true });
    await outlastReconnects(context, client);
    expect(await topicsOf(context)).toEqual(["-partition-0", "-partition-1"]);
    expect(await admin.topics.getPartitionedTopicList(namespace)).not.toContain(jobs.for("a").name);
    expect(await partitionsOf()).toEqual(connected);
    expect(
      numbersOf(await take(context, jobs.for("a"), 8))
        .map(Number)
        .sort((a, b) => a - b),
    ).toEqual(range(8));
  });

  behaviour("gets its dead letter topic back only with the next dead letter", async (context) => {
    const member = familyOf(context).for("a");
    const deadLetters = `${member.name}-convert-DLQ`;
    const client = context.connect({ logger });
    const producer = await client.createProducer({ topic: member });
    const handler = (): never => {
      throw new DeadLetterError("no");
    };
    const worker = await client.createWorker({ topic: member, subscription: "convert", handler });
    const fail = () =>
      Promise.all([new Promise((resolve) => worker.on("deadLetter", resolve)), producer.send(job("a"))]);
    await fail();
    await context.admin.topics.delete(deadLetters, { force: true });
    await outlastReconnects(context, client);
    expect(await topicsOf(context)).not.toContain("=a=-convert-DLQ");
    await fail();
    expect(await context.admin.topics.getStats(deadLetters)).toMatchObject({ msgInCounter: 1 });
  });
});

onEachBroker("the NestJS proxy with a family", (behaviour) => {
  behaviour("names each tenant's topic in its receipts, and evicts no tenant's producer", async (context) => {
    const jobs = familyOf(context);
    const { client, registered } = await watchedClient(context);
    const producers = { [jobs.name]: { properties: { service: "api" } } };
    const proxy = new PulsarClientProxy({ client, maxProducers: 1, producers });
    context.onEnd(() => proxy.close());
    const tenants = ["a", "b", "c"];
    const names = tenants.map((tenant) => jobs.for(tenant).name);
    const values = tenants.map((tenant) => job(tenant).value);
    const receipts = await lastValueFrom(proxy.emitBatch(jobs, values));
    expect(receipts.map(({ topic }) => topic)).toEqual(names);
    expect(await proxy.publishTo(jobs, job("b").value)).toMatchObject({ topic: names[1] });
    for (const tenant of ["d", "e", "d", "e"]) await proxy.publishTo(jobs.for(tenant), job(tenant).value);
    await expect(proxy.publishTo(jobs.for("d"), job("e").value)).rejects.toMatchObject({
      code: "SCHEMA_SERIALIZATION",
    });
    expect(registered.sort()).toEqual(["", "=a=", "=b=", "=c=", "=d=", "=e="]);
    for (const tenant of ["a", "d"]) {
      const { publishers } = await context.admin.topics.getStats(jobs.for(tenant).name);
      expect(publishers).toMatchObject([{ metadata: { service: "api" } }]);
    }
  });

  behaviour("injects a family's producer from forFeature()", async (context) => {
    const jobs = familyOf(context);
    const features = PulsarModule.forFeature([{ producer: { topic: jobs } }]);
    @Module({ imports: [PulsarModule.forRoot({ client: context.connect() }), features] })
    class AppModule {}
    const app = await NestFactory.createApplicationContext(AppModule, { logger: false, abortOnError: false });
    context.onEnd(() => app.close());
    await app.get<Producer<unknown>>(getProducerToken(jobs)).send(job("a", 5));
    expect(numbersOf(await take(context, jobs.for("a"), 1))).toEqual([5]);
  });
});
