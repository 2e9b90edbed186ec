// @module-tag long
import { workerTopics } from "@pulsewire/admin";
import { expect } from "vitest";
import type { BrokerUnderTest, OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { cliJson } from "../../../src/cli/run-cli.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BrokerUnderTest | OwnBroker>;

async function findings(context: Context, ...args: string[]): Promise<Record<string, unknown>[]> {
  return (await cliJson(context, "doctor", ...args)).filter(({ check }) => check === "policies");
}

/** Returns each finding without its explanation. */
async function summary(context: Context, ...args: string[]): Promise<string[]> {
  return (await findings(context, ...args)).map(
    ({ status, detail }) => `${String(status)} ${String(detail).split(": ")[0]}`,
  );
}

async function expectAdviceToHelp(context: Context, topic: string, ...flags: string[]): Promise<void> {
  for (const { advice } of await findings(context, topic, ...flags)) {
    const [, command = ""] = /"pulsewire (.*)"/.exec(String(advice)) ?? [];
    await cliJson(context, ...command.split(" "), ...flags);
  }
  await eventually(async () => expect(await findings(context, topic, ...flags)).toMatchObject([{ status: "ok" }]));
}

const EVICTS = "action=consumer_backlog_eviction";
const CAUGHT_UP = "delete_when_subscriptions_caught_up";

onEachBroker("pulsewire doctor on policies", (behaviour) => {
  const set = (context: Context, words: string) => cliJson(context, "policies", "set", ...words.split(" "), "--yes");

  behaviour("reports each one of a namespace that deletes work, with a remedy", async (context) => {
    const { namespace, topic } = context;
    const policies = [
      ["message-ttl", "2h"],
      ["backlog-size-quota", `limit=1GB ${EVICTS}`],
      ["backlog-age-quota", `limit=1d ${EVICTS}`],
      ["subscription-expiry", "30m"],
      ["inactive-topics", `delete=true after=1h mode=${CAUGHT_UP}`],
    ];
    for (const [name, value] of policies) await set(context, `${namespace} ${name} ${value}`);
    expect(await summary(context, topic)).toEqual(
      policies.map(([name, value]) => `warn ${name} is ${value} on namespace ${namespace}, for new topics`),
    );
    await expectAdviceToHelp(context, topic);
  });

  behaviour("reads those of a topic's retry and dead letter topics, and ignores harmless ones", async (context) => {
    const { admin, namespace } = context;
    const topic = `persistent://${namespace}/orders`;
    const other = `${namespace}/mails-s-DLQ`;
    const declared = [...workerTopics({ topic, subscription: "s" }), { topic: other }];
    await admin.declareTopics(declared.map((each) => ({ ...each, partitions: 2 })));
    await set(context, `${namespace} backlog-size-quota limit=1GB action=producer_exception`);
    await set(context, `${namespace} inactive-topics true mode=delete_when_no_subscriptions after=1h`);
    await admin.namespaces.setNamespaceMessageTTL(namespace, 3600);
    await admin.topicPolicies.setMessageTTL(topic, 0);
    for (const name of [`${topic}-s-DLQ`, other]) await admin.topicPolicies.setMessageTTL(name, 60);
    expect(await summary(context, `${topic}-partition-1`)).toEqual([
      `warn message-ttl is 1m on topic ${topic}-s-DLQ`,
      `warn message-ttl is 1h on namespace ${namespace}, for orders-s-RETRY and new topics`,
    ]);
    await expectAdviceToHelp(context, topic);
  });
});

const STALLS = /: at that rate the broker stops reading the whole connection/;

/** Returns each finding without its explanation. `cliJson` fails unless the exit code is 0. */
async function rateLimits(context: Context, ...args: string[]): Promise<string[]> {
  const found = (await cliJson(context, "doctor", ...args)).filter(({ check }) => check === "publish rate");
  for (const each of found.filter(({ status }) => status === "warn")) {
    expect(each).toMatchObject({
      detail: expect.stringMatching(STALLS),
      advice: expect.stringMatching(/separate client/),
    });
  }
  return found.map(({ status, detail }) => `${String(status)} ${String(detail).split(": ")[0]}`);
}

onEachBroker("pulsewire doctor on publish rates", (behaviour) => {
  behaviour("reports the limits of a namespace and a topic, and still passes", async (context) => {
    const { admin, namespace } = context;
    const topic = `persistent://${namespace}/orders`;
    await admin.topics.createPartitionedTopic(topic, 2);
    expect(await rateLimits(context, topic)).toEqual([]);
    await admin.namespaces.setPublishRate(namespace, { publishThrottlingRateInMsg: 100 });
    const inherited = `warn publish-rate is messages=100 bytes=unlimited on namespace ${namespace}, for`;
    expect(await rateLimits(context, topic)).toEqual([`${inherited} orders and new topics`]);
    await admin.topicPolicies.setPublishRate(topic, { publishThrottlingRateInByte: 2 ** 20 });
    expect(await rateLimits(context, topic)).toEqual([
      `warn publish-rate is messages=unlimited bytes=1MB on topic ${topic}`,
      `${inherited} new topics`,
    ]);
  });
});

const config = {
  maxPublishRatePerTopicInMessages: 500,
  brokerPublisherThrottlingMaxMessageRate: 9000,
  ttlDurationDefaultInSeconds: 3600,
  subscriptionExpirationTimeMinutes: 30,
  backlogQuotaDefaultLimitGB: 0.5,
  backlogQuotaDefaultLimitSecond: 7200,
  backlogQuotaDefaultRetentionPolicy: "consumer_backlog_eviction",
  brokerDeleteInactiveTopicsEnabled: true,
  brokerDeleteInactiveTopicsMode: CAUGHT_UP,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3600,
};
const options = { config, auth: true, authorization: true, only: "apache-pulsar" } as const;

onOwnBroker("pulsewire doctor on a broker's defaults", options, (behaviour) => {
  behaviour("reports them to a superuser, without changing the namespace", async (context) => {
    const { admin, broker, namespace, topic } = context;
    const token = ["--token", broker.token("admin")];
    expect(await summary(context, topic, ...token)).toEqual(
      [
        "message-ttl is 1h",
        `backlog-size-quota is limit=512MB ${EVICTS}`,
        `backlog-age-quota is limit=2h ${EVICTS}`,
        "subscription-expiry is 30m",
        `inactive-topics is delete=true mode=${CAUGHT_UP}`,
      ].map((text) => `warn ${text} by the broker's default, for new topics`),
    );
    expect(await rateLimits(context, topic, ...token)).toEqual([
      "warn publish-rate is messages=500 bytes=unlimited by the broker's default, for new topics",
      "warn the broker's brokerPublisherThrottlingMaxMessageRate is 9000, for all its topics",
    ]);
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await findings(context, topic, ...token)).toHaveLength(5);
    expect(await admin.namespaces.getBacklogQuotaMap(namespace)).toEqual({});
    await expectAdviceToHelp(context, topic, ...token);
  });

  behaviour("says what other roles cannot read, and still passes", async (context) => {
    const { admin, broker } = context;
    const topic = "shop/eu/orders";
    await admin.tenants.createTenant("shop", { adminRoles: ["owner"], allowedClusters: ["standalone"] });
    await admin.namespaces.createNamespace("shop/eu");
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topics.grantPermission(topic, "billing", ["consume"]);
    expect(await summary(context, topic, "--token", broker.token("billing"))).toEqual([
      "skip this role may not read the policies of shop/eu",
    ]);
    expect(await rateLimits(context, topic, "--token", broker.token("billing"))).toEqual([]);
    expect((await rateLimits(context, topic, "--token", broker.token("owner"))).at(-1)).toBe(
      "skip cannot read the broker's own limits",
    );
    const owner = await summary(context, topic, "--token", broker.token("owner"));
    expect(owner[0]).toBe("warn message-ttl is 1h by the broker's default, for orders and new topics");
    expect(owner.at(-1)).toMatch(/^skip cannot read the broker's default for backlog-size-quota, backlog-age-quota/);
  });
});
