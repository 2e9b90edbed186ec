import { type PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { profiles } from "../../src/run/profiles.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onOwnBroker, onProfile } from "../../src/suite/on-each-broker.ts";
import { receive, subscribe } from "../../src/suite/receiving.ts";
import { createBatchProducer, publish } from "../../src/suite/sending.ts";

type Context = BehaviourContext<BehaviourBroker>;

/** Stops a worker in the middle of a batch, and returns the updates that it and its successor applied. */
async function interrupt(context: Context, connect: () => PulsarClient): Promise<number[]> {
  const { admin, topic } = context;
  const producer = await createBatchProducer(connect(), topic);
  for (const versions of [[1, 2, 3], [4]]) {
    const sent = versions.map((version) => producer.send({ key: "k", value: Uint8Array.of(version) }));
    await Promise.all([...sent, producer.flush()]);
  }
  const applied: number[] = [];
  const start = (hangsAt?: number) =>
    connect().createWorker({
      topic,
      subscription: "s",
      ordering: "key",
      deadLetter: false,
      handler: async (value) => {
        applied.push(...value);
        if (value[0] === hangsAt) await new Promise(() => {});
      },
    });
  const first = await start(2);
  await eventually(async () => expect(applied).toEqual([1, 2]));
  await first.close({ drain: false });
  await start();
  await eventually(async () => expect(await backlogOf(context, topic, "s")).toBe(0));
  await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual(["s"]));
  return applied;
}

async function interruptWithTopicGrant(context: Context, token: string): Promise<number[]> {
  const { admin, connect, topic } = context;
  await admin.topics.createNonPartitionedTopic(topic);
  await admin.topics.grantPermission(topic, "billing", ["produce", "consume"]);
  return interrupt(context, () => connect({ authentication: new TokenAuthentication(token) }));
}

async function acknowledgeInTransaction(context: Context): Promise<void> {
  const { connect, topic } = context;
  const client = connect();
  await publish(client, topic, ["first"]);
  const consumer = await subscribe(client, topic, { subscription: "s", subscriptionType: "Key_Shared" });
  const transaction = await client.newTransaction();
  await consumer.acknowledge(await receive(consumer, 1), { transaction });
  await transaction.commit();
  await eventually(async () => expect(await backlogOf(context, topic, "s")).toBe(0));
  await consumer.close();
}

onProfile("an interrupted batch with transactions on", "transactions", (behaviour) => {
  behaviour("is handled whole if the subscription has used transactions", async (context) => {
    await acknowledgeInTransaction(context);
    expect(await interrupt(context, context.connect)).toEqual([1, 2, 1, 2, 3, 4]);
  });

  behaviour("is handled whole if the broker is too busy for the first check", async (context) => {
    await acknowledgeInTransaction(context);
    const proxy = await context.startProxy();
    let checks = 0;
    proxy.onFrame(({ command }) => {
      if (command.type !== "GET_LAST_MESSAGE_ID_RESPONSE" || checks++ > 0) return pass;
      const refusal = { requestId: command.body.requestId, error: ServerError.TooManyRequests, message: "busy" };
      return { kind: "replace", bytes: [encodeCommand("ERROR", refusal)] };
    });
    const applied = await interrupt(context, () => context.connect({ serviceUrl: proxy.serviceUrl }));
    expect([applied, checks]).toEqual([[1, 2, 1, 2, 3, 4], 2]);
  });
});

onProfile("an interrupted batch with batch index acknowledgement on", "secured", (behaviour) => {
  behaviour("is continued by a role with a grant on the topic only", async (context) => {
    expect(await interruptWithTopicGrant(context, context.broker.token("billing"))).toEqual([1, 2, 2, 3, 4]);
  });
});

const restricted = { ...profiles.transactions, auth: true, authorization: true };

onOwnBroker("an interrupted batch with transactions and authorization on", restricted, (behaviour) => {
  behaviour("is handled whole by a role with a grant on the topic only", async (context) => {
    expect(await interruptWithTopicGrant(context, context.broker.token("billing"))).toEqual([1, 2, 1, 2, 3, 4]);
  });
});
