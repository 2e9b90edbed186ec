import { randomBytes } from "node:crypto";
import { Controller, type Type } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { namespacePath } from "@pulsewire/admin";
import { PulsarRequest } from "@pulsewire/nestjs";
import { finalize, firstValueFrom, interval, type Observable, skip } from "rxjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;

const WAIT = { timeout: 30_000, interval: 50 };

/** Each replica's own subscription. */
const OWN = expect.stringMatching(/^replies-/u);

const config = {
  brokerDeleteInactiveTopicsEnabled: true,
  brokerDeleteInactiveTopicsFrequencySeconds: 1,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 1,
};

/** Creates a namespace without topic auto-creation, and a request topic in it. */
async function createNamespace({ admin }: Context) {
  const namespace = `public/locked-${randomBytes(6).toString("hex")}`;
  await admin.namespaces.createNamespace(namespace);
  await admin.request("POST", `${namespacePath(namespace)}/autoTopicCreation`, {
    body: { allowAutoTopicCreation: false },
  });
  const create = async (name: string, subscription?: string): Promise<string> => {
    const topic = `persistent://${namespace}/${name}`;
    await admin.topics.createNonPartitionedTopic(topic);
    if (subscription !== undefined) await admin.topics.createSubscription(topic, subscription, "earliest");
    return topic;
  };
  /** Resolves once the broker has deleted a topic that has been idle since this call. */
  const untilIdleTopicsAreDeleted = async (): Promise<void> => {
    const idle = await create("idle");
    await expect.poll(() => admin.topics.getList(namespace), WAIT).not.toContain(idle);
  };
  return { namespace, topic: await create("requests", "service"), create, untilIdleTopicsAreDeleted };
}

async function subscriptionsOf({ admin }: Context, topic: string): Promise<string[]> {
  return (await admin.topics.getSubscriptions(topic)).sort();
}

function ticksController(topic: string, running: Set<string>): Type {
  @Controller()
  class Ticks {
    @PulsarRequest(topic, { concurrency: 2 })
    ticks(@Payload() name: string): Observable<number> {
      running.add(name);
      return interval(50).pipe(finalize(() => running.delete(name)));
    }
  }
  return Ticks;
}

onOwnBroker("Nest on a broker that deletes idle topics", { config }, (behaviour) => {
  behaviour("keeps a named reply topic before the first request and while the caller is down", async (context) => {
    const { namespace, topic, create, untilIdleTopicsAreDeleted } = await createNamespace(context);
    await startNestService(context, [squaresController(topic)], { namespace });
    const proxy = connectNestClient(context, { namespace, replyTopic: "replies" });
    const replyTopic = await create("replies");
    await proxy.connect();
    await expect.poll(() => subscriptionsOf(context, replyTopic), WAIT).toEqual(["caller", OWN]);
    await proxy.close();
    await untilIdleTopicsAreDeleted();
    expect(await firstValueFrom(proxy.send(topic, 3))).toBe(9);
  });

  behaviour("lets the broker delete a named reply topic that it creates automatically", async (context) => {
    const { admin, topic } = context;
    const replyTopic = context.newTopic();
    await startNestService(context, [squaresController(topic)], { replyProducerIdleMs: 200 });
    const proxy = connectNestClient(context, { replyTopic });
    expect(await firstValueFrom(proxy.send(topic, 3))).toBe(9);
    expect(await subscriptionsOf(context, replyTopic)).toEqual([OWN]);
    await proxy.close();
    await expect.poll(() => admin.topics.getList(context.namespace), WAIT).not.toContain(replyTopic);
  });

  behaviour("uses a declared reply subscription where topics are created automatically", async (context) => {
    const { admin } = context;
    const { namespace, topic, create } = await createNamespace(context);
    await admin.request("POST", `${namespacePath(namespace)}/autoTopicCreation`, {
      body: { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 2 },
    });
    await startNestService(context, [squaresController(topic)], { namespace });
    const replyTopic = await create("replies", "caller");
    expect(await firstValueFrom(connectNestClient(context, { replyTopic }).send(topic, 3))).toBe(9);
    expect(await subscriptionsOf(context, replyTopic)).toEqual(["caller", OWN]);
    expect(await admin.topics.getPartitionedTopicList(namespace)).toEqual([]);
  });

  behaviour("explains a missing reply topic, and needs no right to create subscriptions", async (context) => {
    const { namespace, topic, create } = await createNamespace(context);
    await context.admin.request("POST", `${namespacePath(namespace)}/autoSubscriptionCreation`, {
      body: { allowAutoSubscriptionCreation: false },
    });
    await startNestService(context, [squaresController(topic)], { namespace });
    await expect(firstValueFrom(connectNestClient(context, { namespace }).send(topic, 3))).rejects.toMatchObject({
      code: "TOPIC_NOT_FOUND",
      message: expect.stringContaining("set replyTopic"),
    });
    const replyTopic = await create("replies", "other");
    expect(await firstValueFrom(connectNestClient(context, { replyTopic }).send(topic, 3))).toBe(9);
  });

  behaviour("shares a partitioned control topic between instances, also after it was idle", async (context) => {
    const { admin } = context;
    const { namespace, topic, create, untilIdleTopicsAreDeleted } = await createNamespace(context);
    const controlTopic = `non-persistent://${namespace}/service-control`;
    await admin.topics.createPartitionedTopic(controlTopic, 1);
    await (await context.connect().createProducer({ topic: controlTopic })).close();
    await untilIdleTopicsAreDeleted();
    const running = new Set<string>();
    const other = await create("other", "service");
    const options = { namespace, drainTimeoutMs: 0 };
    const first = await startNestService(context, [ticksController(topic, running)], options);
    await startNestService(context, [ticksController(other, running)], { ...options, controlTopic });
    const proxy = connectNestClient(context, { replyTopic: await create("replies", "caller") });
    const kept = proxy.send(other, "kept").subscribe({ error: () => {} });
    const left = proxy.send(topic, "left").subscribe({ error: () => {} });
    const subscriptions = () => admin.topics.getSubscriptions(`${controlTopic}-partition-0`).catch(() => []);
    await expect.poll(subscriptions, WAIT).toHaveLength(2);
    left.unsubscribe();
    await expect.poll(() => [...running], WAIT).toEqual(["kept"]);
    await first.app.close();
    await expect.poll(subscriptions, WAIT).toHaveLength(1);
    kept.unsubscribe();
    await expect.poll(() => [...running], WAIT).toEqual([]);
  });

  behaviour("ends abandoned streams through the reply topic when there is no control topic", async (context) => {
    const { namespace, topic, create } = await createNamespace(context);
    const running = new Set<string>();
    await startNestService(context, [ticksController(topic, running)], { namespace, drainTimeoutMs: 0 });
    const replyTopic = await create("replies", "caller");
    const proxy = connectNestClient(context, { replyTopic });
    const kept = proxy.send(topic, "kept").subscribe({ error: () => {} });
    await firstValueFrom(proxy.send(topic, "left"));
    await expect.poll(() => [...running], WAIT).toEqual(["kept"]);
    // Needs the slot that the abandoned stream had.
    expect(await firstValueFrom(proxy.send(topic, "next").pipe(skip(2)))).toBe(2);
    expect(kept.closed).toBe(false);
    kept.unsubscribe();
    await expect.poll(() => [...running], WAIT).toEqual([]);
    await expect.poll(() => subscriptionsOf(context, replyTopic), WAIT).toEqual(["caller", OWN]);
  });

  behaviour(
    "closes idle reply producers, so that the topic of a caller that has exited is deleted",
    async (context) => {
      const { admin, topic } = context;
      await startNestService(context, [squaresController(topic)], { replyProducerIdleMs: 200 });
      const replyTopics = async () =>
        (await admin.topics.getList("public/default")).filter((name) => /reply-/u.test(name));
      const proxy = connectNestClient(context);
      expect(await firstValueFrom(proxy.send(topic, 2))).toBe(4);
      const [replyTopic = ""] = await replyTopics();
      await expect.poll(async () => (await admin.topics.getStats(replyTopic)).publishers, WAIT).toEqual([]);
      expect(await firstValueFrom(proxy.send(topic, 3))).toBe(9);
      await proxy.close();
      await expect.poll(replyTopics, WAIT).toEqual([]);
    },
  );
});
