import { namespacePath, type PulsarAdmin } from "@pulsewire/admin";
import { type Consumer, Schema } from "@pulsewire/client";
import { encodeCommand } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { describe, expect } from "vitest";
import { z } from "zod";
import { type ProxiedFrame, pass } from "../../src/fault-proxy/frame-hook.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive, subscribe } from "../../src/suite/receiving.ts";
import { byKey, createScalable, numbersOf, range, sendNumbers } from "../../src/suite/scalable-traffic.ts";

const scalableName = (topic: string): string => topic.replace("persistent:", "topic:");

async function consume(consumer: Consumer<Uint8Array>, count: number): Promise<number[]> {
  const numbers: number[] = [];
  while (numbers.length < count) {
    const message = await consumer.receive({ timeoutMs: 20_000 });
    numbers.push(...numbersOf([message]));
    await consumer.acknowledgeCumulative(message);
  }
  return numbers;
}

async function consumerNames(admin: PulsarAdmin, topic: string): Promise<unknown[]> {
  const { subscriptions } = await admin.scalableTopics.getStats(topic);
  return (subscriptions["s"]?.consumers ?? []).map(({ consumerName }) => consumerName);
}

/** Creates a topic whose first segment is sealed, and kept by another subscription's backlog. */
async function createSplit(admin: PulsarAdmin, name: string, send: (topic: string) => Promise<void>): Promise<string> {
  const topic = await createScalable(admin, name);
  for (const subscription of ["s", "archive"])
    await admin.scalableTopics.createSubscription(topic, subscription, "STREAM");
  await send(topic);
  await admin.scalableTopics.splitSegment(topic, 0);
  return topic;
}

onEachBroker(
  "the client's guards on scalable topics",
  (behaviour, broker) =>
    describe.concurrent("in parallel", () => {
      behaviour("refuses a value that does not fit another client's schema, also after a split", async (test) => {
        const client = test.connect();
        const topic = await createScalable(test.admin, test.topic);
        const definition = { type: "record", name: "shop.Order", fields: [{ name: "count", type: "int" }] };
        await client.createProducer({ topic, schema: Schema.json({ definition }) });
        const schema = Schema.json({ validator: z.object({ count: z.number() }) });
        const producer = await client.createProducer({ topic, schema });
        for (const isSplit of [false, true]) {
          if (isSplit) await test.admin.scalableTopics.splitSegment(topic, 0);
          await producer.send({ value: { count: 1 } });
          await expect(producer.send({ value: { count: 1.5 } })).rejects.toMatchObject({
            code: "SCHEMA_SERIALIZATION",
          });
        }
      });

      behaviour("leaves a stream group alone after a Shared consumer was refused", async (test) => {
        const { admin } = test;
        const client = test.connect();
        const send = async (topic: string, from = 0, to = 1) =>
          sendNumbers(await client.createProducer({ topic }), from, to);
        const topic = await createSplit(admin, test.topic, send);
        const consumer = await subscribe(client, topic, { consumerName: "stream" });
        await send(topic, 1, 33);
        await consume(consumer, 33);
        const refused = subscribe(test.connect(), topic, { subscriptionType: "Shared" });
        await expect(refused).rejects.toMatchObject({ code: "CONSUMER_BUSY" });
        await send(topic, 33, 65);
        expect(byKey(await consume(consumer, 32))).toEqual(byKey(range(33, 65)));
        expect(await consumerNames(admin, topic)).toEqual(["stream"]);
      });

      for (const subscriptionType of ["Shared", "Failover"] as const) {
        behaviour(`leaves no ${subscriptionType} registration if another topic is refused`, async (test) => {
          const client = test.connect();
          const send = async (topic: string) => sendNumbers(await client.createProducer({ topic }), 0, 1);
          const topic = await createSplit(test.admin, test.topic, send);
          const busy = test.newTopic();
          await subscribe(client, busy);
          const refused = client.subscribe({ topics: [topic, busy], subscription: "s", subscriptionType });
          await expect(refused).rejects.toMatchObject({ code: "CONSUMER_BUSY" });
          await eventually(async () => expect(await consumerNames(test.admin, topic)).toEqual([]));
        });
      }

      behaviour("undoes a registration that the broker completes after an abort", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const proxy = await test.startProxy();
        const abort = new AbortController();
        let held: ProxiedFrame | undefined;
        const answers: string[] = [];
        proxy.onFrame((frame) => {
          if (frame.type === "SCALABLE_TOPIC_SUBSCRIBE_RESPONSE") answers.push(frame.type);
          if (frame.type === "SCALABLE_TOPIC_SUBSCRIBE") {
            held = frame;
            abort.abort();
            return { kind: "drop" };
          }
          if (frame.type !== "SCALABLE_TOPIC_UNSUBSCRIBE" || held === undefined) return pass;
          // As with a slow permission check, the broker handles the unsubscribe first.
          const bytes = [frame.bytes, held.bytes];
          held = undefined;
          return { kind: "replace", bytes };
        });
        const client = test.connect({ serviceUrl: proxy.serviceUrl });
        await expect(client.subscribe({ topic, subscription: "s" }, { signal: abort.signal })).rejects.toThrow();
        await eventually(async () => expect(answers).toHaveLength(1));
        await eventually(async () => expect(await consumerNames(test.admin, topic)).toEqual([]));
      });

      behaviour("follows a seek back in active segments, and in sealed ones after a restart", async (test) => {
        const { scalableTopics } = test.admin;
        const topic = await createScalable(test.admin, test.topic);
        await scalableTopics.createSubscription(topic, "archive", "STREAM");
        const client = test.connect();
        const consumer = await subscribe(client, topic, { ackReceiptEnabled: true });
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 16);
        await consume(consumer, 16);
        await scalableTopics.seekSubscription(topic, "s", 0);
        expect(byKey(await consume(consumer, 16))).toEqual(byKey(range(0, 16)));
        await scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 16, 32);
        await consume(consumer, 16);
        await consumer.close();
        await scalableTopics.seekSubscription(topic, "s", 0);
        expect(byKey(await consume(await subscribe(client, topic), 32))).toEqual(byKey(range(0, 32)));
      });

      behaviour("runs a stream consumer where Shared subscriptions are disabled", async (test) => {
        const { admin } = test;
        const { namespace } = test;
        const body = ["Exclusive", "Key_Shared"];
        await admin.request("POST", `${namespacePath(namespace)}/subscriptionTypesEnabled`, { body });
        const topic = await createScalable(admin, test.newTopic(namespace));
        await admin.scalableTopics.createSubscription(topic, "archive", "STREAM");
        const client = test.connect();
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 16);
        await admin.scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 16, 32);
        const consumer = await client.subscribe({ topic, subscription: "s", subscriptionInitialPosition: "Latest" });
        await sendNumbers(producer, 32, 48);
        expect(byKey(await consume(consumer, 16))).toEqual(byKey(range(32, 48)));
      });

      behaviour("rejects names that the broker cannot handle before it creates anything", async (test) => {
        const client = test.connect();
        const topic = scalableName(test.topic);
        const invalidTopic = { code: "INVALID_TOPIC_NAME" };
        await expect(client.createProducer({ topic: `${topic} x` })).rejects.toMatchObject(invalidTopic);
        await expect(subscribe(client, `${topic}ü`)).rejects.toMatchObject(invalidTopic);
        const listed = await test.admin.request("GET", `/admin/v2/scalable/${test.namespace}`);
        expect(JSON.stringify(listed)).not.toContain(topic);
        await createScalable(test.admin, test.topic);
        await expect(subscribe(client, topic, { subscription: "a;b" })).rejects.toMatchObject({
          code: "INVALID_CONFIGURATION",
          problems: [{ option: "subscription" }],
        });
        await subscribe(client, topic, { subscription: "a/b", subscriptionType: "Shared" });
      });

      behaviour("accepts the unusual names that work", async (test) => {
        const topic = `${scalableName(test.topic)}!$&'()*+,:=@~`;
        const client = test.connect();
        const consumer = await subscribe(client, topic, { subscription: "ü ?#%+" });
        const producer = await client.createProducer({ topic });
        await test.admin.request("POST", `/admin/v2/scalable/${topic.slice("topic://".length)}/split/0`);
        await sendNumbers(producer, 0, 1);
        expect(await consume(consumer, 1)).toEqual([0]);
      });

      behaviour(
        "retries and dead-letters with a subscription name that no scalable topic can contain",
        async (test) => {
          const topic = await createScalable(test.admin, test.topic);
          const client = test.connect();
          const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "s" };
          const consumer = await subscribe(client, topic, { subscription: "a b", retryEnable: true, deadLetterPolicy });
          await sendNumbers(await client.createProducer({ topic }), 0, 1);
          for (const _ of range(0, 2)) await consumer.reconsumeLater(await consumer.receive({ timeoutMs: 20_000 }), 0);
          expect(await consume(await subscribe(client, `${topic}-a b-DLQ`), 1)).toEqual([0]);
        },
      );

      behaviour("accepts any name until the topic is migrated, and warns of the subscription's", async (test) => {
        const classic = `${test.topic} ü`;
        await test.admin.topics.createNonPartitionedTopic(classic);
        const warnings: string[] = [];
        const client = test.connect({ logger: { ...silentLogger, warn: (text) => void warnings.push(text) } });
        const consumer = await subscribe(client, scalableName(classic), { subscription: "a/b" });
        await sendNumbers(await client.createProducer({ topic: classic }), 0, 1);
        expect(await consume(consumer, 1)).toEqual([0]);
        expect(warnings).toEqual([expect.stringContaining("once the topic is migrated")]);
      });

      for (const lookup of ["serviceUrl", "adminUrl"] as const) {
        for (const partitions of [0, 2]) {
          behaviour(
            `never hides a classic topic with ${partitions} partitions, through the ${lookup}`,
            async (test) => {
              const { admin } = test;
              const topic = scalableName(test.topic);
              if (partitions > 0) await admin.topics.createPartitionedTopic(test.topic, partitions);
              else await admin.topics.createNonPartitionedTopic(test.topic);
              await admin.topics.unload(test.topic);
              const client = test.connect({ serviceUrl: broker[lookup] });
              await client.getPartitionsForTopic(topic);
              await client.createProducer({ topic });
              await client.createReader({ topic, startMessageId: "earliest" });
              for (const subscriptionType of ["Shared", "Failover"]) {
                await subscribe(client, topic, { subscription: subscriptionType, subscriptionType });
              }
              const listed = await admin.request("GET", `/admin/v2/scalable/${test.namespace}`);
              expect(JSON.stringify(listed)).not.toContain(topic);
            },
          );
        }
      }

      behaviour("ends on the right activeConsumerChange after a Failover group migrates", async (test) => {
        const topic = scalableName(test.topic);
        await test.admin.topics.createPartitionedTopic(test.topic, 3);
        const proxy = await test.startProxy();
        const subscribes: ProxiedFrame[] = [];
        proxy.onFrame((frame) => {
          if (frame.type === "SUBSCRIBE") subscribes.push(frame);
          return pass;
        });
        const join = (consumerName: string, serviceUrl: string) =>
          subscribe(test.connect({ serviceUrl }), topic, { subscriptionType: "Failover", consumerName });
        const [first, second] = [await join("a", proxy.serviceUrl), await join("b", broker.serviceUrl)];
        const events: boolean[][] = [[], []];
        first.on("activeConsumerChange", ({ isActive }) => void events[0]?.push(isActive));
        second.on("activeConsumerChange", ({ isActive }) => void events[1]?.push(isActive));
        // The partitions report in any order, so this makes sure that a standby one is the last.
        const [{ command, connection }] = subscribes as [ProxiedFrame];
        if (command.type !== "SUBSCRIBE") throw new Error("expected a SUBSCRIBE");
        const standby = { consumerId: command.body.consumerId, isActive: false };
        connection.inject("toClient", encodeCommand("ACTIVE_CONSUMER_CHANGE", standby));
        await eventually(async () => expect(events[0]?.at(-1)).toBe(false));
        await test.admin.scalableTopics.migrateToScalable(topic);
        await sendNumbers(await test.connect().createProducer({ topic }), 0, 64);
        await Promise.all([receive(first, 1), receive(second, 1)]);
        expect(events.map((own) => own.at(-1) ?? true)).toEqual([true, true]);
      });
    }),
  { minVersion: "5.0" },
);
