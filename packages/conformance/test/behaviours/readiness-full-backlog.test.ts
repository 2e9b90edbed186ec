import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { BacklogQuota } from "@pulsewire/admin";
import { Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import {
  PulsarClientProxy,
  type PulsarClientProxyOptions,
  PulsarHealthIndicator,
  PulsarModule,
} from "@pulsewire/nestjs";
import { defineRequest } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { serve } from "../../src/express/serve.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { collectLog, problemsOf, WAIT } from "./readiness-kit.ts";

type Context = BehaviourContext<BehaviourBroker>;

/** Outlasts every test, so a check that waits for its producer's timeout never passes. */
const NEVER_MS = 3_600_000;
const POLICIES = ["producer_request_hold", "producer_exception", "consumer_backlog_eviction"] as const;

async function fill(context: Context, policy: BacklogQuota["policy"], ...partitions: string[]): Promise<void> {
  const { admin, namespace } = context;
  await admin.namespaces.setBacklogQuota(namespace, { limitSize: 1000, policy });
  const client = context.connect();
  for (const topic of partitions) {
    await admin.topics.createSubscription(topic, "unused", "earliest");
    const producer = await client.createProducer({ topic });
    await producer.send({ value: Buffer.alloc(2000) });
    await producer.close();
  }
}

function connect(context: Context) {
  return context.connect({ operationTimeoutMs: NEVER_MS, logger: collectLog().logger });
}

async function startNest(context: Context, options: Omit<PulsarClientProxyOptions, "client">) {
  const client = connect(context);
  const proxy = new PulsarClientProxy({ ...options, client });
  @Module({ imports: [PulsarModule.forRoot({ client })], providers: [{ provide: "PULSAR", useValue: proxy }] })
  class AppModule {}
  const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
  context.onEnd(() => app.close());
  return async () => (await app.get(PulsarHealthIndicator).isReady())["pulsar"]?.problems?.join() ?? "up";
}

onEachBroker("a route check on a full backlog", (behaviour) => {
  for (const policy of POLICIES) {
    behaviour(`passes before its producer times out, with ${policy}`, async (context) => {
      const [plain, partitioned] = [context.topic, context.newTopic()];
      await context.admin.topics.createPartitionedTopic(partitioned, 2);
      await fill(context, policy, plain, `${partitioned}-partition-0`, `${partitioned}-partition-1`);
      const checkRoutes = [plain, partitioned];
      const shared = await startNest(context, { checkRoutes });
      const named = await startNest(context, { checkRoutes, producer: { name: "shop" } });
      const client = connect(context);
      const price = defineRequest({ name: plain, validator: z.string(), reply: z.number() });
      const caller = createCaller({ client, checkRoutes: [price], storeRequests: true });
      context.onEnd(() => caller.close());
      const url = await serve(
        context,
        (app, pulsar) => {
          for (const topic of checkRoutes) pulsar.publish({ topic });
          pulsar.publish({ topic: plain, producerName: "shop" });
          pulsar.sse({ topic: plain });
          app.get("/", pulsar.readiness({ checkRoutes: true }));
        },
        { serviceUrl: undefined, client: connect(context), attachTimeoutMs: NEVER_MS },
      );
      const results = () => Promise.all([shared(), named(), problemsOf(client), fetch(url).then(({ ok }) => ok)]);
      await expect.poll(results, WAIT).toEqual(["up", "up", [], true]);
    });
  }

  behaviour("fails if a partition that is not full refuses the schema", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await (await context.connect().createProducer({ topic, schema: Schema.string })).close();
    await fill(context, "producer_request_hold", `${topic}-partition-0`);
    const ready = await startNest(context, { checkRoutes: [topic], producer: { schema: Schema.int32 } });
    await expect.poll(ready, WAIT).toMatch(/schema/iu);
  });

  behaviour("reports a full reply topic before its producer times out", async (context) => {
    await fill(context, "producer_request_hold", context.topic);
    const ready = await startNest(context, { replyTopic: context.topic });
    await expect.poll(ready, WAIT).toBe("PRODUCER_BLOCKED_QUOTA_EXCEEDED");
  });
});
