// @module-tag long-on-pulsar
// One cluster's side of geo-replication. A raw producer stands in for the other cluster's replicator.
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { type ClientSettings, identityOf, PulsarClient, RetryLaterError, Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarRequest } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { subscribe } from "../../src/raw/raw-consumer.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

type Context = BehaviourContext<BehaviourBroker>;

const WAIT = { timeout: 20_000, interval: 10 };
const value = Buffer.from("order");

/** Returns a client, and the codes of its warnings. */
function watch(context: Context, settings: ClientSettings, canFailOver = false) {
  const codes: unknown[] = [];
  const logger = { ...silentLogger, warn: (_: string, fields?: object) => void codes.push(Object(fields).code) };
  const current = { serviceUrl: context.broker.serviceUrl };
  const serviceUrlProvider = { current, start() {}, async close() {} };
  const client = new PulsarClient({ ...(canFailOver ? { serviceUrlProvider } : current), logger, ...settings });
  context.onEnd(() => client.close());
  return { client, codes };
}

async function replicateTo(context: Context, topic: string, text: string, given: Record<string, string> = {}) {
  const producer = await createProducer(await context.connectRaw(), topic);
  const properties = Object.entries(given).map(([key, value]) => ({ key, value }));
  await producer.send(text, { metadata: { replicatedFrom: "west", properties } });
}

onEachBroker("a publisher with geoReplication", (behaviour) => {
  behaviour("gives each message an id that its replica has too", async (context) => {
    const { topic } = context;
    const client = context.connect({ geoReplication: "independent" });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    await Promise.all(Array.from({ length: 600 }, () => producer.send({ value })));
    const messages = await receive(consumer, 600);
    const ids = messages.map(identityOf);
    expect(new Set(ids).size).toBe(600);
    await replicateTo(context, topic, "order", messages[599]?.properties);
    expect(identityOf(await consumer.receive())).toBe(ids[599]);
  });

  behaviour("keeps the id of an idempotency key", async ({ connect, topic }) => {
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    for (const geoReplication of [undefined, "standby"] as const) {
      await (await connect({ geoReplication }).createProducer({ topic })).send({ value, idempotencyKey: "7" });
    }
    expect(identityOf(await consumer.receive())).toBe(identityOf(await consumer.receive()));
  });

  behaviour("can be replaced by another language's, which sets the property", async (context) => {
    const { topic } = context;
    const consumer = await context.connect().subscribe({ topic, subscription: "s" });
    const id = "0123456789abcdef".repeat(2);
    await replicateTo(context, topic, "order", { PULSEWIRE_ID: `${id} ${topic}` });
    expect(identityOf(await consumer.receive())).toBe(id);
  });
});

onEachBroker("a failed message of a replicated topic", (behaviour) => {
  for (const [geoReplication, replicateSubscriptionState, isReplicated, isLocal] of [
    [undefined, undefined, false, false],
    ["standby", undefined, true, false],
    ["standby", false, false, true],
    ["independent", undefined, false, true],
    ["independent", true, true, false],
  ] as const) {
    const options = JSON.stringify({ geoReplication, replicateSubscriptionState });
    behaviour(`has ${isLocal ? "local" : "replicated"} copies with ${options}`, async (context) => {
      const { topic, admin } = context;
      const raw = await context.connectRaw();
      const witnesses = [];
      for (const end of ["RETRY", "DLQ"])
        witnesses.push(await subscribe(raw, `${topic}-s-${end}`, { subscription: "w" }));
      await watch(context, { geoReplication }).client.createWorker({
        topic,
        subscription: "s",
        consumer: { replicateSubscriptionState },
        retry: { maxAttempts: 2, minDelayMs: 1 },
        handler: () => Promise.reject(new Error("declined")),
      });
      await replicateTo(context, topic, "order", { __MSG_PROP_REPL_SOURCE_POSITION: "9:9" });
      for (const witness of witnesses) {
        witness.flow(1);
        const { replicateTo = [], properties } = (await witness.next()).entry.metadata;
        expect(replicateTo).toEqual(isLocal ? ["__local__"] : []);
        expect(JSON.stringify(properties)).not.toContain("REPL_SOURCE");
      }
      for (const name of [topic, `${topic}-s-RETRY`]) {
        expect((await admin.topics.getStats(name)).subscriptions["s"]).toMatchObject({ replicated: isReplicated });
      }
    });
  }
});

onEachBroker("a standby's worker", (behaviour) => {
  behaviour("does not replicate the subscription that retains its crash records", async (context) => {
    const { topic, namespace, admin } = context;
    const { client } = watch(context, { geoReplication: "standby" });
    await client.createWorker({ topic, subscription: "s", maxCrashes: 2, handler() {} });
    const { subscriptions } = await admin.topics.getStats(`persistent://${namespace}/pulsewire-crashes-s`);
    expect(subscriptions["s"]).toMatchObject({ replicated: false });
  });

  behaviour("and caller do not warn that their internal subscriptions have moved", async (context) => {
    const { topic, namespace, admin } = context;
    const replyTopic = context.newTopic();
    await admin.topics.createPartitionedTopic(replyTopic, 1);
    await (await context.connect().subscribe({ topic: replyTopic, subscription: "caller" })).close();
    const { client, codes } = watch(context, { geoReplication: "standby" });
    await client.createWorker({ topic, subscription: "s", maxCrashes: 2, handler() {} });
    createCaller({ client, replyTopic });
    const addressOf = async (name: string, subscription: string) =>
      (await admin.topics.getStats(name)).subscriptions[subscription]?.consumers[0]?.address;
    const addresses = () =>
      Promise.all([
        addressOf(`${replyTopic}-partition-0`, "caller"),
        addressOf(`${namespace}/pulsewire-crashes-s`, "s"),
      ]);
    await expect.poll(addresses, WAIT).not.toContain(undefined);
    const before = [undefined, ...(await addresses())];
    client.updateServiceUrl((await context.startProxy()).serviceUrl);
    await expect.poll(async () => (await addresses()).some((each) => before.includes(each)), WAIT).toBe(false);
    await client.createProducer({ topic });
    expect(codes.filter((code) => code === "PULSEWIRE_SUBSCRIPTION_MOVED")).toEqual([]);
  });

  behaviour("does not warn of a missing id in an undecodable batch", async (context) => {
    const { topic } = context;
    const { client, codes } = watch(context, { geoReplication: "standby" });
    await client.createWorker({ topic, subscription: "s", handler() {} });
    const producer = await createProducer(await context.connectRaw(), topic);
    await producer.send("broken", { metadata: { numMessagesInBatch: 2 } });
    await expect.poll(() => codes, WAIT).toContain("PULSEWIRE_DEAD_LETTER");
    expect(codes).not.toContain("PULSEWIRE_ID_NOT_REPLICATED");
  });
});

onEachBroker("a worker's warnings about replication", (behaviour) => {
  behaviour("name a subscription that a failover would leave behind", async (context) => {
    const codesOf = async (settings: ClientSettings, canFailOver: boolean, replicateSubscriptionState?: boolean) => {
      const { client, codes } = watch(context, settings, canFailOver);
      const consumer = { replicateSubscriptionState };
      await client.createWorker({ topic: context.topic, subscription: "s", consumer, handler() {} });
      return codes;
    };
    const warning = ["PULSEWIRE_SUBSCRIPTION_NOT_REPLICATED"];
    expect(await codesOf({}, true)).toEqual(warning);
    expect(await codesOf({ geoReplication: "independent" }, true)).toEqual(warning);
    expect(await codesOf({ geoReplication: "standby" }, true, false)).toEqual(warning);
    expect(await codesOf({ geoReplication: "standby" }, true)).toEqual([]);
    expect(await codesOf({}, true, true)).toEqual([]);
    expect(await codesOf({}, false)).toEqual([]);
  });

  behaviour("go by the stored topics of a list or pattern", async (context) => {
    const { topic } = context;
    const topicsPattern = new RegExp(topic.replace("persistent://", ""));
    for (const [selection, count] of [
      [{ topics: [`non-${topic}`, topic] }, 1],
      [{ topics: [`non-${topic}`] }, 0],
      [{ topicsPattern }, 1],
      [{ topicsPattern, regexSubscriptionMode: "AllTopics" }, 1],
      [{ topicsPattern, regexSubscriptionMode: "NonPersistentOnly" }, 0],
    ] as const) {
      const { client, codes } = watch(context, {}, true);
      await client.createWorker({ ...selection, subscription: "s", handler() {} });
      expect.soft(codes, JSON.stringify(selection)).toEqual(Array(count).fill("PULSEWIRE_SUBSCRIPTION_NOT_REPLICATED"));
    }
  });

  behaviour("name a publisher whose id is invalid", async (context) => {
    const { topic } = context;
    const { client, codes } = watch(context, { geoReplication: "standby" });
    let calls = 0;
    await client.createWorker({ topic, subscription: "s", handler: () => calls++ });
    await replicateTo(context, topic, "order", { PULSEWIRE_ID: `${"a".repeat(32)} short-name` });
    await expect.poll(() => calls, WAIT).toBe(1);
    expect(codes).toEqual(["PULSEWIRE_ID_NOT_REPLICATED"]);
  });

  behaviour("name a named producer that stores no id, once", async (context) => {
    const common = { topic: context.topic, schema: Schema.string };
    const { client, codes } = watch(context, { geoReplication: "standby" });
    const seen: string[] = [];
    await client.createWorker({ ...common, subscription: "s", handler: (text) => seen.push(text) });
    await (await client.createProducer(common)).send({ value: "a" });
    await (await context.connect().createProducer(common)).send({ value: "b" });
    await expect.poll(() => seen, WAIT).toHaveLength(2);
    expect(codes).toEqual([]);
    const other = await context.connect().createProducer({ ...common, name: "other" });
    for (const value of ["c", "d"]) await other.send({ value });
    await expect.poll(() => seen, WAIT).toHaveLength(4);
    expect(codes).toEqual(["PULSEWIRE_ID_NOT_REPLICATED"]);
  });

  behaviour("name a retry from another cluster", async (context) => {
    const { topic } = context;
    const { client, codes } = watch(context, {});
    let calls = 0;
    await client.createWorker({ topic, subscription: "s", handler: () => calls++ });
    await replicateTo(context, topic, "order");
    await expect.poll(() => calls, WAIT).toBe(1);
    expect(codes).toEqual([]);
    await replicateTo(context, `${topic}-s-RETRY`, "order", { REAL_TOPIC: topic });
    await expect.poll(() => calls, WAIT).toBe(2);
    expect(codes).toEqual(["PULSEWIRE_RETRY_REPLICATED"]);
  });
});

onEachBroker("a request that was sent to another cluster", (behaviour) => {
  for (const [geoReplication, acceptReplicatedRequests, isRun] of [
    [undefined, undefined, true],
    ["standby", undefined, false],
    ["independent", undefined, false],
    ["independent", true, true],
  ] as const) {
    const options = JSON.stringify({ geoReplication, acceptReplicatedRequests });
    behaviour(`${isRun ? "runs" : "is skipped"} with ${options}`, async (context) => {
      const { topic, namespace } = context;
      const request = defineRequest({ name: topic, validator: z.string(), reply: z.int(), avroDefinition: false });
      const runs: string[] = [];

      @Controller()
      class Service {
        @PulsarRequest(request, { acceptReplicatedRequests })
        handle(@Payload() text: string): number {
          return runs.push(text);
        }
      }
      const { client } = watch(context, { geoReplication });
      await startNestService(context, [Service], { client, namespace, concurrency: 1 });
      const replyTopic = context.newTopic();
      await replicateTo(context, topic, '"remote"', { "pw-kind": "req", "pw-id": "1", "pw-reply-to": replyTopic });
      await replicateTo(context, topic, '"event"');
      await createCaller({ client, replyTopic }).requestFrom(request, "local");
      expect(runs).toEqual([...(isRun ? ["remote"] : []), "event", "local"]);
      const backlog = async () => (await context.admin.topics.getStats(topic)).subscriptions["service"]?.msgBacklog;
      await expect.poll(backlog, WAIT).toBe(0);
    });
  }

  behaviour("is retried only there", async (context) => {
    const { topic, namespace } = context;
    const retryTopic = `${topic}-service-RETRY`;
    const request = defineRequest({ name: topic, validator: z.string(), reply: z.int(), avroDefinition: false });
    const runs: string[] = [];

    @Controller()
    class Service {
      @PulsarRequest(request, { retry: { mode: "retryTopic" } })
      handle(@Payload() text: string): number {
        if (runs.push(text) === 1) throw new RetryLaterError("busy", 1);
        return runs.length;
      }
    }
    const { client } = watch(context, { geoReplication: "standby" });
    await startNestService(context, [Service], { client, namespace, concurrency: 1 });
    const copies = await client.subscribe({ topic: retryTopic, subscription: "witness" });
    await createCaller({ client, replyTopic: context.newTopic() }).requestFrom(request, "local");
    await replicateTo(context, retryTopic, '"remote"', (await copies.receive()).properties);
    await replicateTo(context, retryTopic, '"event"');
    await expect.poll(() => runs, WAIT).toContain("event");
    expect(runs).toEqual(["local", "local", "event"]);
  });
});
