// @module-tag long
import { workerTopics } from "@pulsewire/admin";
import { RetryLaterError, Schema } from "@pulsewire/client";
import { describe, expect } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<OwnBroker>;

/** An expiry of one minute, the shortest, can take two checks. */
const WAIT_MS = 150_000;
const config = {
  messageExpiryCheckIntervalInMinutes: 1,
  subscriptionExpiryCheckIntervalInMinutes: 1,
  backlogQuotaCheckIntervalInSeconds: 1,
  preciseTimeBasedBacklogQuotaCheck: true,
  brokerDeleteInactiveTopicsFrequencySeconds: 1,
  brokerDeleteInactiveTopicsEnabled: true,
  transactionCoordinatorEnabled: false,
};

/** A count is undefined once its subscription is gone. */
function untilWaiting(context: Context, topic: string, expected: { retries: number; deadLetters: number | undefined }) {
  return eventually(async () => {
    const retries = await backlogOf(context, `${topic}-s-RETRY`, "s");
    expect({ retries, deadLetters: await backlogOf(context, `${topic}-s-DLQ`, "s") }).toEqual(expected);
  }, WAIT_MS);
}

/** Leaves a worker running, with one waiting retry and one dead letter. */
async function startFailingWorker(context: Context, topic: string): Promise<void> {
  const client = context.connect({ logger: { debug() {}, info() {}, warn() {}, error() {} } });
  const handler = (value: string): never => {
    throw value === "later" ? new RetryLaterError("rate limited", 3_600_000) : new Error("invalid");
  };
  const retry = { maxAttempts: 2, minDelayMs: 10 };
  await client.createWorker({ topic, subscription: "s", schema: Schema.string, retry, handler });
  const producer = await client.createProducer({ topic, schema: Schema.string });
  await producer.send({ value: "bad" });
  await untilWaiting(context, topic, { retries: 0, deadLetters: 1 });
  await producer.send({ value: "later" });
  await untilWaiting(context, topic, { retries: 1, deadLetters: 1 });
}

onOwnBroker("policies that delete work", { config, only: "apache-pulsar" }, (declare) => {
  const behaviour = (name: string, body: (context: Context) => Promise<void>) => declare(name, body, 2 * WAIT_MS);

  describe("of a worker", { concurrent: true }, () => {
    behaviour("a TTL deletes waiting retries and dead letters, unless their topic overrides it", async (context) => {
      const { admin, namespace, topic } = context;
      const exempt = context.newTopic();
      for (const name of [exempt, topic]) await startFailingWorker(context, name);
      for (const suffix of ["RETRY", "DLQ"]) await admin.topicPolicies.setMessageTTL(`${exempt}-s-${suffix}`, 0);
      await admin.namespaces.setNamespaceMessageTTL(namespace, 1);
      await untilWaiting(context, topic, { retries: 0, deadLetters: 0 });
      await untilWaiting(context, exempt, { retries: 1, deadLetters: 1 });
    });

    behaviour("subscription expiry deletes the dead letters' subscription while the worker runs", async (context) => {
      await startFailingWorker(context, context.topic);
      await context.admin.namespaces.setSubscriptionExpirationTime(context.namespace, 1);
      await untilWaiting(context, context.topic, { retries: 1, deadLetters: undefined });
    });

    behaviour("a backlog quota evicts waiting retries and dead letters", async (context) => {
      await startFailingWorker(context, context.topic);
      // The broker evicts down to 90% of the limit, in whole seconds, and evicts nothing if that is 0.
      const quota = { limitTime: 3, policy: "consumer_backlog_eviction" } as const;
      await context.admin.namespaces.setBacklogQuota(context.namespace, quota, { type: "message_age" });
      await untilWaiting(context, context.topic, { retries: 0, deadLetters: 0 });
    });

    behaviour("deleting caught-up topics deletes the subscriptions of a stopped worker", async (context) => {
      const { admin, namespace, topic } = context;
      await admin.declareTopics(workerTopics({ topic, subscription: "s" }));
      await admin.namespaces.setInactiveTopicPolicies(namespace, {
        deleteWhileInactive: true,
        maxInactiveDurationSeconds: 1,
        inactiveTopicDeleteMode: "delete_when_subscriptions_caught_up",
      });
      await eventually(async () => expect(await admin.topics.getList(namespace)).toEqual([]), WAIT_MS);
    });
  });
});
