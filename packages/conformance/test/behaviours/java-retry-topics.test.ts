import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent } from "@pulsewire/nestjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createLockedNamespace } from "../../src/suite/locked-namespace.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive } from "../../src/suite/receiving.ts";

const deadLetterPolicy = { maxRedeliverCount: 2, initialSubscriptionName: "audit" };
const retrying = { subscription: "s", subscriptionType: "Shared", retryEnable: true, deadLetterPolicy } as const;

/** Stores a first retry, as a Java consumer with the subscription "s" does. */
async function leaveRetry(
  { admin, connect }: BehaviourContext<BehaviourBroker>,
  topic: string,
  partitions = 0,
): Promise<void> {
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  else await admin.topics.createNonPartitionedTopic(topic);
  await admin.topics.createSubscription(topic, "s", "earliest");
  const producer = await connect().createProducer({ topic });
  await producer.send({ value: Buffer.from('"again"'), properties: { RECONSUMETIMES: "1" } });
  await producer.close();
}

onEachBroker("the retry topic of a Java consumer", (behaviour) => {
  for (const lookup of ["serviceUrl", "adminUrl"] as const) {
    behaviour(`is consumed, but not published to, with the ${lookup}`, async (context) => {
      const { topic, broker } = context;
      const client = context.connect({ serviceUrl: broker[lookup] });
      await leaveRetry(context, `${topic}-a-s-RETRY`, 2);
      const consumer = await client.subscribe({ topics: [`${topic}-b`, `${topic}-a`], ...retrying });
      await consumer.reconsumeLater(await receive(consumer, 1), 0);
      const retried = await receive(consumer, 1);
      expect(retried).toMatchObject([{ topic: `${topic}-b-s-RETRY`, properties: { RECONSUMETIMES: "2" } }]);
      await consumer.reconsumeLater(retried, 0);
      const audit = await client.subscribe({ topic: `${topic}-b-s-DLQ`, subscription: "audit" });
      expect(await receive(audit, 1)).toMatchObject([{ properties: { RECONSUMETIMES: "3" } }]);
    });

    behaviour(`is not created with the ${lookup}`, async ({ admin, broker, connect, topic, namespace }) => {
      const topics = [`${topic}-b`, `${topic}-a`];
      const consumer = await connect({ serviceUrl: broker[lookup] }).subscribe({ topics, ...retrying });
      expect([...consumer.topics.keys()]).toEqual([...topics, `${topic}-b-s-RETRY`]);
      expect(await admin.topics.getList(namespace)).not.toContain(`${topic}-a-s-RETRY`);
    });
  }

  behaviour("is optional without auto-creation", async (context) => {
    const prefix = `persistent://${await createLockedNamespace(context.admin)}`;
    const topics = [`${prefix}/b`, `${prefix}/a`];
    for (const topic of [...topics, `${prefix}/b-s-RETRY`]) await context.admin.topics.createNonPartitionedTopic(topic);
    const without = await context.connect().subscribe({ topics, ...retrying });
    expect([without.state, without.topics.size]).toEqual(["ready", 3]);
    await leaveRetry(context, `${prefix}/a-s-RETRY`);
    const consumer = await context.connect().subscribe({ topics, ...retrying });
    expect(await receive(consumer, 1)).toMatchObject([{ topic: `${prefix}/a-s-RETRY` }]);
  });

  behaviour("can be deleted while the consumer runs", async (context) => {
    const { admin, topic } = context;
    const retryTopic = `${topic}-a-s-RETRY`;
    await leaveRetry(context, retryTopic);
    const consumer = await context.connect().subscribe({ topics: [`${topic}-b`, `${topic}-a`], ...retrying });
    const events: string[] = [];
    for (const name of ["topicFailed", "topicRemoved"] as const) consumer.on(name, () => events.push(name));
    await admin.topics.delete(retryTopic, { force: true });
    await eventually(async () => expect([events, consumer.state]).toEqual([["topicRemoved"], "ready"]));
    expect(await admin.topics.getList(context.namespace)).not.toContain(retryTopic);
  });

  behaviour("is left alone if retryLetterTopic is set", async (context) => {
    const { topic } = context;
    await leaveRetry(context, `${topic}-a-s-RETRY`);
    const topics = [`${topic}-b`, `${topic}-a`];
    const policy = { ...deadLetterPolicy, retryLetterTopic: `${topic}-later` };
    const consumer = await context.connect().subscribe({ topics, ...retrying, deadLetterPolicy: policy });
    expect([...consumer.topics.keys()]).toEqual([...topics, `${topic}-later`]);
  });

  behaviour("is consumed by a pattern that matches it", async (context) => {
    const { topic } = context;
    await leaveRetry(context, `${topic}-a-s-RETRY`);
    const policy = { ...deadLetterPolicy, retryLetterTopic: `${topic}-later` };
    const consumer = await context
      .connect()
      .subscribe({ topicsPattern: `${topic}-.*`, ...retrying, deadLetterPolicy: policy });
    await consumer.reconsumeLater(await receive(consumer, 1), 0);
    expect(await receive(consumer, 1)).toMatchObject([
      { topic: `${topic}-later`, properties: { RECONSUMETIMES: "2" } },
    ]);
  });

  behaviour("is consumed by a worker, which continues its attempt count", async (context) => {
    const { topic } = context;
    await leaveRetry(context, `${topic}-a-s-RETRY`);
    const attempts: number[] = [];
    await context.connect().createWorker({
      topics: [`${topic}-b`, `${topic}-a`],
      subscription: "s",
      retry: { mode: "retryTopic" },
      handler: (_value, { attempt }) => void attempts.push(attempt),
    });
    await eventually(async () => expect(attempts).toEqual([2]));
  });

  behaviour("is consumed by a NestJS handler of one partition", async (context) => {
    const partition = `${context.topic}-partition-1`;
    await context.admin.topics.createPartitionedTopic(context.topic, 2);
    await leaveRetry(context, `${partition}-s-RETRY`);
    const handled: unknown[] = [];
    @Controller()
    class Orders {
      @PulsarEvent(partition, { subscription: "s", retry: { mode: "retryTopic" } })
      onOrder(@Payload() value: unknown): void {
        handled.push(value);
      }
    }
    await startNestService(context, [Orders], {});
    await eventually(async () => expect(handled).toEqual(["again"]));
  });
});
