import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Module, type Type } from "@nestjs/common";
import { MessagePattern, Payload } from "@nestjs/microservices";
import { applyChanges, planCluster, readCluster } from "@pulsewire/admin/internal";
import { Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { moduleTopics } from "@pulsewire/nestjs/admin";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;

const WAIT = { timeout: 20_000, interval: 20 };
/** Long enough for the two requests of a check. */
const CHECK_MS = 500;
const schema = Schema.avro<{ id: number }>({ type: "record", name: "Order", fields: [{ name: "id", type: "int" }] });

function controller(pattern: unknown, handled: unknown[] = []): Type {
  @Controller()
  class Service {
    @MessagePattern(pattern)
    answer(@Payload() value: unknown): unknown {
      handled.push(value);
      return value;
    }
  }
  return Service;
}

/** Returns a client, and the topics that it has warned of. */
function watch(context: Context) {
  const topics: unknown[] = [];
  const texts: string[] = [];
  const client = context.connect({
    logger: {
      ...silentLogger,
      warn(text, fields) {
        if (fields?.["code"] !== "PULSEWIRE_SCHEMAS_AT_RISK") return;
        topics.push(fields["topic"]);
        texts.push(text);
      },
    },
  });
  return { client, topics, texts };
}

async function topicWithSchema(context: Context): Promise<string> {
  const topic = context.newTopic();
  await context.connect().createProducer({ topic, schema });
  return topic;
}

const requestOf = (name: string) => defineRequest({ name, validator: z.int(), reply: z.int(), storeRequests: false });

onEachBroker("schemas that a non-persistent topic shares", (behaviour) => {
  behaviour("make a service warn until the topic is unloaded and has a partition", async (context) => {
    const { admin, topic, namespace } = context;
    const twin = `non-${topic}`;
    const first = watch(context);
    const options = { schema, storeRequests: false };
    const { app } = await startNestService(context, [controller(topic)], { ...options, client: first.client });
    await expect.poll(() => first.topics, WAIT).toEqual([twin]);
    expect(first.texts[0]?.match(/"[^"]+"/gu)).toEqual([
      `"pulsewire policies get ${namespace} inactive-topics"`,
      `"pulsewire policies set ${namespace} inactive-topics delete=false"`,
      `"pulsar-admin topics unload ${twin}"`,
      `"pulsewire topics create ${twin} --partitions 1"`,
      `"pulsewire policies remove ${namespace} inactive-topics"`,
    ]);
    const { problems } = await planCluster(admin, await readCluster({ service: [{ topic: twin, partitions: 1 }] }), {});
    expect(problems.map(({ text }) => text)).toContainEqual(expect.stringContaining("unload it"));

    await app.close();
    await admin.topics.unload(twin);
    await admin.topics.createPartitionedTopic(twin, 1);
    const second = watch(context);
    await startNestService(context, [controller(topic)], { ...options, client: second.client });
    await sleep(CHECK_MS);
    expect(second.topics).toEqual([]);
    expect(await admin.schemas.getAllSchemas(topic)).toHaveLength(1);
  });

  behaviour("make a service and a proxy without a schema warn once", async (context) => {
    const topic = await topicWithSchema(context);
    const [service, caller] = [watch(context), watch(context)];
    await startNestService(context, [controller(topic)], { client: service.client, storeRequests: false });
    for (const value of [1, 2]) {
      const proxy = connectNestClient(context, { client: caller.client, storeRequests: false });
      expect(await lastValueFrom(proxy.send(topic, value))).toBe(value);
    }
    await expect.poll(() => [service.topics, caller.topics], WAIT).toEqual([[`non-${topic}`], [`non-${topic}`]]);
  });

  behaviour("keep a service from creating its default control topic", async (context) => {
    const { admin, namespace, topic } = context;
    const client = context.connect();
    await client.createProducer({ topic: `${namespace}/device-control`, schema });
    const options = { client, namespace, subscription: "device", atMostOnce: true };
    await startNestService(context, [controller(topic)], options);
    expect(await lastValueFrom(connectNestClient(context, { client }).send(topic, 1))).toBe(1);
    const stats = admin.topics.getStats(`non-persistent://${namespace}/device-control`);
    await expect(stats).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("let a service create a control topic that gets partitions", async (context) => {
    const { admin, namespace, topic } = context;
    const control = await topicWithSchema(context);
    const policy = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 1 } as const;
    await admin.namespaces.setAutoTopicCreation(namespace, policy);
    await startNestService(context, [controller(topic)], { controlTopic: `non-${control}`, atMostOnce: true });
    const { subscriptions } = await admin.topics.getStats(`non-${control}-partition-0`);
    expect(Object.keys(subscriptions)).toHaveLength(1);
  });

  behaviour("cause a warning for a reply topic, and a control topic that is already in use", async (context) => {
    const [replyTopic, control] = [await topicWithSchema(context), await topicWithSchema(context)];
    await context.connect().subscribe({ topic: `non-${control}`, subscription: "older-instance" });
    const request = requestOf(context.topic);
    const [service, caller] = [watch(context), watch(context)];
    const options = { client: service.client, controlTopic: `non-${control}`, atMostOnce: true };
    await startNestService(context, [controller(request)], options);
    await using _caller = createCaller({ client: caller.client, replyTopic, checkRoutes: [request] });
    await expect.poll(() => [service.topics, caller.topics], WAIT).toEqual([[`non-${control}`], [`non-${replyTopic}`]]);
  });

  behaviour("cause no warning without a schema, without a persistent topic, or with a partition", async (context) => {
    const { client, topics } = watch(context);
    const [plain, partitioned] = [context.newTopic(), await topicWithSchema(context)];
    await context.admin.topics.createPartitionedTopic(`non-${partitioned}`, 1);
    const request = requestOf(context.topic);
    const patterns = [plain, partitioned, request];
    const controllers = patterns.map((each) => controller(each));
    await startNestService(context, controllers, { client, storeRequests: false });
    const proxy = connectNestClient(context, { client, storeRequests: false });
    for (const pattern of patterns) expect(await lastValueFrom(proxy.send(pattern, 1))).toBe(1);
    await sleep(CHECK_MS);
    expect(topics).toEqual([]);
    expect(await context.admin.schemas.getAllSchemas(context.topic)).toHaveLength(1);
    expect(await context.admin.topics.getList(context.namespace)).not.toContain(context.topic);
  });
});

const config = {
  brokerDeleteInactiveTopicsEnabled: true,
  brokerDeleteInactiveTopicsFrequencySeconds: 1,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 1,
};

onOwnBroker("the deletion of an inactive non-persistent topic", { config, only: "apache-pulsar" }, (behaviour) => {
  behaviour("keeps the schemas only if apply has created the topic", async (context) => {
    const { admin } = context;
    const [applied, other] = [context.newTopic(), context.newTopic()];
    const handled: unknown[] = [];
    const server = { namespace: context.namespace, subscription: "service", schema, storeRequests: false };
    @Module({ controllers: [controller(applied)] })
    class AppModule {}
    const needs = await readCluster({ service: moduleTopics(AppModule, { server }) });
    await applyChanges(admin, needs, (await planCluster(admin, needs, {})).changes, {}, () => {});
    const producer = await context.connect().createProducer({ topic: applied, schema });
    const { app } = await startNestService(context, [controller(applied), controller(other)], server);
    await app.close();
    await producer.send({ value: { id: 1 } });

    await expect.poll(() => admin.schemas.getAllSchemas(other), WAIT).toEqual([]);
    // Both topics have been inactive for as long, so two more checks are enough.
    await sleep(2000);
    expect(await admin.schemas.getAllSchemas(applied)).toHaveLength(1);
    await startNestService(context, [controller(applied, handled)], server);
    await expect.poll(() => handled, WAIT).toEqual([{ id: 1 }]);
  });
});
