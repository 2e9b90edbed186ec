// @module-tag long
import { randomBytes } from "node:crypto";
import { Controller } from "@nestjs/common";
import { namespacePath } from "@pulsewire/admin";
import { Schema } from "@pulsewire/client";
import { PulsarRequest } from "@pulsewire/nestjs";
import { finalize, firstValueFrom, interval, lastValueFrom, type Observable, range, toArray } from "rxjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";

const WAIT = { timeout: 30_000, interval: 50 };

const config = {
  backlogQuotaCheckIntervalInSeconds: 1,
  brokerDeleteInactiveTopicsEnabled: true,
  brokerDeleteInactiveTopicsFrequencySeconds: 1,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3,
};

async function createNamespace({ admin }: BehaviourContext<BehaviourBroker>, policies: object): Promise<string> {
  const namespace = `public/policies-${randomBytes(6).toString("hex")}`;
  await admin.namespaces.createNamespace(namespace);
  for (const [name, body] of Object.entries(policies)) {
    await admin.request("POST", `${namespacePath(namespace)}/${name}`, { body });
  }
  return namespace;
}

onOwnBroker("Nest requests under a namespace's policies", { config }, (behaviour) => {
  behaviour("complete and cancel streams on partitioned topics, also after a restart", async (context) => {
    const namespace = await createNamespace(context, {
      autoTopicCreation: { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 },
      deduplication: true,
      messageTTL: 60,
      retention: { retentionTimeInMinutes: 1, retentionSizeInMB: 1 },
      schemaValidationEnforced: true,
      subscriptionExpirationTime: 1,
    });
    let ended = 0;

    @Controller()
    class Streams {
      @PulsarRequest("list")
      list(): Observable<number> {
        return range(50);
      }

      @PulsarRequest("ticks")
      ticks(): Observable<number> {
        return interval(50).pipe(finalize(() => ended++));
      }
    }
    const proxy = connectNestClient(context, { namespace });
    for (const round of [1, 2]) {
      const { app } = await startNestService(context, [Streams], { namespace });
      expect(await lastValueFrom(proxy.send("list", 0).pipe(toArray()))).toEqual([...Array(50).keys()]);
      await firstValueFrom(proxy.send("ticks", 0));
      await expect.poll(() => ended, WAIT).toBe(round);
      await app.close();
    }
  });

  for (const kind of ["requests", "replies"]) {
    behaviour(`report a backlog quota that starts to block ${kind}`, async (context) => {
      const backlogQuota = { limitSize: 10_000, limitTime: -1, policy: "producer_request_hold" };
      const namespace = await createNamespace(context, { backlogQuota });
      const topic = `persistent://${namespace}/${kind}`;
      await startNestService(context, [squaresController("requests")], { namespace, drainTimeoutMs: 0 });
      const producer = await context.connect().createProducer({ topic, sendTimeoutMs: 5000 });
      await context.admin.topics.createSubscription(topic, "unused", "earliest");
      const proxy = connectNestClient(context, { namespace, replyTopic: "replies", requestTimeoutMs: 5000 });
      expect(await firstValueFrom(proxy.send("requests", 3))).toBe(9);
      await producer.send({ value: Buffer.from("1".padEnd(20_000)) });
      await expect.poll(() => producer.state, WAIT).toBe("reconnecting");
      const timeout = { code: "TIMEOUT", cause: { code: "PRODUCER_BLOCKED_QUOTA_EXCEEDED", topic } };
      await Promise.all([
        expect(firstValueFrom(proxy.send("requests", 3))).rejects.toMatchObject(timeout),
        expect(producer.send({ value: Buffer.from("1") })).rejects.toMatchObject(timeout),
      ]);
    });
  }

  behaviour("report a schema that the reply topic enforces", async (context) => {
    const replyTopic = `${await createNamespace(context, { schemaValidationEnforced: true })}/replies`;
    await context.connect().createProducer({ topic: replyTopic, schema: Schema.string });
    const proxy = connectNestClient(context, { replyTopic, requestTimeoutMs: 5000 });
    await expect(firstValueFrom(proxy.send(context.topic, 3))).rejects.toThrow(/refuses replies: .*schema/u);
  });
});
